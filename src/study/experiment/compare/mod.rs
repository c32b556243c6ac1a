//! Compares rule sets with common random numbers: what differs, how significantly, and for which proposals.
//!
//! ```text
//!   replicate r: A, B, C ... with the same draws --> metrics, run by run --> paired differences, Holm over all of them
//!                                                \-> fates of proposals  --> what changed, and where their ways parted
//! ```
//!
//! Proposals are matched across rule sets by source and idea; common random numbers give them the same merit, cost and readers.
//! Memory does not grow with the number of proposals: one example is kept per kind of change.

mod change;
mod checkpoint;
mod contrasts;
mod fate;

pub use change::{Change, Changes, Example};
pub use contrasts::{contrasts, differences};
pub use fate::{Fate, Fates, Passage};

use crate::error::Error;
use crate::runs::{Pool, Run, Status, Worker, in_order};
use folkmoot_base::stats::{self, Kind, Paired};
use folkmoot_model::metrics::{Better, Column, Columns};
use folkmoot_model::scenario::Scenario;
use serde::{Deserialize, Serialize};
use std::sync::atomic::AtomicBool;

/// Level of every interval.
pub const LEVEL: f64 = 0.95;

/// What is compared.
pub struct Contest<'a> {
    /// The rule sets; all have the same seed.
    pub scenarios: &'a [Scenario],
    /// Ids of the columns that are compared, in order; each scenario has them.
    pub metrics: &'a [String],
    /// Number of replicates.
    pub replicates: u64,
    /// Threads; they change nothing.
    pub threads: usize,
}

/// A metric under every rule set, over the runs in which all of them have a value.
pub struct Scores {
    /// The metric.
    pub metric: Column,
    /// Runs in which every rule set has a value.
    pub n: usize,
    /// Share of those runs in which each rule set is best; empty for metrics without a better side.
    pub best: Vec<f64>,
}

/// A metric under two rule sets.
pub struct Contrast {
    /// Its place among the metrics.
    pub metric: usize,
    /// The differences; `None` if no run has a value under both.
    pub paired: Option<Paired>,
    /// p value adjusted for all metrics and pairs; `None` where there is nothing to test.
    pub p_holm: Option<f64>,
}

/// Two rule sets.
pub struct Pair {
    /// Their places.
    pub of: [usize; 2],
    /// One per metric.
    pub contrasts: Vec<Contrast>,
    /// What became of proposals.
    pub changes: Changes,
}

/// What came out.
pub struct Comparison {
    /// One per metric, in the order asked for.
    pub standings: Vec<Scores>,
    /// Every two rule sets: first with second, first with third ...
    pub pairs: Vec<Pair>,
    /// Runs that failed, by rule set; their replicates are left out of pairs.
    pub failed: Vec<u64>,
}

/// One replicate of every rule set.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Heat {
    /// Its number.
    pub replicate: u64,
    /// How each run ended, and its values of the metrics.
    #[serde(with = "checkpoint::bits")]
    pub runs: Vec<(Status, Vec<Option<f64>>)>,
    /// What became of proposals, for every two rule sets; nothing where one of the runs failed.
    #[serde(rename = "pairs")]
    pub changes: Vec<Changes>,
}

/// Runs all rule sets, after the rounds that are there already, and compares them; `keep` gets every further one, in order. Stopped early,
/// it gives `None`.
///
/// # Errors
/// The first of `keep`, and when the machine has no room for the runs.
pub fn compare(
    contest: &Contest,
    before: Vec<Heat>,
    stop: &AtomicBool,
    keep: &mut dyn FnMut(&Heat) -> Result<(), Error>,
) -> Result<Option<Comparison>, Error> {
    let scenarios = contest.scenarios;
    let worker = || {
        let mut workers: Vec<Worker> =
            scenarios.iter().map(|scenario| Worker::new(scenario, stop).with_metrics(contest.metrics)).collect();
        move |replicate| round(scenarios, &mut workers, replicate)
    };
    let bytes = scenarios.iter().map(|scenario| scenario.demand.bytes()).sum();
    let pool = Pool::start(contest.threads, contest.replicates, bytes, stop)?;
    gather(contest, before, &pool, worker, keep)
}

/// Compares what the rounds say that are there already and those that workers make after them; `None` if it was stopped before.
pub(super) fn gather<W: FnMut(u64) -> Option<Heat>>(
    contest: &Contest,
    before: Vec<Heat>,
    pool: &Pool,
    worker: impl Fn() -> W + Sync,
    keep: &mut dyn FnMut(&Heat) -> Result<(), Error>,
) -> Result<Option<Comparison>, Error> {
    let (n, from) = (contest.scenarios.len(), before.len() as u64);
    // By metric, by rule set, by replicate.
    let mut values: Vec<Vec<RunMetrics>> = vec![vec![Vec::new(); n]; contest.metrics.len()];
    let mut failed = vec![0; n];
    let pair = |of: [usize; 2]| Pair { of, contrasts: Vec::new(), changes: Changes::default() };
    let mut pairs: Vec<Pair> = every_two(n).map(pair).collect();
    let mut take_in = |round: Heat| {
        for (which, (status, found)) in round.runs.into_iter().enumerate() {
            failed[which] += u64::from(status != Status::Ok);
            values.iter_mut().zip(found).for_each(|(of, value)| of[which].push(value));
        }
        pairs.iter_mut().zip(round.changes).for_each(|(pair, changes)| pair.changes.add(changes));
    };
    before.into_iter().for_each(&mut take_in);
    let done = in_order(from..contest.replicates, pool, worker, |round: Heat| {
        keep(&round)?;
        take_in(round);
        Ok::<(), Error>(())
    })?;
    if from + done < contest.replicates {
        return Ok(None);
    }
    let columns = Columns::of(&contest.scenarios[0]);
    let column = |id: &String| columns.all().find(|column| column.id == *id).cloned();
    let metrics: Vec<Column> = contest.metrics.iter().filter_map(column).collect();
    let kinds: Vec<Kind> = metrics.iter().map(|metric| metric.unit.kind()).collect();
    contrast(&mut pairs, &values, &kinds);
    let standings = metrics.into_iter().zip(&values).map(|(metric, values)| standing(metric, values)).collect();
    Ok(Some(Comparison { standings, pairs, failed }))
}

/// Runs a replicate of every rule set; `None` if one was given up.
fn round(scenarios: &[Scenario], workers: &mut [Worker], replicate: u64) -> Option<Heat> {
    let one = |worker: &mut Worker| {
        let mut fates = Fates::default();
        let run = worker.run_watched(replicate, &mut |world, events| fates.see(world, events))?;
        Some((run, fates.all))
    };
    let runs = workers.iter_mut().map(one).collect::<Option<Vec<(Run, Vec<Fate>)>>>()?;
    let changes = every_two(scenarios.len()).map(|[a, b]| {
        let mut changes = Changes::default();
        if [a, b].iter().all(|which| runs[*which].0.status == Status::Ok) {
            changes.take_in(replicate, [&scenarios[a], &scenarios[b]], [&runs[a].1, &runs[b].1]);
        }
        changes
    });
    let changes = changes.collect();
    let runs = runs.into_iter().map(|(run, _)| (run.status, run.metrics)).collect();
    Some(Heat { replicate, runs, changes })
}

fn every_two(n: usize) -> impl Iterator<Item = [usize; 2]> {
    (0..n).flat_map(move |a| (a + 1..n).map(move |b| [a, b]))
}

type RunMetrics = Vec<Option<f64>>;

fn standing(metric: Column, values: &[RunMetrics]) -> Scores {
    let n = values.first().map_or(0, Vec::len);
    let whole: Vec<usize> = (0..n).filter(|&run| values.iter().all(|of| of[run].is_some())).collect();
    let rows: Vec<Vec<f64>> = values.iter().map(|of| whole.iter().filter_map(|&run| of[run]).collect()).collect();
    let best = match metric.better {
        Better::Up => stats::best(&rows, true),
        Better::Down => stats::best(&rows, false),
        Better::Neither => Vec::new(),
    };
    Scores { metric, n: whole.len(), best }
}

/// The differences of every two, with p values adjusted for all of them together.
fn contrast(pairs: &mut [Pair], values: &[Vec<RunMetrics>], kinds: &[Kind]) {
    for Pair { of: [a, b], contrasts, .. } in &mut *pairs {
        let paired = |(of, kind): (&Vec<RunMetrics>, &Kind)| {
            let both = of[*a].iter().zip(&of[*b]).filter_map(|(a, b)| Some((a.as_ref()?, b.as_ref()?)));
            let (one, other): (Vec<f64>, Vec<f64>) = both.unzip();
            match kind {
                Kind::YesNo => stats::paired_yes_no(&one, &other, LEVEL),
                Kind::Share | Kind::Count | Kind::Amount | Kind::Mean => stats::paired(&one, &other, LEVEL),
            }
        };
        let found = values.iter().zip(kinds).map(paired).enumerate();
        contrasts.extend(found.map(|(metric, paired)| Contrast { metric, paired, p_holm: None }));
    }
    let found: Vec<f64> = pairs.iter().flat_map(|pair| &pair.contrasts).filter_map(|contrast| contrast.paired?.p).collect();
    let mut adjusted = stats::holm(&found).into_iter();
    for contrast in pairs.iter_mut().flat_map(|pair| &mut pair.contrasts) {
        contrast.p_holm = contrast.paired.and_then(|paired| paired.p).and_then(|_| adjusted.next());
    }
}
