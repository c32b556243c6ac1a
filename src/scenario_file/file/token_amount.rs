//! A member's token holding: an exact number of any length.
//!
//! Registers of tokens count in the smallest unit, often the 10^18th part of one, which no float
//! and no integer of the file format holds. Such a number is written as a text.

use crate::ambiguous_numbers::{has_two_meanings, unambiguous_form};
use num_bigint::BigUint;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::{Deserialize, Deserializer, Error, Visitor};
use serde::ser::{Serialize, Serializer};
use std::borrow::Cow;
use std::fmt;

/// An exact non-negative decimal number of tokens, stored as its digits and its number of decimal
/// places.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TokenAmount {
    digits: BigUint,
    places: u32,
}

impl TokenAmount {
    /// What an error message says was expected in place of an invalid amount.
    pub const EXPECTED: &'static str = "a number of at least 0";

    /// The most digits that an amount may have.
    const MAX_DIGITS: usize = 60;

    /// Parses digits with an optional decimal point and underscores; `None` for anything else, or
    /// too many digits.
    pub fn parse(text: &str) -> Option<TokenAmount> {
        let text = text.replace('_', "");
        let (whole, fraction) = text.split_once('.').unwrap_or((&text, ""));
        let fraction = fraction.trim_end_matches('0');
        let digits = [whole, fraction].concat();
        let sound = !whole.is_empty()
            && digits.len() <= TokenAmount::MAX_DIGITS
            && digits.bytes().all(|byte| byte.is_ascii_digit());
        let digits = sound.then(|| digits.parse().ok()).flatten()?;
        Some(TokenAmount { digits, places: u32::try_from(fraction.len()).ok()? })
    }

    /// Returns the amount times 10 to the power of `places`, rounded down.
    pub fn in_parts(&self, places: u32) -> BigUint {
        let ten = BigUint::from(10_u8);
        match places.checked_sub(self.places) {
            Some(more) => &self.digits * ten.pow(more),
            None => &self.digits / ten.pow(self.places - places),
        }
    }

    /// Creates the amount `digits` divided by 10 to the power of `places`; the inverse of
    /// [`TokenAmount::in_parts`].
    pub fn from_parts(mut digits: BigUint, mut places: u32) -> TokenAmount {
        while places > 0 && &digits % 10_u8 == BigUint::ZERO {
            (digits, places) = (digits / 10_u8, places - 1);
        }
        TokenAmount { digits, places }
    }

    /// Returns the exact sum; `None` if it has too many digits.
    pub fn checked_add(&self, other: &TokenAmount) -> Option<TokenAmount> {
        let places = self.places.max(other.places);
        let sum = TokenAmount::from_parts(self.in_parts(places) + other.in_parts(places), places);
        TokenAmount::parse(&sum.to_string())
    }

    /// Returns the number of decimal places.
    pub fn places(&self) -> u32 {
        self.places
    }

    /// Returns whether the amount is a whole number.
    pub fn is_whole(&self) -> bool {
        self.places == 0
    }
}

impl fmt::Display for TokenAmount {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let places = self.places as usize;
        let text = format!("{:0>width$}", self.digits.to_string(), width = places + 1);
        let (whole, fraction) = text.split_at(text.len() - places);
        write!(out, "{whole}{}{fraction}", if places == 0 { "" } else { "." })
    }
}

fn parse_amount<E: Error>(text: &str) -> Result<TokenAmount, E> {
    TokenAmount::parse(text)
        .ok_or_else(|| E::custom(format!("expected {}, found {text}", TokenAmount::EXPECTED)))
}

impl<'de> Deserialize<'de> for TokenAmount {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct TokenAmountVisitor;
        impl Visitor<'_> for TokenAmountVisitor {
            type Value = TokenAmount;

            fn expecting(&self, out: &mut fmt::Formatter) -> fmt::Result {
                out.write_str(TokenAmount::EXPECTED)
            }

            fn visit_i64<E: Error>(self, number: i64) -> Result<TokenAmount, E> {
                parse_amount(&number.to_string())
            }

            fn visit_u64<E: Error>(self, number: u64) -> Result<TokenAmount, E> {
                parse_amount(&number.to_string())
            }

            /// Refuses the number, because TOML integers end at 64 bits.
            fn visit_i128<E: Error>(self, number: i128) -> Result<TokenAmount, E> {
                let hint = format!("write so long a number as a text: `\"{number}\"`");
                Err(E::custom(format!(
                    "expected a number of at most 18 digits, found {number}\n{hint}"
                )))
            }

            fn visit_f64<E: Error>(self, number: f64) -> Result<TokenAmount, E> {
                parse_amount(&number.to_string())
            }

            fn visit_str<E: Error>(self, text: &str) -> Result<TokenAmount, E> {
                match unambiguous_form(text) {
                    Some(hint) if has_two_meanings(text) || TokenAmount::parse(text).is_none() => {
                        Err(E::custom(format!(
                            "expected {}, found `{text}`\n{hint}",
                            TokenAmount::EXPECTED
                        )))
                    }
                    _ => parse_amount(text),
                }
            }
        }

        deserializer.deserialize_any(TokenAmountVisitor)
    }
}

impl Serialize for TokenAmount {
    /// Serialises the amount as a number if TOML holds it exactly, and otherwise as a string.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let text = self.to_string();
        if let Ok(whole) = text.parse() {
            return serializer.serialize_i64(whole);
        }
        match text.parse::<f64>() {
            Ok(number) if !self.is_whole() && number.to_string() == text => {
                serializer.serialize_f64(number)
            }
            _ => serializer.serialize_str(&text),
        }
    }
}

impl JsonSchema for TokenAmount {
    fn inline_schema() -> bool {
        true
    }
    fn schema_name() -> Cow<'static, str> {
        "Held".into()
    }
    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({ "oneOf": [{ "type": "number", "minimum": 0 }, { "type": "string", "pattern": "^[0-9_]+(\\.[0-9]*)?$" }] })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_holding_keeps_every_digit() {
        for (text, kept, millionths) in [
            ("30", "30", "30000000"),
            ("0.50", "0.5", "500000"),
            ("0.0000019", "0.0000019", "1"),
            ("1_000", "1000", "1000000000"),
            (
                "3500000000000000000000000000",
                "3500000000000000000000000000",
                "3500000000000000000000000000000000",
            ),
        ] {
            let held = TokenAmount::parse(text).expect("it is a number");
            assert_eq!(
                (held.to_string().as_str(), held.in_parts(6).to_string().as_str()),
                (kept, millionths),
                "{text}"
            );
        }
        for text in ["", "-1", "x", ".5", "1e5", &"9".repeat(61)] {
            assert_eq!(TokenAmount::parse(text), None, "{text}");
        }
    }
}
