//! Real voting records: import them, count them again under other rules, and fit a scenario to
//! them.
//!
//! ```text
//!   exports --import--> Record --recount--> decisions that change, decisive voters
//!                          |-----fit------> a scenario and a table of voters
//!                          +---backtest---> scores of forecasts made with the engine
//! ```
//!
//! Start with `Record` in `record.rs`: proposals, their ballots, and the rule in force. A proposal
//! is either a *decision* between yes and no, or a *poll* among options. The functions `import`,
//! `recount`, `fit` and `backtest` are the entry points, each in the module of its name.
//!
//! - `table` reads CSV, JSON and workbooks. `import` interprets them.
//! - `store` and `folder` define the files of a saved record.
//! - `rule` reads `rule.toml`. `count` applies it to decisions, with the engine's own quorums and
//!   majorities, and `polls` counts polls by a `method`.
//! - `scores` rates forecasts.
//!
//! Voting weight is an `Amount`, which is exact to 18 decimals. A proposal whose ballots do not add
//! up to the totals that its source states is *incomplete*, and analyses leave it out by default.
//!
//! Nothing here writes a file or prints. The manual's page `docs/guides/voting-records.md`
//! describes the formats and the methods.

mod amount;
mod backtest;
mod ballot;
mod count;
mod fit;
mod folder;
mod import;
mod method;
mod outcomes;
mod polls;
mod record;
mod recount;
mod rule;
mod scores;
mod settings;
mod store;
mod table;

pub use amount::Amount;
pub use backtest::{Backtest, Comparison, Coverage, Score, backtest};
pub use fit::{Drift, Estimates, Fit, FitOptions, Support, fit};
pub use import::{DifferingResult, ImportSummary, Imported, import, import_contents};
pub use polls::Tie;
pub use record::{Discrepancy, LeftOut, Outcome, Record};
pub use recount::{Cause, Counted, Decision, DecisiveVoter, Poll, Recount, Reproduction, recount};
pub use rule::Rules;

use folkmoot_engine::scenario::{Problem, Problems};

/// Builds the error for invalid input: its place, what was expected, what was found, and a
/// suggested fix.
fn invalid(place: &str, expected: &str, found: &str, hint: &str) -> Problems {
    Problem::of_file(place, format!("expected {expected}, found {found}")).hint(hint).into()
}
