//! Takes an open proposal off its route before any stage has decided it: for good, or to begin another route.

use crate::event::{Event, Outcome};
use crate::scenario::Approvers;
use crate::world::World;
use crate::world::attention::readers::{Flags, StageAction};
use crate::world::decisions::slot::Slot;
use folkmoot_base::units::ProposalId;

impl World<'_> {
    /// Voids the open proposals of which this is true.
    pub(in crate::world) fn void_proposals(&mut self, is_void: impl Fn(&Self, ProposalId) -> bool) {
        self.close_proposals(Outcome::Rejected, is_void);
    }

    /// Ends the open proposals of which this is true, as void and with this outcome.
    pub(in crate::world) fn close_proposals(&mut self, outcome: Outcome, is_void: impl Fn(&Self, ProposalId) -> bool) {
        for at in 0..self.open_proposals.open().len() {
            let slot = self.open_proposals.open()[at];
            let proposal = self.states[slot.idx()].proposal;
            if self.proposals.outcome[proposal.idx()].is_none() && is_void(self, proposal) {
                self.leave_route(slot);
                self.events.push(Event::Voided(proposal));
                self.finalize_proposal(proposal, outcome);
            }
        }
    }

    /// An undecided proposal begins the route in force. What members have read of it, and its day of submission, are kept.
    pub(in crate::world) fn restart_proposal(&mut self, slot: Slot) {
        let proposal = self.states[slot.idx()].proposal;
        self.events.push(Event::Restarted(proposal));
        self.leave_route(slot);
        self.refund_stakes(proposal);
        self.sentiment.forget_objections(proposal);
        let state = &mut self.states[slot.idx()];
        state.readers.marks.iter_mut().for_each(|marks| marks.clear(Flags::APPROVED | Flags::OBJECTED | Flags::SEATED));
        state.stage_state = state.stage_state.emptied(self.seats.weights(None));
        (state.approvers, state.audience, self.proposals.local[proposal.idx()]) = (Approvers::default(), None, true);
        self.enter_route(proposal);
    }

    /// Drops the stage that a proposal is in or waits for, with its ballots and objections. Bonds are returned.
    fn leave_route(&mut self, slot: Slot) {
        let proposal = self.states[slot.idx()].proposal;
        if self.stage_state(slot).live {
            self.stop_proposal_reading(slot, self.now);
            self.objections.dismiss(slot);
            self.release_bonds(slot, None, true);
            self.save_reading_progress(slot);
        }
        self.drop_jury_case(slot);
        self.stage_queues.leave(proposal);
        self.open_proposals.revoke_acceptance(proposal);
        let state = &mut self.states[slot.idx()];
        (state.stage_state.live, state.stage_state.accusers) = (false, 0);
        state.readers.act.fill(StageAction::None);
    }
}
