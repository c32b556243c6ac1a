//! What an experiment is going to run: from its file to its points, and the order of their runs.
//!
//! ```text
//!   file -> axes -> design -> settings of levers x worlds -> points, each a whole scenario -> plan -> schedule
//! ```
//!
//! Replicate `r` meets the same dice at every setting of the levers in a world: what differs is the rule. Another world has other
//! `dice`. A point is known by the hash of its scenario, so that more points or replicates change no row that is there.
//! Nothing here runs anything or writes anything.

mod analysis;
mod axis;
mod between;
mod constraint;
mod copies;
mod cube;
mod design;
mod dice;
mod file;
mod names;
mod points;
mod provenance;
mod replicates;
mod role;
pub(crate) mod round;
mod schedule;
mod shard;
mod table;
mod wrong;

pub use analysis::Analysis;
pub use copies::{EXPERIMENT, SCENARIO};
pub use design::Design;
pub use file::{Instead, is_experiment};
pub use names::{called, ends_in, named, short, two_words};
pub use points::{AxisHead, Plan, Point, REPORTED};
pub use provenance::{Group, Provenance, Way};
pub use replicates::{Replicates, Target};
pub use role::Role;
pub use round::Job;
pub(crate) use schedule::Schedule;
pub use shard::Shard;

/// An experiment to start from, comments and all.
pub const STARTER: &str = include_str!("starter.toml");
