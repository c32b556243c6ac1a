//! Appointments that another body confirms: a winner takes the seat when a motion passes, and
//! otherwise the runner-up is put forward.

use crate::event::Event;
use crate::reuse::reusable;
use crate::world::decisions::motions::{Motion, Stance};
use crate::world::{Attack, Bodies, Members, Run, Subject};
use folkmoot_base::units::{BodyId, PartyId, ProposalId, Tick, Ticks};

/// The merit of confirming a candidate whom nobody distrusts. A fully distrusted candidate has the
/// negative of this merit. The value is assumed.
const TRUSTED_CANDIDATE_MERIT: f64 = 2.0;

/// A seat that waits for a confirmed candidate.
#[derive(Clone, Copy)]
pub(in crate::world) struct Vacancy {
    pub body: BodyId,
    pub place: usize,
    /// Whether the candidate gets a term of its own, and not the rest of another's.
    is_new_term: bool,
    /// The nominated candidate, with the motion that would confirm the candidate; `None` while
    /// nobody is nominated.
    pub nominee: Option<(PartyId, ProposalId)>,
}

/// The seats that await a confirmation, and the candidates not yet nominated, in the order of their
/// votes.
#[derive(Default)]
pub(in crate::world) struct Appointments {
    vacancies: Vec<Vacancy>,
    candidates: Vec<(BodyId, PartyId)>,
}

reusable!(Appointments: vacancies, candidates);

impl Appointments {
    pub(crate) fn has_pending(&self) -> bool {
        !self.vacancies.is_empty()
    }

    pub(super) fn is_pending(&self, body: BodyId, place: usize) -> bool {
        self.vacancies.iter().any(|vacancy| (vacancy.body, vacancy.place) == (body, place))
    }

    /// Returns the seats that wait for a confirmed candidate.
    pub(crate) fn vacancies(&self) -> &[Vacancy] {
        &self.vacancies
    }

    /// Withdraws the failed nominee for the vacancy `at`, so that the next candidate can be
    /// nominated.
    pub(crate) fn withdraw_nominee(&mut self, at: usize) {
        self.vacancies[at].nominee = None;
    }
}

impl Bodies {
    /// Replaces a body's list of candidates with an election's `ranking` of seat numbers.
    pub(super) fn list_candidates(&mut self, body: BodyId, ranking: &[usize]) {
        self.appointments.candidates.retain(|(of, _)| *of != body);
        self.appointments
            .candidates
            .extend(ranking.iter().map(|seat| (body, self.seats.chair(body, *seat))));
    }

    /// Marks an office as waiting for a confirmed candidate. If the office was already waiting and
    /// a new term begins, its outgoing holder steps down. Returns the confirmation motion, if any,
    /// that is still open for the office from an earlier election.
    pub(crate) fn await_confirmation(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        body: BodyId,
        place: usize,
        is_new_term: bool,
    ) -> Option<ProposalId> {
        let earlier = self
            .appointments
            .vacancies
            .iter()
            .position(|vacancy| (vacancy.body, vacancy.place) == (body, place));
        if earlier.is_some() && is_new_term {
            // Nobody stays on for a second term without being confirmed.
            self.end_holdover(run, events, body, place, run.now);
        }
        let nominee = earlier.and_then(|at| self.appointments.vacancies.remove(at).nominee);
        self.appointments.vacancies.push(Vacancy { body, place, is_new_term, nominee: None });
        nominee.map(|(_, motion)| motion)
    }

    /// Vacates the first waiting office for which no candidate is left. Returns whether there was
    /// such an office.
    pub(crate) fn give_up_vacancy(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &Members,
    ) -> bool {
        let is_hopeless = |vacancy: &Vacancy| {
            vacancy.nominee.is_none()
                && self.next_candidate(run, members, vacancy.body, vacancy.place).is_none()
        };
        let Some(at) = self.appointments.vacancies.iter().position(is_hopeless) else {
            return false;
        };
        let Vacancy { body, place, .. } = self.appointments.vacancies.remove(at);
        self.end_holdover(run, events, body, place, run.now);
        self.vacate_office(run, body, place);
        true
    }

    /// Records `party` as the nominee for the vacancy `at`, to be confirmed by `motion`.
    pub(crate) fn nominate(&mut self, at: usize, party: PartyId, motion: ProposalId) {
        let Vacancy { body, place, .. } = self.appointments.vacancies[at];
        self.appointments.candidates.retain(|candidate| *candidate != (body, party));
        self.appointments.vacancies[at].nominee = Some((party, motion));
        // An outgoing holder waits in the seat that the motion is for, so that no other candidate
        // displaces it.
        self.place_of(party, body).into_iter().for_each(|own| self.swap_holders(body, place, own));
    }

    /// Seats a confirmed candidate in the vacancy `at` from the next tick on. Unless the candidate
    /// is already in office, an outgoing holder steps down.
    pub(crate) fn seat_confirmed(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &Members,
        party: PartyId,
        at: usize,
    ) {
        let Vacancy { body, place, is_new_term, .. } = self.appointments.vacancies.remove(at);
        let tomorrow = run.now + Ticks(1);
        if self.place_of(party, body).is_none() {
            self.fellow_in_the_way(run, members, party, body, place)
                .into_iter()
                .for_each(|other| self.swap_holders(body, place, other));
            self.end_holdover(run, events, body, place, tomorrow);
        }
        self.take_office(run, events, party, body, place, is_new_term);
    }

    /// Returns the office of an outgoing holder from `party`'s group who must step down for it,
    /// because the group is at its cap on seats; `None` if nobody must.
    fn fellow_in_the_way(
        &self,
        run: &Run,
        members: &Members,
        party: PartyId,
        body: BodyId,
        place: usize,
    ) -> Option<usize> {
        let holder = |at: usize| self.elected_seats.offices[body.idx()][at].holder;
        let is_fellow = |at: &usize| {
            holder(*at).is_some_and(|it| {
                members.table.group()[it.idx()] == members.table.group()[party.idx()]
            })
        };

        let outgoing = self
            .appointments
            .vacancies
            .iter()
            .filter(|it| it.body == body && it.nominee.map(|it| it.0) != holder(it.place));
        outgoing
            .map(|vacancy| vacancy.place)
            .chain([place])
            .find(is_fellow)
            .filter(|_| self.n_places_for(run, members, party, body) == 0)
    }

    /// Removes the outgoing holder, if any, who stayed in an office while it awaited a confirmed
    /// candidate.
    pub(crate) fn end_holdover(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        body: BodyId,
        place: usize,
        morning: Tick,
    ) {
        if let Some(party) = self.elected_seats.offices[body.idx()][place].holder {
            self.note_end_of_service(run, party, body, morning);
            self.empty_office(run, body, place);
            events.push(Event::SteppedDown(party, body));
        }
    }

    pub(crate) fn place_of(&self, party: PartyId, body: BodyId) -> Option<usize> {
        self.elected_seats.offices[body.idx()]
            .iter()
            .position(|office| office.holder == Some(party))
    }

    fn swap_holders(&mut self, body: BodyId, one: usize, other: usize) {
        let offices = &mut self.elected_seats.offices[body.idx()];
        (offices[one].holder, offices[other].holder) = (offices[other].holder, offices[one].holder);
    }

    /// Returns whether a candidate can still take an office. The candidate may have lost or won
    /// another seat since the election.
    pub(crate) fn can_serve(
        &self,
        run: &Run,
        members: &Members,
        party: PartyId,
        body: BodyId,
        place: usize,
    ) -> bool {
        let term_ends = self.elected_seats.offices[body.idx()][place].term_ends;
        let is_barred = self.is_kept_out(run, members, party, body)
            || self.would_exceed_term_limit(run, party, body, term_ends.into_iter());
        members.table.active()[party.idx()]
            && members.is_seat_granted(run, party, body, run.now)
            && self.is_eligible(run, members, party, body)
            && !is_barred
    }

    /// Returns the highest-ranked candidate who can serve in the office `place`, is neither
    /// confirmed in another office of the body nor nominated, and whose group is below its cap on
    /// seats, nominees included.
    pub(crate) fn next_candidate(
        &self,
        run: &Run,
        members: &Members,
        body: BodyId,
        place: usize,
    ) -> Option<PartyId> {
        let cap =
            run.in_force.bodies[body.idx()].elected.and_then(|elected| elected.per_group_at_most);

        let offices = self.elected_seats.offices[body.idx()].iter().enumerate();
        let seated = offices
            .filter(|(place, _)| !self.appointments.is_pending(body, *place))
            .filter_map(|(_, office)| office.holder);
        let nominees = self
            .appointments
            .vacancies
            .iter()
            .filter(|it| it.body == body)
            .filter_map(|it| Some(it.nominee?.0));
        let taken = seated.chain(nominees);

        let has_room = |party: PartyId| {
            let fellows = taken.clone().filter(|other| {
                members.table.group()[other.idx()] == members.table.group()[party.idx()]
            });
            taken.clone().all(|other| other != party)
                && cap.is_none_or(|cap| fellows.count() < cap as usize)
        };

        let candidates = self.appointments.candidates.iter().filter(|(of, _)| *of == body);
        candidates
            .map(|(_, party)| *party)
            .find(|party| self.can_serve(run, members, *party, body, place) && has_room(*party))
    }

    /// Builds the motion to confirm `party` in `body`.
    ///
    /// Members know as much about the candidate as electors do. Insiders support an insider, and
    /// oppose other candidates while an insider is still in line.
    pub(crate) fn motion_to_confirm(
        &self,
        run: &Run,
        members: &Members,
        attack: &Attack,
        party: PartyId,
        body: BodyId,
    ) -> Motion {
        let merit = TRUSTED_CANDIDATE_MERIT * (1.0 - 2.0 * attack.distrust_of(run, members, party));
        let is_insider = |(of, candidate): &(BodyId, PartyId)| {
            *of == body && members.table.bought()[candidate.idx()]
        };
        let insiders = if members.table.bought()[party.idx()] {
            Stance::Support
        } else if self.appointments.candidates.iter().any(is_insider) {
            Stance::Oppose
        } else {
            Stance::Judge
        };
        Motion { subject: Subject::Appointment(party, body), merit, prior: merit, insiders }
    }
}
