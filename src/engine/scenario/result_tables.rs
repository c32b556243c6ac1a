//! What checking a scenario needs to know about the result tables, whose columns the metrics
//! define.

use super::Scenario;

/// The functions through which the resolver checks a scenario against its result tables.
pub(crate) struct Tables {
    /// Takes the names of the earlier groups and of a new group. Returns the first column that the
    /// new group would share with a metric or an earlier group, if any.
    pub clash_of_group: fn(&[String], &str) -> Option<String>,
    /// Takes the names of the earlier kinds of decision and of a new kind. Returns the first column
    /// that the new kind would share with a metric or an earlier kind, if any.
    pub clash_of_kind: fn(&[String], &str) -> Option<String>,
    /// Counts the columns that have a value at every reporting date.
    pub n_series: fn(&Scenario) -> usize,
}
