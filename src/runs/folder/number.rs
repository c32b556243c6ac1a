//! Formats numbers for files: the shortest text that round-trips, and empty for a missing value.

use std::fmt::Write;

/// Formats a number as a table cell that reads back exactly; empty for `None`.
pub fn cell(value: Option<f64>) -> String {
    let mut text = String::new();
    push_cell(value, &mut text);
    text
}

/// Appends a number to `row` as a table cell, or nothing for `None`.
///
/// It is the shortest decimal that reads back as the same number, with an exponent where there
/// would be many zeros.
pub(crate) fn push_cell(value: Option<f64>, row: &mut String) {
    // Whole numbers up to here are exact, and their digits those of an integer, which is written
    // faster.
    const MAX_EXACT_INTEGER: f64 = 1e15;
    // There is one zero: a sign on it says how it was computed, not what it is.
    let Some(value) = value.map(|value| value + 0.0) else { return };
    let size = value.abs();
    let written = if size < MAX_EXACT_INTEGER && value.trunc().to_bits() == value.to_bits() {
        write!(row, "{}", value as i64)
    } else if (1e-5..1e16).contains(&size) {
        write!(row, "{value}")
    } else {
        write!(row, "{value:e}")
    };
    written.expect("memory takes it");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_reads_back_as_itself() {
        for value in [
            0.1 + 0.2,
            1.0 / 3.0,
            1e300,
            1e-300,
            5e-324,
            -17.25,
            f64::MAX,
            1e16,
            1e-5,
            12_345_678.9,
        ] {
            assert_eq!(
                cell(Some(value)).parse::<f64>().map(f64::to_bits),
                Ok(value.to_bits()),
                "{value}"
            );
        }
    }

    #[test]
    fn cells_are_short_and_absent_is_empty() {
        for (value, text) in [
            (None, ""),
            (Some(0.0), "0"),
            (Some(-0.0), "0"),
            (Some(3.0), "3"),
            (Some(-12.0), "-12"),
            (Some(999_999_999_999_999.0), "999999999999999"),
            (Some(4_000_000_000_000_000.5), "4000000000000000.5"),
            (Some(0.25), "0.25"),
            (Some(1e-7), "1e-7"),
            (Some(2e20), "2e20"),
        ] {
            assert_eq!(cell(value), text);
        }
    }
}
