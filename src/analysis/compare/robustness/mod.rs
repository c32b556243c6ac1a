//! Checks whether differences between rule sets survive other plausible assumptions.
//!
//! ```text
//!   ranges of the assumptions --> 160 sets, by Latin hypercube --> 4 fresh runs of each rule set
//!   a stated difference + its 160 others --> verdict --> strongest causes --> tipping points
//! ```
//!
//! Significance rules out simulation noise only, and most inputs are assumed. A set of assumptions
//! is called a *world* in the code, as in a sweep. A *stated* value is the one in the scenario, and
//! a *gap* is the difference between two rule sets in one world.
//!
//! Start with `Checker::run_worlds` and `Worlds::judge` in this file.
//!
//! - `questions` assigns each number of a scenario to an assumption. Rules and facts do not vary.
//! - `ranges` holds the default plausible ranges, with their reasons.
//! - `assumptions` collects the assumptions of some rule sets, and applies their `[ranges]`.
//! - `span` turns a draw into a value that the scenario accepts.
//! - `verdict` judges a difference by its gaps, and chooses what to find out first.
//! - `last_day` finds the leads that only the end of the run explains.
//! - `tipping_points` searches for the value of one assumption at which a lead ends.
//!
//! All rule sets share a world's draws and replicates, and each moves from its own stated values. A
//! world is dropped if it makes a scenario invalid or contradicts `[facts]`. There is no verdict
//! unless at least half of the worlds give the metric a value.

mod assumptions;
mod last_day;
mod questions;
mod ranges;
mod span;
mod tipping_points;
mod verdict;

pub(crate) use crate::stated_ranges::is_below;
pub use assumptions::{ListedRange, Ranges};
pub(crate) use folkmoot_runs::quantity::Threshold;
pub use verdict::{Cause, FirstQuestion, Robustness, Verdict};

use crate::compare::LEVEL;
use crate::fit::{Counter, KnownFacts};
use folkmoot_base::sort::StableSort;
use folkmoot_base::stats::sensitivity::{correlations, ranks};
use folkmoot_base::stats::{Kind, Paired};
use folkmoot_runs::plan::cube::{Source, latin_hypercube};
use folkmoot_runs::variants::{Halt, Sample};
use folkmoot_runs::{Pool, in_order};

use folkmoot_engine::scenario::{Problems, Scenario};
use last_day::Endings;
use span::Position;
use std::ops::Range;
use std::sync::atomic::AtomicBool;
use verdict::Gap;

/// The first replicate of the first world, beyond those that any command runs as stated.
const FIRST_REPLICATE: u64 = 1 << 40;

/// The most assumptions that are named for a finding.
const MAX_CAUSES: usize = 3;

/// The numbers of sets of assumptions, and of runs of each rule set in each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SampleSize {
    /// The number of sets of assumptions.
    pub n_worlds: usize,
    /// The number of runs of each rule set in each set.
    pub n_runs: u64,
}

impl SampleSize {
    /// The size that reports use by default.
    pub const USUAL: SampleSize = SampleSize { n_worlds: 160, n_runs: 4 };

    /// For the search for better rules, which checks many rule sets at once.
    pub(crate) const SEARCH: SampleSize = SampleSize { n_worlds: 64, n_runs: 8 };
}

/// A difference between two rule sets under the stated assumptions.
pub(crate) struct StatedDifference {
    pub pair: [usize; 2],
    pub metric: String,
    pub threshold: Threshold,
    pub paired: Paired,
    pub is_significant: bool,
}

impl StatedDifference {
    fn stated(&self) -> Gap {
        Gap { is_clear: self.is_significant, ..self.gap_of(&self.paired) }
    }

    fn gap_of(&self, paired: &Paired) -> Gap {
        let Paired { a, b, difference, error, .. } = *paired;
        Gap {
            difference,
            threshold: self.threshold.at([a, b]),
            standard_error: error.map_or(0.0, |error| error.size),
            is_clear: error.is_some_and(|error| difference.abs() > 2.0 * error.size),
        }
    }

    fn gap_between(&self, first: &Sample, second: &Sample) -> Option<Gap> {
        self.gap_in(&self.metric, first, second)
    }

    fn gap_in(&self, metric: &str, first: &Sample, second: &Sample) -> Option<Gap> {
        let is_measured = first.metrics.iter().any(|id| id == metric);
        Some(
            self.gap_of(
                &is_measured.then(|| first.difference(second, metric, Kind::Mean, LEVEL))??,
            ),
        )
    }
}

/// The runs that a `Checker` asks its `measure` callback to simulate.
pub(crate) struct Batch<'a> {
    /// The index of each rule set, and its scenario under the changed assumptions.
    pub scenarios: &'a [(usize, Scenario)],
    /// The metrics that are needed; `None` for all.
    pub metrics: Option<&'a [String]>,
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

/// The runs under one set of assumptions.
struct World {
    /// The set's place among all that were drawn, of which some may have been dropped.
    number: u64,
    /// The draw of each assumption.
    draws: Vec<f64>,
    /// A sample of each rule set.
    samples: Vec<Sample>,
}

/// The runs of the rule sets in every set of assumptions.
pub struct Worlds {
    ranges: Ranges,
    size: SampleSize,
    runs: Vec<World>,
    /// The runs that show what the end of the run explains; `None` if none were made.
    endings: Option<Endings>,
    /// The error message of the first world that made a scenario invalid.
    refusal: Option<String>,
    /// The number of worlds that no fitted parameter brings into agreement with the facts; `None`
    /// without facts.
    n_against_facts: Option<usize>,
    has_differing_fact: bool,
}

/// The result of trying one set of assumptions: its samples, or the reason it was not run.
enum Trial {
    Run(Vec<Sample>),
    Invalid(Problems),
    AgainstFacts,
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
    /// The number of sets that were left out because they contradict `[facts]`; `None` if no fact
    /// was applied. Not serialised then.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub n_against_facts: Option<usize>,
    /// Whether a fact was not applied, because the scenario differs from it as it is stated.
    #[serde(skip)]
    pub has_differing_fact: bool,
}

impl Coverage {
    /// Says how many sets of assumptions agree with the facts; `None` without facts. If a fact was
    /// not applied, the only possible sentence is that too few sets are left.
    pub fn describe_agreement(&self) -> Option<String> {
        let n_all = self.n_sets + self.n_against_facts?;
        let are_too_few = 2 * self.n_sets < n_all;
        if self.has_differing_fact {
            return are_too_few.then(|| {
                "Your minutes leave too few sets of assumptions for a verdict.".to_owned()
            });
        }

        let too_few = if are_too_few { ": too few for a verdict" } else { "" };
        Some(format!(
            "{} of {n_all} sets of assumptions agree with your minutes{too_few}.",
            self.n_sets
        ))
    }
}

impl Checker<'_> {
    /// Draws the sets of assumptions as one Latin hypercube, and runs them. Calls `done` after each
    /// set.
    pub(crate) fn run_worlds(
        &self,
        size: SampleSize,
        done: &mut dyn FnMut(),
    ) -> Result<Worlds, Halt> {
        let ranges = Ranges::of(self.scenarios)?;
        let paths = ranges.assumptions.iter().map(|it| it.first().path.as_str()).collect();
        let draws = latin_hypercube(size.n_worlds, &Source { seed: self.scenarios[0].seed, paths });

        let facts =
            KnownFacts::of(&self.scenarios[0], Counter { threads: self.threads, stop: self.stop })?;
        let run_world = |world: u64| {
            let first = FIRST_REPLICATE + world * size.n_runs;
            let draws = &draws[world as usize];
            Some((
                world,
                self.run_world(&ranges, draws, facts.as_ref(), first..first + size.n_runs),
            ))
        };

        let bytes = self.scenarios.iter().map(|it| it.demand.bytes()).fold(0.0, f64::max);
        let n_worlds = size.n_worlds as u64;
        let pool = Pool::start(self.threads, n_worlds, 2.0 * bytes, self.stop)?;
        let mut runs = Vec::new();
        let mut refusal = None;
        let mut n_against_facts = 0;
        let take = |(number, trial): (u64, Result<Trial, Halt>)| {
            match trial? {
                Trial::Run(samples) => {
                    runs.push(World { number, draws: draws[number as usize].clone(), samples });
                }
                Trial::Invalid(Problems(problems)) => {
                    refusal = refusal.take().or(problems.into_iter().next().map(|it| it.message));
                }
                Trial::AgainstFacts => n_against_facts += 1,
            }
            done();
            Ok::<(), Halt>(())
        };
        let n_done = in_order(0..n_worlds, &pool, || run_world, take)?;
        if n_done < n_worlds {
            return Err(Halt::Interruption);
        }

        let n_against_facts = facts.is_some().then_some(n_against_facts);
        let has_differing_fact = facts.is_some_and(|it| it.has_differing_fact);
        let endings = match runs.first() {
            Some(world) => self.run_endings(&world.samples[0].metrics)?,
            None => None,
        };
        Ok(Worlds { ranges, size, runs, endings, refusal, n_against_facts, has_differing_fact })
    }

    /// Runs every rule set under one set of assumptions, matched to the facts if there are any.
    fn run_world(
        &self,
        ranges: &Ranges,
        draws: &[f64],
        facts: Option<&KnownFacts>,
        replicates: Range<u64>,
    ) -> Result<Trial, Halt> {
        let mut scenarios = Vec::new();
        for (set, scenario) in self.scenarios.iter().enumerate() {
            match ranges.world(set, scenario, draws) {
                Ok(moved) => scenarios.push((set, moved)),
                Err(problems) => return Ok(Trial::Invalid(problems)),
            }
        }

        let counter = Counter { threads: 1, stop: self.stop };
        if let Some(facts) = facts
            && !facts.match_all(&mut scenarios, replicates.clone(), counter)?
        {
            return Ok(Trial::AgainstFacts);
        }
        (self.measure)(&Batch { scenarios: &scenarios, metrics: None, replicates, threads: 1 })
            .map(Trial::Run)
    }
}

impl Worlds {
    pub(crate) fn coverage(&self) -> Coverage {
        let n_left_out = self.size.n_worlds - self.runs.len() - self.n_against_facts.unwrap_or(0);
        let warning = self.refusal.as_ref().map(|why| {
            format!(
                "{n_left_out} of {} sets of assumptions are left out, because a scenario is invalid \
                 under them ({why}); narrow that range in [ranges]",
                self.size.n_worlds
            )
        });
        Coverage {
            n_assumptions: self.ranges.assumptions.len(),
            n_sets: self.runs.len(),
            warning,
            n_against_facts: self.n_against_facts,
            has_differing_fact: self.has_differing_fact,
        }
    }

    /// Returns whether enough worlds are valid for any verdict.
    pub(crate) fn are_enough(&self) -> bool {
        2 * self.runs.len() >= self.size.n_worlds
    }

    /// Returns the same worlds with a quantity that is computed from the metrics of each sample.
    pub(crate) fn derive(&self, derive: &dyn Fn(&Sample) -> Sample) -> Worlds {
        let world = |World { number, draws, samples }: &World| World {
            number: *number,
            draws: draws.clone(),
            samples: samples.iter().map(derive).collect(),
        };
        Worlds {
            ranges: Ranges { assumptions: self.ranges.assumptions.clone(), ..Ranges::default() },
            runs: self.runs.iter().map(world).collect(),
            endings: self.endings.as_ref().map(|endings| endings.derive(derive)),
            refusal: self.refusal.clone(),
            ..*self
        }
    }

    /// Returns the samples of these worlds and of `others`, for each set of assumptions that both
    /// have run.
    pub(crate) fn beside<'w>(&'w self, others: &'w Worlds) -> Vec<[&'w [Sample]; 2]> {
        let mut both = Vec::new();
        for world in &self.runs {
            if let Some(other) = others.runs.iter().find(|it| it.number == world.number) {
                both.push([&world.samples[..], &other.samples[..]]);
            }
        }
        both
    }

    /// Returns the verdict on a finding; `None` if fewer than half of the worlds have a value.
    pub(crate) fn judge(&self, finding: &StatedDifference) -> Option<Robustness> {
        let (draws, mut found) = self.judge_by_worlds(finding)?;
        if matches!(found.verdict, Verdict::Holds | Verdict::MayVanish)
            && self.endings.as_ref().is_some_and(|endings| endings.explain(finding))
        {
            found.verdict = Verdict::TooSmall;
            found.is_end_effect = true;
        }

        if found.verdict.is_unsettled() {
            found.depends_on = self.strongest_causes(&draws, &found.differences);
        }
        Some(found)
    }

    /// Returns the draws of the worlds in which a finding has a value, and its verdict across those
    /// worlds; `None` if they are fewer than half.
    fn judge_by_worlds(&self, finding: &StatedDifference) -> Option<(Vec<&Vec<f64>>, Robustness)> {
        let [a, b] = finding.pair;
        let gap = |World { draws, samples, .. }: &World| {
            let gap = finding.gap_between(&samples[a], &samples[b])?;
            // If nothing varies, the few runs of a world would only add noise.
            Some(if draws.is_empty() { finding.stated() } else { gap })
        };
        let (draws, gaps): (Vec<&Vec<f64>>, Vec<Gap>) =
            self.runs.iter().filter_map(|world| Some((&world.draws, gap(world)?))).unzip();
        if 2 * gaps.len() < self.size.n_worlds {
            return None;
        }
        Some((draws, Robustness::judge(finding.stated(), &gaps)?))
    }

    fn strongest_causes(&self, draws: &[&Vec<f64>], differences: &[f64]) -> Vec<Cause> {
        let weights = vec![1.0; differences.len()];
        let differences = ranks(differences);

        let cause = |(at, assumption): (usize, &assumptions::Assumption)| {
            let number = assumption.first();
            let values: Vec<_> =
                draws.iter().map(|all| number.at(Position::Drawn(all[at]))).collect();
            Cause {
                question: assumption.question.clone(),
                paths: assumption.paths(),
                stated: number.stated,
                range: number.ends(),
                correlation: correlations(&[&ranks(&values), &differences], &weights)[0][1],
                is_searched: false,
                tipping_point: None,
                text: None,
                fact_to_count: assumption.fact_to_count.clone(),
            }
        };

        let open = self.ranges.assumptions.iter().enumerate().filter(|(_, it)| !it.is_settled);
        let mut causes: Vec<_> = open.map(cause).collect();
        causes.stable_sort_by(|a, b| b.correlation.abs().total_cmp(&a.correlation.abs()));
        causes.truncate(MAX_CAUSES);
        causes
    }
}
