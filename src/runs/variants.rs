//! Evaluates variants of a scenario: derives them by edits, runs them with common random numbers
//! and compares them in pairs.
//!
//! ```text
//!   scenario + edits --> Variant --> Evaluator::run --> one Sample each --> paired differences
//! ```
//!
//! The searches for a better rule and the analyses of assumptions all build on this module. Each of
//! them supplies its own candidates and decides which to keep.

use super::{Ensemble, Run, Status, Worker};
use crate::error::Error;
use folkmoot_base::stats::{self, Kind, Paired};
use folkmoot_engine::scenario::{Problems, Scenario};
use std::ops::Range;
use std::sync::atomic::AtomicBool;

/// The reason why a search or an experiment ended without a result.
#[derive(Debug, thiserror::Error)]
pub enum Halt {
    /// The stop flag was set.
    #[error("interrupted")]
    Interruption,
    /// The input was invalid, or the system failed.
    #[error(transparent)]
    Fault(#[from] Error),
}

/// Converts an interruption to `None`, which is how the functions of the manual report it.
pub fn unless_interrupted<T>(result: Result<T, Halt>) -> Result<Option<T>, Error> {
    match result {
        Ok(value) => Ok(Some(value)),
        Err(Halt::Interruption) => Ok(None),
        Err(Halt::Fault(error)) => Err(error),
    }
}

/// An edited scenario.
pub struct Variant {
    /// The scenario after the edits.
    pub scenario: Scenario,
    /// The number of warnings from loading the scenario.
    pub n_warnings: usize,
}

impl Variant {
    /// Applies edits as `--set` does; `None` if the result is invalid. Without edits, this gives
    /// the baseline. The variant keeps the scenario's unit of value and its prices.
    pub fn new(scenario: &Scenario, edits: &[(String, String)]) -> Option<Variant> {
        Variant::try_new(scenario, edits).ok()
    }

    /// Applies edits like [`Variant::new`], but returns the problems if the result is invalid.
    pub fn try_new(original: &Scenario, edits: &[(String, String)]) -> Result<Variant, Problems> {
        let parse = |edits: &[(String, String)]| {
            Scenario::parse_with(&original.name, &original.resolved, edits)
        };
        let (mut scenario, warnings) = parse(edits)?;
        let shared = scenario.edits_to_share_defaults(original);
        if !shared.is_empty() {
            (scenario, _) = parse(&[edits, &shared].concat())?;
        }
        scenario.scope.clone_from(&original.scope);
        scenario.winds_down_at = original.winds_down_at;
        Ok(Variant { scenario, n_warnings: warnings.len() })
    }

    /// Whether the variant may be recommended: it must not have more warnings than the baseline.
    pub fn is_advisable(&self, baseline: &Variant) -> bool {
        self.n_warnings <= baseline.n_warnings
    }
}

/// Runs scenarios with common random numbers.
pub struct Evaluator<'a> {
    /// Ids of the metrics to keep.
    pub metrics: &'a [String],
    /// The number of threads.
    pub threads: usize,
    /// The flag that interrupts the runs.
    pub stop: &'a AtomicBool,
}

impl Evaluator<'_> {
    /// Returns one sample per scenario, in order, and calls `done` after each scenario.
    pub fn run(
        &self,
        scenarios: Vec<&Scenario>,
        replicates: Range<u64>,
        done: impl FnMut(),
    ) -> Result<Vec<Sample>, Halt> {
        let ensemble =
            Ensemble { scenarios, replicates, metrics: self.metrics, threads: self.threads };
        let row = |run: Run| (run.status, run.metrics);
        let sample = |runs: Vec<Run>| Sample {
            metrics: self.metrics.to_vec(),
            runs: runs.into_iter().map(row).collect(),
        };
        Ok(ensemble
            .rows(self.stop, done)?
            .ok_or(Halt::Interruption)?
            .into_iter()
            .map(sample)
            .collect())
    }
}

/// The results of one scenario. Run `r` of two samples of the same replicates used the same random
/// numbers.
#[derive(Clone, Debug, PartialEq)]
pub struct Sample {
    /// Ids of the metrics. The methods panic on any other id.
    pub metrics: Vec<String>,
    /// The status of each run and its value of each metric. Append to it to add replicates.
    pub runs: Vec<(Status, Vec<Option<f64>>)>,
}

impl Sample {
    /// Returns the index of a metric among a run's values.
    pub fn index(&self, metric: &str) -> usize {
        self.metrics.iter().position(|id| id == metric).expect("the metric was evaluated")
    }

    /// Returns a metric's value in every run; `None` where it is undefined or the run failed.
    pub fn column(&self, metric: &str) -> impl Iterator<Item = Option<f64>> {
        let index = self.index(metric);
        self.runs.iter().map(move |(_, values)| values[index])
    }

    /// Returns a metric's values in the runs that have one.
    pub fn values(&self, metric: &str) -> Vec<f64> {
        self.column(metric).flatten().collect()
    }

    /// Counts the runs that panicked or exceeded a limit.
    pub fn n_failed(&self) -> u64 {
        self.runs.iter().filter(|(status, _)| *status != Status::Ok).count() as u64
    }

    /// Returns `variant` minus `self`, over the replicates that have a value in both. `kind`
    /// selects the type of interval.
    pub fn difference(
        &self,
        variant: &Sample,
        metric: &str,
        kind: Kind,
        level: f64,
    ) -> Option<Paired> {
        let pairs = self
            .column(metric)
            .zip(variant.column(metric))
            .filter_map(|(before, after)| before.zip(after));
        let (before, after): (Vec<f64>, Vec<f64>) = pairs.unzip();
        if kind == Kind::YesNo {
            stats::paired_yes_no(&before, &after, level)
        } else {
            stats::paired(&before, &after, level)
        }
    }
}

/// Returns Holm's adjusted p value for each of a family of differences; `None` where a difference
/// has no p value.
pub fn holm_adjusted(family: &[Option<Paired>]) -> Vec<Option<f64>> {
    let p_values = || family.iter().map(|paired| (*paired)?.p);
    let mut adjusted = stats::holm(&p_values().flatten().collect::<Vec<f64>>()).into_iter();
    p_values().map(|p| p.and_then(|_| adjusted.next())).collect()
}

/// Repeats the baseline's runs with a variant on the calling thread, and returns the first that
/// newly fails or has any other value, at the end or at a reporting date. Most variants differ at
/// once, so the remaining replicates are not run.
pub fn first_difference(baseline: &[Run], variant: &Scenario) -> Option<Run> {
    let stop = AtomicBool::new(false);
    let mut worker = Worker::new(variant, &stop);
    baseline.iter().find_map(|before| {
        let newly_fails = |after: &Run| after.status != before.status && after.status != Status::Ok;
        let differs = |after: &Run| {
            newly_fails(after) || after.metrics != before.metrics || after.series != before.series
        };
        worker.run(before.replicate).filter(differs)
    })
}
