//! The removal of one member from a body, by a motion that follows the discovery of a theft or a
//! complaint.

use crate::reuse::reusable;
use crate::world::Members;
use folkmoot_base::units::{BodyId, PartyId, ProposalId, Tick};

/// The members who have been removed from a body, and the motions for removal that are open or
/// about to be brought.
#[derive(Default)]
pub(in crate::world) struct Removals {
    /// The members whose thefts were discovered at the start of this tick.
    exposed_today: Vec<PartyId>,
    pending: Vec<(PartyId, BodyId, ProposalId)>,
    /// Each removed member, with the body and the tick from which it may sit there again;
    /// `Tick::NEVER` for a permanent bar.
    removed: Vec<(PartyId, BodyId, Tick)>,
}

reusable!(Removals: exposed_today, pending, removed);

impl Removals {
    /// Returns whether a motion for a removal is under way.
    pub(crate) fn has_pending(&self) -> bool {
        !self.pending.is_empty()
    }

    pub(crate) fn is_removed(&self, party: PartyId, body: BodyId) -> bool {
        self.removed.iter().any(|removed| (removed.0, removed.1) == (party, body))
    }

    /// Returns whether somebody who was removed from a body may return to it one day.
    pub(crate) fn has_expiring_bar(&self, body: BodyId) -> bool {
        self.removed.iter().any(|(_, from, until)| *from == body && *until < Tick::NEVER)
    }

    /// Returns the members who are barred from a body by their removal.
    pub(crate) fn removed_from(&self, body: BodyId) -> impl Iterator<Item = PartyId> + '_ {
        self.removed.iter().filter(move |(_, from, _)| *from == body).map(|(party, ..)| *party)
    }

    /// Returns the motions that are under way, each with whom it would remove from which body.
    pub(crate) fn pending(&self) -> &[(PartyId, BodyId, ProposalId)] {
        &self.pending
    }

    /// Notes an open motion to remove a party from a body.
    pub(crate) fn await_motion(&mut self, party: PartyId, body: BodyId, motion: ProposalId) {
        self.pending.push((party, body, motion));
    }

    /// Removes the pending motion for a removal at index `at`, and returns its member, body and
    /// proposal.
    pub(crate) fn take_pending(&mut self, at: usize) -> (PartyId, BodyId, ProposalId) {
        self.pending.remove(at)
    }

    /// Bars a party from a body until the start of tick `until`.
    pub(crate) fn remove(&mut self, party: PartyId, body: BodyId, until: Tick) {
        self.removed.push((party, body, until));
    }

    /// Lifts the next expired ban of a removed member, and returns that member and the body; `None`
    /// if no ban has expired.
    pub(crate) fn take_expired_bar(&mut self, now: Tick) -> Option<(PartyId, BodyId)> {
        let at = self.removed.iter().position(|(.., until)| *until <= now)?;
        let (party, body, _) = self.removed.remove(at);
        Some((party, body))
    }

    /// Removes and returns the next member whose theft was discovered at the start of this tick.
    pub(crate) fn take_exposed(&mut self) -> Option<PartyId> {
        self.exposed_today.pop()
    }
}

impl Members {
    pub(super) fn note_cause_for_removal(&mut self, party: PartyId) {
        self.removals.exposed_today.push(party);
    }
}
