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
//! This crate holds the program, and exports what the manual shows. The other crates of the
//! workspace are internal: see `docs/architecture.md`. A command is parsed in `cli`, runs a study,
//! collects the result in a type of [`report`], and prints that as text or JSON.

pub mod scenario {
    //! The input of a run: an organisation and its rules, parsed and validated.

    pub use folkmoot_engine::scenario::{PRESETS, Preset, Problem, Problems, Scenario};
}

pub mod engine {
    //! One run, tick by tick.

    pub use folkmoot_engine::engine::Simulation;
}

pub mod event {
    //! What happens in a tick.

    pub use folkmoot_engine::event::{Ballot, Event, Outcome};
}

pub mod world {
    //! The state of a run.

    pub use folkmoot_engine::world::World;
}

pub mod metrics {
    //! What is measured in a run.

    pub use folkmoot_engine::metrics::{Metric, Recorder, Unit, all};
}

pub mod agents {
    //! The trait for a voter of your own, and what that voter sees.

    pub use folkmoot_base::rules::Asks;
    pub use folkmoot_engine::agents::{Opinion, Reading, Response, Voter};
    pub use folkmoot_engine::world::Seen;
}

pub mod units {
    //! Quantities that carry their unit: ticks, money, voting weight, exact ratios and ids.

    pub use folkmoot_base::units::{GroupId, Money, PartyId, ProposalId, Ratio, Tick, Weight};
}

pub mod runs {
    //! Runs in memory, singly or on many threads.

    pub use folkmoot_runs::{Ensemble, Run, Status, Worker};
}

pub mod experiment {
    //! Many runs of a scenario, written to a result folder.

    pub use folkmoot_analysis::power::DisputeMetrics;
    pub use folkmoot_runs::error::Error;
    pub use folkmoot_sweep::execution::{
        Completion, Progress, RunOptions, RunRequest, RunResults, run_scenario,
    };
}

pub mod export {
    //! The formats in which results are written.

    pub use folkmoot_plots::Plots;
    pub use folkmoot_runs::folder::Format;
}

pub mod folder {
    //! What a result folder records about the program that wrote it, and how the folder is opened.

    pub use folkmoot_runs::folder::{BUILD, Build, Mode};
}

pub mod prelude;

pub mod report;

pub mod guide;

// Public only for the executable and the Python package.
#[doc(hidden)]
pub mod cli;
