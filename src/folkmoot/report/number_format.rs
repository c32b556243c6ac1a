//! Formats metric values with their units, and aligns tables. The digits come from
//! [`folkmoot_base::format`].

pub(crate) use folkmoot_base::format::distinct;

use folkmoot_base::stats::RankedSetting;
use folkmoot_base::{format, text};
use folkmoot_engine::metrics::Unit;

/// Formats rows as a table with aligned columns. Overlong cells are shortened in the middle, except
/// in the last column.
pub(crate) fn aligned_table<R: AsRef<[String]>>(rows: impl IntoIterator<Item = R>) -> String {
    let cells = |row: R| match row.as_ref() {
        [] => Vec::new(),
        [others @ .., last] => others
            .iter()
            .map(|cell| text::name(cell))
            .chain([last.clone()])
            .collect::<Vec<String>>(),
    };
    let rows: Vec<Vec<String>> = rows.into_iter().map(cells).collect();

    let n_columns = rows.iter().map(Vec::len).max().unwrap_or(0);
    let widest = |column: usize| {
        rows.iter()
            .filter_map(|row| row.get(column))
            .map(|cell| text::width(cell))
            .fold(0, usize::max)
    };
    let widths: Vec<usize> = (0..n_columns).map(widest).collect();

    let line = |row: &Vec<String>| {
        let cells = row
            .iter()
            .zip(&widths)
            .map(|(cell, width)| cell.clone() + &" ".repeat(width - text::width(cell)));
        format!("{}\n", cells.collect::<Vec<String>>().join("  ").trim_end())
    };
    rows.iter().map(line).collect()
}

/// Splits comma-separated column names into a header row.
pub(crate) fn header_row(columns: &str) -> Vec<String> {
    columns.split(',').map(str::to_owned).collect()
}

/// Returns `text` with the separator `comma` before it, or an empty string if `text` is empty.
pub(crate) fn prefixed(comma: &str, text: &str) -> String {
    if text.is_empty() { String::new() } else { format!("{comma}{text}") }
}

/// Returns the line that counts the rows left out of a list, with `what` after the number; empty if
/// there are none.
pub(crate) fn more_line(total: usize, shown: usize, what: &str) -> String {
    if total > shown { format!("and {} {what}\n", total - shown) } else { String::new() }
}

/// Returns how many settings to list in the terminal: all of them, or only a few examples if there
/// are too many to compare.
pub(crate) fn n_listed(settings: usize) -> usize {
    const MAX_SETTINGS_IN_FULL: usize = 60;
    const N_SETTINGS_IF_TRUNCATED: usize = 10;
    if settings > MAX_SETTINGS_IN_FULL { N_SETTINGS_IF_TRUNCATED } else { settings }
}

/// Whether numbers of a unit are read as percent.
pub(crate) fn is_percent(unit: Unit) -> bool {
    matches!(unit, Unit::Share | Unit::YesNo)
}

/// Returns the factor by which values are scaled for display: 100 for percentages, otherwise 1.
pub(crate) fn display_factor(unit: Unit) -> f64 {
    if is_percent(unit) { 100.0 } else { 1.0 }
}

/// Formats a value to a readable precision, without a unit suffix. The unit may be unknown.
pub(crate) fn value(unit: impl Into<Option<Unit>>, value: f64) -> String {
    match unit.into() {
        Some(Unit::Money) => {
            format::fixed(value, if value.abs() < 99.995 && value.fract() != 0.0 { 2 } else { 0 })
        }
        Some(Unit::Score) => folkmoot_runs::quantity::score_in_words(value),
        unit => format::significant(unit.map_or(1.0, display_factor) * value),
    }
}

/// Formats a value followed by its unit.
pub(crate) fn with_unit(unit: impl Into<Option<Unit>>, value: f64) -> String {
    let unit = unit.into();
    self::value(unit, value) + unit.map_or("", unit_suffix)
}

/// Marks a formatted value with the scenario's currency, if it is money.
pub(crate) fn in_currency(currency: &str, unit: Unit, value: &str) -> String {
    format::with_currency(if unit == Unit::Money { currency } else { "" }, value)
}

/// Returns the text that follows a value of this unit, with its leading space.
pub(crate) fn unit_suffix(unit: Unit) -> &'static str {
    match unit {
        Unit::Share => " %",
        Unit::YesNo => " % of runs",
        Unit::Days => " days",
        Unit::Hours => " hours",
        Unit::PerMonth | Unit::MeritPerMonth => " per 30 days",
        Unit::Count | Unit::Score | Unit::Money | Unit::Distance => "",
    }
}

/// Returns the text that follows a difference in this unit. Percentages differ by points.
pub(crate) fn difference_suffix(unit: Unit) -> &'static str {
    if is_percent(unit) { " points" } else { unit_suffix(unit) }
}

/// Returns the mark after a setting's mean: `*` for the best setting, `~` for one that may be as
/// good.
pub(crate) fn standing_mark(sight: &RankedSetting) -> &'static str {
    match sight {
        RankedSetting { best: true, .. } => " *",
        RankedSetting { rivals: true, .. } => " ~",
        RankedSetting { .. } => "",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_have_the_digits_that_help() {
        for (unit, number, text) in [
            (Unit::Days, 3.2549, "3.25"),
            (Unit::Days, 9.999, "10.0"),
            (Unit::Count, 1234.5, "1 234"),
            (Unit::Money, 0.0, "0"),
            (Unit::Money, 12.3, "12.30"),
            (Unit::Share, 0.0188, "1.88"),
            (Unit::Share, 1.0, "100"),
            (Unit::Score, 0.0, "0.00"),
            (Unit::Score, -0.001, "-1.00e-3"),
            (Unit::Score, -0.25, "-0.25"),
        ] {
            assert_eq!(value(unit, number), text);
        }
    }

    #[test]
    fn columns_are_aligned_and_lines_end_with_text() {
        let rows = [["a", "bb", "c"], ["aaa", "b", ""]].map(|row| row.map(str::to_owned));
        assert_eq!(aligned_table(rows), "a    bb  c\naaa  b\n");
        let rows = [["山田", "1"], ["Zoe\u{308}", "2"], ["👩‍🌾", "3"], ["\u{1b}[2J", "4"]]
            .map(|row| row.map(str::to_owned));
        assert_eq!(
            aligned_table(rows),
            "山田       1\nZoe\u{308}        2\n👩‍🌾         3\n\\u001b[2J  4\n"
        );
    }
}
