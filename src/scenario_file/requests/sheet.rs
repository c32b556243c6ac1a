//! The cells of a table of requests, and problems that point at them.

use crate::input::MAX_ROWS;
use crate::problem::{Problem, Problems, Severity};
use crate::register::errors::Fault;
use crate::register::layout::{Layout, Size};
use crate::table::{MAX_COLUMNS, Place, Score, is_missing};
use std::sync::Arc;
use unicode_normalization::UnicodeNormalization;

/// A table in memory. Rows are counted from 0, below the header.
pub(super) struct Sheet {
    pub layout: Layout,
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
        Ok(Sheet { layout: Layout::decode(bytes, shown, score, size)? })
    }

    /// Returns the file's name in messages.
    pub(super) fn name(&self) -> &str {
        &self.layout.source.file
    }

    pub(super) fn n_rows(&self) -> usize {
        self.layout.rows.len()
    }

    /// Returns the headings, up to the last that is not blank.
    pub(super) fn headings(&self) -> Vec<&str> {
        let Layout { grid, header, .. } = &self.layout;
        grid.texts(header).take(grid.filled(header)).collect()
    }

    pub(super) fn heading(&self, column: usize) -> &str {
        self.layout.grid.text(&self.layout.header, column)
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

/// Returns a cell in the form in which cells are compared: in lower case, with single spaces.
pub(super) fn folded(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase().nfkc().collect()
}

/// Quotes some texts for a message, and counts those beyond the first twenty.
pub(super) fn quoted_list<'t>(texts: impl IntoIterator<Item = &'t str>) -> String {
    const MAX_LISTED: usize = 20;

    let mut texts = texts.into_iter();
    let mut listed: Vec<String> =
        texts.by_ref().take(MAX_LISTED).map(|text| format!("`{text}`")).collect();
    match texts.count() {
        0 if listed.is_empty() => return "none".to_owned(),
        0 => {}
        n_others => listed.push(format!("{n_others} more")),
    }
    folkmoot_base::format::list(&listed)
}
