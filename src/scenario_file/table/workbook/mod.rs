//! Turns the sheets of an `.xlsx`, `.ods`, `.xls` or `.xlsb` file into CSV text, in which a line is
//! the row of the same number.
//!
//! ```text
//!   file -> parts -> cells -> their text -> a table without stray cells
//! ```
//!
//! Start with `read_sheets` below, which picks the reader: `excel` or `ods`. `package` unpacks the
//! *parts*, the files inside a zipped workbook. `values` writes numbers and dates as unambiguous
//! text, and `formats` finds their currency. `sheets` collects the cells and drops the *strays*:
//! lone cells far outside the table. Hidden sheets are listed but not read.
//!
//! A few bytes of a workbook can stand for gigabytes: by compression, by counts of repeats, and by
//! references to a shared text. So both readers hand their cells to `sheets`, which counts before
//! it stores. `calamine` does not read `.ods` here, because it would fill the rectangle up to a
//! stray cell. A damaged file or an exceeded limit ends in a `Refusal`.

mod excel;
mod formats;
mod ods;
mod package;
mod sheets;
mod values;

use crate::input::{LARGE_WORKBOOK_HINT, MAX_CELL_BYTES, XLS_SIGNATURE, check_workbook_size};
use crate::problem::{Problem, Problems};
use crate::table::MAX_COLUMNS;
use package::Package;
use sheets::Sheets;

/// The limit on the unpacked size of all parts together.
const MAX_UNPACKED_BYTES: u64 = 200_000_000;

/// The limit on the unpacked styles of an Excel workbook, which take thirty times as much memory.
const MAX_STYLE_BYTES: u64 = 16_000_000;

/// The limit on the text of all sheets together.
const MAX_TEXT_BYTES: usize = 64_000_000;

/// The limit on the cells of all sheets, counted as the rows that are not blank times the columns.
const MAX_WORKBOOK_CELLS: usize = 5_000_000;

const MAX_SHEETS: usize = 1_000;

/// The place of a cell, counted from 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Position {
    row: u32,
    column: u32,
}

impl std::fmt::Display for Position {
    /// Writes the position as a spreadsheet does: `AB12`.
    fn fmt(&self, out: &mut std::fmt::Formatter) -> std::fmt::Result {
        let quotients =
            std::iter::successors(Some(self.column), |column| (column / 26).checked_sub(1));
        let letters: Vec<char> =
            quotients.map(|column| char::from(b'A' + (column % 26) as u8)).collect();
        write!(out, "{}{}", letters.iter().rev().collect::<String>(), u64::from(self.row) + 1)
    }
}

/// A visible sheet that is not empty.
#[derive(Default)]
pub struct Sheet {
    /// The name on the sheet's tab.
    pub name: String,
    /// The sheet's cells, as the text of a table.
    pub text: String,
    /// Cells far outside the table, which the text lacks.
    strays: Vec<Position>,
}

impl Sheet {
    /// Returns a note on the sheet's stray cells, if it has any. `shown` is the file's name in
    /// messages.
    pub fn stray_note(&self, shown: &str) -> Option<Problem> {
        let places: Vec<String> = self.strays.iter().map(Position::to_string).collect();
        let cells = if places.len() == 1 { "cell" } else { "cells" };
        let message = format!(
            "skipping the {cells} {} of the sheet `{}`, far outside the table",
            places.join(", "),
            self.name
        );
        let hint = "clear a stray cell, or move it to the table if it belongs there";
        (!places.is_empty()).then(|| Problem::of_file(shown, message).hint(hint).note())
    }
}

/// The sheets of a spreadsheet file.
#[derive(Default)]
pub struct Workbook {
    /// The visible sheets that are not empty.
    pub sheets: Vec<Sheet>,
    /// The names of its hidden sheets, which are not read.
    pub hidden: Vec<String>,
    /// The rows that are not blank times the columns, over all sheets.
    pub n_cells: usize,
}

/// Why a workbook is not read.
#[derive(Debug)]
enum Refusal {
    Damaged,
    Unpacked,
    Styles,
    Text,
    Cells,
    Columns,
    Sheets,
    LongCell { sheet: String, position: Position },
}

impl Refusal {
    fn problem(self, shown: &str) -> Problem {
        let problem = |expected: &str, found: &str| {
            Problem::of_file(shown, format!("expected {expected}, found {found}"))
        };

        let limit = match self {
            Refusal::Damaged => {
                return problem(
                    "a workbook",
                    "a file that is damaged, protected by a password or of another format",
                )
                .hint("save it from the spreadsheet as `.xlsx`, `.ods` or `CSV UTF-8`");
            }
            Refusal::LongCell { sheet, position } => {
                let found = format!("a longer one at {position} of the sheet `{sheet}`");
                return problem(&format!("a cell of at most {MAX_CELL_BYTES} bytes"), &found)
                    .hint("shorten it");
            }
            Refusal::Unpacked => format!("{} MB unpacked", MAX_UNPACKED_BYTES / 1_000_000),
            Refusal::Styles => format!("{} MB of styles", MAX_STYLE_BYTES / 1_000_000),
            Refusal::Text => format!("{} MB of text", MAX_TEXT_BYTES / 1_000_000),
            Refusal::Cells => format!("{MAX_WORKBOOK_CELLS} cells"),
            Refusal::Columns => format!("{MAX_COLUMNS} columns"),
            Refusal::Sheets => format!("{MAX_SHEETS} sheets"),
        };

        problem(&format!("a workbook of at most {limit}"), "more").hint(LARGE_WORKBOOK_HINT)
    }
}

/// Reads a workbook, which messages call `shown`.
pub fn read(bytes: &[u8], shown: &str) -> Result<Workbook, Problems> {
    check_workbook_size(bytes.len() as u64).map_err(|error| error.problem(shown))?;
    read_sheets(bytes).map_err(|refusal| refusal.problem(shown).into())
}

fn read_sheets(bytes: &[u8]) -> Result<Workbook, Refusal> {
    let mut sheets = Sheets::default();
    if bytes.starts_with(XLS_SIGNATURE) {
        excel::read_xls(bytes, &mut sheets)?;
        return Ok(sheets.workbook);
    }
    let mut package = Package::open(bytes)?;
    match package.find("content.xml") {
        Some(content) => ods::read(&mut package, content, &mut sheets)?,
        None => excel::read_zipped(bytes, &mut package, &mut sheets)?,
    }
    Ok(sheets.workbook)
}
