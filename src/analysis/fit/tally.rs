//! Counts the habits of a scenario over some runs.

use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::{mean, quantile};
use folkmoot_base::units::share_of;
use folkmoot_engine::metrics::CountedPeriod;
use folkmoot_engine::metrics::habits::HabitCounts;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::error::Error;
use folkmoot_runs::variants::Halt;
use folkmoot_runs::{Pool, Run, Status, Worker, in_order};
use std::ops::Range;
use std::sync::atomic::AtomicBool;

pub(super) const DAYS_PER_YEAR: f64 = 365.0;

/// The number of decisions to simulate, which gives a share to within about two percentage points.
const N_DECISIONS: f64 = 600.0;
const MIN_RUNS: u64 = 4;
const MAX_RUNS: u64 = 60;

/// The counts of decisions, votes, objections and meetings, summed over some runs.
pub(super) struct Tally<'s> {
    pub scenario: &'s Scenario,
    pub counts: HabitCounts<'s>,
    /// The days after the warm-up, summed over the runs that reached their end.
    days: f64,
    n_runs: u32,
}

impl<'s> Tally<'s> {
    fn new(scenario: &'s Scenario) -> Tally<'s> {
        Tally { scenario, counts: HabitCounts::new(scenario), days: 0.0, n_runs: 0 }
    }

    /// Adds a run that has reached its end.
    fn add(&mut self, counts: &HabitCounts) {
        self.counts.add(counts);
        self.n_runs += 1;
        self.days += days_counted(self.scenario);
    }

    /// Returns the requests of a kind that are decided in a year.
    pub(super) fn decided_per_year(&self, kind: usize) -> Option<f64> {
        let years = CountedPeriod::of(self.scenario, kind).years(self.scenario);
        share_of(self.counts.kinds[kind].n_decided(), years * f64::from(self.n_runs))
    }

    /// Returns the median wait of a kind.
    pub(super) fn median_wait(&self, kind: usize) -> Option<f64> {
        let mut days = self.counts.kinds[kind].waits.clone();
        sort_numbers(&mut days);
        quantile(&days, 0.5)
    }

    /// Returns the mean wait of a kind, weighted by amount if its requests spend money.
    pub(super) fn mean_wait(&self, kind: usize) -> Option<f64> {
        mean(&self.counts.kinds[kind].mean_waits)
    }

    /// Returns how often an event happens in `days` days, if the runs had `n` of them in all.
    pub(super) fn rate(&self, n: f64, days: f64) -> Option<f64> {
        share_of(n * days, self.days)
    }
}

/// The habits in the first replicates of a scenario, counted while they ran for their metrics.
/// The default wants none.
#[derive(Clone, Default)]
pub struct WatchedRuns {
    n_wanted: u64,
    /// The counts of each replicate, from 0 and without a gap.
    counts: Vec<HabitCounts<'static>>,
}

impl WatchedRuns {
    /// Starts an empty tally for the runs of a scenario.
    pub fn new(scenario: &Scenario) -> WatchedRuns {
        // Habits are those of honest runs.
        if scenario.organisation.adversary.is_some() {
            return WatchedRuns::default();
        }
        WatchedRuns { n_wanted: counted_replicates(scenario).end, counts: Vec::new() }
    }

    /// Returns the number of runs whose counts are kept.
    pub fn n_kept(&self) -> usize {
        self.counts.len()
    }

    /// Returns the replicates that are worth watching.
    pub fn wanted(&self) -> Range<u64> {
        0..self.n_wanted
    }

    /// Keeps the counts of a run, if it has reached its end and no earlier one is missing.
    pub fn add(&mut self, run: &Run, counts: HabitCounts) {
        // Sums of floats depend on their order. So after a gap, which a time limit or a resumed
        // folder leaves, all further replicates are simulated again.
        if run.status == Status::Ok && run.replicate == self.counts.len() as u64 {
            self.counts.push(counts.into_totals());
        }
    }
}

/// The threads and stop flag with which scenarios are run to count their habits.
#[derive(Clone, Copy)]
pub struct Counter<'a> {
    /// The number of threads to run on.
    pub threads: usize,
    /// Set to interrupt the runs.
    pub stop: &'a AtomicBool,
}

impl Counter<'_> {
    pub(super) fn tally<'s>(
        &self,
        scenario: &'s Scenario,
        replicates: Range<u64>,
    ) -> Result<Tally<'s>, Halt> {
        self.add_runs(Tally::new(scenario), replicates, &mut WatchedRuns::default())
    }

    /// Counts the first `n_runs` replicates, and simulates only those that were not watched.
    pub(super) fn complete_tally<'s>(
        &self,
        scenario: &'s Scenario,
        n_runs: u64,
        watched: &mut WatchedRuns,
    ) -> Result<Tally<'s>, Halt> {
        let n_watched = n_runs.min(watched.counts.len() as u64);
        let mut tally = Tally::new(scenario);
        for counts in &watched.counts[..n_watched as usize] {
            tally.add(counts);
        }

        self.add_runs(tally, n_watched..n_runs, watched)
    }

    /// Simulates some replicates, and adds them in their order to a tally and to `watched`.
    fn add_runs<'s>(
        &self,
        mut tally: Tally<'s>,
        replicates: Range<u64>,
        watched: &mut WatchedRuns,
    ) -> Result<Tally<'s>, Halt> {
        if replicates.is_empty() {
            return Ok(tally);
        }

        let scenario = tally.scenario;
        let workers = || {
            let mut worker = Worker::for_metrics(scenario, &[], self.stop);
            move |replicate| {
                let mut counts = HabitCounts::new(scenario);
                let run = worker
                    .run_watched(replicate, &mut |world, events| counts.observe(world, events))?;
                Some((run, counts))
            }
        };

        let mut take = |(run, counts): (Run, HabitCounts)| {
            if run.status == Status::Ok {
                tally.add(&counts);
            }
            watched.add(&run, counts);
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
/// requests together. With facts, the number follows from the stated counts and not from the
/// arrivals, so that every report agrees with `fit`.
pub(super) fn counted_replicates(scenario: &Scenario) -> Range<u64> {
    if scenario.facts.iter().any(|(_, facts)| !facts.special_meetings.is_empty()) {
        return 0..MAX_RUNS;
    }

    let known = scenario.facts.iter().map(|(_, it)| f64::from(it.decided) / it.over.in_days());
    let per_day = known
        .reduce(f64::min)
        .unwrap_or_else(|| scenario.sources.iter().map(|source| source.per_day).sum());
    let periods = CountedPeriod::of_kinds(scenario);
    let years = periods.iter().map(|it| it.years(scenario)).fold(f64::INFINITY, f64::min);
    let n_runs = (N_DECISIONS / (per_day * DAYS_PER_YEAR * years)).ceil() as u64;
    0..n_runs.clamp(MIN_RUNS, MAX_RUNS)
}
