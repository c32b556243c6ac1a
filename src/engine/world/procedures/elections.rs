//! Elections, and the confirmation of those who were appointed.

use crate::event::{Event, Outcome};
use crate::world::World;
use crate::world::attention::attendance::{dated_meeting, regular_meeting};
use crate::world::attention::discussion::Floor;
use crate::world::bodies::appointments::Vacancy;
use crate::world::bodies::election_turnout::electing_meetings;
use crate::world::bodies::elections::OpenOffices;
use folkmoot_base::units::{BodyId, Ticks};

impl World<'_> {
    /// Brings a motion to confirm the next candidate for each seat that has no nominee. A seat
    /// without a candidate falls vacant. Runs at the start of the tick.
    pub(crate) fn bring_confirmation_motions(&mut self) {
        for at in 0..self.bodies.appointments.vacancies().len() {
            let Vacancy { body, place, nominee, .. } = self.bodies.appointments.vacancies()[at];
            let Some(source) =
                self.run.in_force.bodies[body.idx()].confirmation.filter(|_| nominee.is_none())
            else {
                continue;
            };
            let Some(party) = self.bodies.next_candidate(&self.run, &self.members, body, place)
            else {
                continue;
            };
            if let Some(motion) = self.submit_motion(
                source,
                self.bodies.motion_to_confirm(&self.run, &self.members, &self.attack, party, body),
            ) {
                self.bodies.nominate(at, party, motion);
            }
        }
        while self.bodies.give_up_vacancy(&self.run, &mut self.events, &self.members) {
            self.update_seats(self.run.now);
        }
    }

    /// Seats the nominees who were confirmed today. Drops each nominee who was refused or can no
    /// longer serve, voids its motion if that is open, and ends any holdover in its old seat. Runs
    /// at the end of the tick.
    pub(super) fn apply_confirmations(&mut self) {
        for at in (0..self.bodies.appointments.vacancies().len()).rev() {
            let Vacancy { body, place, nominee: Some((party, motion)), .. } =
                self.bodies.appointments.vacancies()[at]
            else {
                continue;
            };

            let can_serve = self.bodies.can_serve(&self.run, &self.members, party, body, place);
            match self.decisions.proposals.outcome()[motion.idx()] {
                None if can_serve => {}
                Some(Outcome::Executed) if can_serve => {
                    self.bodies.seat_confirmed(
                        &self.run,
                        &mut self.events,
                        &self.members,
                        party,
                        at,
                    );
                    self.update_seats(self.run.now + Ticks(1));
                }
                _ => {
                    self.void_proposals(|_, proposal| proposal == motion);
                    self.bodies.appointments.withdraw_nominee(at);
                    if let Some(own) = self.bodies.place_of(party, body) {
                        self.bodies.end_holdover(
                            &self.run,
                            &mut self.events,
                            body,
                            own,
                            self.run.now + Ticks(1),
                        );
                        self.update_seats(self.run.now + Ticks(1));
                    }
                }
            }
        }
    }

    /// Gathers the voters for the next election that is due today, and returns the body to be
    /// elected; `None` when none is left. An election that its meeting cannot hold is postponed and
    /// skipped.
    pub(crate) fn begin_due_election(&mut self) -> Option<BodyId> {
        while let Some(body) = self.bodies.next_due_election(&self.run) {
            let gathered = match electing_meetings(&self.run, body)
                .filter(|_| self.bodies.co_opting_body(&self.run, &self.members, body).is_none())
            {
                Some((electors, meets)) => {
                    let subject = regular_meeting(&self.run, electors)
                        .unwrap_or_else(|| dated_meeting(&self.run, electors));
                    self.attention.gather_attendees(
                        &self.run,
                        &self.members,
                        &self.bodies,
                        &self.decisions,
                        &self.attack,
                        electors,
                        meets,
                        subject,
                        true,
                    );
                    let World { run, members, bodies, attack, .. } = self;
                    let count = self.attention.call_roll(
                        Floor { run, members, bodies, attack },
                        electors,
                        meets,
                        &[],
                    );
                    self.bodies.gather_voters_at_meeting(
                        &self.run,
                        &mut self.events,
                        self.attention.agendas.present(),
                        count.presence,
                        body,
                        meets,
                    )
                }
                None => {
                    self.bodies.gather_voters(&self.run, &self.members, body);
                    Ok(())
                }
            };

            match gathered {
                Ok(()) => {
                    self.bodies.keep_holders_until(&self.run, body, self.run.now);
                    return Some(body);
                }
                Err(later) => {
                    self.bodies.postpone_election(&self.run, &mut self.events, body, later);
                    self.update_seats(self.run.now);
                }
            }
        }
        None
    }

    /// Gives a body's open seats to the first candidates of a ranking whose groups have room for
    /// them. Seats that need confirmation wait for a motion instead. If the election is deferred as
    /// premature, no seat is filled.
    ///
    /// * `ranking`: the seat indices of all who stood; the winners of the count, then the
    ///   runners-up.
    pub(crate) fn seat_winners(&mut self, body: BodyId, ranking: &[usize]) {
        let open = self.bodies.clear_open_offices(
            &self.run,
            &mut self.events,
            &self.members,
            body,
            ranking,
        );
        if !self.bodies.defer_premature_election(&self.run, &self.members, body) {
            if open.is_regular || !ranking.is_empty() {
                let n_candidates = ranking.len() as u32;
                let n_voters = self.bodies.elected_seats.voters().len() as u32;
                self.events.push(Event::ElectionHeld(body, open.n_open, n_candidates, n_voters));
                self.bodies.renew_mandate(&self.run, body);
            }
            self.fill_open_offices(body, ranking, open);
            self.bodies.schedule_by_election(&self.run, body);
        }
        self.update_seats(self.run.now);
        self.bodies.fill_offices_at_same_meeting(&self.run, body);
    }

    fn fill_open_offices(&mut self, body: BodyId, ranking: &[usize], open: OpenOffices) {
        let mut ranking = ranking.iter();
        let mut n_filled = 0;
        for place in 0..self.bodies.elected_seats.offices(body).len() {
            let Some(is_new_term) =
                self.bodies.set_next_term(&self.run, body, place, n_filled, open.co_opted_until)
            else {
                continue;
            };
            n_filled += 1;

            if open.needs_confirmation {
                if let Some(motion) = self.bodies.await_confirmation(
                    &self.run,
                    &mut self.events,
                    body,
                    place,
                    is_new_term,
                ) {
                    self.void_proposals(|_, proposal| proposal == motion);
                }
                continue;
            }

            let mut candidates = ranking.by_ref().map(|seat| self.bodies.seats.chair(body, *seat));
            if let Some(party) = candidates
                .find(|party| self.bodies.n_places_for(&self.run, &self.members, *party, body) > 0)
            {
                self.bodies.take_office(
                    &self.run,
                    &mut self.events,
                    party,
                    body,
                    place,
                    is_new_term,
                );
            }
        }
    }

    /// Unseats, for the rest of the term, the elected members who have missed too many meetings in
    /// a row. Runs at the start of the tick.
    pub(crate) fn vacate_absentees_seats(&mut self) {
        for (at, rules) in self.run.in_force.bodies.iter().enumerate() {
            let limit = rules.meets.as_ref().and_then(|meets| meets.convening.seat_lost_after);
            let (Some(limit), body) = (limit, BodyId::at(at)) else { continue };
            for place in 0..self.bodies.elected_seats.offices(body).len() {
                let office = self.bodies.elected_seats.offices(body)[place];
                let Some(party) = office.holder.filter(|_| office.n_missed >= limit) else {
                    continue;
                };
                self.bodies.vacate_office(&self.run, body, place);
                self.bodies.bar_from_standing(party, body, office.term_ends.unwrap_or_default());
                self.events.push(Event::SeatForfeited(party, body));
                self.attention.withdraw_this_morning(
                    &self.run,
                    &mut self.decisions,
                    &self.members,
                    party,
                    body,
                );
                self.update_seats(self.run.now);
            }
        }
    }

    /// Recalls a body's elected members, who may not stand for the next term.
    pub(crate) fn recall(&mut self, body: BodyId) {
        self.bodies.recall(&self.run, &mut self.events, body);
    }
}
