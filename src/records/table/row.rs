//! Reads the cells of one row as names, amounts and times.

use super::{Body, Table};
use crate::amount::Amount;
use crate::moment::Moment;
use folkmoot_model::scenario::{Figure, Problems};

/// How R, pandas and databases write an empty cell.
const MISSING: [&str; 6] = ["", "NA", "N/A", "NaN", "NULL", "None"];

pub struct Row<'r> {
    pub(super) table: &'r Table<'r>,
    pub(super) cells: &'r [String],
    /// Its line, or its position in a JSON list, from 1.
    pub(super) number: usize,
}

impl Row<'_> {
    /// Returns a cell; an empty one if there is no such column.
    pub fn text(&self, column: impl Into<Option<usize>>) -> &str {
        column.into().map_or("", |column| &self.cells[column])
    }

    /// Returns a cell that must not be empty; `what` is the thing that it names.
    pub fn name(&self, column: usize, what: &str) -> Result<&str, Problems> {
        if self.text(column).contains("E+") && self.text(column).parse::<f64>().is_ok() {
            return Err(self.error(column, what, "a spreadsheet has rounded a long id: import the original export"));
        }
        let hint = "fill in the cell, or remove the row";
        Some(self.text(column)).filter(|name| !name.is_empty()).ok_or_else(|| self.error(column, what, hint))
    }

    /// Reads a number of votes, given in units of `10^-decimals`.
    pub fn amount(&self, column: impl Into<Option<usize>>, decimals: u32) -> Result<Option<Amount>, Problems> {
        let Some((column, text)) = self.filled(column.into()) else { return Ok(None) };
        let may_be_thousands = text.len() <= 7 && text.len() > 4 && text.as_bytes()[text.len() - 4] == b'.';
        if let Some(amount) = Amount::parse(text, decimals).filter(|_| !may_be_thousands) {
            return Ok(Some(amount));
        }
        let not_a_number =
            || self.error(column, "a number of votes from 0", "correct the cell; an unknown amount is an empty cell");
        let figure = Figure::read(text).ok_or_else(not_a_number)?;
        let mark = if let Figure::Two(_, mark, _) = figure { self.table.decimal_mark(column, mark) } else { None };
        let hint = "put `decimal_mark = \".\"` or `decimal_mark = \",\"` at the top of the mapping";
        let digits = figure.under(mark).ok_or_else(|| self.error(column, "an unambiguous number", hint))?;
        let hint = "if the amounts are in a token's smallest unit, add `decimals = 18` to the mapping";
        let too_large = || self.error(column, "at most 10^18 votes", hint);
        Amount::parse(&digits, decimals)
            .map(Some)
            .ok_or_else(|| if digits.starts_with('-') { not_a_number() } else { too_large() })
    }

    /// Reads a time. Contracts write 0 for one that has not come.
    pub fn moment(&self, column: impl Into<Option<usize>>) -> Result<Option<Moment>, Problems> {
        let Some((column, text)) = self.filled(column.into()).filter(|(_, text)| *text != "0") else { return Ok(None) };
        let hint = "write `2024-01-31`, or put its format at the top of the mapping: `time_format = \"%d/%m/%Y\"`";
        match self.table.parse_moment(text) {
            Some(Moment::Block(number)) if self.table.columns[column].to_lowercase().contains("date") => {
                Moment::of_day_number(number)
            }
            moment => moment,
        }
        .map(Some)
        .ok_or_else(|| self.error(column, "an unambiguous date or time", hint))
    }

    fn filled(&self, column: Option<usize>) -> Option<(usize, &str)> {
        let text = self.text(column?);
        (!MISSING.iter().any(|word| word.eq_ignore_ascii_case(text))).then_some((column?, text))
    }

    /// Returns the number with which [`Row::place`] ends.
    pub fn number(&self) -> usize {
        self.number
    }

    /// Names the file and the row.
    pub fn place(&self) -> String {
        match self.table.body {
            Body::Delimited(_) => format!("{}:{}", self.table.file, self.number),
            Body::Json(_) => format!("{}, entry {}", self.table.file, self.number),
        }
    }

    /// Builds the error for a cell.
    pub fn error(&self, column: usize, expected: &str, hint: &str) -> Problems {
        let found = if self.text(column).is_empty() { "an empty cell".to_owned() } else { format!("`{}`", self.text(column)) };
        crate::invalid(&self.place(), &format!("{expected} in the column `{}`", self.table.columns[column]), &found, hint)
    }
}
