//! Reputation: earned by delivering work, and decaying. Inactive where a scenario has none.
//!
#![doc = include_str!("../../description/reputation.md")]

use crate::world::{Decisions, Members, Run};
use folkmoot_base::rules::reputation::Earner;
use folkmoot_base::units::{CellId, Money, ProposalId, Weight};

impl Members {
    /// Applies one step of decay to every member's reputation if one is due in this tick, and
    /// returns whether it was due.
    pub(crate) fn decay_reputation(&mut self, run: &Run) -> bool {
        let Some(rule) = run.in_force.organisation.reputation else { return false };
        if run.now.0 == 0 || !run.now.0.is_multiple_of(rule.every.0.max(1)) {
            return false;
        }
        self.table.reputation.iter_mut().for_each(|points| *points = rule.faded(*points));
        true
    }

    /// Awards reputation for completed work to the proposer or the cell's members, as the rule
    /// says. Returns `false` if the rules have no reputation.
    pub(crate) fn award_reputation(
        &mut self,
        run: &Run,
        decisions: &Decisions,
        proposal: ProposalId,
        cell: CellId,
    ) -> bool {
        let scenario = run.in_force;
        let Some(rule) = scenario.organisation.reputation else { return false };

        let reference = Money((scenario.value.size_one() * Money::MAJOR as f64) as u64);
        let points = rule.earned(decisions.proposals.cost()[proposal.idx()], reference);
        match rule.earned_by {
            Earner::Proposer => add_points(
                &mut self.table.reputation,
                decisions.proposals.proposer()[proposal.idx()].idx(),
                points,
            ),
            Earner::Cell => {
                let team = scenario.groups[scenario.cells[cell.idx()].group.idx()].parties();
                let there = team.clone().filter(|p| self.table.active[*p]).count() as u64;
                let each = Weight(points.0.checked_div(there).unwrap_or(0));
                for p in team.filter(|p| self.table.active[*p]) {
                    add_points(&mut self.table.reputation, p, each);
                }
            }
        }

        true
    }
}

/// Adds to a party's reputation, capped so that the sum over all parties cannot overflow.
fn add_points(reputation: &mut [Weight], party: usize, points: Weight) {
    let most = u64::MAX / 2 / reputation.len() as u64;
    let Weight(points_before) = reputation[party];
    reputation[party] = Weight(points_before.saturating_add(points.0).min(most.max(points_before)));
}
