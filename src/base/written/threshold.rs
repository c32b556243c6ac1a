//! Thresholds: shares that must be reached (`"50%"`) or exceeded (`"> 50%"`).
//!
//! A strict threshold is an ordinary [`Ratio`]: the smallest fraction of 64-bit integers above the
//! share, its successor in the Farey sequence. No tally lies between the two, so reaching the
//! successor is exactly exceeding the share, and rules need no second comparison.
//!
//! # Source
//! Bylaws commonly require "a majority of the members" as a quorum, which is six of ten. Cosmos and
//! Aragon compare strictly too.

use super::scalar::{Parsed, ScalarVisitor};
use super::share::{EXPECTED_SHARE, parse_share, ratio_of};
use crate::units::Ratio;
use serde::de::{Deserializer, Error, Unexpected};

/// The largest denominator of a share that can be made strict. Every successor has a larger one.
const MAX_DENOMINATOR: u64 = u64::MAX / 2;

impl Ratio {
    /// Returns the threshold that is reached exactly when this share, in lowest terms, is exceeded;
    /// `None` unless it is below 1.
    ///
    /// ```
    /// let more_than_half = folkmoot_base::units::Ratio::HALF.strict().unwrap();
    /// assert!(more_than_half.is_reached_by(6, 10) && !more_than_half.is_reached_by(5, 10));
    /// ```
    pub fn strict(self) -> Option<Ratio> {
        if self.num >= self.den || self.den > MAX_DENOMINATOR {
            return None;
        }
        // Neighbours p/q < a/b satisfy a q - b p = 1; the nearest one has the largest b.
        let least = self.den - modular_inverse(self.num, self.den)?;
        let den = least + (u64::MAX - least) / self.den * self.den;
        let num = (u128::from(den) * u128::from(self.num) + 1) / u128::from(self.den);
        Some(Ratio { num: u64::try_from(num).ok()?, den })
    }

    /// Returns the share that must be exceeded, if this is a [strict](Ratio::strict) threshold.
    pub fn strictly_above(self) -> Option<Ratio> {
        if self.den <= MAX_DENOMINATOR {
            return None;
        }
        let den = modular_inverse(self.num, self.den)?;
        let num = (u128::from(self.num) * u128::from(den) - 1) / u128::from(self.den);
        Some(Ratio { num: u64::try_from(num).ok()?, den })
            .filter(|share| share.strict() == Some(self))
    }
}

/// Returns the inverse of `number` modulo `modulus`, by the extended Euclidean algorithm.
fn modular_inverse(number: u64, modulus: u64) -> Option<u64> {
    let mut rests = [i128::from(modulus), i128::from(number)];
    let mut factors = [0, 1];
    while rests[1] != 0 {
        let times = rests[0] / rests[1];
        (rests, factors) = (
            [rests[1], rests[0] - times * rests[1]],
            [factors[1], factors[0] - times * factors[1]],
        );
    }
    u64::try_from(factors[0].rem_euclid(modulus.into())).ok().filter(|_| rests[0] == 1)
}

/// A threshold as a scenario writes it.
pub struct Threshold(());

impl Threshold {
    /// Reads a share to reach, or with `>` one to exceed. For serde's `deserialize_with`, of a
    /// `Ratio` or an `Option<Ratio>`.
    pub fn read<'de, D: Deserializer<'de>, T: From<Ratio>>(deserializer: D) -> Result<T, D::Error> {
        deserializer
            .deserialize_any(ScalarVisitor(EXPECTED_SHARE, |found| parse_threshold(found, false)))
            .map(T::from)
    }

    /// Reads the share of a key that is strict by its name, such as `above`. A `>` before it
    /// changes nothing.
    pub fn read_exceeded<'de, D: Deserializer<'de>, T: From<Ratio>>(
        deserializer: D,
    ) -> Result<T, D::Error> {
        deserializer
            .deserialize_any(ScalarVisitor(EXPECTED_SHARE, |found| parse_threshold(found, true)))
            .map(T::from)
    }
}

/// Parses a share with an optional `>` or `>=` before it.
fn parse_threshold(found: Unexpected, is_strict_key: bool) -> Parsed<Ratio> {
    let Unexpected::Str(text) = found else { return parse_share(found) };
    let share = |text: &str| parse_share(Unexpected::Str(text.trim()));
    let after =
        |sign: &str| text.trim().strip_prefix(sign).filter(|rest| ratio_of(rest.trim()).is_some());
    let wrong = |expected: &str, hint: &str| {
        Error::custom(format!("expected {expected}, found `{text}`\n{hint}"))
    };
    let strict = |share: Ratio| {
        share.strict().ok_or_else(|| wrong("a share that can be exceeded", "write `\"100%\"`"))
    };
    match (after(">=").or(after("≥")), after(">")) {
        (Some(_), _) if is_strict_key => {
            Some(Err(wrong("a share to exceed", "this key is strict: remove the `>=`")))
        }
        (Some(rest), _) => share(rest),
        (_, Some(rest)) if is_strict_key => share(rest),
        (_, Some(rest)) => Some(share(rest)?.and_then(strict)),
        (None, None) => share(text),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use serde::de::value::{Error, StrDeserializer};

    #[test]
    fn thresholds_are_written_back_as_they_are_read() {
        for (text, written) in [
            ("> 50%", Some("> 50%")),
            (">1/3", Some("> 1/3")),
            ("> 0", Some("> 0%")),
            (">= 0.25", Some("25%")),
            ("2/3", Some("2/3")),
            ("> 100%", None),
            ("< 50%", None),
            (">", None),
        ] {
            let read: Result<Ratio, Error> = Threshold::read(StrDeserializer::new(text));
            assert_eq!(read.ok().map(|share| share.to_string()).as_deref(), written, "{text}");
        }
        let exceeded =
            |text| Threshold::read_exceeded::<_, Ratio>(StrDeserializer::<Error>::new(text)).ok();
        assert_eq!(
            [exceeded("> 50%"), exceeded("50%"), exceeded(">= 50%")],
            [Some(Ratio::HALF), Some(Ratio::HALF), None]
        );
    }

    proptest! {
        #[test]
        fn reaching_a_strict_threshold_is_exceeding_its_share(
            den in prop_oneof![1..20_u64, 1..=MAX_DENOMINATOR], num: u64, whole in prop_oneof![1..100_u64, 1..=u64::MAX],
        ) {
            let share = Ratio::new(num % den, den).expect("the denominator is above 0");
            let strict = share.strict().expect("the share is below 1");
            prop_assert_eq!((strict.strictly_above(), share.strictly_above()), (Some(share), None));
            let tie = share.floor_of(whole);
            prop_assert_eq!(strict.ceil_of(whole), tie + 1);
            prop_assert!(!strict.is_reached_by(tie, whole) && strict.is_reached_by(tie + 1, whole));
        }
    }
}
