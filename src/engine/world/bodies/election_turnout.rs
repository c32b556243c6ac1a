//! Who takes part in an election, and on which day one is held at a meeting.

use crate::event::Event;
use crate::reuse::ReusableBuffer;
use crate::scenario::Meetings;
use crate::world::{Bodies, Members, Run};
use folkmoot_base::random::Purpose;
use folkmoot_base::rules::election::Venue;
use folkmoot_base::rules::meeting_quorum::Presence;
use folkmoot_base::units::{BodyId, PartyId, Tick, Ticks};

/// A meeting of the electors, other than a regular one, that is held for an election.
#[derive(Clone, Copy, Debug)]
pub(super) struct CalledMeeting {
    pub on: Tick,
    pub is_reconvened: bool,
}

impl Bodies {
    /// Draws the electors who vote today in a body's election that is held outside a meeting.
    pub(crate) fn gather_voters(&mut self, run: &Run, members: &Members, body: BodyId) {
        let co_opting = self.co_opting_body(run, members, body);
        let by = co_opting
            .or(run.in_force.bodies[body.idx()].elected.map(|elected| elected.by))
            .unwrap_or(body);
        let electors = &run.in_force.bodies[by.idx()];
        let mut voters = self.elected_seats.voters.emptied();
        let subject = electors.key.nth(run.now.0.into());

        let votes = |party: &PartyId| {
            // Insiders miss no election.
            let group = &run.in_force.groups[members.table.group()[party.idx()].idx()];
            let is_insider = members.table.bought()[party.idx()];
            let turnout = if is_insider { None } else { group.turnout_in(electors) };
            turnout.is_none_or(|turnout| {
                members.uniform_draw(run, *party, Purpose::Turnout, subject) < turnout.value()
            })
        };

        voters.extend(
            self.seats
                .members(by)
                .filter(|party| members.table.active()[party.idx()])
                .filter(votes),
        );
        self.elected_seats.voters = voters;
    }

    /// Makes a meeting's attendees the voters in a body's election. Returns `Err` with the day to
    /// which the election is postponed if no meeting can be held or its quorum is missed. The first
    /// election is held at a founding meeting, which needs no quorum. Proxies may count towards a
    /// quorum, but do not vote.
    pub(crate) fn gather_voters_at_meeting(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        attendees: &[PartyId],
        presence: Presence,
        body: BodyId,
        meets: &Meetings,
    ) -> Result<(), Tick> {
        let now = run.now;
        let is_founding = self.elected_seats.mandates[body.idx()].is_none();
        let called =
            self.elected_seats.called_meetings[body.idx()].take_if(|called| called.on <= now);
        let is_regular = meets.next_regular(now) == now;
        let regular = if meets.are_regular() {
            meets.next_regular(now + Ticks(1))
        } else {
            now + meets.every
        };
        let next = self.elected_seats.called_meetings[body.idx()]
            .map_or(regular, |called| called.on.min(regular));
        if !is_founding && !is_regular && called.is_none() && meets.convening.special.is_none() {
            return Err(next);
        }

        let n_present = attendees.len() as u32;
        let is_reconvened = called.is_some_and(|called| called.is_reconvened);
        let quorum = if is_reconvened { meets.second_quorum() } else { meets.first_quorum() };
        if is_founding || n_present > 0 && quorum.is_none_or(|quorum| quorum.is_met(presence)) {
            self.elected_seats.called_meetings[body.idx()] = None;
            self.elected_seats.voters.clear();
            self.elected_seats.voters.extend(attendees);
            return Ok(());
        }
        let reconvene = meets
            .convening
            .reconvene
            .filter(|rule| is_regular || !rule.is_regular_only && !is_reconvened);
        let next = reconvene.map_or(next, |rule| {
            let second = CalledMeeting { on: now + rule.after, is_reconvened: true };
            self.elected_seats.called_meetings[body.idx()]
                .get_or_insert(second)
                .on
                .min(if meets.are_regular() { next } else { Tick::NEVER })
        });
        events.push(Event::ElectionPostponed(body, n_present, next.0));
        Err(next)
    }
}

/// Returns the body that elects `body`, with its rules for meetings; `None` unless the election is
/// held at a meeting under the rules in force.
pub(in crate::world) fn electing_meetings<'s>(
    run: &Run<'s>,
    body: BodyId,
) -> Option<(BodyId, &'s Meetings)> {
    let elected = run.in_force.bodies[body.idx()]
        .elected
        .as_ref()
        .filter(|elected| elected.at == Some(Venue::Meeting))?;
    Some((elected.by, run.in_force.bodies[elected.by.idx()].meets.as_ref()?))
}

/// Returns the election day for a term that is due to end on `due`: the nearest regular meeting
/// later than `after` if the body is elected at one, and otherwise `due`.
pub(super) fn election_day(run: &Run, body: BodyId, due: Tick, after: Tick) -> Tick {
    electing_meetings(run, body)
        .map_or(due, |(_, meets)| meets.nearest_regular(due, after).unwrap_or(due))
}
