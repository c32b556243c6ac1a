//! The data types of columns in Parquet tables.

use std::collections::BTreeMap;

/// The data type of a column in a Parquet table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ColumnType {
    /// UTF-8 strings.
    Text,
    /// 64-bit integers.
    Whole,
    /// 64-bit floating-point numbers.
    Number,
}

/// The column type of each axis of a sweep, by key path; runs of one scenario have no axes.
pub type Axes = BTreeMap<String, ColumnType>;
