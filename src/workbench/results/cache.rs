//! Keeps the trials of recent rule sets, so that an undo runs nothing, and an edit of the same
//! rows only the draft.

use super::Halt;
use super::course::{Course, N_CHARTED_RUNS, N_DATES, run_trials};
use super::requests::{Log, record_log};
use folkmoot_model::scenario::Scenario;
use folkmoot_study::experiment::brief::Trials;
use folkmoot_study::runs::sha256;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

const MAX_BYTES: usize = 64_000_000;

/// Trials are run in batches of at most this many, which is all that a cancellation loses.
const MAX_BATCH: usize = 200;

#[derive(Default)]
struct Entry {
    /// The hash of the resolved scenario and its scope.
    key: String,
    trials: Trials,
    courses: Vec<Arc<Course>>,
    log: Option<Arc<Log>>,
    n_groups: usize,
}

impl Entry {
    /// Estimates the memory: a trial has about 100 values and 10 more for each group, and a logged
    /// request takes about 1 kB.
    fn bytes(&self) -> usize {
        let n_requests = self.log.iter().flat_map(|log| &log.runs).map(Vec::len).sum::<usize>();
        let n_amounts = self.courses.len().min(N_CHARTED_RUNS) * N_DATES as usize;
        self.trials.n() * 16 * (100 + 10 * self.n_groups) + 8 * n_amounts + 1_000 * n_requests
    }
}

pub(crate) struct Cache {
    /// The most recently used comes last.
    entries: Vec<Entry>,
    threads: usize,
}

impl Cache {
    pub(crate) fn new(threads: usize) -> Cache {
        Cache { entries: Vec::new(), threads }
    }

    fn entry(&mut self, scenario: &Scenario) -> &mut Entry {
        let key = sha256(format!("{}{:?}", scenario.resolved, scenario.scope).as_bytes());
        let known = self
            .entries
            .iter()
            .position(|entry| entry.key == key)
            .map(|at| self.entries.remove(at));
        // The other side of a comparison stays whatever its size.
        while self.entries.len() > 1
            && self.entries.iter().map(Entry::bytes).sum::<usize>() > MAX_BYTES
        {
            self.entries.remove(0);
        }
        self.entries.push(known.unwrap_or_else(|| Entry {
            key,
            n_groups: scenario.groups.len(),
            ..Entry::default()
        }));
        self.entries.last_mut().expect("one was just added")
    }

    pub(crate) fn n_known(&mut self, scenario: &Scenario) -> usize {
        self.entry(scenario).trials.n()
    }

    /// Returns trials 0 to `n - 1` of both scenarios, and the courses of those runs.
    pub(crate) fn side_by_side(
        &mut self,
        scenarios: [&Scenario; 2],
        n: usize,
        stop: &AtomicBool,
    ) -> Result<(Trials, [Vec<Arc<Course>>; 2]), Halt> {
        let threads = self.threads;
        let mut first_runs = |scenario| {
            let Entry { trials, courses, .. } = self.entry(scenario);
            while trials.n() < n {
                let batch = trials.n() as u64..n.min(trials.n() + MAX_BATCH) as u64;
                let (more, their_courses) =
                    run_trials(scenario, batch, threads, stop)?.ok_or(None)?;
                trials.extend(more);
                courses.extend(their_courses.into_iter().map(Arc::new));
            }
            Ok::<_, Halt>((Trials::side_by_side(&[trials], n), courses[..n].to_vec()))
        };
        let one = first_runs(scenarios[0])?;
        let other = first_runs(scenarios[1])?;
        Ok((Trials::side_by_side(&[&one.0, &other.0], n), [one.1, other.1]))
    }

    pub(crate) fn logs(
        &mut self,
        scenarios: [&Scenario; 2],
        stop: &AtomicBool,
    ) -> Result<[Arc<Log>; 2], Halt> {
        let mut log = |scenario| {
            let entry = self.entry(scenario);
            let log = entry.log.take().or_else(|| record_log(scenario, stop).map(Arc::new));
            Ok::<_, Halt>(entry.log.insert(log.ok_or(None)?).clone())
        };
        Ok([log(scenarios[0])?, log(scenarios[1])?])
    }
}
