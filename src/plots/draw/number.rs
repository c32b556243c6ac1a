//! Formats numbers in plots. `Notation::PERCENT` prints shares as percentages.

use folkmoot_base::format;
use folkmoot_base::stats::Summary;

/// How a measured value is written.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Notation {
    /// The factor by which a value is multiplied for display.
    pub factor: f64,
    /// The number of decimals.
    pub places: usize,
    /// The unit after the number.
    pub suffix: &'static str,
}

impl Notation {
    /// The notation for a share, as a percentage.
    pub(crate) const PERCENT: Notation = Notation { factor: 100.0, places: 1, suffix: " %" };
    /// The notation for a duration in days.
    pub(crate) const DAYS: Notation = Notation { factor: 1.0, places: 1, suffix: " days" };
    /// The notation for a mean of counts.
    pub(crate) const COUNT: Notation = Notation { factor: 1.0, places: 2, suffix: "" };

    /// Formats a mean, followed by its interval in brackets if it has one.
    pub(crate) fn words(self, summary: &Summary) -> String {
        let shown = |value: f64| with_places(self.factor * value, self.places);
        let interval = summary
            .interval
            .map(|interval| format!(" ({} to {})", shown(interval.low), shown(interval.high)));
        format!("{}{}{}", shown(summary.mean), self.suffix, interval.unwrap_or_default())
    }
}

/// Gives a formatted number no-break spaces and a true minus sign.
pub(crate) fn typeset(number: &str) -> String {
    number.replace(' ', "\u{a0}").replace('-', "\u{2212}")
}

/// Formats a number for a plot with exactly `places` decimals.
pub(crate) fn with_places(value: f64, places: usize) -> String {
    typeset(&format::fixed(value, places))
}

/// Formats a share as every command does, without a line break in it.
pub(crate) fn percent(share: f64) -> String {
    typeset(&format::whole_percent(share))
}

/// Formats a duration: `1 day`, `3.5 days`.
pub(crate) fn days(days: f64) -> String {
    typeset(&format::with_noun(format::short(days), "day"))
}

/// Formats an amount of money, in major units, with about three significant digits.
pub(crate) fn amount(value: f64) -> String {
    if value.abs() >= 9.995e6 {
        return format!(
            "{}\u{a0}M",
            with_places(value / 1e6, if value.abs() < 9.995e7 { 1 } else { 0 })
        );
    }
    let mut round = 1.0;
    while value.abs() >= 1000.0 * round {
        round *= 10.0;
    }
    with_places((value / round).round() * round, 0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn thousands_stand_apart_and_zero_has_no_sign() {
        for (value, places, text) in [
            (0.0, 0, "0"),
            (-0.001, 2, "0.00"),
            (-0.25, 2, "\u{2212}0.25"),
            (999.0, 0, "999"),
            (1000.0, 0, "1\u{a0}000"),
            (1234567.25, 1, "1\u{a0}234\u{a0}567.2"),
        ] {
            assert_eq!(with_places(value, places), text);
        }
    }

    #[test]
    fn amounts_have_the_digits_that_help() {
        for (value, text) in [
            (0.0, "0"),
            (7.4, "7"),
            (998.0, "998"),
            (123_456.0, "123\u{a0}000"),
            (999_999.0, "1\u{a0}000\u{a0}000"),
            (12_345_678.0, "12.3\u{a0}M"),
            (234_567_890.0, "235\u{a0}M"),
        ] {
            assert_eq!(amount(value), text);
        }
    }
}
