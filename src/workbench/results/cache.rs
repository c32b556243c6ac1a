//! Makes the runs that compare rule sets, and caches the runs of recent rule sets. An undo, a
//! further edit, a slide and a row of the lever table reuse the runs that are still cached.
//!
//! Runs are kept by rule set, and only those behind the verdicts by pair. What is kept by pair
//! besides takes no runs of its own.

use super::course::Course;
use super::meeting::Rates;
use super::memo::{Memo, Pause, key_of, key_of_rules};
use super::rule_set_runs::{RuleSetRuns, ScopedRuns};
use super::{Depth, Halt, N_FIRST_RUNS};
use folkmoot_analysis::compare::comparison::{CompareRequest, Comparison, run_worlds};
use folkmoot_analysis::compare::passes::metrics_with_shown_verdicts;
use folkmoot_analysis::compare::robustness::{SampleSize, Worlds};
use folkmoot_analysis::compare::view::finding_metrics;
use folkmoot_analysis::fit::{Counter, Habits, WatchedRuns};
use folkmoot_analysis::power::{DisputeRunner, KeptRuns, ReplicateCount, Rights};
use folkmoot_analysis::report::form::{FormSection, sections_from_rules};
use folkmoot_analysis::stress::Halt as StudyHalt;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::AuthorityTable;
use folkmoot_runs::error::Error;
use folkmoot_runs::requests::Log;
use std::borrow::Cow;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

const MAX_RUN_BYTES: usize = 64_000_000;

/// The number of logged requests above which the cache evicts old logs. Each request takes about 1
/// kB.
const MAX_LOGGED_REQUESTS: usize = 40_000;

/// The number of cached pairs of rule sets above which old results are evicted: enough for a
/// presentation with three amendments and every event.
const MAX_PAIRS: usize = 16;

/// The number of rule sets above which the disputes of old ones are evicted: enough for the rows of
/// every lever under every assumption.
const MAX_RULE_SETS: usize = 256;

pub(super) struct Cache {
    runs: Memo<RuleSetRuns>,
    disputes: Memo<KeptRuns>,
    habit_runs: Memo<WatchedRuns>,
    logs: Memo<Option<Arc<Log>>>,
    rights: Memo<Option<Rights>>,
    sections: Memo<Option<[FormSection; 2]>>,
    worlds: Memo<Option<Arc<Worlds>>>,
    habits: Memo<Option<Rates>>,
    pub threads: usize,
    /// The number of runs that the user has given for every figure, if any.
    given_runs: Option<usize>,
}

fn halt_of(halt: StudyHalt) -> Halt {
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
            runs: Memo::new(MAX_RUN_BYTES, RuleSetRuns::bytes, pause),
            disputes: Memo::new(MAX_RULE_SETS, |_| 1, pause),
            habit_runs: Memo::new(MAX_PAIRS, |_| 1, pause),
            logs: Memo::new(
                MAX_LOGGED_REQUESTS,
                |log| log.as_ref().map_or(1, |it| it.requests().count()),
                pause,
            ),
            rights: Memo::new(4 * MAX_PAIRS, |_| 1, pause),
            sections: Memo::new(MAX_PAIRS, |_| 1, pause),
            worlds: Memo::new(MAX_PAIRS, |_| 1, pause),
            given_runs,
            habits: Memo::new(MAX_PAIRS, |_| 1, pause),
            threads,
        }
    }

    /// Returns the number of cached runs of a rule set in its scope.
    pub(super) fn n_known(&self, scenario: &Scenario) -> usize {
        self.runs.peek(&key_of_rules(scenario), |runs| runs.n_in_scope(scenario)).unwrap_or(0)
    }

    /// Returns a count that grows with every ordinary, staged or watched run of a rule set.
    pub(super) fn n_made(&self, scenario: &Scenario) -> usize {
        let key = &key_of_rules(scenario);
        let counts = [
            self.runs.peek(key, |runs| runs.n_made),
            self.disputes.peek(key, KeptRuns::n_kept),
            self.habit_runs.peek(key, WatchedRuns::n_kept),
        ];
        counts.into_iter().flatten().sum()
    }

    /// Compares the first `n` runs of some rule sets, simulating those that are not cached. A pair
    /// that has been checked gets its verdicts.
    pub(super) fn comparison(
        &self,
        sets: &[&Scenario],
        n: usize,
        stop: &AtomicBool,
    ) -> Result<Comparison, Halt> {
        let mut samples = Vec::new();
        for set in sets {
            samples.push(self.first_runs(set, n, stop)?.sample);
        }

        // A rule set with a single kind of decision has no wait by kind.
        let mut metrics = finding_metrics(sets);
        metrics.retain(|id| samples.iter().all(|sample| sample.metrics.contains(id)));

        let mut comparison = Comparison::of_samples(sets, &metrics, samples);
        if let Some(worlds) = self.worlds.peek(&key_of(sets), Option::clone).flatten() {
            comparison.add_verdicts(sets, &worlds);
        }
        Ok(comparison)
    }

    /// Returns the money and the counts of the first `n` runs of a rule set.
    pub(super) fn courses(
        &self,
        scenario: &Scenario,
        n: usize,
        stop: &AtomicBool,
    ) -> Result<Vec<Arc<Course>>, Halt> {
        Ok(self.first_runs(scenario, n, stop)?.courses)
    }

    fn first_runs(
        &self,
        scenario: &Scenario,
        n: usize,
        stop: &AtomicBool,
    ) -> Result<ScopedRuns, Halt> {
        let scenario = &with_any_scope(scenario);
        self.runs.update(&key_of_rules(scenario), stop, |runs| {
            runs.first(scenario, n, self.threads, stop).map_err(halt_of)
        })
    }

    /// Returns the mean wait of all requests in the first `n` runs of a rule set.
    pub(super) fn mean_wait(
        &self,
        scenario: &Scenario,
        n: usize,
        stop: &AtomicBool,
    ) -> Result<Option<f64>, Halt> {
        self.runs.update(&key_of_rules(scenario), stop, |runs| {
            runs.mean_wait(scenario, n, self.threads, stop).map_err(halt_of)
        })
    }

    /// Returns whether [`Cache::mean_wait`] would make no run.
    pub(super) fn has_waits(&self, scenario: &Scenario, n: usize) -> bool {
        self.runs.peek(&key_of_rules(scenario), RuleSetRuns::n_waits) >= Some(n)
    }

    /// Runs `work` on the staged and watched runs of a rule set, to which it may add.
    pub(super) fn with_disputes<T>(
        &self,
        scenario: &Scenario,
        stop: &AtomicBool,
        work: impl FnOnce(&mut KeptRuns) -> Result<T, StudyHalt>,
    ) -> Result<T, Halt> {
        self.disputes.update(&key_of_rules(scenario), stop, |kept| work(kept).map_err(halt_of))
    }

    /// Returns whether a rule set has staged runs that no other thread holds, and that pass `test`.
    pub(super) fn has_disputes(
        &self,
        scenario: &Scenario,
        test: &dyn Fn(&KeptRuns) -> bool,
    ) -> bool {
        self.disputes.peek(&key_of_rules(scenario), test) == Some(true)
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
        self.logs.get(&key_of_rules(scenario), stop, &record)
    }

    /// Returns the two sections of the comparison form that follow from the rules without any run.
    pub(super) fn sections(
        &self,
        sets: &[&Scenario],
        stop: &AtomicBool,
    ) -> Result<[FormSection; 2], Halt> {
        self.sections.get(&key_of(sets), stop, &|| Ok(sections_from_rules(sets)))
    }

    /// Returns the number of runs behind the first figures of a lever table.
    pub(super) fn n_first_runs(&self) -> usize {
        self.given_runs.unwrap_or(N_FIRST_RUNS)
    }

    /// Returns the most runs behind the power balance.
    fn n_final_runs(&self) -> usize {
        self.given_runs.unwrap_or(0).max(super::TRIALS_BEFORE_CHECK)
    }

    pub(super) fn dispute_runner<'a>(&self, n: usize, stop: &'a AtomicBool) -> DisputeRunner<'a> {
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

        let of_rules = || {
            let mut rights = Rights::of_rules(sets);
            rights.add_sides(sets);
            Ok(rights)
        };
        let of_rules = self.rights.get(&key, stop, &of_rules)?;

        self.rights.get(&format!("{key} {n_watched} {n_disputes}"), stop, &|| {
            let mut rights = of_rules.clone();
            for (set, scenario) in sets.iter().enumerate() {
                self.with_disputes(scenario, stop, |kept| {
                    if n_watched > 0 {
                        rights.add_watched_rows(sets, set, &runner(n_watched), kept)?;
                    }
                    rights.add_disputes(sets, set, &runner(n_disputes), kept)
                })?;
            }
            Ok(rights)
        })
    }

    /// Runs a pair of rule sets under other assumptions, unless those runs are cached or the rule
    /// sets are equal.
    pub(super) fn check(&self, pair: [&Scenario; 2], stop: &AtomicBool) -> Result<(), Halt> {
        if pair[0].resolved == pair[1].resolved {
            return Ok(());
        }

        self.worlds.get(&key_of(&pair), stop, &|| {
            let request = CompareRequest {
                scenarios: &pair.map(Scenario::clone),
                metrics: &metrics_with_shown_verdicts(&finding_metrics(&pair)),
                replicates: SampleSize::USUAL.n_runs,
                threads: self.threads,
            };
            run_worlds(&request, SampleSize::USUAL, stop, &mut || ()).map(Arc::new).map_err(halt_of)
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
        let counter = Counter { threads: self.threads, stop };
        let measure = |kept: &mut _| Ok(Habits::with_watched_runs(&pair, kept, n as u64, counter));
        let count = || match self.habit_runs.update(&key_of_rules(pair[0]), stop, measure)? {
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
