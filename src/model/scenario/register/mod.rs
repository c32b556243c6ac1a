//! A table of people as they keep it: in a spreadsheet, saved as CSV.
//!
//! One reader serves every verb that takes such a table. What has one meaning is read, whatever the spreadsheet made of it: blank
//! rows, titles above the columns, thousands set apart. What has two, or none, is refused in the words of somebody who has a
//! spreadsheet, once where the whole file has the same fault.

mod cells;
mod faults;
mod figure;
mod heads;
mod suspects;

pub use faults::{Place, and_alike};
pub use figure::Figure;

use super::problem::{Problem, Problems, Severity};
use super::wording;
use crate::input::{Limit, MAX_CELL_BYTES, MAX_CELLS, MAX_ROWS, TooLarge};
use cells::{Cell, MAX_COLUMNS, Unreadable, is_blank};
use faults::{Fault, Faults, Source, WIDTH};
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

/// Rows among which the names of the columns are looked for: titles and dates may stand above them.
const HEAD: usize = 10;

/// What to do about a name that two have.
pub const NAMED_TWICE: &str = "give each a name of its own; whoever acts as one has one row with what both have";

/// See the module.
pub struct Register {
    source: Arc<Source>,
    columns: Vec<Cell>,
    /// The rows that say something, each with a cell for every column.
    rows: Vec<Vec<Cell>>,
    /// What stands before the fraction of a number, where the table shows it.
    mark: Option<char>,
    /// Columns that are read besides names.
    figures: Vec<usize>,
    faults: Faults,
}

impl Register {
    /// Reads a file.
    ///
    /// * `shown`: the file as messages call it.
    /// * `known`: columns that a table may have; one of them must be there.
    pub fn read(path: &Path, shown: &str, known: &[&str]) -> Result<Register, Problems> {
        let bytes = Limit::TABLE.read(path).map_err(|error| match super::unreadable(shown, &error) {
            problem if TooLarge::of(&error).is_some() => problem,
            problem => problem.hint("name a table that is there and may be read"),
        })?;
        let text = cells::text_of(bytes)
            .map_err(|(found, hint)| Problem::of_file(shown, format!("expected a table as text, found {found}")).hint(hint))?;
        Register::parse(text, shown, known)
    }

    /// The same of a text with plain line feeds.
    pub fn parse(text: String, shown: &str, known: &[&str]) -> Result<Register, Problems> {
        let separator = separator(&text, known);
        let cells = cells::rows(&text, separator, MAX_ROWS + HEAD);
        let source = Arc::new(Source { file: shown.to_owned(), text });
        let place = |span| Place { source: Arc::clone(&source), span };
        let too_many = |max: usize, what: &str| {
            let problem = Problem::of_file(shown, format!("expected a table of at most {max} {what}, found more"));
            problem.hint("remove the columns that are not read, and the rows of the smallest holders")
        };
        let mut rows = cells.map_err(|unreadable| match unreadable {
            Unreadable::OpenQuote(span) => {
                let hint = "a quote at the start of a cell needs another at its end; one within it is written twice";
                place(span).problem("expected a quote at the end of this cell, found none").hint(hint)
            }
            Unreadable::CellTooLong { line } => {
                let message = format!("expected a cell of at most {MAX_CELL_BYTES} bytes, found a longer one in line {line}");
                Problem::of_file(shown, message).hint("shorten it, or look there for a quote that is closed many rows later")
            }
            Unreadable::TooManyRows => too_many(MAX_ROWS, "rows"),
            Unreadable::TooManyColumns => too_many(MAX_COLUMNS, "columns"),
            Unreadable::TooManyCells => too_many(MAX_CELLS, "cells"),
        })?;
        let n_known = |row: &Vec<Cell>| row.iter().filter(|cell| known.contains(&name_of(cell).as_str())).count();
        let most = rows.iter().take(HEAD).map(n_known).max().unwrap_or(0);
        let head = rows.iter().position(|row| n_known(row) == most);
        let mut columns = head.map_or_else(Vec::new, |head| rows.drain(..=head).next_back().unwrap_or_default());
        columns.truncate(filled(&columns));
        if rows.len() > MAX_ROWS {
            return Err(too_many(MAX_ROWS, "rows").into());
        } else if rows.len().saturating_mul(columns.len()) > MAX_CELLS {
            // Short rows are about to be padded to the width of the header.
            return Err(too_many(MAX_CELLS, "cells").into());
        }
        if let Some((first, last)) = columns.first().zip(columns.last()).filter(|_| most == 0)
            && columns.iter().all(|column| heads::meant(&name_of(column), known).is_none())
        {
            let message = format!("expected columns such as `name` and `tokens`, found `{}`", first.text);
            let hint = format!("the first line names the columns, with commas between them: {}", wording::list(known));
            return Err(place(first.span.start..last.span.end).problem(message).hint(hint).into());
        }
        let read = |column: &Cell| name_of(column) != "name" && known.contains(&name_of(column).as_str());
        let figures = columns.iter().enumerate().filter(|(_, column)| read(column)).map(|(at, _)| at).collect();
        let mut register = Register { source, columns, rows: Vec::new(), mark: None, figures, faults: Faults::default() };
        register.check_columns(known);
        register.take_in(rows, separator);
        Ok(register)
    }

    /// The columns by name, each with its place.
    pub fn columns(&self) -> Vec<(String, Place)> {
        self.columns.iter().map(|cell| (name_of(cell), self.place_of(cell))).collect()
    }

    /// How many rows say something.
    pub fn n_rows(&self) -> usize {
        self.rows.len()
    }

    /// What a row says in a column.
    pub fn text(&self, row: usize, column: usize) -> &str {
        &self.rows[row][column].text
    }

    /// The name that stands there, on one line.
    pub fn name(&self, row: usize, column: usize) -> String {
        self.text(row, column).split_whitespace().collect::<Vec<_>>().join(" ")
    }

    /// Where it says so.
    pub fn place(&self, row: usize, column: usize) -> Place {
        self.place_of(&self.rows[row][column])
    }

    /// Where a row stands.
    pub fn place_of_row(&self, row: usize) -> Place {
        let row = &self.rows[row];
        let end = row[filled(row) - 1].span.end;
        Place { source: Arc::clone(&self.source), span: row[0].span.start..end }
    }

    fn place_of(&self, cell: &Cell) -> Place {
        Place { source: Arc::clone(&self.source), span: cell.span.clone() }
    }

    /// The number in a cell, in plain digits: `1234.5`. `None`, and a fault, if it is none or has two meanings.
    pub fn number(&mut self, (row, column): (usize, usize), expected: &'static str, hint: &str) -> Option<String> {
        let figure = Figure::read(self.text(row, column));
        if let (Some(Figure::Two(whole, _, behind)), None) = (&figure, self.mark) {
            let hint = format!("write `{whole}{behind}`, or `{whole}.{behind}0` if the last three digits are a fraction");
            self.fault((row, column), "a number with one meaning", &hint);
            return None;
        }
        let number = figure.and_then(|figure| figure.under(self.mark));
        if number.is_none() {
            self.fault((row, column), expected, way_out(self.text(row, column), expected).unwrap_or(hint));
        }
        number
    }

    /// Notes that a cell is not what is expected there.
    pub fn fault(&mut self, (row, column): (usize, usize), expected: &'static str, hint: &str) {
        let message = format!("expected {expected}, found `{}`", self.text(row, column));
        self.note_row(expected, self.place(row, column), message, hint);
    }

    /// Notes what is wrong with the table as a whole.
    fn note(&mut self, place: Place, message: String, hint: &str) {
        self.faults.push(Fault { kind: None, place, message, hint: hint.to_owned(), severity: Severity::Error });
    }

    fn warn_row(&mut self, kind: &'static str, place: Place, message: String, hint: &str) {
        self.faults.push(Fault { kind: Some(kind), place, message, hint: hint.to_owned(), severity: Severity::Warning });
    }

    fn note_row(&mut self, kind: &'static str, place: Place, message: String, hint: &str) {
        self.faults.push(Fault { kind: Some(kind), place, message, hint: hint.to_owned(), severity: Severity::Error });
    }

    /// Everything that was noted; what many rows have in common is said once.
    pub fn problems(&self) -> Vec<Problem> {
        self.faults.problems(self.rows.len())
    }

    fn check_columns(&mut self, known: &[&str]) {
        for name in known {
            let second = self.columns.iter().filter(|column| name_of(column) == *name).nth(1);
            if let Some(place) = second.map(|column| self.place_of(column)) {
                let message = format!("expected every column once, found `{name}` twice");
                self.note(place, message, "take out the one that should not count");
            }
        }
    }

    /// Takes in rows that are as wide as the columns; what lies beyond must be blank.
    fn take_in(&mut self, rows: Vec<Vec<Cell>>, separator: char) {
        let width = self.columns.len();
        for mut row in rows {
            let (cells, filled) = (row.len(), filled(&row));
            row.resize(width.max(filled), Cell::default());
            self.rows.push(row);
            if cells < width || filled > width {
                let message =
                    format!("expected {width} cells in this row, found {}", if filled > width { filled } else { cells });
                let hint = match separator {
                    ',' => "a fraction stands behind a point (`30.5`), and a cell with a comma in it between quotes",
                    _ => "a cell with the mark in it that separates cells stands between quotes",
                };
                self.note_row(WIDTH, self.place_of_row(self.rows.len() - 1), message, hint);
            }
        }
        let cells = || self.rows.iter().flat_map(|row| row.iter().zip(&self.columns));
        let figures = self.rows.iter().flat_map(|row| self.figures.iter().map(|column| &row[*column]));
        let mut marks = figures.filter_map(|cell| Figure::read(&cell.text)?.mark());
        let mark = marks.next().filter(|first| marks.all(|mark| mark == *first));
        let nameless = cells().find(|(cell, column)| !cell.is_blank() && column.is_blank()).map(|(cell, _)| cell.clone());
        self.mark = mark;
        if let Some(cell) = nameless {
            let message = format!("expected a name above every column, found `{}` below none", cell.text);
            self.note(self.place_of(&cell), message, "name the column, or take it out");
        }
    }
}

/// Pairs of places with the same name: the first, and each later one. What only blanks or the case of letters tell apart is the
/// same to a reader; who has no name is nobody's double.
pub fn repeated(names: &[&str]) -> Vec<(usize, usize)> {
    let mut seen: BTreeMap<String, usize> = BTreeMap::new();
    let mut pairs = Vec::new();
    for (at, name) in names.iter().enumerate() {
        let inked: String = name.chars().filter(|c| c.is_whitespace() || !is_blank(*c)).collect();
        let alike = inked.to_lowercase().split_whitespace().collect::<Vec<_>>().join(" ");
        let first = *seen.entry(alike).or_insert(at);
        if first != at && !name.is_empty() {
            pairs.push((first, at));
        }
    }
    pairs
}

/// The name of a column: the case of letters does not count.
fn name_of(column: &Cell) -> String {
    column.text.to_lowercase()
}

/// What to do about a cell that is no number, where it shows how it came to be.
fn way_out(cell: &str, expected: &str) -> Option<&'static str> {
    match cell {
        // `1.23E+11` is how a spreadsheet shows a number that is too wide for its column, and how it saves it.
        _ if cell.contains("E+") => {
            Some("the spreadsheet has rounded it: give the column a number format without an exponent, and save again")
        }
        _ if cell.starts_with('#') => Some("the spreadsheet could not compute it: mend the formula, and save again"),
        _ if cell.starts_with('(') => Some("brackets mean less than 0, which nobody has: correct it, or take the row out"),
        "-" | "\u{2013}" | "\u{2014}" => Some("a dash is no number: write 0 for none"),
        _ if cell.ends_with('%') && !expected.contains("share") && !expected.contains("per") => {
            Some("leave the percent sign out: shares of a whole are numbers too")
        }
        _ => None,
    }
}

/// Cells up to the last that says something.
fn filled(row: &[Cell]) -> usize {
    row.iter().rposition(|cell| !cell.is_blank()).map_or(0, |last| last + 1)
}

/// What stands between the cells: that under which a row near the top names most of the known columns. A comma, if in doubt.
fn separator(text: &str, known: &[&str]) -> char {
    let n_known = |line: &str, separator: char| {
        let names = line.split(separator).map(|cell| cell.trim_matches(|c| is_blank(c) || c == '"').to_lowercase());
        names.filter(|name| known.contains(&name.as_str())).count()
    };
    let head = || text.lines().filter(|line| !line.chars().all(is_blank)).take(HEAD);
    let most = |separator| head().map(|line| n_known(line, separator)).max().unwrap_or(0);
    match [',', ';', '\t'].map(most) {
        [0, 0, 0] => head().next().and_then(|line| line.chars().find(|c| [',', ';', '\t'].contains(c))).unwrap_or(','),
        [comma, semicolon, tab] if semicolon > comma.max(tab) => ';',
        [comma, _, tab] if tab > comma => '\t',
        _ => ',',
    }
}
