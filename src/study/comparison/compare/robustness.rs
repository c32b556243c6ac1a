//! Gives each difference of a comparison its verdict across the plausible assumptions.

use super::{CompareRequest, Comparison, LEVEL};
use crate::comparison::robustness::{
    Batch, Checker, SampleSize, StatedDifference, Threshold, with_late_value,
};
use crate::error::Error;
use crate::runs::variants::{Evaluator, Halt, unless_interrupted};
use folkmoot_base::stats::mean;
use std::sync::atomic::AtomicBool;

/// Runs that measure the money paid in, which hardly varies.
const N_RUNS_FOR_MONEY: u64 = 8;

/// How a comparison is checked.
#[doc(hidden)]
pub struct RangeCheck<'a> {
    pub size: SampleSize,
    /// The numbers of the pair and of the metric of each difference that may get a tipping point,
    /// the most important first.
    pub important: &'a [[usize; 2]],
}

impl RangeCheck<'_> {
    /// Adds the verdicts to the `comparison` that was made for `request`; `None` if `stop` was set.
    /// Calls `seen` after each step, with their number.
    ///
    /// # Errors
    /// If `[ranges]` is invalid, or the machine has no room for the runs.
    pub fn apply(
        &self,
        request: &CompareRequest,
        comparison: &mut Comparison,
        stop: &AtomicBool,
        seen: &mut dyn FnMut(usize),
    ) -> Result<Option<()>, Error> {
        unless_interrupted(self.judge_all(request, comparison, stop, seen))
    }

    fn judge_all(
        &self,
        request: &CompareRequest,
        comparison: &mut Comparison,
        stop: &AtomicBool,
        seen: &mut dyn FnMut(usize),
    ) -> Result<(), Halt> {
        let CompareRequest { scenarios, threads, .. } = *request;
        let all_metrics = with_late_value(request.metrics);
        let measure = |batch: &Batch| {
            let metrics = batch.metrics.unwrap_or(&all_metrics);
            let scenarios = batch.scenarios.iter().map(|(_, scenario)| scenario).collect();
            Evaluator { metrics, threads: batch.threads, stop }.run(
                scenarios,
                batch.replicates.clone(),
                || (),
            )
        };
        let checker = Checker { scenarios, measure: &measure, threads, stop };

        let paid_in = money_paid_in(request, stop)?;
        let mut findings = Vec::new();
        for (at, pair) in comparison.pairs.iter().enumerate() {
            for contrast in &pair.contrasts {
                let Some(paired) = contrast.paired else { continue };
                let metric = &comparison.standings[contrast.metric].metric;
                let finding = StatedDifference {
                    pair: pair.of,
                    metric: metric.id.clone(),
                    threshold: Threshold::of(&metric.id, metric.unit, paid_in),
                    paired,
                    is_significant: contrast.p_holm.is_some_and(|p| p <= 1.0 - LEVEL),
                };
                findings.push(([at, contrast.metric], finding));
            }
        }
        let worlds = checker.run_worlds(self.size, &mut || seen(self.size.n_worlds + 1))?;
        let with_verdict =
            |(place, finding)| worlds.judge(&finding).map(|found| (place, finding, found));
        let mut judged: Vec<_> = findings.into_iter().filter_map(with_verdict).collect();
        let rank = |place: &[usize; 2]| self.important.iter().position(|other| other == place);
        judged.sort_by_key(|(place, ..)| rank(place));
        let important = judged.iter_mut().filter(|(place, ..)| rank(place).is_some());
        let mut important: Vec<_> =
            important.map(|(_, finding, found)| (&*finding, found)).collect();
        checker.add_tipping_points(&worlds, &mut important)?;
        for ([pair, metric], _, found) in judged {
            comparison.pairs[pair].contrasts[metric].robustness = Some(found);
        }
        comparison.coverage = Some(worlds.coverage());
        Ok(())
    }
}

/// Returns the largest mean of the money paid in.
fn money_paid_in(request: &CompareRequest, stop: &AtomicBool) -> Result<f64, Halt> {
    let metrics = ["money_paid_in".to_owned()];
    let evaluator = Evaluator { metrics: &metrics, threads: request.threads, stop };
    let samples = evaluator.run(request.scenarios.iter().collect(), 0..N_RUNS_FOR_MONEY, || ())?;
    Ok(samples.iter().filter_map(|sample| mean(&sample.values(&metrics[0]))).fold(0.0, f64::max))
}
