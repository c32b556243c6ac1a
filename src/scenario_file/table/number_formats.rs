//! Parses numbers as people and spreadsheets write them: `1,234.50`, `1.234,50`, `1 234,5`,
//! `1'234`, `CHF 30`, `50k`, `2e-5`.
//!
//! Most numbers have one meaning. `1,234` and `1.234` have two, a thousand times apart. The other
//! numbers of the table must show which is meant.

use super::currency::Currency;
use super::is_blank;

/// What a cell with a number may mean, in plain digits: `1234.5`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Figure {
    /// An unambiguous number in plain digits, and the decimal mark if the cell shows which that is.
    One(String, Option<char>),
    /// An ambiguous number such as `1,234`: the digits before its only mark, the mark, and the
    /// three digits after the mark.
    Two(String, char, String),
}

/// Letters that scale a number, each with its power of ten.
const SCALE_SUFFIXES: [(&str, i32); 6] =
    [("k", 3), ("m", 6), ("mn", 6), ("mio", 6), ("million", 6), ("bn", 9)];

/// A cell, split around its digits.
struct Numeral<'c> {
    is_negative: bool,
    currency: Option<Currency>,
    digits: &'c str,
    power: i32,
}

impl<'c> Numeral<'c> {
    fn parse(cell: &'c str) -> Option<Numeral<'c>> {
        let trim = |text: &'c str| text.trim_matches(is_blank);
        let Some(first) = cell.find(|c: char| c.is_ascii_digit()) else {
            // The accounting format writes zero as a dash beside the currency.
            let currency = trim(cell.trim_matches(|c| is_blank(c) || "-–—".contains(c)));
            let currency = Currency::parse(currency).filter(|_| cell.contains(['-', '–', '—']))?;
            return Some(Numeral {
                is_negative: false,
                currency: Some(currency),
                digits: "0",
                power: 0,
            });
        };

        let end = cell.rfind(|c: char| c.is_ascii_digit())? + 1;
        // The point of `.5` belongs to the number, that of `Fr.5` does not.
        let first = first
            - usize::from(
                cell[..first]
                    .strip_suffix(['.', ','])
                    .is_some_and(|rest| !rest.ends_with(char::is_alphabetic)),
            );

        let before = trim(&cell[..first]);
        let signs = ['-', '−', '+'];
        let unsigned =
            trim(before.strip_prefix(signs).or(before.strip_suffix(signs)).unwrap_or(before));
        let ahead =
            if unsigned.is_empty() { None } else { Some(Currency::parse_beside(unsigned)?) };

        // `50.-` has no cents.
        let after = [".--", ".-", ",-", ".–", ",–", ".", ","]
            .iter()
            .find_map(|end_mark| cell[end..].strip_prefix(end_mark));
        let after = trim(after.unwrap_or(&cell[end..]));
        let scaled = |(scale, power): (&str, i32)| {
            let (start, rest) = after.split_at_checked(scale.len())?;
            let rest = start.eq_ignore_ascii_case(scale).then(|| trim(rest))?;
            if rest.is_empty() {
                return Some((power, ahead));
            }
            let behind = Currency::parse_beside(rest)?;
            Some((power, Some(ahead.map_or(Some(behind), |ahead| ahead.and(behind))?)))
        };
        let (power, currency) = [("", 0)].into_iter().chain(SCALE_SUFFIXES).find_map(scaled)?;

        Some(Numeral {
            is_negative: before.contains(['-', '−']),
            currency,
            digits: &cell[first..end],
            power,
        })
    }
}

impl Figure {
    /// Returns the currency of a cell.
    pub fn currency(cell: &str) -> Option<Currency> {
        Numeral::parse(cell)?.currency
    }

    /// Reads a cell; `None` if it is no number.
    pub fn read(cell: &str) -> Option<Figure> {
        let Numeral { is_negative, digits, power, .. } = Numeral::parse(cell)?;
        let sign = if is_negative { "-" } else { "" };
        match Figure::parse_unsigned(digits)? {
            Figure::One(number, mark) if power == 0 && !is_negative => {
                Some(Figure::One(number, mark))
            }
            Figure::One(number, mark) => {
                Some(Figure::One(format!("{sign}{}", shift_decimal_point(&number, power)), mark))
            }
            Figure::Two(whole, mark, behind) => {
                (power == 0).then(|| Figure::Two(format!("{sign}{whole}"), mark, behind))
            }
        }
    }

    fn parse_unsigned(cell: &str) -> Option<Figure> {
        if cell.bytes().all(|byte| byte.is_ascii_digit()) {
            return Some(Figure::One(cell.to_owned(), None));
        } else if let Some((number, power)) = cell.split_once(['e', 'E']) {
            return parse_scientific(number, power).map(|number| Figure::One(number, None));
        }

        let plain = cell.replace('_', "");
        let between_thousands = |c: char| is_blank(c) || "'’".contains(c);
        let grouped = plain.contains(between_thousands);
        let plain = if grouped { strip_grouping(&plain, between_thousands)? } else { plain };

        let marks: Vec<char> = plain.chars().filter(|c| !c.is_ascii_digit()).collect();
        match marks.as_slice() {
            [] => Some(Figure::One(join_decimal_parts(&plain, "")?, None)),
            [mark @ ('.' | ',')] => {
                let (whole, fraction) = plain.split_once(*mark)?;
                let clear = grouped
                    || fraction.len() != 3
                    || whole.is_empty()
                    || whole.len() > 3
                    || whole.starts_with('0');
                if clear {
                    Some(Figure::One(join_decimal_parts(whole, fraction)?, Some(*mark)))
                } else {
                    Some(Figure::Two(whole.to_owned(), *mark, fraction.to_owned()))
                }
            }
            [first @ ('.' | ','), between @ .., last @ ('.' | ',')]
                if between.iter().all(|mark| mark == first) && !grouped =>
            {
                let (whole, fraction) =
                    if first == last { (plain.as_str(), "") } else { plain.split_once(*last)? };
                let before_fractions = if *first == '.' { ',' } else { '.' };
                Some(Figure::One(
                    join_decimal_parts(&strip_grouping(whole, |c| c == *first)?, fraction)?,
                    Some(before_fractions),
                ))
            }
            _ => None,
        }
    }

    /// Returns the number in plain digits, taking `mark` as the decimal mark; `None` if the number
    /// is ambiguous and no mark is known.
    pub fn under(self, mark: Option<char>) -> Option<String> {
        match (self, mark) {
            (Figure::One(number, _), _) => Some(number),
            (Figure::Two(..), None) => None,
            (Figure::Two(whole, own, behind), Some(mark)) if own == mark => {
                Some(format!("{whole}.{behind}"))
            }
            (Figure::Two(whole, _, behind), Some(_)) => Some(whole + &behind),
        }
    }
}

/// Returns the digits without their group marks; `None` unless the groups have three digits, or two
/// before the last as in India.
fn strip_grouping(text: &str, is_mark: impl Fn(char) -> bool) -> Option<String> {
    let groups: Vec<&str> = text.split(is_mark).collect();
    let [first, middle @ .., last] = groups.as_slice() else { return None };
    let is_grouped = |size: usize| {
        let is_digits = |group: &&str| group.bytes().all(|byte| byte.is_ascii_digit());
        (1..=size).contains(&first.len())
            && is_digits(first)
            && middle.iter().all(|group| group.len() == size && is_digits(group))
    };
    let ends_in_three = last.split(['.', ',']).next().is_some_and(|whole| whole.len() == 3);
    (ends_in_three && (is_grouped(3) || is_grouped(2))).then(|| groups.concat())
}

/// Returns `whole.fraction` in plain digits; `None` if both parts are empty.
fn join_decimal_parts(whole: &str, fraction: &str) -> Option<String> {
    match (whole, fraction) {
        ("", "") => None,
        (_, "") => Some(whole.to_owned()),
        ("", _) => Some(format!("0.{fraction}")),
        _ => Some(format!("{whole}.{fraction}")),
    }
}

/// Reads a number with an exponent: `1.5e6`, `2,5E-05`.
fn parse_scientific(text: &str, power: &str) -> Option<String> {
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let (whole, fraction) = text.split_once(['.', ',']).unwrap_or((text, ""));
    let power = power.parse().ok().filter(|power| (-324..=60).contains(power))?;
    (!whole.is_empty() && digits(whole) && digits(fraction))
        .then(|| shift_decimal_point(&format!("{whole}.{fraction}"), power))
}

/// Multiplies plain digits by a power of ten. Keeps 40 decimals, more than any token has.
fn shift_decimal_point(number: &str, power: i32) -> String {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let zeros = "0".repeat(power.unsigned_abs() as usize);
    let (digits, point) = match power {
        0.. => (format!("{whole}{fraction}{zeros}"), whole.len() + zeros.len()),
        _ => (format!("{zeros}{whole}{fraction}"), whole.len()),
    };
    let whole = digits[..point].trim_start_matches('0');
    let fraction = digits[point..digits.len().min(point + 40)].trim_end_matches('0');
    format!("{whole:0>1}{}{fraction}", if fraction.is_empty() { "" } else { "." })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_with_one_meaning_is_read_however_it_is_written() {
        for (cell, number) in [
            ("1234", "1234"),
            ("1_234", "1234"),
            ("0.5", "0.5"),
            ("0,5", "0.5"),
            (".5", "0.5"),
            ("30,5", "30.5"),
            ("0.125", "0.125"),
            ("1234.567", "1234.567"),
            ("1,234.5", "1234.5"),
            ("1.234,5", "1234.5"),
            ("1,234,567", "1234567"),
            ("1.234.567", "1234567"),
            ("1.234.567,891", "1234567.891"),
            ("1 234", "1234"),
            ("1\u{202F}234,567", "1234.567"),
            ("1'234'567.5", "1234567.5"),
            ("1’234", "1234"),
            ("$1,234.50", "1234.50"),
            ("30 €", "30"),
            ("-7", "-7"),
            ("+7", "7"),
            ("1e6", "1000000"),
            ("1.25e1", "12.5"),
            ("1.8E+7", "18000000"),
            ("1,23E+11", "123000000000"),
            ("2.5e-05", "0.000025"),
            ("5E-18", "0.000000000000000005"),
            ("CHF 50000", "50000"),
            ("12500 EUR", "12500"),
            ("Fr. 1'500.-", "1500"),
            ("1 500,50 kr", "1500.50"),
            ("-$5", "-5"),
            ("$ -", "0"),
            ("- €", "0"),
            ("50k", "50000"),
            ("€1.5M", "1500000"),
            ("2,5 Mio EUR", "2500000"),
            ("1,00,000", "100000"),
            ("12,34,56,789.50", "123456789.50"),
            ("123456789012345678901234567890", "123456789012345678901234567890"),
        ] {
            assert_eq!(
                Figure::read(cell).and_then(|figure| figure.under(None)).as_deref(),
                Some(number),
                "{cell}"
            );
        }
    }

    #[test]
    fn a_number_with_two_meanings_takes_that_of_the_table() {
        for (cell, with_points, with_commas) in [
            ("1,234", "1234", "1.234"),
            ("12.345", "12.345", "12345"),
            ("-1.234", "-1.234", "-1234"),
        ] {
            let under = |mark| Figure::read(cell).expect("it is a number").under(mark);
            assert_eq!(
                (under(None), under(Some('.')).as_deref(), under(Some(','))),
                (None, Some(with_points), Some(with_commas.into()))
            );
        }
    }

    #[test]
    fn what_is_no_number_is_none() {
        let cells = "|-|.|,|many|12%|123,45,678|12 34|1,234.5.6|1.2,3.4|1,234,56|1.500k|5 TSD|$|€5 USD|--5|2026-01-02|\
                     1e|e5|1e999|0x10|1/2|#REF!|(12)|nan|inf|٣|1,2 345|5 kg";
        for cell in cells.split('|') {
            assert_eq!(Figure::read(cell), None, "{cell:?}");
        }
    }
}
