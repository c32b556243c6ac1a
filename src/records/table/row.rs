//! Reads the cells of one row as names and amounts.

use super::{Body, Table};
use crate::amount::Amount;
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::input::MAX_CELL_BYTES;
use folkmoot_scenario_file::table::{Figure, ROUNDED_HINT, is_missing, is_rounded_by_spreadsheet};

pub(crate) struct Row<'r> {
    pub(super) table: &'r Table<'r>,
    pub(super) cells: &'r [String],
    /// The row's line, or its position in a JSON list, from 1.
    pub(super) number: usize,
}

impl Row<'_> {
    /// Returns a cell; an empty one if there is no such column.
    pub(crate) fn text(&self, column: impl Into<Option<usize>>) -> &str {
        column.into().map_or("", |column| &self.cells[column])
    }

    /// Returns a cell that is an id or a code. `7.0` is `7`, as pandas writes whole numbers in a
    /// column with a gap.
    pub(crate) fn code(&self, column: impl Into<Option<usize>>) -> &str {
        let Some(column) = column.into() else { return "" };
        let is_whole = |_: &&str| !self.table.is_as_saved() && !self.table.has_fractions(column);
        let cell = match &self.table.body {
            Body::Delimited(section) => section.as_name(self.text(column)),
            Body::Json(_) => self.text(column),
        };
        whole(cell).filter(is_whole).unwrap_or(cell)
    }

    /// Returns a [`Row::code`] that must not be empty; `what` is the thing that it names.
    pub(crate) fn name(&self, column: usize, what: &str) -> Result<&str, Problems> {
        let is_rounded =
            self.text(column).contains("E+") && self.text(column).parse::<f64>().is_ok();
        if is_rounded && !self.table.is_as_saved() {
            return Err(self.error(
                column,
                what,
                "a spreadsheet has rounded a long id: import the original export",
            ));
        } else if self.text(column).len() > MAX_CELL_BYTES {
            return Err(crate::invalid(
                &self.place(),
                &format!("{what} of at most {MAX_CELL_BYTES} bytes"),
                "more",
                "shorten it",
            ));
        }
        let hint = "fill in the cell, or remove the row";
        Some(self.code(column))
            .filter(|name| !name.is_empty())
            .ok_or_else(|| self.error(column, what, hint))
    }

    /// Reads a number of votes, given in units of `10^-decimals`.
    pub(crate) fn amount(
        &self,
        column: impl Into<Option<usize>>,
        decimals: u32,
    ) -> Result<Option<Amount>, Problems> {
        self.filled(column.into())
            .map_or(Ok(None), |(column, text)| self.amount_of(column, text, decimals))
    }

    /// Reads a voter's [`Row::amount`]. In a column of percentages, `12.5%` is 12.5 votes.
    pub(crate) fn weight(
        &self,
        column: impl Into<Option<usize>>,
        decimals: u32,
    ) -> Result<Option<Amount>, Problems> {
        let Some((column, text)) = self.filled(column.into()) else { return Ok(None) };
        self.check_currency(column)?;

        let share = text.strip_suffix('%').filter(|_| self.table.has_only_percentages(column));
        self.amount_of(column, share.map_or(text, str::trim_end), decimals)
    }

    fn amount_of(
        &self,
        column: usize,
        text: &str,
        decimals: u32,
    ) -> Result<Option<Amount>, Problems> {
        if text.bytes().nth_back(2) == Some(b'+') && is_rounded_by_spreadsheet(text) {
            self.warn_of_rounding(column);
        }

        let may_be_thousands =
            text.len() <= 7 && text.len() > 4 && text.as_bytes()[text.len() - 4] == b'.';
        let has_point = &self.table.surveys[column].has_decimal_point;
        let is_plain = !may_be_thousands || has_point.get() && !text.ends_with('0');
        if let Some(amount) = Amount::parse(text, decimals).filter(|_| is_plain) {
            return Ok(Some(amount));
        }

        let not_a_number = || {
            self.error(
                column,
                "a number of votes from 0",
                "write the number in digits, such as `12.5`",
            )
        };
        let figure = Figure::read(text).ok_or_else(not_a_number)?;
        let is_ambiguous = matches!(figure, Figure::Two(..));
        let hint = "put `decimal_mark = \".\"` or `decimal_mark = \",\"` at the top of the mapping";
        let digits = self
            .table
            .digits(column, figure, text)
            .ok_or_else(|| self.error(column, "an unambiguous number", hint))?;
        has_point.set(has_point.get() || is_ambiguous && digits == text);

        let hint =
            "if the amounts are in a token's smallest unit, add `decimals = 18` to the mapping";
        let too_large = || self.error(column, "at most 10^18 votes", hint);
        Amount::parse(&digits, decimals)
            .map(Some)
            .ok_or_else(|| if digits.starts_with('-') { not_a_number() } else { too_large() })
    }

    pub(super) fn warn_of_rounding(&self, column: usize) {
        if !self.table.surveys[column].has_warning.replace(true) {
            self.table.warn(
                format!("`{}` may have been rounded by a spreadsheet", self.text(column)),
                ROUNDED_HINT,
            );
        }
    }

    pub(super) fn filled(&self, column: Option<usize>) -> Option<(usize, &str)> {
        let text = self.text(column?);
        (!is_missing(text)).then_some((column?, text))
    }

    /// Returns the number with which [`Row::place`] ends.
    pub(crate) fn number(&self) -> usize {
        self.number
    }

    /// Names the file and the row.
    pub(crate) fn place(&self) -> String {
        format!("{}{}", self.place_prefix(), self.number)
    }

    /// Returns the part of the row's place that comes before its number, such as `votes.csv:`.
    pub(crate) fn place_prefix(&self) -> String {
        match self.table.body {
            Body::Delimited(_) => format!("{}:", self.table.file),
            Body::Json(_) => format!("{}, entry ", self.table.file),
        }
    }

    /// Builds the error for a cell.
    pub(crate) fn error(&self, column: usize, expected: &str, hint: &str) -> Problems {
        let found = if self.text(column).is_empty() {
            "an empty cell".to_owned()
        } else {
            format!("`{}`", self.text(column))
        };
        crate::invalid(
            &self.place(),
            &format!("{expected} in the column `{}`", self.table.columns[column]),
            &found,
            hint,
        )
    }
}

/// Returns the digits before the point of a cell such as `7.0`. Three zeros may be thousands.
pub(super) fn whole(cell: &str) -> Option<&str> {
    let digits = cell.strip_suffix(".0").or(cell.strip_suffix(".00"))?;
    (!digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())).then_some(digits)
}
