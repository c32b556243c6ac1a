//! Reads the figures of one row of a lever table from the runs that the form and the slides read.

use super::columns::{LeverColumn, Measure};
use crate::results::Halt;
use crate::results::cache::Cache;
use folkmoot_analysis::power::{Side, absentees_who_stop};
use folkmoot_engine::metrics::SideAction;
use folkmoot_engine::scenario::Scenario;
use std::sync::atomic::AtomicBool;

/// The figures of one row of a lever table.
pub(super) struct RowFigures {
    /// The figure of each column; `None` if it is undefined.
    pub values: Vec<Option<f64>>,
    /// What is not computed, and why.
    pub gaps: Vec<String>,
}

/// The columns of a lever table, and the runs from which they are filled.
pub(super) struct RowReader<'a> {
    pub cache: &'a Cache,
    pub columns: &'a [LeverColumn],
    /// The number of ordinary runs. Disputes usually take fewer.
    pub n_runs: usize,
    pub stop: &'a AtomicBool,
}

impl RowReader<'_> {
    /// Returns whether the cache has all the runs of a row. Returns `false` while another thread
    /// holds them.
    pub(super) fn is_known(&self, scenario: &Scenario) -> bool {
        let runner = self.cache.dispute_runner(self.n_runs, self.stop);
        let needs_waits = self.columns.iter().any(LeverColumn::is_wait);

        (!needs_waits || self.cache.has_waits(scenario, self.n_runs))
            && self
                .cache
                .has_disputes(scenario, &|it| runner.has_staged(scenario, &self.actions(), it))
    }

    /// Returns the figures of a row, simulating the runs that are not cached.
    pub(super) fn figures(&self, scenario: &Scenario) -> Result<RowFigures, Halt> {
        let RowReader { cache, columns, n_runs, stop } = *self;
        let needs_waits = columns.iter().any(LeverColumn::is_wait);
        let wait = if needs_waits { cache.mean_wait(scenario, n_runs, stop)? } else { None };

        let runner = cache.dispute_runner(n_runs, stop);
        cache.with_disputes(scenario, stop, |kept| {
            let staged = runner.figures_of(scenario, &self.actions(), kept)?;
            let mut of_sides = staged.iter();
            let figure = |column: &LeverColumn| match &column.measure {
                Measure::DecidedBy(body) => runner.decided_share(scenario, body, kept),
                Measure::Dispute(_, SideAction::Stop) => of_sides.next()?.stop_share,
                Measure::Dispute(_, SideAction::Withdraw) => of_sides.next()?.withdraw_share,
                Measure::Absentees { quorum_path, .. } => {
                    absentees_who_stop(scenario, quorum_path).map(f64::from)
                }
                // The column has these figures, which need no run.
                Measure::Backstop(_) => None,
                Measure::Wait => wait,
            };

            let values = columns.iter().map(figure).collect();
            Ok(RowFigures { values, gaps: staged.into_iter().flat_map(|it| it.gaps).collect() })
        })
    }

    /// Returns who does what in each column of a dispute, in their order.
    fn actions(&self) -> Vec<(&Side, SideAction)> {
        let mut actions = Vec::new();
        for column in self.columns {
            if let Measure::Dispute(side, action) = &column.measure {
                actions.push((&**side, *action));
            }
        }
        actions
    }
}
