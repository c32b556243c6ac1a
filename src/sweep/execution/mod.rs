//! Runs one scenario into a result folder.
//!
//! ```text
//!   plan -> pool (any order, any threads) -> plan order again -> one writer -> result folder
//! ```
//!
//! Start with `runner`. Like a sweep, it uses `run_loop` for its options and to simulate the
//! missing runs, with one `worker_cache` for each thread. `stored` adapts a plan to the tables of
//! an existing folder.
//!
//! After the main runs, `counterfactual` repeats them without the rule under study, `honest_effect`
//! and `honest_runs` without the adversary, and `recovery` measures how fast the effect of a change
//! fades.

pub(crate) mod counterfactual;
mod honest_effect;
mod honest_runs;
pub(crate) mod recovery;
pub(crate) mod run_loop;
pub(crate) mod runner;
pub(crate) mod stored;
pub(crate) mod worker_cache;

pub use counterfactual::{BESIDE, counterfactual};
pub use recovery::{Recovery, RecoveryStatus};
pub use run_loop::{Completion, Progress, RunOptions, RunRequest};
pub use runner::{RunResults, run_scenario};
pub use worker_cache::WorkerCache;
