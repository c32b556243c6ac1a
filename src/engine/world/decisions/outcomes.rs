//! What becomes of a proposal: its outcome, its step and the money released for it.

use super::stage_state::StageState;
use crate::behaviour::fading::share_kept;
use crate::event::{Event, Outcome};
use crate::scenario::{Approvers, BodyKind};
use crate::world::attention::readers::Flags;
use crate::world::{Bodies, Decisions, Members, Proposals, Run, Slot, Work};
use folkmoot_base::units::{Money, Point, ProposalId, Ratio, share_of};

impl<'s> Decisions<'s> {
    /// Returns the money stolen through a proposal as a share of the organisation's money: the
    /// stolen share of the cost times the proposal's `stakes`. Those are measured against the money
    /// at hand, or a year's regular revenue if that is more.
    pub(crate) fn diverted_treasury_share(&self, proposal: usize) -> f64 {
        let table = &self.proposals;
        table.stakes[proposal]
            * share_of(table.stolen[proposal].major(), table.cost[proposal].major()).unwrap_or(0.0)
    }

    /// Returns the share of participants who accused the proposer of a stopped proposal of
    /// self-dealing.
    ///
    /// Returns `None` if the proposer loses no trust: without an accuser, for a motion, or in a
    /// community of accounts, where a name is changed too easily.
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

    /// Takes a proposal out of its stage, out of any queue for a stage, and out of the queue for
    /// execution.
    pub(crate) fn forget_stage(&mut self, slot: Slot) {
        let state = &mut self.states[slot.idx()];
        self.stage_queues.leave(state.proposal);
        self.open_proposals.revoke_acceptance(state.proposal);
        state.stop_stage();
        (state.stage_state.accusers, state.round) = (0, 0);
    }

    /// Records how a proposal that is being carried out moves the organisation from its present
    /// position, and the value that it delivers. Returns that move in issue space.
    pub(crate) fn fix_step(&mut self, work: &Work, proposal: ProposalId) -> Point {
        let row = proposal.idx();
        let step = self.remaining_step(work, row);
        (self.proposals.step[row], self.proposals.origin[row]) = (step, *work.position.course());
        let gain = work.position.worth_of(&step);

        self.proposals.delivered[row] = self.proposals.merit[row] + gain;
        step
    }

    /// Lowers the worth of a proposal that is funded today by its wait, if its stream has a
    /// half-life. Harm does not fade.
    pub(crate) fn fade_worth(&mut self, run: &Run, proposal: ProposalId) {
        let Some(half_life) = self.source_of(run, proposal).half_life else { return };
        let row = proposal.idx();
        let days = self.proposals.age(proposal, run.in_force.clock, run.now);
        let kept = share_kept(days, half_life.in_days());

        for worth in [&mut self.proposals.worth[row], &mut self.proposals.delivered[row]] {
            if *worth > 0.0 {
                // A good proposal still counts as good.
                *worth = (*worth * kept).max(f64::MIN_POSITIVE);
            }
        }
    }

    /// Records how a proposal ended, counts the result for its stream, and frees its place in the
    /// proposer's admission limit. The proposal keeps its slot until the end of the tick.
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

    /// Returns the honest money and the diverted money in the first `n_parts` of a proposal's
    /// `count` equal instalments, rounded down.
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

    /// Returns the move in issue space that a proposal would make from the organisation's present
    /// position. The move still aims at the original target, so proposals that were pending
    /// together cannot overshoot it.
    pub(crate) fn remaining_step(&self, work: &Work, row: usize) -> Point {
        let Proposals { step, pull, origin, .. } = &self.proposals;
        std::array::from_fn(|axis| {
            step[row][axis] - pull[row] * (work.position.course()[axis] - origin[row][axis])
        })
    }
}
