//! Plans an experiment: from its file to its design points and the order of their runs.
//!
//! ```text
//!   file -> axes -> design -> settings of levers x worlds -> points -> plan -> schedule
//! ```
//!
//! Within a world, replicate `r` uses the same random numbers at every setting, so only the rules
//! differ; other worlds use others (`world_seeds`). A point is identified by its scenario's hash,
//! so adding points or replicates changes no existing row. Nothing here runs or writes anything.
//!
//! An *axis* is a key path of the scenario with the values to try. It is a *lever* if the
//! organisation can choose it, and otherwise belongs to the *worlds*. A *design point* is one
//! setting of the levers in one world, loaded as a whole scenario before the first run.
//!
//! Start with `load`, which builds the `Plan` of `experiment_plan`:
//!
//! 1. `file` parses the experiment, with `scenario_files`, `fixed_values`, `section`, `axis` and
//!    `linked`.
//! 2. `design` combines the values of the axes. Sampled designs get their draws from `cube`.
//! 3. `expand` crosses levers with worlds, applies each `constraint`, and loads the points.
//!    `errors`, `axis_warnings` and `caveats` report what is wrong with them.
//!
//! `schedule` and `round` then order the runs, `replicates` decides when a point has enough, and
//! `shard` names one part of a cluster job. `stored_inputs` prepares the copies that a result
//! folder keeps, from which `provenance` recovers the design. `axis_names` has the names that
//! readers see.

mod added_parts;
mod analysis;
mod axis;
mod axis_names;
mod axis_pairs;
mod axis_warnings;
mod caveats;
mod cents;
mod constraint;
pub mod cube;
mod dependent_bounds;
mod design;
mod errors;
mod expand;
mod experiment_plan;
mod file;
mod fixed_values;
mod key_places;
mod linked;
mod load;
mod named_steps;
mod point;
mod provenance;
mod replicates;
mod role;
pub mod round;
mod scenario_files;
mod schedule;
mod section;
mod shard;
mod stored_inputs;
mod value;
mod world_seeds;

pub use added_parts::{group_path, path_of};
pub use analysis::Analysis;
pub use axis_names::{SUM_OF_THEFT, THIEVES, axis_names, called, ends_in, named, short, two_words};
pub use axis_pairs::AxisPairs;
pub use caveats::Caveat;
pub use design::Design;
pub use experiment_plan::Plan;
pub use file::{Overrides, is_experiment};
pub use load::REPORTED;
pub use named_steps::closing_instead_of_deleting;
pub use point::{AxisHead, Point};
pub use provenance::{DesignKind, Group, Provenance};
pub use replicates::{Replicates, Target};
pub use role::Role;
pub use round::Job;
pub use schedule::Schedule;
pub use shard::Shard;
pub use stored_inputs::{EXPERIMENT, SCENARIO};
pub use value::{counts_thieves, removed_part};

/// An experiment to start from, comments and all.
pub const STARTER: &str = include_str!("starter.toml");
