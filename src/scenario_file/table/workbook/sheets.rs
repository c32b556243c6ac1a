//! Collects the cells of a workbook within its limits, and writes each sheet as CSV text without
//! its stray cells.

use super::{
    MAX_COLUMNS, MAX_SHEETS, MAX_TEXT_BYTES, MAX_WORKBOOK_CELLS, Position, Refusal, Sheet, Workbook,
};
use crate::input::MAX_CELL_BYTES;
use crate::table::is_blank;
use std::collections::BTreeMap;
use std::iter::repeat_n;
use std::ops::Range;

/// Blank rows, and blank columns, beyond which a lone cell is no part of the table.
const STRAY_ROW_GAP: u32 = 20;
const STRAY_COLUMN_GAP: u32 = 10;

/// More lone cells than this in one direction are no accident.
const MAX_STRAYS: usize = 10;

/// Characters of a sheet's name that are kept. Excel allows 31.
const MAX_NAME_CHARS: usize = 100;

/// A cell that is not blank.
#[derive(Clone)]
struct Cell {
    position: Position,
    /// The byte range of the cell's text in [`Sheets::texts`].
    text: Range<u32>,
}

/// The sheets that are complete, and the cells of the one that is being read.
#[derive(Default)]
pub(super) struct Sheets {
    pub workbook: Workbook,
    name: String,
    cells: Vec<Cell>,
    texts: String,
    n_sheets: usize,
    /// Bytes of text so far, with repeats and blanks.
    n_bytes: usize,
}

impl Sheets {
    /// Begins a sheet. Only a visible one is then filled and finished.
    pub(crate) fn begin(&mut self, name: &str, is_hidden: bool) -> Result<(), Refusal> {
        self.n_sheets += 1;
        self.name = name.chars().take(MAX_NAME_CHARS).collect();
        self.workbook.hidden.extend(is_hidden.then(|| self.name.clone()));
        if self.n_sheets > MAX_SHEETS { Err(Refusal::Sheets) } else { Ok(()) }
    }

    pub(crate) fn push(&mut self, position: Position, text: &str) -> Result<(), Refusal> {
        self.push_repeated(position, text, 1)
    }

    /// Adds equal cells side by side.
    pub(crate) fn push_repeated(
        &mut self,
        position: Position,
        text: &str,
        times: u32,
    ) -> Result<(), Refusal> {
        if text.len() > MAX_CELL_BYTES {
            return Err(Refusal::LongCell { sheet: self.name.clone(), position });
        } else if text.chars().all(is_blank) {
            return self.admit(0, text.len());
        }
        self.admit(times as usize, text.len().saturating_mul(times as usize))?;
        let start = self.texts.len() as u32;
        self.texts += text;
        let text = start..self.texts.len() as u32;
        let positions = (0..times)
            .map(|offset| Position { column: position.column.saturating_add(offset), ..position });
        self.cells.extend(positions.map(|position| Cell { position, text: text.clone() }));
        Ok(())
    }

    /// Copies the cells of `row`, which must be the latest added, to the next `copies` rows.
    pub(crate) fn copy_row(&mut self, row: u32, copies: u32) -> Result<(), Refusal> {
        if copies == 0 {
            return Ok(());
        }

        let first = self
            .cells
            .iter()
            .rposition(|cell| cell.position.row != row)
            .map_or(0, |before| before + 1);
        let original = first..self.cells.len();
        if original.is_empty() {
            return Ok(());
        }

        let n_bytes: usize = self.cells[first..].iter().map(|cell| cell.text.len()).sum();
        self.admit(
            original.len().saturating_mul(copies as usize),
            n_bytes.saturating_mul(copies as usize),
        )?;

        for offset in 1..=copies {
            let start = self.cells.len();
            self.cells.extend_from_within(original.clone());
            self.cells[start..]
                .iter_mut()
                .for_each(|cell| cell.position.row = row.saturating_add(offset));
        }
        Ok(())
    }

    /// Checks that `n_cells` more cells and `n_bytes` more bytes fit the limits, and counts the
    /// bytes.
    fn admit(&mut self, n_cells: usize, n_bytes: usize) -> Result<(), Refusal> {
        self.n_bytes = self.n_bytes.saturating_add(n_bytes);
        if n_cells.saturating_add(self.workbook.n_cells + self.cells.len()) > MAX_WORKBOOK_CELLS {
            return Err(Refusal::Cells);
        }
        if self.n_bytes > MAX_TEXT_BYTES { Err(Refusal::Text) } else { Ok(()) }
    }

    pub(crate) fn finish(&mut self) -> Result<(), Refusal> {
        let mut cells = std::mem::take(&mut self.cells);
        let texts = std::mem::take(&mut self.texts);
        if !cells.is_sorted_by(|a, b| a.position < b.position) {
            // Of two cells in one place, a spreadsheet shows the later.
            cells.sort_unstable_by_key(|cell| (cell.position, std::cmp::Reverse(cell.text.start)));
            cells.dedup_by_key(|cell| cell.position);
        }

        // A stray cell may share its row or its column with another.
        let mut strays = remove_strays(&mut cells, |position| position.row, STRAY_ROW_GAP);
        strays.extend(remove_strays(&mut cells, |position| position.column, STRAY_COLUMN_GAP));
        strays.extend(remove_strays(&mut cells, |position| position.row, STRAY_ROW_GAP));
        strays.sort_unstable();

        let Some(last) = cells.last() else { return Ok(()) };
        let n_rows = cells.chunk_by(|a, b| a.position.row == b.position.row).count();
        let n_columns =
            cells.iter().map(|cell| cell.position.column as usize + 1).max().unwrap_or(0);
        if n_columns > MAX_COLUMNS {
            return Err(Refusal::Columns);
        }

        self.admit(n_rows.saturating_mul(n_columns), last.position.row as usize)?;
        self.workbook.n_cells += n_rows * n_columns;
        self.workbook.sheets.push(Sheet {
            name: self.name.clone(),
            text: to_csv(&cells, &texts),
            strays,
        });
        Ok(())
    }
}

/// Removes the stray cells at the end of a sheet in one direction, and returns their positions.
/// Each must be alone in its line, and together they must lie more than `gap` lines beyond the
/// majority of the cells. `line` gives the row or the column of a position.
fn remove_strays(cells: &mut Vec<Cell>, line: impl Fn(Position) -> u32, gap: u32) -> Vec<Position> {
    let mut last_lines: BTreeMap<u32, usize> = BTreeMap::new();
    let mut lowest = 0;
    for at in cells.iter().rev().map(|cell| line(cell.position)) {
        if at >= lowest {
            *last_lines.entry(at).or_default() += 1;
        }
        if last_lines.len() > MAX_STRAYS + 1 {
            lowest = last_lines.pop_first().map_or(0, |(dropped, _)| dropped + 1);
        }
    }
    let with_previous = last_lines.iter().rev().zip(last_lines.keys().rev().skip(1));
    let lone = with_previous
        .take_while(|((_, n_cells), _)| **n_cells == 1)
        .take(cells.len().saturating_sub(1) / 2);
    let first_stray =
        lone.filter(|((at, _), previous)| **at - **previous > gap).map(|((at, _), _)| *at).last();
    let Some(first_stray) = first_stray else { return Vec::new() };
    cells
        .extract_if(.., |cell| line(cell.position) >= first_stray)
        .map(|cell| cell.position)
        .collect()
}

fn to_csv(cells: &[Cell], texts: &str) -> String {
    let mut csv = String::new();
    let mut cursor = Position::default();
    for Cell { position, text } in cells {
        if position.row > cursor.row {
            csv.extend(repeat_n('\n', (position.row - cursor.row) as usize));
            cursor.column = 0;
        }
        csv.extend(repeat_n(',', (position.column - cursor.column) as usize));
        cursor = *position;
        let text = &texts[text.start as usize..text.end as usize];
        if text.bytes().any(|byte| matches!(byte, b',' | b'"' | b'\n' | b'\r')) {
            let line = text.replace("\r\n", " ").replace(['\n', '\r'], " ");
            csv.extend(["\"", &line.replace('"', "\"\""), "\""]);
        } else {
            csv += text;
        }
    }
    csv
}
