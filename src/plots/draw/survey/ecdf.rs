//! Plots the empirical cumulative distribution of each setting's runs.

use super::{Page, axis_unit_suffix, better_direction_text, notation_and_suffix, panel_heading};
use crate::draw::axis::{AxisRange, Scale};
use crate::draw::canvas::{Anchor, Canvas, width_of};
use crate::draw::frame::Frame;
use crate::draw::labels::shortened;
use crate::draw::number::with_places;
use crate::draw::panel;
use crate::draw::style::{GRID, LINE_STYLES, LineStyle, NOTE, SMALL, THICK, THIN, WORD};
use crate::survey::{Response, Survey};
use folkmoot_base::sort::{StableSort, sort_numbers};
use folkmoot_base::stats::quantile;
use folkmoot_engine::metrics::Unit;
use folkmoot_runs::tables::Over;

const PLOT_HEIGHT: f64 = 190.0;
/// The width of the line sample before a name in the legend, with its padding.
const SWATCH_WIDTH: f64 = 38.0;
const LEGEND_ROW_HEIGHT: f64 = 19.0;
/// The greatest width of the legend beside a panel.
const MAX_LEGEND_WIDTH: f64 = 190.0;

/// Returns the page of cumulative distributions; `None` if there are more settings than line
/// styles, or no metric has a distribution to show.
pub(crate) fn page(survey: &Survey) -> Option<Page<'_>> {
    // The mean of a yes-or-no metric already gives its whole distribution.
    let spreads = |seen: &&Response| {
        seen.measure.unit != Some(Unit::YesNo) && seen.runs.iter().any(|runs| runs.len() > 1)
    };
    let metrics: Vec<&Response> = survey.plotted_metrics().iter().filter(spreads).collect();
    if survey.settings.len() > LINE_STYLES.len() || metrics.is_empty() {
        return None;
    }

    let subject = plot_title(survey, &metrics);
    let (all, means) = match survey.over {
        Over::Runs | Over::Listed => ("runs", ""),
        Over::Worlds => ("worlds", " A world counts with the mean of its runs."),
        Over::Draws => ("draws", " A draw of the other levers counts with the mean of its runs."),
    };
    let notes = format!(
        "A line climbs from none of its {all} to all, and crosses 50 % at the median.{means}"
    );

    let rows = vec![panel::row(PLOT_HEIGHT); metrics.len()];
    Some(Page::with_title(&subject, Vec::new(), notes, rows, move |canvas, rows| {
        for (seen, row) in metrics.iter().zip(rows) {
            let note = format!("{}; up: share of {all} at or below", better_direction_text(seen));
            let room = panel::add_heading(canvas, *row, &panel_heading(seen), &note);
            draw_panel(canvas, room, survey, seen);
        }
    }))
}

fn draw_panel(canvas: &mut Canvas, room: Frame, survey: &Survey, seen: &Response) {
    let names: Vec<String> =
        (0..survey.settings.len()).map(|setting| survey.label(setting)).collect();
    let widest = names.iter().map(|name| width_of(name, WORD)).fold(0.0, f64::max);
    let beside = if names.len() > 1 { (SWATCH_WIDTH + widest).min(MAX_LEGEND_WIDTH) } else { 0.0 };
    let frame =
        Frame { left: room.left + panel::Y_MARGIN + 6.0, right: room.right - beside, ..room };

    let factor = notation_and_suffix(seen.measure.unit).0.factor;
    let reach = AxisRange::covering(seen.runs.iter().flatten().map(|value| factor * value), 0.03);
    let shares = Scale::from_zero(100.0, 4);
    for (value, text) in shares.ticks() {
        let y = shares.at(value, frame.bottom, frame.top);
        canvas.line(&[(frame.left, y), (frame.right, y)], THIN, GRID);
        canvas.text(
            &format!("{text} %"),
            (frame.left - 6.0, y - SMALL * 0.55),
            Anchor::Right,
            NOTE,
        );
    }
    reach.draw_x_grid(canvas, frame, reach.ticks(8), axis_unit_suffix(seen.measure.unit));
    canvas.text(
        &panel_heading(seen),
        ((frame.left + frame.right) / 2.0, frame.bottom + 22.0),
        Anchor::Middle,
        NOTE,
    );

    let mut ends = Vec::new();
    for ((runs, look), name) in seen.runs.iter().zip(LINE_STYLES).zip(&names) {
        let mut sorted: Vec<f64> = runs.iter().map(|value| factor * value).collect();
        sort_numbers(&mut sorted);
        let place = |value: f64, share: f64| {
            (
                reach.at(value, frame.left, frame.right),
                shares.at(100.0 * share, frame.bottom, frame.top),
            )
        };
        canvas.dashed(&step_line(&sorted, &place, frame.right), THICK, look);
        ends.push((
            sorted.get(sorted.len() / 2).copied().unwrap_or(f64::INFINITY),
            name.as_str(),
            look,
        ));
    }

    if names.len() > 1 {
        ends.stable_sort_by(|a, b| a.0.total_cmp(&b.0));
        draw_legend(canvas, frame, beside - SWATCH_WIDTH, &ends);
    }
}

/// Draws the names of the settings beside the panel, in the order of their medians.
fn draw_legend(canvas: &mut Canvas, frame: Frame, wide: f64, ends: &[(f64, &str, LineStyle)]) {
    let names: Vec<&str> = ends.iter().map(|(_, name, _)| *name).collect();
    for (idx, ((_, _, look), name)) in ends.iter().zip(shortened(&names, wide, WORD)).enumerate() {
        let y = frame.top
            + (idx as f64 + 0.5)
                * LEGEND_ROW_HEIGHT.min((frame.bottom - frame.top) / ends.len() as f64);
        canvas.dashed(&[(frame.right + 10.0, y), (frame.right + 32.0, y)], THICK, *look);
        canvas.text(&name, (frame.right + SWATCH_WIDTH, y - SMALL * 0.55), Anchor::Left, WORD);
    }
}

/// Returns a title that names the settings with the lowest and the highest median, for the first
/// metric whose medians differ.
fn plot_title(survey: &Survey, metrics: &[&Response]) -> String {
    let median = |seen: &Response, setting: usize| {
        let mut sorted = seen.runs[setting].clone();
        sort_numbers(&mut sorted);
        Some((setting, quantile(&sorted, 0.5)?))
    };
    let ends = |seen: &Response| {
        let all = || (0..seen.runs.len()).filter_map(|setting| median(seen, setting));
        Some((all().min_by(|a, b| a.1.total_cmp(&b.1))?, all().max_by(|a, b| a.1.total_cmp(&b.1))?))
    };

    let differ = |seen: &&&Response| ends(seen).is_some_and(|(low, high)| low.1 < high.1);
    let seen = metrics.iter().find(differ).unwrap_or(&metrics[0]);
    let (measure, _) = notation_and_suffix(seen.measure.unit);
    let shown = |value: f64| with_places(measure.factor * value, measure.places) + measure.suffix;
    let what = match survey.over {
        Over::Runs | Over::Listed => "run",
        Over::Worlds => "world",
        Over::Draws => "draw",
    };

    let name = &seen.label;
    match ends(seen) {
        None => format!("{name} has no value"),
        Some((low, high)) if low.1 < high.1 => {
            let [a, b] = [low, high]
                .map(|(setting, value)| format!("{} {}", shown(value), survey.condition(setting)));
            format!("{name} in the median {what}: {a}; {b}")
        }
        Some((low, _)) if survey.settings.len() > 1 => {
            format!("{name} in the median {what}: {} at every setting", shown(low.1))
        }
        Some((low, _)) => format!("{name} in the median {what}: {}", shown(low.1)),
    }
}

fn step_line(
    sorted: &[f64],
    place: &impl Fn(f64, f64) -> (f64, f64),
    right: f64,
) -> Vec<(f64, f64)> {
    let n = sorted.len().max(1) as f64;
    let corners =
        |(idx, value): (usize, &f64)| [idx, idx + 1].map(|rank| place(*value, rank as f64 / n));
    let mut line: Vec<(f64, f64)> = sorted.iter().enumerate().flat_map(corners).collect();
    line.extend(line.last().map(|last| (right, last.1)));
    line
}
