//! A proposal that exceeds the limit of the body that approved it goes to a higher one.

use crate::event::Event;
use crate::scenario::{Pays, stage_beyond};
use crate::world::World;
use folkmoot_base::rules::route::Step;
use folkmoot_base::units::{BodyId, ProposalId, StageId, Ticks};

impl World<'_> {
    /// Returns the step of a proposal that a body with `limit.beyond` has just passed: `step`, unless
    /// it exceeds the limit and no later stage would lift that.
    #[cold]
    pub(super) fn step_within_limit(
        &mut self,
        proposal: ProposalId,
        body: BodyId,
        step: Step,
    ) -> Step {
        let (route, cost) = (
            self.decisions.route_of(&self.run, proposal),
            self.decisions.proposals.cost()[proposal.idx()],
        );
        let own_body = self.decisions.source_of(&self.run, proposal).own_body;
        let goes_on = matches!(step, Step::Enter(_) | Step::Escalate(_) | Step::Passed);
        let last = self.decisions.approvers_of(proposal).at_the_end(route, step, own_body, cost);
        if goes_on && last.includes(body) {
            self.try_refer(proposal, body).map_or(step, Step::Escalate)
        } else {
            step
        }
    }

    /// Sends an accepted proposal to a higher body, because others have used up the limit since it
    /// was approved. Returns whether the limit provides for that.
    pub(super) fn try_refer_accepted(&mut self, proposal: ProposalId, body: BodyId) -> bool {
        let Some(higher) = self.try_refer(proposal, body) else { return false };
        self.decisions.open_proposals.revoke_acceptance(proposal);
        self.events.push(Event::Escalated(proposal, higher));
        self.decisions.stage_queues.join(proposal, higher, self.run.now + Ticks(1));
        true
    }

    /// Returns the stage to which a proposal is now referred; `None` if it fits the limit of the body,
    /// or has been referred that far before.
    fn try_refer(&mut self, proposal: ProposalId, body: BodyId) -> Option<StageId> {
        let World { run, decisions, finance, .. } = self;
        let higher = stage_beyond(decisions.route_of(run, proposal), body)?;
        let (table, at) = (&decisions.proposals, proposal.idx());
        let slot = table.slot()[at];
        let is_excess = decisions.source_of(run, proposal).pays != Pays::Nothing
            && finance.exceeds_limit_of(
                run,
                decisions,
                body,
                table.proposer()[at],
                table.cost()[at],
            );
        if !is_excess || !decisions.states[slot.idx()].try_note_referral(higher) {
            return None;
        }
        self.events.push(Event::BeyondLimit(proposal, body));
        Some(higher)
    }
}
