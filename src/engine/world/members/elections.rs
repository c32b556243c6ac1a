//! Elected seats: their holders, terms and by-elections.

use super::candidacy::Service;
use super::election_turnout::CalledMeeting;
use super::recall::Mandate;
use crate::event::Event;
use crate::reuse::{ReusableBuffer, take_each};
use crate::scenario::Scenario;
use crate::world::World;
use folkmoot_base::dice::{Key, Purpose};
use folkmoot_base::units::{BodyId, PartyId, Tick};

/// One elected seat.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Office {
    pub holder: Option<PartyId>,
    /// When the current term ends; `None` before the first, and after a recall or a dissolution.
    pub term_ends: Option<Tick>,
    pub next_election: Tick,
    /// Regular meetings in a row that the holder has missed, where that can cost the seat.
    n_missed: u32,
}

/// The elected seats of every body, and what their candidates have served.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct ElectedSeats {
    /// By body; empty for bodies that are not elected.
    pub(super) offices: Vec<Vec<Office>>,
    /// By body and chair; empty for bodies with neither elections nor a term limit.
    pub(super) service: Vec<Vec<Service>>,
    /// By body; `None` before its first election.
    pub(super) mandates: Vec<Option<Mandate>>,
    /// By body and group: satisfaction with what those in office have let pass; empty for bodies without a recall.
    pub(super) approval: Vec<Vec<f64>>,
    /// By body.
    pub(super) called_meetings: Vec<Option<CalledMeeting>>,
    /// No body elects before this day.
    pub(super) earliest_election: Tick,
    /// Those who take part in the election under way.
    pub(in crate::world) voters: Vec<PartyId>,
}

impl ElectedSeats {
    /// Nobody has served; every elected body elects at the start.
    pub fn restart(&mut self, scenario: &Scenario, n_seats: impl Fn(BodyId) -> u32) {
        let n_bodies = scenario.bodies.len();
        *self = ElectedSeats {
            offices: take_each(&mut self.offices, n_bodies),
            service: take_each(&mut self.service, n_bodies),
            mandates: self.mandates.emptied(),
            approval: take_each(&mut self.approval, n_bodies),
            called_meetings: self.called_meetings.emptied(),
            earliest_election: Tick(0),
            voters: self.voters.emptied(),
        };
        self.mandates.resize(n_bodies, None);
        self.called_meetings.resize(n_bodies, None);
        for (idx, body) in scenario.bodies.iter().enumerate() {
            if body.elected.is_some() || body.term_limit().is_some() {
                self.service[idx].resize(n_seats(BodyId::at(idx)) as usize, Service::default());
            }
            let Some(elected) = &body.elected else { continue };
            self.offices[idx].resize(n_seats(BodyId::at(idx)).min(elected.seats) as usize, Office::default());
            self.approval[idx].resize(if elected.recall.is_some() { scenario.groups.len() } else { 0 }, 0.0);
        }
    }

    /// Returns those who hold a body's elected seats.
    pub fn holders(&self, body: BodyId) -> impl Iterator<Item = PartyId> + '_ {
        self.offices[body.idx()].iter().filter_map(|office| office.holder)
    }

    /// Returns those of them whose seats are not to be filled on this day.
    pub(super) fn staying(&self, body: BodyId, now: Tick) -> impl Iterator<Item = PartyId> + '_ {
        self.offices[body.idx()].iter().filter(move |office| office.next_election > now).filter_map(|office| office.holder)
    }
}

impl<'s> World<'s> {
    /// Begins the next election of the day, and returns its body; `None` when all have been held or postponed.
    pub(crate) fn begin_due_election(&mut self) -> Option<BodyId> {
        let now = self.now;
        while self.elected_seats.earliest_election <= now {
            let ElectedSeats { offices, earliest_election, .. } = &mut self.elected_seats;
            *earliest_election = offices.iter().flatten().map(|office| office.next_election).min().unwrap_or(Tick::NEVER);
            let body = BodyId::at(offices.iter().position(|offices| offices.iter().any(|office| office.next_election <= now))?);
            // Seats whose election was postponed are filled together with any other.
            let overdue = offices[body.idx()].iter_mut().filter(|office| office.term_ends.is_none_or(|end| end <= now));
            overdue.for_each(|office| office.next_election = now);
            match self.gather_voters(body) {
                Ok(()) => {
                    self.keep_holders_until(body, now);
                    return Some(body);
                }
                Err(later) => self.postpone_election(body, later),
            }
        }
        None
    }

    /// Those whose seats are to be filled today serve until this morning.
    fn keep_holders_until(&mut self, body: BodyId, morning: Tick) {
        for place in 0..self.elected_seats.offices[body.idx()].len() {
            let office = &mut self.elected_seats.offices[body.idx()][place];
            if office.next_election <= self.now {
                office.next_election = morning;
                office.holder.into_iter().for_each(|party| self.note_end_of_service(party, body, morning));
            }
        }
    }

    /// Those in office stay until a later day, unless they were recalled or have meanwhile taken an incompatible seat.
    fn postpone_election(&mut self, body: BodyId, until: Tick) {
        for place in 0..self.elected_seats.offices[body.idx()].len() {
            let Office { holder, next_election, .. } = self.elected_seats.offices[body.idx()][place];
            let Some(party) = holder.filter(|_| next_election <= self.now) else { continue };
            let is_recalled = self.is_recalled(party, body);
            if is_recalled || self.has_too_many_seats(party, body) {
                self.events.extend((!is_recalled).then_some(Event::Disqualified(party, body)));
                self.note_end_of_service(party, body, self.now);
                self.empty_office(body, place);
            }
        }
        self.keep_holders_until(body, until);
        self.update_seats(self.now);
    }

    /// Returns the body that fills today's open seats of another instead of its electors; `None` in a regular election.
    pub(in crate::world) fn co_opting_body(&self, body: BodyId) -> Option<BodyId> {
        let elected = self.scenario.bodies[body.idx()].elected.as_ref()?;
        let by = elected.co_opted_by.filter(|_| !elected.is_depleted(self.elected_seats.holders(body).count()))?;
        let is_mid_term =
            self.elected_seats.offices[body.idx()].iter().all(|office| office.term_ends.is_some_and(|end| end > self.now));
        (is_mid_term && self.seats.members(by).any(|party| self.parties.active[party.idx()])).then_some(by)
    }

    /// A seat is empty from today on.
    pub(super) fn vacate_office(&mut self, body: BodyId, place: usize) {
        self.empty_office(body, place);
        self.schedule_by_election(body);
    }

    pub(super) fn empty_office(&mut self, body: BodyId, place: usize) {
        let (office, now) = (&mut self.elected_seats.offices[body.idx()][place], self.now);
        office.n_missed = 0;
        if let Some(service) = office.holder.take().and_then(|party| self.service_mut(party, body)) {
            service.left_on = Some(now);
        }
    }

    /// Sets a date for filling the vacant seats of a body that have none, if its rules call for that.
    fn schedule_by_election(&mut self, body: BodyId) {
        let Some(elected) = &self.scenario.bodies[body.idx()].elected else { return };
        let is_for_any = elected.by_election_below.is_none() || elected.co_opted_by.is_some();
        let is_needed = is_for_any || elected.is_depleted(self.elected_seats.holders(body).count());
        let Some(delay) = elected.by_election.filter(|_| is_needed) else { return };
        for (place, office) in self.elected_seats.offices[body.idx()].iter_mut().enumerate() {
            if office.holder.is_none() && office.term_ends.is_some() && !self.appointments.is_pending(body, place) {
                office.next_election = office.next_election.min(self.now + delay);
            }
        }
    }

    /// Returns whether a party is active in a body, and holds a seat in another where that is required.
    pub(super) fn is_eligible(&self, party: PartyId, body: BodyId) -> bool {
        let among = &self.scenario.bodies[body.idx()].eligibility.among;
        !self.is_inactive(party, body) && (among.is_empty() || among.iter().any(|other| self.holds_office(party, *other)))
    }

    /// The elected seats of those who no longer hold the seat that qualified them fall vacant.
    pub(super) fn vacate_ineligible(&mut self, body: BodyId) {
        for at in 0..self.elected_seats.offices[body.idx()].len() {
            let Office { holder, next_election, .. } = self.elected_seats.offices[body.idx()][at];
            let holder = holder.filter(|party| self.parties.active[party.idx()] && next_election > self.now);
            if let Some(party) = holder.filter(|party| !self.is_eligible(*party, body)) {
                self.vacate_office(body, at);
                self.events.push(Event::Disqualified(party, body));
            }
        }
    }

    /// Returns the number of a body's seats that are filled today.
    pub(in crate::world) fn n_open_offices(&self, body: BodyId) -> u32 {
        self.elected_seats.offices[body.idx()].iter().map(|office| u32::from(office.next_election <= self.now)).sum()
    }

    /// Returns the number of a body's elected seats in which nobody can act.
    pub(in crate::world) fn n_vacant_offices(&self, body: BodyId) -> u64 {
        let holders = self.elected_seats.offices[body.idx()].iter().filter_map(|office| office.holder);
        let n_acting = holders.filter(|party| self.parties.active[party.idx()] && !self.cases.is_suspended(*party)).count();
        self.scenario.bodies[body.idx()].elected.map_or(0, |elected| u64::from(elected.seats) - n_acting as u64)
    }

    /// Returns whether a party holds a seat in a body, or would if it were not suspended.
    pub(in crate::world) fn holds_office(&self, party: PartyId, body: BodyId) -> bool {
        let rules = &self.scenario.bodies[body.idx()];
        let is_elected = self.elected_seats.offices[body.idx()].iter().any(|office| office.holder == Some(party));
        let is_chosen = rules.elected.is_none() || is_elected || rules.ex_officio.contains(&self.parties.group[party.idx()]);
        let is_member = self.parties.active[party.idx()]
            && self.is_seat_granted(party, body, self.now)
            && self.seats.seat_of(body, party).is_some();
        is_member && is_chosen && !self.removals.is_removed(party, body) && self.is_eligible(party, body)
    }

    /// The lots that break ties in today's election of a body.
    pub(in crate::world) fn election_lots(&self, body: BodyId) -> impl Fn(PartyId) -> Key + Copy + use<'s> {
        self.draw_lots(Purpose::Election, self.scenario.bodies[body.idx()].key.nth(self.now.0.into()))
    }

    /// Returns when the term ends that is won today for an open seat, which is filled in this place from 0.
    pub(super) fn end_of_next_term(&self, body: BodyId, office: &Office, place: usize) -> Tick {
        let (elected, now) = (self.scenario.bodies[body.idx()].elected.as_ref().expect("only elected bodies elect"), self.now);
        let due = match office.term_ends {
            None => now + elected.first_term(place),
            Some(end) if end > now => return end,
            // A late election does not shift the rotation.
            Some(end) if elected.staggered.is_some() && end + elected.term > now => end + elected.term,
            Some(_) => now + elected.term,
        };
        self.election_day(body, due, now)
    }

    /// The open seats go to the first candidates of a ranking whose groups have room for them.
    ///
    /// * `ranking`: the chairs of all who stood; the winners of the count, then the runners-up.
    pub(crate) fn seat_winners(&mut self, body: BodyId, ranking: &[usize]) {
        let (now, n_open) = (self.now, self.n_open_offices(body));
        let offices = &self.elected_seats.offices[body.idx()];
        let co_opted_until = self.co_opting_body(body).and(offices.iter().filter_map(|office| office.term_ends).min());
        let is_regular = offices.iter().any(|office| office.term_ends.is_none_or(|end| end <= now));
        let is_first = self.elected_seats.mandates[body.idx()].is_none();
        let needs_confirmation = self.scenario.bodies[body.idx()].confirmation.is_some() && !is_first;
        for place in 0..offices.len() {
            let Office { holder, next_election, .. } = self.elected_seats.offices[body.idx()][place];
            let stood = || ranking.iter().any(|seat| Some(self.seats.chair(body, *seat)) == holder);
            if next_election <= now && !(needs_confirmation && stood()) {
                self.events.extend(holder.filter(|_| needs_confirmation).map(|party| Event::SteppedDown(party, body)));
                self.empty_office(body, place);
            }
        }
        if needs_confirmation {
            self.list_candidates(body, ranking);
        }
        if !self.defer_premature_election(body) {
            if is_regular || !ranking.is_empty() {
                let (n_candidates, n_voters) = (ranking.len() as u32, self.elected_seats.voters.len() as u32);
                self.events.push(Event::ElectionHeld(body, n_open, n_candidates, n_voters));
                self.renew_mandate(body);
            }
            self.fill_open_offices(body, ranking, co_opted_until, needs_confirmation);
            self.schedule_by_election(body);
        }
        self.update_seats(now);
    }

    fn fill_open_offices(&mut self, body: BodyId, ranking: &[usize], co_opted_until: Option<Tick>, needs_confirmation: bool) {
        let (mut ranking, mut n_filled) = (ranking.iter(), 0);
        for place in 0..self.elected_seats.offices[body.idx()].len() {
            let before = self.elected_seats.offices[body.idx()][place];
            if before.next_election > self.now {
                continue;
            }
            let term_ends = self.end_of_next_term(body, &before, n_filled);
            let next_election = co_opted_until.unwrap_or(term_ends);
            // The rest of another's term does not count towards a term limit.
            let is_new_term = before.term_ends != Some(term_ends);
            self.elected_seats.offices[body.idx()][place] = Office { term_ends: Some(term_ends), next_election, ..before };
            n_filled += 1;
            let mut candidates = ranking.by_ref().map(|seat| self.seats.chair(body, *seat));
            if needs_confirmation {
                self.await_confirmation(body, place, is_new_term);
            } else if let Some(party) = candidates.find(|party| self.n_places_for(*party, body) > 0) {
                self.take_office(party, (body, place), is_new_term);
            }
        }
    }

    /// A party takes a seat whose term has been set.
    pub(super) fn take_office(&mut self, party: PartyId, (body, place): (BodyId, usize), is_new_term: bool) {
        let office = &mut self.elected_seats.offices[body.idx()][place];
        (office.holder, office.n_missed) = (Some(party), 0);
        let Office { term_ends, next_election, .. } = *office;
        self.note_start_of_service(party, body, term_ends.filter(|_| is_new_term));
        self.note_end_of_service(party, body, next_election);
        self.events.push(Event::Elected(party, body));
    }

    /// A body whose members or electors have not come yet holds its first election when they have. Returns whether it waits.
    fn defer_premature_election(&mut self, body: BodyId) -> bool {
        let by = self.scenario.bodies[body.idx()].elected.map_or(body, |elected| elected.by);
        let is_first = self.elected_seats.offices[body.idx()].iter().all(|office| office.term_ends.is_none());
        let is_premature = self.evolves && is_first && (self.is_deserted(body) || self.is_deserted(by));
        if is_premature {
            self.elected_seats.offices[body.idx()].iter_mut().for_each(|office| office.next_election = Tick::NEVER);
        }
        is_premature
    }

    /// Returns whether nobody is there who could hold a seat in a body today.
    fn is_deserted(&self, body: BodyId) -> bool {
        !self.seats.chairs(body).any(|party| self.parties.active[party.idx()] && self.is_seat_granted(party, body, self.now))
    }

    /// Marks the seats of a body that are held by election or ex officio; all, if it has no elections. The seat of a member who has
    /// left or been removed falls vacant.
    pub(super) fn mark_office_holders(&mut self, body: BodyId) {
        let rules = &self.scenario.bodies[body.idx()];
        // Until its first election, which is today, all members of a body count as electors of another.
        let has_begun =
            self.now.0 > 0 || self.elected_seats.offices[body.idx()].iter().any(|office| office.next_election > self.now);
        let is_elected = rules.elected.is_some() && has_begun;
        self.seats.set_all_held(body, !is_elected);
        if !is_elected {
            return;
        }
        for place in 0..self.elected_seats.offices[body.idx()].len() {
            let Some(party) = self.elected_seats.offices[body.idx()][place].holder else { continue };
            let is_member = self.parties.active[party.idx()] && rules.groups.contains(&self.parties.group[party.idx()]);
            if is_member && !self.removals.is_removed(party, body) {
                self.seats.set_held(body, party, true);
            } else {
                self.vacate_office(body, place);
            }
        }
        let ElectedSeats { offices, earliest_election, .. } = &mut self.elected_seats;
        *earliest_election = offices[body.idx()].iter().map(|office| office.next_election).fold(*earliest_election, Tick::min);
        let ex_officio = rules.ex_officio.iter().flat_map(|group| self.scenario.groups[group.idx()].parties());
        ex_officio.for_each(|p| self.seats.set_held(body, PartyId::at(p), true));
    }

    /// Notes which elected members are missing from the regular meeting under way. One who is suspended is excused.
    pub(in crate::world) fn count_absences(&mut self, body: BodyId) {
        for office in &mut self.elected_seats.offices[body.idx()] {
            let is_missing = |party: PartyId| !self.agendas.present().contains(&party) && !self.cases.is_suspended(party);
            office.n_missed = if office.holder.is_some_and(is_missing) { office.n_missed + 1 } else { 0 };
        }
    }

    /// The morning: elected members who have missed too many meetings in a row lose their seats for the rest of the term.
    pub(crate) fn vacate_absentees_seats(&mut self) {
        for (at, rules) in self.scenario.bodies.iter().enumerate() {
            let limit = rules.meets.as_ref().and_then(|meets| meets.convening.seat_lost_after);
            let (Some(limit), body) = (limit, BodyId::at(at)) else { continue };
            for place in 0..self.elected_seats.offices[at].len() {
                let office = self.elected_seats.offices[at][place];
                let Some(party) = office.holder.filter(|_| office.n_missed >= limit) else { continue };
                self.vacate_office(body, place);
                self.bar_from_standing(party, body, office.term_ends.unwrap_or_default());
                self.events.push(Event::SeatForfeited(party, body));
                self.withdraw_from_open_stages(party, |state| state.audience == Some(body));
                self.update_seats(self.now);
            }
        }
    }

    /// Members have come, or been given seats: first elections that found nobody are tried again today.
    pub(in crate::world) fn retry_first_elections(&mut self) {
        let ElectedSeats { offices, earliest_election, .. } = &mut self.elected_seats;
        for office in
            offices.iter_mut().flatten().filter(|office| office.term_ends.is_none() && office.next_election == Tick::NEVER)
        {
            (office.next_election, *earliest_election) = (self.now, self.now);
        }
    }

    /// All terms of a body end, and it is elected anew this morning.
    pub(in crate::world) fn call_election(&mut self, body: BodyId) {
        let ElectedSeats { offices, called_meetings, earliest_election, .. } = &mut self.elected_seats;
        offices[body.idx()].iter_mut().for_each(|office| (office.term_ends, office.next_election) = (None, self.now));
        called_meetings[body.idx()] = Some(CalledMeeting { on: self.now, is_reconvened: false });
        *earliest_election = self.now;
    }
}
