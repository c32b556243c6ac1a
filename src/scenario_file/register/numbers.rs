//! Parses a table's numbers: detects the decimal mark and diagnoses non-numeric cells.

use super::Register;
use super::hxl::is_tag;
use super::members::EXPECTED_PLEDGE;
use crate::ambiguous_numbers::is_thousands;
use crate::problem::Severity;
use crate::table::currency::has_currency;
use crate::table::{
    CURRENCY_HINT, ColumnNumbers, DecimalMark, ERROR_VALUE_HINT, Figure, OneCurrency, ROUNDED_HINT,
    THOUSANDS_HINT, currency_column, is_error_value, is_missing, is_rounded_by_spreadsheet,
};

/// Most negative pledges that are taken for refunds. More suggest a list of all transactions.
const MAX_REFUNDS: usize = 3;

const REFUND_HINT: &str = "if it is a refund, subtract it from the payment and delete this row";

const TRANSACTIONS_HINT: &str = "if the table also lists fees and expenses, keep only the rows of \
                                 contributions that were not refunded";

impl Register {
    /// Returns the hint for a negative pledge, which depends on how many the column has.
    pub(super) fn negative_pledge_hint(&self, column: usize) -> &'static str {
        // Searching the column for each fault that is never shown would take quadratic time.
        if !self.faults.keeps(Some(EXPECTED_PLEDGE)) {
            return TRANSACTIONS_HINT;
        }

        let numbers =
            (0..self.n_rows()).filter_map(|row| self.plain_digits(self.text(row, column)));
        let n_negative = numbers.filter(|number| number.starts_with('-')).count();
        if n_negative > MAX_REFUNDS { TRANSACTIONS_HINT } else { REFUND_HINT }
    }

    /// Returns whether a cell has no value, with a note if it says so in a word.
    pub fn is_missing(&mut self, (row, column): (usize, usize)) -> bool {
        let cell = self.text(row, column);
        let is_missing = is_missing(cell);
        if is_missing && !cell.is_empty() {
            let message = format!("reading `{cell}` as an empty cell");
            let hint = "the member gets its group's value";
            self.add_problem(
                Some("missing"),
                Severity::Note,
                self.place(row, column),
                message,
                hint,
            );
        }
        is_missing
    }

    /// Warns of an amount such as `1,500` that was not quoted, so that its last digits fell into a
    /// column of texts.
    pub(super) fn check_split_amounts(&mut self, column: usize) {
        let next = |row| self.text(row, column + 1);
        let has_texts = (0..self.n_rows()).any(|row| next(row).contains(char::is_alphabetic));
        let split =
            (0..self.n_rows()).find(|row| is_thousands(self.text(*row, column), next(*row)));
        if let Some(row) =
            split.filter(|_| has_texts && self.separator == b',' && !self.is_workbook)
        {
            let message =
                format!("`{},{}` is read as two cells", self.text(row, column), next(row));
            self.add_problem(
                None,
                Severity::Warning,
                self.place(row, column),
                message,
                "if it is one number, remove the comma",
            );
        }
    }

    /// Returns the number in a cell in plain digits, such as `1234.5`. Records a fault and returns
    /// `None` if the cell is not a number or is ambiguous.
    pub fn number(
        &mut self,
        (row, column): (usize, usize),
        expected: &'static str,
        hint: &str,
    ) -> Option<String> {
        let cell = self.text(row, column);
        let at = (row, column);
        let figure = Figure::read(cell);
        let shown = self.column_numbers.get(column).copied().unwrap_or_default();
        let number =
            figure.clone().and_then(|figure| self.decimal_mark.digits(figure, cell, &shown));

        match (figure, &number) {
            (Some(Figure::Two(whole, _, behind)), None) => {
                let hint = format!(
                    "write `{whole}{behind}`, or `{whole}.{behind}0` if the last three digits are a fraction"
                );
                self.fault(at, "an unambiguous number", &hint);
            }
            (_, None) => self.fault(at, expected, non_numeric_hint(cell, expected).unwrap_or(hint)),
            _ if is_rounded_by_spreadsheet(cell) => {
                let message = format!("`{cell}` may have been rounded by a spreadsheet");
                self.add_problem(
                    Some("rounded"),
                    Severity::Warning,
                    self.place(row, column),
                    message,
                    ROUNDED_HINT,
                );
            }
            _ => {}
        }
        number
    }

    /// Returns a cell in plain digits; `None` if it is no number or has two meanings.
    pub(super) fn plain_digits(&self, cell: &str) -> Option<String> {
        self.decimal_mark.likely_digits(Figure::read(cell)?, cell)
    }

    /// Finds the decimal mark, with a note if it is assumed.
    pub(super) fn infer_decimal_mark(&mut self) {
        let mut columns = vec![ColumnNumbers::default(); self.names.len()];
        for (row, column) in (0..self.n_rows())
            .flat_map(|row| self.number_cols.iter().map(move |column| (row, *column)))
        {
            columns[column].add(row, self.text(row, column));
        }
        self.decimal_mark = DecimalMark::of(&columns);
        self.column_numbers = columns;

        if let Some((row, column)) = self.decimal_mark.assumed_from {
            let cell = self.text(row, column);
            let message =
                format!("reading `{cell}` as {}", self.plain_digits(cell).unwrap_or_default());
            self.add_problem(
                None,
                Severity::Note,
                self.place(row, column),
                message,
                THOUSANDS_HINT,
            );
        }
    }

    /// Rejects several currencies in a column of numbers, or in the column that names the currency
    /// of the `amounts`: their sum means nothing.
    pub(super) fn check_currencies(&mut self, amounts: &[usize]) {
        let headings: Vec<&str> = (0..self.names.len()).map(|at| self.heading(at)).collect();
        let named = match self.column("pledge") {
            Some(pledges) if has_currency(headings[pledges]) => None,
            Some(_) => self.column("currency"),
            None => amounts.first().and_then(|at| currency_column(&headings, *at)),
        };

        for column in self.number_cols.clone().into_iter().chain(named) {
            let mut currency = OneCurrency::default();
            let mut rows = 0..self.n_rows();
            let fault =
                rows.find_map(|row| Some((row, currency.add(self.text(row, column)).err()?)));
            if let Some((row, message)) = fault {
                self.report_error(self.place(row, column), message, CURRENCY_HINT);
            }
        }
    }
}

/// Returns a hint for a cell that is no number, if the cell shows the cause.
fn non_numeric_hint(cell: &str, expected: &str) -> Option<&'static str> {
    match cell {
        _ if is_tag(cell) => {
            Some("HXL tags belong directly below a single row of headings: remove this row")
        }
        _ if is_error_value(cell) => Some(ERROR_VALUE_HINT),
        _ if cell.starts_with('=') => Some(
            "the formula has no stored value: open the file in a spreadsheet, and save it again",
        ),
        _ if cell.starts_with('(') => Some(
            "brackets mean a negative number, which is not allowed: correct it, or remove the row",
        ),
        "-" | "\u{2013}" | "\u{2014}" => Some("a dash is not a number: write 0 for none"),
        _ if cell.ends_with('%') && expected == EXPECTED_PLEDGE => {
            Some("a pledge is a sum of money: multiply each share by the size of the fund")
        }
        _ if cell.ends_with('%') && !expected.contains("share") && !expected.contains("per") => {
            Some("remove the percent sign: plain numbers work as shares of the total")
        }
        _ if expected.starts_with("a number") && cell.contains(|c: char| c.is_ascii_digit()) => {
            Some("write the number in digits alone, such as `12500.50`")
        }
        _ => None,
    }
}
