//! The integration tests, in one binary, with a folder for each crate that they test.

#![allow(unreachable_pub, reason = "nothing leaves a test binary")]

mod analysis;
mod base;
mod cli;
mod compatibility;
mod engine;
mod explain;
#[cfg(feature = "plots")]
mod plots;
mod project;
mod records;
mod runs;
mod scenario_file;
mod support;
mod sweep;
mod validate;
mod workbench;
