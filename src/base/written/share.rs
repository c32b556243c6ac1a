//! Exact fractions: `"25%"`, `0.25` and `"2/3"` all keep their exact value. A [`Ratio`] is written
//! as a share of a whole, 0 to 1.

use super::scalar::{Parsed, ScalarVisitor};
use crate::units::{Ratio, gcd};
use serde::de::{Deserialize, Deserializer, Error, Unexpected};
use serde::ser::{Serialize, Serializer};
use std::fmt;

/// A factor of at least 0 that may exceed 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Factor(pub Ratio);

impl Ratio {
    /// A share of whole percents, for defaults.
    pub const fn percent(percent: u64) -> Ratio {
        let divisor = gcd(percent, 100);
        Ratio { num: percent / divisor, den: 100 / divisor }
    }

    /// Returns the fraction with a denominator up to 10 that a decimal share was rounded from.
    /// Thirds and sixths match whether rounded down or up: `2/3` for both `66.7%` and `66.6%`.
    /// `None` if there is no such fraction, or the share is one itself.
    pub fn rounded_from(self) -> Option<Ratio> {
        let [found, parts] = [self.num, self.den].map(u128::from);
        // Whole percents have two places.
        let unit = (2..=18)
            .map(|places| 10_u128.pow(places))
            .find(|unit| unit.is_multiple_of(parts))
            .filter(|_| parts > 10)?;
        let is_rounded = |&(num, den): &(u128, u128)| {
            let written = found * (unit / parts);
            let cut = unit * num / den;
            let is_endless = den.is_multiple_of(3) && den < 9 && !num.is_multiple_of(3);
            written == (2 * unit * num + den) / (2 * den)
                || is_endless && (cut..=cut + 1).contains(&written)
        };
        let near = |den: u128| (0..=1).map(move |more| (found * den / parts + more, den));
        let (num, den) = (2..=10).flat_map(near).find(is_rounded)?;
        Ratio::new(u64::try_from(num).ok()?, u64::try_from(den).ok()?)
    }
}

/// Returns advice on how to write a refused share.
fn share_hint(found: &str) -> String {
    match found.parse::<f64>() {
        Ok(percent) if percent > 1.0 && percent <= 100.0 => {
            let share = ratio_of(found)
                .and_then(|ratio| Ratio::new(ratio.num, ratio.den.checked_mul(100)?));
            let exact = share.and_then(Ratio::rounded_from).filter(|_| found.contains('.'));
            if let Some(Ratio { num, den }) = exact {
                return format!(
                    "shares are fractions; {percent} percent stands for `\"{num}/{den}\"`, which is exact"
                );
            }
            let share = share.map_or(percent / 100.0, Ratio::value);
            format!("shares are fractions; {percent} percent is `{share}`")
        }
        _ if found.starts_with('>') => {
            "only a fixed threshold, such as a quorum, can be strict: remove the `>`".into()
        }
        _ => "write a share as `0.25`, `\"25%\"` or `\"2/3\"`".into(),
    }
}

/// What a message says was expected of a share.
pub(super) const EXPECTED_SHARE: &str = "a share between 0 and 1";
const EXPECTED_FACTOR: &str = "a number of at least 0";

/// Parses a number or a string as an exact fraction, and refuses it unless `accept` takes it.
fn parse_fraction<T>(
    found: Unexpected,
    expected: &str,
    accept: fn(Ratio) -> Option<T>,
    hint: fn(&str) -> String,
) -> Parsed<T> {
    let (text, quote) = match found {
        Unexpected::Signed(number) => (number.to_string(), ""),
        Unexpected::Float(number) => (number.to_string(), ""),
        Unexpected::Str(text) => (text.to_owned(), "`"),
        _ => return None,
    };
    let refused = || {
        Error::custom(format!("expected {expected}, found {quote}{text}{quote}\n{}", hint(&text)))
    };
    Some(ratio_of(&text).and_then(accept).ok_or_else(refused))
}

/// Parses a share from 0 to 1.
pub(super) fn parse_share(found: Unexpected) -> Parsed<Ratio> {
    parse_fraction(
        found,
        EXPECTED_SHARE,
        |ratio| (ratio.num <= ratio.den).then_some(ratio),
        share_hint,
    )
}

fn parse_factor(found: Unexpected) -> Parsed<Factor> {
    let hint = |_: &str| "write a factor as `1.5`, `\"150%\"` or `\"3/2\"`".into();
    parse_fraction(found, EXPECTED_FACTOR, |ratio| Some(Factor(ratio)), hint)
}

/// Parses `25%`, `0.25`, `2/3` or `1` to its exact value.
pub fn ratio_of(text: &str) -> Option<Ratio> {
    if let Some(percent) = text.strip_suffix('%') {
        let percent = parse_decimal(percent.trim())?;
        return Ratio::new(percent.num, percent.den.checked_mul(100)?);
    }
    match text.split_once('/') {
        Some((num, den)) => Ratio::new(num.trim().parse().ok()?, den.trim().parse().ok()?),
        None => parse_decimal(text.trim()),
    }
}

/// Places after the point of a decimal number that count; a sampled share may have more.
const DECIMAL_PLACES: usize = 18;

/// The exact value of a decimal number of at least 0, to its 18th place after the point.
pub(super) fn parse_decimal(text: &str) -> Option<Ratio> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let digits = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty() || !digits(whole) || !digits(fraction) {
        return None;
    }
    let fraction = &fraction[..fraction.len().min(DECIMAL_PLACES)];
    let den = 10_u64.checked_pow(u32::try_from(fraction.len()).ok()?)?;
    Ratio::new(format!("{whole}{fraction}").parse().ok()?, den)
}

/// Formats a ratio as a decimal, if that is exact with at most `places` digits after the point.
fn exact_decimal(ratio: Ratio, places: u32) -> Option<String> {
    let scale = 10_u128.pow(places);
    let scaled = u128::from(ratio.num) * scale;
    let exact =
        scaled.is_multiple_of(u128::from(ratio.den)).then(|| scaled / u128::from(ratio.den))?;
    let width = places as usize;
    let fraction = format!("{:0>width$}", exact % scale);
    Some(
        format!("{}.{fraction}", exact / scale)
            .trim_end_matches('0')
            .trim_end_matches('.')
            .to_owned(),
    )
}

impl fmt::Display for Ratio {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        if let Some(share) = self.strictly_above() {
            return write!(out, "> {share}");
        }
        let Ratio { num, den } = *self;
        let percent = num
            .checked_mul(100)
            .and_then(|num| Ratio::new(num, den))
            .and_then(|ratio| exact_decimal(ratio, 4));
        let text = percent.map_or_else(|| format!("{num}/{den}"), |percent| format!("{percent}%"));
        out.write_str(&text)
    }
}

impl fmt::Display for Factor {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let Ratio { num, den } = self.0;
        out.write_str(&exact_decimal(self.0, 6).unwrap_or_else(|| format!("{num}/{den}")))
    }
}

macro_rules! as_text {
    ($($name:ident: $visitor:expr),*) => {$(
        impl<'de> Deserialize<'de> for $name {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                deserializer.deserialize_any($visitor)
            }
        }
        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.collect_str(self)
            }
        }
    )*};
}

as_text!(Ratio: ScalarVisitor(EXPECTED_SHARE, parse_share), Factor: ScalarVisitor(EXPECTED_FACTOR, parse_factor));

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rounded_percentage_leads_to_its_fraction() {
        for (found, way_out) in
            [("66.7", "`\"2/3\"`"), ("66.5", "`0.665`"), ("67", "`0.67`"), ("50.0", "`0.5`")]
        {
            let hint = share_hint(found);
            assert!(hint.contains(way_out), "{found}: {hint}");
        }
    }

    #[test]
    fn a_rounded_share_leads_to_its_fraction_if_it_is_none_itself() {
        for (text, fraction) in [
            ("33.33%", Some((1, 3))),
            ("83.3%", Some((5, 6))),
            ("66.7%", Some((2, 3))),
            ("0.67", Some((2, 3))),
            ("66.6%", Some((2, 3))),
            ("34%", Some((1, 3))),
            ("33.4%", Some((1, 3))),
            ("1%", None),
            ("66.5%", None),
            ("66.8%", None),
            ("14.3%", Some((1, 7))),
            ("14.2%", None),
            ("56%", Some((5, 9))),
            ("55%", None),
            ("51%", None),
            ("70%", None),
            ("12.5%", None),
            ("2/3", None),
            ("0", None),
            ("99.9%", None),
        ] {
            let share = ratio_of(text).expect(text);

            assert_eq!(
                share.rounded_from().map(|Ratio { num, den }| (num, den)),
                fraction,
                "{text}"
            );
        }
    }

    #[test]
    fn a_share_is_read_exactly_and_written_as_people_do() {
        let rows = [
            ("25%", 1, 4, "25%"),
            ("0.1", 1, 10, "10%"),
            ("2/3", 2, 3, "2/3"),
            ("33.5%", 67, 200, "33.5%"),
            ("1", 1, 1, "100%"),
            ("0", 0, 1, "0%"),
        ];
        for (text, num, den, written) in rows {
            let ratio = ratio_of(text).expect(text);
            assert_eq!(ratio, Ratio { num, den }, "{text}");
            assert_eq!(ratio.to_string(), written);
            assert_eq!(ratio_of(written), Some(ratio));
        }
        let sampled = ratio_of("0.00046147194505424816").expect("a sampled share");
        assert_eq!(sampled, ratio_of("0.000461471945054248").expect("its first 18 places"));
        for text in ["", "-1", "a", "1/0", "%", "1e3", ".5"] {
            assert_eq!(ratio_of(text), None, "{text}");
        }
    }
}
