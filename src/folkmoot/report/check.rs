//! Reports of `folkmoot check`: a valid scenario's warnings and size, and its parameters that have
//! no effect.

use folkmoot_analysis::sensitivity::dead::{Baseline, Liveness, Variation, vary_all};
use folkmoot_base::units::GroupId;
use folkmoot_engine::scenario::{Problem, Receipt, Scenario, Severity};
use folkmoot_runs::error::Error;
use folkmoot_sweep::execution::counterfactual;
use serde::{Serialize, Serializer};
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};

/// The warnings about a valid scenario, and estimates of what one run needs.
#[derive(Serialize)]
pub struct CheckReport {
    /// The scenario's name.
    pub name: String,
    /// Drafting flaws and other warnings.
    #[serde(serialize_with = "serialize_problems")]
    pub warnings: Vec<Problem>,
    /// Remarks that need no action.
    #[serde(serialize_with = "serialize_problems")]
    pub notes: Vec<Problem>,
    /// Paths of the stages whose participation the pilot runs could not measure.
    pub untried: Vec<String>,
    /// Number of members on day 0.
    pub parties: u64,
    /// Expected number of proposals in a run, rounded.
    pub proposals: f64,
    /// Number of ticks in a run.
    pub ticks: u32,
    /// Number of reporting dates.
    pub dates: u32,
    /// Estimated memory of a run.
    pub bytes: f64,
    /// Each cell's name and its work as a share of its capacity, if every proposal were approved.
    #[serde(serialize_with = "super::json::serialize_pairs")]
    pub loads: Vec<(String, f64)>,
    /// Months until the money above the reserve runs out, if every proposal were approved; `None`
    /// if it never does.
    pub runway_months: Option<f64>,
    /// What has become of the rows of each table of requests, by the name of its stream.
    pub receipts: BTreeMap<String, Receipt>,
    /// The scenario with every default filled in, if requested.
    pub resolved: Option<String>,
    /// Number of versions of the rules, that of day 0 included; `None` if the scenario has no
    /// changes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub versions: Option<usize>,
}

impl CheckReport {
    /// Completes the check of a scenario. The first three arguments are the result of
    /// [`folkmoot_explain::drafting::review`].
    ///
    /// # Errors
    /// If the scenario is invalid without the rule that its question is about.
    pub fn new(
        scenario: &Scenario,
        problems: &[Problem],
        untried: Vec<String>,
        with_resolved: bool,
    ) -> Result<Self, Error> {
        counterfactual(scenario)?;

        let outlook = scenario.outlook();
        let (warnings, notes) =
            problems.iter().cloned().partition(|problem| problem.severity == Severity::Warning);

        Ok(CheckReport {
            name: scenario.name.clone(),
            warnings,
            notes,
            untried,
            parties: (0..scenario.groups.len())
                .map(|at| u64::from(scenario.n_founders(GroupId::at(at))))
                .sum(),
            proposals: scenario.demand.proposals().round(),
            ticks: scenario.horizon.0,
            dates: scenario.demand.dates,
            bytes: scenario.demand.peak_bytes().round(),
            loads: scenario.cells.iter().map(|cell| cell.name.clone()).zip(outlook.loads).collect(),
            receipts: scenario.receipts.clone(),
            runway_months: outlook.runway_months,
            resolved: with_resolved.then(|| scenario.resolved.clone()),
            versions: (!scenario.changes.is_empty()).then(|| scenario.all_versions().count()),
        })
    }
}

fn serialize_problems<S: Serializer>(
    problems: &[Problem],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(problems.iter().map(Problem::json))
}

/// The result of varying each parameter of a scenario in turn, with common random numbers.
#[derive(Default, Serialize)]
pub struct InertParametersReport {
    /// The scenario's name.
    pub name: String,
    /// Number of runs for each value.
    pub replicates: u64,
    /// Number of parameters that affect a metric.
    pub moved: usize,
    /// Parameters that affect no metric.
    pub dead: Vec<TestedParameter>,
    /// Parameters for which the scenario rejects every other value.
    pub refused: Vec<TestedParameter>,
    /// Parameters for which a run failed.
    pub failed: Vec<TestedParameter>,
}

/// A parameter that was not shown to affect a metric.
#[derive(Serialize)]
pub struct TestedParameter {
    /// Its dotted path.
    pub path: String,
    /// Its value in the scenario, as TOML.
    pub value: String,
    /// The other values that were run or, if none could be, rejected.
    pub tried: Vec<String>,
    /// Why a run failed, if one did.
    #[serde(skip)]
    pub failure: Option<String>,
}

impl InertParametersReport {
    /// Varies every parameter of the scenario `name`, whose unchanged runs are `baseline`. Returns
    /// `None` if stopped.
    ///
    /// # Errors
    /// If the threads cannot be started.
    pub fn new(
        name: &str,
        baseline: &Baseline,
        threads: usize,
        stop: &AtomicBool,
    ) -> Result<Option<Self>, Error> {
        let mut report = InertParametersReport {
            name: name.to_owned(),
            replicates: baseline.replicates(),
            ..Self::default()
        };
        for Variation { knob, tried, verdict } in vary_all(baseline, threads, stop)? {
            let tried = if tried.is_empty() { knob.others } else { tried };
            let parameter =
                |failure| TestedParameter { path: knob.path, value: knob.found, tried, failure };
            match verdict {
                Liveness::Moved(_) => report.moved += 1,
                Liveness::Still => report.dead.push(parameter(None)),
                Liveness::Refused => report.refused.push(parameter(None)),
                Liveness::Failed(note) => report.failed.push(parameter(Some(note))),
            }
        }
        Ok((!stop.load(Ordering::Relaxed)).then_some(report))
    }
}
