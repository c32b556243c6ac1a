//! Reads the sums of a table of requests, and checks that they have one currency.

use super::columns::Columns;
use super::headings::currency_in;
use super::sheet::{CellFault, Sheet};
use crate::problem::Problem;
use crate::table::currency::{Currency, has_currency, is_before_conversion};
use crate::table::{
    CURRENCY_HINT, ColumnNumbers, DecimalMark, Figure, OneCurrency, THOUSANDS_HINT, currency_column,
};
use folkmoot_base::random::MOST;
use folkmoot_base::units::Money;

/// The sum of a row.
#[derive(Clone, Copy)]
pub(super) struct Sum {
    pub row: usize,
    pub column: usize,
    /// The sum with its sign; never 0.
    pub hundredths: i64,
}

/// Reads the cells of the columns of sums.
pub(super) struct SumReader<'s> {
    sheet: &'s Sheet,
    /// The columns of sums, the preferred one first.
    columns: &'s [usize],
    /// How each of `columns` writes its numbers.
    numbers: Vec<ColumnNumbers>,
    /// For each of `columns`, the column that names its currency, if any.
    currency_columns: Vec<Option<usize>>,
    mark: DecimalMark,
    /// The scenario's sign of money; may be empty.
    currency: &'s str,
}

/// Splits off the brackets or the trailing minus by which a ledger marks a negative sum. Returns
/// the rest, and whether there was such a mark.
fn without_ledger_sign(cell: &str) -> (String, bool) {
    if cell.contains('(') && cell.contains(')') {
        return (cell.replace(['(', ')'], "").trim().to_owned(), true);
    }
    match cell.strip_suffix('-') {
        Some(rest) if rest.ends_with(|c: char| c.is_ascii_digit()) => (rest.to_owned(), true),
        _ => (cell.to_owned(), false),
    }
}

/// Returns whether a cell is written as a sum.
pub(super) fn is_sum(cell: &str) -> bool {
    Figure::read(&without_ledger_sign(cell).0).is_some()
}

/// Returns the column that names the currency of the column `amounts`: by its heading, or else
/// because all its cells are codes of currencies.
fn currencies_of(sheet: &Sheet, amounts: usize) -> Option<usize> {
    let headings = sheet.headings();
    let is_code = |cell: &str| {
        cell.len() == 3
            && cell.bytes().all(|byte| byte.is_ascii_uppercase())
            && Currency::parse(cell).is_some()
    };
    let has_only_codes = |column: &usize| {
        let mut values = sheet.values(*column).peekable();
        values.peek().is_some() && values.all(is_code) && !is_before_conversion(headings[*column])
    };

    if has_currency(headings[amounts]) {
        return None;
    }
    currency_column(&headings, amounts).or_else(|| (0..headings.len()).find(has_only_codes))
}

impl<'s> SumReader<'s> {
    pub(super) fn new(sheet: &'s Sheet, columns: &'s Columns, currency: &'s str) -> SumReader<'s> {
        let of_column = |column: &usize| {
            let mut numbers = ColumnNumbers::default();
            for row in 0..sheet.n_rows() {
                numbers.add(row, &without_ledger_sign(sheet.text(row, *column)).0);
            }
            numbers
        };
        let numbers: Vec<ColumnNumbers> = columns.amounts.iter().map(of_column).collect();
        let mark = DecimalMark::of(&numbers);
        let currency_columns = columns.amounts.iter().map(|it| currencies_of(sheet, *it)).collect();
        SumReader { sheet, columns: &columns.amounts, numbers, currency_columns, mark, currency }
    }

    /// Returns the number of columns of sums.
    pub(super) fn n_columns(&self) -> usize {
        self.columns.len()
    }

    /// Returns a row's first sum that is not empty or 0; `None` if it has none.
    pub(super) fn of_row(&self, row: usize) -> Result<Option<Sum>, CellFault> {
        for (rank, &column) in self.columns.iter().enumerate() {
            let hundredths = self.hundredths(row, rank)?;
            if hundredths != 0 {
                return Ok(Some(Sum { row, column, hundredths }));
            }
        }
        Ok(None)
    }

    /// Reads a row's cell in the column of sums at `rank`, to the nearest hundredth; 0 if it is
    /// empty.
    pub(super) fn hundredths(&self, row: usize, rank: usize) -> Result<i64, CellFault> {
        let column = self.columns[rank];
        let Some(cell) = self.sheet.value(row, column) else { return Ok(0) };
        let fault = |expected, hint: &str| CellFault { column, expected, hint: hint.to_owned() };

        let (cell, is_negative) = without_ledger_sign(cell);
        let Some(figure) = Figure::read(&cell) else {
            let hint = if cell.starts_with('=') {
                "the formula has no value: mend it in a spreadsheet, and save the file again"
            } else {
                "write the sum in digits alone, such as `12500.50`"
            };
            return Err(fault("a sum", hint));
        };

        let digits = match (self.mark.digits(figure.clone(), &cell, &self.numbers[rank]), figure) {
            (Some(digits), _) | (None, Figure::One(digits, _)) => digits,
            (None, Figure::Two(whole, mark, behind)) => {
                if self.mark.mark == Some(mark) || !self.has_two_decimals(row, rank) {
                    let hint = format!(
                        "write `{whole}{behind}`, or `{whole}.{behind}0` if the last three digits \
                         are a fraction"
                    );
                    return Err(fault("an unambiguous sum", &hint));
                }
                whole + &behind
            }
        };

        let number = digits.parse::<f64>().ok().filter(|number| number.abs() <= MOST);
        let number = number.ok_or_else(|| fault("a sum up to 10^15", "use a larger unit"))?;
        let hundredths = (number * Money::MAJOR as f64).round() as i64;
        Ok(if is_negative { -hundredths.abs() } else { hundredths })
    }

    /// Returns whether a cell is in a currency in which three digits after a mark are thousands.
    fn has_two_decimals(&self, row: usize, rank: usize) -> bool {
        let column = self.columns[rank];
        let named = self.currency_columns[rank];
        let currency = Figure::currency(self.sheet.text(row, column))
            .or_else(|| Currency::parse(&currency_in(self.sheet.heading(column))?))
            .or_else(|| {
                Currency::parse(named.map_or(self.currency, |it| self.sheet.text(row, it)))
            });
        currency.is_some_and(Currency::has_two_decimals)
    }

    /// Returns the note on a mark that was taken for thousands, if no number shows that it is.
    pub(super) fn note_on_thousands(&self) -> Option<Problem> {
        let (row, rank) = self.mark.assumed_from?;
        let cell = self.sheet.text(row, self.columns[rank]);
        let sum = self.hundredths(row, rank).ok()? / Money::MAJOR as i64;
        Some(self.sheet.problem(format!("reading `{cell}` as {sum}")).hint(THOUSANDS_HINT).note())
    }

    /// Checks that some sums are in the scenario's currency: by their cells, their headings and a
    /// column of currencies.
    ///
    /// # Errors
    /// At the first sum in a second currency, or if all are in another one.
    pub(super) fn check_currency(&self, sums: &[Sum]) -> Result<(), Box<Problem>> {
        let sheet = self.sheet;
        let mut currency = OneCurrency::default();
        let mut first_code: Option<&str> = None;

        for (&column, &named) in self.columns.iter().zip(&self.currency_columns) {
            let of_heading = currency_in(sheet.heading(column)).unwrap_or_default();
            for &Sum { row, .. } in sums.iter().filter(|sum| sum.column == column) {
                let refusal = |column, message| {
                    Box::new(sheet.place(row, column).problem(message).hint(CURRENCY_HINT))
                };
                let cell = without_ledger_sign(sheet.text(row, column)).0;
                let added = currency.add(&of_heading).and_then(|()| currency.add(&cell));
                added.map_err(|message| refusal(column, message))?;

                let Some(named) = named else { continue };
                let Some(code) = sheet.value(row, named) else { continue };
                currency.add(code).map_err(|message| refusal(named, message))?;

                // The codes of most tokens are not known, and can only be compared.
                let first = *first_code.get_or_insert(code);
                let are_known = || [first, code].iter().all(|it| Currency::parse(it).is_some());
                if !first.eq_ignore_ascii_case(code) && !are_known() {
                    let found = format!("found `{code}` below `{first}`");
                    return Err(refusal(
                        named,
                        format!("expected one currency in a column, {found}"),
                    ));
                }
            }
        }

        let Some(found) = currency.other_than(self.currency) else { return Ok(()) };
        let own = self.currency;
        let message = format!("expected sums in the scenario's currency, {own}, found `{found}`");
        let hint = "set the scenario's `currency` to that of the table, or convert the sums";
        Err(Box::new(sheet.problem(message).hint(hint)))
    }
}
