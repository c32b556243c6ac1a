//! Parses a test vector's numbers exactly: `3/11`, `0.334`, `1e-3`, `7`, and tokens with eighteen
//! decimals.

use folkmoot_base::units::Ratio;
use serde_json::{Value, json};

/// A signed fraction in lowest terms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Signed {
    /// Whether the number is below zero.
    pub negative: bool,
    /// The numerator of the absolute value.
    pub num: u128,
    /// Denominator, never zero.
    pub den: u128,
}

impl Signed {
    /// Returns the absolute value as a ratio; `None` if it does not fit into 64 bits.
    pub(crate) fn ratio(self) -> Option<Ratio> {
        Some(Ratio { num: u64::try_from(self.num).ok()?, den: u64::try_from(self.den).ok()? })
    }

    /// Converts the fraction to a float.
    pub(crate) fn value(self) -> f64 {
        let size = self.num as f64 / self.den as f64;
        if self.negative { -size } else { size }
    }
}

/// Converts a token amount to JSON: a number if it fits into 64 bits, otherwise a string.
pub(crate) fn long(tokens: u128) -> Value {
    u64::try_from(tokens).map_or_else(|_| json!(tokens.to_string()), |tokens| json!(tokens))
}

/// Converts a gain or loss of tokens to JSON: a number if it fits into 64 bits, otherwise a string.
pub(crate) fn gain(tokens: i128) -> Value {
    i64::try_from(tokens).map_or_else(|_| json!(tokens.to_string()), |tokens| json!(tokens))
}

/// Puts quotes around every integer of more than 18 digits, because the JSON parser keeps only
/// 64-bit integers exact. The quoted integers are still read as numbers later.
///
/// * `text`: valid JSON.
pub(crate) fn keep_long_numbers(text: &str) -> String {
    /// The number of decimal digits that always fit into 64 bits.
    const MAX_SAFE_DIGITS: usize = 18;
    let is_number = |letter: char| letter.is_ascii_digit() || "+-.eE".contains(letter);

    let mut kept = String::with_capacity(text.len());
    let mut in_string = false;
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let length = match first {
            '\\' => 1 + rest[1..].chars().next().map_or(0, char::len_utf8),
            digit if !in_string && is_number(digit) => {
                rest.find(|letter| !is_number(letter)).unwrap_or(rest.len())
            }
            other => other.len_utf8(),
        };
        in_string ^= first == '"';
        let (piece, after) = rest.split_at(length);
        let digits = piece.trim_start_matches('-');
        let is_long = !in_string
            && digits.len() > MAX_SAFE_DIGITS
            && digits.bytes().all(|byte| byte.is_ascii_digit());
        let quote = if is_long { "\"" } else { "" };
        kept.extend([quote, piece, quote]);
        rest = after;
    }

    kept
}

/// Parses an integer, a decimal, or a fraction of two such numbers. Returns `None` for other text,
/// and if the number does not fit into 128 bits.
pub(crate) fn signed(text: &str) -> Option<Signed> {
    let (negative, text) = text.strip_prefix('-').map_or((false, text), |rest| (true, rest));
    let (above, below) = match text.split_once('/') {
        Some((num, den)) => (parse_decimal(num)?, parse_decimal(den)?),
        None => (parse_decimal(text)?, (1, 1)),
    };
    let (num, den) = lowest_terms(above.0.checked_mul(below.1)?, above.1.checked_mul(below.0)?)?;
    Some(Signed { negative: negative && num > 0, num, den })
}

/// Reduces `num / den` to lowest terms; `None` if `den` is zero.
fn lowest_terms(num: u128, den: u128) -> Option<(u128, u128)> {
    let mut a = den;
    let mut b = num;
    while b > 0 {
        (a, b) = (b, a % b);
    }
    (den > 0).then(|| (num / a, den / a))
}

/// Parses digits with an optional point and exponent into a numerator and a denominator.
fn parse_decimal(text: &str) -> Option<(u128, u128)> {
    let (digits, exponent) = match text.split_once(['e', 'E']) {
        Some((digits, exponent)) => (digits, exponent.parse::<i32>().ok()?),
        None => (text, 0),
    };
    let (whole, part) = digits.split_once('.').unwrap_or((digits, ""));
    let all = format!("{whole}{part}");
    if whole.is_empty() || !all.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let shift = exponent.checked_sub(i32::try_from(part.len()).ok()?)?;
    let power = 10_u128.checked_pow(shift.unsigned_abs())?;
    let digits: u128 = all.parse().ok()?;
    if shift >= 0 { Some((digits.checked_mul(power)?, 1)) } else { lowest_terms(digits, power) }
}

/// Returns the exact value of a JSON number, or of a number or fraction in a string.
pub(crate) fn signed_from_json(value: &Value) -> Option<Signed> {
    value.as_str().map_or_else(|| signed(&value.as_number()?.to_string()), signed)
}

/// Returns a JSON number, or a number or fraction in a string, as a float.
pub(crate) fn float_from_json(value: &Value) -> Option<f64> {
    value.as_f64().or_else(|| signed(value.as_str()?).map(Signed::value))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_read_as_written() {
        for (text, num, den) in [
            ("7", 7, 1),
            ("0.334", 167, 500),
            ("3/11", 3, 11),
            ("10/50", 1, 5),
            ("1e-3", 1, 1_000),
            ("2.5e2", 250, 1),
            ("0", 0, 1),
            ("1000000000000000000000001", 1_000_000_000_000_000_000_000_001, 1),
        ] {
            assert_eq!(signed(text), Some(Signed { negative: false, num, den }), "{text}");
        }
        assert_eq!(signed("-1/2"), Some(Signed { negative: true, num: 1, den: 2 }));
        for text in
            ["", "a", "1/0", "1.2.3", ".5", "1/", "0x1", "9999999999999999999999999999999999999999"]
        {
            assert_eq!(signed(text), None, "{text}");
        }
    }

    #[test]
    fn long_numbers_are_kept_and_strings_are_left_alone() {
        let text = r#"{"1234567890123456789012": [-1234567890123456789012, 1234567890123456789, 12], "a\"1234567890123456789012": 1.5e300}"#;
        let kept = r#"{"1234567890123456789012": ["-1234567890123456789012", "1234567890123456789", 12], "a\"1234567890123456789012": 1.5e300}"#;
        assert_eq!(keep_long_numbers(text), kept);
        assert_eq!(
            [long(7), long(u128::MAX), gain(-7)],
            [json!(7), json!(u128::MAX.to_string()), json!(-7)]
        );
    }

    #[test]
    fn a_share_has_64_bits() {
        let ratio = |text: &str| signed(text).and_then(Signed::ratio);
        assert_eq!(ratio("2/4"), Some(Ratio::HALF));
        assert_eq!(ratio("99999999999999999999"), None);
    }
}
