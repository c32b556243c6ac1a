//! The result of each command as a typed report, for programs that want what `folkmoot` prints
//! without running it.
//!
//! A report serialises to the command's `--json` output. This module parses no arguments and prints
//! nothing; `cli` does both. A command loads a scenario or a result folder, builds its
//! report, and then either serialises the report or renders it as text. Many reports only wrap
//! the results of a study; others, such as those of `power`, `replay` and `verify`, do the work
//! in their constructor.
//!
//! Start with `run.rs`, a short and typical report. Most files are named after their command;
//! `tornado.rs` and `rule_changes.rs` belong to `sensitivity`. The shared helpers are:
//!
//! - `json.rs` and `number_format.rs`: common JSON objects, and values with their units.
//! - `selection.rs`: resolves the metrics and axes that a user names.
//! - `evidence.rs`: warns when only some runs have a value of a metric.
//! - `stored_sweep.rs`: recovers the context of a sweep from its result folder.
//! - `variant.rs`: a rule set in a comparison, with the edits that reproduce it.
//!
//! In reports on result tables, a *setting* is one combination of values of the axes by which the
//! runs are grouped.
//!
//! | command | result |
//! |---|---|
//! | `backtest` | [`folkmoot_records::Backtest`] |
//! | `brief` | [`brief::BriefReport`] |
//! | `check` | [`check::CheckReport`]; with `--unused`, [`check::InertParametersReport`] |
//! | `compare` | [`CompareReport`] |
//! | `discover` | [`DiscoveryReport`] |
//! | `explain` | [`explain::ExplainReport`]; for two scenarios, [`explain::RuleDiffReport`] |
//! | `fit` | [`folkmoot_records::Fit`] |
//! | `import` | [`folkmoot_records::ImportSummary`] |
//! | `metrics` | lists the registry [`folkmoot_engine::metrics::all`], or a scenario's [`folkmoot_engine::metrics::Columns`] |
//! | `plot` | [`PlotReport`] |
//! | `power` | [`power::PowerReport`]; for weights and a quota, [`power::sheet::Sheet`] |
//! | `recount` | [`folkmoot_records::Recount`] |
//! | `replay` | [`replay::ReplayReport`] |
//! | `rules` | lists and searches the registry [`folkmoot_engine::scenario::CATALOGUE`] |
//! | `run` | [`RunReport`] |
//! | `sensitivity` | [`SensitivityReport`] for a sweep; [`TornadoReport`] for a scenario; with `--rules`, [`RuleChangeReport`] |
//! | `stress` | [`stress::StressReport`] |
//! | `summarize` | [`SummaryReport`] |
//! | `sweep` | [`SweepReport`]; with `--dry-run`, [`DryRunReport`] |
//! | `trace` | a stream, not a report: [`folkmoot_explain::story::Narrator`] gives each tick's events as sentences or JSON objects |
//! | `validate` | [`validate::ValidateReport`] |
//! | `verify` | [`verify::VerifyReport`] |

pub mod brief;
pub mod check;
mod compare;
pub(crate) mod discovery;
pub(crate) mod evidence;
pub mod explain;
pub(crate) mod json;
pub(crate) mod number_format;
mod plot;
pub mod power;
pub mod replay;
pub(crate) mod rule_changes;
mod rule_set_plots;
pub(crate) mod run;
pub(crate) mod selection;
pub(crate) mod sensitivity;
pub(crate) mod stage_highlights;
pub(crate) mod stored_sweep;
pub mod stress;
pub(crate) mod summary;
mod sweep;
pub(crate) mod tornado;
pub(crate) mod trade_off;
pub mod validate;
mod variant;
pub mod verify;

pub(crate) use folkmoot_runs::command_line;

pub(crate) use compare::form_of_rules;
pub use compare::{CompareReport, compared_metrics};
pub use discovery::DiscoveryReport;
pub(crate) use plot::plot_data;
pub use plot::{PlotReport, SkippedPlot};
pub use rule_changes::{RuleChangeReport, rule_change_metrics};
pub(crate) use rule_set_plots::rule_set_plots;
pub use run::{RunMetric, RunReport};
pub use sensitivity::SensitivityReport;
pub use summary::SummaryReport;
pub use sweep::{DryRunReport, PointReport, SweepReport};
pub use tornado::TornadoReport;
pub use variant::Alternative;

use folkmoot_runs::error::{Error, refusal};

/// Builds the error for invalid input: its place, the value found, what was expected and a
/// suggested fix.
pub(crate) fn invalid(place: &str, found: &str, expected: &str, hint: &str) -> Error {
    refusal(std::path::Path::new(place), found, expected, hint)
}
