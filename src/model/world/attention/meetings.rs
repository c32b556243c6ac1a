//! Meetings: attendance and agendas.
//!
#![doc = include_str!("../../odd/meetings.md")]

use crate::event::Event;
use crate::reuse::{ReusableBuffer, take_each};
use crate::scenario::Meetings;
use crate::world::World;
use crate::world::attention::readers::Flags;
use crate::world::attention::reading::JudgementContext;
use crate::world::decisions::slot::Slot;
use folkmoot_base::dice::{Key, Purpose};
use folkmoot_base::units::{BodyId, PartyId};

/// The agenda of every body, oldest item first, and who is present at the meeting under way.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Agendas {
    body_items: Vec<Vec<Slot>>,
    roster: Vec<PartyId>,
}

impl Agendas {
    /// Empty agendas for this many bodies.
    pub fn restart(&mut self, n_bodies: usize) {
        *self = Agendas { body_items: take_each(&mut self.body_items, n_bodies), roster: self.roster.emptied() };
        self.body_items.iter_mut().for_each(|agenda| agenda.reserve(16));
    }

    /// Who is at the meeting under way.
    pub fn present(&self) -> &[PartyId] {
        &self.roster
    }

    /// A proposal waits for a meeting of this body.
    pub fn put_on_agenda(&mut self, body: BodyId, slot: Slot) {
        self.body_items[body.idx()].push(slot);
    }

    /// It waits no longer, if it did.
    pub fn take_off_agenda(&mut self, body: BodyId, slot: Slot) {
        let agenda = &mut self.body_items[body.idx()];
        if let Some(at) = agenda.iter().position(|waiting| *waiting == slot) {
            agenda.remove(at);
        }
    }
}

impl<'s> World<'s> {
    /// Holds the meetings of the day. Objections come first, then proposals, until the slots are used up.
    ///
    /// What an attender has not read is read at the meeting, at the expense of the days that follow.
    pub(crate) fn hold_meetings(&mut self) {
        for id in (0..self.scenario.bodies.len()).map(BodyId::at) {
            let Some((meets, subject)) = self.todays_meeting(id).filter(|_| !self.is_body_absent(id)) else { continue };
            self.gather_attendees(id, meets, subject);
            let present = u32::try_from(self.agendas.roster.len()).expect("members are counted in u32");
            let still_there = self.seats.members(id).filter(|party| self.parties.active[party.idx()]).count() as u64;
            let quorate = meets.quorum.is_none_or(|quorum| quorum.is_reached_by(u64::from(present), still_there));
            self.events.push(Event::Met(id, present, quorate));
            if quorate && present > 0 {
                let mut slots = meets.slots.unwrap_or(u32::MAX);
                self.hear_objections(id, &mut slots);
                self.handle_agenda(id, slots);
            }
        }
    }

    /// Members who are known to miss today's meeting of a body; `None` if it has none.
    pub(in crate::world) fn known_absentees(&self, body: BodyId) -> Option<impl Iterator<Item = PartyId>> {
        let (meets, subject) = self.todays_meeting(body)?;
        let is_excused = move |party: &PartyId| {
            let attendance =
                self.scenario.groups[self.parties.group[party.idx()].idx()].attendance(&self.scenario.bodies[body.idx()], meets);
            let known = (1.0 - attendance.value()) * self.scenario.organisation.prices.apologies.value();
            self.uniform_draw(*party, Purpose::Attendance, subject) > 1.0 - known
        };
        Some(self.seats.members(body).filter(move |party| !self.parties.active[party.idx()] || is_excused(party)))
    }

    /// Today's meeting of a body, with the address of its dice.
    fn todays_meeting(&self, id: BodyId) -> Option<(&'s Meetings, Key)> {
        let body = &self.scenario.bodies[id.idx()];
        let meets = body.meets.as_ref().filter(|meets| (self.now.0 + 1).is_multiple_of(meets.every.0))?;
        Some((meets, body.key.nth(u64::from(self.now.0 / meets.every.0))))
    }

    fn gather_attendees(&mut self, id: BodyId, meets: &Meetings, subject: Key) {
        let musters = self.adversary.musters_at(id);
        let World { agendas, seats, rng, parties, .. } = self;
        agendas.roster.clear();
        for run in seats.runs(id) {
            let attendance = self.scenario.groups[run.group].attendance(&self.scenario.bodies[id.idx()], meets).value();
            let mut stream = rng.stream(Purpose::Attendance, subject, self.scenario.groups[run.group].key, 0);
            for k in 0..run.len {
                let party = PartyId(run.first.0 + k);
                let comes = stream.uniform() < attendance || musters && parties.bought[party.idx()];
                if comes && parties.active[party.idx()] && seats.is_held(id, run.seat + k) {
                    agendas.roster.push(party);
                }
            }
        }
    }

    /// Members who were not at the meeting that let a proposal pass read the minutes, at the expense of the days that follow.
    pub(in crate::world) fn read_minutes(&mut self, slot: Slot, body: BodyId) {
        let World { seats, states, proposals, reading_queue, events, rng: dice, parties, .. } = self;
        let minds = JudgementContext { scenario: self.scenario, dice, parties, proposals };
        let state = &mut states[slot.idx()];
        let proposal = state.proposal;
        for party in seats.members(body).filter(|party| parties.active[party.idx()]) {
            if minds.read(state, party) {
                events.push(Event::Read(party, proposal));
                reading_queue.charge_attention(party, proposals.need[proposal.idx()]);
            }
        }
    }

    /// Deals with the oldest items that somebody present may act on; the others wait and take no slot. Everybody present who may
    /// act on an item has read it then, and speaks.
    fn handle_agenda(&mut self, body: BodyId, slots: u32) {
        let World { agendas, states, proposals, reading_queue, finished_reads, events, rng: dice, parties, .. } = self;
        let minds = JudgementContext { scenario: self.scenario, dice, parties, proposals };
        let mut left = slots;
        for slot in &agendas.body_items[body.idx()] {
            let state = &mut states[slot.idx()];
            let proposal = state.proposal;
            let mut spoke = 0;
            for party in &agendas.roster {
                if left == 0 || !state.readers.has(*party, Flags::MAY_ACT) {
                    continue;
                }
                if minds.read(state, *party) {
                    events.push(Event::Read(*party, proposal));
                    reading_queue.charge_attention(*party, proposals.need[proposal.idx()]);
                }
                spoke += 1;
                finished_reads.push((*party, *slot));
            }
            if spoke > 0 {
                left -= 1;
                state.stage_state.tabled = true;
                state.stage_state.touched = true;
                events.push(Event::Tabled(body, proposal, spoke));
            }
        }
    }
}
