//! What becomes of a proposal: its outcome, its step and the money released for it.

use super::stage_state::StageState;
use crate::event::{Event, Outcome};
use crate::scenario::{Approvers, BodyKind};
use crate::world::attention::readers::Flags;
use crate::world::{Bodies, Decisions, Members, Proposals, Run, Slot, Work};
use folkmoot_base::units::{Money, Point, ProposalId, Ratio, share_of};

impl<'s> Decisions<'s> {
    /// Returns the stolen share of the money, as members weighed it on the day of the decision.
    pub(crate) fn diverted_treasury_share(&self, proposal: usize) -> f64 {
        let table = &self.proposals;
        table.stakes[proposal]
            * share_of(table.stolen[proposal].major(), table.cost[proposal].major()).unwrap_or(0.0)
    }

    /// A proposal was stopped: returns the share of those who took part who named self-dealing, if
    /// that costs its proposer trust. In a community of accounts a name is changed too easily for
    /// that.
    pub(crate) fn share_of_accusers(&self, run: &Run, proposal: ProposalId) -> Option<f64> {
        let scenario = run.in_force;
        let at = proposal.idx();
        let StageState { accusers, took_part, .. } = *self.stage_state(self.proposals.slot[at]);
        let body = scenario.sources[self.proposals.source[at].idx()].body;
        let counts = accusers > 0
            && self.proposals.subject[at].is_none()
            && scenario.bodies[body.idx()].kind != BodyKind::Community;
        counts.then(|| f64::from(accusers) / f64::from(took_part.max(accusers)))
    }

    /// Forgets who has approved a proposal or objected to it, and enters it in the route in force.
    pub(crate) fn begin_route_again(
        &mut self,
        run: &Run<'s>,
        events: &mut Vec<Event>,
        members: &Members,
        bodies: &Bodies,
        slot: Slot,
    ) {
        let proposal = self.states[slot.idx()].proposal;
        let state = &mut self.states[slot.idx()];
        state
            .readers
            .marks
            .iter_mut()
            .for_each(|marks| marks.clear(Flags::APPROVED | Flags::OBJECTED | Flags::SEATED));
        state.stage_state = state.stage_state.emptied(bodies.seats.weights(None));
        state.referred_to = None;
        (state.approvers, state.audience, self.proposals.local[proposal.idx()]) =
            (Approvers::default(), None, true);
        self.enter_route(run, events, members, bodies, proposal);
    }

    /// A proposal is in no stage any more, and waits for none.
    pub(crate) fn forget_stage(&mut self, slot: Slot) {
        let state = &mut self.states[slot.idx()];
        self.stage_queues.leave(state.proposal);
        self.open_proposals.revoke_acceptance(state.proposal);
        state.stop_stage();
        (state.stage_state.accusers, state.round) = (0, 0);
    }

    /// A proposal is carried out: fixes its step from the present course, and what that delivers.
    pub(crate) fn fix_step(&mut self, work: &Work, proposal: ProposalId) -> Point {
        let row = proposal.idx();
        let step = self.remaining_step(work, row);
        (self.proposals.step[row], self.proposals.origin[row]) = (step, *work.position.course());
        let gain = work.position.worth_of(&step);

        self.proposals.delivered[row] = self.proposals.merit[row] + gain;
        step
    }

    /// Enters how a proposal ended. It keeps its slot until the evening.
    pub(crate) fn record_outcome(
        &mut self,
        run: &Run,
        proposal: ProposalId,
        outcome: Outcome,
        is_stopped: bool,
    ) {
        let at = proposal.idx();
        (self.proposals.outcome[at], self.proposals.decided[at]) = (Some(outcome), run.now);
        self.arrivals[self.proposals.source[at].idx()].heard(is_stopped);
        self.release_admission(run, proposal, is_stopped);
        self.open_proposals.strike(self.proposals.slot[at]);
    }

    /// Returns the honest and the diverted money in the first `n_parts` of `count` parts.
    pub(crate) fn released_after(
        &self,
        proposal: ProposalId,
        n_parts: u32,
        count: u32,
    ) -> (Money, Money) {
        let cost = self.proposals.cost[proposal.idx()];
        let diverted = self.proposals.diverted[proposal.idx()];
        let share = Ratio { num: n_parts.into(), den: count.into() };
        (Money(share.floor_of((cost - diverted).0)), Money(share.floor_of(diverted.0)))
    }

    pub(crate) fn approvers_of(&self, proposal: ProposalId) -> Approvers {
        self.states[self.proposals.slot[proposal.idx()].idx()].approvers
    }

    /// Returns a proposal's step from the present course. It still aims at the same target, so
    /// proposals that were pending together cannot overshoot it.
    pub(crate) fn remaining_step(&self, work: &Work, row: usize) -> Point {
        let Proposals { step, pull, origin, .. } = &self.proposals;
        std::array::from_fn(|axis| {
            step[row][axis] - pull[row] * (work.position.course()[axis] - origin[row][axis])
        })
    }
}
