//! The runs that the screen of `run` leads with, where the scenario has an adversary: the same
//! replicates with nobody dishonest.

use super::Authority;
use crate::folder::pooled::Decisiveness;
use crate::folder::series::{Spread, spread};
use crate::folder::{Counts, Finding, HonestMeans, Statistics, known};
use crate::runs::Dates;
use folkmoot_base::stats::mean;
use folkmoot_model::metrics::{Column, StageLedger};
use folkmoot_model::scenario::Scenario;

/// The results of a scenario's runs with nobody dishonest, by metric and replicate. NaN stands for
/// a missing value.
pub(crate) struct HonestRuns {
    pub scenario: Scenario,
    pub metrics: Vec<Column>,
    pub values: Vec<Vec<f64>>,
    pub counts: Counts,
    /// The ids of the metrics that have a time series. `series` holds their values by date, metric
    /// and replicate.
    pub dated: Vec<String>,
    pub series: Vec<Vec<f64>>,
    /// The sums of [`crate::runs::Run::stages`].
    pub sums: Vec<f64>,
}

impl HonestRuns {
    /// Summarises each metric, as a run of the honest scenario by itself would.
    pub(crate) fn findings(&self) -> Vec<Finding> {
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

    pub(crate) fn means(&self) -> HonestMeans {
        let findings = self.findings().into_iter();
        findings.filter_map(|it| Some((it.metric.id, it.summary?.into()))).collect()
    }

    #[cfg_attr(not(feature = "plots"), expect(dead_code, reason = "only plots show series"))]
    pub(crate) fn spreads(&self) -> Vec<Spread> {
        let days = Dates::of(&self.scenario).days();
        let places = days.flat_map(|day| self.dated.iter().map(move |id| (day, id.clone())));
        places.zip(&self.series).map(|((day, id), values)| spread(day, id, values)).collect()
    }

    pub(crate) fn authority(&self) -> Authority {
        let details = self.sums.iter().skip(StageLedger::n_values(&self.scenario));
        let means = details.map(|sum| Some(sum / self.counts.ok as f64));
        authority_of(&self.scenario, self.counts.ok, &means.collect::<Vec<_>>())
    }
}

/// Returns the mean of the values that are not missing (NaN).
pub(crate) fn mean_of_known(values: &[f64]) -> Option<f64> {
    mean(&known(values).collect::<Vec<f64>>())
}

/// Returns the table of one scenario from the means of [`Authority::metric_ids`], in their order.
pub(crate) fn authority_of(scenario: &Scenario, n_runs: u64, means: &[Option<f64>]) -> Authority {
    let ids = Authority::metric_ids(scenario);
    let mean = |_, id: &str| *means.get(ids.iter().position(|own| own == id)?)?;
    Authority::new(&[scenario], &[n_runs], &mean)
}
