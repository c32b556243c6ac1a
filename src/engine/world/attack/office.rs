//! Hires as insiders whoever holds the seats of a body that the adversary targets.

use crate::event::Event;
use crate::reuse::reusable;
use crate::scenario::{Adversary, InsiderOffice};
use crate::world::{Attack, Bodies, Members, Run};
use folkmoot_base::units::{BodyId, PartyId};

/// The insiders who were hired because they hold a seat in the body that the adversary targets.
#[derive(Default)]
pub(super) struct Officers {
    pub hired: Vec<PartyId>,
    /// The version of the seats at which the officers were last reviewed.
    reviewed_at: Option<u64>,
}

reusable!(Officers: hired);

impl Attack {
    /// Hires seat holders of the body that the adversary targets, up to its number of insiders and
    /// within its budget. Returns `false`, and does nothing, if it targets no body or no seat has
    /// changed since the last call.
    pub(crate) fn hire_officers(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &mut Members,
        bodies: &Bodies,
        adversary: &Adversary,
    ) -> bool {
        let Some(InsiderOffice { body, successors }) = adversary.office else { return false };
        if self.officers.reviewed_at.replace(bodies.seats.version()) == Some(bodies.seats.version())
        {
            return false;
        }

        let stays =
            |party: &&PartyId| !successors || bodies.holds_office(run, members, **party, body);
        let n_wanted = adversary
            .insiders
            .1
            .saturating_sub(self.officers.hired.iter().filter(stays).count() as u32);
        let is_free = |party: &PartyId| {
            !members.table.bought()[party.idx()] && bodies.holds_office(run, members, *party, body)
        };

        for rank in 0..self.shortlist(
            run,
            members,
            bodies.seats.chairs(body).filter(is_free),
            adversary.pick,
            n_wanted,
        ) {
            let party = self.shortlisted(rank);
            if let Some(price) = self.hire_insider(run, members, party) {
                self.officers.hired.push(party);
                events.push(Event::Recruited(party, price));
            }
        }
        true
    }

    /// Returns the next hired officer who no longer holds a seat in the body, and forgets it.
    pub(crate) fn take_former_officer(
        &mut self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        body: BodyId,
    ) -> Option<PartyId> {
        let at = self
            .officers
            .hired
            .iter()
            .position(|party| !bodies.holds_office(run, members, *party, body))?;
        Some(self.officers.hired.remove(at))
    }
}
