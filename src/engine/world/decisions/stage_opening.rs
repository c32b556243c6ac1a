//! Opens a stage: resets its state and seats the eligible members.

use super::proposal_state::ProposalState;
use crate::event::Event;
use crate::world::attention::readers::{Flags, Readers, StageAction};
use crate::world::{Bodies, Decisions, Members, Run, Slot};
use folkmoot_base::rules::Asks;
use folkmoot_base::units::{BodyId, ProposalId, StageId};
use std::ops::Range;

impl Decisions<'_> {
    /// Resets the state of a proposal for a stage that opens, sets the body that reads it there,
    /// and returns its slot.
    pub(crate) fn begin_stage(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        bodies: &Bodies,
        proposal: ProposalId,
        stage_id: StageId,
    ) -> Slot {
        let slot = self.proposals.slot[proposal.idx()];
        let row = self.stage_row_of(bodies, proposal, stage_id);
        let stage = &self.route_of(run, proposal)[stage_id.idx()];
        let state = &mut self.states[slot.idx()];
        state.stage_state.open(stage_id, stage, &bodies.seats, row, run.now);
        state.audience = match stage.mechanism.asks() {
            Asks::Nothing => {
                run.in_force.organisation.protest.map(|protest| protest.body).or(state.audience)
            }
            _ => bodies.seats.row(row).body,
        };
        events.push(Event::StageOpened(proposal, stage_id));
        slot
    }

    /// Entitles the active members of one group to act in a stage that opens, and clears their
    /// earlier acts. `idx` is the index of the group's run of seats in `body`. Returns the group,
    /// and the rows of these seats in the table of parties.
    pub(crate) fn seat_members(
        &mut self,
        members: &Members,
        bodies: &Bodies,
        slot: Slot,
        body: BodyId,
        idx: usize,
    ) -> (usize, Range<usize>) {
        let seats = &bodies.seats;
        let states = &mut self.states;
        let parties = &members.table;
        let row = seats.row(states[slot.idx()].stage_state.row);
        let run = &seats.runs(body)[idx];
        let range = run.up_to(row.seats);

        let ProposalState { readers: Readers { marks, act, .. }, stage_state, .. } =
            &mut states[slot.idx()];
        stage_state.run_of[run.group] = u32::try_from(idx).expect("runs are fewer than seats");
        act[range.clone()].fill(StageAction::None);
        marks[range.end..run.parties().end].iter_mut().for_each(|marks| marks.clear(Flags::SEATED));
        let rows = marks[range.clone()].iter_mut().zip(&parties.active()[range.clone()]);
        rows.for_each(|(marks, active)| marks.seat(*active));
        (run.group, range)
    }
}
