//! From a file to a header and rows: the sheet, the encoding, the separator, and the row that names the columns.

use super::cells::{Grid, Row, Size, Unreadable, is_blank};
use super::errors::{Place, Source};
use super::number_formats::Figure;
use crate::input::{Limit, MAX_CELL_BYTES, MAX_CELLS, TooLarge, decode};
use crate::scenario::problem::{Problem, Problems};
use crate::workbook;
use std::path::Path;
use std::sync::Arc;

/// Rows among which the header is looked for: titles and dates may come before it.
const HEADER_SEARCH_ROWS: usize = 20;

/// The separators that are tried, the usual one first.
const SEPARATORS: [u8; 4] = *b",;\t|";

/// Rates a cell as the name of a column: 0 if it is none that the caller expects.
pub type Score<'s> = &'s dyn Fn(&str) -> usize;

/// A table that has been split into cells.
pub struct Layout {
    pub source: Arc<Source>,
    pub grid: Grid,
    /// Without cells in an empty file.
    pub header: Row,
    /// Whether any cell of the header has a score.
    pub is_recognised: bool,
    /// The rows below the header.
    pub rows: Vec<Row>,
    pub separator: u8,
    /// Whether it comes from a workbook, which stores no blank cells at the end of a row.
    pub is_workbook: bool,
    /// What was assumed in order to read it.
    pub notes: Vec<Problem>,
}

/// A CSV file, or one sheet of a workbook, as delimited text with plain line feeds.
pub struct TableText {
    /// The text.
    pub text: String,
    /// What separates its cells.
    pub separator: u8,
    /// Whether it comes from a workbook, which stores no blank cells at the end of a row.
    pub is_workbook: bool,
    /// What was assumed in order to read it.
    pub notes: Vec<Problem>,
}

impl TableText {
    /// Decodes a file, which messages call `shown`. It takes the sheet and the separator under which a heading scores best;
    /// `score` rates a cell as the name of a column, with 0 for an unknown one.
    ///
    /// # Errors
    /// When the bytes are neither text nor a workbook.
    pub fn decode(bytes: Vec<u8>, shown: &str, score: &dyn Fn(&str) -> usize) -> Result<TableText, Problems> {
        const SAVE_AS_HINT: &str = "save it from the spreadsheet as `.xlsx`, `.ods` or `CSV UTF-8`";
        let unreadable = |expected: &str, found: &str| {
            Problem::of_file(shown, format!("expected {expected}, found {found}")).hint(SAVE_AS_HINT)
        };
        let note = |message: String, hint: &str| Problem::of_file(shown, message).hint(hint).note();
        if !workbook::is_workbook(&bytes) {
            let (text, is_legacy) = decode(bytes).map_err(|found| unreadable("a table as text", &found))?;
            let text = with_line_feeds(text);
            let notes = is_legacy
                .then(|| note("reading the table as Windows-1252".into(), "if names look wrong, save it as `CSV UTF-8`"));
            return Ok(TableText {
                separator: detect_separator(&text, score),
                text,
                is_workbook: false,
                notes: Vec::from_iter(notes),
            });
        }
        let sheets = workbook::read(&bytes, shown)?.sheets;
        let n_sheets = sheets.len();
        let sheet = sheets.into_iter().rev().max_by_key(|sheet| best_score(&sheet.text, b',', score)).unwrap_or_default();
        let message = format!("reading the sheet `{}`, one of {n_sheets}", sheet.name);
        let notes = (n_sheets > 1).then(|| note(message, "to read another, move it to the front or save it alone"));
        let notes = notes.into_iter().chain(sheet.stray_note(shown)).collect();
        Ok(TableText { text: sheet.text, separator: b',', is_workbook: true, notes })
    }
}

/// Replaces other line ends with line feeds, in place, because the text may be large.
fn with_line_feeds(text: String) -> String {
    if !text.contains('\r') {
        return text;
    }
    let (mut bytes, mut follows_return) = (text.into_bytes(), false);
    bytes.retain_mut(|byte| {
        let is_kept = !(std::mem::replace(&mut follows_return, *byte == b'\r') && *byte == b'\n');
        *byte = if *byte == b'\r' { b'\n' } else { *byte };
        is_kept
    });
    String::from_utf8(bytes).expect("only ASCII characters were changed")
}

impl Layout {
    /// Reads a CSV file or a workbook. `shown` is the file as messages call it.
    pub fn read(path: &Path, shown: &str, score: Score, max: Size) -> Result<Layout, Problems> {
        let bytes = Limit::TABLE.read(path).map_err(|error| match crate::scenario::unreadable(shown, &error) {
            problem if TooLarge::of(&error).is_some() => problem,
            problem => problem.hint("give the path of an existing, readable table"),
        })?;
        let TableText { text, separator, is_workbook, notes } = TableText::decode(bytes, shown, score)?;
        Ok(Layout { is_workbook, notes, ..Layout::from_delimited(text, separator, shown, score, max)? })
    }

    /// Reads a text with plain line feeds.
    pub fn parse(text: String, shown: &str, score: Score, max: Size) -> Result<Layout, Problems> {
        let separator = detect_separator(&text, score);
        Layout::from_delimited(text, separator, shown, score, max)
    }

    fn from_delimited(text: String, separator: u8, shown: &str, score: Score, max: Size) -> Result<Layout, Problems> {
        let source = Arc::new(Source { file: shown.to_owned(), text });
        let problem = |unreadable| unreadable_problem(unreadable, &source, max);
        let (grid, mut rows) =
            Grid::parse(&source.text, separator, Size { rows: max.rows + HEADER_SEARCH_ROWS, ..max }).map_err(problem)?;
        let scores = rows.iter().take(HEADER_SEARCH_ROWS).map(|row| grid.texts(row).map(score).sum::<usize>());
        let best = scores.enumerate().rev().max_by_key(|(_, score)| *score);
        let header = best.and_then(|(at, _)| rows.drain(..=at).next_back()).unwrap_or_default();
        if rows.len() > max.rows {
            return Err(problem(Unreadable::TooManyRows).into());
        } else if rows.len().saturating_mul(grid.filled(&header)) > MAX_CELLS {
            return Err(problem(Unreadable::TooManyCells).into());
        }
        // A table that was printed page by page, or pasted together, repeats its header.
        rows.retain(|row| !grid.texts(row).eq(grid.texts(&header)));
        let is_recognised = best.is_some_and(|(_, score)| score > 0);
        Ok(Layout { source, grid, header, is_recognised, rows, separator, is_workbook: false, notes: Vec::new() })
    }
}

fn unreadable_problem(unreadable: Unreadable, source: &Arc<Source>, max: Size) -> Problem {
    let too_many = |max: usize, what: &str| {
        let problem = Problem::of_file(&source.file, format!("expected a table of at most {max} {what}, found more"));
        problem.hint("remove the rows and columns that are not needed, or split the table")
    };
    match unreadable {
        Unreadable::OpenQuote(span) => {
            let hint = "a quote at the start of a cell needs another at its end; one within it is written twice";
            Place { source: Arc::clone(source), span }.problem("expected a quote at the end of this cell, found none").hint(hint)
        }
        Unreadable::CellTooLong { line } => {
            let message = format!("expected a cell of at most {MAX_CELL_BYTES} bytes, found a longer one in line {line}");
            Problem::of_file(&source.file, message).hint("shorten it, or look there for a quote that is closed many rows later")
        }
        Unreadable::TooManyRows => too_many(max.rows, "rows"),
        Unreadable::TooManyColumns => too_many(max.columns, "columns"),
        Unreadable::TooManyCells => too_many(MAX_CELLS, "cells"),
    }
}

/// Returns the first lines that have more in them than blanks and separators.
fn leading_lines(text: &str) -> impl Iterator<Item = &str> {
    let is_empty = |c: char| is_blank(c) || ",;|".contains(c);
    text.lines().filter(move |line| !line.chars().all(is_empty)).take(HEADER_SEARCH_ROWS)
}

/// Returns the score of the best header among the first lines. Only the first cells count, so that a long line takes no time.
fn best_score(text: &str, separator: u8, score: Score) -> usize {
    let cells = |line: &str| {
        line.split(char::from(separator)).take(1000).map(|cell| score(cell.trim_matches(|c| is_blank(c) || c == '"'))).sum()
    };
    leading_lines(text).map(cells).max().unwrap_or(0)
}

/// Returns the separator under which the header scores best.
fn detect_separator(text: &str, score: Score) -> u8 {
    let scores = SEPARATORS.map(|separator| best_score(text, separator, score));
    let best = scores.into_iter().max().unwrap_or(0);
    if best == 0 {
        return leading_lines(text).next().and_then(|line| line.bytes().find(|byte| SEPARATORS.contains(byte))).unwrap_or(b',');
    }
    // A single column shows no separator. Its commas then belong to numbers, as in `0,5`, if every line with a comma is one.
    let is_single = scores.iter().all(|score| *score == best);
    let is_number = |line: &str| !line.ends_with(',') && Figure::read(line.trim_end_matches('%')).is_some();
    if is_single && text.lines().filter(|line| line.contains(',')).all(is_number) {
        return b';';
    }
    SEPARATORS[scores.iter().position(|score| *score == best).unwrap_or(0)]
}
