//! Judges the differences between rule sets, once for every report.
//!
//! ```text
//!   samples --> Comparison, honest and under attack --> ComparedRuleSets --> a View of each pair
//!                    +--> the choice by priorities          +--> ComparisonForm
//! ```
//!
//! `passes` makes all the runs of `folkmoot compare` and `folkmoot brief`. The workbench keeps its
//! runs, and enters at `Comparison::of_samples`.
//!
//! Start with `comparison`, which runs the rule sets with common random numbers and returns a
//! `Comparison`: the paired difference in each metric, for every two rule sets. `metrics` chooses
//! the default metrics. Three checks then judge each difference:
//!
//! - `significance` tells it from simulation noise, by Holm's method.
//! - `credit` and `end_of_run` withhold credit from a lead that comes only from doing less, from
//!   lack of money or quorum, or from the day on which the run ends.
//! - `robustness` gives the *verdict*: whether the difference survives other plausible assumptions,
//!   and outlasts the end of the run. `questions` words those assumptions for readers.
//!
//! A *finding*, in `finding`, is one difference with these judgements, its rank and its wording. It
//! *counts* if it is significant, exceeds the metric's threshold, and is more than an effect of the
//! end of the run. `rule_sets` joins the findings with and without the attack into the `View` of
//! `view`. `alerts` words the warnings that open a report. `priced_change` is the shortest way to
//! get the findings on one amendment.
//!
//! A difference is always the second rule set less the first. Findings are tested within their own
//! pair of rule sets, so measuring more metrics changes none of them.

pub mod alerts;

pub mod comparison;
pub(crate) mod credit;
pub(crate) mod end_of_run;
pub mod finding;
#[cfg(test)]
mod metric_snapshot;
mod metrics;
pub mod passes;
pub(crate) mod power_balance;
pub mod priced_change;
pub(crate) mod questions;
pub mod robustness;
mod rule_sets;
mod significance;
pub mod view;

pub use credit::NoCredit;
pub(crate) use folkmoot_runs::quantity::criterion::Criterion;
pub use power_balance::measure_power;
pub(crate) use significance::significant_increase;
pub use significance::{LEVEL, bounds};
