//! The removal of one member from a body, by a motion that follows the discovery of a theft or a complaint.

use crate::event::{Event, Outcome};
use crate::reuse::reusable;
use crate::world::World;
use crate::world::decisions::motions::Subject;
use folkmoot_base::units::{BodyId, PartyId, ProposalId, Tick, Ticks};

/// Who has been removed from which body, and who may be.
#[derive(Default)]
pub(in crate::world) struct Removals {
    /// Those whose thefts were discovered this morning.
    exposed_today: Vec<PartyId>,
    pending: Vec<(PartyId, BodyId, ProposalId)>,
    /// Each with the morning on which the bar ends.
    removed: Vec<(PartyId, BodyId, Tick)>,
}

reusable!(Removals: exposed_today, pending, removed);

impl Removals {
    /// Whether a motion for a removal is under way.
    pub fn has_pending(&self) -> bool {
        !self.pending.is_empty()
    }

    pub fn is_removed(&self, party: PartyId, body: BodyId) -> bool {
        self.removed.iter().any(|removed| (removed.0, removed.1) == (party, body))
    }

    /// Returns whether somebody who was removed from a body may return to it one day.
    pub fn has_expiring_bar(&self, body: BodyId) -> bool {
        self.removed.iter().any(|(_, from, until)| *from == body && *until < Tick::NEVER)
    }

    /// Returns the members who are barred from a body by their removal.
    pub fn removed_from(&self, body: BodyId) -> impl Iterator<Item = PartyId> + '_ {
        self.removed.iter().filter(move |(_, from, _)| *from == body).map(|(party, ..)| *party)
    }
}

impl World<'_> {
    pub(super) fn note_cause_for_removal(&mut self, party: PartyId) {
        self.removals.exposed_today.push(party);
    }

    /// The morning: removed members whose bar has run out may hold a seat again.
    #[inline]
    pub(crate) fn lift_expired_bars(&mut self) {
        while let Some(at) = self.removals.removed.iter().position(|(.., until)| *until <= self.now) {
            let (party, body, _) = self.removals.removed.remove(at);
            if self.parties.active[party.idx()] {
                self.events.push(Event::BarEnded(party, body));
                self.update_seats(self.now);
            }
        }
    }

    /// Brings a motion against each member exposed or complained of this morning, for each office from which it can be removed.
    pub(crate) fn bring_removal_motions(&mut self) {
        while let Some(party) = self.removals.exposed_today.pop() {
            for body in (0..self.scenario.bodies.len()).map(BodyId::at) {
                if self.can_move_removal(party, body) {
                    self.move_removal(party, body, false);
                }
            }
        }
        if !self.features.complaints {
            return;
        }
        for (at, rules) in self.scenario.bodies.iter().enumerate() {
            let (body, Some(rule)) = (BodyId::at(at), rules.complaints) else { continue };
            for run in 0..self.seats.runs(body).len() {
                let (first_seat, parties) = (self.seats.runs(body)[run].seat, self.seats.runs(body)[run].parties());
                for (seat, party) in (first_seat..).zip(parties.map(PartyId::at)) {
                    if self.seats.is_held(body, seat)
                        && let Some(is_founded) = self.draw_complaint(party, rule, rules.key)
                        && self.can_move_removal(party, body)
                    {
                        self.events.push(Event::Complaint(party, Some(body)));
                        self.move_removal(party, body, is_founded);
                    }
                }
            }
        }
    }

    /// Returns whether a party holds a seat from which it can be removed, and no motion for that is open.
    fn can_move_removal(&self, party: PartyId, body: BodyId) -> bool {
        let is_pending = || self.removals.pending.iter().any(|pending| (pending.0, pending.1) == (party, body));
        self.scenario.bodies[body.idx()].removal.is_some() && self.holds_office(party, body) && !is_pending()
    }

    fn move_removal(&mut self, party: PartyId, body: BodyId, is_founded: bool) {
        let Some(source) = self.scenario.bodies[body.idx()].removal else { return };
        let motion = self.submit_motion(source, self.motion_against(party, Subject::Removal(party, body), is_founded));
        self.removals.pending.extend(motion.map(|motion| (party, body, motion)));
    }

    /// Carries out the motions that were decided today, and drops those against members who have left.
    pub(super) fn apply_removals(&mut self) {
        let is_over = |world: &Self, (party, _, motion): (PartyId, BodyId, ProposalId)| {
            world.proposals.outcome[motion.idx()].is_some() || !world.parties.active[party.idx()]
        };
        while let Some(at) = self.removals.pending.iter().position(|pending| is_over(self, *pending)) {
            let (party, body, motion) = self.removals.pending.remove(at);
            self.void_proposals(|_, proposal| proposal == motion);
            if self.proposals.outcome[motion.idx()] == Some(Outcome::Executed) && self.parties.active[party.idx()] {
                let bars_for = self.scenario.bodies[body.idx()].eligibility.removal_bars_for;
                self.removals.removed.push((party, body, bars_for.map_or(Tick::NEVER, |time| self.now + Ticks(1) + time)));
                self.events.push(Event::Removed(party, body));
                self.withdraw_from_open_stages(party, |state| state.audience == Some(body));
                self.update_seats(self.now + Ticks(1));
            }
        }
    }
}
