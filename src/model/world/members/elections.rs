//! Elected seats: their holders, terms, by-elections and recall.

use crate::event::Event;
use crate::reuse::{ReusableBuffer, take_each};
use crate::scenario::Scenario;
use crate::world::World;
use folkmoot_base::dice::{Key, Purpose};
use folkmoot_base::rules::election::{self, Election};
use folkmoot_base::units::{BodyId, PartyId, Tick};

/// One elected seat.
#[derive(Clone, Copy, Debug, Default)]
struct Office {
    holder: Option<PartyId>,
    /// When the current term ends; `None` before the first, and after a recall.
    term_ends: Option<Tick>,
    next_election: Tick,
    /// Regular meetings in a row that the holder has missed, where that can cost the seat.
    n_missed: u32,
}

/// The elected seats of every body, and what their candidates have served.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct ElectedSeats {
    /// By body; empty for bodies that are not elected.
    offices: Vec<Vec<Office>>,
    /// By body and chair.
    consecutive_terms: Vec<Vec<u32>>,
    /// By body and chair: who may not stand in the coming election.
    is_barred: Vec<Vec<bool>>,
    /// No body elects before this day.
    earliest_election: Tick,
    winning_seats: Vec<usize>,
}

impl ElectedSeats {
    /// Nobody has served; every elected body elects at the start.
    pub fn restart(&mut self, scenario: &Scenario, n_seats: impl Fn(BodyId) -> u32) {
        let n_bodies = scenario.bodies.len();
        *self = ElectedSeats {
            offices: take_each(&mut self.offices, n_bodies),
            consecutive_terms: take_each(&mut self.consecutive_terms, n_bodies),
            is_barred: take_each(&mut self.is_barred, n_bodies),
            earliest_election: Tick(0),
            winning_seats: self.winning_seats.emptied(),
        };
        for (idx, body) in scenario.bodies.iter().enumerate() {
            let Some(elected) = &body.elected else { continue };
            let n_chairs = n_seats(BodyId::at(idx));
            self.offices[idx].resize(n_chairs.min(elected.seats) as usize, Office::default());
            self.consecutive_terms[idx].resize(n_chairs as usize, 0);
            self.is_barred[idx].resize(n_chairs as usize, false);
        }
    }
}

impl Office {
    /// The seat is empty from today on.
    fn vacate(&mut self, elected: &Election, now: Tick) {
        (self.holder, self.n_missed) = (None, 0);
        self.next_election = self.next_election.min(elected.by_election.map_or(Tick::NEVER, |delay| now + delay));
    }
}

impl<'s> World<'s> {
    /// Begins the next election of the day, and returns its body; `None` when all have been held.
    pub(crate) fn begin_due_election(&mut self) -> Option<BodyId> {
        let World { elected_seats: ElectedSeats { offices, is_barred, earliest_election, .. }, seats, now, .. } = self;
        if *earliest_election > *now {
            return None;
        }
        *earliest_election = offices.iter().flatten().map(|office| office.next_election).min().unwrap_or(Tick::NEVER);
        let body = BodyId::at(offices.iter().position(|offices| offices.iter().any(|office| office.next_election <= *now))?);
        let staying = offices[body.idx()].iter().filter(|office| office.next_election > *now).filter_map(|office| office.holder);
        staying.filter_map(|party| seats.seat_of(body, party)).for_each(|seat| is_barred[body.idx()][seat as usize] = true);
        self.bar_holders_of_too_many_seats(body);
        Some(body)
    }

    /// Whoever has as many other seats as a limit allows does not stand today. A seat that is also filled today does not count.
    fn bar_holders_of_too_many_seats(&mut self, body: BodyId) {
        let World { elected_seats: ElectedSeats { offices, is_barred, .. }, seats, now, .. } = self;
        let limits = self.scenario.bodies.iter().filter_map(|rules| rules.eligibility.incompatible.as_ref());
        for limit in limits.filter(|limit| limit.with.contains(&body)) {
            let staying = limit.with.iter().flat_map(|other| &offices[other.idx()]).filter(|office| office.next_election > *now);
            let holders = staying.filter_map(|office| office.holder);
            let is_full =
                |party: &PartyId| holders.clone().filter(|holder| holder == party).count() >= limit.seats_at_most as usize;
            let full = holders.clone().filter(is_full).filter_map(|party| seats.seat_of(body, party));
            full.for_each(|seat| is_barred[body.idx()][seat as usize] = true);
        }
    }

    /// Returns the body that fills today's open seats of another instead of its electors; `None` in a regular election.
    pub(in crate::world) fn co_opting_body(&self, body: BodyId) -> Option<BodyId> {
        let by = self.scenario.bodies[body.idx()].elected?.co_opted_by?;
        let is_mid_term =
            self.elected_seats.offices[body.idx()].iter().all(|office| office.term_ends.is_some_and(|end| end > self.now));
        (is_mid_term && self.seats.members(by).any(|party| self.parties.active[party.idx()])).then_some(by)
    }

    /// Returns whether a party is active in a body, and holds a seat in another where that is required.
    pub(super) fn is_eligible(&self, party: PartyId, body: BodyId) -> bool {
        let among = &self.scenario.bodies[body.idx()].eligibility.among;
        !self.is_inactive(party, body) && (among.is_empty() || among.iter().any(|other| self.holds_office(party, *other)))
    }

    /// The elected seats of those who no longer hold the seat that qualified them fall vacant.
    pub(super) fn vacate_ineligible(&mut self, body: BodyId) {
        let Some(elected) = &self.scenario.bodies[body.idx()].elected else { return };
        for at in 0..self.elected_seats.offices[body.idx()].len() {
            let Office { holder, next_election, .. } = self.elected_seats.offices[body.idx()][at];
            let holder = holder.filter(|party| self.parties.active[party.idx()] && next_election > self.now);
            if let Some(party) = holder.filter(|party| !self.is_eligible(*party, body)) {
                self.elected_seats.offices[body.idx()][at].vacate(elected, self.now);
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

    /// Whether the party on a chair of an elected body may stand in today's election.
    pub(in crate::world) fn may_be_candidate(&self, elected: &Election, body: BodyId, seat: usize, party: PartyId) -> bool {
        let served = self.elected_seats.consecutive_terms[body.idx()][seat];
        let is_ex_officio = self.scenario.bodies[body.idx()].ex_officio.contains(&self.parties.group[party.idx()]);
        let is_barred = self.elected_seats.is_barred[body.idx()][seat] || is_ex_officio;
        let is_barred = is_barred || !self.is_eligible(party, body);
        let is_barred = is_barred || self.cases.is_suspended(party) || self.removals.is_removed(party, body);
        self.parties.active[party.idx()] && !is_barred && self.is_seat_granted(party, body, self.now) && elected.may_stand(served)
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

    /// Those with the most votes take the open seats.
    ///
    /// * `votes`: by chair of the body.
    pub(crate) fn seat_winners(&mut self, body: BodyId, votes: &[u64]) {
        let elected = self.scenario.bodies[body.idx()].elected.as_ref().expect("only elected bodies elect");
        let (lot, n_open, now) = (self.election_lots(body), self.n_open_offices(body), self.now);
        let next_regular = self.elected_seats.offices[body.idx()].iter().filter_map(|office| office.term_ends).min();
        let co_opted_until = self.co_opting_body(body).and(next_regular);
        // A body whose members or electors have not come yet holds its first election when they have.
        let is_premature = self.evolves && (self.is_deserted(body) || self.is_deserted(elected.by));
        let World {
            elected_seats: ElectedSeats { offices, consecutive_terms, is_barred, winning_seats, .. }, seats, events, ..
        } = self;
        let (offices, served) = (&mut offices[body.idx()], &mut consecutive_terms[body.idx()]);
        election::elect_with_lots(votes, |seat| lot(seats.chair(body, seat)).0, n_open, winning_seats);
        let mut is_regular = false;
        offices
            .iter_mut()
            .filter(|office| is_premature && office.term_ends.is_none())
            .for_each(|office| office.next_election = Tick::NEVER);
        for (place, office) in offices.iter_mut().filter(|office| office.next_election <= now).enumerate() {
            let winner = winning_seats.get(place).copied();
            let term_ends = match office.term_ends {
                None => now + elected.first_term(place),
                Some(ends) if ends <= now => now + elected.term,
                Some(ends) => ends,
            };
            // The rest of another's term does not count towards a term limit.
            if office.term_ends != Some(term_ends) {
                is_regular = true;
                winner.into_iter().for_each(|seat| served[seat] += 1);
            }
            let holder = winner.map(|seat| seats.chair(body, seat));
            *office =
                Office { holder, term_ends: Some(term_ends), next_election: co_opted_until.unwrap_or(term_ends), n_missed: 0 };
            match holder {
                Some(party) => events.push(Event::Elected(party, body)),
                None => office.vacate(elected, now),
            }
        }
        for (seat, served) in served.iter_mut().enumerate().filter(|(_, served)| is_regular && **served > 0) {
            if offices.iter().all(|office| office.holder != Some(seats.chair(body, seat))) {
                *served = 0;
            }
        }
        is_barred[body.idx()].fill(false);
        self.update_seats(now);
    }

    /// Returns whether nobody is there who could hold a seat in a body today.
    fn is_deserted(&self, body: BodyId) -> bool {
        !self.seats.chairs(body).any(|party| self.parties.active[party.idx()] && self.is_seat_granted(party, body, self.now))
    }

    /// Marks the seats of a body that are held by election or ex officio; all, if it has no elections. The seat of a member who has
    /// left or been removed falls vacant.
    pub(super) fn mark_office_holders(&mut self, body: BodyId) {
        let rules = &self.scenario.bodies[body.idx()];
        let World { elected_seats: ElectedSeats { offices, earliest_election, .. }, seats, parties, removals, now, .. } = self;
        // Until its first election, which is today, all members of a body count as electors of another.
        let elected =
            rules.elected.as_ref().filter(|_| now.0 > 0 || offices[body.idx()].iter().any(|office| office.next_election > *now));
        seats.set_all_held(body, elected.is_none());
        let Some(elected) = elected else { return };
        for office in &mut offices[body.idx()] {
            match office.holder {
                Some(party)
                    if parties.active[party.idx()]
                        && rules.groups.contains(&parties.group[party.idx()])
                        && !removals.is_removed(party, body) =>
                {
                    seats.set_held(body, party, true)
                }
                Some(_) => office.vacate(elected, *now),
                None => {}
            }
            *earliest_election = office.next_election.min(*earliest_election);
        }
        let ex_officio = rules.ex_officio.iter().flat_map(|group| self.scenario.groups[group.idx()].parties());
        ex_officio.for_each(|p| seats.set_held(body, PartyId::at(p), true));
    }

    /// Notes which elected members are missing from the regular meeting under way. One who is suspended is excused.
    pub(in crate::world) fn count_absences(&mut self, body: BodyId) {
        for office in &mut self.elected_seats.offices[body.idx()] {
            let is_missing = |party: PartyId| !self.agendas.present().contains(&party) && !self.cases.is_suspended(party);
            office.n_missed = if office.holder.is_some_and(is_missing) { office.n_missed + 1 } else { 0 };
        }
    }

    /// The morning: elected members who have missed too many meetings in a row lose their seats.
    pub(crate) fn vacate_absentees_seats(&mut self) {
        for (at, rules) in self.scenario.bodies.iter().enumerate() {
            let limit = rules.meets.as_ref().and_then(|meets| meets.convening.seat_lost_after);
            let (Some(limit), Some(elected), body) = (limit, &rules.elected, BodyId::at(at)) else { continue };
            for place in 0..self.elected_seats.offices[at].len() {
                let office = &mut self.elected_seats.offices[at][place];
                let Some(party) = office.holder.filter(|_| office.n_missed >= limit) else { continue };
                office.vacate(elected, self.now);
                self.events.push(Event::SeatForfeited(party, body));
                self.withdraw_from_open_stages(party, |state| state.audience == Some(body));
                self.update_seats(self.now);
            }
        }
    }

    /// Members have come, or been given seats: first elections that found nobody are tried again today.
    pub(in crate::world) fn retry_first_elections(&mut self) {
        let ElectedSeats { offices, earliest_election, .. } = &mut self.elected_seats;
        for office in offices.iter_mut().flatten().filter(|office| office.term_ends.is_none()) {
            (office.next_election, *earliest_election) = (self.now, self.now);
        }
    }

    /// A body whose electors are asked today whether they want another; `None` if this one's are not.
    pub(crate) fn due_recall_vote(&self, body: usize) -> Option<(BodyId, &'s Election)> {
        let elected = self.scenario.bodies[body].elected.as_ref()?;
        let recall = elected.recall?;
        let asks = self.now.0 > 0 && self.now.0.is_multiple_of(recall.every.0.max(1));
        asks.then(|| (BodyId::at(body), elected))
    }

    /// If as many want it as it takes, the elected members of a body go, and may not stand in the election that follows at once.
    pub(crate) fn resolve_recall_vote(&mut self, body: BodyId, elected: &Election, unhappy: u64) {
        let World { elected_seats, seats, parties, events, now, .. } = self;
        let electors = seats.members(elected.by).filter(|party| parties.active[party.idx()]).count() as u64;
        if elected.recall.is_some_and(|recall| recall.is_wanted_by(unhappy, electors)) {
            for office in &mut elected_seats.offices[body.idx()] {
                if let Some(seat) = office.holder.and_then(|party| seats.seat_of(body, party)) {
                    elected_seats.is_barred[body.idx()][seat as usize] = true;
                }
                (office.term_ends, office.next_election) = (None, *now);
            }
            elected_seats.earliest_election = *now;
            events.push(Event::Recalled(body));
        }
    }
}
