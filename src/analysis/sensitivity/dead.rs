//! Finds parameters that have no effect, by varying one at a time with common random numbers.
//!
//! A parameter that changes no metric, at the end or at any reporting date, is either ignored or
//! has nothing to act on: the attention of a group that is never consulted, or a stage whose guard
//! never holds.

use folkmoot_engine::metrics::Columns;
use folkmoot_engine::scenario::{self, Problems, Scenario, knobs};
use folkmoot_runs::error::Error;
use folkmoot_runs::variants::{Variant, first_difference};
use folkmoot_runs::{Pool, Run, Status, Worker};
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicBool;

/// Whether varying a parameter changed any metric.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Liveness {
    /// This value moved a metric.
    Moved(String),
    /// None of the values that could be run moved anything.
    Still,
    /// The scenario refuses every other value.
    Refused,
    /// A run with this value failed.
    Failed(String),
}

/// A parameter, the values that were tried for it, and whether any changed a metric.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variation {
    /// The parameter.
    pub knob: scenario::Variation,
    /// The values that were run, in order. The list ends at the first value that moves a metric.
    pub tried: Vec<String>,
    /// Whether any of the values changed a metric.
    pub verdict: Liveness,
}

/// The runs of an unchanged scenario, against which varied parameters are compared.
pub struct Baseline {
    /// The scenario's file. Edits are also applied to it, so that derived defaults follow them.
    scenario_path: PathBuf,
    /// The edits with which the file was loaded, as key path and value.
    overrides: Vec<(String, String)>,
    scenario: Scenario,
    runs: Vec<Run>,
}

impl Baseline {
    /// Runs the scenario of this file after these edits, `replicates` times.
    ///
    /// # Errors
    /// What is wrong with the file or an edit.
    pub fn of_file(
        path: &Path,
        sets: &[(String, String)],
        replicates: u64,
    ) -> Result<Baseline, Problems> {
        let scenario = Scenario::parse("baseline", &Scenario::load_with(path, sets)?.0.resolved)?;
        let stop = AtomicBool::new(false);
        let mut worker = Worker::new(&scenario, &stop);
        let runs = (0..replicates).filter_map(|replicate| worker.run(replicate)).collect();
        Ok(Baseline { scenario_path: path.to_owned(), overrides: sets.to_vec(), scenario, runs })
    }

    /// Returns the number of runs for each value.
    pub fn replicates(&self) -> u64 {
        self.runs.len() as u64
    }

    /// Returns every parameter that the scenario sets, defaults included. With `absent`, also
    /// returns the parameters that it leaves out.
    pub fn knobs(&self, absent: bool) -> Vec<scenario::Variation> {
        knobs(&self.scenario.resolved, absent)
    }

    /// Gives a parameter its other values, one after the other, until one moves a metric.
    pub fn vary(&self, knob: &scenario::Variation) -> Variation {
        let mut tried = Vec::new();
        for other in &knob.others {
            for scenario in self.edited_scenarios(&knob.path, other) {
                if tried.last() != Some(other) {
                    tried.push(other.clone());
                }
                if let Some(verdict) = self.detect_effect(&scenario, other) {
                    return Variation { knob: knob.clone(), tried, verdict };
                }
            }
        }
        let verdict = if tried.is_empty() { Liveness::Refused } else { Liveness::Still };
        Variation { knob: knob.clone(), tried, verdict }
    }

    /// Applies an edit with every default held fixed and, if that gives another scenario, with the
    /// defaults that follow from the edit.
    fn edited_scenarios(&self, path: &str, value: &str) -> Vec<Scenario> {
        let edit = [(path.to_owned(), value.to_owned())];
        let resolved = Variant::new(&self.scenario, &edit).map(|variant| variant.scenario);
        let written =
            Scenario::load_with(&self.scenario_path, &[&self.overrides[..], &edit].concat())
                .ok()
                .map(|(scenario, _)| scenario);
        let mut variants: Vec<Scenario> = resolved.into_iter().chain(written).collect();
        variants.dedup_by(|second, first| second.resolved == first.resolved);
        variants
    }

    fn detect_effect(&self, variant: &Scenario, value: &str) -> Option<Liveness> {
        if metric_ids(variant) == metric_ids(&self.scenario) {
            let run = first_difference(&self.runs, variant)?;
            if run.status != Status::Ok && run.status != self.runs[run.replicate as usize].status {
                return Some(Liveness::Failed(format!("{value}: {}", run.note)));
            }
        }
        Some(Liveness::Moved(value.to_owned()))
    }
}

/// Varies every parameter that a scenario sets, in parallel. The results are in the order of the
/// parameters, and empty if `stop` was set.
///
/// # Errors
/// When the machine has no room for the runs.
pub fn vary_all(
    baseline: &Baseline,
    threads: usize,
    stop: &AtomicBool,
) -> Result<Vec<Variation>, Error> {
    let knobs = baseline.knobs(false);
    let pool = Pool::start(threads, knobs.len() as u64, baseline.scenario.demand.bytes(), stop)?;
    let answers =
        pool.answers(knobs.len() as u64, || |job| Some(baseline.vary(&knobs[job as usize])));
    Ok(answers.unwrap_or_default())
}

fn metric_ids(scenario: &Scenario) -> Vec<String> {
    Columns::of(scenario).all().map(|column| column.id.to_string()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A body that no stage asks, beside one that decides.
    const SCENARIO: &str = r#"
schema = 1
question = "What moves?"
horizon = "120 days"

[people.idle]
archetype = "community_member"
count = 3
seats = ["guild"]
attention = 1

[people.board]
archetype = "domain_expert"
count = 3
seats = ["board"]

[bodies.guild]
kind = "community"
meets = { every = "30 days", attendance = "50%" }

[bodies.board]
kind = "council"

[cells.makers]
members = 4
work = { arrivals = "1 per week", size = 1_000 }

[[decisions.operational.route]]
vote = { body = "board", period = "5 days", quorum = { participation = "40%" }, majority = "half" }
"#;

    /// Varies every parameter of `SCENARIO`, with the stop flag set to `stop` from the start.
    fn answers(stop: bool) -> Vec<Variation> {
        let place = tempfile::tempdir().expect("a folder can be made");
        let path = place.path().join("small.toml");
        std::fs::write(&path, SCENARIO).expect("it can be written");
        let baseline =
            Baseline::of_file(&path, &[], 8).unwrap_or_else(|problems| panic!("{problems}"));
        vary_all(&baseline, 2, &AtomicBool::new(stop)).expect("there is room")
    }

    #[test]
    #[ignore = "gate"]
    fn what_nobody_is_asked_for_is_dead_and_what_decides_is_not() {
        let answers = answers(false);
        let verdict = |path: &str| {
            let answer = answers.iter().find(|answer| answer.knob.path == path);
            answer.map(|answer| &answer.verdict).unwrap_or_else(|| panic!("no `{path}`"))
        };
        for dead in ["people.idle.attention", "people.idle.theta"] {
            assert_eq!(verdict(dead), &Liveness::Still, "{dead}");
        }
        for alive in [
            "people.board.count",
            "cells.makers.members",
            "decisions.operational.route.vote.vote.period",
            "seed",
        ] {
            assert!(matches!(verdict(alive), Liveness::Moved(_)), "{alive}");
        }
        let failed: Vec<&Variation> =
            answers.iter().filter(|answer| matches!(answer.verdict, Liveness::Failed(_))).collect();
        assert!(failed.is_empty(), "{failed:#?}");
    }

    #[test]
    fn work_that_was_stopped_gives_no_answers() {
        assert!(answers(true).is_empty());
    }
}
