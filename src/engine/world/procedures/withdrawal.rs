//! Takes an open proposal off its route without a verdict of its current stage: for good, or to
//! begin the route in force.

use crate::event::{Event, Outcome};
use crate::world::{Slot, World};
use folkmoot_base::units::{ProposalId, Tick};

impl World<'_> {
    /// Rejects as void the open proposals that `is_void` selects.
    pub(super) fn void_proposals(&mut self, is_void: impl Fn(&Self, ProposalId) -> bool) {
        self.close_proposals(Outcome::Rejected, is_void);
    }

    /// Ends the open proposals that `is_void` selects, as void and with the given outcome.
    pub(super) fn close_proposals(
        &mut self,
        outcome: Outcome,
        is_void: impl Fn(&Self, ProposalId) -> bool,
    ) {
        for at in 0..self.decisions.open_proposals.open().len() {
            let slot = self.decisions.open_proposals.open()[at];
            let proposal = self.decisions.states[slot.idx()].proposal;
            if self.decisions.proposals.outcome()[proposal.idx()].is_none()
                && is_void(self, proposal)
            {
                self.leave_route(slot);
                self.events.push(Event::Voided(proposal));
                self.finalize_proposal(proposal, outcome);
            }
        }
    }

    /// Sends an undecided proposal to the start of the route in force. What members have read of
    /// it, and its day of submission, are kept.
    pub(super) fn restart_proposal(&mut self, slot: Slot) {
        let proposal = self.decisions.states[slot.idx()].proposal;
        self.events.push(Event::Restarted(proposal));
        self.leave_route(slot);
        self.finance.refund_stakes(&mut self.events, &mut self.members, proposal);
        self.attitudes.sentiment.forget_objections(proposal);
        self.decisions.begin_route_again(
            &self.run,
            &mut self.events,
            &self.members,
            &self.bodies,
            slot,
        );
    }

    /// Drops the stage that a proposal is in or waits for, with its ballots and objections. The
    /// bonds of objections are returned, and any jury case is settled as a lapse. Bonds in a
    /// dispute stay held.
    fn leave_route(&mut self, slot: Slot) {
        if self.decisions.stage_state(slot).live {
            self.interrupt_stage(slot, self.run.now);
        }
        self.finance.drop_jury_case(&mut self.events, &mut self.members, &self.decisions, slot);
        self.decisions.forget_stage(slot);
    }

    /// Stops all reading and acting in an open stage from the start of the given tick, and drops
    /// its objections.
    pub(super) fn interrupt_stage(&mut self, slot: Slot, morning: Tick) {
        self.attention.stop_proposal_reading(&self.bodies, &mut self.decisions, slot, morning);
        self.drop_objections(slot);
        self.attention.save_reading_progress(&self.run, &self.bodies, &mut self.decisions, slot);
    }
}
