//! Gives each difference of a comparison its verdict across the plausible assumptions.

use super::{CompareRequest, Comparison};
use crate::compare::robustness::{Batch, Checker, SampleSize, StatedDifference, Threshold, Worlds};
use crate::compare::significance::SignificanceTest;
use folkmoot_base::stats::mean;
use folkmoot_engine::metrics::id;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::variants::{Evaluator, Halt};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

/// The number of runs that measure the money paid in, which hardly varies.
const N_RUNS_FOR_MONEY: u64 = 8;

/// The settings for checking a comparison across the plausible ranges of its assumptions.
pub struct RangeCheck<'a> {
    /// The numbers of sets of assumptions and of runs.
    pub size: SampleSize,
    /// The test that a difference must pass.
    pub test: SignificanceTest,
    /// The indices of pair and metric of each difference that may get a tipping point, the most
    /// important first.
    pub important: &'a [[usize; 2]],
}

impl RangeCheck<'_> {
    /// Adds the verdicts to the `comparison` that was made for `request`.
    /// Calls `seen` after each step, with the total number of steps.
    ///
    /// # Errors
    /// If `[ranges]` is invalid, or the machine has no room for the runs.
    pub fn apply(
        &self,
        request: &CompareRequest,
        comparison: &mut Comparison,
        stop: &AtomicBool,
        seen: &mut dyn FnMut(usize),
    ) -> Result<(), Halt> {
        let scenarios: Vec<&Scenario> = request.scenarios.iter().collect();
        let is_money_measured = comparison.paid_in([0, 1]).is_some();
        let paid_in = if is_money_measured { 0.0 } else { money_paid_in(request, stop)? };

        let worlds = run_worlds(request, self.size, stop, &mut || seen(self.size.n_worlds + 1))?;
        let worlds = Arc::new(worlds);
        let differences = comparison.judge(&scenarios, &worlds, self.test, paid_in);

        let mut searched = Vec::new();
        for (at, pair) in comparison.pairs.iter_mut().enumerate() {
            for contrast in &mut pair.contrasts {
                let place = [at, contrast.metric];
                if let Some(rank) = self.important.iter().position(|other| *other == place)
                    && let Some(found) = &mut contrast.robustness
                {
                    searched.push((rank, (&differences[&place], found)));
                }
            }
        }
        searched.sort_by_key(|(rank, _)| *rank);

        let mut searched: Vec<_> = searched.into_iter().map(|(_, finding)| finding).collect();
        with_checker(request, stop, &mut |it| it.add_tipping_points(&worlds, &mut searched))
    }
}

/// Measures the metrics of `request` under each set of assumptions, and calls `done` after each.
///
/// # Errors
/// If `[ranges]` is invalid, or the machine has no room for the runs.
pub fn run_worlds(
    request: &CompareRequest,
    size: SampleSize,
    stop: &AtomicBool,
    done: &mut dyn FnMut(),
) -> Result<Worlds, Halt> {
    with_checker(request, stop, &mut |checker| checker.run_worlds(size, done))
}

fn with_checker<T>(
    request: &CompareRequest,
    stop: &AtomicBool,
    work: &mut dyn FnMut(&Checker) -> Result<T, Halt>,
) -> Result<T, Halt> {
    let measure = |batch: &Batch| {
        let metrics = batch.metrics.unwrap_or(request.metrics);
        let scenarios = batch.scenarios.iter().map(|(_, scenario)| scenario).collect();
        let evaluator = Evaluator { metrics, threads: batch.threads, stop };
        evaluator.run(scenarios, batch.replicates.clone(), || ())
    };
    let CompareRequest { scenarios, threads, .. } = *request;
    work(&Checker { scenarios, measure: &measure, threads, stop })
}

impl Comparison {
    /// Gives each difference its verdict from the result of [`run_worlds`] for the same rule sets.
    /// The comparison must have measured the money paid in.
    pub fn add_verdicts(&mut self, scenarios: &[&Scenario], worlds: &Arc<Worlds>) {
        self.judge(scenarios, worlds, SignificanceTest::USUAL, 0.0);
    }

    /// Gives each contrast its verdict. Returns the differences that were judged, by the numbers of
    /// their pair and their metric.
    ///
    /// * `paid_in`: the money of the organisation, in case the comparison has not measured it.
    fn judge(
        &mut self,
        scenarios: &[&Scenario],
        worlds: &Arc<Worlds>,
        test: SignificanceTest,
        paid_in: f64,
    ) -> BTreeMap<[usize; 2], StatedDifference> {
        let mut differences = BTreeMap::new();
        for (at, pair) in self.pairs.iter().enumerate() {
            let paid_in = self.paid_in(pair.of).unwrap_or(paid_in);
            let results = test.apply_to_pair(self, pair, pair.of.map(|set| scenarios[set]));

            for (contrast, result) in pair.contrasts.iter().zip(results) {
                let Some(paired) = contrast.paired else { continue };
                let metric = &self.standings[contrast.metric].metric;
                let difference = StatedDifference {
                    pair: pair.of,
                    metric: metric.id.clone(),
                    threshold: Threshold::of(&metric.id, metric.unit, paid_in),
                    paired,
                    // A metric that is no finding is read in a table, beside its `p_holm`.
                    is_significant: result.unwrap_or(test.accepts(contrast.p_holm)),
                };
                differences.insert([at, contrast.metric], difference);
            }
        }

        for ([pair, metric], difference) in &differences {
            self.pairs[*pair].contrasts[*metric].robustness = worlds.judge(difference);
        }
        self.coverage = Some(worlds.coverage());
        self.worlds = Some(worlds.clone());
        differences
    }
}

/// Returns the largest mean of the money paid in.
fn money_paid_in(request: &CompareRequest, stop: &AtomicBool) -> Result<f64, Halt> {
    let metrics = [id::MONEY_PAID_IN.to_owned()];
    let evaluator = Evaluator { metrics: &metrics, threads: request.threads, stop };
    let samples = evaluator.run(request.scenarios.iter().collect(), 0..N_RUNS_FOR_MONEY, || ())?;
    Ok(samples.iter().filter_map(|sample| mean(&sample.values(&metrics[0]))).fold(0.0, f64::max))
}
