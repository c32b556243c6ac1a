//! Plots two metrics against each other, by default power balance against throughput.
//!
//! The plot is a Pareto front, which greys out the dominated settings, only if both metrics have a
//! better side and the levers move both.

use super::front_labels::{Series, draw_labels};
use super::{Page, axis_unit_suffix, notation_and_suffix, widened};
use crate::draw::axis::AxisRange;
use crate::draw::canvas::{Anchor, Canvas};
use crate::draw::frame::Frame;
use crate::draw::number::with_places;
use crate::draw::style::{
    GREY, GRID, Ink, NAME, NOTE, PALE, PLUM, SMALL, TEAL, THICK, THIN, WHITE,
};
use crate::draw::{interval_rows, panel};
use crate::survey::{Front, Response, Survey};
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::Summary;
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::is_dispute_metric;
use folkmoot_runs::tables::Standing;

const PLOT_HEIGHT: f64 = 400.0;
/// Space above the plot for the key and the name of the axis.
const HEADING_HEIGHT: f64 = 64.0;

/// The axis of what a side can do, in per cent, with room for a label at its end.
const WHOLE_SHARE: AxisRange = AxisRange { low: 0.0, high: 106.0 };

/// The axis for a side whose share would be too small to see on `WHOLE_SHARE`, such as one funder
/// of many.
const SMALL_SHARE: AxisRange = AxisRange { low: 0.0, high: 26.0 };

const RANKING_CAPTION: &str =
    " Teal: unbeaten. Hollow: beaten, but not clearly. Grey: clearly beaten.";

/// Returns the page of the trade-off plot; `None` if no pair of metrics was chosen, or fewer than
/// two settings have values for both.
pub(crate) fn page(survey: &Survey) -> Option<Page<'_>> {
    let mut front = survey.front.clone()?;
    let [x, y] = front.metrics.map(|metric| &survey.metrics[metric]);
    front.is_ranked &= x.counts() && y.counts();

    let dots = markers(survey, &front);
    if dots.len() < 2 {
        return None;
    }

    let mut notes = survey.means_caption();
    if survey.present.is_some() {
        notes += " The ring marks the scenario as it stands.";
    }
    let mut title = if front.is_ranked {
        notes += RANKING_CAPTION;
        describe_ranking(survey, [x, y], &dots)
    } else {
        format!("{}. {}", survey.describe_range(y), survey.describe_range(x))
    };
    if y.is_exact {
        title += ". A stricter quorum adds little to what a whole side can stop";
    }
    if let n @ 1.. = survey.settings.len() - dots.len() {
        title +=
            &format!(". Not drawn, for lack of a value: {n} of {} settings", survey.settings.len());
    }

    let rows = vec![HEADING_HEIGHT + PLOT_HEIGHT + panel::AXIS];
    Some(Page::with_title(&title, Vec::new(), notes, rows, move |canvas, rows| {
        draw_scatter(canvas, rows[0], survey, &front, &dots);
    }))
}

fn describe_ranking(survey: &Survey, [x, y]: [&Response; 2], dots: &[Marker]) -> String {
    let both = format!("{} and {}", x.label, y.label);
    let with = |standing: Standing| dots.iter().filter(move |dot| dot.pareto_status == standing);

    let best: Vec<&Marker> = with(Standing::Front).collect();
    let what = match best[..] {
        [only] => format!("{} leads in {both}", survey.words(only.setting_index)),
        _ => format!("{} of {} settings are the best trade-offs of {both}", best.len(), dots.len()),
    };
    match with(Standing::Unsure).count() {
        0 => what,
        n => format!("{what}; {n} more may be as good"),
    }
}

struct Marker {
    setting_index: usize,
    pareto_status: Standing,
    summaries: [Summary; 2],
}

fn markers(survey: &Survey, front: &Front) -> Vec<Marker> {
    let mut markers = Vec::new();
    for setting_index in 0..survey.settings.len() {
        let summaries =
            front.metrics.map(|metric| survey.metrics[metric].sights[setting_index].summary);
        let [Some(x), Some(y)] = summaries else { continue };

        let pareto_status = match front.places[setting_index] {
            _ if !front.is_ranked => Standing::Front,
            Standing::Dominated if !is_far_behind(survey, front, setting_index) => Standing::Unsure,
            standing => standing,
        };
        markers.push(Marker { setting_index, pareto_status, summaries: [x, y] });
    }
    markers
}

/// Returns whether another setting is as good in both metrics, and better in one by more than that
/// metric's threshold.
fn is_far_behind(survey: &Survey, front: &Front, setting: usize) -> bool {
    (0..survey.settings.len()).any(|other| {
        let leads = [0, 1].map(|which| {
            let seen = &survey.metrics[front.metrics[which]];
            let sign = if front.more[which] { 1.0 } else { -1.0 };
            Some(
                sign * (seen.mean(other)? - seen.mean(setting)?)
                    / seen.threshold.max(f64::MIN_POSITIVE),
            )
        });
        matches!(leads, [Some(x), Some(y)] if x.min(y) >= 0.0 && x.max(y) > 1.0)
    })
}

fn draw_scatter(canvas: &mut Canvas, room: Frame, survey: &Survey, front: &Front, dots: &[Marker]) {
    let frame = Frame {
        left: room.left + panel::Y_MARGIN + 8.0,
        top: room.top + HEADING_HEIGHT,
        right: room.right,
        bottom: room.bottom - panel::AXIS,
    };
    let metrics = front.metrics.map(|metric| &survey.metrics[metric]);
    let factors = metrics.map(|seen| notation_and_suffix(seen.measure.unit).0.factor);
    let [along, up] = [0, 1].map(|which| {
        let seen = metrics[which];
        let highest = seen.range().map_or(0.0, |[_, high]| factors[which] * high);
        if seen.is_exact {
            return AxisRange { low: 0.0, high: 1.1 * highest };
        }
        if is_dispute_metric(&seen.measure.id) && !seen.is_index() {
            return if 1.2 * highest < SMALL_SHARE.high { SMALL_SHARE } else { WHOLE_SHARE };
        }

        let range =
            axis_range(dots.iter().map(|dot| dot.summaries[which]).collect(), factors[which]);
        widened(range, metrics[which], factors[which])
    });
    draw_axes(canvas, frame, survey, front, [along, up]);

    let at = |x: f64, y: f64| {
        (
            along.at(factors[0] * x, frame.left, frame.right),
            up.at(factors[1] * y, frame.bottom, frame.top),
        )
    };
    let spots: Vec<_> = dots
        .iter()
        .map(|dot| (dot.setting_index, at(dot.summaries[0].mean, dot.summaries[1].mean)))
        .collect();
    if let Some((_, spot)) = spots.iter().find(|(setting, _)| Some(*setting) == survey.present) {
        canvas.dot(*spot, 8.5, PLUM);
        canvas.dot(*spot, 7.0, WHITE);
    }

    // Colour tells either the standing or the second lever.
    let series = Series::of(survey, !front.is_ranked);
    series.draw_key(canvas, room);
    series.draw_lines(canvas, &spots);
    for place in [Standing::Dominated, Standing::Unsure, Standing::Front] {
        for (dot, (_, spot)) in
            dots.iter().zip(&spots).filter(|(dot, _)| dot.pareto_status == place)
        {
            let ink = if place == Standing::Dominated {
                PALE
            } else {
                series.ink(dot.setting_index).unwrap_or(TEAL)
            };
            draw_error_bars(canvas, frame, dot, ink, &at);
            canvas.dot(*spot, 4.2, ink);
            if place == Standing::Unsure {
                canvas.dot(*spot, 2.4, WHITE);
            }
        }
    }

    // A label would hide an interval.
    let mut taken = Vec::new();
    for Marker { summaries: [x, y], .. } in dots {
        let (low, high) = interval_rows::ends(x);
        let [(left, middle), (right, _)] = [low, high].map(|end| at(end, y.mean));
        taken.push(Frame { left, top: middle - 1.0, right, bottom: middle + 1.0 });
    }
    if front.is_ranked {
        draw_better_arrow(canvas, frame, front.more);
        taken.push(better_arrow_frame(frame, front.more));
    }
    draw_labels(canvas, frame, &series, &spots, &taken);
}

/// Returns an axis range that covers the means with a margin. The range is never shorter than the
/// typical interval, or simulation noise would fill the plot.
fn axis_range(of: Vec<Summary>, factor: f64) -> AxisRange {
    let reach = AxisRange::covering(of.iter().map(|summary| factor * summary.mean), 0.14);
    let mut lengths: Vec<f64> =
        of.iter().map(interval_rows::ends).map(|(low, high)| factor * (high - low)).collect();
    sort_numbers(&mut lengths);
    let lacking = lengths
        .get(lengths.len() / 2)
        .map_or(0.0, |typical| 1.4 * typical - (reach.high - reach.low))
        .max(0.0);
    AxisRange { low: reach.low - lacking / 2.0, high: reach.high + lacking / 2.0 }
}

fn draw_axes(
    canvas: &mut Canvas,
    frame: Frame,
    survey: &Survey,
    front: &Front,
    [along, up]: [AxisRange; 2],
) {
    let units = front.metrics.map(|metric| axis_unit_suffix(survey.metrics[metric].measure.unit));
    let mut ticks = up.ticks(6);
    if survey.metrics[front.metrics[1]].is_exact {
        // There is no half of a member.
        ticks.retain(|(value, _)| value.fract() == 0.0);
        for (value, text) in &mut ticks {
            *text = with_places(*value, 0);
        }
    }

    for (value, text) in ticks {
        let y = up.at(value, frame.bottom, frame.top);
        canvas.line(&[(frame.left, y), (frame.right, y)], THIN, GRID);
        canvas.text(
            &format!("{text}{}", units[1]),
            (frame.left - 7.0, y - SMALL * 0.55),
            Anchor::Right,
            NOTE,
        );
    }
    along.draw_x_grid(canvas, frame, along.ticks(8), units[0]);

    let name = |which: usize| {
        let seen = &survey.metrics[front.metrics[which]];
        let suffix = notation_and_suffix(seen.measure.unit).1.trim();
        let unit =
            if suffix.is_empty() || suffix == "%" { String::new() } else { format!(", {suffix}") };
        let side = match (front.is_ranked, front.more[which]) {
            (false, _) => "",
            (true, true) => " (more is better)",
            (true, false) => " (less is better)",
        };
        capital(&format!("{}{unit}{side}", seen.label))
    };
    canvas.text(&name(1), (frame.left, frame.top - 20.0), Anchor::Left, NAME);
    canvas.text(
        &name(0),
        ((frame.left + frame.right) / 2.0, frame.bottom + 23.0),
        Anchor::Middle,
        NAME,
    );
}

/// Draws the intervals of a marker's two means. An interval that spans the whole frame says nothing
/// and is left out.
fn draw_error_bars(
    canvas: &mut Canvas,
    frame: Frame,
    dot: &Marker,
    ink: Ink,
    at: &impl Fn(f64, f64) -> (f64, f64),
) {
    let [x, y] = dot.summaries;
    let (left, right) = interval_rows::ends(&x);
    let (low, high) = interval_rows::ends(&y);
    let faded = ink.faded(0.55);
    let from = at(left, y.mean);
    let to = at(right, y.mean);
    if from.0 > frame.left || to.0 < frame.right {
        canvas.line(&[from, to], THIN, faded);
    }
    let from = at(x.mean, low);
    let to = at(x.mean, high);
    // The bound on what no run has shown would give the control the longest line.
    let has_varied = y.sd.is_some_and(|sd| sd > 0.0);
    if has_varied && (from.1 < frame.bottom || to.1 > frame.top) {
        canvas.line(&[from, to], THIN, faded);
    }
}

/// Returns the area that the arrow and its label "better" occupy.
fn better_arrow_frame(frame: Frame, more: [bool; 2]) -> Frame {
    let wide = 62.0;
    let tall = 44.0;
    let left = if more[0] { frame.right - wide } else { frame.left };
    let top = if more[1] { frame.top } else { frame.bottom - tall };
    Frame { left, top, right: left + wide, bottom: top + tall }
}

/// Draws an arrow that points to the corner in which both metrics are best.
fn draw_better_arrow(canvas: &mut Canvas, frame: Frame, more: [bool; 2]) {
    let dx = if more[0] { -1.0 } else { 1.0 };
    let dy = if more[1] { 1.0 } else { -1.0 };
    let x = if more[0] { frame.right } else { frame.left };
    let y = if more[1] { frame.top } else { frame.bottom };
    let corner = (x + 10.0 * dx, y + 10.0 * dy);
    canvas.line(&[(corner.0 + 18.0 * dx, corner.1 + 18.0 * dy), corner], THICK, GREY);
    canvas.line(
        &[(corner.0 + 8.0 * dx, corner.1), corner, (corner.0, corner.1 + 8.0 * dy)],
        THICK,
        GREY,
    );
    let side = if more[0] { Anchor::Right } else { Anchor::Left };
    let y = corner.1 + 18.0 * dy + if more[1] { 2.0 } else { -SMALL * 1.3 };
    canvas.text("better", (corner.0 + 10.0 * dx, y), side, NOTE);
}
