//! Judges the differences between rule sets, once for every report.
//!
//! ```text
//!   samples --> Comparison, honest and under attack --> ComparedRuleSets --> a View of each pair
//! ```
//!
//! The public paths of these items are under [`crate::experiment`].

#[doc(hidden)]
pub mod alerts;
#[doc(hidden)]
pub mod authority;
pub mod compare;
pub(crate) mod credit;
pub(crate) mod end_of_run;
#[doc(hidden)]
pub mod finding;
mod labels;
#[doc(hidden)]
#[cfg(test)]
mod metric_snapshot;
mod metrics;
pub(crate) mod power_balance;
#[doc(hidden)]
pub mod priced_change;
pub(crate) mod questions;
pub mod robustness;
#[doc(hidden)]
mod rule_sets;
mod significance;
#[doc(hidden)]
pub mod view;

pub(crate) use crate::quantity::criterion::COSTS;
pub(crate) use crate::quantity::criterion::Criterion;
pub use credit::NoCredit;
pub(crate) use significance::significant_increase;
pub use significance::{LEVEL, bounds};
