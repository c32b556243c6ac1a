//! The backstop of several rule sets on one scale: a row for each, with what the side can do, the
//! spending that it cannot prevent, and what the rules cost in waiting.

use super::canvas::{Anchor, Canvas, wrap_text};
use super::frame::Frame;
use super::multi_scenario_page;
use super::style::{BLACK, Font, Ink, LEADING, NAME, PLUM, STRONG, TEAL, THIN};
use crate::{BackstopChart, Picture};
use folkmoot_runs::error::Error;

const HEADING_HEIGHT: f64 = 54.0;
const ROW_HEIGHT: f64 = 42.0;
const BAR_HEIGHT: f64 = 9.0;
const GAP: f64 = 14.0;

/// The most lines of a heading, and of a cell.
const MAX_HEADING_LINES: usize = 3;
const MAX_CELL_LINES: usize = 2;

/// The horizontal place of a column.
#[derive(Clone, Copy)]
struct Column {
    left: f64,
    width: f64,
}

/// Draws the rows as SVG.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture, chart: &BackstopChart) -> Result<String, Error> {
    let backstop = &chart.backstop;
    let height = HEADING_HEIGHT + ROW_HEIGHT * chart.rows.len() as f64;
    multi_scenario_page::draw(picture, "", std::iter::once(height), |canvas, rooms| {
        let room = rooms[0];
        let [names, ways, sums, waits] = columns(room);
        let rule = room.top + HEADING_HEIGHT - 4.0;
        canvas.line(&[(room.left, rule), (room.right, rule)], THIN, BLACK);

        let headings = [
            (ways, backstop.replacement_label()),
            (sums, backstop.spending_label()),
            (waits, "Time to decide (simulated)".to_owned()),
        ];
        for (column, heading) in headings {
            let lines = fitted(&heading, column, MAX_HEADING_LINES, STRONG);
            let top = rule - 3.0 - lines.len() as f64 * LEADING * STRONG.size;
            canvas.lines_at(&lines, (column.left, top), Anchor::Left, STRONG);
        }

        let all_sums = backstop.by_rule_set.iter().filter_map(|it| it.unpreventable_spending);
        let largest_sum = all_sums.fold(f64::MIN_POSITIVE, f64::max);
        let all_waits = chart.rows.iter().filter_map(|row| row.wait_days);
        let longest_wait = all_waits.fold(f64::MIN_POSITIVE, f64::max);

        for (set, (row, figures)) in chart.rows.iter().zip(&backstop.by_rule_set).enumerate() {
            let middle = room.top + HEADING_HEIGHT + (set as f64 + 0.5) * ROW_HEIGHT;
            draw_text(canvas, &row.name, names, middle, STRONG);
            draw_text(canvas, &backstop.describe_replacement(set), ways, middle, NAME);

            let sum = figures.unpreventable_spending.unwrap_or(0.0) / largest_sum;
            draw_bar(canvas, &figures.describe_spending(), sum, sums, middle, PLUM);
            let wait = row.wait_days.unwrap_or(0.0) / longest_wait;
            draw_bar(canvas, &row.wait, wait, waits, middle, TEAL);
        }
    })
}

/// Divides the width among the names, the ways to replace, the sums and the waits.
fn columns(room: Frame) -> [Column; 4] {
    let whole = room.right - room.left + GAP;
    let mut left = room.left;
    [0.27, 0.25, 0.30, 0.18].map(|share| {
        let column = Column { left, width: share * whole - GAP };
        left += share * whole;
        column
    })
}

fn fitted(text: &str, column: Column, most: usize, font: Font) -> Vec<String> {
    let mut lines = wrap_text(text, column.width, font);
    if lines.len() > most {
        lines.truncate(most);
        lines[most - 1].push('\u{2026}');
    }
    lines
}

fn draw_text(canvas: &mut Canvas, text: &str, column: Column, middle: f64, font: Font) {
    let lines = fitted(text, column, MAX_CELL_LINES, font);
    let top = middle - 0.5 * lines.len() as f64 * LEADING * font.size;
    canvas.lines_at(&lines, (column.left, top), Anchor::Left, font);
}

/// Draws a figure above its bar, which fills a `share` of the column.
fn draw_bar(canvas: &mut Canvas, text: &str, share: f64, column: Column, middle: f64, ink: Ink) {
    let top = middle + 2.0;
    canvas.text(text, (column.left, top - LEADING * STRONG.size), Anchor::Left, STRONG);
    if share > 0.0 {
        let end = column.left + (share * column.width).max(1.0);
        canvas.fill_box((column.left, top), (end, top + BAR_HEIGHT), ink);
    }
}
