//! The items that most programs need: load a scenario, simulate it, read metrics, compare rule sets and compute voting power.
//!
//! This example gives members 14 days to object instead of 24 hours, and measures the extra delay. Replicate `r` of both scenarios
//! uses the same random numbers, so the runs are compared in pairs.
//!
//! ```
//! use folkmoot::prelude::*;
//!
//! let preset = PRESETS.iter().find(|preset| preset.name == "partnership").expect("a shipped scenario");
//! let metric = metrics::all().find(|metric| metric.id == "delay_p90_days").expect("a shipped metric");
//! let delays = |window: &str| -> Result<Vec<f64>, Problems> {
//!     let edit = ("decisions.operational.route.review.optimistic.window".to_owned(), format!("{window:?}"));
//!     let (scenario, _warnings) = Scenario::parse_with(preset.name, preset.text, &[edit])?;
//!     let run = |replicate| {
//!         let (mut simulation, mut record) = (Simulation::new(&scenario, replicate), Record::new(&scenario));
//!         while simulation.step() {
//!             record.observe(simulation.world(), simulation.events());
//!         }
//!         metric.value.of_run()(&record).expect("every run decides a proposal")
//!     };
//!     Ok((0..5).map(run).collect())
//! };
//!
//! let effect = paired(&delays("24 hours")?, &delays("14 days")?, 0.95).expect("five pairs");
//! assert!(effect.difference > 0.0);
//! # Ok::<(), Problems>(())
//! ```

pub use crate::engine::Simulation;
pub use crate::event::{Event, Outcome};
pub use crate::experiment::compare::{Comparison, Contest, compare};
pub use crate::experiment::sweep::{SweepRequest, SweepResults, sweep};
pub use crate::experiment::{Conclusion, How, RunRequest, RunResults, conduct};
pub use crate::metrics::{self, Metric, Record};
pub use crate::plan::{Instead, Plan};
pub use crate::power::{Banzhaf, Game, Shapley};
pub use crate::runs::{Ensemble, Run};
pub use crate::scenario::{PRESETS, Problems, Scenario};
pub use crate::stats::{Interval, Paired, mean, paired, t_interval};
pub use crate::units::{Money, Ratio, Weight};
pub use crate::world::World;
