//! An entry of the data dictionary, and the units and ranges that many columns share.

/// The entry of one column in the data dictionary, `columns.csv`.
pub struct Definition {
    /// The column's name in the header of its table.
    pub name: &'static str,
    /// The column's role: a `key` identifies rows, a `statistic` summarises many values, and a
    /// `note` is explanatory text.
    pub role: &'static str,
    /// The unit of the values; empty if they have none.
    pub unit: &'static str,
    /// The values that the column can hold, in words.
    pub range: &'static str,
    /// The meaning of the column, in sentences.
    pub definition: &'static str,
}

/// Returns the names of these columns, in order.
pub fn column_names(columns: &'static [Definition]) -> impl Iterator<Item = String> {
    columns.iter().map(|column| column.name.to_owned())
}

/// The unit and range of a statistic that has the unit and range of its metric.
pub(super) const SAME_AS_METRIC_TEXT: &str = "of the metric";
pub(super) const SHARE: [&str; 2] = ["share", "0 to 1"];
pub(crate) const COUNT: [&str; 2] = ["count", "whole, 0 and up"];
pub(super) const TEXT_UNIT_RANGE: [&str; 2] = ["", "text"];
pub(super) const DAYS_UNIT_RANGE: [&str; 2] = ["days", "0 and up"];
pub(super) const DELTA_UNIT_RANGE: [&str; 2] = [SAME_AS_METRIC_TEXT, "any"];
pub(super) const METRIC: [&str; 2] = [SAME_AS_METRIC_TEXT, SAME_AS_METRIC_TEXT];

pub(super) const fn key_column(
    name: &'static str,
    [unit, range]: [&'static str; 2],
    definition: &'static str,
) -> Definition {
    Definition { name, role: "key", unit, range, definition }
}

pub(super) const fn statistic(
    name: &'static str,
    [unit, range]: [&'static str; 2],
    definition: &'static str,
) -> Definition {
    Definition { name, role: "statistic", unit, range, definition }
}

pub(super) const fn note_column(name: &'static str, definition: &'static str) -> Definition {
    Definition { name, role: "note", unit: "", range: "text", definition }
}
