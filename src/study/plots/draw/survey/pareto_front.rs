//! Plots the Pareto front of two metrics, and the dominated settings.

use super::{Page, axis_unit_suffix, notation_and_suffix};
use crate::plots::draw::axis::AxisRange;
use crate::plots::draw::canvas::{Anchor, Canvas, width_of};
use crate::plots::draw::frame::Frame;
use crate::plots::draw::style::{
    GREY, GRID, Ink, NAME, NOTE, PALE, SMALL, TEAL, THICK, THIN, WHITE, WORD,
};
use crate::plots::draw::{interval_rows, panel};
use crate::plots::survey::{Front, Survey};
use crate::tables::Standing;
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::Summary;

const PLOT_HEIGHT: f64 = 400.0;
/// Settings on the front that get their name beside them.
const MAX_LABELS: usize = 14;

const CAPTION: &str = "Teal: no other setting is better in one metric and as good in the other. Hollow: another is, but not \
    significantly. Grey: another is significantly better. Crosses are cut off at the frame, and left out where they are wider. Settings \
    share their random numbers, so differences are known better than the crosses suggest.";

/// Its page; `None` where no two metrics were asked for or no setting has both.
pub(crate) fn page(survey: &Survey) -> Option<Page<'_>> {
    let front = survey.front.as_ref().filter(|_| survey.settings.len() > 1)?;
    let dots = markers(survey, front);
    if dots.len() < 2 {
        return None;
    }
    let [x, y] = front.metrics.map(|metric| survey.metrics[metric].measure.shown());
    let count = |place: Standing| dots.iter().filter(|dot| dot.pareto_status == place).count();
    let best = count(Standing::Front);
    let unsure = count(Standing::Unsure);
    let first = dots
        .iter()
        .find(|dot| dot.pareto_status == Standing::Front)
        .map_or(0, |dot| dot.setting_index);
    let what = match best {
        1 => format!("{} beats all others in {x} and {y}", survey.words(first)),
        n => format!("{n} of {} settings are the best trade-offs of {x} and {y}", dots.len()),
    };
    let subject = if unsure > 0 { format!("{what}; {unsure} more may be") } else { what };
    let notes = format!("{} {CAPTION}", survey.means_caption());
    Some(Page::with_title(
        &subject,
        Vec::new(),
        (notes, vec![PLOT_HEIGHT + panel::AXIS + 20.0]),
        move |canvas, rows| {
            let Frame { left, top, right, bottom } = rows[0];
            let frame = Frame {
                left: left + panel::Y_MARGIN + 8.0,
                top: top + 20.0,
                right,
                bottom: bottom - panel::AXIS,
            };
            draw_scatter(canvas, frame, survey, (front, &dots));
        },
    ))
}

struct Marker {
    setting_index: usize,
    pareto_status: Standing,
    summaries: [Summary; 2],
}

fn markers(survey: &Survey, front: &Front) -> Vec<Marker> {
    let of = |setting_index: usize| {
        let [x, y] =
            front.metrics.map(|metric| survey.metrics[metric].sights[setting_index].summary);
        Some(Marker {
            setting_index,
            pareto_status: front.places[setting_index],
            summaries: [x?, y?],
        })
    };
    (0..survey.settings.len()).filter_map(of).collect()
}

fn draw_scatter(
    canvas: &mut Canvas,
    frame: Frame,
    survey: &Survey,
    (front, dots): (&Front, &[Marker]),
) {
    let factors = front
        .metrics
        .map(|metric| notation_and_suffix(survey.metrics[metric].measure.unit).0.factor);
    let reach = |which: usize| {
        axis_range(dots.iter().map(|dot| dot.summaries[which]).collect(), factors[which])
    };
    let [along, up] = [reach(0), reach(1)];
    draw_axes(canvas, frame, survey, (front, [along, up]));
    let at = |x: f64, y: f64| {
        (
            along.at(factors[0] * x, frame.left, frame.right),
            up.at(factors[1] * y, frame.bottom, frame.top),
        )
    };
    for place in [Standing::Dominated, Standing::Unsure, Standing::Front] {
        for dot in dots.iter().filter(|dot| dot.pareto_status == place) {
            let ink = if place == Standing::Dominated { PALE } else { TEAL };
            draw_error_bars(canvas, frame, (dot, ink), &at);
            let spot = at(dot.summaries[0].mean, dot.summaries[1].mean);
            canvas.dot(spot, 4.2, ink);
            if place == Standing::Unsure {
                canvas.dot(spot, 2.4, WHITE);
            }
        }
    }
    let named = dots.iter().filter(|dot| dot.pareto_status != Standing::Dominated);
    let named: Vec<(&Marker, (f64, f64))> =
        named.map(|dot| (dot, at(dot.summaries[0].mean, dot.summaries[1].mean))).collect();
    let beaten = dots
        .iter()
        .filter(|dot| dot.pareto_status == Standing::Dominated)
        .map(|dot| at(dot.summaries[0].mean, dot.summaries[1].mean));
    let taken = beaten
        .map(|at| Frame::around(at, 5.0))
        .chain([better_arrow_frame(frame, front.more)])
        .collect();
    draw_labels(canvas, (frame, taken), survey, &named);
    draw_better_arrow(canvas, frame, front.more);
}

/// The stretch of the means with room around; never shorter than the typical interval, or what the
/// runs cannot tell would fill the paper.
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
    (front, [along, up]): (&Front, [AxisRange; 2]),
) {
    let units = front.metrics.map(|metric| axis_unit_suffix(survey.metrics[metric].measure.unit));
    for (value, text) in up.ticks(6) {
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
        format!(
            "{}{unit} ({} is better)",
            seen.measure.shown(),
            if front.more[which] { "more" } else { "less" }
        )
    };
    canvas.text(&name(1), (frame.left, frame.top - 20.0), Anchor::Left, NAME);
    canvas.text(
        &name(0),
        ((frame.left + frame.right) / 2.0, frame.bottom + 23.0),
        Anchor::Middle,
        NAME,
    );
}

/// The intervals of both means; one that is wider than the frame tells nothing and is left out.
fn draw_error_bars(
    canvas: &mut Canvas,
    frame: Frame,
    (dot, ink): (&Marker, Ink),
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
    if from.1 < frame.bottom || to.1 > frame.top {
        canvas.line(&[from, to], THIN, faded);
    }
}

/// Names beside the dots, where they hide no dot and no other name.
fn draw_labels(
    canvas: &mut Canvas,
    (frame, mut taken): (Frame, Vec<Frame>),
    survey: &Survey,
    dots: &[(&Marker, (f64, f64))],
) {
    taken.extend(dots.iter().map(|(_, at)| Frame::around(*at, 6.0)));
    let near = |a: (f64, f64), b: (f64, f64)| (a.0 - b.0).abs() < 4.0 && (a.1 - b.1).abs() < 4.0;
    for (idx, (dot, (x, y))) in dots.iter().enumerate().take(MAX_LABELS) {
        // Dots that lie on each other share a name.
        if dots[..idx].iter().any(|(_, at)| near(*at, (*x, *y))) {
            continue;
        }
        let more = dots[idx + 1..].iter().filter(|(_, at)| near(*at, (*x, *y))).count();
        let more = if more > 0 { format!(" and {more} more") } else { String::new() };
        let text = survey.label(dot.setting_index) + &more;
        let wide = width_of(&text, WORD);
        let places = [
            (x + 8.0, y - SMALL * 0.6, Anchor::Left),
            (x - 8.0, y - SMALL * 0.6, Anchor::Right),
            (x + 4.0, y - SMALL * 1.7, Anchor::Left),
            (x + 4.0, y + SMALL * 0.5, Anchor::Left),
            (x - 4.0, y - SMALL * 1.7, Anchor::Right),
            (x - 4.0, y + SMALL * 0.5, Anchor::Right),
            (x + 4.0, y - SMALL * 2.6, Anchor::Left),
            (x + 4.0, y + SMALL * 1.4, Anchor::Left),
            (x - 4.0, y - SMALL * 2.6, Anchor::Right),
            (x - 4.0, y + SMALL * 1.4, Anchor::Right),
        ];
        let room = |(left, top, side): &(f64, f64, Anchor)| {
            let left = if *side == Anchor::Right { left - wide } else { *left };
            Frame { left, top: *top, right: left + wide, bottom: top + SMALL * 1.2 }
        };
        let mine = |other: &Frame| {
            near(((other.left + other.right) / 2.0, (other.top + other.bottom) / 2.0), (*x, *y))
        };
        let free = |place: &&(f64, f64, Anchor)| {
            let room = room(place);
            let inside = room.left >= frame.left
                && room.right <= frame.right
                && room.top >= frame.top
                && room.bottom <= frame.bottom;
            inside && taken.iter().all(|other| mine(other) || !room.overlaps(other))
        };
        if let Some(place) = places.iter().find(free) {
            let ground = room(place);
            taken.push(ground);
            canvas.fill_box(
                (ground.left - 1.0, ground.top),
                (ground.right + 1.0, ground.bottom),
                WHITE.faded(0.8),
            );
            canvas.text(&text, (place.0, place.1), place.2, WORD);
        }
    }
}

/// What the arrow and its word take.
fn better_arrow_frame(frame: Frame, more: [bool; 2]) -> Frame {
    let wide = 62.0;
    let tall = 44.0;
    let left = if more[0] { frame.right - wide } else { frame.left };
    let top = if more[1] { frame.top } else { frame.bottom - tall };
    Frame { left, top, right: left + wide, bottom: top + tall }
}

/// An arrow in the corner that is best.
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
