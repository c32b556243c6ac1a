//! Plots paired differences: a dot and an interval per metric, around the zero line.
//!
//! ```text
//!   title
//!   metric        |   ---o---     words
//!   metric  --o-- |               words
//!   note; command
//! ```
//!
//! # Why
//! Metrics have different units, so they share a scale on which 1 is the spread between runs of one
//! rule set. A long line is then a noticeable change; the numbers are printed beside it.
//!
//! # Source
//! Cohen, "Statistical Power Analysis for the Behavioral Sciences" (1988), 2.2.

use super::canvas::{Anchor, Canvas, wrap_text};
use super::frame::Frame;
use super::multi_scenario_page;
use super::style::{
    BLUE, Font, GREY, GRID, Ink, NAME, PALE, RED, STRONG, TEXT, THICK, THIN, WHITE,
};
use crate::error::Error;
use crate::plots::{Effect, Picture};

/// A row has room for two lines.
const ROW_HEIGHT: f64 = 30.0;
/// The width of the names, and that of the words.
const TEXT_WIDTH: f64 = 175.0;

/// Standard deviations that the scale reaches to on either side; what goes further ends there.
const MAX_STD_DEVS: f64 = 3.0;

const CAPTION: &str = "To the right of the dark line a figure rises, to its left it falls. One step is as much as \
    runs differ from each other (a standard deviation); arrows point to what goes further. Blue: \
    for the better; red and hollow: for the worse; grey: neither, or too small to count.";

/// Draws it as SVG.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture, effects: &[Effect]) -> Result<String, Error> {
    let height = ROW_HEIGHT * effects.len().max(1) as f64;
    multi_scenario_page::draw(picture, CAPTION, std::iter::once(height), |canvas, rooms| {
        draw_rows(canvas, effects, rooms[0])
    })
}

/// Writes a text in up to two lines, centred on a height.
pub(super) fn draw_wrapped(
    canvas: &mut Canvas,
    text: &str,
    at: (f64, f64),
    side: Anchor,
    font: Font,
) {
    draw_lines(canvas, (text, 2), at, side, font)
}

/// Writes a text in up to so many lines, centred on a height.
pub(super) fn draw_lines(
    canvas: &mut Canvas,
    (text, most): (&str, usize),
    (x, y): (f64, f64),
    side: Anchor,
    font: Font,
) {
    let mut lines = wrap_text(text, TEXT_WIDTH, font);
    if lines.len() > most {
        lines.truncate(most);
        lines[most - 1].push('\u{2026}');
    }
    let pitch = 1.25 * TEXT;
    for (at, line) in lines.iter().enumerate() {
        canvas.text(line, (x, y + pitch * (at as f64 - lines.len() as f64 / 2.0)), side, font);
    }
}

fn draw_rows(canvas: &mut Canvas, rows: &[Effect], room: Frame) {
    let Frame { top, bottom, .. } = room;
    if rows.is_empty() {
        return canvas.text("no metric differs in any run", (room.left, top), Anchor::Left, NAME);
    }
    let left = room.left + TEXT_WIDTH + 18.0;
    let right = room.right - TEXT_WIDTH - 18.0;
    let middle = (left + right) / 2.0;
    let at = |deviations: f64| {
        middle + deviations.clamp(-MAX_STD_DEVS, MAX_STD_DEVS) / MAX_STD_DEVS * (right - left) / 2.0
    };
    for x in
        (1..=MAX_STD_DEVS as i32).flat_map(|step| [-step, step]).map(|step| at(f64::from(step)))
    {
        canvas.line(&[(x, top), (x, bottom)], THIN, GRID);
    }
    canvas.line(&[(middle, top), (middle, bottom)], THIN, GREY);
    for (idx, row) in rows.iter().enumerate() {
        let y = top + (idx as f64 + 0.5) * ROW_HEIGHT;
        let look = if row.sure { STRONG } else { NAME };
        canvas.line(&[(left, y), (right, y)], THIN, GRID);
        draw_wrapped(canvas, &row.name, (left - 16.0, y), Anchor::Right, look);
        draw_wrapped(canvas, &row.words, (right + 16.0, y), Anchor::Left, look);
        let x = |value: f64| at(value / row.spread.max(f64::MIN_POSITIVE));
        let (ink, hollow) = marker_style(row);
        canvas.line(&[(x(row.low), y), (x(row.high), y)], THICK, ink);
        canvas.dot((x(row.difference), y), 4.0, ink);
        // What goes further than the scale points there.
        let beyond = row.difference / row.spread.max(f64::MIN_POSITIVE);
        if beyond.abs() > MAX_STD_DEVS {
            let tip = x(row.difference) + 10.0 * beyond.signum();
            canvas.line(
                &[
                    (tip - 4.0 * beyond.signum(), y - 4.0),
                    (tip, y),
                    (tip - 4.0 * beyond.signum(), y + 4.0),
                ],
                THICK,
                ink,
            );
        }
        if hollow {
            canvas.dot((x(row.difference), y), 2.0, WHITE);
        }
    }
}

/// Colour, and whether the dot is hollow: no meaning hangs on colour alone.
fn marker_style(row: &Effect) -> (Ink, bool) {
    let crosses = row.low <= 0.0 && row.high >= 0.0;
    match row.better {
        Some(true) if !crosses => (BLUE, false),
        Some(false) if !crosses => (RED, true),
        _ => (PALE, false),
    }
}
