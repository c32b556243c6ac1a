//! Rounds to two digits, so that drafted rules and plans read as if written by hand.

/// Rounds down to a whole number of which only the first two digits are not zero.
pub(crate) fn two_digits_down(number: u64) -> u64 {
    number - number % 10_u64.pow(number.max(10).ilog10() - 1)
}

/// Rounds up to a whole number of which only the first two digits are not zero.
pub(crate) fn two_digits_up(number: u64) -> u64 {
    number.checked_next_multiple_of(10_u64.pow(number.max(10).ilog10() - 1)).unwrap_or(number)
}

/// Rounds to the nearest whole number with at most two significant digits.
pub fn two_digits(number: f64) -> u64 {
    let unit = 10_u64.pow((number as u64).max(10).ilog10() - 1);
    ((number / unit as f64).round() as u64).saturating_mul(unit)
}
