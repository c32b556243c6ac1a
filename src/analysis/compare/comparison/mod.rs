//! Compares rule sets with common random numbers: what differs, how significantly, and for which
//! proposals.
//!
//! ```text
//!   replicate r: A, B, C ... with the same draws
//!     +--> metrics, run by run --> paired differences, Holm over all of them
//!     +--> fates of proposals  --> what changed, and where their paths diverged
//! ```
//!
//! Proposals are matched across rule sets by source and number; common random numbers give them the
//! same merit, cost and readers. Memory does not grow with the number of proposals: one example is
//! kept per kind of change.

mod changed_outcomes;
mod checkpoint;
mod contrasts;
mod credit;
mod findings;
mod robustness;

pub use super::LEVEL;
pub use changed_outcomes::{Change, Changes, Example};
pub use contrasts::{contrasts, differences};
pub use contrasts::{differences_table, read_differences};
pub use folkmoot_runs::fates::{Fates, ProposalOutcome, StageResult};
pub use robustness::{RangeCheck, run_worlds};

use super::NoCredit;
use super::power_balance::balance_of;
use super::robustness::{Coverage, FirstQuestion, Robustness, Worlds};
use crate::power::Rights;
use crate::power::authority_text::Authority;
use folkmoot_base::stats::{self, Paired, Summary};
use folkmoot_engine::metrics::{Column, Columns, PowerBalance, id, is_formal_power};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::error::Error;
use folkmoot_runs::variants::{Halt, Sample, holm_adjusted, unless_interrupted};
use folkmoot_runs::{Pool, Run, Status, Worker, in_order};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

/// The input of [`compare`]: rule sets, metrics and the number of replicates.
pub struct CompareRequest<'a> {
    /// The rule sets; all have the same seed.
    pub scenarios: &'a [Scenario],
    /// Ids of the columns that are compared, in order; each scenario has them.
    pub metrics: &'a [String],
    /// Number of replicates.
    pub replicates: u64,
    /// Number of threads; it does not affect the results.
    pub threads: usize,
}

impl CompareRequest<'_> {
    /// Returns the ids of the values in a [`PairedReplicate`]: the metrics, those that decide what
    /// earns credit, and those of each balance of power if formal power is compared.
    pub fn kept_metrics(&self) -> Vec<String> {
        let balances =
            self.scenarios.iter().filter(|_| self.compares_power()).flat_map(PowerBalance::ids);
        let further: BTreeSet<String> = balances
            .chain(supporting_metrics(&self.scenarios[0]))
            .filter(|id| !self.metrics.contains(id))
            .collect();
        self.metrics.iter().cloned().chain(further).collect()
    }

    fn compares_power(&self) -> bool {
        self.metrics.iter().any(|id| is_formal_power(id))
    }
}

/// Returns the ids of the metrics that every comparison measures besides those that it compares:
/// what decides credit, and the figures of the table of who decides what.
pub fn supporting_metrics(scenario: &Scenario) -> Vec<String> {
    credit::evidence_metrics().chain(Authority::metric_ids(scenario)).collect()
}

/// How often each rule set is best in one metric, over the runs in which all rule sets have a
/// value.
pub struct Scores {
    /// The metric.
    pub metric: Column,
    /// Runs in which every rule set has a value.
    pub n: usize,
    /// The share of the `n` runs in which each rule set is best; empty for metrics without a better
    /// side.
    pub best: Vec<f64>,
}

/// The paired difference in one metric between two rule sets, with its test and verdict.
pub struct Contrast {
    /// The index of the metric in `Comparison::standings`.
    pub metric: usize,
    /// The differences; `None` if no run has a value under both.
    pub paired: Option<Paired>,
    /// p value adjusted for all metrics and pairs; `None` where there is nothing to test.
    pub p_holm: Option<f64>,
    /// Why the rule set that leads is not called better; `None` if nothing speaks against it.
    pub no_credit: Option<NoCredit>,
    /// The verdict across the plausible assumptions; `None` if they were not checked, or too few
    /// sets of them give the metric a value.
    pub robustness: Option<Robustness>,
}

/// The differences between two of the compared rule sets.
pub struct Pair {
    /// The indices of the two rule sets.
    pub of: [usize; 2],
    /// The difference in each metric.
    pub contrasts: Vec<Contrast>,
    /// The proposals whose outcome differs between the two rule sets.
    pub changes: Changes,
    /// The assumption that would settle most of its findings; `None` if all are settled, or none
    /// was checked.
    pub find_out_first: Option<FirstQuestion>,
}

/// The result of [`compare`]: paired differences for every two rule sets, and how often each rule
/// set is best.
pub struct Comparison {
    /// How often each rule set is best in each metric, in the order in which the metrics were asked
    /// for.
    pub standings: Vec<Scores>,
    /// Every two rule sets: first with second, first with third ...
    pub pairs: Vec<Pair>,
    /// Runs that failed, by rule set; their replicates are left out of pairs.
    pub failed: Vec<u64>,
    /// The balance of power under each rule set; empty unless a metric of formal power is compared.
    pub balances: Vec<PowerBalance>,
    /// For each rule set, the metrics that have a value, by id.
    pub summaries: Vec<BTreeMap<String, Summary>>,
    /// How the plausible assumptions were sampled; `None` if they were not.
    pub coverage: Option<Coverage>,
    /// What each side can do; [`compare`] leaves it empty.
    pub rights: Rights,
    /// The runs of each rule set.
    pub(crate) samples: Vec<Sample>,
    /// The runs behind the verdicts; `None` if other assumptions were not tried.
    pub(crate) worlds: Option<Arc<Worlds>>,
}

impl Comparison {
    /// Compares one sample of each rule set in the metrics `ids`. The samples must also have the
    /// [`supporting_metrics`]. The outcomes of proposals and the balances of power stay empty.
    pub fn of_samples(scenarios: &[&Scenario], ids: &[String], samples: Vec<Sample>) -> Comparison {
        let columns = Columns::of(scenarios[0]).with_scope(scenarios[0], &[]);
        let column = |id: &String| columns.all().find(|column| column.id == *id).cloned();
        let metrics: Vec<Column> = ids.iter().filter_map(column).collect();
        let mut pairs: Vec<Pair> =
            all_pairs(samples.len()).map(|of| contrast_pair(of, &metrics, &samples)).collect();

        let family: Vec<Option<Paired>> =
            pairs.iter().flat_map(|pair| &pair.contrasts).map(|contrast| contrast.paired).collect();
        let contrasts = pairs.iter_mut().flat_map(|pair| &mut pair.contrasts);
        for (contrast, p_holm) in contrasts.zip(holm_adjusted(&family)) {
            contrast.p_holm = p_holm;
        }
        credit::withhold_credit(&mut pairs, &metrics, scenarios, &samples);

        let measured = scenarios.iter().zip(&samples);
        Comparison {
            standings: metrics.into_iter().map(|it| score_rule_sets(it, &samples)).collect(),
            pairs,
            failed: samples.iter().map(Sample::n_failed).collect(),
            balances: Vec::new(),
            summaries: measured.map(|(scenario, sample)| summarise(scenario, sample)).collect(),
            coverage: None,
            rights: Rights::default(),
            samples,
            worlds: None,
        }
    }

    /// Returns the number of runs of each rule set.
    pub fn n_runs(&self) -> usize {
        self.samples.first().map_or(0, |sample| sample.runs.len())
    }

    /// Returns what the disputes leave out and why, as warnings.
    pub fn gaps(&self) -> Vec<&str> {
        self.rights.gaps()
    }

    /// Returns the number of failed runs, with those of the disputes.
    pub fn n_failed(&self) -> u64 {
        self.failed.iter().sum::<u64>() + self.rights.n_failed()
    }

    /// Returns the mean of a metric under a rule set; `None` if no run has a value.
    pub fn mean(&self, set: usize, id: &str) -> Option<f64> {
        Some(self.summaries.get(set)?.get(id)?.mean)
    }

    /// Returns the mean of a metric under the first rule set, if that of every other can be shown
    /// as a percentage of it.
    pub(crate) fn index_base(&self, id: &str) -> Option<f64> {
        let metric = self.standings.iter().position(|it| it.metric.id == id)?;
        let with_first = self.pairs.iter().filter(|pair| pair.of[0] == 0);
        let mut differences = with_first.filter_map(|pair| pair.contrasts[metric].paired);

        let base = self.mean(0, id)?;
        (base > 0.0 && differences.all(|it| it.percentage_base().is_some())).then_some(base)
    }

    /// Returns the larger mean of the money paid in under two rule sets, if it was measured.
    pub(crate) fn paid_in(&self, pair: [usize; 2]) -> Option<f64> {
        pair.into_iter().filter_map(|set| self.mean(set, id::MONEY_PAID_IN)).reduce(f64::max)
    }

    /// Returns the table of who decides what under the compared rule sets, each of which was run
    /// `n_runs` times.
    pub fn authority(&self, scenarios: &[&Scenario], n_runs: u64) -> Authority {
        let n_finished: Vec<u64> = self.failed.iter().map(|n_failed| n_runs - n_failed).collect();
        Authority::new(scenarios, &n_finished, &|set, id| self.mean(set, id))
    }

    /// Assembles the results of [`compare_columns`] for two rule sets; what only whole runs can
    /// tell stays empty.
    pub fn of_one_pair(metrics: Vec<(Scores, Option<Paired>)>) -> Comparison {
        let (standings, family): (Vec<Scores>, Vec<Option<Paired>>) = metrics.into_iter().unzip();
        let contrast = |(metric, (paired, p_holm))| Contrast {
            metric,
            paired,
            p_holm,
            no_credit: None,
            robustness: None,
        };
        let contrasts =
            family.iter().copied().zip(holm_adjusted(&family)).enumerate().map(contrast).collect();
        let pairs =
            vec![Pair { of: [0, 1], contrasts, changes: Changes::default(), find_out_first: None }];
        Comparison {
            standings,
            pairs,
            failed: Vec::new(),
            balances: Vec::new(),
            summaries: Vec::new(),
            coverage: None,
            rights: Rights::default(),
            samples: Vec::new(),
            worlds: None,
        }
    }
}

/// Compares one metric under two rule sets, given its values by replicate; NaN stands for no value.
pub fn compare_columns(metric: &Column, columns: [&[f64]; 2]) -> (Scores, Option<Paired>) {
    let run = |value: &f64| (Status::Ok, vec![Some(*value).filter(|value| !value.is_nan())]);
    let samples = columns.map(|values| Sample {
        metrics: vec![metric.id.clone()],
        runs: values.iter().map(run).collect(),
    });
    (
        score_rule_sets(metric.clone(), &samples),
        samples[0].difference(&samples[1], &metric.id, metric.unit.kind(), LEVEL),
    )
}

/// One replicate of every rule set.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PairedReplicate {
    /// The index of the replicate, counted from 0.
    pub replicate: u64,
    /// How each run ended, and its values of the metrics.
    #[serde(with = "checkpoint::bits")]
    pub runs: Vec<(Status, Vec<Option<f64>>)>,
    /// What became of proposals, for every two rule sets; nothing where one of the runs failed.
    #[serde(rename = "pairs")]
    pub changes: Vec<Changes>,
}

/// Runs several rule sets with common random numbers and compares them in pairs, as
/// `folkmoot compare` does; `None` if `stop` was set.
///
/// `keep` receives each finished replicate in order. To resume, pass those replicates as `before`;
/// otherwise leave it empty.
///
/// # Errors
/// The first error of `keep`, and when there is not enough memory or no thread can be started.
pub fn compare(
    contest: &CompareRequest,
    before: Vec<PairedReplicate>,
    stop: &AtomicBool,
    keep: &mut dyn FnMut(&PairedReplicate) -> Result<(), Error>,
) -> Result<Option<Comparison>, Error> {
    let scenarios = contest.scenarios;
    let kept = contest.kept_metrics();
    let worker = || {
        let mut workers: Vec<Worker> = scenarios
            .iter()
            .map(|scenario| Worker::new(scenario, stop).without_series().with_metrics(&kept))
            .collect();
        move |replicate| run_paired_replicate(scenarios, &mut workers, replicate)
    };

    let bytes = scenarios.iter().map(|scenario| scenario.demand.bytes()).sum();
    let pool = Pool::start(contest.threads, contest.replicates, bytes, stop)?;
    unless_interrupted(run_and_compare(contest, before, &pool, worker, keep))
}

/// Runs the replicates that follow the saved rounds in `before`, and compares the rule sets over
/// all of them.
fn run_and_compare<W: FnMut(u64) -> Option<PairedReplicate>>(
    contest: &CompareRequest,
    before: Vec<PairedReplicate>,
    pool: &Pool,
    worker: impl Fn() -> W + Sync,
    keep: &mut dyn FnMut(&PairedReplicate) -> Result<(), Error>,
) -> Result<Comparison, Halt> {
    let n = contest.scenarios.len();
    let from = before.len() as u64;
    let mut samples = vec![Sample { metrics: contest.kept_metrics(), runs: Vec::new() }; n];
    let mut changes = vec![Changes::default(); all_pairs(n).count()];
    let mut take_in = |round: PairedReplicate| {
        samples.iter_mut().zip(round.runs).for_each(|(sample, run)| sample.runs.push(run));
        changes.iter_mut().zip(round.changes).for_each(|(all, more)| all.add(more));
    };

    before.into_iter().for_each(&mut take_in);
    let done = in_order(from..contest.replicates, pool, worker, |round: PairedReplicate| {
        keep(&round)?;
        take_in(round);
        Ok::<(), Error>(())
    })?;
    if from + done < contest.replicates {
        return Err(Halt::Interruption);
    }

    let scenarios: Vec<&Scenario> = contest.scenarios.iter().collect();
    let mut comparison = Comparison::of_samples(&scenarios, contest.metrics, samples);
    for (pair, changes) in comparison.pairs.iter_mut().zip(changes) {
        pair.changes = changes;
    }
    if contest.compares_power() {
        let measured = scenarios.iter().zip(&comparison.samples);
        comparison.balances = measured.map(|(scenario, it)| balance_of(scenario, it)).collect();
    }
    Ok(comparison)
}

/// Returns the differences between the samples of two rule sets, not yet adjusted or judged.
fn contrast_pair(of @ [a, b]: [usize; 2], metrics: &[Column], samples: &[Sample]) -> Pair {
    let contrasts = metrics.iter().enumerate().map(|(at, metric)| Contrast {
        metric: at,
        paired: samples[a].difference(&samples[b], &metric.id, metric.unit.kind(), LEVEL),
        p_holm: None,
        no_credit: None,
        robustness: None,
    });
    Pair { of, contrasts: contrasts.collect(), changes: Changes::default(), find_out_first: None }
}

fn summarise(scenario: &Scenario, sample: &Sample) -> BTreeMap<String, Summary> {
    let summary = |column: &Column| {
        Some((
            column.id.clone(),
            Summary::of(&sample.values(&column.id), column.unit.kind(), LEVEL)?,
        ))
    };
    Columns::of(scenario)
        .with_scope(scenario, &sample.metrics)
        .all()
        .filter(|column| sample.metrics.contains(&column.id))
        .filter_map(summary)
        .collect()
}

/// Runs a replicate of every rule set; `None` if one was given up.
fn run_paired_replicate(
    scenarios: &[Scenario],
    workers: &mut [Worker],
    replicate: u64,
) -> Option<PairedReplicate> {
    let one = |worker: &mut Worker| {
        let mut fates = Fates::default();
        let run = worker.run_watched(replicate, &mut |world, events| fates.see(world, events))?;
        Some((run, fates.all))
    };
    let runs = workers.iter_mut().map(one).collect::<Option<Vec<(Run, Vec<ProposalOutcome>)>>>()?;
    let changes = all_pairs(scenarios.len()).map(|[a, b]| {
        let mut changes = Changes::default();
        if [a, b].iter().all(|which| runs[*which].0.status == Status::Ok) {
            changes.take_in(replicate, [&scenarios[a], &scenarios[b]], [&runs[a].1, &runs[b].1]);
        }
        changes
    });
    let changes = changes.collect();
    let runs = runs.into_iter().map(|(run, _)| (run.status, run.metrics)).collect();
    Some(PairedReplicate { replicate, runs, changes })
}

fn all_pairs(n: usize) -> impl Iterator<Item = [usize; 2]> {
    (0..n).flat_map(move |a| (a + 1..n).map(move |b| [a, b]))
}

fn score_rule_sets(metric: Column, samples: &[Sample]) -> Scores {
    let columns: Vec<Vec<Option<f64>>> =
        samples.iter().map(|sample| sample.column(&metric.id).collect()).collect();
    let complete: Vec<usize> = (0..columns[0].len())
        .filter(|&run| columns.iter().all(|column| column[run].is_some()))
        .collect();
    let rows: Vec<Vec<f64>> = columns
        .iter()
        .map(|column| complete.iter().filter_map(|&run| column[run]).collect())
        .collect();
    let best = metric
        .better
        .more()
        .map_or_else(Vec::new, |more_is_better| stats::best(&rows, more_is_better));
    Scores { metric, n: complete.len(), best }
}
