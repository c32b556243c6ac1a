//! Refers a proposal that exceeds the spending limit of the approving body to a higher stage, if
//! the limit names one.

use crate::event::Event;
use crate::scenario::{Pays, stage_beyond};
use crate::world::{Decisions, Finance, Run};
use folkmoot_base::rules::route::Step;
use folkmoot_base::units::{BodyId, ProposalId, StageId, Ticks};

impl Decisions<'_> {
    /// Returns the next step of a proposal that a body with `limit.beyond` has just passed. That is
    /// `step`, or a referral if the proposal exceeds the limit and no later stage would lift the
    /// limit.
    #[cold]
    pub(in crate::world) fn step_within_limit(
        &mut self,
        run: &Run,
        finance: &Finance,
        events: &mut Vec<Event>,
        proposal: ProposalId,
        body: BodyId,
        step: Step,
    ) -> Step {
        let route = self.route_of(run, proposal);
        let cost = self.proposals.cost()[proposal.idx()];
        let own_body = self.source_of(run, proposal).own_body;
        let goes_on = matches!(step, Step::Enter(_) | Step::Escalate(_) | Step::Passed);
        let last = self.approvers_of(proposal).at_the_end(route, step, own_body, cost);
        if goes_on && last.includes(body) {
            self.try_refer(run, finance, events, proposal, body).map_or(step, Step::Escalate)
        } else {
            step
        }
    }

    /// Revokes a proposal's acceptance and queues it for a higher stage, because other proposals
    /// have used up the spending limit of `body` since it was approved. Returns `false`, and does
    /// nothing, if the limit names no higher stage, or the proposal pays nothing, fits the limit or
    /// has been referred that far before.
    pub(in crate::world) fn try_refer_accepted(
        &mut self,
        run: &Run,
        finance: &Finance,
        events: &mut Vec<Event>,
        proposal: ProposalId,
        body: BodyId,
    ) -> bool {
        let Some(higher) = self.try_refer(run, finance, events, proposal, body) else {
            return false;
        };
        self.open_proposals.revoke_acceptance(proposal);
        events.push(Event::Escalated(proposal, higher));
        self.stage_queues.join(proposal, higher, run.now + Ticks(1));
        true
    }

    /// Records the referral of a proposal that exceeds a body's spending limit, and returns the
    /// higher stage. Returns `None` if the limit names no such stage, or the proposal pays nothing,
    /// fits the limit or has been referred that far before.
    fn try_refer(
        &mut self,
        run: &Run,
        finance: &Finance,
        events: &mut Vec<Event>,
        proposal: ProposalId,
        body: BodyId,
    ) -> Option<StageId> {
        let higher = stage_beyond(self.route_of(run, proposal), body)?;
        let table = &self.proposals;
        let at = proposal.idx();
        let slot = table.slot()[at];
        let is_excess = self.source_of(run, proposal).pays != Pays::Nothing
            && finance.exceeds_limit_of(
                run,
                self,
                body,
                self.asker_of(run, proposal),
                table.cost()[at],
            );
        if !is_excess || !self.states[slot.idx()].try_note_referral(higher) {
            return None;
        }

        events.push(Event::BeyondLimit(proposal, body));
        Some(higher)
    }
}
