//! The removal of one member from a body, by a motion that follows the discovery of a theft.

use crate::event::{Event, Outcome};
use crate::reuse::reusable;
use crate::world::World;
use crate::world::decisions::motions::Subject;
use folkmoot_base::units::{BodyId, PartyId, ProposalId, Ticks};

/// Who has been removed from which body, and who may be.
#[derive(Default)]
pub(in crate::world) struct Removals {
    /// Those whose thefts were discovered this morning.
    exposed_today: Vec<PartyId>,
    pending: Vec<(PartyId, BodyId, ProposalId)>,
    removed: Vec<(PartyId, BodyId)>,
}

reusable!(Removals: exposed_today, pending, removed);

impl Removals {
    pub fn is_removed(&self, party: PartyId, body: BodyId) -> bool {
        self.removed.contains(&(party, body))
    }

    /// Returns the members who may never hold a seat in a body again.
    pub fn removed_from(&self, body: BodyId) -> impl Iterator<Item = PartyId> + '_ {
        self.removed.iter().filter(move |(_, from)| *from == body).map(|(party, _)| *party)
    }
}

impl World<'_> {
    pub(super) fn note_cause_for_removal(&mut self, party: PartyId) {
        self.removals.exposed_today.push(party);
    }

    /// Brings a motion against each member exposed this morning, for each office from which it can be removed.
    pub(crate) fn bring_removal_motions(&mut self) {
        while let Some(party) = self.removals.exposed_today.pop() {
            for (at, rules) in self.scenario.bodies.iter().enumerate() {
                let body = BodyId::at(at);
                let is_pending = || self.removals.pending.iter().any(|pending| (pending.0, pending.1) == (party, body));
                if let Some(source) = rules.removal.filter(|_| self.holds_office(party, body) && !is_pending()) {
                    let motion = self.submit_motion(source, self.motion_against(party, Subject::Removal(party, body)));
                    self.removals.pending.extend(motion.map(|motion| (party, body, motion)));
                }
            }
        }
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
                self.removals.removed.push((party, body));
                self.events.push(Event::Removed(party, body));
                self.withdraw_from_open_stages(party, |state| state.audience == Some(body));
                self.update_seats(self.now + Ticks(1));
            }
        }
    }
}
