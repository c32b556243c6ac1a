//! A value as people write it (`3`, `25%`, `72 hours`, `1 per week`), as a number that can be
//! compared.

use folkmoot_base::format;
use folkmoot_base::units::{DAY_MS, DAYS_PER_MONTH, DAYS_PER_YEAR};
use folkmoot_base::written::{Length, Rate, ratio_of};
use std::collections::BTreeMap;

/// The unit of a parsed quantity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scale {
    /// A number without unit.
    Plain,
    /// A share, 0 to 1 where it is one of a whole.
    Share,
    /// Days.
    Days,
    /// Times a day.
    PerDay,
}

impl Scale {
    /// Returns the name of the unit in tables; empty for a plain number.
    pub fn word(self) -> &'static str {
        match self {
            Scale::Plain => "",
            Scale::Share => "share",
            Scale::Days => "days",
            Scale::PerDay => "per day",
        }
    }

    /// Returns the factor and the suffix with which numbers of this scale are displayed, if they
    /// were written as `texts`.
    pub fn shown<'t>(self, texts: impl Iterator<Item = &'t str>) -> (f64, &'static str) {
        match self {
            Scale::Plain => (1.0, ""),
            Scale::Share => (100.0, " %"),
            Scale::Days => (1.0, " days"),
            Scale::PerDay => period_of_rates(texts),
        }
    }
}

/// Returns the days and the suffix of the shortest calendar period that is no shorter than the
/// period of any of these rates, or else those of a year.
fn period_of_rates<'t>(texts: impl Iterator<Item = &'t str>) -> (f64, &'static str) {
    let periods = texts.filter_map(Rate::parse).map(|rate| rate.within.in_days());
    let longest = periods.fold(0.0, f64::max);

    [(1.0, " per day"), (7.0, " per week"), (DAYS_PER_MONTH, " per month")]
        .into_iter()
        .find(|(days, _)| longest <= *days)
        .unwrap_or((DAYS_PER_YEAR, " per year"))
}

/// Parses a number, share, length of time or rate; `None` for anything else. Lengths are in days,
/// and rates per day. A share such as `> 50%` counts as its bound.
pub fn quantity(text: &str) -> Option<(Scale, f64)> {
    let text = text.trim();
    let plain = text.replace('_', "").parse::<f64>().ok().filter(|number| number.is_finite());
    let share = || {
        let ratio = ratio_of(text.strip_prefix('>').map_or(text, str::trim))?;
        Some((Scale::Share, ratio.num as f64 / ratio.den as f64))
    };
    let length =
        || Length::parse(text).map(|length| (Scale::Days, length.0 as f64 / DAY_MS as f64));
    let rate = || Rate::parse(text).map(|rate| (Scale::PerDay, rate.per_day()));
    plain.map(|number| (Scale::Plain, number)).or_else(share).or_else(length).or_else(rate)
}

/// Parses a quantity and drops its unit. `true` is 1 and `false` is 0; any other word gives `None`.
pub fn number(text: &str) -> Option<f64> {
    match text {
        "false" => Some(0.0),
        "true" => Some(1.0),
        _ => quantity(text).map(|(_, number)| number),
    }
}

/// Formats a value for display: four digits of a fractional number, grouped thousands, and a table
/// of one key without its braces. Other text is unchanged. Result tables keep the exact value.
pub fn shown(text: &str) -> String {
    let inside = text
        .strip_prefix("{ ")
        .and_then(|text| text.strip_suffix(" }"))
        .and_then(|text| text.split_once(" = "));
    if let Some((key, value)) = inside.filter(|(_, value)| !value.contains(['=', '{', '[', ','])) {
        return format!("{key} {}", shown(value.trim_matches('"')));
    }

    let end = text
        .find(|letter: char| !letter.is_ascii_digit() && !"._-".contains(letter))
        .unwrap_or(text.len());
    let (digits, rest) = text.split_at(end);
    match digits.replace('_', "").parse::<f64>() {
        Ok(number) if number.is_finite() && !rest.starts_with(['e', 'E']) => {
            fmt_four_digits(number, digits.contains('.')) + rest
        }
        _ => text.to_owned(),
    }
}

/// Formats all values of an axis for display, or leaves all unchanged if two different values would
/// look alike.
pub fn all_shown(cells: &[&str]) -> Vec<String> {
    let texts: Vec<String> = cells.iter().map(|cell| shown(cell)).collect();
    let mut known: BTreeMap<&str, &str> = BTreeMap::new();
    let alike = texts
        .iter()
        .zip(cells)
        .any(|(text, cell)| *known.entry(text.as_str()).or_insert(*cell) != *cell);
    if alike { cells.iter().map(|cell| (*cell).to_owned()).collect() } else { texts }
}

fn fmt_four_digits(number: f64, has_decimals: bool) -> String {
    let mut places = 0;
    let mut unit = 1000.0;
    while has_decimals && places < 12 && number.abs() < unit && number.abs() > 0.0 {
        places += 1;
        unit /= 10.0;
    }
    format::trimmed(number, places).replace(' ', "\u{a0}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn people_read_few_digits_and_no_brackets() {
        for (text, expected) in [
            ("4.306499290256358%", "4.306%"),
            ("0.00012345678", "0.0001235"),
            ("12345.678 days", "12\u{a0}346 days"),
            ("1200000", "1\u{a0}200\u{a0}000"),
            ("10_000", "10\u{a0}000"),
            ("-20000", "-20\u{a0}000"),
            ("999", "999"),
            ("0.50", "0.5"),
            ("72 hours", "72 hours"),
            ("1 item per 560 days", "1 item per 560 days"),
            ("{ for = \"1%\" }", "for 1%"),
            ("{ from = 1, to = 3 }", "{ from = 1, to = 3 }"),
            ("1e-9", "1e-9"),
            ("none", "none"),
            ("2026-01-02", "2026-01-02"),
            ("", ""),
        ] {
            assert_eq!(shown(text), expected, "{text}");
        }

        assert_eq!(all_shown(&["1.00001", "2", "1.00001"]), ["1", "2", "1"]);
        assert_eq!(
            all_shown(&["1.00001", "1.00002"]),
            ["1.00001", "1.00002"],
            "alike when shortened"
        );
    }

    #[test]
    fn rates_are_shown_by_the_period_in_which_they_were_written() {
        for (texts, expected) in [
            (["1 per day", "3 per 12 hours"], (1.0, " per day")),
            (["1 per week", "2 items per 7 days"], (7.0, " per week")),
            (["1.5 per month", "6 per 30 days"], (30.0, " per month")),
            (["1 per week", "1 per 31 days"], (365.0, " per year")),
            (["1 per 5 years", "2 per year"], (365.0, " per year")),
        ] {
            assert_eq!(Scale::PerDay.shown(texts.into_iter()), expected, "{texts:?}");
        }
    }

    #[test]
    fn yes_and_no_are_numbers_too() {
        for (text, expected) in [
            ("true", Some(1.0)),
            ("false", Some(0.0)),
            ("36 hours", Some(1.5)),
            ("own_uncommitted", None),
        ] {
            assert_eq!(number(text), expected, "{text}");
        }
    }

    #[test]
    fn values_become_numbers_of_their_scale() {
        for (text, expected) in [
            ("3", Some((Scale::Plain, 3.0))),
            ("10_000", Some((Scale::Plain, 10_000.0))),
            ("25%", Some((Scale::Share, 0.25))),
            ("36 hours", Some((Scale::Days, 1.5))),
            ("1 item per 4 days", Some((Scale::PerDay, 0.25))),
            ("none", None),
            ("nan", None),
            ("{ for = \"1%\" }", None),
            ("", None),
        ] {
            assert_eq!(quantity(text), expected, "{text}");
        }
    }
}
