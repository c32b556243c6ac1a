//! Lengths of time (`"72 hours"`) and rates (`"2 per month"`).
//!
//! A length is exact in milliseconds; a month is 30 days and a year 365. A length is written back
//! in the largest unit that holds it a whole number of times, so that equal lengths have equal
//! texts.

use super::number::{NonNegative, write_number};
use super::scalar::{Parsed, ScalarVisitor};
use super::share::parse_decimal;
use crate::format::with_noun;
use crate::units::{Clock, DAY_MS, DAYS_PER_MONTH, Ticks};
use serde::de::{Deserialize, Deserializer, Error, Unexpected};
use serde::ser::{Serialize, Serializer};
use std::fmt;

/// A length of time in milliseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Length(pub u64);

const HOUR_MS: u64 = 3_600_000;
/// Units by name, and as people shorten them; `m` may be a minute or a month.
const UNITS: [(&str, &str, u64); 8] = [
    ("millisecond", "ms", 1),
    ("second", "s", 1_000),
    ("minute", "min", 60_000),
    ("hour", "h", HOUR_MS),
    ("day", "d", DAY_MS),
    ("week", "w", 7 * DAY_MS),
    ("month", "month", DAYS_PER_MONTH as u64 * DAY_MS),
    ("year", "y", 365 * DAY_MS),
];

impl Length {
    /// A length of whole days, for defaults.
    pub const fn days(days: u64) -> Length {
        Length(days * DAY_MS)
    }

    /// Returns the length in days.
    pub fn in_days(self) -> f64 {
        self.0 as f64 / DAY_MS as f64
    }

    /// Returns the length in ticks, rounded down.
    #[inline]
    pub fn ticks(self, clock: Clock) -> Ticks {
        Ticks(u32::try_from(self.0 / clock.tick_ms.max(1)).unwrap_or(u32::MAX))
    }

    /// Reads `"72 hours"`, and `"72h"` as well.
    pub fn parse(text: &str) -> Option<Length> {
        let text = text.trim();
        let (number, unit) = text.split_at(
            text.find(|letter: char| !letter.is_ascii_digit() && !"._".contains(letter))?,
        );
        let number = parse_decimal(&number.replace('_', ""))?;
        let product = u128::from(number.num) * u128::from(unit_ms(unit.trim())?);
        let whole = product.is_multiple_of(u128::from(number.den));
        whole.then(|| u64::try_from(product / u128::from(number.den)).ok()).flatten().map(Length)
    }
}

fn unit_ms(unit: &str) -> Option<u64> {
    let unit = unit.to_lowercase();
    let one = unit.trim_suffix('s');
    UNITS.iter().find(|(name, short, _)| *name == one || *short == unit).map(|(_, _, ms)| *ms)
}

impl fmt::Display for Length {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let fits = |(_, _, ms): &&(&str, &str, u64)| *ms <= DAY_MS && self.0.is_multiple_of(*ms);
        let (name, _, ms) =
            UNITS.iter().rev().find(fits).expect("every length is a whole number of milliseconds");
        out.write_str(&with_noun(self.0 / ms, name))
    }
}

pub(super) const EXPECTED_LENGTH: &str = "a length of time such as `\"7 days\"`";

pub(super) fn parse_length(found: Unexpected) -> Parsed<Length> {
    const NEGATIVE_HINT: &str = "a length of time cannot be negative: remove the minus sign";
    const UNITS_HINT: &str = "write a number and a unit: milliseconds, seconds, minutes, hours, days, weeks, months (30 days) or years (365 days)";
    let no_unit = |number: String| {
        format!("{number}\nwrite the unit too, as in `\"{number} hours\"` or `\"{number} days\"`")
    };
    let hint =
        |text: &str| if text.trim_start().starts_with('-') { NEGATIVE_HINT } else { UNITS_HINT };
    let length = match found {
        Unexpected::Signed(number) => Err(no_unit(number.to_string())),
        Unexpected::Float(number) => Err(no_unit(number.to_string())),
        Unexpected::Str(text) => {
            Length::parse(text).ok_or_else(|| format!("`{text}`\n{}", hint(text)))
        }
        _ => return None,
    };
    Some(length.map_err(|found| Error::custom(format!("expected a length of time, found {found}"))))
}

impl<'de> Deserialize<'de> for Length {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(ScalarVisitor(EXPECTED_LENGTH, parse_length))
    }
}

impl Serialize for Length {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// How often something happens: a count in a length of time, or a plain number a day.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rate {
    /// Number of occurrences in the period.
    pub count: f64,
    /// Length of the period, above 0.
    pub within: Length,
}

impl Rate {
    /// Returns the number of occurrences per day.
    pub fn per_day(self) -> f64 {
        self.count / self.within.in_days()
    }

    /// Reads `"2 per month"`, `"1 item per week"` or `"1 per 90 days"`.
    pub fn parse(text: &str) -> Option<Rate> {
        let (count, within) = text.split_once(" per ")?;
        let mut words = count.split_whitespace();
        let count: f64 = words.next()?.replace('_', "").parse().ok()?;
        let is_noun = |word: &str| word.chars().all(char::is_alphabetic) && !is_multiplier(word);
        let noun_at_most = words.next().is_none_or(is_noun) && words.next().is_none();
        let within = within.trim();
        let within = unit_ms(within).map(Length).or_else(|| Length::parse(within))?;
        (noun_at_most && NonNegative::new(count).is_some() && within.0 > 0)
            .then_some(Rate { count, within })
    }

    /// What a message says was expected.
    pub const EXPECTED: &'static str = "a rate such as `\"2 per month\"`, or a number per day";

    /// Returns the error for a value that is not a valid rate.
    pub fn refused<E: Error>(found: &dyn fmt::Display) -> E {
        E::custom(format!(
            "expected a rate, found {found}\nwrite `\"2 per month\"`, `\"1 per 90 days\"`, or a number per day"
        ))
    }
}

/// Returns whether a word changes the number before it.
fn is_multiplier(word: &str) -> bool {
    const MULTIPLIER_WORDS: &str = "dozen doz dz pair couple score hundred thousand lakh crore million billion k m mn mio bn half halve third quarter percent";
    MULTIPLIER_WORDS.split(' ').any(|known| known == word.to_lowercase().trim_end_matches('s'))
}

impl fmt::Display for Rate {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let within = self.within.to_string();
        write!(out, "{} per {}", self.count, within.trim_prefix("1 "))
    }
}

fn parse_rate(found: Unexpected) -> Parsed<Rate> {
    let count = match found {
        Unexpected::Signed(number) => number as f64,
        Unexpected::Float(number) => number,
        Unexpected::Str(text) => {
            return Some(Rate::parse(text).ok_or_else(|| Rate::refused(&format_args!("`{text}`"))));
        }
        _ => return None,
    };
    Some(
        NonNegative::new(count)
            .map(|_| Rate { count, within: Length::days(1) })
            .ok_or_else(|| Rate::refused(&count)),
    )
}

impl<'de> Deserialize<'de> for Rate {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(ScalarVisitor(Rate::EXPECTED, parse_rate))
    }
}

impl Serialize for Rate {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.within == Length::days(1) {
            write_number(self.count, serializer)
        } else {
            serializer.collect_str(self)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_length_is_exact_and_has_one_text() {
        let rows = [
            ("72 hours", 3 * DAY_MS, "3 days"),
            ("4.8 hours", 17_280_000, "288 minutes"),
            ("1 month", 30 * DAY_MS, "30 days"),
            ("2 years", 730 * DAY_MS, "730 days"),
            ("1 day", DAY_MS, "1 day"),
            ("0 days", 0, "0 days"),
            ("36 hours", 36 * HOUR_MS, "36 hours"),
            ("3d", 3 * DAY_MS, "3 days"),
            ("90min", 90 * 60_000, "90 minutes"),
            ("7Days", 7 * DAY_MS, "7 days"),
        ];
        for (text, ms, written) in rows {
            assert_eq!(Length::parse(text), Some(Length(ms)), "{text}");
            assert_eq!(Length(ms).to_string(), written);
            assert_eq!(Length::parse(written), Some(Length(ms)));
        }
        for text in ["7", "days", "3m", "-1 days", "1 fortnight", "0.0001 milliseconds", ""] {
            assert_eq!(Length::parse(text), None, "{text}");
        }
    }

    #[test]
    fn a_rate_counts_in_any_length_of_time() {
        let rows = [
            ("2 per month", 2.0 / 30.0),
            ("1 item per week", 1.0 / 7.0),
            ("2 items per day", 2.0),
            ("1 per 90 days", 1.0 / 90.0),
            ("1.5 per month", 0.05),
        ];
        for (text, per_day) in rows {
            let rate = Rate::parse(text).expect(text);
            assert!((rate.per_day() - per_day).abs() < 1e-15, "{text}");
            assert_eq!(Rate::parse(&rate.to_string()), Some(rate));
        }
        for text in
            ["2", "per month", "-1 per day", "2 per 0 days", "2 a b per day", "2 per fortnight"]
        {
            assert_eq!(Rate::parse(text), None, "{text}");
        }
    }
}
