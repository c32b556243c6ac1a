//! Fills a result folder: with the runs of one scenario (`execution`), or with those of a sweep
//! over many lever settings and worlds. `final_tables` turns the finished rows into tables and
//! plots.
//!
//! ```text
//!   plan -> jobs (replicate by replicate, each at every point) -> pool -> rows -> tables and plots
//! ```
//!
//! Start with `runner`. `vary` drafts the experiment of `--vary`, and `pilot_runs` estimates the
//! time. `extend` adds runs to a finished sweep, and `shards` and `merge` divide one among
//! machines. `idle_axes` and `notices` warn of results that could mislead. `origin` rebuilds the
//! plan of an existing folder, and `verify` checks its rows by running them again.

pub mod execution;
mod extend;
pub mod final_tables;
pub mod idle_axes;
mod line_reader;
mod merge;
pub mod notices;
pub mod origin;
mod pilot_runs;
mod runner;
mod shards;
pub(crate) mod vary;
pub mod verify;

pub use pilot_runs::{ENOUGH, Probe, probe};
pub use runner::{SweepRequest, SweepResults, sweep};
pub use shards::{Parts, ensure_shards_of_current_model, refuse_other_numbers};
pub use vary::{NOTICE_DAYS, QUORUM_PERCENTAGES, WINDOW_DAYS, vary};
