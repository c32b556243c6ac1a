//! Appointments that another body confirms: a winner takes the seat when a motion passes, and otherwise the runner-up is put forward.

use crate::event::{Event, Outcome};
use crate::reuse::reusable;
use crate::world::decisions::motions::{Motion, Stance, Subject};
use crate::world::{View, World};
use folkmoot_base::units::{BodyId, PartyId, ProposalId, Tick, Ticks};

/// Merit of confirming a candidate whom nobody distrusts; that of a fully distrusted one is its negative. Assumed.
const TRUSTED_CANDIDATE_MERIT: f64 = 2.0;

/// A seat that waits for a confirmed candidate.
#[derive(Clone, Copy)]
struct Vacancy {
    body: BodyId,
    place: usize,
    /// Whether the candidate gets a term of its own, and not the rest of another's.
    is_new_term: bool,
    /// The candidate who has been put forward, with the motion.
    nominee: Option<(PartyId, ProposalId)>,
}

/// The seats that wait, and the candidates who have not been put forward yet, in the order of their votes.
#[derive(Default)]
pub(in crate::world) struct Appointments {
    vacancies: Vec<Vacancy>,
    candidates: Vec<(BodyId, PartyId)>,
}

reusable!(Appointments: vacancies, candidates);

impl Appointments {
    pub fn has_pending(&self) -> bool {
        !self.vacancies.is_empty()
    }

    pub(super) fn is_pending(&self, body: BodyId, place: usize) -> bool {
        self.vacancies.iter().any(|vacancy| (vacancy.body, vacancy.place) == (body, place))
    }
}

impl World<'_> {
    /// An election has ranked these chairs. Whatever is left of the last ranking is forgotten.
    pub(super) fn list_candidates(&mut self, body: BodyId, ranking: &[usize]) {
        self.appointments.candidates.retain(|(of, _)| *of != body);
        self.appointments.candidates.extend(ranking.iter().map(|seat| (body, self.seats.chair(body, *seat))));
    }

    /// A seat is filled once a candidate is confirmed. A motion that is still open for it from an earlier election is void.
    pub(super) fn await_confirmation(&mut self, body: BodyId, place: usize, is_new_term: bool) {
        let earlier = self.appointments.vacancies.iter().position(|vacancy| (vacancy.body, vacancy.place) == (body, place));
        if earlier.is_some() && is_new_term {
            // Nobody stays on for a second term without being confirmed.
            self.end_holdover(body, place, self.now);
        }
        if let Some((_, motion)) = earlier.and_then(|at| self.appointments.vacancies.remove(at).nominee) {
            self.void_proposals(|_, proposal| proposal == motion);
        }
        self.appointments.vacancies.push(Vacancy { body, place, is_new_term, nominee: None });
    }

    /// The morning: puts the next candidate forward for each seat that has none. Without one, the seat falls vacant.
    pub(crate) fn bring_confirmation_motions(&mut self) {
        for at in 0..self.appointments.vacancies.len() {
            let Vacancy { body, place, nominee, .. } = self.appointments.vacancies[at];
            let Some(source) = self.scenario.bodies[body.idx()].confirmation.filter(|_| nominee.is_none()) else { continue };
            let Some(party) = self.next_candidate(body, place) else { continue };
            if let Some(motion) = self.submit_motion(source, self.motion_to_confirm(party, body)) {
                self.appointments.candidates.retain(|candidate| *candidate != (body, party));
                self.appointments.vacancies[at].nominee = Some((party, motion));
                // An outgoing holder waits in the seat that the motion is for, so that no other candidate displaces it.
                self.place_of(party, body).into_iter().for_each(|own| self.swap_holders(body, place, own));
            }
        }
        let is_hopeless = |world: &Self, vacancy: &Vacancy| {
            vacancy.nominee.is_none() && world.next_candidate(vacancy.body, vacancy.place).is_none()
        };
        while let Some(at) = self.appointments.vacancies.iter().position(|vacancy| is_hopeless(self, vacancy)) {
            let Vacancy { body, place, .. } = self.appointments.vacancies.remove(at);
            self.end_holdover(body, place, self.now);
            self.vacate_office(body, place);
            self.update_seats(self.now);
        }
    }

    /// The evening: those who were confirmed today take their seats. A motion for one who can no longer serve is void.
    pub(super) fn apply_confirmations(&mut self) {
        for at in (0..self.appointments.vacancies.len()).rev() {
            let Vacancy { body, place, is_new_term, nominee: Some((party, motion)) } = self.appointments.vacancies[at] else {
                continue;
            };
            let can_serve = self.can_serve(party, body, place);
            match self.proposals.outcome[motion.idx()] {
                None if can_serve => {}
                Some(Outcome::Executed) if can_serve => {
                    self.appointments.vacancies.remove(at);
                    self.seat_confirmed(party, (body, place), is_new_term);
                }
                _ => {
                    self.void_proposals(|_, proposal| proposal == motion);
                    self.appointments.vacancies[at].nominee = None;
                    if let Some(own) = self.place_of(party, body) {
                        self.end_holdover(body, own, self.now + Ticks(1));
                        self.update_seats(self.now + Ticks(1));
                    }
                }
            }
        }
    }

    fn seat_confirmed(&mut self, party: PartyId, (body, place): (BodyId, usize), is_new_term: bool) {
        let tomorrow = self.now + Ticks(1);
        if self.place_of(party, body).is_none() {
            self.fellow_in_the_way(party, body, place).into_iter().for_each(|other| self.swap_holders(body, place, other));
            self.end_holdover(body, place, tomorrow);
        }
        self.take_office(party, (body, place), is_new_term);
        self.update_seats(tomorrow);
    }

    /// Returns the seat of an outgoing holder who must make way for a party, because their group has all the seats that it may have.
    fn fellow_in_the_way(&self, party: PartyId, body: BodyId, place: usize) -> Option<usize> {
        let holder = |at: usize| self.elected_seats.offices[body.idx()][at].holder;
        let is_fellow =
            |at: &usize| holder(*at).is_some_and(|it| self.parties.group[it.idx()] == self.parties.group[party.idx()]);
        let outgoing =
            self.appointments.vacancies.iter().filter(|it| it.body == body && it.nominee.map(|it| it.0) != holder(it.place));
        outgoing.map(|vacancy| vacancy.place).chain([place]).find(is_fellow).filter(|_| self.n_places_for(party, body) == 0)
    }

    /// Whoever stayed in a seat while it waited for a confirmed candidate leaves it.
    fn end_holdover(&mut self, body: BodyId, place: usize, morning: Tick) {
        if let Some(party) = self.elected_seats.offices[body.idx()][place].holder {
            self.note_end_of_service(party, body, morning);
            self.empty_office(body, place);
            self.events.push(Event::SteppedDown(party, body));
        }
    }

    fn place_of(&self, party: PartyId, body: BodyId) -> Option<usize> {
        self.elected_seats.offices[body.idx()].iter().position(|office| office.holder == Some(party))
    }

    fn swap_holders(&mut self, body: BodyId, one: usize, other: usize) {
        let offices = &mut self.elected_seats.offices[body.idx()];
        (offices[one].holder, offices[other].holder) = (offices[other].holder, offices[one].holder);
    }

    /// Returns whether a candidate who stood can still take a seat. It may have lost or won another since.
    fn can_serve(&self, party: PartyId, body: BodyId, place: usize) -> bool {
        let term_ends = self.elected_seats.offices[body.idx()][place].term_ends;
        let is_barred = self.is_kept_out(party, body) || self.would_exceed_term_limit(party, body, term_ends.into_iter());
        self.parties.active[party.idx()]
            && self.is_seat_granted(party, body, self.now)
            && self.is_eligible(party, body)
            && !is_barred
    }

    /// Returns the first candidate who can serve, and whose group has room beside those in office and those put forward.
    fn next_candidate(&self, body: BodyId, place: usize) -> Option<PartyId> {
        let cap = self.scenario.bodies[body.idx()].elected.and_then(|elected| elected.per_group_at_most);
        let offices = self.elected_seats.offices[body.idx()].iter().enumerate();
        let seated =
            offices.filter(|(place, _)| !self.appointments.is_pending(body, *place)).filter_map(|(_, office)| office.holder);
        let nominees = self.appointments.vacancies.iter().filter(|it| it.body == body).filter_map(|it| Some(it.nominee?.0));
        let taken = seated.chain(nominees);
        let has_room = |party: PartyId| {
            let fellows = taken.clone().filter(|other| self.parties.group[other.idx()] == self.parties.group[party.idx()]);
            taken.clone().all(|other| other != party) && cap.is_none_or(|cap| fellows.count() < cap as usize)
        };
        let candidates = self.appointments.candidates.iter().filter(|(of, _)| *of == body);
        candidates.map(|(_, party)| *party).find(|party| self.can_serve(*party, body, place) && has_room(*party))
    }

    /// Members know of a candidate what electors do. Insiders support an insider, and oppose others while one is still in line.
    fn motion_to_confirm(&self, party: PartyId, body: BodyId) -> Motion {
        let merit = TRUSTED_CANDIDATE_MERIT * (1.0 - 2.0 * View::new(self).distrust_of(party));
        let is_insider = |(of, candidate): &(BodyId, PartyId)| *of == body && self.parties.bought[candidate.idx()];
        let insiders = match self.parties.bought[party.idx()] {
            true => Stance::Support,
            false if self.appointments.candidates.iter().any(is_insider) => Stance::Oppose,
            false => Stance::Judge,
        };
        Motion { subject: Subject::Appointment(party, body), merit, prior: merit, insiders }
    }
}
