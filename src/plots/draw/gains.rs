//! Plots the effects of tactics and threats: a row for each, with a dot for the bloc and one for
//! the other members.

use super::axis::{Scale, along};
use super::canvas::{Anchor, Canvas};
use super::effects::draw_lines;
use super::frame::Frame;
use super::multi_scenario_page;
use super::style::{AMBER, GREY, Ink, NAME, PANEL, TEAL, THICK, THIN, WHITE};
use crate::{GainRow, Picture};
use folkmoot_runs::error::Error;

const ROW_HEIGHT: f64 = 44.0;
/// Space for a heading above the rows, for the axis below them, and for the words beside them.
const HEADING_HEIGHT: f64 = 24.0;
const AXIS_HEIGHT: f64 = 30.0;
const WORDS_WIDTH: f64 = 195.0;

const CAPTION: &str = "Lines are 95 % intervals.";

/// Draws a panel for each heading, as SVG.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture, panels: &[(&str, Vec<GainRow>)]) -> Result<String, Error> {
    let heights = panels
        .iter()
        .map(|(_, rows)| HEADING_HEIGHT + ROW_HEIGHT * rows.len() as f64 + AXIS_HEIGHT);
    multi_scenario_page::draw(picture, CAPTION, heights, |canvas, rooms| {
        for ((heading, rows), room) in panels.iter().zip(rooms) {
            canvas.text(heading, (room.left, room.top), Anchor::Left, PANEL);
            draw_key(canvas, (room.right, room.top));
            let frame = Frame {
                left: room.left + WORDS_WIDTH,
                top: room.top + HEADING_HEIGHT,
                right: room.right - 18.0,
                bottom: room.bottom - AXIS_HEIGHT,
            };
            draw_rows(canvas, rows, frame);
        }
    })
}

fn draw_key(canvas: &mut Canvas, (right, top): (f64, f64)) {
    for (words, x, ink) in [("the bloc", right - 160.0, TEAL), ("the others", right - 75.0, AMBER)]
    {
        draw_dot(canvas, (x, top + 7.0), ink);
        canvas.text(words, (x + 9.0, top + 1.0), Anchor::Left, NAME);
    }
}

/// Draws a dot. The other members' dot is hollow, for readers who cannot distinguish the colours.
fn draw_dot(canvas: &mut Canvas, at: (f64, f64), ink: Ink) {
    canvas.dot(at, 4.0, ink);
    if ink == AMBER {
        canvas.dot(at, 2.0, WHITE);
    }
}

fn draw_rows(canvas: &mut Canvas, rows: &[GainRow], frame: Frame) {
    let ends =
        || rows.iter().flat_map(|row| row.own.into_iter().chain(row.others.into_iter().flatten()));
    let scale = Scale::between(1.05 * ends().fold(0.0, f64::min), ends().fold(0.0, f64::max), 6);
    along(canvas, frame, &scale, " %", "change in benefit, against votes on the merits");
    let x = |value: f64| scale.at(value, frame.left, frame.right);
    canvas.line(&[(x(0.0), frame.top), (x(0.0), frame.bottom)], THIN, GREY);

    for (at, row) in rows.iter().enumerate() {
        let y = frame.top + (at as f64 + 0.5) * ROW_HEIGHT;
        draw_lines(canvas, &row.words, 3, (frame.left - 16.0, y), Anchor::Right, NAME);
        for (estimate, y, ink) in [(Some(row.own), y - 6.0, TEAL), (row.others, y + 6.0, AMBER)] {
            let Some([low, mean, high]) = estimate else { continue };
            canvas.line(&[(x(low), y), (x(high), y)], THICK, ink);
            draw_dot(canvas, (x(mean), y), ink);
        }
    }
}
