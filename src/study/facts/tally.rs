//! Counts the habits of a scenario over some runs.

use crate::error::Error;
use crate::runs::variants::Halt;
use crate::runs::{Pool, Status, Worker, in_order};
use folkmoot_base::units::share_of;
use folkmoot_model::metrics::habits::HabitCounts;
use folkmoot_model::scenario::Scenario;
use std::ops::Range;
use std::sync::atomic::AtomicBool;

/// So many decisions give a share to within about two points.
const N_DECISIONS: f64 = 600.0;
const MIN_RUNS: u64 = 4;
const MAX_RUNS: u64 = 60;

/// The counts of some runs together.
pub(super) struct Tally<'s> {
    pub scenario: &'s Scenario,
    pub counts: HabitCounts<'s>,
    /// The days after the warm-up, summed over the runs that reached their end.
    pub days: f64,
}

impl Tally<'_> {
    /// Returns how often something happens in so many days, if it was counted `n` times.
    pub(super) fn rate(&self, n: f64, days: f64) -> Option<f64> {
        share_of(n * days, self.days)
    }
}

/// The means to run scenarios for their counts.
#[derive(Clone, Copy)]
pub struct Counter<'a> {
    pub threads: usize,
    pub stop: &'a AtomicBool,
}

impl Counter<'_> {
    pub(super) fn tally<'s>(
        &self,
        scenario: &'s Scenario,
        replicates: Range<u64>,
    ) -> Result<Tally<'s>, Halt> {
        let workers = || {
            let mut worker = Worker::for_metrics(scenario, &[], self.stop);
            move |replicate| {
                let mut counts = HabitCounts::new(scenario);
                let run = worker
                    .run_watched(replicate, &mut |world, events| counts.observe(world, events))?;
                Some((run.status, counts))
            }
        };

        let mut tally = Tally { scenario, counts: HabitCounts::new(scenario), days: 0.0 };
        let mut take = |(status, counts): (Status, HabitCounts)| {
            if status == Status::Ok {
                tally.counts.add(&counts);
                tally.days += days_counted(scenario);
            }
            Ok::<(), Error>(())
        };

        let n_runs = replicates.end - replicates.start;
        if self.threads <= 1 {
            let mut run = workers();
            for replicate in replicates {
                take(run(replicate).ok_or(Halt::Interruption)?)?;
            }
            return Ok(tally);
        }

        let pool = Pool::start(self.threads, n_runs, scenario.demand.bytes(), self.stop)?;
        if in_order(replicates, &pool, workers, take)? < n_runs {
            return Err(Halt::Interruption);
        }
        Ok(tally)
    }
}

fn days_counted(scenario: &Scenario) -> f64 {
    scenario.clock.days(scenario.horizon) - scenario.clock.days(scenario.warm_up)
}

/// Returns the replicates that are counted: enough for the rarest kind with facts, or for all
/// requests together. With facts they follow from those alone, so that every report agrees with `fit`.
pub(super) fn counted_replicates(scenario: &Scenario) -> Range<u64> {
    if scenario.facts.iter().any(|(_, facts)| !facts.special_meetings.is_empty()) {
        return 0..MAX_RUNS;
    }

    let known = scenario.facts.iter().map(|(_, it)| f64::from(it.decided) / it.over.in_days());
    let per_day = known
        .reduce(f64::min)
        .unwrap_or_else(|| scenario.sources.iter().map(|source| source.per_day).sum());
    let n_runs = (N_DECISIONS / (per_day * days_counted(scenario))).ceil() as u64;
    0..n_runs.clamp(MIN_RUNS, MAX_RUNS)
}
