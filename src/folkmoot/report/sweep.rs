//! The reports of `folkmoot sweep`, `sweep --dry-run` and `merge`.

use super::json;
use folkmoot_base::stats::Summary;
use folkmoot_runs::plan::Plan;
use folkmoot_sweep::{Probe, SweepResults, probe};
use serde::{Serialize, Serializer};

/// The results of a sweep, by design point.
#[derive(Serialize)]
pub struct SweepReport<'a> {
    /// The experiment's name.
    pub experiment: &'a str,
    /// The name of its scenario.
    pub scenario: &'a str,
    /// The random seed.
    #[serde(serialize_with = "json::serialize_seed")]
    pub seed: u64,
    /// The version of the model that produced the runs.
    pub model_version: &'a str,
    /// The number of runs, including failed ones.
    pub runs: u64,
    /// The number of runs that failed and are not counted.
    pub runs_failed: u64,
    /// The design points; empty for a shard.
    pub points: Vec<PointReport<'a>>,
    /// The cost of the work of merit 1 that counts as a value of 1; see [`Plan::value_unit`].
    pub value_unit: Option<f64>,
}

/// The results at one design point.
#[derive(Serialize)]
pub struct PointReport<'a> {
    /// The point's id.
    pub point: &'a str,
    /// Each axis's path, and its value as TOML text.
    #[serde(serialize_with = "serialize_axes")]
    pub axes: Vec<(&'a String, &'a String)>,
    /// Each metric's id and summary; `None` if no run has a value.
    #[serde(serialize_with = "json::serialize_summaries")]
    pub metrics: Vec<(&'a str, Option<&'a Summary>)>,
}

impl<'a> SweepReport<'a> {
    /// Reports the results that [`sweep`](folkmoot_sweep::sweep) returned.
    /// `model_version` is the plan's, or for a merge that of the shards.
    pub fn new(plan: &'a Plan, results: &'a SweepResults, model_version: &'a str) -> Self {
        let points =
            results.told.iter().flat_map(|summary| plan.points.iter().zip(&summary.points));
        let points = points.map(|(point, statistics)| PointReport {
            point: &point.id,
            axes: plan.axes.iter().map(|axis| &axis.path).zip(&point.texts).collect(),
            metrics: plan
                .columns
                .iter()
                .zip(statistics)
                .map(|(column, of)| (column.id.as_str(), of.summary.as_ref()))
                .collect(),
        });

        let experiment = &plan.name;
        let scenario = &plan.base.name;
        let seed = plan.base.seed;
        let runs = results.runs.total();
        let runs_failed = results.runs.failed();
        SweepReport {
            experiment,
            scenario,
            seed,
            model_version,
            runs,
            runs_failed,
            points: points.collect(),
            value_unit: plan.value_unit(),
        }
    }
}

/// Serialises axes as an object of their parsed values by path.
fn serialize_axes<S: Serializer>(
    axes: &[(&String, &String)],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let parse = |text: &str| serde_json::to_value(text.parse::<toml::Value>().ok()?).ok();
    serializer.collect_map(axes.iter().map(|(path, text)| (path, parse(text))))
}

/// The size and cost of a sweep that has not been run.
#[derive(Serialize)]
pub struct DryRunReport<'a> {
    /// The experiment's name.
    pub experiment: &'a str,
    /// The number of design points.
    pub points: usize,
    /// The estimated runs, time and disk space.
    #[serde(flatten)]
    pub estimate: Probe,
}

impl<'a> DryRunReport<'a> {
    /// Times a few pilot runs, and extrapolates to the whole plan on `threads` threads.
    pub fn new(plan: &'a Plan, threads: usize) -> Self {
        DryRunReport {
            experiment: &plan.name,
            points: plan.points.len(),
            estimate: probe(plan, threads),
        }
    }
}
