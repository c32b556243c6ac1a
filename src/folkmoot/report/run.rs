//! The report of `folkmoot run`.

use super::json;
use super::stage_highlights::highlights;
use folkmoot_analysis::power::Rights;
use folkmoot_analysis::power::authority_text::Authority;
use folkmoot_analysis::stress::Takeover;
use folkmoot_base::stats::Summary;
use folkmoot_engine::control::step_seats::on_first_day;
use folkmoot_engine::metrics::{Milestone, PowerBalance, StageTotals, timeline};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::power_scope::power_notes;
use folkmoot_runs::MODEL_VERSION;
use folkmoot_runs::folder::{Finding, HonestMeans};
use folkmoot_sweep::execution::{Recovery, RunResults};
use serde::{Serialize, Serializer};

/// The results of one scenario over many runs.
#[derive(Serialize)]
pub struct RunReport<'a> {
    /// The scenario's name.
    pub scenario: &'a str,
    /// The random seed.
    #[serde(serialize_with = "json::serialize_seed")]
    pub seed: u64,
    /// The number of runs, including failed ones.
    pub replicates: u64,
    /// The version of the model.
    pub model_version: &'a str,
    /// Each metric's summary and honest mean.
    #[serde(serialize_with = "serialize_metrics")]
    pub metrics: Vec<RunMetric<'a>>,
    /// What each stage did, summed over all runs.
    pub stages: &'a [StageTotals],
    /// A sentence on the most notable stages; `None` if no run finished.
    pub stands_out: Option<String>,
    /// The number of runs that failed and are not counted.
    pub runs_failed: u64,
    /// The changes that are not switched off, in the order in which they typically begin. Not
    /// serialised if empty.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub timeline: Vec<Milestone>,
    /// The recovery from the changes that `without` names. Not serialised if empty.
    #[serde(skip_serializing_if = "<[Recovery]>::is_empty")]
    pub recovery: &'a [Recovery],
    /// Who gives the money and who holds power.
    pub power_balance: PowerBalance,
    /// The complete results. Not serialised.
    #[serde(skip)]
    pub results: &'a RunResults,
    /// What formal power leaves out, as sentences: see [`power_notes`].
    pub power_notes: Vec<String>,
    /// Who decides what, with nobody dishonest.
    pub authority: &'a Authority,
    /// What each side can do.
    pub rights: &'a Rights,
    /// Who could take control by election or by joining; `None` if no such body decides on money.
    pub takeover: Option<Takeover>,
}

/// The results of one metric.
pub struct RunMetric<'a> {
    /// The metric's id.
    pub id: &'a str,
    /// The summary of the runs as the scenario states them; `None` if no run has a value.
    pub summary: Option<&'a Summary>,
    honest_means: Option<&'a HonestMeans>,
}

/// Serialises the metrics as an object by id, in their order.
fn serialize_metrics<S: Serializer>(
    metrics: &[RunMetric],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_map(metrics.iter().map(|metric| {
        let stated = json::summary(metric.summary);
        let figures = match metric.honest_means {
            Some(means) => json::merge(stated, json::honest_mean(means.get(metric.id))),
            None => stated,
        };
        (metric.id, figures)
    }))
}

impl<'a> RunReport<'a> {
    /// Reports the results that [`run_scenario`](folkmoot_sweep::execution::run_scenario) returned
    /// for a scenario.
    pub fn new(scenario: &'a Scenario, results: &'a RunResults) -> Self {
        let summary =
            |id: &str| results.findings.iter().find(|finding| finding.metric.id == id)?.summary;
        let first_days =
            |id: &str| summary(id).map(|days| (days.n, [days.q05, days.q50, days.q95]));
        let metric = |finding: &'a Finding| RunMetric {
            id: &finding.metric.id,
            summary: finding.summary.as_ref(),
            honest_means: results.honest_means.as_ref(),
        };

        RunReport {
            scenario: &scenario.name,
            seed: scenario.seed,
            replicates: results.runs.total(),
            model_version: MODEL_VERSION,
            metrics: results.findings.iter().map(metric).collect(),
            stages: &results.stages,
            stands_out: highlights(scenario, &results.stages),
            runs_failed: results.runs.failed(),
            timeline: timeline(scenario, results.runs.ok, first_days),
            recovery: &results.recovery,
            power_balance: PowerBalance::new(scenario, |id| Some(summary(id)?.mean)),
            results,
            power_notes: power_notes(scenario),
            authority: &results.authority,
            rights: &results.rights,
            takeover: on_first_day(scenario, Takeover::of),
        }
    }
}

/// Returns the mean of a metric among some findings; `None` if no run has a value.
pub(crate) fn metric_mean(findings: &[Finding], id: &str) -> Option<f64> {
    let finding = findings.iter().find(|finding| finding.metric.id == id)?;
    Some(finding.summary?.mean)
}
