//! Reports of `folkmoot stress`: attacks and remedies, or the outcome of a file of limits.

use folkmoot_analysis::stress::{
    Gate, Halt, LeftOut, PlanEvaluator, Remedies, Ruling, SearchOptions, StageBound,
    Vulnerabilities,
};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::MODEL_VERSION;
use serde::Serialize;

/// The settings of a stress test and its findings, which are [`Attacks`] or [`Limits`].
#[derive(Serialize)]
pub struct StressReport<F> {
    /// The scenario's name.
    pub scenario: String,
    /// The scenario's seed.
    #[serde(serialize_with = "super::json::serialize_seed")]
    pub seed: u64,
    /// The model version of this build.
    pub model_version: &'static str,
    /// The adversary's goal and means, and the size of the search.
    pub terms: SearchOptions,
    /// Number of runs in total.
    pub runs: u64,
    /// What the search found.
    #[serde(flatten)]
    pub findings: F,
    /// Attack plans that were invalid under the rules that they were tried against.
    pub invalid_plans: LeftOut,
    /// Plans with which a run failed.
    pub failed_plans: LeftOut,
}

/// The findings of a search for attacks and remedies.
#[derive(Serialize)]
pub struct Attacks {
    /// The attacks found.
    pub attacks: Vulnerabilities,
    /// The cost of buying each stage outright.
    pub bounds: Vec<StageBound>,
    /// The rule changes that help most; `None` if none were tested.
    pub remedies: Option<Remedies>,
}

/// The findings of [`check_limits`].
#[derive(Serialize)]
pub struct Limits {
    /// The outcome for each limit, in the order of the file.
    pub limits: Vec<Ruling>,
}

/// Tests each limit of `gate` against the attack plan that exceeds it most often.
///
/// # Errors
/// If `lab` is stopped or fails.
pub fn check_limits(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
    gate: &Gate,
) -> Result<StressReport<Limits>, Halt> {
    let limits = gate
        .limits
        .iter()
        .map(|limit| limit.check(lab, scenario, terms))
        .collect::<Result<_, _>>()?;
    Ok(build_report(lab, scenario, terms.clone(), Limits { limits }))
}

pub(crate) fn build_report<F>(
    lab: &PlanEvaluator,
    scenario: &Scenario,
    terms: SearchOptions,
    findings: F,
) -> StressReport<F> {
    StressReport {
        scenario: scenario.name.clone(),
        seed: scenario.seed,
        model_version: MODEL_VERSION,
        terms,
        runs: lab.n_runs(),
        findings,
        invalid_plans: lab.invalid_plans().clone(),
        failed_plans: lab.failed_plans().clone(),
    }
}
