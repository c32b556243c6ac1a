//! Plots each finding across the sets of assumptions: a dot for each set, around the zero line.
//!
//! ```text
//!   finding            |    . ..:.:O:. .      holds
//!   finding      . . ..:.O.. .                depends
//! ```

use super::canvas::{Anchor, Canvas};
use super::effects::draw_wrapped;
use super::frame::Frame;
use super::multi_scenario_page;
use super::style::{BLACK, BLUE, GREY, GRID, NAME, NOTE, PALE, RED, STRONG, THIN, WHITE};
use crate::error::Error;
use crate::plots::{FindingSpread, Picture};

const ROW_HEIGHT: f64 = 34.0;
/// The widths of the names and of the verdicts.
const NAME_WIDTH: f64 = 190.0;
const VERDICT_WIDTH: f64 = 190.0;
/// Dots lie on this many levels, so that they hide each other less.
const N_LEVELS: usize = 7;

const SIGNS: &str = "Each dot is the difference under one set of assumptions, and the ring that under the stated \
    ones. To the right of the line a figure rises, to its left it falls. Blue: for the better; \
    orange: for the worse; grey: neither, or too small to count. Each row has its own scale.";

/// Draws it as SVG.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture, rows: &[FindingSpread]) -> Result<String, Error> {
    let height = ROW_HEIGHT * rows.len().max(1) as f64;
    multi_scenario_page::draw(picture, SIGNS, std::iter::once(height), |canvas, rooms| {
        let room = rooms[0];
        if rows.is_empty() {
            return canvas.text(
                "no difference is large enough to count",
                (room.left, room.top),
                Anchor::Left,
                NAME,
            );
        }
        let left = room.left + NAME_WIDTH;
        let frame = Frame { left, right: room.right - VERDICT_WIDTH, ..room };
        for (at, row) in rows.iter().enumerate() {
            let y = frame.top + (at as f64 + 0.5) * ROW_HEIGHT;
            draw_wrapped(canvas, &row.name, (frame.left - 14.0, y), Anchor::Right, NAME);
            canvas.text(
                &format!("{}, {}", row.size, row.verdict),
                (frame.right + 12.0, y - 13.0),
                Anchor::Left,
                STRONG,
            );
            canvas.text(&row.counts, (frame.right + 12.0, y), Anchor::Left, NOTE);
            draw_dots(canvas, row, frame, y);
        }
        let middle = f64::midpoint(frame.left, frame.right);
        canvas.line(&[(middle, frame.top), (middle, frame.bottom)], THIN, GREY);
    })
}

fn draw_dots(canvas: &mut Canvas, row: &FindingSpread, frame: Frame, y: f64) {
    let reach = row.differences.iter().fold(row.stated.abs(), |most, (it, _)| most.max(it.abs()));
    let sign = if row.is_more_better == Some(false) { -1.0 } else { 1.0 };
    let middle = f64::midpoint(frame.left, frame.right);
    let half = (frame.right - frame.left) / 2.0;
    let x = |difference: f64| middle + half * difference / reach.max(f64::MIN_POSITIVE);
    canvas.line(&[(frame.left, y), (frame.right, y)], THIN, GRID);
    for (at, (difference, counts)) in row.differences.iter().enumerate() {
        let ink = match row.is_more_better.filter(|_| *counts) {
            Some(_) if sign * difference > 0.0 => BLUE,
            Some(_) if sign * difference < 0.0 => RED,
            _ => PALE,
        };
        let level = (at % N_LEVELS) as f64 - (N_LEVELS / 2) as f64;
        canvas.dot((x(*difference), y + 2.6 * level), 1.9, ink.faded(0.7));
    }
    canvas.dot((x(row.stated), y), 4.2, BLACK);
    canvas.dot((x(row.stated), y), 2.6, WHITE);
}
