//! Bars of what dishonest people can take: one for today, and one with the remedy.

use super::canvas::{Anchor, Canvas};
use super::effects::draw_lines;
use super::frame::Frame;
use super::multi_scenario_page;
use super::style::{Ink, NAME, PLUM, STRONG, TEAL};
use crate::{LossRow, Picture};
use folkmoot_base::text::capital;
use folkmoot_runs::error::Error;

const BAR_HEIGHT: f64 = 17.0;
const ROW_HEIGHT: f64 = 52.0;
const KEY_HEIGHT: f64 = 24.0;

/// Space for the people beside the bars, and for the sum behind the longest.
const PEOPLE_WIDTH: f64 = 180.0;
const SUM_WIDTH: f64 = 150.0;
const KEY_WIDTH: f64 = 130.0;

const INKS: [Ink; 2] = [PLUM, TEAL];

/// Draws the bars as SVG.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture, sides: &[&str], rows: &[LossRow]) -> Result<String, Error> {
    let height = KEY_HEIGHT + ROW_HEIGHT * rows.len() as f64;
    multi_scenario_page::draw(picture, "", std::iter::once(height), |canvas, rooms| {
        let frame = Frame { left: rooms[0].left + PEOPLE_WIDTH, ..rooms[0] };
        for (at, (side, ink)) in sides.iter().zip(INKS).enumerate() {
            let x = frame.left + KEY_WIDTH * at as f64;
            canvas.fill_box((x, frame.top + 1.0), (x + 10.0, frame.top + 11.0), ink);
            canvas.text(&capital(side), (x + 15.0, frame.top), Anchor::Left, NAME);
        }
        draw_rows(canvas, rows, Frame { top: frame.top + KEY_HEIGHT, ..frame });
    })
}

fn draw_rows(canvas: &mut Canvas, rows: &[LossRow], frame: Frame) {
    let all = rows.iter().flat_map(|row| &row.losses);
    let largest = all.map(|(_, loss)| *loss).fold(f64::MIN_POSITIVE, f64::max);

    for (at, row) in rows.iter().enumerate() {
        let middle = frame.top + (at as f64 + 0.5) * ROW_HEIGHT;
        draw_lines(canvas, &row.people, 3, (frame.left - 12.0, middle), Anchor::Right, NAME);

        let mut top = middle - 0.5 * (BAR_HEIGHT + 2.0) * row.losses.len() as f64;
        for ((words, loss), ink) in row.losses.iter().zip(INKS) {
            let end =
                frame.left + (loss / largest * (frame.right - frame.left - SUM_WIDTH)).max(1.0);
            canvas.fill_box((frame.left, top), (end, top + BAR_HEIGHT), ink);
            canvas.text(words, (end + 6.0, top + 2.5), Anchor::Left, STRONG);
            top += BAR_HEIGHT + 2.0;
        }
    }
}
