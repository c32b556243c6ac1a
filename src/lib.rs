//! Folkmoot simulates a governance rule set before it is adopted: who really holds power, how fast work gets decided and done,
//! which harmful proposals get through, which good ones are stopped.
//!
//! ```
//! use folkmoot::{engine::Simulation, metrics::{self, Record}, scenario::Scenario};
//!
//! let scenario = Scenario::load("scenarios/partnership.toml")?;
//! let mut sim = Simulation::new(&scenario, 0);
//! let mut record = Record::new(&scenario);
//! while sim.step() {
//!     record.observe(sim.world(), sim.events());
//! }
//! for metric in metrics::all() {
//!     println!("{}: {:?}", metric.id, metric.value.of_run()(&record));
//! }
//! # Ok::<(), folkmoot::scenario::Problems>(())
//! ```
//!
//! [`prelude`] exports the items that most programs need. `docs/compatibility.md` says what stays the same between releases.
//!
//! # The house
//!
//! Modules in reading order. Each opens with what it is for and what it must never do. They live in rooms with walls, crates of their own
//! under `src`, so that none sees what is above it: `docs/architecture.md` has the plan.
//!
//! | module | what it is |
//! |---|---|
//! | [`units`] | quantities that carry their unit: ticks, money, weight, exact ratios, ids |
//! | [`math`] | the only transcendental functions of a run |
//! | [`dice`] | addressed randomness |
//! | [`text`] | what people wrote, made harmless for terminal, picture and spreadsheet |
//! | [`scenario`] | what a run is told: the file, what it means, where it is wrong |
//! | [`rules`] | the constitution: pure functions and state machines |
//! | [`power`] | power before anyone acts: indices, concentration, the price of control |
//! | [`world`] | the state of a run, in columns |
//! | [`agents`] | behaviour: reads a view, writes intents |
//! | [`attack`] | the adversary's moves |
//! | [`engine`] | the day in six phases |
//! | [`event`] | everything that can happen |
//! | [`control`] | who can carry a decision and who can stop it, over its whole way |
//! | [`story`] | what happened, in plain sentences |
//! | [`metrics`] | what is measured |
//! | [`drafting`] | what a careful lawyer would mark in a rule set that can be run |
//! | [`odd`] | the model as configured, described for a journal |
//! | [`theory`] | closed forms: what must come out where the answer is known |
//! | [`validate`] | published numbers against what is answered here |
//! | [`stats`] | intervals and quantiles of what came out |
//! | [`error`] | what can go wrong with a study |
//! | [`runs`] | replicates, one by one and on many threads |
//! | [`plan`] | from the file of an experiment to its points and the order of their runs |
//! | [`folder`] | the result folder: who may write there, rows, manifest |
//! | [`tables`] | what the tables of a result folder say, read back |
//! | [`discovery`] | under which rules and in which worlds it goes wrong |
//! | [`export`] | what is made of finished rows: the tables of the end, pictures, the page of a brief |
//! | [`experiment`] | from a question to its answer: run, sweep, compare, sensitivity, brief |
//! | [`stress`] | the search for attacks, and for the changes that help |
//! | [`cli`] | one file per verb of the command line |
//! | [`guide`] | pointers to the manual in `docs/`, and scripts that read result tables |
//!
//! # What never happens
//!
//! 1. `rules` name no world, no dice, no I/O; the first the compiler sees to.
//! 2. Nobody but `world` writes a column.
//! 3. `agents` get a [`world::View`]: no truth, no rule's name.
//! 4. Observing more or less changes no run.
//! 5. Nothing in a run depends on clock, thread, environment, hash order or platform maths.
//! 6. [`engine::Simulation::step`] does not allocate once its buffers have grown.
//! 7. Money and voting weight are never floats; thresholds are compared exactly.
//! 8. Published metrics keep their ids and their order; purposes of dice and events are only ever appended.
//! 9. Conservation is checked after every tick, in release too.
//! 10. What is undefined is `None`: an empty cell, never 0.
//!
//! Each of these has a guard in `tests/it` or in `.clippy.toml` that fails when it is broken.

pub use folkmoot_base::{dice, math, power, stats, text, units};
pub use folkmoot_model::{agents, attack, control, drafting, engine, odd};
pub use folkmoot_study::{error, folder, plan, runs, stress};

// These modules also answer to the old names of their items, which the documentation leaves out.
#[cfg(not(doc))]
pub use old_paths::{discovery, event, experiment, export, metrics, rules, scenario, story, tables, theory, validate, world};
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

pub mod cli;

pub mod guide;
