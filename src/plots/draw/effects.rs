//! Plots differences between two rule sets: an arrow from the old level to the new, each in its own
//! unit.
//!
//! ```text
//!   Better
//!   wait            5 days <-------o 33 days     holds
//!   Worse
//!   money stolen    4.8 % o--------> 9.8 %       depends
//! ```

use super::canvas::{Anchor, Canvas, wrap_text};
use super::frame::Frame;
use super::multi_scenario_page;
use super::style::{
    AMBER, Font, GREY, Ink, NAME, NOTE, PALE, PANEL, PLUM, TEAL, TEXT, THICK, VALUE,
};
use crate::{Arrow, Picture};
use folkmoot_runs::error::Error;

/// A row has room for two lines.
const ROW_HEIGHT: f64 = 30.0;
const HEADING_HEIGHT: f64 = 22.0;
const NAME_WIDTH: f64 = 175.0;
const REMARK_WIDTH: f64 = 85.0;
/// The room for a level beside each end of an arrow.
const LEVEL_WIDTH: f64 = 66.0;

const CAPTION: &str = "Each arrow goes from the present level to the proposed one. Shares are on one scale, from 0 to \
                       100 %; any other row runs from 0 to its larger level.";

const SECTIONS: [(&str, Ink); 4] =
    [("Better", TEAL), ("Worse", AMBER), ("Shifts", GREY), ("No clear difference", PALE)];

fn section_of(arrow: &Arrow) -> usize {
    match arrow.is_better {
        _ if !arrow.counts => 3,
        Some(true) => 0,
        Some(false) => 1,
        None => 2,
    }
}

/// Draws the arrows as SVG, grouped by whether the change is for better or worse.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture, arrows: &[Arrow]) -> Result<String, Error> {
    let mut sorted: Vec<&Arrow> = arrows.iter().collect();
    sorted.sort_by_key(|arrow| section_of(arrow));
    let sections = || sorted.chunk_by(|one, next| section_of(one) == section_of(next));
    let height =
        ROW_HEIGHT * arrows.len().max(1) as f64 + HEADING_HEIGHT * sections().count() as f64;

    multi_scenario_page::draw(picture, CAPTION, std::iter::once(height), |canvas, rooms| {
        let room = rooms[0];
        if arrows.is_empty() {
            canvas.text("no metric differs in any run", (room.left, room.top), Anchor::Left, NAME);
        }

        let mut top = room.top;
        for section in sections() {
            let (heading, ink) = SECTIONS[section_of(section[0])];
            canvas.text(heading, (room.left, top + 3.0), Anchor::Left, PANEL);
            top += HEADING_HEIGHT;
            for arrow in section {
                draw_arrow(canvas, arrow, Frame { top, bottom: top + ROW_HEIGHT, ..room }, ink);
                top += ROW_HEIGHT;
            }
        }
    })
}

fn draw_arrow(canvas: &mut Canvas, arrow: &Arrow, row: Frame, ink: Ink) {
    let y = f64::midpoint(row.top, row.bottom);
    draw_wrapped(canvas, &arrow.name, (row.left, y), Anchor::Left, NAME);
    draw_lines(canvas, &arrow.remark, 2, (row.right, y), Anchor::Right, NOTE);

    let left = row.left + NAME_WIDTH + LEVEL_WIDTH;
    let right = row.right - REMARK_WIDTH - LEVEL_WIDTH;
    let [old, new] = arrow.values;
    let low = old.min(new).min(0.0);
    let high = if arrow.is_share { 1.0 } else { 0.0 };
    let span = (old.max(new).max(high) - low).max(f64::MIN_POSITIVE);
    let [from, to] = arrow.values.map(|value| left + (value - low) / span * (right - left));

    let way = if new < old { -1.0 } else { 1.0 };
    canvas.line(&[(from, y), (to, y)], THICK, ink);
    canvas.dot((from, y), 3.5, PLUM);
    canvas.fill(&[(to + 5.0 * way, y), (to - 3.0 * way, y - 4.5), (to - 3.0 * way, y + 4.5)], ink);

    for (level, x, side) in [(&arrow.levels[0], from, -way), (&arrow.levels[1], to, way)] {
        let anchor = if side < 0.0 { Anchor::Right } else { Anchor::Left };
        canvas.text(level, (x + 9.0 * side, y - 6.0), anchor, VALUE);
    }
}

/// Writes a text in up to two lines, centred on a height.
pub(super) fn draw_wrapped(
    canvas: &mut Canvas,
    text: &str,
    at: (f64, f64),
    side: Anchor,
    font: Font,
) {
    draw_lines(canvas, text, 2, at, side, font)
}

/// Writes a text in up to `most` lines, centred vertically on `y`.
pub(super) fn draw_lines(
    canvas: &mut Canvas,
    text: &str,
    most: usize,
    (x, y): (f64, f64),
    side: Anchor,
    font: Font,
) {
    let mut lines = wrap_text(text, NAME_WIDTH, font);
    if lines.len() > most {
        lines.truncate(most);
        lines[most - 1].push('\u{2026}');
    }
    let pitch = 1.25 * TEXT;
    for (at, line) in lines.iter().enumerate() {
        canvas.text(line, (x, y + pitch * (at as f64 - lines.len() as f64 / 2.0)), side, font);
    }
}
