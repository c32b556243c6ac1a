//! The simulation engine: an organisation, its rules and members, and what is measured about them.
//! Nothing here runs several organisations at once, writes files or draws plots.
//!
//! Start with `engine::Simulation`, whose `step` runs the six phases of one tick. Data moves
//! through the modules in this order:
//!
//! 1. `scenario` resolves a parsed file into a validated `Scenario`, which no run changes.
//! 2. `world` holds the state of one run, and is the only module that changes that state.
//! 3. `agents` read a view of the world and return intents, such as ballots. The equations of
//!    members' beliefs are pure functions in `behaviour`.
//! 4. The world applies the intents, and reports what happened as values of `event::Event`.
//! 5. `metrics` reads the events and the world, and computes the results of the run.
//!
//! `control` analyses the rules themselves: it computes who can pass or block a decision.
//!
//! A run depends only on its scenario, seed and replicate number. In the code, a *party* is a
//! member, a *source* is a stream of proposals, and a *cell* is a team. A proposal passes through
//! the *stages* of a *route*.
//!
//! # Features
//!
//! Without its default features the crate uses no files, threads or clock:
//!
//! | feature | adds |
//! |---|---|
//! | `files` | `Scenario::load` and all else that takes a path; without it, use [`Scenario::parse_with_tables`](scenario::Scenario::parse_with_tables) |
//! | `workbooks` | tables as `.xlsx`, `.ods`, `.xls` and `.xlsb`, besides CSV |
//! | `parallel` | threads for the resampling in `folkmoot-base`; the results are the same |

mod loading;
mod reuse;

pub mod agents;
pub mod behaviour;
pub mod control;
pub mod engine;
pub mod event;
pub mod metrics;
pub mod scenario;
pub mod world;

use folkmoot_scenario_file::{attack, problem};

pub mod description;
