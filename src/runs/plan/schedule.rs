//! Orders a sweep's runs: replicate by replicate, each at every point, so that a sweep stopped
//! early covers all points equally.
//!
//! With a precision target, runs go in rounds: the minimum at all points, then batches where more
//! are needed. The rows so far determine which, so a resumed sweep makes the same choices.

use super::replicates::{Look, Replicates};
use super::round::{Job, Round};
use super::{Plan, Shard};
use crate::Run;
use folkmoot_base::stats::Kind;

impl Plan {
    /// Returns the most runs that the plan, or one shard of it, can make.
    pub fn runs(&self, shard: Option<Shard>) -> u64 {
        let n = self.points.len() as u64;
        let replicates = self.replicates.most();
        match shard {
            None => n * replicates,
            Some(shard) if self.is_adaptive() => {
                n.saturating_sub(shard.number).div_ceil(shard.of) * replicates
            }
            Some(shard) => Round::for_shard(n, shard, replicates).n_runs(),
        }
    }
}

/// The order and progress of the runs of a sweep, or of one shard.
pub struct Schedule<'p> {
    plan: &'p Plan,
    /// The column of the stopping rule's metric, and its statistical kind.
    target_column: Option<(usize, Kind)>,
    current_round: Round,
    /// The number of finished runs of the current round.
    n_done_in_round: u64,
    /// The number of replicates that each point has once this round ends; `None` for a point that
    /// needs no more, or belongs to another shard.
    replicate_goals: Vec<Option<u64>>,
    /// The values of the stopping rule's metric so far, by point.
    target_values: Vec<Vec<f64>>,
    /// Whether each point's interval was short enough at the last check.
    precise: Vec<bool>,
    /// The number of points that reached their most replicates without meeting the target.
    n_targets_missed: usize,
    /// The design point of each row so far.
    point_of_row: Vec<u32>,
}

impl<'p> Schedule<'p> {
    /// Creates the schedule of a plan, or of one shard, at the start of its first round.
    pub fn new(plan: &'p Plan, shard: Option<Shard>) -> Schedule<'p> {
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

    /// Returns the plan that is being run.
    pub fn plan(&self) -> &'p Plan {
        self.plan
    }

    /// Returns the current round.
    pub fn round(&self) -> &Round {
        &self.current_round
    }

    /// Returns the number of finished runs of the current round.
    pub fn done(&self) -> u64 {
        self.n_done_in_round
    }

    /// Returns whether all runs of the current round are finished.
    fn is_round_done(&self) -> bool {
        self.n_done_in_round == self.current_round.n_runs()
    }

    /// Returns the design point of each row so far.
    pub fn order(&self) -> &[u32] {
        &self.point_of_row
    }

    /// Returns the number of points whose interval stayed wider than the target.
    pub fn not_reached(&self) -> usize {
        self.n_targets_missed
    }

    /// Returns the column of the stopping rule's metric; `None` for a fixed number of replicates.
    pub fn target(&self) -> Option<usize> {
        self.target_column.map(|(column, _)| column)
    }

    /// Records the next row as finished, given its point and its value of the stopping rule's
    /// metric.
    pub fn see(&mut self, point: usize, target: Option<f64>) {
        self.n_done_in_round += 1;
        self.point_of_row.push(point as u32);
        self.target_values[point].extend(target);
    }

    /// Records the next run as finished.
    pub fn see_run(&mut self, run: &Run) {
        self.see(run.point, self.target().and_then(|column| run.metrics[column]));
    }

    /// Returns whether a stored run is the next in the schedule, and if so records it as finished.
    pub fn accept(&mut self, run: &Run) -> bool {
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
    pub fn next_round(&mut self) -> bool {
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
