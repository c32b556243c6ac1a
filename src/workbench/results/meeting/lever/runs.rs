//! Makes and keeps the runs behind the rows of lever tables.
//!
//! Runs are cached by the row's rule set, so choosing another row of a table reuses them.

use super::columns::{LeverColumn, Measure};
use crate::results::Halt;
use crate::results::cache::halt_of;
use crate::results::memo::{Memo, Pause};
use folkmoot_analysis::power::{DisputeMeans, DisputeRunner, ReplicateCount, absentees_who_stop};
use folkmoot_base::stats::mean;
use folkmoot_engine::metrics::id;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::sha256;
use std::collections::BTreeMap;
use std::sync::atomic::AtomicBool;

/// The usual number of runs behind a row's first figures. The staged disputes get no more later.
pub(crate) const N_FIRST_RUNS: usize = 20;

/// The number of cached rows above which old rows are evicted: enough for every lever under every
/// assumption. A row takes about 4 kB.
const MAX_ROWS: usize = 256;

pub(crate) struct LeverRuns {
    rows: Memo<RowRuns>,
    threads: usize,
    /// The number of runs that the user has given for every figure, if any.
    given_runs: Option<usize>,
}

/// The cached waits and dispute results of one row's rule set.
#[derive(Clone, Default)]
struct RowRuns {
    /// The mean wait in each replicate, in days.
    waits: Vec<Option<f64>>,
    disputes: BTreeMap<DisputeKey, DisputeMeans>,
}

/// The figures of one row of a lever table.
pub(super) struct RowFigures {
    /// The figure of each column; `None` if it is undefined.
    pub values: Vec<Option<f64>>,
    /// What is not computed, and why.
    pub gaps: Vec<String>,
}

/// The cache key of a row's staged disputes: the ids of the metrics measured, and the limit on
/// runs.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct DisputeKey {
    ids: Vec<String>,
    n_runs: usize,
}

impl DisputeKey {
    fn new(columns: &[LeverColumn], n_runs: usize) -> DisputeKey {
        let mut ids = Vec::new();
        for column in columns {
            if let Measure::Dispute(id) = &column.measure {
                ids.push(id.clone());
            }
        }
        DisputeKey { ids, n_runs }
    }
}

impl LeverRuns {
    pub(crate) fn new(threads: usize, pause: Pause, given_runs: Option<usize>) -> LeverRuns {
        LeverRuns { rows: Memo::new(MAX_ROWS, |_| 1, pause), threads, given_runs }
    }

    /// Returns the number of runs behind a row's first figures.
    pub(crate) fn n_first_runs(&self) -> usize {
        self.given_runs.unwrap_or(N_FIRST_RUNS)
    }

    /// Returns whether the cache has all the runs that [`LeverRuns::figures`] needs. Returns
    /// `false` while another thread holds the row.
    pub(super) fn is_known(
        &self,
        scenario: &Scenario,
        columns: &[LeverColumn],
        n_runs: usize,
    ) -> bool {
        let known = self
            .rows
            .peek(&sha256(scenario.resolved.as_bytes()), RowRuns::clone)
            .unwrap_or_default();
        let lacks_waits = known.waits.len() < n_runs && columns.iter().any(LeverColumn::is_wait);
        !lacks_waits
            && known
                .disputes
                .contains_key(&DisputeKey::new(columns, n_runs.min(self.n_first_runs())))
    }

    /// Returns the figures of the lever table's `columns` under one rule set, simulating the runs
    /// that are not cached.
    pub(super) fn figures(
        &self,
        scenario: &Scenario,
        columns: &[LeverColumn],
        n_runs: usize,
        stop: &AtomicBool,
    ) -> Result<RowFigures, Halt> {
        let count = |n: usize| ReplicateCount { n: n as u64, is_given: self.given_runs.is_some() };
        let runner = DisputeRunner { replicates: count(n_runs), threads: self.threads, stop };
        let key = DisputeKey::new(columns, n_runs.min(self.n_first_runs()));

        self.rows.update(
            &sha256(scenario.resolved.as_bytes()),
            stop,
            |RowRuns { waits, disputes }| {
                if !disputes.contains_key(&key) {
                    let means = runner.dispute_means(scenario, &key.ids).map_err(halt_of)?;
                    disputes.insert(key.clone(), means);
                }
                if columns.iter().any(LeverColumn::is_wait) {
                    let more =
                        runner.ordinary_values(scenario, id::REQUEST_WAIT_DAYS, waits.len() as u64);
                    waits.extend(more.map_err(halt_of)?);
                }

                let gaps = disputes[&key].gaps.clone();
                let figure = |column: &LeverColumn| match &column.measure {
                    Measure::DecidedBy(body) => disputes[&key].decided_shares.get(body).copied(),
                    Measure::Dispute(id) => disputes[&key].metrics.get(id).copied(),
                    Measure::Absentees { quorum_path, .. } => {
                        absentees_who_stop(scenario, quorum_path).map(f64::from)
                    }
                    Measure::Wait => {
                        mean(&waits[..n_runs].iter().flatten().copied().collect::<Vec<_>>())
                    }
                };
                let values = columns.iter().map(figure).collect();
                Ok(RowFigures { values, gaps })
            },
        )
    }
}
