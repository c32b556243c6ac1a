//! The runs that the screen of `run` leads with, where the scenario has an adversary: the same
//! replicates with nobody dishonest.

use super::Authority;
use folkmoot_base::stats::mean;
use folkmoot_engine::metrics::{Column, StageLedger};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::Dates;
use folkmoot_runs::folder::pooled::Decisiveness;
use folkmoot_runs::folder::series::{Spread, spread};
use folkmoot_runs::folder::{Counts, Finding, HonestMeans, Statistics, known};

/// The results of a scenario's runs with nobody dishonest, by metric and replicate. NaN stands for
/// a missing value.
pub struct HonestRuns {
    /// The scenario without its adversary.
    pub scenario: Scenario,
    /// The metrics that were collected.
    pub metrics: Vec<Column>,
    /// The values of each metric, by replicate; NaN where a metric is undefined.
    pub values: Vec<Vec<f64>>,
    /// How the runs ended.
    pub counts: Counts,
    /// The ids of the metrics that have a time series. `series` holds their values by date, metric
    /// and replicate.
    pub dated: Vec<String>,
    /// The values of the time series.
    pub series: Vec<Vec<f64>>,
    /// The sums of [`folkmoot_runs::Run::stages`].
    pub sums: Vec<f64>,
}

impl HonestRuns {
    /// Summarises each metric, as a run of the honest scenario by itself would.
    pub fn findings(&self) -> Vec<Finding> {
        let mut pooled = Decisiveness::new(&self.scenario, self.metrics.iter().enumerate());
        let n_runs = self.values.first().map_or(0, Vec::len);
        for see in [Decisiveness::count, Decisiveness::leave_out] {
            for run in 0..n_runs {
                let cells: Vec<f64> = self.values.iter().map(|values| values[run]).collect();
                see(&mut pooled, 0, &cells);
            }
        }

        let mut findings = Vec::new();
        for (column, (metric, values)) in self.metrics.iter().zip(&self.values).enumerate() {
            let mut values: Vec<f64> = known(values).collect();
            let mut statistics = Statistics::of(&mut values, metric.unit.kind());
            pooled.correct(column, &mut statistics);
            findings.push(statistics.about(metric));
        }
        findings
    }

    /// Returns the mean of each metric, with its interval.
    pub fn means(&self) -> HonestMeans {
        let findings = self.findings().into_iter();
        findings.filter_map(|it| Some((it.metric.id, it.summary?.into()))).collect()
    }

    /// Returns the spread of each time series at each reporting date.
    pub fn spreads(&self) -> Vec<Spread> {
        let days = Dates::of(&self.scenario).days();
        let places = days.flat_map(|day| self.dated.iter().map(move |id| (day, id.clone())));
        places.zip(&self.series).map(|((day, id), values)| spread(day, id, values)).collect()
    }

    /// Returns the table of who decides what, with the figures of these runs.
    pub fn authority(&self) -> Authority {
        let details = self.sums.iter().skip(StageLedger::n_values(&self.scenario));
        let means = details.map(|sum| Some(sum / self.counts.ok as f64));
        authority_of(&self.scenario, self.counts.ok, &means.collect::<Vec<_>>())
    }
}

/// Returns the mean of the values that are not missing (NaN).
pub fn mean_of_known(values: &[f64]) -> Option<f64> {
    mean(&known(values).collect::<Vec<f64>>())
}

/// Returns the table of one scenario from the means of [`Authority::metric_ids`], in their order.
pub fn authority_of(scenario: &Scenario, n_runs: u64, means: &[Option<f64>]) -> Authority {
    let ids = Authority::metric_ids(scenario);
    let mean = |_, id: &str| *means.get(ids.iter().position(|own| own == id)?)?;
    Authority::new(&[scenario], &[n_runs], &mean)
}
