//! What a [`Voter`](crate::agents::Voter) is told besides the member's opinion.

use crate::world::{Slot, View};
use folkmoot_base::random::Purpose;
use folkmoot_base::units::{PartyId, ProposalId, Tick};

impl View<'_> {
    pub(crate) fn now(&self) -> Tick {
        self.world.now()
    }

    pub(crate) fn proposal(&self, slot: Slot) -> ProposalId {
        self.world.decisions.states[slot.idx()].proposal
    }

    /// Whether a member has a say on a proposal and has not used it.
    pub(crate) fn may_act(&self, member: PartyId, slot: Slot) -> bool {
        self.world.decisions.may_act(member, slot)
    }

    /// Returns a uniform number, which is new in each stage, round and revision of a proposal.
    pub(crate) fn voter_draw(&self, member: PartyId, slot: Slot) -> f64 {
        let decisions = &self.world.decisions;
        let (state, proposals) = (&decisions.states[slot.idx()], &decisions.proposals);
        let at = state.proposal.idx();
        let subject = proposals.lineage()[at].0.nth(state.stage_state.stage.0.into());
        let subject = subject.nth(state.round.into()).nth(proposals.revisions()[at].into());
        self.world.members.uniform_draw(&self.world.run, member, Purpose::Voter, subject)
    }
}
