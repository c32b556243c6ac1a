//! The cells of a table of requests, and problems that point at them.

use super::dates::is_date;
use super::sums::is_sum;
use crate::input::MAX_ROWS;
use crate::problem::{Problem, Problems, Severity};
use crate::register::errors::Fault;
use crate::register::grid::Row;
use crate::register::layout::{Layout, Size};
use crate::table::{MAX_COLUMNS, Place, Score, is_missing};
use std::sync::Arc;

/// The number of leading rows that show how a table is laid out, or what a column holds.
const N_SAMPLED_ROWS: usize = 50;

/// A table in memory. Rows are counted from 0, below the header.
pub(super) struct Sheet {
    pub layout: Layout,
    /// The headings, up to the last that is not blank. Without a header they are `column 1` and so
    /// on.
    headings: Vec<String>,
}

/// Why a cell cannot be read.
pub(super) struct CellFault {
    pub column: usize,
    /// What the cell should hold, such as `a date`.
    pub expected: &'static str,
    pub hint: String,
}

impl Sheet {
    /// Decodes a CSV file or a workbook, which messages call `shown`.
    pub(super) fn decode(bytes: Vec<u8>, shown: &str, score: Score) -> Result<Sheet, Problems> {
        let size = Size { rows: MAX_ROWS, columns: MAX_COLUMNS };
        let mut layout = Layout::decode(bytes, shown, score, size)?;
        skip_titles(&mut layout);

        let Layout { grid, header, .. } = &layout;
        let cells: Vec<String> =
            grid.texts(header).take(grid.filled(header)).map(str::to_owned).collect();
        let is_data = cells.iter().any(|it| is_date(it)) && cells.iter().any(|it| is_sum(it));
        if !is_data {
            return Ok(Sheet { layout, headings: cells });
        }

        // A workbook stores no empty cells at the end of a row.
        let widest = layout.rows.iter().map(Row::width).max().filter(|_| layout.is_workbook);
        let width = header.width().max(widest.unwrap_or(0));
        layout.split(None, size)?;
        let headings = (1..=width).map(|number| format!("column {number}"));
        Ok(Sheet { headings: headings.collect(), layout })
    }

    /// Returns the file's name in messages.
    pub(super) fn name(&self) -> &str {
        &self.layout.source.file
    }

    pub(super) fn n_rows(&self) -> usize {
        self.layout.rows.len()
    }

    pub(super) fn headings(&self) -> Vec<&str> {
        self.headings.iter().map(String::as_str).collect()
    }

    pub(super) fn heading(&self, column: usize) -> &str {
        &self.headings[column]
    }

    /// Returns the text of a cell; empty beyond the end of its row.
    pub(super) fn text(&self, row: usize, column: usize) -> &str {
        self.layout.grid.text(&self.layout.rows[row], column)
    }

    /// Returns the text of a cell, unless it is empty or says so, as `N/A` and a dash do.
    pub(super) fn value(&self, row: usize, column: usize) -> Option<&str> {
        let text = self.text(row, column);
        let is_dash = text.chars().all(|sign| "-\u{2013}\u{2014}".contains(sign));
        if is_dash || is_missing(text) { None } else { Some(text) }
    }

    /// Returns the values of a column, from the top.
    pub(super) fn values(&self, column: usize) -> impl Iterator<Item = &str> {
        (0..self.n_rows()).filter_map(move |row| self.value(row, column))
    }

    /// Returns whether most of the first values of a column are of some kind.
    pub(super) fn mostly_holds(&self, column: usize, is_of_kind: &dyn Fn(&str) -> bool) -> bool {
        let values: Vec<&str> = self.values(column).take(N_SAMPLED_ROWS).collect();
        2 * values.iter().filter(|value| is_of_kind(value)).count() > values.len()
    }

    /// Returns whether a cell of a workbook is a formula whose result was not saved.
    pub(super) fn is_bare_formula(&self, row: usize, column: usize) -> bool {
        self.layout.is_workbook && self.text(row, column).starts_with('=')
    }

    /// Returns all cells of a row, blank ones included.
    pub(super) fn texts(&self, row: usize) -> impl Iterator<Item = &str> + Clone {
        self.layout.grid.texts(&self.layout.rows[row])
    }

    /// Returns the line on which a row begins, from 1.
    pub(super) fn line(&self, row: usize) -> usize {
        1 + self.layout.source.text[..self.place(row, 0).span.start].matches('\n').count()
    }

    pub(super) fn place(&self, row: usize, column: usize) -> Place {
        let span = self.layout.grid.span(&self.layout.rows[row], column);
        Place { source: Arc::clone(&self.layout.source), span }
    }

    /// Creates a problem of the whole table, which quotes no row.
    pub(super) fn problem(&self, message: impl Into<String>) -> Problem {
        Problem::of_file(self.name(), message)
    }

    /// Converts the fault of a cell into an error at its place.
    pub(super) fn fault(&self, row: usize, fault: CellFault) -> Fault {
        let CellFault { column, expected, hint } = fault;
        let found = match self.text(row, column) {
            "" => "an empty cell".to_owned(),
            text => format!("`{text}`"),
        };
        Fault {
            kind: Some(expected),
            place: self.place(row, column),
            message: format!("expected {expected} under `{}`, found {found}", self.heading(column)),
            hint,
            severity: Severity::Error,
        }
    }
}

/// Takes the first row that is as wide as the data for the header, if a narrower one above it has
/// been taken: a title may have a word such as `amount`, where the header has no known one.
fn skip_titles(layout: &mut Layout) {
    let Layout { grid, header, rows, .. } = layout;
    let widths: Vec<usize> = rows.iter().take(N_SAMPLED_ROWS).map(|it| grid.filled(it)).collect();
    let mut sorted = widths.clone();
    sorted.sort_unstable();
    let Some(&usual) = sorted.get(sorted.len() / 2) else { return };
    let Some(at) = widths.iter().position(|width| *width >= usual) else { return };

    // Below a real header that is too narrow, the first row is a fault of its own.
    let is_title = grid.filled(header) == 1 && grid.texts(&rows[at]).any(is_sum)
        || !grid.texts(&rows[at]).any(|cell| is_sum(cell) || is_date(cell));
    if grid.filled(header) < usual && is_title {
        *header = rows[at].clone();
        rows.drain(..=at);
    }
}
