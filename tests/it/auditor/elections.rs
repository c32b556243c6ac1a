//! Checks elections: when terms end, who may stand, term limits, and the bars that last for a term.

use super::books::Books;
use super::offices::Seat;
use super::report::{Promise, Report};
use folkmoot::event::Event;
use folkmoot::rules::election::Election;
use folkmoot::scenario::{Effect, Incompatibility, TermLimit};
use folkmoot::units::{BodyId, PartyId};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The latest run of terms for which a member was elected.
#[derive(Debug, Default)]
struct Service {
    n_terms: u32,
    ends: u32,
    /// The offices held in that run, whose terms measure a break.
    offices: BTreeSet<BodyId>,
}

#[derive(Default)]
pub struct Elections {
    /// By member, and body that declares the limit.
    service: BTreeMap<(PartyId, BodyId), Service>,
    /// Until when a member who was recalled, or lost the seat by absence, may not stand.
    barred: BTreeMap<(PartyId, BodyId), u32>,
    /// The day to which an election was last postponed.
    postponed: BTreeMap<BodyId, u32>,
    /// The seats that the election under way has yet to fill, and whether a new term begins in each.
    open_seats: VecDeque<(usize, bool)>,
}

fn rule_of<'s>(books: &Books<'s>, body: BodyId) -> &'s Election {
    books.rules.bodies[body.idx()].elected.as_ref().expect("only elected bodies elect")
}

/// Returns the day, later than `after`, on which a term ends that is due to end on another.
fn election_day(books: &Books, body: BodyId, due: u32, after: u32) -> u32 {
    let rule = rule_of(books, body);
    rule.at.map_or(due, |_| books.calendar.nearest_meeting(&books.rules.bodies[rule.by.idx()], due, after))
}

/// Returns the limits towards which a term in an office counts, each with the body that declares it.
fn term_limits(books: &Books, office: BodyId) -> Vec<(BodyId, TermLimit)> {
    let rule = rule_of(books, office);
    let own = rule.terms.map(|terms| (office, TermLimit { terms, returns_after: rule.returns_after }));
    let eligibility = |body: BodyId| &books.rules.bodies[body.idx()].eligibility;
    let wider = books.bodies().filter(|body| eligibility(*body).among.contains(&office));
    wider.filter_map(|body| Some((body, eligibility(body).term_limit?))).chain(own).collect()
}

impl Elections {
    /// Looks at an event before it is entered in the books.
    pub fn check(&mut self, books: &mut Books, event: &Event, report: &mut Report) {
        let today = books.today;
        match *event {
            Event::Recalled(body) => {
                let until = election_day(books, body, today + rule_of(books, body).term.0, today);
                for party in Vec::from_iter(books.offices.holders(body)) {
                    self.barred.insert((party, body), until);
                    self.end_mandate(books, party, body);
                }
                books.offices.dissolve(body, today);
            }
            Event::ChangeBegan(change) => {
                for effect in &books.root.changes[change.idx()].effects {
                    if let Effect::Election(body) = effect {
                        books.offices.dissolve(*body, today);
                    }
                }
            }
            Event::SeatForfeited(party, body) => {
                let term_ends = books.offices.seat_of(party, body).and_then(|seat| seat.term_ends);
                self.barred.insert((party, body), term_ends.unwrap_or(today));
            }
            Event::ElectionPostponed(body, _, until) => _ = self.postponed.insert(body, until),
            Event::ElectionHeld(body, n_open, ..) => self.open_poll(books, body, n_open as usize, report),
            Event::Elected(party, body) => self.check_winner(books, party, body, report),
            _ => {}
        }
    }

    /// A term that a recall or a dissolution cuts short ends today, as far as term limits go.
    fn end_mandate(&mut self, books: &mut Books, party: PartyId, office: BodyId) {
        books.offices.vacate(party, office, books.today);
        for (limited, _) in term_limits(books, office) {
            let others = books.rules.bodies[limited.idx()].eligibility.among.iter().filter(|_| limited != office);
            let ends = others.filter_map(|other| books.offices.seat_of(party, *other)).map(|seat| seat.mandate_ends);
            let end = ends.fold(books.today, u32::max);
            self.service.entry((party, limited)).and_modify(|service| service.ends = service.ends.min(end));
        }
    }

    fn open_poll(&mut self, books: &mut Books, body: BodyId, n_open: usize, report: &mut Report) {
        let (rule, today, seats) = (rule_of(books, body), books.today, books.offices.seats[body.idx()].clone());
        let turns = seats.iter().enumerate().filter_map(|(at, seat)| Some((seat.turn(rule, today)?, seat.vacant_since, at)));
        let mut turns: Vec<(u32, u32, usize)> = turns.collect();
        turns.sort_unstable();
        let is_kept = (turns.iter().filter(|(turn, ..)| *turn == 0).count()..=turns.len()).contains(&n_open);
        report.check(Promise::TermsEnd, is_kept, || format!("{body:?} fills {n_open} of {seats:?}"));
        let mut open: Vec<usize> = turns.iter().take(n_open).map(|(.., at)| *at).collect();
        open.sort_unstable();

        let n_filled = books.offices.holders(body).count() as u64;
        let is_depleted = rule.by_election_below.is_some_and(|share| n_filled * share.den < u64::from(rule.seats) * share.num);
        let can_co_opt = rule.co_opted_by.is_some_and(|by| !books.sitting(by).is_empty()) && !is_depleted;
        let next_regular = seats.iter().map(|seat| seat.term_ends.unwrap_or(0)).min().filter(|day| can_co_opt && *day > today);
        self.open_seats.clear();
        for (place, at) in (0..).zip(open) {
            seats[at].holder.into_iter().for_each(|party| self.end_mandate(books, party, body));
            let ends = Elections::end_of_term(books, body, &seats[at], place);
            books.offices.seats[body.idx()][at] =
                Seat { holder: None, term_ends: Some(ends), mandate_ends: next_regular.unwrap_or(ends), vacant_since: today };
            self.open_seats.push_back((at, seats[at].is_term_over(today)));
        }
    }

    /// Of `c` classes, the first term in place `i` has `c - i mod c` parts in `c`; a late election does not shift the rotation.
    fn end_of_term(books: &Books, body: BodyId, seat: &Seat, place: u32) -> u32 {
        let (rule, today) = (rule_of(books, body), books.today);
        let (term, classes) = (rule.term.0, rule.staggered.unwrap_or(1));
        let due = match seat.term_ends {
            None => today + (term * (classes - place % classes)).div_ceil(classes),
            Some(end) if end > today => return end,
            Some(end) if classes > 1 && end + term > today => end + term,
            Some(_) => today + term,
        };
        election_day(books, body, due, today)
    }

    fn check_winner(&mut self, books: &mut Books, party: PartyId, body: BodyId, report: &mut Report) {
        let detail = || format!("{party:?} is elected to {body:?}");
        let n_fellows = books.offices.holders(body).filter(|other| books.group_of(*other) == books.group_of(party)).count();
        let mut limits = books.rules.bodies.iter().flat_map(|other| &other.eligibility.incompatible);
        let may_stand = books.qualifies(party, body)
            && !books.suspended.contains(&party)
            && books.offices.seat_of(party, body).is_none()
            && rule_of(books, body).per_group_at_most.is_none_or(|most| n_fellows < most as usize)
            && limits.all(|limit| !limit.with.contains(&body) || has_room(books, party, body, limit));
        report.check(Promise::ElectedEligible, may_stand && !self.open_seats.is_empty(), detail);
        if let Some(until) = self.barred.get(&(party, body)) {
            report.check(Promise::BarredForTerm, books.today >= *until, detail);
        }
        let Some((at, is_new_term)) = self.open_seats.pop_front() else { return };
        let seat = &mut books.offices.seats[body.idx()][at];
        seat.holder = Some(party);
        let term_ends = seat.term_ends.expect("an open seat has a term");
        for (limited, limit) in term_limits(books, body) {
            let service = self.service.entry((party, limited)).or_default();
            let one_term_on =
                |held: &BodyId| election_day(books, *held, service.ends + rule_of(books, *held).term.0, service.ends);
            let after_a_term = service.offices.iter().map(one_term_on).min().unwrap_or(0);
            let after_the_wait = limit.returns_after.map_or(after_a_term, |wait| service.ends + wait.0);
            if books.today >= after_the_wait || service.n_terms < limit.terms && books.today >= after_a_term {
                (service.n_terms, service.offices) = (0, BTreeSet::new());
            }
            service.offices.insert(body);
            // A term within those already counted adds nothing. Nor does the rest of a term, but it is closed to those at the limit.
            if term_ends > service.ends {
                let promise = if is_new_term { Promise::TermLimit } else { Promise::BarredForTerm };
                report.check(promise, service.n_terms < limit.terms, || format!("{} after {service:?}", detail()));
                if is_new_term {
                    (service.n_terms, service.ends) = (service.n_terms + 1, term_ends);
                }
            }
        }
    }

    /// The evening: nobody outstays a mandate, except while an election waits for a meeting.
    pub fn end_day(&self, books: &Books, report: &mut Report) {
        for body in books.bodies() {
            for seat in books.offices.seats[body.idx()].iter().filter(|seat| seat.holder.is_some()) {
                let rule = rule_of(books, body);
                let meets = rule.at.and(books.rules.bodies[rule.by.idx()].meets.as_ref());
                let postponed = seat.mandate_ends.max(self.postponed.get(&body).copied().unwrap_or(0));
                let last_day = meets.map_or(seat.mandate_ends, |meets| postponed + meets.every.0);
                report.check(Promise::TermsEnd, books.today != last_day, || format!("{seat:?} in {body:?}"));
            }
        }
    }
}

/// A seat whose mandate ends today does not count, unless there is a cooling-off time.
fn has_room(books: &Books, party: PartyId, body: BodyId, limit: &Incompatibility) -> bool {
    let counts = |other: &&BodyId| {
        let seat = books.offices.seat_of(party, **other);
        let Some(time) = limit.cooling_off else { return seat.is_some_and(|seat| seat.mandate_ends > books.today) };
        let left_on = books.offices.left_on.get(&(party, **other));
        seat.is_some() || left_on.is_some_and(|day| books.today < day + time.ticks(books.root.clock).0)
    };
    limit.with.iter().filter(|other| **other != body).filter(counts).count() < limit.seats_at_most as usize
}
