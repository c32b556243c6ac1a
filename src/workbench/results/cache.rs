//! Keeps the trials of recent rule sets, so that an edit runs only the draft and an undo runs
//! nothing.

use super::requests::{Log, record_log};
use super::{Halt, RunTrials};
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
    /// The hash of the resolved scenario.
    key: String,
    trials: Trials,
    log: Option<Arc<Log>>,
    n_groups: usize,
}

impl Entry {
    /// Estimates the memory: a trial has about 35 values and 5 more for each group, and a logged
    /// request takes about 1 kB.
    fn bytes(&self) -> usize {
        let n_requests = self.log.iter().flat_map(|log| log.iter()).map(Vec::len).sum::<usize>();
        self.trials.n() * 16 * (35 + 5 * self.n_groups) + 1_000 * n_requests
    }
}

#[derive(Default)]
pub struct Cache {
    /// The most recently used comes last.
    entries: Vec<Entry>,
}

impl Cache {
    fn entry(&mut self, scenario: &Scenario) -> &mut Entry {
        let key = sha256(scenario.resolved.as_bytes());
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

    pub fn n_known(&mut self, scenario: &Scenario) -> usize {
        self.entry(scenario).trials.n()
    }

    /// Returns trials 0 to `n - 1` of each scenario.
    pub fn side_by_side(
        &mut self,
        scenarios: &[&Scenario],
        n: usize,
        run: RunTrials,
    ) -> Result<Trials, Halt> {
        let mut parts = Vec::new();
        for scenario in scenarios {
            let trials = &mut self.entry(scenario).trials;
            while trials.n() < n {
                let batch = trials.n() as u64..n.min(trials.n() + MAX_BATCH) as u64;
                trials.extend(run(scenario, batch)?.ok_or(None)?);
            }
            parts.push(Trials::side_by_side(&[trials], n));
        }
        Ok(Trials::side_by_side(&Vec::from_iter(&parts), n))
    }

    pub fn log(&mut self, scenario: &Scenario, stop: &AtomicBool) -> Result<Arc<Log>, Halt> {
        let entry = self.entry(scenario);
        let log = entry
            .log
            .take()
            .map_or_else(|| record_log(scenario, stop).map(Arc::new).ok_or(None), Ok)?;
        Ok(entry.log.insert(log).clone())
    }
}
