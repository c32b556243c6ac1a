//! Formats the brief's numbers for lay readers, with only the digits that the runs support.

use folkmoot_base::format;
use folkmoot_base::units::DAYS_PER_CALENDAR_MONTH;
pub use folkmoot_runs::quantity::duration_words;
use folkmoot_runs::quantity::rounded_money;

/// Returns the largest power of ten that is at most `most`, and at least 1.
fn floor_power_of_ten(most: f64) -> f64 {
    std::iter::successors(Some(1.0), |power| Some(power * 10.0))
        .take_while(|&power| power <= most)
        .last()
        .unwrap_or(1.0)
}

/// Rounds an amount to the digits that its 95 % interval supports; `half` is half the width of the
/// interval.
pub fn round_to_interval(value: f64, half: f64) -> f64 {
    let step = floor_power_of_ten((2.0 * half).max(1.0));
    (value / step).round() * step
}

/// Formats an amount of money, rounded to what an interval of half-width `half` supports:
/// `€70 000`. A positive amount is never shown as 0.
pub fn money(sign: &str, value: f64, half: f64) -> String {
    let step = floor_power_of_ten((2.0 * half).max(1.0));
    let rounded = round_to_interval(value, half);
    let is_less = value > 0.0 && rounded == 0.0;
    let amount = rounded_money(sign, if is_less { step } else { rounded });
    if is_less { format!("under {amount}") } else { amount }
}

/// Formats a wait in days up to 100 days, and in months beyond.
pub fn format_wait(days: f64) -> String {
    if days <= 0.0 {
        return "the same day".to_owned();
    }
    let (number, what) =
        if days <= 100.0 { (days, "day") } else { (days / DAYS_PER_CALENDAR_MONTH, "month") };
    let number = if number < 0.95 { "under 1".to_owned() } else { format::fixed(number, 0) };
    format::with_noun(number, what)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_digit_is_shown_that_the_trials_do_not_support() {
        let shown =
            [(70_479.0, 2_450.0), (3_612.0, 420.0), (12.0, 300.0), (0.0, 0.0), (1_234_567.0, 10.0)];
        let shown = shown.map(|(value, half)| money("€", value, half));
        assert_eq!([1.3e9, 25e6].map(|sum| money("$", sum, 1e4)), ["$1.3 billion", "$25 million"]);
        assert_eq!(shown, ["€70 000", "€3 600", "under €100", "€0", "€1 234 570"]);
        assert_eq!(
            [0.4, 1.2, 11.0, 95.0, 125.0].map(format_wait),
            ["under 1 day", "1 day", "11 days", "95 days", "4 months"]
        );
        assert_eq!(
            [0.7, -1.2, 32.0, 36.0, 80.0, 730.0].map(duration_words),
            ["one day", "one day", "one month", "five weeks", "three months", "two years"]
        );
    }
}
