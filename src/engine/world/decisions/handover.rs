//! What a change of seats means for an open stage: whom it no longer waits for, and whether it must
//! open again.

use crate::world::attention::readers::{Flags, StageAction};
use crate::world::{Bodies, Decisions, Members, Run, Slot};
use folkmoot_base::rules::Asks;
use folkmoot_base::units::{BodyId, PartyId, Tick};

impl Decisions<'_> {
    /// Stops the open stage of a proposal from waiting for a party. A party that has yet to act
    /// leaves the electorate; a ballot that was already cast stays.
    pub(crate) fn stop_waiting_for(&mut self, members: &Members, party: PartyId, slot: Slot) {
        let Decisions { states, routes, .. } = self;
        let parties = &members.table;
        let state = &mut states[slot.idx()];
        // A joint ballot is filled in on the last day, also by those who read the proposal long
        // before, and whoever boycotts a vote has had a turn without casting a ballot.
        let has_ballot = state.stage_state.live && {
            let mechanism = &routes[slot.idx()][state.stage_state.stage.idx()].mechanism;
            mechanism.is_joint() || mechanism.asks() == Asks::Ballot
        };
        let is_to_come =
            has_ballot && state.seats(party) && state.readers.act[party.idx()] == StageAction::None;
        state.readers.marks[party.idx()].set_if(Flags::MAY_ACT, is_to_come);
        let run = state.stage_state.run_of[parties.group()[party.idx()].idx()];
        state.stage_state.touched |= state.stage_state.live && state.give_up(party.idx(), run);
    }

    /// Stops an open stage, and queues it to reopen without its ballots at the start of tick
    /// `morning`, ahead of other waiting proposals.
    pub(crate) fn reopen_stage(&mut self, slot: Slot, morning: Tick) {
        let state = &mut self.states[slot.idx()];
        state.stop_stage();
        let proposal = state.proposal;
        let stage = state.stage_state.stage;
        // The proposal goes ahead of all others that wait for the same stage.
        self.stage_queues.rejoin_in_front(proposal, stage, morning);
    }

    pub(crate) fn must_reopen(
        &self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        slot: Slot,
    ) -> bool {
        if self.stage_state(slot).has_deputies {
            self.have_deputies_changed(run, members, bodies, slot)
        } else {
            self.has_decider_changed(run, members, bodies, slot)
                || self.has_lost_its_members(run, members, bodies, slot)
        }
    }

    /// Returns whether a stage with a fixed electorate (a drawn panel, or the holders on a record
    /// date) has lost all of it while the body still has members. Applies only at meetings, and in
    /// bodies with a rule on inactivity.
    fn has_lost_its_members(
        &self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        slot: Slot,
    ) -> bool {
        let stage = self.stage(slot);
        let state = &self.states[slot.idx()];
        let row = bodies.seats.row(state.stage_state.row);

        let is_fixed = |body| {
            run.in_force.panel(stage, state.round).is_some()
                || !run.in_force.follows_seats(stage, body)
        };
        let is_gone = || {
            !bodies
                .seats
                .holders(state.stage_state.row, members.table.active())
                .any(|(_, party, _)| state.seats(party))
        };
        let waits = |body: BodyId| {
            stage.at_meeting || run.in_force.bodies[body.idx()].eligibility.inactive.is_some()
        };

        row.electorate.seats > 0
            && row.body.is_some_and(|body| waits(body) && is_fixed(body))
            && is_gone()
    }

    /// Returns whether an open stage has a sole decider, and either its electorate is empty or,
    /// unless the decider was drawn by lot, the member who was asked no longer holds that role.
    fn has_decider_changed(
        &self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        slot: Slot,
    ) -> bool {
        let stage = self.stage(slot);
        let state = &self.states[slot.idx()];
        let is_drawn = run.in_force.panel(stage, state.round).is_some();
        let asked_another = || {
            let holder = bodies.seats.holders(state.stage_state.row, members.table.active()).next();
            holder.is_none_or(|(_, party, _)| !state.seats(party))
        };
        stage.mechanism.is_alone()
            && (state.stage_state.electorate.seats == 0 || !is_drawn && asked_another())
    }
}
