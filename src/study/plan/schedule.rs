//! Orders a sweep's runs: replicate by replicate, each at every point, so that a sweep stopped
//! early covers all points equally.
//!
//! With a precision target, runs go in rounds: the minimum at all points, then batches where more
//! are needed. The rows so far determine which, so a resumed sweep makes the same choices.

use super::replicates::{Look, Replicates};
use super::round::{Job, Round};
use super::{Plan, Shard};
use crate::runs::Run;
use folkmoot_base::stats::Kind;

impl Plan {
    /// Runs of the plan, or of one part of it, at most.
    pub fn runs(&self, shard: Option<Shard>) -> u64 {
        let n = self.points.len() as u64;
        let replicates = self.replicates.most();
        match shard {
            None => n * replicates,
            Some(shard) if self.is_adaptive() => {
                n.saturating_sub(shard.number).div_ceil(shard.of) * replicates
            }
            Some(shard) => Round::for_shard(n, shard, replicates).len(),
        }
    }
}

/// The runs of a sweep, or of one part of it.
pub(crate) struct Schedule<'p> {
    plan: &'p Plan,
    /// Column of the target, and what kind of number it is.
    target_column: Option<(usize, Kind)>,
    current_round: Round,
    /// Runs of it that are done.
    n_done_in_round: u64,
    /// Replicates that each point is run so far, or in this round; `None` for one that needs no
    /// more, or is another part's.
    replicate_goals: Vec<Option<u64>>,
    /// Values of the target, point by point.
    target_values: Vec<Vec<f64>>,
    /// Whether the interval was short at the last look.
    precise: Vec<bool>,
    /// Points that ran out of replicates first.
    n_targets_missed: usize,
    /// Points of the rows so far.
    point_of_row: Vec<u32>,
}

impl<'p> Schedule<'p> {
    /// The first round.
    pub(crate) fn new(plan: &'p Plan, shard: Option<Shard>) -> Schedule<'p> {
        let n = plan.points.len();
        let (first, target_column) = match &plan.replicates {
            Replicates::Fixed(n) => (*n, None),
            Replicates::Until(target_column) => {
                let column = plan
                    .column(&target_column.metric)
                    .expect("the metric was looked up when the plan was made");
                (target_column.min, Some((column, plan.columns[column].unit.kind())))
            }
        };
        // With a target, whole points are dealt out.
        let is_ours =
            |point: &u32| shard.is_none_or(|shard| u64::from(*point) % shard.of == shard.number);
        let current_round = match shard {
            Some(shard) if target_column.is_none() => Round::for_shard(n as u64, shard, first),
            _ => Round::of((0..n as u32).filter(is_ours).collect(), 0, first),
        };
        Schedule {
            plan,
            target_column,
            current_round,
            n_done_in_round: 0,
            replicate_goals: (0..n as u32).map(|point| is_ours(&point).then_some(first)).collect(),
            target_values: vec![Vec::new(); n],
            precise: vec![false; n],
            n_targets_missed: 0,
            point_of_row: Vec::new(),
        }
    }

    /// What is run.
    pub(crate) fn plan(&self) -> &'p Plan {
        self.plan
    }

    /// The round at hand.
    pub(crate) fn round(&self) -> &Round {
        &self.current_round
    }

    /// Runs of this round that are done.
    pub(crate) fn done(&self) -> u64 {
        self.n_done_in_round
    }

    /// Whether this round is done.
    fn is_round_done(&self) -> bool {
        self.n_done_in_round == self.current_round.len()
    }

    /// The point of each row so far.
    pub(crate) fn order(&self) -> &[u32] {
        &self.point_of_row
    }

    /// Points whose interval stayed longer than the target.
    pub(crate) fn not_reached(&self) -> usize {
        self.n_targets_missed
    }

    /// The column of the target.
    pub(crate) fn target(&self) -> Option<usize> {
        self.target_column.map(|(column, _)| column)
    }

    /// Takes note of the row that has its turn, by its point and its value of the target.
    pub(crate) fn see(&mut self, point: usize, target: Option<f64>) {
        self.n_done_in_round += 1;
        self.point_of_row.push(point as u32);
        self.target_values[point].extend(target);
    }

    /// Takes note of the run that has its turn.
    pub(crate) fn see_run(&mut self, run: &Run) {
        self.see(run.point, self.target().and_then(|column| run.metrics[column]));
    }

    /// Whether this row is the one that has its turn; if so it is taken note of.
    pub(crate) fn accept(&mut self, run: &Run) -> bool {
        let has_more = !self.is_round_done() || self.next_round();
        let is_due =
            |job: Job| job.point as usize == run.point && u64::from(job.replicate) == run.replicate;
        let accepted = has_more && is_due(self.current_round.job(self.n_done_in_round));
        if accepted {
            self.see_run(run);
        }
        accepted
    }

    /// Lays out the next round once this one is done; `false` if there is none.
    pub(crate) fn next_round(&mut self) -> bool {
        assert!(self.is_round_done(), "a round is looked at when it is done");
        let (Replicates::Until(target), Some((_, kind))) =
            (&self.plan.replicates, self.target_column)
        else {
            return false;
        };
        let mut points = Vec::new();
        let mut stretch = None;
        for point in 0..self.replicate_goals.len() {
            let Some(so_far) = self.replicate_goals[point] else { continue };
            self.replicate_goals[point] = match target.look(
                so_far,
                &self.target_values[point],
                kind,
                &mut self.precise[point],
            ) {
                Look::More(goal) => {
                    stretch = Some((so_far, goal));
                    points.push(point as u32);
                    Some(goal)
                }
                Look::Enough => None,
                Look::NotReached => {
                    self.n_targets_missed += 1;
                    None
                }
            };
        }
        let Some((from, to)) = stretch else { return false };
        (self.current_round, self.n_done_in_round) = (Round::of(points, from, to), 0);
        true
    }
}
