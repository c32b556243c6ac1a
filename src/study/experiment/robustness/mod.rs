//! Checks whether differences between rule sets survive other plausible assumptions.
//!
//! ```text
//!   ranges of the assumptions --> 64 sets, by Latin hypercube --> 8 fresh runs of each rule set in each
//!   a stated difference + its 64 others --> verdict --> the strongest causes --> a few tipping points
//! ```
//!
//! Significance rules out simulation noise only, and most inputs are assumed. A set of assumptions
//! is called a world in the code, as in a sweep.

mod assumptions;
mod overrides;
mod questions;
mod ranges;
mod span;
mod tipping_points;
mod verdict;

#[doc(hidden)]
pub use assumptions::{ListedRange, Ranges};
pub(crate) use overrides::is_below;
pub use verdict::{Cause, FirstQuestion, Robustness, Verdict};

use crate::experiment::brief::{Criterion, LEVEL};
use crate::plan::cube::{Source, latin_hypercube};
use crate::runs::variants::{Halt, Sample};
use crate::runs::{Pool, in_order};
use folkmoot_base::sort::StableSort;
use folkmoot_base::stats::sensitivity::{correlations, ranks};
use folkmoot_base::stats::{Kind, Paired};
use folkmoot_model::metrics::{Column, Unit};
use folkmoot_model::scenario::Scenario;
use span::Position;
use std::ops::Range;
use std::sync::atomic::AtomicBool;
use verdict::Gap;

/// The first replicate of the first world, beyond those that any command runs as stated.
const FIRST_REPLICATE: u64 = 1 << 40;

/// The most assumptions that are named for a finding.
const MAX_CAUSES: usize = 3;

/// The numbers of sets of assumptions, and of runs of each rule set in each.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SampleSize {
    pub n_worlds: usize,
    pub n_runs: u64,
}

impl SampleSize {
    pub const USUAL: SampleSize = SampleSize { n_worlds: 64, n_runs: 8 };
}

/// The largest difference that is too small to count.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Threshold {
    Absolute(f64),
    /// 5 % of the larger mean.
    Relative,
}

impl Threshold {
    /// Returns that of a metric. `paid_in` is the money of the organisation.
    pub(crate) fn of(metric: &Column, paid_in: f64) -> Threshold {
        let criterion = Criterion::EVERY.iter().find(|row| row.metric_id() == metric.id);
        Threshold::Absolute(match (criterion, metric.id.as_str(), metric.unit) {
            (Some(Criterion::Value), ..) => return Threshold::Relative,
            (Some(row), ..) => row.threshold(paid_in),
            (_, "drained_share" | "net_loss_share", _) => Criterion::Taken.threshold(1.0),
            (_, id, _) if id.starts_with("delay_median") => Criterion::Wait.threshold(0.0),
            (.., Unit::Share | Unit::YesNo) => 0.05,
            _ => return Threshold::Relative,
        })
    }

    /// Returns its size where the rule sets have these means.
    pub(crate) fn at(self, [a, b]: [f64; 2]) -> f64 {
        match self {
            Threshold::Absolute(threshold) => threshold,
            Threshold::Relative => Criterion::Value.threshold(a.abs().max(b.abs())),
        }
    }
}

/// A difference between two rule sets under the stated assumptions.
pub(crate) struct Finding {
    pub pair: [usize; 2],
    pub metric: String,
    pub threshold: Threshold,
    pub paired: Paired,
    pub is_significant: bool,
}

impl Finding {
    fn stated(&self) -> Gap {
        Gap { is_clear: self.is_significant, ..self.gap_of(&self.paired) }
    }

    fn gap_of(&self, paired: &Paired) -> Gap {
        let Paired { a, b, difference, error, .. } = *paired;
        let is_clear = error.is_some_and(|error| difference.abs() > 2.0 * error.size);
        Gap { difference, threshold: self.threshold.at([a, b]), is_clear }
    }

    fn gap_between(&self, first: &Sample, second: &Sample) -> Option<Gap> {
        Some(self.gap_of(&first.difference(second, &self.metric, Kind::Mean, LEVEL)?))
    }
}

/// Runs that a check asks for.
pub(crate) struct Batch<'a> {
    /// Rule sets by their numbers, under other assumptions.
    pub scenarios: &'a [(usize, Scenario)],
    /// The one metric that is needed; `None` for all.
    pub metric: Option<&'a str>,
    pub replicates: Range<u64>,
    pub threads: usize,
}

/// Runs rule sets under other assumptions.
pub(crate) struct Checker<'a> {
    /// The rule sets; all have the same seed.
    pub scenarios: &'a [Scenario],
    /// Returns one sample for each rule set of a batch.
    pub measure: &'a (dyn Fn(&Batch) -> Result<Vec<Sample>, Halt> + Sync),
    pub threads: usize,
    pub stop: &'a AtomicBool,
}

/// The runs of the rule sets in every set of assumptions.
#[doc(hidden)]
pub struct Worlds {
    ranges: Ranges,
    size: SampleSize,
    /// The draw of each assumption, and a sample of each rule set.
    runs: Vec<(Vec<f64>, Vec<Sample>)>,
    /// Why the first world that is missing was refused.
    refusal: Option<String>,
}

/// How the plausible ranges were sampled.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
pub struct Coverage {
    /// The number of assumptions that were varied.
    pub n_assumptions: usize,
    /// The number of sets of assumptions that were run.
    pub n_sets: usize,
    /// Why some sets were left out; `None` if none was.
    pub warning: Option<String>,
}

impl Checker<'_> {
    /// Draws the sets of assumptions and runs them. Calls `done` after each.
    pub(crate) fn run_worlds(
        &self,
        size: SampleSize,
        done: &mut dyn FnMut(),
    ) -> Result<Worlds, Halt> {
        let ranges = Ranges::of(self.scenarios)?;
        let paths = ranges.assumptions.iter().map(|it| it.first().path.as_str()).collect();
        let draws = latin_hypercube(size.n_worlds, &Source { seed: self.scenarios[0].seed, paths });
        let run_world = |world: u64| {
            let moved = self.scenarios.iter().enumerate().map(|(set, scenario)| {
                ranges.world((set, scenario), &draws[world as usize]).map(|moved| (set, moved))
            });
            let first = FIRST_REPLICATE + world * size.n_runs;
            let samples = moved.collect::<Result<Vec<_>, _>>().map(|scenarios| {
                let replicates = first..first + size.n_runs;
                (self.measure)(&Batch {
                    scenarios: &scenarios,
                    metric: None,
                    replicates,
                    threads: 1,
                })
            });
            Some((world as usize, samples))
        };
        let bytes = self.scenarios.iter().map(|it| it.demand.bytes()).fold(0.0, f64::max);
        let n_worlds = size.n_worlds as u64;
        let pool = Pool::start(self.threads, n_worlds, 2.0 * bytes, self.stop)?;
        let (mut runs, mut refusal) = (Vec::new(), None);
        let n_done = in_order(
            0..n_worlds,
            &pool,
            || run_world,
            |(world, samples)| {
                match samples {
                    Ok(samples) => runs.push((draws[world].clone(), samples?)),
                    Err(problems) => {
                        refusal =
                            refusal.take().or(problems.0.into_iter().next().map(|it| it.message))
                    }
                }
                done();
                Ok::<(), Halt>(())
            },
        )?;
        (n_done == n_worlds)
            .then_some(Worlds { ranges, size, runs, refusal })
            .ok_or(Halt::Interruption)
    }
}

impl Worlds {
    pub(crate) fn coverage(&self) -> Coverage {
        let n_left_out = self.size.n_worlds - self.runs.len();
        let warning = self.refusal.as_ref().map(|why| {
            format!(
                "{n_left_out} of {} sets of assumptions are left out, because a scenario is invalid \
                 under them ({why}); narrow that range in [ranges]",
                self.size.n_worlds
            )
        });
        Coverage { n_assumptions: self.ranges.assumptions.len(), n_sets: self.runs.len(), warning }
    }

    /// Returns whether enough worlds are valid for any verdict.
    pub(crate) fn are_enough(&self) -> bool {
        2 * self.runs.len() >= self.size.n_worlds
    }

    /// Returns, for each world, a sample of each rule set.
    pub(crate) fn samples(&self) -> impl Iterator<Item = &[Sample]> {
        self.runs.iter().map(|(_, samples)| samples.as_slice())
    }

    /// Returns the verdict on a finding; `None` if fewer than half of the worlds have a value.
    pub(crate) fn judge(&self, finding: &Finding) -> Option<Robustness> {
        let [a, b] = finding.pair;
        let with_value = self.runs.iter().filter_map(|(draws, samples)| {
            let gap = finding.gap_between(&samples[a], &samples[b])?;
            // If nothing varies, the few runs of a world would only add noise.
            Some((draws, if draws.is_empty() { finding.stated() } else { gap }))
        });
        let (draws, gaps): (Vec<&Vec<f64>>, Vec<Gap>) = with_value.unzip();
        let is_enough = 2 * gaps.len() >= self.size.n_worlds;
        let mut found = Robustness::judge(finding.stated(), &gaps).filter(|_| is_enough)?;
        if found.verdict.is_unsettled() {
            found.depends_on = self.strongest_causes(&draws, &found.differences);
        }
        Some(found)
    }

    fn strongest_causes(&self, draws: &[&Vec<f64>], differences: &[f64]) -> Vec<Cause> {
        let (differences, weights) = (ranks(differences), vec![1.0; differences.len()]);
        let cause = |(at, assumption): (usize, &assumptions::Assumption)| {
            let number = assumption.first();
            let values =
                Vec::from_iter(draws.iter().map(|all| number.at(Position::Drawn(all[at]))));
            Cause {
                question: assumption.question.clone(),
                paths: assumption.paths(),
                stated: number.stated,
                range: number.ends(),
                correlation: correlations(&[&ranks(&values), &differences], &weights)[0][1],
                is_searched: false,
                tipping_point: None,
                text: None,
            }
        };
        let mut causes = Vec::from_iter(self.ranges.assumptions.iter().enumerate().map(cause));
        causes.stable_sort_by(|a, b| b.correlation.abs().total_cmp(&a.correlation.abs()));
        causes.truncate(MAX_CAUSES);
        causes
    }
}
