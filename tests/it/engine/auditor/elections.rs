//! Checks elections: when terms end, who may stand, term limits, and the bars that last for a term.

use super::books::Books;
use super::offices::Seat;
use super::report::{Promise, Report};
use folkmoot_base::rules::election::Election;
use folkmoot_base::units::{BodyId, PartyId, SourceId};
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::scenario::{Effect, Incompatibility, TermLimit};
use folkmoot_engine::world::Subject;
use std::collections::{BTreeMap, BTreeSet};

/// The latest run of terms for which a member was elected.
#[derive(Debug, Default)]
struct Service {
    n_terms: u32,
    ends: u32,
    /// The offices held in that run, whose terms measure a break.
    offices: BTreeSet<BodyId>,
}

/// A seat that an election has opened, and nobody has taken yet.
struct OpenSeat {
    body: BodyId,
    at: usize,
    is_new_term: bool,
    needs_confirmation: bool,
    /// Who has been put forward for it, and whether that has been confirmed.
    nominee: Option<(PartyId, bool)>,
    /// The last day on which it was opened, had a nominee, or waited for somebody to bring the
    /// motion.
    last_active: u32,
    /// Whether its nominee has failed, and the next has yet to be put forward.
    awaits_next: bool,
    /// Whether nobody may have been there last night to bring its motion.
    lacks_mover: bool,
}

/// That a by-election on this day passed over so many of the seats that it might have filled.
#[derive(Clone, Copy)]
pub struct Guess {
    poll: (BodyId, u32),
    n_passed_over: usize,
}

impl Guess {
    pub fn day(&self) -> u32 {
        self.poll.1
    }
}

#[derive(Default)]
pub struct Elections {
    /// By member, and body that declares the limit.
    service: BTreeMap<(PartyId, BodyId), Service>,
    /// Until when a member who was recalled, or lost the seat by absence, may not stand.
    barred: BTreeMap<(PartyId, BodyId), u32>,
    /// The day to which an election was last postponed.
    postponed: BTreeMap<BodyId, u32>,
    open_seats: Vec<OpenSeat>,
    has_elected: BTreeSet<BodyId>,
    /// Those whose confirmation failed today.
    refused: Vec<(PartyId, BodyId)>,
    /// Those who stepped down today.
    stepped_down: Vec<(PartyId, BodyId)>,
    guesses: Vec<Guess>,
    pub other_guesses: Vec<Guess>,
}

fn rule_of<'s>(books: &Books<'s>, body: BodyId) -> &'s Election {
    books.rules.bodies[body.idx()].elected.as_ref().expect("only elected bodies elect")
}

/// Returns the day, later than `after`, on which a term ends that is due to end on another.
fn election_day(books: &Books, body: BodyId, due: u32, after: u32) -> u32 {
    let rule = rule_of(books, body);
    rule.at.map_or(due, |_| {
        books.calendar.nearest_meeting(&books.rules.bodies[rule.by.idx()], due, after)
    })
}

/// Returns the limits towards which a member's term in an office counts, each with the body that
/// declares it.
fn term_limits(books: &Books, party: PartyId, office: BodyId) -> Vec<(BodyId, TermLimit)> {
    let rule = rule_of(books, office);
    let own =
        rule.terms.map(|terms| (office, TermLimit { terms, returns_after: rule.returns_after }));
    let eligibility = |body: BodyId| &books.rules.bodies[body.idx()].eligibility;
    let wider = books.bodies().filter(|body| eligibility(*body).among.contains(&office));
    let wider = wider.filter(|body| {
        books.rules.bodies[body.idx()].groups_in_any_version.contains(&books.group_of(party))
    });
    wider.filter_map(|body| Some((body, eligibility(body).term_limit?))).chain(own).collect()
}

impl Elections {
    pub fn guessing(guesses: &[Guess]) -> Elections {
        Elections { guesses: guesses.to_vec(), ..Elections::default() }
    }

    /// Looks at an event before it is entered in the books.
    pub fn check(&mut self, books: &mut Books, event: &Event, report: &mut Report) {
        let today = books.today;
        match *event {
            Event::Recalled(body) => {
                let until = election_day(books, body, today + rule_of(books, body).term.0, today);
                for party in books.offices.holders(body).collect::<Vec<_>>() {
                    self.barred.insert((party, body), until);
                    books.offices.vacate(party, body, today);
                    self.cut_service(books, party, body);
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
            Event::ElectionHeld(body, n_open, ..) => {
                self.open_poll(books, body, n_open as usize, report)
            }
            Event::Submitted(motion) | Event::Decided(motion, _) => {
                if let Some(Subject::Appointment(party, body)) = books.proposals[&motion].subject {
                    self.follow_motion(books, party, body, event);
                }
            }
            Event::SteppedDown(party, body) => {
                self.stepped_down.extend(books.offices.seat_of(party, body).map(|_| (party, body)));
                self.cut_service(books, party, body);
            }
            Event::Elected(party, body) => self.check_winner(books, party, body, report),
            _ => {}
        }
    }

    /// An outgoing holder who is put forward waits in the seat that the motion is for.
    fn follow_motion(&mut self, books: &mut Books, party: PartyId, body: BodyId, event: &Event) {
        let today = books.today;
        let mut seats = self.open_seats.iter_mut().filter(|seat| seat.body == body);
        let Event::Decided(_, outcome) = *event else {
            let staleness = |seat: &&mut OpenSeat| {
                if seat.awaits_next || seat.lacks_mover {
                    0
                } else {
                    (today - seat.last_active).min(2)
                }
            };
            let free = seats.filter(|seat| seat.nominee.is_none()).min_by_key(staleness);
            let Some(free) = free else { return };
            (free.nominee, free.awaits_next) = (Some((party, false)), false);
            let seats = &mut books.offices.seats[body.idx()];
            if let Some(own) = seats.iter().position(|seat| seat.holder == Some(party)) {
                seats[own].holder = seats[free.at].holder;
                seats[free.at].holder = Some(party);
            }
            return;
        };
        if let Some(seat) = seats.find(|seat| seat.nominee == Some((party, false))) {
            (seat.nominee, seat.last_active) =
                ((outcome == Outcome::Executed).then_some((party, true)), today);
            seat.awaits_next = true;
            self.refused.extend(seat.nominee.is_none().then_some((party, body)));
        }
    }

    /// A term that a recall or a dissolution cuts short ends today, as far as term limits go.
    fn cut_service(&mut self, books: &Books, party: PartyId, office: BodyId) {
        for (limited, _) in term_limits(books, party, office) {
            let others = books.rules.bodies[limited.idx()]
                .eligibility
                .among
                .iter()
                .filter(|_| limited != office);
            let ends = others
                .filter_map(|other| books.offices.seat_of(party, *other))
                .map(|seat| seat.mandate_ends);
            let end = ends.fold(books.today, u32::max);
            self.service
                .entry((party, limited))
                .and_modify(|service| service.ends = service.ends.min(end));
        }
    }

    fn open_poll(&mut self, books: &mut Books, body: BodyId, n_open: usize, report: &mut Report) {
        let rule = rule_of(books, body);
        let today = books.today;
        let seats = books.offices.seats[body.idx()].clone();
        let is_pending = |at: usize| {
            self.open_seats.iter().any(|open| {
                (open.body, open.at) == (body, at) && (open.nominee.is_some() || open.awaits_next)
            })
        };
        let turns = seats
            .iter()
            .enumerate()
            .filter_map(|(at, seat)| Some((seat.turn(rule, today)?, seat.vacant_since, at)));
        let turns = turns.filter(|(turn, _, at)| *turn == 0 || !is_pending(*at));
        let mut turns: Vec<(u32, u32, usize)> = turns.collect();
        turns.sort_unstable();
        let n_due = turns.iter().filter(|(turn, ..)| *turn == 0).count();
        let is_kept = (n_due..=turns.len()).contains(&n_open);
        if n_due < n_open && n_open < turns.len() {
            let poll = (body, today);
            let guesses = (1..turns.len() - n_due).map(|n| Guess { poll, n_passed_over: n });
            self.other_guesses.extend(guesses);
            let guess = self.guesses.iter().find(|guess| guess.poll == poll);
            turns[n_due..].rotate_left(guess.map_or(0, |guess| guess.n_passed_over));
        }
        report
            .check(Promise::TermsEnd, is_kept, || format!("{body:?} fills {n_open} of {seats:?}"));
        let mut open: Vec<usize> = turns.iter().take(n_open).map(|(.., at)| *at).collect();
        open.sort_unstable();

        let n_filled = books.offices.holders(body).count() as u64;
        let is_depleted = rule
            .by_election_below
            .is_some_and(|share| n_filled * share.den < u64::from(rule.seats) * share.num);
        let can_co_opt =
            rule.co_opted_by.is_some_and(|by| !books.sitting(by).is_empty()) && !is_depleted;
        let next_regular = seats
            .iter()
            .map(|seat| seat.term_ends.unwrap_or(0))
            .min()
            .filter(|day| can_co_opt && *day > today);
        let needs_confirmation =
            !self.has_elected.insert(body) && books.rules.bodies[body.idx()].confirmation.is_some();
        let unfilled: Vec<_> =
            self.open_seats.iter().filter(|seat| seat.body == body).map(|seat| seat.at).collect();
        self.open_seats.retain(|seat| {
            seat.body != body || seat.needs_confirmation && !open.contains(&seat.at)
        });
        for (place, at) in (0..).zip(open) {
            let is_new_term = seats[at].is_term_over(today);
            // Nobody stays on for a second term without being confirmed.
            let stays = needs_confirmation && !(is_new_term && unfilled.contains(&at));
            if let Some(party) = seats[at].holder {
                if !stays {
                    books.offices.vacate(party, body, today);
                }
                self.cut_service(books, party, body);
            }
            let holder = seats[at].holder.filter(|_| stays);
            let ends = Elections::end_of_term(books, body, &seats[at], place);
            books.offices.seats[body.idx()][at] = Seat {
                holder,
                term_ends: Some(ends),
                mandate_ends: next_regular.unwrap_or(ends),
                vacant_since: today,
            };
            self.open_seats.push(OpenSeat {
                body,
                at,
                is_new_term,
                needs_confirmation,
                nominee: None,
                last_active: today,
                awaits_next: false,
                lacks_mover: false,
            });
        }
    }

    /// Of `c` classes, the first term in place `i` has `c - i mod c` parts in `c`; a late election
    /// does not shift the rotation.
    fn end_of_term(books: &Books, body: BodyId, seat: &Seat, place: u32) -> u32 {
        let rule = rule_of(books, body);
        let today = books.today;
        let term = rule.term.0;
        let classes = rule.staggered.unwrap_or(1);
        let due = match seat.term_ends {
            None => today + (term * (classes - place % classes)).div_ceil(classes),
            Some(end) if end > today => return end,
            Some(end) if classes > 1 && end + term > today => end + term,
            Some(_) => today + term,
        };
        election_day(books, body, due, today)
    }

    fn check_winner(
        &mut self,
        books: &mut Books,
        party: PartyId,
        body: BodyId,
        report: &mut Report,
    ) {
        let detail = || format!("{party:?} is elected to {body:?}");
        let is_for_party = |seat: &OpenSeat| {
            seat.body == body
                && if seat.needs_confirmation {
                    seat.nominee == Some((party, true))
                } else {
                    seat.last_active == books.today
                }
        };
        let open =
            self.open_seats.iter().position(is_for_party).map(|at| self.open_seats.remove(at));
        if books.rules.bodies[body.idx()].confirmation.is_some() {
            report.check(Promise::Confirmed, open.is_some(), detail);
        }
        let Some(OpenSeat { at, is_new_term, needs_confirmation, .. }) = open else {
            return report.check(Promise::ElectedEligible, false, detail);
        };
        let seat = &mut books.offices.seats[body.idx()][at];
        seat.holder.take_if(|holder| *holder == party);
        let n_fellows = books
            .offices
            .holders(body)
            .filter(|other| books.group_of(*other) == books.group_of(party))
            .count();
        let mut limits =
            books.rules.bodies.iter().flat_map(|other| &other.eligibility.incompatible);
        let may_stand = books.qualifies(party, body)
            && (needs_confirmation || !books.suspended.contains(&party))
            && books.offices.seat_of(party, body).is_none()
            && rule_of(books, body).per_group_at_most.is_none_or(|most| n_fellows < most as usize)
            && limits
                .all(|limit| !limit.with.contains(&body) || has_room(books, party, body, limit));
        report.check(Promise::ElectedEligible, may_stand, detail);
        if let Some(until) = self.barred.get(&(party, body)) {
            report.check(Promise::BarredForTerm, books.today >= *until, detail);
        }
        // A holdover moves to a seat that another has just given up.
        let seats = &mut books.offices.seats[body.idx()];
        if let Some(holdover) = seats[at].holder.replace(party) {
            let free = self
                .open_seats
                .iter()
                .find(|open| open.body == body && seats[open.at].holder.is_none());
            report.check(Promise::ElectedEligible, free.is_some(), || {
                format!("{} beside {holdover:?}", detail())
            });
            free.into_iter().for_each(|open| seats[open.at].holder = Some(holdover));
        }
        // A seat of a dissolved body has no term, and is held only until the election.
        if let Some(term_ends) = seats[at].term_ends {
            self.check_term_limits(books, (party, body), term_ends, is_new_term, report);
        }
    }

    fn check_term_limits(
        &mut self,
        books: &Books,
        winner: (PartyId, BodyId),
        term_ends: u32,
        is_new_term: bool,
        report: &mut Report,
    ) {
        let (party, body) = winner;
        for (limited, limit) in term_limits(books, party, body) {
            let service = self.service.entry((party, limited)).or_default();
            let one_term_on = |held: &BodyId| {
                election_day(
                    books,
                    *held,
                    service.ends + rule_of(books, *held).term.0,
                    service.ends,
                )
            };
            let after_a_term = service.offices.iter().map(one_term_on).min().unwrap_or(0);
            let after_the_wait =
                limit.returns_after.map_or(after_a_term, |wait| service.ends + wait.0);
            if books.today >= after_the_wait
                || service.n_terms < limit.terms && books.today >= after_a_term
            {
                (service.n_terms, service.offices) = (0, BTreeSet::new());
            }
            service.offices.insert(body);
            // A term within those already counted adds nothing. Nor does the rest of a term, but it
            // is closed to those at the limit.
            if term_ends > service.ends {
                let promise = if is_new_term { Promise::TermLimit } else { Promise::BarredForTerm };
                report.check(promise, service.n_terms < limit.terms, || {
                    format!("{winner:?} is elected after {service:?}")
                });
                if is_new_term {
                    (service.n_terms, service.ends) = (service.n_terms + 1, term_ends);
                }
            }
        }
    }

    /// The evening: nobody outstays a mandate, except while an election waits for a meeting.
    pub fn end_day(&mut self, books: &Books, report: &mut Report) {
        // Whoever was confirmed and has not taken the seat can no longer serve.
        for seat in
            self.open_seats.iter_mut().filter(|seat| matches!(seat.nominee, Some((_, true))))
        {
            seat.nominee = None;
        }
        let open: Vec<_> = self.open_seats.iter().map(|seat| (seat.body, seat.at)).collect();
        for seat in self.open_seats.iter_mut().filter(|seat| seat.last_active + 1 >= books.today) {
            seat.awaits_next &= seat.last_active == books.today;
            let is_settled = |(at, _): &(usize, &Seat)| !open.contains(&(seat.body, *at));
            let settled = books.offices.seats[seat.body.idx()]
                .iter()
                .enumerate()
                .filter(is_settled)
                .filter_map(|(_, it)| it.holder);
            let motions = books.rules.bodies[seat.body.idx()].confirmation;
            seat.lacks_mover = motions
                .is_some_and(|source| has_no_mover(books, source, &settled.collect::<Vec<_>>()));
            if seat.lacks_mover {
                seat.last_active = books.today;
            }
        }
        for (party, body) in self.stepped_down.drain(..) {
            let is_nominee = self
                .open_seats
                .iter()
                .any(|seat| seat.body == body && seat.nominee == Some((party, false)));
            report.check(Promise::Confirmed, !is_nominee, || {
                format!("{party:?} leaves {body:?} while up for renewal")
            });
        }
        for (party, body) in self.refused.drain(..) {
            report.check(Promise::Confirmed, books.offices.seat_of(party, body).is_none(), || {
                format!("{party:?} stays in {body:?}")
            });
        }
        for body in books.bodies() {
            for seat in books.offices.seats[body.idx()].iter().filter(|seat| seat.holder.is_some())
            {
                let rule = rule_of(books, body);
                let meets = rule.at.and(books.rules.bodies[rule.by.idx()].meets.as_ref());
                let postponed =
                    seat.mandate_ends.max(self.postponed.get(&body).copied().unwrap_or(0));
                let last_day = meets.map_or(seat.mandate_ends, |meets| postponed + meets.every.0);
                report.check(Promise::TermsEnd, books.today != last_day, || {
                    format!("{seat:?} in {body:?}")
                });
            }
        }
    }
}

/// Returns whether all the bodies that could bring a motion were empty today, but for one who may
/// be the candidate.
fn has_no_mover(books: &Books, source: SourceId, no_candidates: &[PartyId]) -> bool {
    let source = &books.rules.sources[source.idx()];
    let deciders = books.rules.kinds[source.kind.idx()]
        .route
        .iter()
        .filter_map(|stage| stage.decider.body(source.own_body));
    deciders.chain([source.body]).all(|body| {
        books
            .rolls_since(body, books.today)
            .any(|roll| roll.len() <= 1 && !roll.iter().any(|it| no_candidates.contains(it)))
    })
}

/// A seat whose mandate ends today does not count, unless there is a cooling-off time.
fn has_room(books: &Books, party: PartyId, body: BodyId, limit: &Incompatibility) -> bool {
    let counts = |other: &&BodyId| {
        let seat = books.offices.seat_of(party, **other);
        let declares_it =
            books.rules.bodies[body.idx()].eligibility.incompatible.as_ref() == Some(limit);
        let times = [limit.cooling_off, limit.after_leaving.filter(|_| declares_it)];
        let Some(time) = times.into_iter().flatten().max_by_key(|time| time.0) else {
            return seat.is_some_and(|seat| seat.mandate_ends > books.today);
        };
        let left_on = books.offices.left_on.get(&(party, **other));
        seat.is_some()
            || left_on.is_some_and(|day| books.today < day + time.ticks(books.root.clock).0)
    };
    limit.with.iter().filter(|other| **other != body).filter(counts).count()
        < limit.seats_at_most as usize
}
