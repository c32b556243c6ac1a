//! Parses a table's numbers: detects the decimal mark and diagnoses non-numeric cells.

use super::Register;
use super::currency::Currency;
use super::number_formats::Figure;
use crate::scenario::ambiguous_numbers::is_thousands;
use crate::scenario::problem::Severity;

/// Returns whether a cell has no value: it is empty, or says so as R, pandas and databases do.
pub(super) fn is_missing(cell: &str) -> bool {
    ["", "NA", "N/A", "NaN", "NULL", "None"].iter().any(|word| word.eq_ignore_ascii_case(cell))
}

/// What the numbers with one meaning show of a column's format.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum DecimalFormat {
    #[default]
    None,
    Some,
    Three,
}

fn is_money(cell: &str) -> bool {
    Figure::currency(cell).is_some_and(Currency::has_two_decimals)
}

impl Register {
    /// Returns whether a cell has no value, with a note if it says so in a word.
    pub fn is_missing(&mut self, (row, column): (usize, usize)) -> bool {
        let cell = self.text(row, column);
        let is_missing = is_missing(cell);
        if is_missing && !cell.is_empty() {
            let (message, hint) = (format!("reading `{cell}` as an empty cell"), "the member gets its group's value");
            self.add_problem(Some("missing"), Severity::Note, self.place(row, column), message, hint);
        }
        is_missing
    }

    /// Warns of an amount such as `1,500` that was not quoted, so that its last digits fell into a column of texts.
    pub(super) fn check_split_amounts(&mut self, column: usize) {
        let next = |row| self.text(row, column + 1);
        let has_texts = (0..self.n_rows()).any(|row| next(row).contains(char::is_alphabetic));
        let split = (0..self.n_rows()).find(|row| is_thousands(self.text(*row, column), next(*row)));
        if let Some(row) = split.filter(|_| has_texts && self.separator == b',' && !self.is_workbook) {
            let message = format!("`{},{}` is read as two cells", self.text(row, column), next(row));
            self.add_problem(None, Severity::Warning, self.place(row, column), message, "if it is one number, remove the comma");
        }
    }

    /// The number in a cell, in plain digits: `1234.5`. `None`, and a fault, if it is none or has two meanings.
    pub fn number(&mut self, (row, column): (usize, usize), expected: &'static str, hint: &str) -> Option<String> {
        let (cell, at) = (self.text(row, column), (row, column));
        let figure = Figure::read(cell);
        let number = figure.clone().and_then(|figure| self.disambiguate_number(figure, cell));
        match (figure, &number) {
            (Some(Figure::Two(whole, mark, behind)), _) if number.is_none() || self.is_ambiguous_number(at, mark, &behind) => {
                let hint = format!("write `{whole}{behind}`, or `{whole}.{behind}0` if the last three digits are a fraction");
                self.fault(at, "an unambiguous number", &hint);
                return None;
            }
            (_, None) => self.fault(at, expected, non_numeric_hint(cell, expected).unwrap_or(hint)),
            _ if is_rounded_by_spreadsheet(cell) => {
                let message = format!("`{cell}` may have been rounded by a spreadsheet");
                let hint = "if it had more digits, give the column a number format without an exponent, and save it again";
                self.add_problem(Some("rounded"), Severity::Warning, self.place(row, column), message, hint);
            }
            _ => {}
        }
        number
    }

    /// Returns a cell in plain digits; `None` if it is no number or has two meanings.
    pub(super) fn plain_digits(&self, cell: &str) -> Option<String> {
        self.disambiguate_number(Figure::read(cell)?, cell)
    }

    fn disambiguate_number(&self, figure: Figure, cell: &str) -> Option<String> {
        match figure {
            Figure::Two(whole, _, behind) if is_money(cell) => Some(whole + &behind),
            figure => figure.under(self.decimal_mark),
        }
    }

    /// Returns whether a cell such as `50.000` keeps two meanings although its mark is the table's decimal mark. A fraction needs the
    /// evidence of its own column, and one that ends in a zero needs a column with three decimals. Money has none.
    fn is_ambiguous_number(&self, (row, column): (usize, usize), mark: char, behind: &str) -> bool {
        let shown = self.decimal_formats.get(column).copied().unwrap_or_default();
        self.decimal_mark == Some(mark)
            && match is_money(self.text(row, column)) {
                true => shown != DecimalFormat::None,
                false => shown < if behind.ends_with('0') { DecimalFormat::Three } else { DecimalFormat::Some },
            }
    }

    /// Finds the decimal mark from the numbers that have one meaning, if they agree.
    pub(super) fn infer_decimal_mark(&mut self) {
        let (mut marks, mut decimals) = (Vec::new(), vec![DecimalFormat::None; self.names.len()]);
        for (row, column) in (0..self.n_rows()).flat_map(|row| self.number_cols.iter().map(move |column| (row, *column))) {
            if let Some(Figure::One(number, Some(mark))) = Figure::read(self.text(row, column)) {
                let has_three = number.split_once('.').is_some_and(|(_, fraction)| fraction.len() == 3);
                decimals[column] = decimals[column].max(if has_three { DecimalFormat::Three } else { DecimalFormat::Some });
                marks.extend((!marks.contains(&mark)).then_some(mark));
            }
        }
        self.decimal_formats = decimals;
        if let [first, ..] = marks[..] {
            self.decimal_mark = (marks.len() == 1).then_some(first);
        } else if let Some((row, column, group)) = self.number_cols.iter().find_map(|column| self.thousands_mark(*column)) {
            self.decimal_mark = Some(if group == ',' { '.' } else { ',' });
            let cell = self.text(row, column);
            let message = format!("reading `{cell}` as {}", self.plain_digits(cell).unwrap_or_default());
            let hint = "if its last three digits are a fraction, add a zero to them";
            self.add_problem(None, Severity::Note, self.place(row, column), message, hint);
        }
    }

    /// Finds a cell such as `1,500` in a column that also has `250`, and no `2500`. A format with three decimals would write
    /// `250,000`, and one without fixed decimals `1,5`; so the mark groups thousands.
    fn thousands_mark(&self, column: usize) -> Option<(usize, usize, char)> {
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
        let named = self.names.iter().position(|name| name == "currency").filter(|_| self.column("pledge").is_some());
        for column in self.number_cols.clone().into_iter().chain(named) {
            let read = if Some(column) == named { Currency::parse } else { Figure::currency };
            let mut found = (0..self.n_rows()).filter_map(|row| Some((row, read(self.text(row, column))?)));
            let Some((first, currency)) = found.next() else { continue };
            let Some((row, other)) = found.find(|(_, other)| !other.may_be(currency)) else { continue };
            let (found, above) = (self.text(row, column), self.text(first, column));
            let message = format!("expected one currency in a column, found `{found}` below `{above}`");
            let severity = if currency.is_sign && other.is_sign { Severity::Error } else { Severity::Warning };
            let hint = "convert all amounts into one currency; Folkmoot does not convert currencies";
            self.add_problem(None, severity, self.place(row, column), message, hint);
        }
    }
}

/// Spreadsheets show a number of twelve digits or more as `1.23457E+11`, and save it so.
fn is_rounded_by_spreadsheet(cell: &str) -> bool {
    let power = |(digits, power): (&str, &str)| digits.len() <= 7 && power.parse::<usize>().is_ok_and(|power| power >= 11);
    cell.split_once("E+").is_some_and(power)
}

/// Returns a hint for a cell that is no number, if the cell shows the cause.
fn non_numeric_hint(cell: &str, expected: &str) -> Option<&'static str> {
    match cell {
        _ if cell.starts_with('#') => Some("the spreadsheet could not compute it: fix the formula, and save again"),
        _ if cell.starts_with('=') => Some("the formula has no stored value: open the file in a spreadsheet, and save it again"),
        _ if cell.starts_with('(') => {
            Some("brackets mean a negative number, which is not allowed: correct it, or remove the row")
        }
        "-" | "\u{2013}" | "\u{2014}" => Some("a dash is not a number: write 0 for none"),
        _ if cell.ends_with('%') && !expected.contains("share") && !expected.contains("per") => {
            Some("remove the percent sign: plain numbers work as shares of the total")
        }
        _ if expected.starts_with("a number") && cell.contains(|c: char| c.is_ascii_digit()) => {
            Some("write the number in digits alone, such as `12500.50`")
        }
        _ => None,
    }
}
