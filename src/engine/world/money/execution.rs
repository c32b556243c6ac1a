//! Executes or drops a decided proposal, and applies the effects.
//!
#![doc = include_str!("../../description/money.md")]

use crate::event::{Event, Outcome};
use crate::scenario::Pays;
use crate::world::World;
use folkmoot_base::units::{Money, ProposalId};

impl World<'_> {
    /// Returns whether [`World::execute_accepted`] has anything to look at.
    pub(crate) fn has_outcomes_to_settle(&self) -> bool {
        self.open_proposals.has_outcomes()
            || self.cases.has_pending()
            || self.removals.has_pending()
            || self.appointments.has_pending()
    }

    /// Carries out what was accepted today: money is committed, the course moves, work is queued. That of a suspended proposer
    /// waits. Frees the slots of all that is decided.
    pub(crate) fn execute_accepted(&mut self) {
        for at in 0..self.open_proposals.accepted().len() {
            let proposal = self.open_proposals.accepted()[at];
            if self.is_payment_suspended(proposal) {
                continue;
            }
            if self.is_proposal_void(proposal) {
                self.events.push(Event::Voided(proposal));
                self.finalize_proposal(proposal, Outcome::Rejected);
            } else if let Some(control) = self.blocking_control(proposal) {
                self.events.push(Event::OverLimit(proposal, control));
                self.finalize_proposal(proposal, Outcome::Unfunded);
            } else if self.try_fund_proposal(proposal) {
                self.count_towards_limits(proposal);
                let row = proposal.idx();
                let step = self.remaining_step(row);
                (self.proposals.step[row], self.proposals.origin[row]) = (step, *self.position.course());
                let gain = self.position.worth_of(&step);
                self.move_position(&step);
                self.proposals.delivered[row] = self.proposals.merit[row] + gain;
                self.sentiment.stir();
                self.finalize_proposal(proposal, Outcome::Executed);
                if let Some(group) = self.scenario.sources[self.proposals.source[row].idx()].admits {
                    self.schedule_admission(group);
                }
                if let Some(body) = self.scenario.sources[self.proposals.source[row].idx()].expels {
                    self.expel_farthest_member(body, self.proposals.proposer[row]);
                }
            } else {
                self.finalize_proposal(proposal, Outcome::Unfunded);
            }
        }
        self.apply_verdicts();
        self.release_decided_slots();
    }

    /// Finds the money for an accepted proposal and sets it to its use; `false` if there is none.
    fn try_fund_proposal(&mut self, proposal: ProposalId) -> bool {
        let at = proposal.idx();
        let (cost, local) = (self.proposals.cost[at], self.proposals.local[at]);
        let source = self.source_of(proposal);
        if let Some(body) = source.refills {
            let is_covered = cost <= self.treasury.free();
            self.fill_wallet(body, if is_covered { cost } else { Money(0) });
            return is_covered;
        }
        let cell = match source.pays {
            Pays::Nothing => return true,
            Pays::Budgets => {
                self.distribute_to_budgets(cost, self.scenario.kinds[source.kind.idx()].uses_reserve);
                return true;
            }
            Pays::Work(cell) => Some(cell),
            Pays::AtOnce => None,
        };
        if let Some(body) = self.scenario.wallet_of(source) {
            self.treasury.commit_from_wallet(body, cost);
        } else if !self.treasury.try_commit_funds(cost, cell, local) {
            return false;
        }
        self.begin_payment(proposal);
        true
    }

    /// The proposal leaves its route for good.
    pub(in crate::world) fn finalize_proposal(&mut self, proposal: ProposalId, outcome: Outcome) {
        let at = proposal.idx();
        self.proposals.outcome[at] = Some(outcome);
        self.proposals.decided[at] = self.now;
        let source_id = self.proposals.source[at];
        let source = &self.scenario.sources[source_id.idx()];
        let stopped = matches!(outcome, Outcome::Rejected | Outcome::Lapsed | Outcome::Withdrawn);
        self.arrivals[source_id.idx()].heard(stopped);
        if stopped {
            self.distrust_if_accused(proposal);
        }
        if outcome != Outcome::Executed {
            self.sentiment.forget_objections(proposal);
        }
        self.settle_expected_losses(proposal, outcome == Outcome::Executed);
        self.settle_stakes(proposal, None, !stopped);
        if let Some(cell) = source.cell() {
            self.teams[cell.idx()].record_decision(self.proposals.local[at], stopped);
        }
        self.release_admission(proposal, stopped);
        self.record_attack_outcome(proposal, outcome);
        self.open_proposals.strike(self.proposals.slot[at]);
        self.events.push(Event::Decided(proposal, outcome));
    }
}
