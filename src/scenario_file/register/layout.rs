//! Reads a whole table into memory, within the limits of its kind.

use super::grid::{Grid, Row};
use crate::input::MAX_CELLS;
use crate::problem::{Problem, Problems};
use crate::table::{Cells, Place, Rows, Scanner, Score, Source, TableText, Unreadable, with_notes};
use std::sync::Arc;

/// The largest table that is read.
#[derive(Clone, Copy)]
pub(crate) struct Size {
    /// Rows that are not blank.
    pub rows: usize,
    /// Cells in a row.
    pub columns: usize,
}

/// A table that has been split into cells.
pub(crate) struct Layout {
    pub source: Arc<Source>,
    pub grid: Grid,
    /// The header row. It has no cells if the file is empty.
    pub header: Row,
    /// Whether any cell of the header looks like a known heading.
    pub is_recognised: bool,
    /// The rows below the header.
    pub rows: Vec<Row>,
    pub separator: u8,
    /// Whether it comes from a workbook, which stores no blank cells at the end of a row.
    pub is_workbook: bool,
    /// Notes on what was assumed in order to read the table.
    pub notes: Vec<Problem>,
}

impl Layout {
    /// Decodes a CSV file or a workbook. `shown` is the file as messages call it.
    pub(crate) fn decode(
        bytes: Vec<u8>,
        shown: &str,
        score: Score,
        max: Size,
    ) -> Result<Layout, Problems> {
        Layout::of(TableText::decode(bytes, shown, score)?, shown, score, max)
    }

    /// Splits a decoded table.
    pub(crate) fn of(
        table: TableText,
        shown: &str,
        score: Score,
        max: Size,
    ) -> Result<Layout, Problems> {
        let TableText { text, separator, is_workbook, notes } = table;
        let mut layout = Layout {
            source: Arc::new(Source { file: shown.to_owned(), text }),
            grid: Grid::default(),
            header: Row::default(),
            is_recognised: false,
            rows: Vec::new(),
            separator,
            is_workbook,
            notes,
        };
        layout.split(Some(score), max)?;
        Ok(layout)
    }

    /// Splits the text anew. Without a `score` it has no header, and every line is a row.
    pub(crate) fn split(&mut self, score: Option<Score>, max: Size) -> Result<(), Problems> {
        let Layout { source, grid, header, is_recognised, rows, separator, notes, .. } = self;
        let problem =
            |unreadable| Problems(with_notes(vec![unreadable_problem(unreadable, source)], notes));
        let scanner = Scanner::new(&source.text, *separator, max.columns);
        let mut unread = match score {
            Some(score) => Rows::find(scanner, score).map_err(problem)?,
            None => Rows { header: Cells::default(), is_recognised: false, scanner },
        };

        *grid = Grid::default();
        *header = grid.push_row(&unread.header, &source.text);
        *is_recognised = unread.is_recognised;
        rows.clear();

        let mut cells = Cells::default();
        let mut n_cells = 0;
        while unread.read_row(&mut cells).map_err(problem)? {
            rows.push(grid.push_row(&cells, &source.text));
            n_cells += cells.texts().len().max(unread.header.filled().len());
            if rows.len() > max.rows {
                return Err(problem(Unreadable::TooMany(max.rows, "rows")));
            } else if n_cells > MAX_CELLS {
                return Err(problem(Unreadable::TooMany(MAX_CELLS, "cells")));
            }
        }
        Ok(())
    }
}

fn unreadable_problem(unreadable: Unreadable, source: &Arc<Source>) -> Problem {
    let Unreadable::OpenQuote { span, .. } = unreadable else {
        return unreadable.problem(&source.file);
    };
    let hint =
        "a quote at the start of a cell needs another at its end; one within it is written twice";
    Place { source: Arc::clone(source), span }
        .problem("expected a quote at the end of this cell, found none")
        .hint(hint)
}
