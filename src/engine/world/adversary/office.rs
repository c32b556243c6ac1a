//! Insiders who are named by their office.

use crate::event::Event;
use crate::reuse::reusable;
use crate::scenario::{Adversary, InsiderOffice};
use crate::world::World;
use folkmoot_base::units::PartyId;

/// The holders of the adversary's office who work for it.
#[derive(Default)]
pub(super) struct Officers {
    pub hired: Vec<PartyId>,
    /// The version of the seats at which they were last reviewed.
    reviewed_at: Option<u64>,
}

reusable!(Officers: hired);

impl World<'_> {
    /// Hires holders of the office, as far as the budget goes. If successors are hired too, former holders are dropped.
    pub(super) fn review_officers(&mut self, adversary: &Adversary) {
        let Some(InsiderOffice { body, successors }) = adversary.office else { return };
        if self.adversary.officers.reviewed_at.replace(self.seats.version()) == Some(self.seats.version()) {
            return;
        }
        let mut hired = std::mem::take(&mut self.adversary.officers.hired);
        let n_staying =
            if successors { hired.iter().filter(|party| self.holds_office(**party, body)).count() } else { hired.len() };
        let n_wanted = adversary.insiders.1.saturating_sub(n_staying as u32);
        let mut shortlist = std::mem::take(&mut self.adversary.collusion.ranked_candidates);
        let is_free = |party: &PartyId| !self.parties.bought[party.idx()] && self.holds_office(*party, body);
        self.rank_members(self.seats.chairs(body).filter(is_free), adversary.pick, &mut shortlist);
        self.meet_best_ranked(shortlist, n_wanted, |world, party| {
            if let Some(price) = world.hire_insider(party) {
                hired.push(party);
                world.events.push(Event::Recruited(party, price));
            }
        });
        // After the hiring, so that a successor is there to take over the adversary's tokens.
        hired.retain(|party| {
            let stays = !successors || self.holds_office(*party, body);
            if !stays && self.parties.active[party.idx()] {
                self.parties.bought[party.idx()] = false;
                self.reclaim_insider_tokens(*party);
                self.events.push(Event::InsiderDropped(*party));
            }
            stays
        });
        self.adversary.officers.hired = hired;
    }
}
