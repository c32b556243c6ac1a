//! Who may stand in an election: term limits, bars, incompatible seats and the cap on the seats of
//! one group.

use super::election_turnout::election_day;
use super::elections::end_of_next_term;
use crate::scenario::{Length, TermLimit};
use crate::world::{Bodies, Members, Run};
use folkmoot_base::units::{BodyId, PartyId, Tick};

/// One member's record of service in one body, for term limits and bars.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Service {
    /// The number of consecutive terms served. It counts as 0 from `count_resets_on` on.
    n_terms: u32,
    /// The end of the last term counted in `n_terms`.
    counted_until: Tick,
    count_resets_on: Tick,
    /// The member may not stand before this tick. It is [`Tick::NEVER`] from a recall until the
    /// election that follows.
    pub barred_until: Tick,
    /// When the member last gave up an elected seat in the body.
    pub left_on: Option<Tick>,
}

impl Service {
    fn n_terms_on(&self, day: Tick) -> u32 {
        if day < self.count_resets_on { self.n_terms } else { 0 }
    }
}

impl Bodies {
    /// Returns whether a member of an elected body may stand in today's election.
    pub(crate) fn may_be_candidate(
        &self,
        run: &Run,
        members: &Members,
        party: PartyId,
        body: BodyId,
    ) -> bool {
        let is_ex_officio = run.in_force.bodies[body.idx()]
            .ex_officio
            .contains(&members.table.group()[party.idx()]);
        let is_member = members.table.active()[party.idx()]
            && members.is_seat_granted(run, party, body, run.now);
        let is_barred = || {
            members.cases.is_suspended(party)
                || self.is_kept_out(run, members, party, body)
                || self.elected_seats.staying(body, run.now).any(|holder| holder == party)
                || self.has_reached_term_limit(run, party, body)
        };
        is_member
            && !is_ex_officio
            && self.is_eligible(run, members, party, body)
            && !is_barred()
            && self.n_places_for(run, members, party, body) > 0
    }

    /// Returns whether a removal, a recall, a forfeited seat or incompatible seats keep a party out
    /// of a body.
    pub(super) fn is_kept_out(
        &self,
        run: &Run,
        members: &Members,
        party: PartyId,
        body: BodyId,
    ) -> bool {
        members.removals.is_removed(party, body)
            || self.service(party, body).is_some_and(|service| service.barred_until > run.now)
            || self.has_too_many_seats(run, party, body)
    }

    /// Returns how many more seats of a body a member's group may win today; `usize::MAX` if there
    /// is no cap per group.
    pub(crate) fn n_places_for(
        &self,
        run: &Run,
        members: &Members,
        party: PartyId,
        body: BodyId,
    ) -> usize {
        let cap = run.in_force.bodies[body.idx()]
            .elected
            .as_ref()
            .and_then(|elected| elected.per_group_at_most);
        let Some(cap) = cap else { return usize::MAX };
        let is_fellow = |holder: &PartyId| {
            members.table.group()[holder.idx()] == members.table.group()[party.idx()]
        };
        (cap as usize)
            .saturating_sub(self.elected_seats.staying(body, run.now).filter(is_fellow).count())
    }

    /// Returns whether a rule on incompatible seats keeps a member out of `body`, because of seats
    /// that it holds elsewhere or left within a cooling-off time. Without such a time, a seat that
    /// is also up for election today does not count.
    pub(super) fn has_too_many_seats(&self, run: &Run, party: PartyId, body: BodyId) -> bool {
        let counts = |other: BodyId, cooling_off: Option<Length>| match cooling_off {
            None => self.elected_seats.staying(other, run.now).any(|holder| holder == party),
            Some(time) => {
                let left_on = self.service(party, other).and_then(|service| service.left_on);
                self.elected_seats.holders(other).any(|holder| holder == party)
                    || left_on.is_some_and(|day| run.now < day + time.ticks(run.in_force.clock))
            }
        };
        run.in_force.bodies.iter().enumerate().any(|(at, rules)| {
            let Some(limit) =
                rules.eligibility.incompatible.as_ref().filter(|it| it.with.contains(&body))
            else {
                return false;
            };
            let one_way = limit.after_leaving.filter(|_| at == body.idx());
            let cooling_off =
                limit.cooling_off.into_iter().chain(one_way).max_by_key(|time| time.0);
            let others =
                limit.with.iter().filter(|other| **other != body && counts(**other, cooling_off));
            others.count() >= limit.seats_at_most as usize
        })
    }

    fn has_reached_term_limit(&self, run: &Run, party: PartyId, body: BodyId) -> bool {
        let open = self.elected_seats.offices[body.idx()]
            .iter()
            .filter(|office| office.next_election <= run.now);
        self.would_exceed_term_limit(
            run,
            party,
            body,
            open.map(|office| end_of_next_term(run, body, office, 0)),
        )
    }

    /// Returns whether a term ending at any of `ends` would exceed a term limit of the party. A
    /// term that lies within the terms already counted does not.
    pub(super) fn would_exceed_term_limit(
        &self,
        run: &Run,
        party: PartyId,
        body: BodyId,
        ends: impl Iterator<Item = Tick> + Clone,
    ) -> bool {
        term_limits(run, body).any(|(limited, limit)| {
            let at_limit = self
                .service(party, limited)
                .filter(|service| service.n_terms_on(run.now) >= limit.terms);
            at_limit.is_some_and(|service| ends.clone().any(|end| end > service.counted_until))
        })
    }

    /// Counts the term that a party begins today towards its term limits, unless the term ends
    /// within those already counted.
    ///
    /// * `term_ends`: the end of the term; `None` for the rest of a predecessor's term, which does
    ///   not count.
    pub(super) fn note_start_of_service(
        &mut self,
        run: &Run,
        party: PartyId,
        office: BodyId,
        term_ends: Option<Tick>,
    ) {
        let now = run.now;
        for (limited, _) in term_limits(run, office) {
            let Some(service) = self.service_mut(party, limited) else { continue };
            let new_term_ends = term_ends.filter(|end| *end > service.counted_until);
            service.n_terms = service.n_terms_on(now) + u32::from(new_term_ends.is_some());
            service.counted_until = new_term_ends.unwrap_or(service.counted_until);
        }
    }

    /// Records the tick at whose start a party's service ends, as far as is known now. The break
    /// that resets its count of terms runs from then, or from the end of another seat under the
    /// same limit.
    pub(super) fn note_end_of_service(
        &mut self,
        run: &Run,
        party: PartyId,
        office: BodyId,
        morning: Tick,
    ) {
        let Some(elected) = &run.in_force.bodies[office.idx()].elected else { return };

        for (limited, limit) in term_limits(run, office) {
            let among = run.in_force.bodies[limited.idx()]
                .eligibility
                .among
                .iter()
                .filter(|_| limited != office);
            let held = among
                .flat_map(|other| &self.elected_seats.offices[other.idx()])
                .filter(|seat| seat.holder == Some(party));
            let end = held.map(|seat| seat.next_election).fold(morning, Tick::max);
            let after_a_term = election_day(run, office, end + elected.term, end);
            let after_the_wait = limit.returns_after.map_or(after_a_term, |wait| end + wait);

            let Some(service) = self.service_mut(party, limited) else { continue };
            service.counted_until = service.counted_until.min(end);
            service.count_resets_on = if service.n_terms < limit.terms {
                after_the_wait.min(after_a_term)
            } else {
                after_the_wait
            };
        }
    }

    /// Bars a party from standing for a body before the tick `until`, replacing any earlier bar.
    /// Does nothing if the party has no record of service in the body.
    pub(crate) fn bar_from_standing(&mut self, party: PartyId, body: BodyId, until: Tick) {
        if let Some(service) = self.service_mut(party, body) {
            service.barred_until = until;
        }
    }

    /// Returns whether a party has left an elected seat on this day or later, and not won it back.
    pub(crate) fn has_lost_office_since(&self, party: PartyId, day: Tick) -> bool {
        let offices = self.elected_seats.offices.iter().enumerate();
        offices.filter(|(_, seats)| !seats.is_empty()).any(|(at, _)| {
            let body = BodyId::at(at);
            self.service(party, body).is_some_and(|service| service.left_on >= Some(day))
                && self.elected_seats.holders(body).all(|holder| holder != party)
        })
    }

    pub(super) fn service(&self, party: PartyId, body: BodyId) -> Option<&Service> {
        self.elected_seats.service[body.idx()].get(self.seats.seat_of(body, party)? as usize)
    }

    pub(super) fn service_mut(&mut self, party: PartyId, body: BodyId) -> Option<&mut Service> {
        self.elected_seats.service[body.idx()].get_mut(self.seats.seat_of(body, party)? as usize)
    }
}

/// Returns the limits towards which a term in an elected body counts, each with the body that
/// declares it.
fn term_limits<'s>(
    run: &Run<'s>,
    office: BodyId,
) -> impl Iterator<Item = (BodyId, TermLimit)> + use<'s> {
    (0..).map(BodyId::at).zip(&run.in_force.bodies).filter_map(move |(id, body)| {
        let applies = if body.elected.is_some() {
            id == office
        } else {
            body.eligibility.among.contains(&office)
        };
        Some((id, applies.then(|| body.term_limit())??))
    })
}
