//! The data types of columns in Parquet tables.

use std::collections::BTreeMap;

/// What a column holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ColumnType {
    /// Texts.
    Text,
    /// Whole numbers.
    Whole,
    /// Numbers.
    Number,
}

/// The axes of a sweep, by what they hold; runs of one scenario have none.
pub type Axes = BTreeMap<String, ColumnType>;
