//! Numbers as a file writes them: integer or float alike, up to [`MOST`], each kind with its range.
//!
//! A whole number is written back without a decimal point, so that `700_000` does not come back as
//! `700000.0`.

use super::scalar::ScalarVisitor;
use crate::random::MOST;
use crate::units::{Money, Weight};
use serde::de::{Deserialize, Deserializer, Error, Unexpected, Visitor};
use serde::ser::{Serialize, Serializer};
use std::fmt;

macro_rules! numbers {
    ($($(#[$doc:meta])* $name:ident, $expected:literal, $holds:expr;)*) => {$(
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq)]
        pub struct $name(pub f64);

        impl $name {
            /// The number, if it lies in the range.
            pub fn new(number: f64) -> Option<$name> {
                let holds: fn(f64) -> bool = $holds;
                (number.abs() <= MOST && holds(number)).then_some($name(number))
            }
        }

        impl<'de> Deserialize<'de> for $name {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                let number = deserializer.deserialize_any(AnyNumber($expected))?;
                $name::new(number).ok_or_else(|| outside(number, $expected))
            }
        }

        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                write_number(self.0, serializer)
            }
        }
    )*};
}

numbers! {
    /// Any finite number.
    Number, "a number", |_| true;
    /// A number of at least 0.
    NonNegative, "a number of at least 0", |number| number >= 0.0;
    /// A number above 0.
    Positive, "a number above 0", |number| number > 0.0;
}

/// Returns the error for a number outside its range.
pub fn outside<E: Error>(number: f64, expected: &str) -> E {
    if number.abs() > MOST {
        return E::custom(format!(
            "expected a number up to 10^15, found {number:e}\nwrite it in larger units"
        ));
    }
    E::custom(format!("expected {expected}, found {number}"))
}

impl Money {
    /// Returns whether the amount is zero, so that serialisation can omit it.
    pub fn is_zero(&self) -> bool {
        *self == Money(0)
    }
}

/// Money is written in major units with at most two decimals, weight in votes with at most six.
macro_rules! fixed_point {
    ($($unit:ident, $decimals:literal, $whole:expr, $expected:literal;)*) => {$(
        impl<'de> Deserialize<'de> for $unit {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                let number = deserializer.deserialize_any(AnyNumber($expected))?;
                let parts = to_scaled_integer(number, $decimals);
                parts.map($unit).ok_or_else(|| D::Error::custom(format!("expected {}, found {number}", $expected)))
            }
        }

        impl Serialize for $unit {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                write_number(self.0 as f64 / $whole as f64, serializer)
            }
        }
    )*};
}

fixed_point! {
    Money, 2, Money::MAJOR, "an amount of money with at most two decimals";
    Weight, 6, Weight::ONE.0, "a number of votes with at most six decimals";
}

/// The root of all randomness: an integer, or a string where an integer of the file format is too
/// small.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Seed(pub u64);

impl<'de> Deserialize<'de> for Seed {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        const EXPECTED_SEED: &str = "a seed between 0 and 18446744073709551615";
        deserializer.deserialize_any(ScalarVisitor(EXPECTED_SEED, |found| {
            let seed = match found {
                Unexpected::Signed(seed) => u64::try_from(seed).map_err(|_| seed.to_string()),
                Unexpected::Unsigned(seed) => Ok(seed),
                Unexpected::Str(seed) => seed.parse().map_err(|_| format!("`{seed}`")),
                _ => return None,
            };
            Some(
                seed.map(Seed).map_err(|found| {
                    Error::custom(format!("expected {EXPECTED_SEED}, found {found}"))
                }),
            )
        }))
    }
}

impl Serialize for Seed {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match i64::try_from(self.0) {
            Ok(seed) => serializer.serialize_i64(seed),
            Err(_) => serializer.serialize_str(&self.0.to_string()),
        }
    }
}

/// Reads an integer or a float; anything else is refused with the given words.
pub struct AnyNumber(pub &'static str);

impl Visitor<'_> for AnyNumber {
    type Value = f64;
    fn expecting(&self, out: &mut fmt::Formatter) -> fmt::Result {
        out.write_str(self.0)
    }
    fn visit_i64<E: Error>(self, number: i64) -> Result<f64, E> {
        Ok(number as f64)
    }
    fn visit_u64<E: Error>(self, number: u64) -> Result<f64, E> {
        Ok(number as f64)
    }
    fn visit_f64<E: Error>(self, number: f64) -> Result<f64, E> {
        Ok(number)
    }
}

/// Integers up to here are exact as floats.
const MAX_EXACT_INTEGER: f64 = 9_007_199_254_740_992.0;

/// Writes a whole number as an integer, any other as a float.
pub fn write_number<S: Serializer>(number: f64, serializer: S) -> Result<S::Ok, S::Error> {
    if number.trunc().total_cmp(&number).is_eq() && number.abs() < MAX_EXACT_INTEGER {
        serializer.serialize_i64(number as i64)
    } else {
        serializer.serialize_f64(number)
    }
}

/// `number * 10^decimals` if that is a whole number of at least 0, judged by the digits that a
/// person would write.
fn to_scaled_integer(number: f64, decimals: usize) -> Option<u64> {
    let text = format!("{number}");
    let (whole, fraction) = text.split_once('.').unwrap_or((&text, ""));
    (fraction.len() <= decimals)
        .then(|| format!("{whole}{fraction:0<decimals$}").parse().ok())
        .flatten()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_number_is_beyond_what_an_organisation_has() {
        for (number, holds) in
            [(1e15, true), (-1e15, true), (1.1e15, false), (1e308, false), (f64::NAN, false)]
        {
            assert_eq!(Number::new(number).is_some(), holds, "{number:e}");
        }
    }

    #[test]
    fn money_keeps_two_decimals_and_refuses_a_third() {
        let rows = [
            (0.0, Some(0)),
            (0.29, Some(29)),
            (2_000.0, Some(200_000)),
            (0.125, None),
            (-1.0, None),
            (f64::NAN, None),
        ];
        for (major, hundredths) in rows {
            assert_eq!(to_scaled_integer(major, 2), hundredths, "{major}");
        }
    }
}
