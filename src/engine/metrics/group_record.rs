//! Per-group records: satisfaction, dependency, departures, and how often the group was decisive.

use super::Pivots;
use crate::event::Event;
use crate::scenario::Scenario;
use crate::world::World;
use folkmoot_base::rules::route::{Ending, Step, advance};
use folkmoot_base::units::{GroupId, ProposalId, StageId, share_of};

/// The satisfaction, funding, departures and influence of one group in one run.
#[derive(Clone, Copy, Debug, Default)]
pub struct GroupRecord {
    /// The mean satisfaction of the group's remaining members at the last reporting date; `None` if
    /// nobody remains.
    pub satisfaction: Option<f64>,
    /// The largest dependency on one of the group's funders at the last reporting date, 0 to 1;
    /// `None` if the group never had a funder.
    pub dependency: Option<f64>,
    /// The members who left after the warm-up, other than by turnover, dismissal or unpaid dues.
    pub exits: u32,
    dependency_sum: f64,
    /// The pledges and dues that the group's members had paid by the last reporting date, in major
    /// units.
    pub(super) paid_in: f64,
    /// The cost of the work that followed the group's wishes in the warm-up, in major units.
    influence_in_warm_up: f64,
    /// The cost of the work that followed the group's wishes from the end of the warm-up until the
    /// last reporting date, in major units.
    influence: f64,
}

/// The records of all groups in one run.
#[derive(Clone, Debug)]
pub struct Groups {
    /// The record of each group, in the order of the scenario.
    pub rows: Vec<GroupRecord>,
    /// The decisions in which each group was decisive, acting as one.
    pub decisive: Pivots,
    /// The decisions that each group swung. Unlike `decisive`, this includes joint ballots, and
    /// leaves out stages whose endings all lead to the same next stage.
    pub(super) swung: Pivots,
    /// The groups that were decisive in the stage that is about to end.
    decisive_in_stage: Vec<usize>,
    /// Reporting dates after the warm-up.
    n_reporting_dates: f64,
    fair_power_shares: Vec<f64>,
}

impl Groups {
    /// Returns empty records for the groups of a scenario.
    pub fn new(scenario: &Scenario) -> Groups {
        let rows = vec![GroupRecord::default(); scenario.groups.len()];
        let (decisive, swung, decisive_in_stage) = Default::default();
        Groups {
            rows,
            decisive,
            swung,
            decisive_in_stage,
            n_reporting_dates: 0.0,
            fair_power_shares: Groups::fair_split(scenario),
        }
    }

    /// Returns each group's share of power that the scenario calls fair; the sum is 1. The default
    /// is equal shares.
    pub fn fair_split(scenario: &Scenario) -> Vec<f64> {
        let n = scenario.groups.len();
        let fair = &scenario.organisation.fair;
        if fair.is_empty() { vec![1.0 / n as f64; n] } else { fair.clone() }
    }

    /// Records an event about decisive groups or a departure. `counts`: whether the warm-up is
    /// over.
    #[inline]
    pub fn take_in(&mut self, world: &World, event: &Event, counts: bool) {
        match *event {
            Event::GroupDecisive(group, proposal) => {
                self.decisive.note(group.idx(), proposal);
                self.decisive_in_stage.push(group.idx());
            }
            Event::StageEnded(proposal, stage, _) if !self.decisive_in_stage.is_empty() => {
                let matters = !has_one_way_out(world, proposal, stage);
                self.decisive_in_stage
                    .drain(..)
                    .filter(|_| matters)
                    .for_each(|group| self.swung.note(group, proposal));
            }
            Event::Decided(proposal, _) => {
                self.decisive.decide(proposal, counts);
                self.swung.decide(proposal, counts);
            }
            Event::Left(party, reason, _) if counts && reason.counts_as_exit() => {
                self.rows[world.parties().group()[party.idx()].idx()].exits += 1;
            }
            _ => {}
        }
    }

    /// Updates each group's satisfaction, payments and dependency at a reporting date. If the
    /// warm-up is over (`counts`), also updates its influence.
    pub fn take_stock(&mut self, world: &World, counts: bool) {
        let parties = world.parties();
        for (at, (row, group)) in self.rows.iter_mut().zip(&world.scenario().groups).enumerate() {
            let members = parties.active()[group.parties()]
                .iter()
                .zip(&parties.satisfaction()[group.parties()]);
            let (sum, n) = members
                .filter(|(active, _)| **active)
                .fold((0.0, 0.0), |(sum, n), (_, own)| (sum + own, n + 1.0));
            (row.satisfaction, row.paid_in) =
                (share_of(sum, n), world.dues_paid_by(GroupId::at(at)).major());
        }
        for (funder, _) in world.treasury().funders().iter().zip(world.dependency()) {
            self.rows[parties.group()[funder.party.idx()].idx()].paid_in += funder.paid_in.major();
        }
        for (row, so_far) in self.rows.iter_mut().zip(world.influence()).filter(|_| counts) {
            row.influence = so_far - row.influence_in_warm_up;
        }
        self.note_dependency(world, counts);
    }

    /// Saves each group's influence at the end of the warm-up, so that later figures can exclude
    /// it.
    pub(super) fn end_warm_up(&mut self, world: &World) {
        for (row, so_far) in self.rows.iter_mut().zip(world.influence()) {
            row.influence_in_warm_up = *so_far;
        }
    }

    /// Returns a group's influence on direction, which is its share, by cost, in the aims of the
    /// work after the warm-up; `None` if no honest work was paid for.
    pub(super) fn influence(&self, group: usize) -> Option<f64> {
        share_of(self.rows[group].influence, self.rows.iter().map(|row| row.influence).sum())
    }

    /// Records the dependency on each group's funders; called at every reporting date.
    pub(super) fn note_dependency(&mut self, world: &World, counts: bool) {
        self.rows.iter_mut().for_each(|row| row.dependency = None);
        for (funder, dependency) in world.treasury().funders().iter().zip(world.dependency()) {
            let row = &mut self.rows[world.parties().group()[funder.party.idx()].idx()];
            row.dependency =
                Some(row.dependency.map_or(*dependency, |largest| largest.max(*dependency)));
        }
        if counts {
            self.n_reporting_dates += 1.0;
            self.rows
                .iter_mut()
                .for_each(|row| row.dependency_sum += row.dependency.unwrap_or(0.0));
        }
    }

    /// Returns the distance between the groups' shares of being decisive and the fair split; `None`
    /// where nobody was decisive.
    pub fn imbalance(&self) -> Option<f64> {
        let decisive: Vec<f64> =
            (0..self.rows.len()).map(|group| f64::from(self.decisive.of(group))).collect();
        imbalance(&decisive, &self.fair_power_shares)
    }

    /// Returns the mean, over the reporting dates after the warm-up, of the largest dependency on
    /// one of a group's funders; `None` without a funder or such a date.
    pub fn mean_dependency(&self, group: usize) -> Option<f64> {
        let row = &self.rows[group];
        row.dependency.and_then(|_| share_of(row.dependency_sum, self.n_reporting_dates))
    }
}

/// Returns whether a proposal enters the same next stage whether `stage` passes, blocks or lapses.
fn has_one_way_out(world: &World, proposal: ProposalId, stage: StageId) -> bool {
    let next = |ending| match advance(
        world.route_of(proposal),
        stage,
        ending,
        world.proposals().cost()[proposal.idx()],
        0,
    ) {
        Step::Enter(next) | Step::Escalate(next) => Some(next),
        _ => None,
    };
    let [pass, block, lapse] = Ending::ALL.map(next);
    pass.is_some() && pass == block && pass == lapse
}

/// Returns the total-variation distance between the shares of `decisive` and `fair`: half the sum
/// of their absolute differences, 0 to 1. Returns `None` where nobody was decisive.
///
/// * `decisive`: decisions, by group; `fair`: shares, by group, sum 1.
pub fn imbalance(decisive: &[f64], fair: &[f64]) -> Option<f64> {
    let whole: f64 = decisive.iter().sum();
    let apart = |(part, fair): (&f64, &f64)| (part / whole - fair).abs();
    (whole > 0.0).then(|| (0.5 * decisive.iter().zip(fair).map(apart).sum::<f64>()).min(1.0))
}

#[cfg(test)]
mod tests {
    use super::imbalance;

    #[test]
    fn the_distance_is_what_would_have_to_change_hands() {
        for (decisive, fair, expected) in [
            ([1.0, 1.0], [0.5, 0.5], Some(0.0)),
            ([4.0, 0.0], [0.5, 0.5], Some(0.5)),
            ([4.0, 0.0], [0.0, 1.0], Some(1.0)),
            ([3.0, 1.0], [0.25, 0.75], Some(0.5)),
            ([0.0, 0.0], [0.5, 0.5], None),
        ] {
            let found = imbalance(&decisive, &fair);
            assert_eq!(
                found.map(f64::to_bits),
                expected.map(f64::to_bits),
                "{decisive:?} {fair:?}"
            );
        }
    }
}
