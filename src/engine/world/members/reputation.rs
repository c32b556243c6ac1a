//! Reputation: earned by delivering work, and decaying. Inactive where a scenario has none.
//!
#![doc = include_str!("../../description/reputation.md")]

use crate::world::World;
use folkmoot_base::rules::reputation::Earner;
use folkmoot_base::units::{CellId, Money, ProposalId, Weight};

impl World<'_> {
    /// What fades today.
    pub(crate) fn decay_reputation(&mut self) {
        let Some(rule) = self.scenario.organisation.reputation else { return };
        if self.now.0 == 0 || !self.now.0.is_multiple_of(rule.every.0.max(1)) {
            return;
        }
        self.parties.reputation.iter_mut().for_each(|points| *points = rule.faded(*points));
        self.seats.rebuild_stage_rows(self.scenario, &self.parties);
    }

    /// The work on a proposal is done: whoever did it is thought more of.
    pub(in crate::world) fn award_reputation(&mut self, proposal: ProposalId, cell: CellId) {
        let scenario = self.scenario;
        let Some(rule) = scenario.organisation.reputation else { return };
        let reference = Money((scenario.value.size_one() * Money::MAJOR as f64) as u64);
        let points = rule.earned(self.proposals.cost[proposal.idx()], reference);
        match rule.earned_by {
            Earner::Proposer => add_points(&mut self.parties.reputation, self.proposals.proposer[proposal.idx()].idx(), points),
            Earner::Cell => {
                let team = scenario.groups[scenario.cells[cell.idx()].group.idx()].parties();
                let there = team.clone().filter(|p| self.parties.active[*p]).count() as u64;
                let each = Weight(points.0.checked_div(there).unwrap_or(0));
                for p in team.filter(|p| self.parties.active[*p]) {
                    add_points(&mut self.parties.reputation, p, each);
                }
            }
        }
        self.seats.rebuild_stage_rows(scenario, &self.parties);
    }
}

/// Adds points, up to what leaves room for the sum of all.
fn add_points(reputation: &mut [Weight], party: usize, points: Weight) {
    let most = u64::MAX / 2 / reputation.len() as u64;
    let Weight(points_before) = reputation[party];
    reputation[party] = Weight(points_before.saturating_add(points.0).min(most.max(points_before)));
}
