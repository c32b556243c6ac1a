//! Reads shares as people and spreadsheets write them.

use super::values::read_count;
use folkmoot_base::format;

/// The denominators up to twelve whose fractions no percentage gives exactly.
const RECURRING: [u32; 6] = [3, 6, 7, 9, 11, 12];

/// The tolerance within which a decimal is read as a fraction. A stated `66.67 %` is further than
/// this from two thirds.
const MAX_ROUNDING: f64 = 5e-6;

pub(super) struct Share {
    pub value: f64,
    pub toml: String,
}

/// Parses a share such as `2/3`, `two thirds`, `4 of 6`, `10 %` or `0.1`. Returns `None` unless the
/// text is a share from 0 to 1.
pub(super) fn read_share(text: &str) -> Option<Share> {
    let fraction = read_seats_of(text);
    let text = fraction.as_deref().unwrap_or(text);
    let text = match text.trim_start_matches("a ").replace('-', " ").as_str() {
        "half" | "\u{bd}" => "50%".to_owned(),
        "third" | "one third" | "\u{2153}" => "1/3".to_owned(),
        "quarter" | "one quarter" | "\u{bc}" => "25%".to_owned(),
        "two thirds" | "\u{2154}" => "2/3".to_owned(),
        "three quarters" | "\u{be}" => "3/4".to_owned(),
        _ => text.replace(" out of ", "/").replace(' ', "").replace(',', "."),
    };

    let share = if let Some((above, below)) = text.split_once('/') {
        let value = f64::from(above.parse::<u32>().ok()?) / f64::from(below.parse::<u32>().ok()?);
        Share { value, toml: text.clone() }
    } else {
        let value = match text.strip_suffix('%') {
            Some(percent) => percent.parse::<f64>().ok()? / 100.0,
            None => text.parse().ok()?,
        };
        Share { value, toml: decimal_as_toml(value) }
    };
    (0.0..=1.0).contains(&share.value).then_some(share)
}

pub(super) fn share_in_words(toml: &str) -> String {
    match toml {
        "1/3" => "a third".to_owned(),
        "2/3" => "two thirds".to_owned(),
        "3/4" => "three quarters".to_owned(),
        // A spreadsheet would make a date of a bare fraction.
        _ => toml.replace('%', " %").replace('/', " out of "),
    }
}

/// Converts a count of seats, such as `4 of 6` or `four of six`, to a fraction such as `4/6`.
/// Returns `None` for any other text.
pub(super) fn read_seats_of(text: &str) -> Option<String> {
    let (some, all) = text.split_once(" of ")?;
    Some(format!("{}/{}", read_count(some)?, read_count(all.trim_start_matches("the "))?))
}

/// Formats a share as a percentage, or as a fraction such as `2/3` if it is a recurring decimal
/// with a denominator up to twelve, as spreadsheets produce. Rounded up to 66.67 %, two thirds
/// would need five of six votes.
fn decimal_as_toml(value: f64) -> String {
    let is_near = |n_parts: f64| (value - (value * n_parts).round() / n_parts).abs() < MAX_ROUNDING;
    match RECURRING.into_iter().map(f64::from).find(|below| is_near(*below)) {
        Some(below) if !is_near(100.0) => format!("{}/{below}", (value * below).round()),
        _ => format!("{}%", format::plain(100.0 * value, 2)),
    }
}
