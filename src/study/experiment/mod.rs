//! Experiments: many parallel runs whose results do not depend on how they were scheduled.
//!
//! ```text
//!   plan -> pool (any order, any threads) -> plan order again -> one writer -> result folder
//! ```
//!
//! Nothing here changes a run, and no byte of a result depends on threads, order or interruptions.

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
