//! A heat map over two levers for each metric: a cell per pair of values, darker for more, showing
//! the mean. Narrow maps go two to a row.
//!
//! The numbers and frames carry the meaning; colour only guides the eye.

use super::{
    MIN_THRESHOLDS_PER_SCALE, Page, better_direction_text, notation, panel_heading, title,
};
use crate::draw::canvas::{Anchor, Canvas, width_of};
use crate::draw::frame::Frame;
use crate::draw::labels::shortened;
use crate::draw::number::{Notation, with_places};
use crate::draw::panel;
use crate::draw::style::{
    BLACK, GREY, MARGIN, NOTE, PANEL, PLUM, SMALL, STRONG, TEAL, THICK, WHITE, WIDTH, WORD,
};
use crate::survey::{Response, Survey};
use folkmoot_base::sort::{StableSort, sort_numbers};
use folkmoot_base::stats::{RankedSetting, Summary};

const CAPTION: &str =
    "Framed: the best in that panel, and those not clearly worse. Darker is more.";

/// The height of a cell in a map with few rows.
const TALL_CELL_HEIGHT: f64 = 32.0;
const SHORT_CELL_HEIGHT: f64 = 22.0;
/// Space above the map for the name of the lever that runs down.
const ROW_NAME_HEIGHT: f64 = 18.0;
/// The number of rows from which a map uses `SHORT_CELL_HEIGHT`.
const MIN_ROWS_FOR_SHORT_CELLS: usize = 9;
/// Distance between two cells.
const CELL_GAP: f64 = 2.0;
/// The opacity of the darkest cell, on which black text stays readable.
const MAX_OPACITY: f64 = 0.62;

/// Returns the page of heat maps; `None` unless there are exactly two levers whose grid of values
/// is at least half filled and fits on a page.
pub(crate) fn page(survey: &Survey) -> Option<Page<'_>> {
    let metrics = survey.plotted_metrics();
    if survey.levers.len() != 2 || metrics.is_empty() {
        return None;
    }

    let down = lever_values(survey, 0);
    let along = lever_values(survey, 1);
    // Samples share no values: a map of them would be empty but for its diagonal.
    if down.len() * along.len() > 2 * survey.settings.len().max(2)
        || along.len() > MAX_COLUMNS
        || down.len() > MAX_ROWS
    {
        return None;
    }

    let has_short_headings =
        metrics.iter().all(|seen| width_of(&panel_heading(seen), PANEL) < WIDTH / 2.0 - MARGIN);
    let beside = if along.len() <= MAX_COLUMNS_SIDE_BY_SIDE && has_short_headings { 2 } else { 1 };
    let tall =
        if down.len() < MIN_ROWS_FOR_SHORT_CELLS { TALL_CELL_HEIGHT } else { SHORT_CELL_HEIGHT };
    let height = panel::row(ROW_NAME_HEIGHT + tall * down.len().max(2) as f64);

    let dot =
        if survey.present.is_some() { " The dot marks the scenario as it stands." } else { "" };
    let notes = format!("Means over {}.{dot} {CAPTION}", survey.over.word());
    let heights = vec![height; metrics.len().div_ceil(beside)];
    Some(Page::with_title(&title(survey), Vec::new(), notes, heights, move |canvas, rows| {
        for (pair, row) in metrics.chunks(beside).zip(rows) {
            for (seen, half) in pair.iter().zip(panel::parts(*row, beside)) {
                draw_heat_map(canvas, half, survey, seen, &down, &along);
            }
        }
    }))
}

/// The largest number of columns with which two maps share a row.
const MAX_COLUMNS_SIDE_BY_SIDE: usize = 3;

/// The largest number of columns. With more, cells are too narrow for a number.
const MAX_COLUMNS: usize = 14;
/// The most rows that fit on a page.
const MAX_ROWS: usize = 36;

/// A setting at its place in a map.
struct Cell {
    row: usize,
    column: usize,
    sight: RankedSetting,
    is_present: bool,
    is_near_best: bool,
}

fn draw_heat_map(
    canvas: &mut Canvas,
    room: Frame,
    survey: &Survey,
    seen: &Response,
    down: &[&str],
    along: &[&str],
) {
    let description = match seen.size() {
        _ if seen.counts() || seen.range().is_none() => "",
        ..=1.0 => "; little or no change",
        _ => "; no reliable difference",
    };
    let room = panel::add_heading(
        canvas,
        room,
        &panel_heading(seen),
        &format!("{}{description}", better_direction_text(seen)),
    );

    let sight = |place: usize| {
        let row = place / along.len();
        let column = place % along.len();
        let at = survey
            .settings
            .iter()
            .position(|cells| cells[0] == down[row] && cells[1] == along[column]);
        at.map(|setting| Cell {
            row,
            column,
            sight: seen.sights[setting],
            is_near_best: seen.is_near_best(setting),
            is_present: survey.present == Some(setting),
        })
    };
    let cells: Vec<Cell> = (0..down.len() * along.len()).filter_map(sight).collect();
    let summaries: Vec<Summary> = cells.iter().filter_map(|cell| cell.sight.summary).collect();
    if summaries.is_empty() {
        return panel::draw_placeholder(canvas, room, "no run has a value");
    }

    // Where no difference counts, no cell stands out.
    let counts = seen.counts();
    let (low, far) = if counts { colour_range(&summaries) } else { (0.0, f64::INFINITY) };
    let far = far.max(MIN_THRESHOLDS_PER_SCALE * seen.threshold);
    let shade = |mean: f64| if far > 0.0 { (mean - low) / far } else { 0.0 };

    let words = down.iter().map(|word| width_of(word, NOTE)).fold(0.0, f64::max);
    let frame =
        Frame { left: room.left + words.min(110.0) + 8.0, top: room.top + ROW_NAME_HEIGHT, ..room };
    let wide = (frame.right - frame.left) / along.len() as f64;
    let tall = (frame.bottom - frame.top) / down.len() as f64;
    for cell in &cells {
        let left = frame.left + cell.column as f64 * wide;
        let top = frame.top + cell.row as f64 * tall;
        let place =
            Frame { left, top, right: left + wide - CELL_GAP, bottom: top + tall - CELL_GAP };
        draw_cell(canvas, place, cell, counts && cell.is_near_best, notation(seen), shade);
    }

    for (row, word) in shortened(down, 110.0, NOTE).iter().enumerate() {
        let middle = frame.top + (row as f64 + 0.5) * tall - SMALL * 0.6;
        canvas.text(word, (frame.left - 6.0, middle), Anchor::Right, NOTE);
    }
    for (column, word) in shortened(along, wide - 4.0, NOTE).iter().enumerate() {
        canvas.text(
            word,
            (frame.left + (column as f64 + 0.5) * wide, frame.bottom + 4.0),
            Anchor::Middle,
            NOTE,
        );
    }

    let names = [0, 1].map(|lever| survey.levers[lever].name.as_str());
    let names = shortened(&names, frame.right - frame.left, WORD);
    canvas.text(&names[0], (room.left, room.top), Anchor::Left, WORD);
    let middle = (frame.left + frame.right) / 2.0;
    canvas.text(&names[1], (middle, frame.bottom + 20.0), Anchor::Middle, WORD);
}

/// Returns the start and the span of the colour scale: the lowest mean, and its distance from the
/// highest. The span is at least the median length of an interval, so that differences within the
/// noise stay pale.
fn colour_range(summaries: &[Summary]) -> (f64, f64) {
    let means = summaries.iter().map(|summary| summary.mean);
    let low = means.clone().fold(f64::INFINITY, f64::min);
    let high = means.fold(f64::NEG_INFINITY, f64::max);
    let mut lengths: Vec<f64> = summaries
        .iter()
        .filter_map(|summary| summary.interval)
        .map(|interval| 2.0 * interval.half_width())
        .collect();
    sort_numbers(&mut lengths);
    let typical = lengths.get(lengths.len() / 2).copied().unwrap_or(0.0);
    (low, (high - low).max(typical))
}

fn draw_cell(
    canvas: &mut Canvas,
    frame: Frame,
    cell: &Cell,
    framed: bool,
    measure: Notation,
    shade: impl Fn(f64) -> f64,
) {
    let corner = (frame.left, frame.top);
    let opposite = (frame.right, frame.bottom);
    let Some(summary) = cell.sight.summary else {
        return canvas.fill_box(corner, opposite, GREY.faded(0.08));
    };
    canvas.fill_box(corner, opposite, WHITE);
    canvas.fill_box(
        corner,
        opposite,
        TEAL.faded(0.06 + (MAX_OPACITY - 0.06) * shade(summary.mean)),
    );

    let value = with_places(measure.factor * summary.mean, measure.places);
    let centre = ((frame.left + frame.right) / 2.0, (frame.top + frame.bottom) / 2.0);
    if width_of(&value, STRONG) < frame.right - frame.left - 4.0 {
        canvas.text(&value, (centre.0, centre.1 - 6.0), Anchor::Middle, STRONG);
    }
    if cell.is_present {
        canvas.dot((frame.left + 8.0, frame.top + 8.0), 3.5, PLUM);
    }
    if framed {
        canvas.outline(
            (frame.left + 1.0, frame.top + 1.0),
            (frame.right - 1.0, frame.bottom - 1.0),
            THICK,
            BLACK,
        );
    }
}

/// Returns the distinct values of a lever: numbers in ascending order, and words in order of
/// appearance.
fn lever_values(survey: &Survey, lever: usize) -> Vec<&str> {
    let mut values: Vec<(&str, f64)> = Vec::new();
    for (setting, cells) in survey.settings.iter().enumerate() {
        let cell = cells[lever].as_str();
        if values.iter().all(|(known, _)| *known != cell) {
            let number = survey.levers[lever]
                .numbers
                .as_ref()
                .map_or(values.len() as f64, |numbers| numbers[setting]);
            values.push((cell, number));
        }
    }
    values.stable_sort_by(|a, b| a.1.total_cmp(&b.1));
    values.into_iter().map(|(cell, _)| cell).collect()
}
