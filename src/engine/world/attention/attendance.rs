//! Who comes to a meeting, and what those read who do not.

use super::reading::JudgementContext;
use crate::event::Event;
use crate::reuse::ReusableBuffer;
use crate::scenario::{Meetings, Schedule};
use crate::world::{Attack, Attention, Bodies, Decisions, Members, Run, Slot};
use folkmoot_base::random::{Key, Purpose};
use folkmoot_base::units::{BodyId, PartyId, Ticks};

/// The offset that is added to the tick to number a non-periodic meeting in the key of its random
/// numbers.
const FIRST_DATED_MEETING: u64 = 1 << 32;

impl Attention {
    /// Returns the proposals that wait for a meeting of a body, themselves or with an objection.
    pub(crate) fn business_of<'a>(
        &'a self,
        decisions: &'a Decisions,
        body: BodyId,
    ) -> impl Iterator<Item = Slot> + 'a {
        self.agendas.bodies[body.idx()]
            .items
            .iter()
            .copied()
            .chain(decisions.objections.waiting_for(body))
    }

    /// Takes the members who boycott a meeting of `body` off the roster of attendees, and emits an
    /// event for each. `absentees` must be sorted.
    pub(crate) fn leave_out_absentees(
        &mut self,
        events: &mut Vec<Event>,
        body: BodyId,
        absentees: &[(BodyId, PartyId)],
    ) {
        let absent = self
            .agendas
            .roster
            .extract_if(.., |party| absentees.binary_search(&(body, *party)).is_ok());
        events.extend(absent.map(|party| Event::StayedAway(party, body)));
    }

    /// Returns whether a party comes to today's meeting of a body in any case, because it is paid
    /// for an item of business.
    pub(crate) fn is_paid_to_attend(
        &self,
        run: &Run,
        members: &Members,
        decisions: &Decisions,
        attack: &Attack,
        party: PartyId,
        body: BodyId,
    ) -> bool {
        let mut business = self.business_of(decisions, body);
        run.in_force.organisation.adversary.is_some()
            && business.any(|slot| attack.is_paid_for(members, decisions, party, slot))
    }

    /// Draws who attends a meeting of a body, into the roster.
    ///
    /// * `is_for_election`: whether the meeting holds an election, which no insider misses.
    #[expect(clippy::too_many_arguments, reason = "the signature lists what it can change")]
    pub(crate) fn gather_attendees(
        &mut self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        decisions: &Decisions,
        attack: &Attack,
        id: BodyId,
        meets: &Meetings,
        subject: Key,
        is_for_election: bool,
    ) {
        let mut roster = self.agendas.roster.emptied();
        let roles = attack.role_holders(run, members, id);

        for seat_run in bodies.seats.runs(id) {
            let attendance = run.in_force.groups[seat_run.group]
                .attendance(&run.in_force.bodies[id.idx()], meets)
                .value();
            let mut stream = run.rng.stream(
                Purpose::Attendance,
                subject,
                run.in_force.groups[seat_run.group].key,
                0,
            );

            for party in seat_run.held(bodies.seats.vacancies(id)).flatten().map(PartyId::at) {
                // A member's number does not depend on which other seats are held.
                stream.seek((party.0 - seat_run.first.0).into());
                let is_paid = || {
                    is_for_election && members.table.bought()[party.idx()]
                        || self.is_paid_to_attend(run, members, decisions, attack, party, id)
                };
                let would_come = stream.uniform() < attendance || roles.contains(&Some(party));
                let comes = would_come && !attack.is_boycotting(members, party) || is_paid();
                if comes && members.table.active()[party.idx()] {
                    roster.push(party);
                }
            }
        }

        self.agendas.roster = roster;
    }

    /// Makes each active member of `body` who has not read a passed proposal read it in the minutes
    /// of the meeting. The attention is taken from the days that follow.
    #[expect(clippy::too_many_arguments, reason = "the signature lists what it can change")]
    pub(crate) fn read_minutes(
        &mut self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        events: &mut Vec<Event>,
        decisions: &mut Decisions,
        slot: Slot,
        body: BodyId,
    ) {
        let seats = &bodies.seats;
        let Decisions { states, proposals, .. } = decisions;
        let reading_queue = &mut self.reading_queue;
        let random = &run.rng;
        let parties = &members.table;
        let minds = JudgementContext { scenario: run.in_force, random, parties, proposals };
        let state = &mut states[slot.idx()];
        let proposal = state.proposal;
        for party in seats.members(body).filter(|party| parties.active()[party.idx()]) {
            if minds.read(state, party) {
                events.push(Event::Read(party, proposal));
                reading_queue.charge_attention(party, proposals.need()[proposal.idx()]);
            }
        }
    }
}

/// Returns the members who are known to miss today's regular meeting of a body; `None` if no such
/// meeting can take up a proposal that is submitted today.
pub(in crate::world) fn known_absentees(
    run: &Run,
    members: &Members,
    bodies: &Bodies,
    attack: &Attack,
    body: BodyId,
) -> Option<impl Iterator<Item = PartyId>> {
    let meets = run.in_force.bodies[body.idx()]
        .meets
        .as_ref()
        .filter(|meets| meets.convening.notice == Ticks(0))?;
    let subject = regular_meeting(run, body)?;

    let is_excused = move |party: &PartyId| {
        let attendance = run.in_force.groups[members.table.group()[party.idx()].idx()]
            .attendance(&run.in_force.bodies[body.idx()], meets);
        let known = (1.0 - attendance.value()) * run.in_force.organisation.prices.apologies.value();
        members.uniform_draw(run, *party, Purpose::Attendance, subject) > 1.0 - known
            && !attack.role_holders(run, members, body).contains(&Some(*party))
    };

    Some(
        bodies
            .seats
            .members(body)
            .filter(move |party| !members.table.active()[party.idx()] || is_excused(party)),
    )
}

/// Returns the key of the random numbers of a body's regular meeting today; `None` if the body has
/// no regular meeting today.
pub(in crate::world) fn regular_meeting(run: &Run, id: BodyId) -> Option<Key> {
    let body = &run.in_force.bodies[id.idx()];
    let Meetings { every, convening, .. } = body.meets.as_ref()?;
    match &convening.schedule {
        Schedule::Periodic => (run.now.0 + 1)
            .is_multiple_of(every.0)
            .then(|| body.key.nth(u64::from(run.now.0 / every.0))),
        Schedule::Calendar(dates) => dates.includes(run.now.0).then(|| dated_meeting(run, id)),
        Schedule::OnDemand => None,
    }
}

pub(in crate::world) fn dated_meeting(run: &Run, id: BodyId) -> Key {
    run.in_force.bodies[id.idx()].key.nth(FIRST_DATED_MEETING + u64::from(run.now.0))
}
