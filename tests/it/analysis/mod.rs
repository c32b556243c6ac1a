//! The crate `folkmoot-study`: experiments, their folders, tables, plots and advice.

pub mod advice;
mod blocks;
mod brief;
mod cluster;
mod compare;
mod discover;
#[cfg(target_os = "linux")]
mod disks;
mod edited_inputs;
mod ending;
mod facts;
pub mod folders;
mod form;
mod honest_means;
#[cfg(feature = "parquet")]
mod parquet;
mod patterns;
#[cfg(feature = "plots")]
mod plot;
#[cfg(feature = "plots")]
mod plot_pages;
mod point_ids;
mod reform;
mod replay;
mod rights;
pub mod robust;
pub mod scenario_lists;
mod sensitivity;
mod series;
mod stages;
pub mod stress;
mod stress_evolution;
mod stress_interrupted;
mod stress_lines;
mod stress_remedies;
mod stress_remedy_laws;
mod stress_routes;
mod stress_sums;
mod summarize;
mod sweep;
mod sweep_reports;
mod sweep_size;
mod tactics;
mod throughput;
mod undistorted;
mod value_unit;
mod verdicts;
mod what_a_rule_buys;
mod without;
#[cfg(target_os = "linux")]
mod writer;
