//! The items that most programs need: load a scenario, simulate it, read metrics, compare rule sets
//! and compute voting power.
//!
//! # Simulate one run
//!
//! A [`Scenario`] describes an organisation and its rules. [`PRESETS`] holds the built-in ones, and
//! [`Problems`] lists the errors of an invalid one. A [`Simulation`] advances one replicate tick by
//! tick; after each tick you can read the state ([`World`]) and what happened ([`Event`], with an
//! [`Outcome`] for each decided proposal). A [`Recorder`] collects what a [`Metric`] from
//! [`metrics`] needs.
//!
//! ```
//! use folkmoot::prelude::*;
//!
//! let scenario = Scenario::parse(PRESETS[0].name, PRESETS[0].text)?;
//! let (mut simulation, mut record) = (Simulation::new(&scenario, 0), Recorder::new(&scenario));
//! let mut executed = 0;
//! while simulation.step() {
//!     let world: &World = simulation.world();
//!     record.observe(world, simulation.events());
//!     executed += simulation.events().iter().filter(|event| matches!(event, Event::Decided(_, Outcome::Executed))).count();
//! }
//!
//! let delay: &Metric<_> = metrics::all().find(|metric| metric.id == "delay_p90_days").expect("a built-in metric");
//! assert!(executed > 0 && delay.value.of_run()(&record).is_some());
//! # Ok::<(), Problems>(())
//! ```
//!
//! # Run many replicates in memory
//!
//! An [`Ensemble`] runs replicates on several threads and returns one [`Run`] for each. Setting the
//! flag stops it early.
//!
//! ```
//! use folkmoot::prelude::*;
//! use std::sync::atomic::AtomicBool;
//!
//! let scenario = Scenario::parse(PRESETS[0].name, PRESETS[0].text)?;
//! let metrics = ["delay_p90_days".to_owned()];
//! let ensemble = Ensemble { scenarios: vec![&scenario], replicates: 0..3, metrics: &metrics, threads: 2 };
//! let runs: Vec<Vec<Run>> = ensemble.rows(&AtomicBool::new(false), || ())?.expect("not stopped");
//!
//! let delays: Vec<f64> = runs[0].iter().filter_map(|run| run.metrics[0]).collect();
//! assert_eq!(delays.len(), 3);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Compare rule sets
//!
//! [`compare()`] runs the rule sets of a [`CompareRequest`] with common random numbers and returns
//! a [`Comparison`]. This example gives members 14 days to object instead of 24 hours, and measures
//! the extra delay.
//!
//! ```
//! use folkmoot::prelude::*;
//! use std::sync::atomic::AtomicBool;
//!
//! let preset = PRESETS.iter().find(|preset| preset.name == "partnership").expect("a built-in scenario");
//! let with_window = |window: &str| {
//!     let edit = ("decisions.operational.route.review.optimistic.window".to_owned(), format!("{window:?}"));
//!     Scenario::parse_with(preset.name, preset.text, &[edit]).map(|(scenario, _warnings)| scenario)
//! };
//! let (scenarios, metrics) = ([with_window("24 hours")?, with_window("14 days")?], ["delay_p90_days".to_owned()]);
//! let request = CompareRequest { scenarios: &scenarios, metrics: &metrics, replicates: 5, threads: 1 };
//! let comparison: Comparison = compare(&request, Vec::new(), &AtomicBool::new(false), &mut |_| Ok(()))?.expect("not stopped");
//!
//! let extra_delay = comparison.pairs[0].contrasts[0].paired.expect("five pairs");
//! assert!(extra_delay.difference > 0.0);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Write a result folder
//!
//! [`run_scenario`] does what `folkmoot run` does. A [`RunRequest`] names the scenario,
//! [`RunOptions`] holds the options, and the [`Completion`] carries the [`RunResults`] unless the
//! experiment was stopped.
//!
//! ```
//! use folkmoot::{export::Plots, prelude::*};
//! use std::sync::atomic::AtomicBool;
//!
//! let scenario = Scenario::parse(PRESETS[0].name, PRESETS[0].text)?;
//! let folder = tempfile::tempdir()?;
//! let out = folder.path().join("results");
//! let how = RunOptions { plots: Plots::None, ..RunOptions::new("my-program", &out) };
//! let request = RunRequest { scenario: &scenario, replicates: 2, how };
//!
//! let conclusion: Completion<RunResults> = run_scenario(&request, &AtomicBool::new(false), &mut |_progress| ())?;
//! assert!(matches!(conclusion, Completion::Finished(results) if results.runs.ok == 2));
//! assert!(out.join("runs.csv").is_file());
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Sweep a parameter
//!
//! A [`Plan`] is a checked experiment file, and [`Overrides`] replace its seed or number of
//! replicates. [`sweep()`] runs a [`SweepRequest`] into a result folder and returns
//! [`SweepResults`].
//!
//! ```
//! use folkmoot::{export::Plots, prelude::*};
//! use std::sync::atomic::AtomicBool;
//!
//! let folder = tempfile::tempdir()?;
//! let (experiment, out) = (folder.path().join("meetings.toml"), folder.path().join("results"));
//! std::fs::write(folder.path().join("partnership.toml"), PRESETS[0].text)?;
//! let text = r#"
//!     schema = 1
//!     question = "How often should the core team meet?"
//!     scenario = "partnership.toml"
//!     replicates = 200
//!     [levers]
//!     "bodies.core.meets.every" = ["7 days", "30 days"]
//! "#;
//! std::fs::write(&experiment, text)?;
//!
//! let plan = Plan::load(&experiment, Overrides { replicates: Some(2), ..Overrides::default() })?;
//! let how = RunOptions { plots: Plots::None, ..RunOptions::new("my-program", &out) };
//! let request = SweepRequest { plan: &plan, shard: None, parts: None, how };
//! let conclusion: Completion<SweepResults> = sweep(&request, &AtomicBool::new(false), &mut |_progress| ())?;
//! assert!(matches!(conclusion, Completion::Finished(results) if results.runs.ok == 4));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Compute voting power
//!
//! A [`Game`] says which coalitions win. The [`Banzhaf`] and [`Shapley`] indices measure how often
//! each player is pivotal.
//!
//! ```
//! use folkmoot::prelude::*;
//!
//! // Any two of the three players have a majority, so 2 votes give as much power as 49.
//! let game = Game::weighted(&[49, 49, 2], 51).expect("all players together reach the quota");
//! let banzhaf = Banzhaf::exact(&game).expect("a small game");
//! let shapley = Shapley::exact(&game).expect("a small game");
//! assert!((banzhaf.absolute[2].value - 0.5).abs() < 1e-12);
//! assert!((shapley.index[2].value - 1.0 / 3.0).abs() < 1e-12);
//! ```
//!
//! # Compute confidence intervals
//!
//! [`mean`] and [`t_interval`] summarise one sample with an [`Interval`]. [`paired()`] compares two
//! samples run by run; its result, a [`Paired`], can show a difference that the spread between runs
//! would hide.
//!
//! ```
//! use folkmoot::prelude::*;
//!
//! let (before, after) = ([10.0, 20.0, 30.0, 40.0], [11.0, 22.0, 31.0, 42.0]);
//! let interval: Interval = t_interval(&before, 0.95).expect("several values");
//! assert_eq!(mean(&before), Some(25.0));
//! assert!(interval.low < 10.0 && interval.high > 40.0);
//!
//! let effect: Paired = paired(&before, &after, 0.95).expect("four pairs");
//! assert!(effect.interval.is_some_and(|interval| interval.low > 0.0));
//! ```
//!
//! # Work with exact quantities
//!
//! [`Money`] and [`Weight`] are integers, and a [`Ratio`] compares them with a threshold without
//! rounding.
//!
//! ```
//! use folkmoot::prelude::*;
//!
//! assert_eq!(Money(12 * Money::MAJOR) + Money(50), Money(1_250));
//!
//! let (yes, all) = (Weight(2 * Weight::ONE.0), Weight(3 * Weight::ONE.0));
//! let two_thirds = Ratio::new(2, 3).expect("the denominator is not zero");
//! assert!(two_thirds.is_reached_by(yes.0, all.0) && !two_thirds.is_exceeded_by(yes.0, all.0));
//! ```

pub use crate::engine::Simulation;
pub use crate::event::{Event, Outcome};
pub use crate::experiment::{Completion, RunOptions, RunRequest, RunResults, run_scenario};
pub use crate::metrics::{self, Metric, Recorder};
pub use crate::runs::{Ensemble, Run};
pub use crate::scenario::{PRESETS, Problems, Scenario};
pub use crate::units::{Money, Ratio, Weight};
pub use crate::world::World;
pub use folkmoot_analysis::compare::comparison::{CompareRequest, Comparison, compare};
pub use folkmoot_base::power::{Banzhaf, Game, Shapley};
pub use folkmoot_base::stats::{Interval, Paired, mean, paired, t_interval};
pub use folkmoot_runs::plan::{Overrides, Plan};
pub use folkmoot_sweep::{SweepRequest, SweepResults, sweep};
