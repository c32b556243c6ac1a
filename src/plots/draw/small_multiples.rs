//! Small multiples: one ribbon panel per item, all on the same scales.

use super::axis::{self, draw_y_axis};
use super::canvas::{Anchor, Canvas};
use super::frame::Frame;
use super::labels::shortened;
use super::over_time::{TimeAxes, empty_reason, last_day};
use super::panel::{self, Y_MARGIN};
use super::phases::{self, Mark};
use super::ribbon;
use super::style::{GREY, NAME, NOTE, SMALL, THIN};
use folkmoot_runs::folder::Date;

/// The largest number of panels that are drawn.
pub(crate) const MAX_PANELS: usize = 12;

/// The largest number of panels in one row.
const MAX_COLUMNS: usize = 4;

/// The height of a panel's plot area, in points.
const PLOT_HEIGHT: f64 = 84.0;
const TITLE_HEIGHT: f64 = 18.0;
const ROW_GAP: f64 = 16.0;
const COLUMN_GAP: f64 = 16.0;

/// The data of one small panel: a labelled time series.
pub(crate) struct Multiple<'d> {
    /// The title above the panel.
    pub label: String,
    /// The statistics of the series at each reporting date.
    pub dates: &'d [Date],
    /// The changes of the rules that are marked in the panel.
    pub marks: Vec<Mark>,
}

/// Returns the height of a grid of `n` panels, in points.
pub(crate) fn height(n: usize) -> f64 {
    let n = n.clamp(1, MAX_PANELS);
    n.div_ceil(columns(n, MAX_COLUMNS)) as f64 * (TITLE_HEIGHT + PLOT_HEIGHT + ROW_GAP) - ROW_GAP
}

/// Returns the number of columns for `n` panels: `n` if that is at most `most`, otherwise `most` or
/// one fewer, whichever leaves fewer cells empty.
pub(crate) fn columns(n: usize, most: usize) -> usize {
    let empty = |columns: &usize| n.div_ceil(*columns) * columns - n;
    if n <= most {
        n.max(1)
    } else {
        [most, most - 1].into_iter().min_by_key(empty).unwrap_or(most)
    }
}

/// Draws the panels row by row on shared scales, or a placeholder if there is nothing to plot.
pub(crate) fn draw(canvas: &mut Canvas, room: Frame, all: &[Multiple], why: &str) {
    let shown = &all[..all.len().min(MAX_PANELS)];
    let dates = shown.iter().map(|one| one.dates);
    let Some(last) = last_day(dates.clone()) else {
        return panel::draw_placeholder(canvas, room, empty_reason(dates, why));
    };

    let up = ribbon::scale(shown.iter().flat_map(|one| one.dates), 3);
    let columns = columns(shown.len(), MAX_COLUMNS);
    let wide = (room.right - room.left - Y_MARGIN + COLUMN_GAP) / columns as f64 - COLUMN_GAP;
    let labels: Vec<&str> = shown.iter().map(|one| one.label.as_str()).collect();
    let pitch = (room.bottom - room.top + ROW_GAP) / shown.len().div_ceil(columns) as f64;
    let tall = pitch - TITLE_HEIGHT - ROW_GAP;

    // All panels keep the same scale, also those without marks.
    let strip = shown.iter().map(|one| phases::height(&one.marks)).fold(0.0, f64::max);

    for (idx, (one, label)) in shown.iter().zip(shortened(&labels, wide, NAME)).enumerate() {
        let left = room.left + Y_MARGIN + (idx % columns) as f64 * (wide + COLUMN_GAP);
        let top = room.top + (idx / columns) as f64 * pitch + TITLE_HEIGHT;
        let frame = Frame { left, top: top + strip, right: left + wide, bottom: top + tall };
        canvas.text(&label, (left, top - TITLE_HEIGHT), Anchor::Left, NAME);

        let ground = TimeAxes::new(frame, last, up);
        let has_below = idx + columns < shown.len();
        draw_axes(canvas, &ground, idx % columns == 0, !has_below);

        if one.dates.iter().all(|date| date.mean.is_none()) {
            canvas.text(
                "no value",
                (left + wide / 2.0, top + tall / 2.0 - SMALL),
                Anchor::Middle,
                NOTE,
            );
        }

        phases::draw(canvas, &ground, &one.marks);
        ribbon::draw_bands(canvas, &ground, one.dates);
    }
}

/// Draws the axes of one panel. Only the leftmost and the lowest panels get tick labels.
fn draw_axes(canvas: &mut Canvas, ground: &TimeAxes, left: bool, lowest: bool) {
    let frame = ground.frame;
    if left {
        draw_y_axis(canvas, frame, &ground.up, "");
    } else {
        axis::draw_y_grid(canvas, frame, &ground.up);
    }
    if lowest {
        ground.along(canvas, "");
    } else {
        canvas.line(&[(frame.left, frame.bottom), (frame.right, frame.bottom)], THIN, GREY);
    }
}

#[cfg(test)]
mod tests {
    use super::columns;

    #[test]
    fn few_places_stay_empty() {
        assert_eq!(
            (1..=12).map(|n| columns(n, 4)).collect::<Vec<usize>>(),
            [1, 2, 3, 4, 3, 3, 4, 4, 3, 4, 4, 4]
        );
    }
}
