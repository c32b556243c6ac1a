//! What a stage notes while it is open, and its books when it ends.
//!
#![doc = include_str!("../../description/routes.md")]

use super::stage_state::{StageState, end_of};
use crate::event::Event;
use crate::world::{Bodies, Decisions, Run, Slot, Work};
use folkmoot_base::rules::route::{Ending, Stage};
use folkmoot_base::rules::{Asks, Memory};
use folkmoot_base::units::{Money, ProposalId, StageId, Tick};

/// What a revision leaves of a proposal's course step on each axis.
const REVISION_STEP_FACTOR: f64 = 0.5;

/// How a stage has ended.
pub(in crate::world) struct StageEnd {
    pub ending: Ending,
    pub n_took_part: u32,
    /// Whether the same stage opens again, before another jury.
    pub is_appealed: bool,
}

impl<'s> Decisions<'s> {
    /// The stage of the route that a standing is in.
    #[inline]
    pub fn stage(&self, slot: Slot) -> &'s Stage {
        let stage = self.stage_state(slot).stage;
        &self.routes[slot.idx()][stage.idx()]
    }

    /// The stage that is open for a proposal, or the last that was.
    pub fn stage_state(&self, slot: Slot) -> &StageState {
        &self.states[slot.idx()].stage_state
    }

    /// Returns whether a stage waits for a meeting of a body whose members all stand aside.
    pub fn has_nobody_to_meet(&self, bodies: &Bodies, slot: Slot) -> bool {
        let (state, seats) = (self.stage_state(slot), &bodies.seats);
        let is_empty = state.electorate.seats == 0 && self.stage(slot).at_meeting;
        is_empty && seats.row(state.row).electorate.seats > 0 && !seats.have_changed_hands()
    }

    /// Keeps what the rule noted, and moves the end of the stage where that moves it.
    pub fn store_rule_memory(&mut self, stage: &Stage, slot: Slot, memory: Memory) {
        let stage_state = &mut self.states[slot.idx()].stage_state;
        if stage_state.memory == memory {
            return;
        }
        stage_state.memory = memory;
        stage_state.closes =
            end_of(stage_state.opened, stage.mechanism.wakes_after(memory), stage.lapses_after);
        stage_state.only_no_from = stage
            .mechanism
            .takes_only_no_from(memory)
            .map_or(Tick::NEVER, |from| stage_state.opened + from);
    }

    /// Closes the books of a stage. Returns whether nobody but the proposer's own body had a say in
    /// it.
    pub fn close_stage(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        bodies: &Bodies,
        slot: Slot,
        end: StageEnd,
    ) -> bool {
        let StageEnd { ending, n_took_part, is_appealed } = end;
        let (stage, state) = (self.stage(slot), &mut self.states[slot.idx()]);
        let StageState { stage: stage_id, row, accusers, .. } = state.stage_state;
        state.stop_stage();
        state.stage_state.took_part = n_took_part;
        state.is_accused |= accusers > 0;
        state.round = if is_appealed { state.round + 1 } else { 0 };
        let proposal = state.proposal;
        events.push(Event::StageEnded(proposal, stage_id, ending));
        let own_body = self.source_of(run, proposal).own_body;
        let approvers = &mut self.states[slot.idx()].approvers;
        *approvers = approvers.after(stage, own_body, ending);
        let is_own = stage.mechanism.asks() == Asks::Nothing
            || bodies.seats.row(row).body.is_none_or(|body| body == own_body);
        self.proposals.local[proposal.idx()] &= is_own;
        is_own
    }

    /// The proposer concedes a part of the step. A theft stays as harmful as it was, and a motion
    /// neither good nor harmful.
    pub fn revise(&mut self, events: &mut Vec<Event>, work: &Work, proposal: ProposalId) {
        let at = proposal.idx();
        self.proposals.revisions[at] += 1;
        self.proposals.step[at].iter_mut().for_each(|axis| *axis *= REVISION_STEP_FACTOR);
        self.proposals.pull[at] *= REVISION_STEP_FACTOR;
        if self.proposals.subject[at].is_none() && self.proposals.diverted[at] == Money(0) {
            self.proposals.worth[at] =
                self.proposals.merit[at] + work.position.worth_of(&self.remaining_step(work, at));
        }

        events.push(Event::Revised(proposal));
    }

    /// The row that stands for a stage of a proposal's kind, whoever proposes and in whichever
    /// version.
    pub(super) fn kind_stage_row(
        &self,
        bodies: &Bodies,
        proposal: ProposalId,
        stage: StageId,
    ) -> usize {
        bodies.seats.shared_row(self.stage_row_of(bodies, proposal, stage))
    }
}
