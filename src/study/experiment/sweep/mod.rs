//! Sweeps: what happens where the rules, and the world they meet, are others.
//!
//! ```text
//!   plan -> jobs (replicate by replicate, each at every point) -> ordered -> rows -> tables and pictures
//! ```

mod bench;
mod conduct;
mod extend;
mod lines;
mod merge;
mod parts;
mod probe;

pub use bench::Bench;
pub use conduct::{Finished, Request, sweep};
pub(super) use conduct::{Written, run_all};
pub use parts::{Parts, refuse_other_numbers};
pub use probe::{ENOUGH, Probe, probe};
