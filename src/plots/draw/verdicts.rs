//! Plots each finding across the sets of assumptions: a bar of all sets, divided by who is ahead.

use super::canvas::{Anchor, Canvas};
use super::effects::draw_wrapped;
use super::frame::Frame;
use super::multi_scenario_page;
use super::style::{AMBER, BLACK, GRID, NAME, NOTE, PLUM, STRONG, TEAL, THIN};
use crate::{FindingSpread, Picture};
use folkmoot_runs::error::Error;

const ROW_HEIGHT: f64 = 34.0;
/// The widths of the names and of the verdicts.
const NAME_WIDTH: f64 = 190.0;
const VERDICT_WIDTH: f64 = 190.0;

const SIGNS: &str = "Each bar is all sets of assumptions. Teal: the amendment is better; orange: it is worse; plum: a \
    shift that is neither; grey: too small to matter. A difference is reliable if it reaches the line at nine in ten, net of \
    reversals. It is not reliable if, once chance is taken out, the other side is ahead in a tenth.";

/// Draws the plot of verdicts as SVG, with one bar for each finding.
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
                &if row.verdict.is_empty() {
                    row.size.clone()
                } else {
                    format!("{}, {}", row.size, row.verdict)
                },
                (frame.right + 12.0, y - 13.0),
                Anchor::Left,
                STRONG,
            );
            canvas.text(&row.counts, (frame.right + 12.0, y), Anchor::Left, NOTE);
            draw_bar(canvas, row, frame, y);
        }

        let x = frame.left + 0.9 * (frame.right - frame.left);
        canvas.line(&[(x, frame.top), (x, frame.bottom)], THIN, BLACK);
    })
}

/// Draws the sets that agree with the stated difference, those without a lead, and the reversals.
fn draw_bar(canvas: &mut Canvas, row: &FindingSpread, frame: Frame, y: f64) {
    let sign = row.stated.signum();
    let n_leads = |sign: f64| {
        row.differences.iter().filter(|(it, counts)| *counts && it * sign > 0.0).count()
    };
    let ink = |sign: f64| match row.is_more_better {
        Some(more) if more == (sign > 0.0) => TEAL,
        Some(_) => AMBER,
        None => PLUM,
    };

    let n_sets = row.differences.len();
    let n_small = n_sets - n_leads(sign) - n_leads(-sign);
    let mut x = frame.left;
    for (n, ink) in [(n_leads(sign), ink(sign)), (n_small, GRID), (n_leads(-sign), ink(-sign))] {
        let width = n as f64 / n_sets.max(1) as f64 * (frame.right - frame.left);
        if n > 0 {
            canvas.fill_box((x, y - 8.0), (x + width, y + 8.0), ink);
        }
        x += width;
    }
}
