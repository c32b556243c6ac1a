//! What checking a scenario needs to know about the result tables, whose columns the metrics
//! define.

use super::Scenario;

/// The functions through which the resolver checks a scenario against its result tables.
pub(crate) struct Tables {
    /// The first column that a group of this name would share with a metric, or with one of the
    /// groups before it.
    pub clash_of_group: fn(&[String], &str) -> Option<String>,
    /// The first column that a kind of decision of this name would share with a metric, or with one
    /// of the kinds before it.
    pub clash_of_kind: fn(&[String], &str) -> Option<String>,
    /// Counts the columns that have a value at every reporting date.
    pub n_series: fn(&Scenario) -> usize,
}
