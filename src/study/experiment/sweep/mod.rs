//! Sweeps: run a scenario over many lever settings and worlds.
//!
//! ```text
//!   plan -> jobs (replicate by replicate, each at every point) -> pool -> rows -> tables and plots
//! ```

mod extend;
mod lines;
mod merge;
mod parts;
mod probe;
mod runner;

pub use super::worker_cache::Bench;
pub use parts::{Parts, ensure_shards_of_current_model, refuse_other_numbers};
pub use probe::{ENOUGH, Probe, probe};
pub use runner::{SweepRequest, SweepResults, sweep};
