//! Experiments: many parallel runs whose results do not depend on how they were scheduled.
//!
//! ```text
//!   plan -> pool (any order, any threads) -> plan order again -> one writer -> result folder
//! ```
//!
//! Nothing here changes a run, and no byte of a result depends on threads, order or interruptions.

#[doc(hidden)]
pub mod authority;
pub mod brief;
pub mod compare;
mod counterfactual;
pub mod dead;
pub mod estimates;
mod execution;
#[doc(hidden)]
pub mod finding;
#[doc(hidden)]
pub mod front;
mod honest_effect;
mod honest_runs;
#[doc(hidden)]
pub mod idle_axes;
pub mod origin;
mod power_balance;
#[doc(hidden)]
pub mod priced_change;
mod recovery;
pub mod reform;
pub mod robustness;
mod runner;
pub mod sensitivity;
mod stored;
pub mod sweep;
pub mod tornado;
pub mod verify;
mod worker_cache;

pub use counterfactual::{BESIDE, counterfactual};
pub use execution::{Completion, Progress, RunOptions, RunRequest};
pub use power_balance::measure_power;
pub use recovery::{Recovery, RecoveryStatus};
pub use runner::{RunResults, run_scenario};

#[deprecated(note = "renamed to `Completion`")]
#[doc(hidden)]
pub use Completion as Conclusion;

#[deprecated(note = "renamed to `RunOptions`")]
#[doc(hidden)]
pub type How<'a> = RunOptions<'a>;

#[allow(deprecated, reason = "the old name stays available")]
#[doc(hidden)]
pub use runner::conduct;
