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

use super::canvas::{Anchor, Canvas, height_of, render_svg, svg_description, width_of, wrap_text};
use super::style::{
    BLUE, GREY, GRID, HEAD, Ink, MARGIN, NAME, NOTE, PALE, RED, STRONG, TEXT, THICK, THIN, WHITE,
    WIDTH,
};
use crate::error::Error;
use crate::plots::{Effect, Picture};

/// Height of a row.
const ROW_HEIGHT: f64 = 19.0;

/// Standard deviations that the scale reaches to on either side; what goes further ends there.
const MAX_STD_DEVS: f64 = 3.0;

const CAPTION: &str = "Between two upright lines lies as much as runs of one rule set differ (a standard deviation); arrows point \
    to what goes further. Lines are 95 % intervals of the paired difference. Blue: the change is for the better; red and hollow: for the worse; grey: neither, or not told from chance. Bold \
    rows stay different after Holm's adjustment for all metrics.";

/// Draws it as SVG.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture, effects: &[Effect]) -> Result<String, Error> {
    let width = WIDTH - 2.0 * MARGIN;
    let caption = wrap_text(&format!("{} {CAPTION}", picture.note), width, NOTE);
    let title = wrap_text(&picture.title, width, HEAD);
    let top = MARGIN + height_of(&title, HEAD) + 14.0;
    let foot = top + ROW_HEIGHT * effects.len().max(1) as f64 + 18.0;
    let height = foot + height_of(&caption, NOTE) + MARGIN - 6.0;
    render_svg(
        (WIDTH, height.ceil()),
        &picture.title,
        &svg_description(&caption, picture.command),
        |canvas| {
            canvas.lines(&title, MARGIN - 8.0, HEAD);
            draw_rows(canvas, effects, top, foot - 18.0);
            canvas.lines(&caption, foot, NOTE);
        },
    )
}

fn draw_rows(canvas: &mut Canvas, rows: &[Effect], top: f64, bottom: f64) {
    if rows.is_empty() {
        return canvas.text("no metric differs in any run", (MARGIN, top), Anchor::Left, NAME);
    }
    let widest = |of: fn(&Effect) -> &str| {
        rows.iter().map(|row| width_of(of(row), STRONG)).fold(0.0, f64::max)
    };
    let (left, right) =
        (MARGIN + widest(|row| &row.name) + 18.0, WIDTH - MARGIN - widest(|row| &row.words) - 18.0);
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
        canvas.text(&row.name, (left - 12.0, y - TEXT * 0.55), Anchor::Right, look);
        canvas.text(&row.words, (right + 12.0, y - TEXT * 0.55), Anchor::Left, look);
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
