//! The order of the criteria, and their values in words.

use crate::report::brief::analysis::{Criterion, Priority};
use crate::report::brief::page::context::Context;

/// Returns every criterion by priority: those that it applies in their order, then those that it
/// only reports.
pub(crate) fn ordered_rows(context: &Context) -> Vec<Criterion> {
    let rows = |priority: Priority| priority.rows().iter().chain(priority.further_rows()).copied();
    context.criteria.priorities().iter().flat_map(rows).collect()
}

/// Formats a value of a criterion.
pub(crate) fn format_value(context: &Context, row: Criterion, value: f64) -> String {
    let base = context.ordinary.index_base(Criterion::Work.metric_id());
    context.quantity(row).level(value, base)
}
