//! Applies a change in who holds which seat, and hands open proposals over when a sole decider leaves office.

use crate::event::Event;
use crate::scenario::Eligibility;
use crate::world::World;
use crate::world::attention::readers::{Flags, StageAction};
use crate::world::decisions::{proposal_state::ProposalState, slot::Slot};
use folkmoot_base::units::{BodyId, PartyId, Tick};

impl World<'_> {
    /// Works out anew who holds a seat and with what weight, from this morning on.
    pub(in crate::world) fn update_seats(&mut self, morning: Tick) {
        for body in (0..self.scenario.bodies.len()).map(BodyId::at) {
            self.vacate_ineligible(body);
            self.mark_office_holders(body);
            self.mark_seats_not_granted(body, morning);
            self.cases
                .suspended()
                .chain(self.removals.removed_from(body))
                .for_each(|party| self.seats.set_held(body, party, false));
        }
        self.seat_deputies();
        self.recount_delegated_votes();
        self.seats.rebuild_stage_rows(self.scenario, &self.parties);
        self.seats.have_changed_hands = true;
        self.hand_over_proposals(morning);
    }

    /// Returns whether the rules in force give a party its seat in a body on this morning, elections aside.
    pub(super) fn is_seat_granted(&self, party: PartyId, body: BodyId, morning: Tick) -> bool {
        let rules = &self.scenario.bodies[body.idx()];
        !self.evolves || rules.groups.contains(&self.parties.group[party.idx()]) && self.seated_from(party, body) <= morning
    }

    /// Returns the morning on which a party's waiting time for a body is over. Founding members do not wait.
    pub(super) fn seated_from(&self, party: PartyId, body: BodyId) -> Tick {
        let group = &self.root.groups[self.parties.group[party.idx()].idx()];
        let is_founder = !group.membership.later && group.place_of(party) < group.count;
        if is_founder { Tick(0) } else { self.joined_at(party) + self.scenario.bodies[body.idx()].votes_after }
    }

    fn mark_seats_not_granted(&mut self, body: BodyId, morning: Tick) {
        let Eligibility { among, inactive, .. } = &self.scenario.bodies[body.idx()].eligibility;
        for run in 0..if self.evolves || !among.is_empty() || inactive.is_some() { self.seats.runs(body).len() } else { 0 } {
            for party in self.seats.runs(body)[run].parties().map(PartyId::at) {
                if !self.is_seat_granted(party, body, morning) || !self.is_eligible(party, body) {
                    self.seats.set_held(body, party, false);
                }
            }
        }
    }

    /// Deputies take the seats of the bodies in which nobody can act.
    fn seat_deputies(&mut self) {
        let World { seats, parties, events, acting_deputies, removals, .. } = self;
        for (at, rules) in self.scenario.bodies.iter().enumerate() {
            let (body, Some(deputy)) = (BodyId::at(at), rules.eligibility.deputy) else { continue };
            let is_empty = !seats.members(body).any(|party| parties.active[party.idx()]);
            for seat in 0..if is_empty { seats.n_seats(deputy) } else { 0 } {
                let party = seats.chair(deputy, seat as usize);
                if seats.is_held(deputy, seat) && parties.active[party.idx()] && !removals.is_removed(party, body) {
                    seats.set_held(body, party, true);
                    if !acting_deputies.contains(&(party, body)) {
                        acting_deputies.push((party, body));
                        events.push(Event::StoodIn(party, body));
                    }
                }
            }
            acting_deputies.retain(|(_, of)| is_empty || *of != body);
        }
    }

    /// Open stages no longer wait for a party: those of the proposals of which this is true. Ballots that it has cast stay
    /// until the morning, and for good in a stage with a record date.
    pub(in crate::world) fn withdraw_from_open_stages(&mut self, party: PartyId, applies: impl Fn(&ProposalState) -> bool) {
        let World { open_proposals, states, routes, reading_queue, parties, .. } = self;
        for slot in open_proposals.open() {
            let state = &mut states[slot.idx()];
            if applies(state) {
                state.readers.clear_away(reading_queue, party, *slot);
                // A joint ballot is filled in on the last day, also by those who read the proposal long before.
                let is_joint = state.stage_state.live && routes[slot.idx()][state.stage_state.stage.idx()].mechanism.is_joint();
                let is_to_come = is_joint && state.seats(party) && state.readers.act[party.idx()] == StageAction::None;
                state.readers.marks[party.idx()].set_if(Flags::MAY_ACT, is_to_come);
                let run = state.stage_state.run_of[parties.group[party.idx()].idx()];
                state.stage_state.touched |= state.stage_state.live && state.give_up(party.idx(), run);
            }
        }
    }

    /// What lies on the desk of an office that somebody else holds now goes to the successor: its stage opens again on this morning.
    fn hand_over_proposals(&mut self, morning: Tick) {
        for at in (0..self.open_proposals.open().len()).rev() {
            let slot = self.open_proposals.open()[at];
            if !self.stage_state(slot).live || !self.must_reopen(slot) {
                continue;
            }
            self.stop_proposal_reading(slot, morning);
            self.objections.dismiss(slot);
            self.release_bonds(slot, None, true);
            self.save_reading_progress(slot);
            let state = &mut self.states[slot.idx()];
            state.stage_state.live = false;
            state.readers.act.fill(StageAction::None);
            let (proposal, stage) = (state.proposal, state.stage_state.stage);
            // In front of all that waits for the same office.
            self.stage_queues.rejoin_in_front(proposal, stage, morning);
        }
    }

    fn must_reopen(&self, slot: Slot) -> bool {
        match self.stage_state(slot).has_deputies {
            true => self.have_deputies_changed(slot),
            false => self.has_decider_changed(slot) || self.has_lost_its_members(slot),
        }
    }

    /// Whether a stage waits for a panel, or the holders of a record date, of whom nobody is left, although the body has members.
    fn has_lost_its_members(&self, slot: Slot) -> bool {
        let (stage, state) = (self.stage(slot), &self.states[slot.idx()]);
        let row = self.seats.row(state.stage_state.row);
        let is_fixed = |body| self.scenario.panel(stage, state.round).is_some() || !self.scenario.follows_seats(stage, body);
        let is_gone = || !self.seats.holders(state.stage_state.row, &self.parties.active).any(|(_, party, _)| state.seats(party));
        let waits = |body: BodyId| stage.at_meeting || self.scenario.bodies[body.idx()].eligibility.inactive.is_some();
        row.electorate.seats > 0 && row.body.is_some_and(|body| waits(body) && is_fixed(body)) && is_gone()
    }

    /// Whether one decides alone in an open stage, and that is no longer whoever was asked.
    fn has_decider_changed(&self, slot: Slot) -> bool {
        let (stage, state) = (self.stage(slot), &self.states[slot.idx()]);
        let is_drawn = self.scenario.panel(stage, state.round).is_some();
        let asked_another = || {
            let holder = self.seats.holders(state.stage_state.row, &self.parties.active).next();
            holder.is_none_or(|(_, party, _)| !state.seats(party))
        };
        stage.mechanism.is_alone() && (state.stage_state.electorate.seats == 0 || !is_drawn && asked_another())
    }
}
