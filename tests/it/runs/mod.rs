//! The crate `folkmoot-runs`: the plans of experiments, and result folders.

mod blocks;
mod cluster;
#[cfg(target_os = "linux")]
mod disks;
mod edited_inputs;
mod ending;
pub mod folders;
#[cfg(feature = "parquet")]
mod parquet;
mod point_ids;
mod replay;
mod series;
mod stages;
#[cfg(target_os = "linux")]
mod writer;
