//! Sweeps: run a scenario over many lever settings and worlds.
//!
//! ```text
//!   plan -> jobs (replicate by replicate, each at every point) -> pool -> rows -> tables and plots
//! ```

mod extend;
mod line_reader;
mod merge;
mod pilot_runs;
mod runner;
mod shards;

pub use super::worker_cache::WorkerCache;
pub use pilot_runs::{ENOUGH, Probe, probe};
pub use runner::{SweepRequest, SweepResults, sweep};
pub use shards::{Parts, ensure_shards_of_current_model, refuse_other_numbers};

#[deprecated(note = "renamed to `WorkerCache`")]
#[doc(hidden)]
pub type Bench<'a> = WorkerCache<'a>;
