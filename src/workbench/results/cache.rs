//! Makes the runs that compare rule sets, and caches the runs of recent rule sets. An undo, a
//! further edit and a slide reuse the runs that are still cached.

use super::course::{Course, N_CHARTED_RUNS, N_DATES, run_trials};
use super::meeting::Rates;
use super::meeting::lever::LeverRuns;
use super::memo::{Memo, Pause, key_of};
use super::{Depth, Halt, LOOKS};
use folkmoot_analysis::compare::robustness::Worlds;
use folkmoot_analysis::fit::{Counter, Habits};
use folkmoot_analysis::power::{DisputeRunner, ReplicateCount, Rights};
use folkmoot_analysis::report::brief::analysis::{RangeRunner, Trials};
use folkmoot_analysis::report::form::{FormSection, sections_from_rules};
use folkmoot_analysis::stress::Halt as StudyHalt;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::AuthorityTable;
use folkmoot_runs::error::Error;
use folkmoot_runs::requests::Log;
use folkmoot_runs::sha256;
use std::borrow::Cow;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

const MAX_TRIAL_BYTES: usize = 64_000_000;

/// The number of logged requests above which the cache evicts old logs. Each request takes about 1
/// kB.
const MAX_LOGGED_REQUESTS: usize = 40_000;

/// The number of cached pairs of rule sets above which old results are evicted: enough for a
/// presentation with three amendments and every event.
const MAX_PAIRS: usize = 16;

/// Trials are run in batches of at most this many, which is all that a cancellation loses.
const MAX_BATCH: usize = 200;

#[derive(Default)]
struct Runs {
    trials: Trials,
    courses: Vec<Arc<Course>>,
    n_groups: usize,
}

impl Runs {
    /// Estimates the bytes that these cached runs take. A trial has about 100 values, and 10 more
    /// for each group.
    fn bytes(&self) -> usize {
        let n_amounts = self.courses.len().min(N_CHARTED_RUNS) * N_DATES as usize;
        self.trials.n() * 16 * (100 + 10 * self.n_groups) + 8 * n_amounts
    }
}

pub(super) struct Cache {
    runs: Memo<Runs>,
    logs: Memo<Option<Arc<Log>>>,
    rights: Memo<Option<Rights>>,
    sections: Memo<Option<[FormSection; 2]>>,
    worlds: Memo<Option<Arc<Worlds>>>,
    habits: Memo<Option<Rates>>,
    pub levers: LeverRuns,
    pub threads: usize,
    /// The number of runs that the user has given for every figure, if any.
    given_runs: Option<usize>,
}

pub(super) fn halt_of(halt: StudyHalt) -> Halt {
    match halt {
        StudyHalt::Interruption => None,
        StudyHalt::Fault(error) => Some(error),
    }
}

/// Returns the scenario with its default scope if it has none, so that it shares its cached runs
/// with the scoped copy.
fn with_any_scope(scenario: &Scenario) -> Cow<'_, Scenario> {
    let mut scenario = Cow::Borrowed(scenario);
    if scenario.scope.is_none() {
        AuthorityTable::set_scope(vec![scenario.to_mut()]);
    }
    scenario
}

impl Cache {
    pub(super) fn new(threads: usize, pause: Pause, given_runs: Option<usize>) -> Cache {
        Cache {
            runs: Memo::new(MAX_TRIAL_BYTES, Runs::bytes, pause),
            logs: Memo::new(
                MAX_LOGGED_REQUESTS,
                |log| log.as_ref().map_or(1, |it| it.requests().count()),
                pause,
            ),
            rights: Memo::new(4 * MAX_PAIRS, |_| 1, pause),
            sections: Memo::new(MAX_PAIRS, |_| 1, pause),
            worlds: Memo::new(MAX_PAIRS, |_| 1, pause),
            levers: LeverRuns::new(threads, pause, given_runs),
            given_runs,
            habits: Memo::new(MAX_PAIRS, |_| 1, pause),
            threads,
        }
    }

    pub(super) fn n_known(&self, scenario: &Scenario) -> usize {
        self.runs.peek(&key_of(&[scenario]), |runs| runs.trials.n()).unwrap_or(0)
    }

    /// Returns the metrics of the first `n` runs of both scenarios, and each run's `Course` (its
    /// money and counts). Simulates the runs that are not cached.
    pub(super) fn side_by_side(
        &self,
        scenarios: [&Scenario; 2],
        n: usize,
        stop: &AtomicBool,
    ) -> Result<(Trials, [Vec<Arc<Course>>; 2]), Halt> {
        let one = self.first_runs(scenarios[0], n, stop)?;
        let other = self.first_runs(scenarios[1], n, stop)?;
        Ok((Trials::side_by_side(&[&one.trials, &other.trials], n), [one.courses, other.courses]))
    }

    /// Returns the metrics of the first `n` runs of each rule set, simulating the runs that are not
    /// cached.
    pub(super) fn trials(
        &self,
        sets: &[&Scenario],
        n: usize,
        stop: &AtomicBool,
    ) -> Result<Trials, Halt> {
        let mut parts = Vec::new();
        for set in sets {
            parts.push(self.first_runs(set, n, stop)?.trials);
        }
        Ok(Trials::side_by_side(&Vec::from_iter(&parts), n))
    }

    fn first_runs(&self, scenario: &Scenario, n: usize, stop: &AtomicBool) -> Result<Runs, Halt> {
        let scenario = &with_any_scope(scenario);
        self.runs.update(&key_of(&[scenario]), stop, |Runs { trials, courses, n_groups }| {
            *n_groups = scenario.groups.len();
            while trials.n() < n {
                let batch = trials.n() as u64..n.min(trials.n() + MAX_BATCH) as u64;
                let (more, their_courses) =
                    run_trials(scenario, batch, self.threads, stop).map_err(halt_of)?;
                trials.extend(more);
                courses.extend(their_courses.into_iter().map(Arc::new));
            }
            Ok(Runs {
                trials: Trials::side_by_side(&[trials], n),
                courses: courses[..n].to_vec(),
                n_groups: *n_groups,
            })
        })
    }

    pub(super) fn logs(
        &self,
        scenarios: [&Scenario; 2],
        stop: &AtomicBool,
    ) -> Result<[Arc<Log>; 2], Halt> {
        Ok([self.log(scenarios[0], stop)?, self.log(scenarios[1], stop)?])
    }

    fn log(&self, scenario: &Scenario, stop: &AtomicBool) -> Result<Arc<Log>, Halt> {
        let record = || Log::record(scenario, u64::MAX, stop).map(Arc::new).ok_or(None);
        self.logs.get(&sha256(scenario.resolved.as_bytes()), stop, &record)
    }

    /// Returns the two sections of the comparison form that follow from the rules without any run.
    pub(super) fn sections(
        &self,
        sets: &[&Scenario],
        stop: &AtomicBool,
    ) -> Result<[FormSection; 2], Halt> {
        self.sections.get(&key_of(sets), stop, &|| Ok(sections_from_rules(sets)))
    }

    /// Returns the most runs behind the power balance.
    fn n_final_runs(&self) -> usize {
        self.given_runs.unwrap_or(0).max(super::TRIALS_BEFORE_CHECK)
    }

    fn dispute_runner<'a>(&self, n: usize, stop: &'a AtomicBool) -> DisputeRunner<'a> {
        let replicates = ReplicateCount { n: n as u64, is_given: self.given_runs.is_some() };
        DisputeRunner { replicates, threads: self.threads, stop }
    }

    /// Returns what funders, staff and other sides of a dispute can approve, stop or withdraw under
    /// each rule set. `depth` decides whether figures from runs and from staged disputes are
    /// included. They use at most `n` runs, capped at `n_final_runs`.
    pub(super) fn rights(
        &self,
        sets: &[&Scenario],
        n: usize,
        depth: Depth,
        stop: &AtomicBool,
    ) -> Result<Rights, Halt> {
        let key = key_of(sets);
        let runner = |n: usize| self.dispute_runner(n, stop);
        let n = n.min(self.n_final_runs());
        let n_watched = if depth >= Depth::Requests { n } else { 0 };
        let n_disputes = if depth >= Depth::Disputes { n } else { 0 };

        let mut rights = self.rights.get(&key, stop, &|| Ok(Rights::of_rules(sets)))?;
        if n_watched > 0 {
            let watch = || rights.clone().with_watched_rows(sets, &runner(n)).map_err(halt_of);
            rights = self.rights.get(&format!("{key} {n}"), stop, &watch)?;
        }

        let stage = || rights.clone().with_disputes(sets, &runner(n_disputes)).map_err(halt_of);
        self.rights.get(&format!("{key} {n_watched} {n_disputes}"), stop, &stage)
    }

    /// Returns the runs of two rule sets under other plausible assumptions, which `check` makes;
    /// `None` if they are not cached or another thread holds them.
    pub(super) fn worlds(&self, pair: [&Scenario; 2]) -> Option<Arc<Worlds>> {
        self.worlds.peek(&key_of(&pair), Option::clone)?
    }

    /// Runs a pair of rule sets under other assumptions, unless those runs are cached or the rule
    /// sets are equal.
    pub(super) fn check(&self, pair: [&Scenario; 2], stop: &AtomicBool) -> Result<(), Halt> {
        if pair[0].resolved == pair[1].resolved {
            return Ok(());
        }

        self.worlds.get(&key_of(&pair), stop, &|| {
            let (trials, _) = self.side_by_side(pair, LOOKS[0], stop)?;
            let ranges =
                RangeRunner { scenarios: &pair.map(Scenario::clone), threads: self.threads, stop };
            Ok(Arc::new(ranges.run(&trials, &mut || ()).map_err(halt_of)?))
        })?;
        Ok(())
    }

    /// Measures, over `n` runs of the first rule set, the rates that users can check against their
    /// records, such as the share of requests that pass. If the stated facts do not fit the rules,
    /// the result has a message instead of rates.
    pub(super) fn habits(
        &self,
        pair: [&Scenario; 2],
        n: usize,
        stop: &AtomicBool,
    ) -> Result<Rates, Halt> {
        let count = || match Habits::of(&pair, n as u64, Counter { threads: self.threads, stop }) {
            Ok(habits) => Ok(Rates::of(&habits, pair[0])),
            // Pinning a proposal may remove the step that a fact is about.
            Err(StudyHalt::Fault(Error::Refused(refusal))) => Ok(Rates::none(format!(
                "The facts do not fit these rules: expected {}, found {}.",
                refusal.expected, refusal.found
            ))),
            Err(halt) => Err(halt_of(halt)),
        };
        self.habits.get(&format!("{} {n}", key_of(&pair)), stop, &count)
    }
}
