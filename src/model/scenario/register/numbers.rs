//! The numbers of a table: which mark comes before decimals, and what is wrong with a cell that is no number.

use super::Register;
use super::currency::Currency;
use super::figure::Figure;
use crate::scenario::problem::Severity;

/// Returns whether a cell has no value: it is empty, or says so as R, pandas and databases do.
pub fn is_missing(cell: &str) -> bool {
    ["", "NA", "N/A", "NaN", "NULL", "None"].iter().any(|word| word.eq_ignore_ascii_case(cell))
}

impl Register {
    /// The number in a cell, in plain digits: `1234.5`. `None`, and a fault, if it is none or has two meanings.
    pub fn number(&mut self, (row, column): (usize, usize), expected: &'static str, hint: &str) -> Option<String> {
        let (cell, at) = (self.text(row, column), (row, column));
        let number = self.plain(cell);
        if is_rounded_by_spreadsheet(cell) && number.is_some() {
            let message = format!("`{cell}` may have been rounded by a spreadsheet");
            let hint = "if it had more digits, give the column a number format without an exponent, and save it again";
            self.report(Some("rounded"), Severity::Warning, self.place(row, column), message, hint);
        } else if let (None, Some(Figure::Two(whole, _, behind))) =
            (&number, number.is_none().then(|| Figure::read(cell)).flatten())
        {
            let hint = format!("write `{whole}{behind}`, or `{whole}.{behind}0` if the last three digits are a fraction");
            self.fault(at, "a number with one meaning", &hint);
        } else if number.is_none() {
            self.fault(at, expected, specific_hint(cell, expected).unwrap_or(hint));
        }
        number
    }

    /// Returns a cell in plain digits; `None` if it is no number or has two meanings.
    pub(super) fn plain(&self, cell: &str) -> Option<String> {
        match Figure::read(cell)? {
            Figure::Two(whole, _, behind) if self.mark.is_none() => {
                Figure::currency(cell).is_some_and(Currency::has_two_decimals).then(|| whole + &behind)
            }
            figure => figure.under(self.mark),
        }
    }

    /// Finds the decimal mark from the numbers that have one meaning, if they agree.
    pub(super) fn infer_mark(&mut self) {
        let cells = (0..self.n_rows()).flat_map(|row| self.figures.iter().map(move |column| (row, *column)));
        let mut marks = cells.filter_map(|(row, column)| Figure::read(self.text(row, column))?.mark());
        if let Some(first) = marks.next() {
            self.mark = marks.all(|mark| mark == first).then_some(first);
        } else if let Some((row, column, group)) = self.figures.iter().find_map(|column| self.shows_thousands(*column)) {
            self.mark = Some(if group == ',' { '.' } else { ',' });
            let cell = self.text(row, column);
            let message = format!("reading `{cell}` as {}", self.plain(cell).unwrap_or_default());
            let hint = "if its last three digits are a fraction, add a zero to them";
            self.report(None, Severity::Note, self.place(row, column), message, hint);
        }
    }

    /// Finds a cell such as `1,500` in a column that also has `250`, and no `2500`. A format with three decimals would write
    /// `250,000`, and one without fixed decimals `1,5`; so the mark groups thousands.
    fn shows_thousands(&self, column: usize) -> Option<(usize, usize, char)> {
        let (mut found, mut has_small) = (None, false);
        for row in 0..self.n_rows() {
            match Figure::read(self.text(row, column)) {
                Some(Figure::Two(_, mark, behind)) if behind.ends_with('0') => found = found.or(Some((row, column, mark))),
                Some(Figure::One(number, _)) if number.len() <= 3 => has_small |= number != "0",
                Some(Figure::One(..)) if self.text(row, column).bytes().all(|byte| byte.is_ascii_digit()) => return None,
                _ => {}
            }
        }
        found.filter(|_| has_small)
    }

    /// Reports several currencies in one column, or in a column `currency`: their sum means nothing.
    pub fn check_currencies(&mut self) {
        let named = self.columns.iter().position(|name| name == "currency").filter(|_| self.column("pledge").is_some());
        for column in self.figures.clone().into_iter().chain(named) {
            let read = if Some(column) == named { Currency::parse } else { Figure::currency };
            let mut found = (0..self.n_rows()).filter_map(|row| Some((row, read(self.text(row, column))?)));
            let Some((first, currency)) = found.next() else { continue };
            let Some((row, other)) = found.find(|(_, other)| !other.may_be(currency)) else { continue };
            let (found, above) = (self.text(row, column), self.text(first, column));
            let message = format!("expected one currency in a column, found `{found}` below `{above}`");
            let severity = if currency.is_sign && other.is_sign { Severity::Error } else { Severity::Warning };
            let hint = "convert all amounts into one currency; Folkmoot knows no exchange rates";
            self.report(None, severity, self.place(row, column), message, hint);
        }
    }
}

/// Spreadsheets show a number of twelve digits or more as `1.23457E+11`, and save it so.
fn is_rounded_by_spreadsheet(cell: &str) -> bool {
    let power = |(digits, power): (&str, &str)| digits.len() <= 7 && power.parse::<usize>().is_ok_and(|power| power >= 11);
    cell.split_once("E+").is_some_and(power)
}

/// Returns a hint for a cell that is no number, if the cell shows the cause.
fn specific_hint(cell: &str, expected: &str) -> Option<&'static str> {
    match cell {
        _ if cell.starts_with('#') => Some("the spreadsheet could not compute it: fix the formula, and save again"),
        _ if cell.starts_with('(') => Some("brackets mean less than 0, which nobody has: correct it, or take the row out"),
        "-" | "\u{2013}" | "\u{2014}" => Some("a dash is no number: write 0 for none"),
        _ if cell.ends_with('%') && !expected.contains("share") && !expected.contains("per") => {
            Some("leave the percent sign out: shares of a whole are numbers too")
        }
        _ if expected.starts_with("a number") && cell.contains(|c: char| c.is_ascii_digit()) => {
            Some("write the number in digits alone, such as `12500.50`")
        }
        _ => None,
    }
}
