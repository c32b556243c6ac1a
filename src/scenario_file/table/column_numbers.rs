//! Decides what `1,500` and `1.500` mean from the other numbers of their column and table.

use super::Figure;
use super::currency::Currency;

/// The fix for a number that was taken for thousands.
pub const THOUSANDS_HINT: &str = "if its last three digits are a fraction, add a zero to them";

/// The fix for a number that [`is_rounded_by_spreadsheet`].
pub const ROUNDED_HINT: &str =
    "if it had more digits, give the column a number format without an exponent, and save it again";

/// Returns whether a cell has no value: it is empty, or says so as R, pandas and databases do.
pub fn is_missing(cell: &str) -> bool {
    ["", "NA", "N/A", "NaN", "NULL", "None"].iter().any(|word| word.eq_ignore_ascii_case(cell))
}

/// Returns whether a cell is like `1.23457E+11`, as spreadsheets show and save a number of twelve
/// digits or more.
pub fn is_rounded_by_spreadsheet(cell: &str) -> bool {
    let power = |(digits, power): (&str, &str)| {
        digits.len() <= 7 && power.parse::<usize>().is_ok_and(|power| power >= 11)
    };
    cell.split_once('E')
        .and_then(|(digits, power)| Some((digits, power.strip_prefix('+')?)))
        .is_some_and(power)
}

fn is_money(cell: &str) -> bool {
    Figure::currency(cell).is_some_and(Currency::has_two_decimals)
}

/// Whether the unambiguous numbers of a column have decimals, and whether any has exactly three.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Decimals {
    #[default]
    None,
    Some,
    Three,
}

/// The evidence that the cells of a column give about its number format.
#[derive(Clone, Copy, Default)]
pub struct ColumnNumbers {
    has_decimal_point: bool,
    has_decimal_comma: bool,
    decimals: Decimals,
    /// The row and mark of the first cell such as `1,500`, which ends in a zero.
    first_round: Option<(usize, char)>,
    has_small: bool,
    /// Whether the column has a number such as `2500`, whose thousands are not grouped.
    has_ungrouped: bool,
}

impl ColumnNumbers {
    /// Records what a cell shows of the number format, and returns whether the cell is a number.
    pub fn add(&mut self, row: usize, cell: &str) -> bool {
        match Figure::read(cell) {
            Some(Figure::One(number, mark)) => {
                self.has_small |= number.len() <= 3 && number != "0";
                self.has_ungrouped |=
                    number.len() > 3 && cell.bytes().all(|byte| byte.is_ascii_digit());
                self.has_decimal_point |= mark == Some('.');
                self.has_decimal_comma |= mark == Some(',');
                let has_three =
                    number.split_once('.').is_some_and(|(_, fraction)| fraction.len() == 3);
                if mark.is_some() {
                    self.decimals =
                        self.decimals.max(if has_three { Decimals::Three } else { Decimals::Some });
                }
            }
            Some(Figure::Two(_, mark, behind)) if behind.ends_with('0') => {
                _ = self.first_round.get_or_insert((row, mark))
            }
            Some(Figure::Two(..)) => {}
            None => return false,
        }
        true
    }

    /// Returns whether the cells so far show a single decimal mark and leave no number ambiguous.
    pub fn is_settled(&self) -> bool {
        self.has_decimal_point != self.has_decimal_comma
            && (self.decimals == Decimals::Three || self.first_round.is_none())
    }

    /// Finds a cell such as `1,500` in a column that also has `250`, and no `2500`. A format with
    /// three decimals would write `250,000`, and one without fixed decimals `1,5`; so the mark
    /// groups thousands.
    fn thousands(&self) -> Option<(usize, char)> {
        self.first_round.filter(|_| self.has_small && !self.has_ungrouped)
    }
}

/// The mark before the decimals of a table's numbers.
#[derive(Clone, Copy, Default)]
pub struct DecimalMark {
    /// The point or comma; `None` if the numbers show neither, or both.
    pub mark: Option<char>,
    /// The row and column of a cell that was taken for thousands, if no number shows the mark
    /// itself.
    pub assumed_from: Option<(usize, usize)>,
}

impl DecimalMark {
    /// Finds the mark from the numbers that have one meaning, if they agree.
    pub fn of(columns: &[ColumnNumbers]) -> DecimalMark {
        let has_point = columns.iter().any(|column| column.has_decimal_point);
        let has_comma = columns.iter().any(|column| column.has_decimal_comma);
        if has_point || has_comma {
            let mark = if has_point { '.' } else { ',' };
            return DecimalMark {
                mark: (has_point != has_comma).then_some(mark),
                assumed_from: None,
            };
        }
        let assumed = |(at, column): (usize, &ColumnNumbers)| {
            let (row, group) = column.thousands()?;
            Some(DecimalMark {
                mark: Some(if group == ',' { '.' } else { ',' }),
                assumed_from: Some((row, at)),
            })
        };
        columns.iter().enumerate().find_map(assumed).unwrap_or_default()
    }

    /// Returns the likelier meaning of a cell, in plain digits. Money has no three decimals.
    pub fn likely_digits(&self, figure: Figure, cell: &str) -> Option<String> {
        match figure {
            Figure::Two(whole, _, behind) if is_money(cell) => Some(whole + &behind),
            figure => figure.under(self.mark),
        }
    }

    /// Returns a cell in plain digits; `None` if it keeps two meanings. A fraction such as `50.125`
    /// needs the evidence of its own column, and one that ends in a zero needs a column with three
    /// decimals.
    pub fn digits(&self, figure: Figure, cell: &str, column: &ColumnNumbers) -> Option<String> {
        let is_ambiguous = match &figure {
            Figure::Two(_, mark, _) if self.mark != Some(*mark) => false,
            Figure::Two(..) if is_money(cell) => column.decimals != Decimals::None,
            Figure::Two(_, _, behind) => {
                column.decimals
                    < if behind.ends_with('0') { Decimals::Three } else { Decimals::Some }
            }
            Figure::One(..) => false,
        };
        if is_ambiguous { None } else { self.likely_digits(figure, cell) }
    }
}
