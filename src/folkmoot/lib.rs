//! Folkmoot simulates a governance rule set before it is adopted: who really holds power, how fast
//! work gets decided and done, which harmful proposals get through, which good ones are stopped.
//!
//! ```
//! use folkmoot::{engine::Simulation, metrics::{self, Recorder}, scenario::Scenario};
//!
//! let scenario = Scenario::load("scenarios/partnership.toml")?;
//! let mut sim = Simulation::new(&scenario, 0);
//! let mut record = Recorder::new(&scenario);
//! while sim.step() {
//!     record.observe(sim.world(), sim.events());
//! }
//! for metric in metrics::all() {
//!     println!("{}: {:?}", metric.id, metric.value.of_run()(&record));
//! }
//! # Ok::<(), folkmoot::scenario::Problems>(())
//! ```
//!
//! Start with [`prelude`], which exports the items that most programs need and has an example for
//! each task. `docs/compatibility.md` says what stays the same between releases.
//!
//! This crate re-exports the other crates of the workspace, and adds the program itself. A command
//! is parsed in `cli`, runs a study from `experiment`, `stress` or `records`, collects the result
//! in a type of `report`, and prints that as text or JSON. `old_paths.rs` keeps the earlier names
//! of moved items working.
//!
//! # Modules
//!
//! Most programs need only these:
//!
//! | module | what it is |
//! |---|---|
//! | [`prelude`] | the usual items, with an example for each task |
//! | [`scenario`] | the input of a run: file format, parsing and validation |
//! | [`engine`] | one run, day by day |
//! | [`metrics`] | what is measured |
//! | [`experiment`] | from a question to its answer: run, sweep, compare, sensitivity, brief |
//! | [`report`] | the result of each command, typed and serialisable |
//! | [`agents`] | what members choose, and the trait for a voter of your own |
//! | [`units`] | quantities that carry their unit: ticks, money, weight, exact ratios, ids |
//! | [`guide`] | pointers to the manual in `docs/`, and scripts that read result tables |
//!
//! The others are the parts of those. The model is in [`rules`], [`power`], [`world`],
//! [`behaviour`], [`attack`], [`event`] and [`control`], and rests on [`math`], [`random`] and
//! [`text`]. It is described and checked by [`story`], [`drafting`], [`odd`], [`theory`] and
//! [`validate`]. Studies use [`runs`], [`plan`], [`stats`], [`folder`], [`tables`], [`discovery`],
//! [`export`], [`stress`], [`records`] and [`error`]. [`cli`] is the command line.
//!
//! Each module opens with its purpose and what it must never do. They are split into crates under
//! `src`, so that none can use a higher layer: see `docs/architecture.md`.

#[allow(deprecated, reason = "the old name stays available")]
#[doc(hidden)]
pub use folkmoot_base::dice;
pub use folkmoot_base::{math, power, random, stats, text, units};
pub use folkmoot_model::{agents, attack, behaviour, control, drafting, engine, odd};
pub use folkmoot_records as records;
pub use folkmoot_study::{error, folder, plan, runs, stress};

// These modules also answer to the old names of their items, which the documentation leaves out.
#[cfg(not(doc))]
pub use old_paths::{
    discovery, event, experiment, export, metrics, rules, scenario, story, tables, theory,
    validate, world,
};
#[cfg(doc)]
pub use {
    folkmoot_base::{rules, theory},
    folkmoot_model::{event, metrics, scenario, story, world},
    folkmoot_study::{discovery, experiment, export, tables},
    folkmoot_validate as validate,
};

#[cfg(not(doc))]
mod old_paths;

pub mod prelude;

pub mod report;

pub mod cli;

pub mod guide;
