//! Who is asked in a stage: when it opens, and after seats have changed hands.

use crate::event::Event;
use crate::world::attention::readers::{Flags, StageAction};
use crate::world::decisions::proposal_state::ProposalState;
use crate::world::{Attention, Slot, World};
use folkmoot_base::math::simd::{MAX_FLAGS, Positions};
use folkmoot_base::rules::{Mechanism, Stage};
use folkmoot_base::units::{BodyId, PartyId};
use std::ops::Range;

impl World<'_> {
    /// Updates the open stages without a record date after seats have changed hands: former members
    /// no longer count, and new ones are asked unless a panel was drawn. Skips stages whose period
    /// is over, or that deputies or one member decide. Runs at the start of the tick.
    pub(super) fn update_electorates(&mut self) {
        for at in 0..self.decisions.open_proposals.open().len() {
            let slot = self.decisions.open_proposals.open()[at];
            let state = self.decisions.stage_state(slot);
            if !state.live {
                continue;
            }

            let stage = self.decisions.stage(slot);
            if self.decisions.is_period_over(slot, self.run.now)
                || state.has_deputies
                || stage.mechanism.is_alone()
            {
                continue;
            }

            if let Some(body) = self
                .bodies
                .seats
                .row(state.row)
                .body
                .filter(|body| self.run.in_force.follows_seats(stage, *body))
            {
                self.update_electorate(slot, stage, body);
            }
        }
    }

    fn update_electorate(&mut self, slot: Slot, stage: &Stage, body: BodyId) {
        let round = self.decisions.states[slot.idx()].round;
        let is_drawn = self.run.in_force.panel(stage, round).is_some();
        let mut has_lost = false;
        let mut has_gained = false;

        for run in 0..self.bodies.seats.runs(body).len() {
            let parties = self.bodies.seats.runs(body)[run].parties();
            for first in parties.clone().step_by(MAX_FLAGS) {
                let some = first..parties.end.min(first + MAX_FLAGS);
                for place in self.changed_seats(slot, body, run, some) {
                    let party = PartyId::at(first + place);
                    if self.decisions.states[slot.idx()].seats(party) {
                        has_lost |= self.unseat(slot, stage, party);
                    } else if !is_drawn {
                        has_gained |= self.invite_new_holder(slot, stage, party);
                    }
                }
            }
        }

        // A casting vote can pass to another member while the body stays the same, and an empty
        // stage can get deputies or lapse.
        if has_lost
            || has_gained
            || stage.chair.is_some()
            || self.decisions.stage_state(slot).electorate.seats == 0
        {
            self.decisions.reweigh_electorate(&self.bodies, slot, body, has_lost && has_gained);
            self.call_in_deputies(slot, body);
            Attention::share_responsibility(
                &self.run,
                &self.bodies,
                &mut self.decisions,
                body,
                slot,
            );
        }
    }

    /// Returns the places, among some `parties` of a run of seats, of those who count in a stage
    /// without holding their seat, or hold it without counting.
    fn changed_seats(
        &self,
        slot: Slot,
        body: BodyId,
        run: usize,
        parties: Range<usize>,
    ) -> Positions {
        let seats = &self.bodies.seats;
        let seat_run = &seats.runs(body)[run];
        let first_seat = seat_run.seat as usize + parties.start - seat_run.first.idx();
        let is_vacant = match seats.vacancies(body) {
            [] => &[false; MAX_FLAGS],
            all => &all[first_seat..first_seat + parties.len()],
        };
        let is_active = &self.members.table.active()[parties.clone()];
        let state = &self.decisions.states[slot.idx()];
        let marks = &state.readers.marks[parties.clone()];

        let has_changed = |((is_active, is_vacant), marks): ((&bool, &bool), &Flags)| {
            (is_active & !is_vacant) != marks.any(Flags::SEATED)
        };
        let changed =
            Positions::of_rare(is_active.iter().zip(is_vacant).zip(marks).map(has_changed));

        let differs = |place: &usize| {
            let is_held = is_active[*place] && seats.is_held(body, (first_seat + place) as u32);
            is_held != state.seats(PartyId::at(parties.start + place))
        };
        debug_assert!(changed.clone().eq((0..parties.len()).filter(differs)));
        changed
    }

    /// Asks the new holder of a seat in an open stage, and returns whether it need not stand aside.
    fn invite_new_holder(&mut self, slot: Slot, stage: &Stage, party: PartyId) -> bool {
        let proposal = self.decisions.states[slot.idx()].proposal;
        if self.decisions.stands_aside(&self.run, &self.members, stage, proposal, party) {
            return false;
        }

        self.invite_late(slot, party);
        true
    }

    /// Asks a party in a stage that is already open.
    fn invite_late(&mut self, slot: Slot, party: PartyId) {
        let World { run, attention, decisions, members, attack, .. } = self;
        attention.invite_late(run, decisions, members, attack, slot, party);
    }

    /// Removes a former seat holder from an open stage, with its ballot or objection, and returns
    /// `true`. Returns `false`, and does nothing, if it voted yes in a council that keeps former
    /// members' approvals.
    fn unseat(&mut self, slot: Slot, stage: &Stage, party: PartyId) -> bool {
        let ProposalState { readers, proposal, .. } = &self.decisions.states[slot.idx()];
        let proposal = *proposal;
        let keeps_approvals =
            matches!(&stage.mechanism, Mechanism::Council(rule) if rule.keeps_approvals);
        if keeps_approvals && readers.act[party.idx()] == StageAction::Yes {
            return false;
        }
        self.attention.clear_away(&mut self.decisions, party, slot);
        if self.decisions.states[slot.idx()].unseat(party) {
            self.events.push(Event::BallotLapsed(party, proposal));
            self.decisions.objections.withdraw(slot, party);
            self.finance.release_bonds(
                &self.decisions,
                &mut self.events,
                &mut self.members,
                slot,
                Some(party),
                true,
            );
        }
        true
    }

    /// Invites a body's deputies to decide a stage, with one vote each, if the body has members but
    /// all of them are recused.
    #[inline]
    fn call_in_deputies(&mut self, slot: Slot, body: BodyId) {
        let state = self.decisions.stage_state(slot);
        if state.electorate.seats > 0 || self.bodies.seats.row(state.row).electorate.seats == 0 {
            return;
        }

        for place in 0.. {
            let Some(party) = self
                .decisions
                .deputies(&self.run, &self.members, &self.bodies, slot, body)
                .nth(place)
            else {
                break;
            };
            self.invite_late(slot, party);
            self.decisions.note_deputy(&mut self.events, slot, party);
        }

        if self.decisions.stage_state(slot).has_deputies {
            self.decisions.states[slot.idx()]
                .stage_state
                .reweigh(self.bodies.seats.equal_weights(self.run.n_rows));
            self.decisions.recount(&self.bodies, slot, body);
        }
    }

    /// Seats the entitled members in a stage that opens, after any draw of a panel and any
    /// recusals, and asks them to read the proposal and act on it. Calls in deputies if needed, and
    /// puts a stage that is decided at a meeting on the agenda.
    pub(super) fn invite_eligible(&mut self, slot: Slot, stage: &Stage) {
        let row_idx = self.decisions.stage_state(slot).row;
        let body = self.bodies.seats.row(row_idx).body.expect("a stage that asks has a body");
        let drawn = self.run.in_force.panel(stage, self.decisions.states[slot.idx()].round);
        if let Some(seats) = drawn {
            self.decisions.draw_panel(
                &self.run,
                &self.members,
                &self.bodies,
                &mut self.events,
                slot,
                stage,
                seats,
            );
        }

        for idx in 0..self.bodies.seats.runs(body).len() {
            let (group, range) =
                self.decisions.seat_members(&self.members, &self.bodies, slot, body, idx);
            if drawn.is_some() || self.bodies.seats.has_vacancies(body) {
                self.decisions.keep_selected(
                    &self.bodies,
                    slot,
                    drawn.is_some(),
                    body,
                    idx,
                    range.clone(),
                );
            }
            self.decisions.recuse_members(&self.run, &self.members, slot, group, range.clone());
            self.attention.ask(
                &self.run,
                &self.members,
                &self.attack,
                &mut self.decisions,
                slot,
                group,
                range,
            );
        }

        self.call_in_deputies(slot, body);
        Attention::share_responsibility(&self.run, &self.bodies, &mut self.decisions, body, slot);
        if stage.at_meeting {
            self.attention.agendas.put_on_agenda(body, slot);
        }
    }
}
