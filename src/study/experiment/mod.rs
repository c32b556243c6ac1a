//! Experiments: many parallel runs whose results do not depend on how they were scheduled.
//!
//! ```text
//!   plan -> pool (any order, any threads) -> plan order again -> one writer -> result folder
//! ```
//!
//! Nothing here changes a run, and no byte of a result depends on threads, order or interruptions.
//!
//! Start with `runner`, which runs one scenario into a result folder. `sweep` does the same for the
//! design points of an experiment file. Both use `execution` for their options and for the loop
//! that simulates the missing runs, with one `worker_cache` for each thread.
//!
//! - After the main runs, `counterfactual` repeats them without the rule under study,
//!   `honest_effect` and `honest_runs` without the adversary, and `recovery` measures how fast the
//!   effect of a change fades.
//! - `origin` rebuilds the plan of an existing folder, `stored` adapts a plan to the tables there,
//!   and `verify` checks stored rows by running them again.
//! - `sensitivity` and `front` analyse a finished sweep. `idle_axes` and `sweep_notices` warn of
//!   results that could mislead.
//! - `tornado` varies one assumption at a time, `reform` ranks single rule changes, and `dead`
//!   finds parameters without effect. `estimates` writes `sensitivity.csv`.
//! - `brief` runs the comparison behind a decision brief.
//!
//! The modules `compare` and `robustness` are re-exported here; their source is in `comparison`.

pub mod brief;
mod counterfactual;
pub mod dead;
pub mod estimates;
mod execution;
#[doc(hidden)]
pub mod front;
mod honest_effect;
mod honest_runs;
#[doc(hidden)]
pub mod idle_axes;
pub mod origin;
mod recovery;
pub mod reform;
mod runner;
pub mod sensitivity;
mod stored;
pub mod sweep;
#[doc(hidden)]
pub mod sweep_notices;
pub mod tornado;
mod vary;
pub mod verify;
mod worker_cache;

pub use crate::comparison::power_balance::measure_power;
#[doc(hidden)]
pub use crate::comparison::power_balance::measure_power_with_failures;
#[doc(hidden)]
pub use crate::comparison::{authority, finding, priced_change, view};
pub use crate::comparison::{compare, robustness};
pub use counterfactual::{BESIDE, counterfactual};
pub use execution::{Completion, Progress, RunOptions, RunRequest};
pub use recovery::{Recovery, RecoveryStatus};
pub use runner::{RunResults, run_scenario};
#[doc(hidden)]
pub use vary::{NOTICE_DAYS, QUORUM_PERCENTAGES, WINDOW_DAYS};

#[deprecated(note = "renamed to `Completion`")]
#[doc(hidden)]
pub use Completion as Conclusion;

#[deprecated(note = "renamed to `RunOptions`")]
#[doc(hidden)]
pub type How<'a> = RunOptions<'a>;

#[allow(deprecated, reason = "the old name stays available")]
#[doc(hidden)]
pub use runner::conduct;
