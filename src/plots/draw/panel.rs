//! A plot panel: its question, a note and the drawing area.

use super::canvas::{Anchor, Canvas};
use super::frame::Frame;
use super::style::{GAP, GRID, NOTE, PANEL, SMALL, THIN};

/// Space for the heading.
pub(crate) const HEAD: f64 = 41.0;
/// Space for the axis below.
pub(crate) const AXIS: f64 = 39.0;
/// Space for numbers left of an axis, unless they need more.
pub(crate) const Y_MARGIN: f64 = 40.0;

/// Returns the height of a row whose drawing area is `plot` points high.
pub(crate) fn row(plot: f64) -> f64 {
    HEAD + plot + AXIS
}

/// Splits a row into `n` frames of equal width, from left to right.
pub(crate) fn parts(row: Frame, n: usize) -> impl Iterator<Item = Frame> {
    let wide = (row.right - row.left + GAP) / n as f64 - GAP;
    (0..n).map(move |at| row.left + at as f64 * (wide + GAP)).map(move |left| Frame {
        left,
        right: left + wide,
        ..row
    })
}

/// Writes the heading, and returns the full-width area between the heading and the axis.
pub(crate) fn add_heading(canvas: &mut Canvas, room: Frame, question: &str, note: &str) -> Frame {
    canvas.text(question, (room.left, room.top), Anchor::Left, PANEL);
    canvas.text(note, (room.left, room.top + 19.0), Anchor::Left, NOTE);
    Frame { top: room.top + HEAD, bottom: room.bottom - AXIS, ..room }
}

/// Draws an empty panel that gives `why` as the reason.
pub(crate) fn draw_placeholder(canvas: &mut Canvas, frame: Frame, why: &str) {
    canvas.outline((frame.left, frame.top), (frame.right, frame.bottom), THIN, GRID);
    let middle = ((frame.left + frame.right) / 2.0, (frame.top + frame.bottom) / 2.0 - SMALL / 2.0);
    canvas.text(&format!("no value: {why}"), middle, Anchor::Middle, NOTE);
}
