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
//! Modules in reading order. Each opens with its purpose and what it must never do. They are split
//! into crates under `src`, so that none can use a higher layer: see `docs/architecture.md`, which
//! also lists the invariants.
//!
//! | module | what it is |
//! |---|---|
//! | [`units`] | quantities that carry their unit: ticks, money, weight, exact ratios, ids |
//! | [`math`] | the only transcendental functions of a run |
//! | [`random`] | addressed randomness |
//! | [`text`] | makes users' text safe for terminals, plots and spreadsheets |
//! | [`scenario`] | the input of a run: file format, parsing and validation |
//! | [`rules`] | decision rules: pure functions and state machines |
//! | [`power`] | power before anyone acts: indices, concentration, the price of control |
//! | [`world`] | the state of a run, in columns |
//! | [`behaviour`] | what members believe and feel: the equations of the model, as pure functions |
//! | [`agents`] | what members choose: reads a view, writes intents |
//! | [`attack`] | the adversary's moves |
//! | [`engine`] | the day in six phases |
//! | [`event`] | everything that can happen |
//! | [`control`] | who can pass or block a decision over its whole route |
//! | [`story`] | what happened, in plain sentences |
//! | [`metrics`] | what is measured |
//! | [`drafting`] | warnings about valid but badly drafted rule sets |
//! | [`odd`] | the model as configured, described for a journal |
//! | [`theory`] | closed forms: what must come out where the answer is known |
//! | [`validate`] | checks against published numbers |
//! | [`stats`] | intervals and quantiles of results |
//! | [`error`] | what can go wrong with a study |
//! | [`runs`] | replicates, one by one and on many threads |
//! | [`plan`] | from the file of an experiment to its points and the order of their runs |
//! | [`folder`] | the result folder: who may write there, rows, manifest |
//! | [`tables`] | reads the tables of a result folder |
//! | [`discovery`] | under which rules and in which worlds it goes wrong |
//! | [`export`] | final tables, plots and the page of a brief |
//! | [`experiment`] | from a question to its answer: run, sweep, compare, sensitivity, brief |
//! | [`stress`] | the search for attacks, and for the changes that help |
//! | [`records`] | real voting records: import, recount, fit, backtest |
//! | [`report`] | the result of each command, typed and serialisable |
//! | [`cli`] | the command line, one module per command |
//! | [`guide`] | pointers to the manual in `docs/`, and scripts that read result tables |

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
