//! The crate `folkmoot-sweep`: sweeps, and the reports on them.

mod discover;
mod experiments;
mod honest_means;
pub mod scenario_lists;
mod summarize;
mod sweep_reports;
mod sweep_size;
mod without;
