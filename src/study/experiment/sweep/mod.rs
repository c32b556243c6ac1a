//! Sweeps: what happens where the rules, and the world they meet, are others.
//!
//! ```text
//!   plan -> jobs (replicate by replicate, each at every point) -> pool -> rows -> tables and pictures
//! ```

mod bench;
mod conduct;
mod extend;
mod lines;
mod merge;
mod parts;
mod probe;

pub use bench::Bench;
pub(super) use conduct::{Ledger, run_all};
pub use conduct::{SweepRequest, SweepResults, sweep};
pub use parts::{Parts, ensure_shards_of_current_model, refuse_other_numbers};
pub use probe::{ENOUGH, Probe, probe};
