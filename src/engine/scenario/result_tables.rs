//! What checking a scenario needs to know about the result tables, whose columns the metrics
//! define.

use super::Scenario;

/// What has to be known of the tables that runs will fill.
pub(crate) struct Tables {
    /// The first column that a group of this name would share with a metric, or with one of the
    /// groups before it.
    pub clash_of_group: fn(&[String], &str) -> Option<String>,
    /// The same of a kind of decision.
    pub clash_of_kind: fn(&[String], &str) -> Option<String>,
    /// Columns that have a value at every reporting date.
    pub n_series: fn(&Scenario) -> usize,
}
