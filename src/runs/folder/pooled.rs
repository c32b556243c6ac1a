//! Statistics pooled over all runs, where one run is too short to estimate them.
//!
//! # Why
//! With few decisions in a run, the groups that happened to be decisive are far from any split; the
//! mean of that distance over runs would stay above zero however fair the rules are. Pooling counts
//! first does not.

use super::{LEVEL, Rows, Statistics};
use crate::error::Error;
use folkmoot_base::stats::{self, Interval};
use folkmoot_engine::metrics::{Column, Groups, id, imbalance};
use folkmoot_engine::scenario::Scenario;
use std::ops::Range;

/// The metric that is pooled.
const IMBALANCE_METRIC: &str = id::POWER_IMBALANCE;

/// Decisions in which each group was decisive, over the runs of one scenario.
#[derive(Default)]
pub struct Decisiveness {
    fair_shares: Vec<f64>,
    /// The index of the column of `IMBALANCE_METRIC`.
    imbalance_column: Option<usize>,
    /// The index of the column of each group's share of decisive votes.
    share_columns: Vec<usize>,
    /// The index of the column of each kind's number of decisions.
    decision_columns: Vec<usize>,
    /// The number of decisions in which each group was decisive, over all runs.
    decisive_totals: Vec<f64>,
    /// The pooled imbalance with each run left out in turn; `None` once any of these is undefined.
    jackknife_distances: Option<Vec<f64>>,
}

impl Decisiveness {
    /// Creates an empty pool. `columns` are the scenario's metrics, with their indices in the
    /// table.
    pub fn new<'c>(
        scenario: &Scenario,
        columns: impl IntoIterator<Item = (usize, &'c Column)>,
    ) -> Decisiveness {
        let fair_shares = Groups::fair_split(scenario);
        let mut pooled = Decisiveness {
            decisive_totals: vec![0.0; fair_shares.len()],
            fair_shares,
            jackknife_distances: Some(Vec::new()),
            ..Decisiveness::default()
        };
        for (place, column) in columns {
            match column.family() {
                Some("decisive_share_<group>") => pooled.share_columns.push(place),
                Some("decisions_<kind>") => pooled.decision_columns.push(place),
                None if column.id == IMBALANCE_METRIC => pooled.imbalance_column = Some(place),
                _ => {}
            }
        }
        pooled
    }

    /// Returns the range of columns that `count` and `leave_out` need.
    pub(crate) fn columns(&self) -> Option<Range<usize>> {
        let all = || self.share_columns.iter().chain(&self.decision_columns);
        Some(*all().min()?..all().max()? + 1)
    }

    /// Adds a run's counts to the totals, in the first pass. `cells` are the columns from `first`
    /// on.
    pub fn count(&mut self, first: usize, cells: &[f64]) {
        if let Some(counts) = self.decisive_counts(first, cells) {
            self.decisive_totals.iter_mut().zip(counts).for_each(|(sum, count)| *sum += count);
        }
    }

    /// Records the imbalance without this run for the jackknife, in the second pass.
    pub fn leave_out(&mut self, first: usize, cells: &[f64]) {
        let Some(counts) = self.decisive_counts(first, cells) else { return };
        let rest: Vec<f64> =
            self.decisive_totals.iter().zip(counts).map(|(sum, count)| sum - count).collect();
        match (imbalance(&rest, &self.fair_shares), &mut self.jackknife_distances) {
            (Some(distance), Some(without)) => without.push(distance),
            _ => self.jackknife_distances = None,
        }
    }

    /// Replaces the mean over runs by the pooled imbalance and its jackknife interval, if `column`
    /// is the imbalance metric's.
    pub fn correct(&self, column: usize, answer: &mut Statistics) {
        let summary = answer.summary.as_mut().filter(|_| self.imbalance_column == Some(column));
        let (Some(summary), Some(estimate)) =
            (summary, imbalance(&self.decisive_totals, &self.fair_shares))
        else {
            return;
        };
        let interval = self
            .jackknife_distances
            .as_ref()
            .and_then(|without| stats::jackknife(estimate, without, LEVEL));
        summary.mean = estimate;
        summary.interval = interval.map(|interval| Interval {
            low: interval.low.max(0.0),
            high: interval.high.min(1.0),
            ..interval
        });
    }

    /// Returns the number of one run's decisions in which each group was decisive; `None` if the
    /// run decided nothing, or failed.
    fn decisive_counts(&self, first: usize, cells: &[f64]) -> Option<Vec<f64>> {
        let of = |place: &usize| Some(cells[*place - first]).filter(|value| !value.is_nan());
        let decisions: f64 = self.decision_columns.iter().filter_map(of).sum();
        self.share_columns
            .iter()
            .map(|place| of(place).map(|share| (share * decisions).round()))
            .collect()
    }
}

/// Feeds every row to its pool twice: to count it, and then for the jackknife. `order` maps a row
/// to the index of its pool.
///
/// # Errors
/// When the rows cannot be read.
pub fn pool_runs(
    rows: &Rows,
    pools: &mut [Decisiveness],
    order: impl Fn(usize) -> usize,
) -> Result<(), Error> {
    let ranges = || pools.iter().filter_map(Decisiveness::columns);
    let (Some(start), Some(end)) =
        (ranges().map(|range| range.start).min(), ranges().map(|range| range.end).max())
    else {
        return Ok(());
    };
    for see in [Decisiveness::count, Decisiveness::leave_out] {
        rows.each_row_of(&(start..end), |row, cells| see(&mut pools[order(row)], start, cells))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_engine::metrics::Columns;

    /// Returns the pooled imbalance of two groups, given how often each was decisive in each run of
    /// ten decisions.
    fn found(runs: &[[f64; 2]]) -> stats::Summary {
        let text = &std::fs::read_to_string("../../scenarios/attacker_alone.toml")
            .expect("a shipped scenario");
        let scenario = Scenario::parse("two", text).unwrap_or_else(|problems| panic!("{problems}"));
        let columns = Columns::of(&scenario);
        let mut pooled = Decisiveness::new(&scenario, columns.all().enumerate());
        pooled.fair_shares = vec![0.0; scenario.groups.len()];
        pooled.fair_shares[..2].copy_from_slice(&[0.5, 0.5]);

        let row = |run: &[f64; 2]| -> Vec<f64> {
            let mut group = 0;
            let value = |column: &Column| match column.family() {
                Some("decisive_share_<group>") => {
                    group += 1;
                    run.get(group - 1).copied().unwrap_or(0.0) / 10.0
                }
                Some("decisions_<kind>") if column.id.ends_with(&scenario.kinds[0].name) => 10.0,
                Some("decisions_<kind>") => 0.0,
                _ => f64::NAN,
            };
            columns.all().map(value).collect()
        };

        for see in [Decisiveness::count, Decisiveness::leave_out] {
            runs.iter().for_each(|run| see(&mut pooled, 0, &row(run)));
        }
        let place = pooled.imbalance_column.expect("there is the metric");
        let mut answer = Statistics::of(&mut vec![0.5; runs.len()], stats::Kind::Share);
        pooled.correct(place, &mut answer);
        answer.summary.expect("every run has a value")
    }

    #[test]
    fn groups_that_take_turns_are_balanced_together() {
        let turns = found(&[[4.0, 0.0], [0.0, 4.0], [4.0, 0.0], [0.0, 4.0]]);
        assert!(turns.mean.abs() < 1e-12, "each run alone is half out of balance: {turns:?}");
        let method = turns.interval.map(|interval| interval.method);
        assert_eq!(method, Some(stats::Method::Jackknife));
        let one = found(&[[3.0, 1.0], [3.0, 1.0], [2.0, 2.0]]);
        assert!((one.mean - (8.0 / 12.0 - 0.5)).abs() < 1e-12, "{one:?}");
    }
}
