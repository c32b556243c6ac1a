//! Counts who is present at a meeting, in person or by proxy, for every quorum that it may need.

use super::discussion::Floor;
use crate::scenario::{Meetings, Proxies};
use crate::world::Attention;
use folkmoot_base::rules::delegation::liquid;
use folkmoot_base::rules::meeting_quorum::{Attendees, Presence};
use folkmoot_base::units::{BodyId, PartyId};

/// The attendance of a meeting, counted at its start for the quorum.
#[derive(Clone, Copy)]
pub(in crate::world) struct RollCall {
    pub n_in_person: u32,
    /// Absent members who count as present, because their delegates attend.
    pub n_represented: u32,
    /// The number of the body's active seat holders, present or not.
    pub n_members: u32,
    pub presence: Presence,
}

impl Attention {
    /// Counts the members who are present, in person or by proxy, at the meeting under way.
    ///
    /// * `boycotters`: sorted pairs of a body and a member of a bloc who stays away from its
    ///   meeting.
    pub(crate) fn call_roll(
        &self,
        floor: Floor,
        body: BodyId,
        meets: &Meetings,
        boycotters: &[(BodyId, PartyId)],
    ) -> RollCall {
        let Floor { run, members, bodies, .. } = floor;
        let n_in_person = self.agendas.roster.len() as u32;

        let mut presence =
            if meets.convening.is_quorum_weighted || meets.counted_proxies().is_some() {
                self.count_each_member(floor, body, meets.counted_proxies(), boycotters)
            } else {
                let n_members = bodies.active_members(members, body).count() as u64;
                Presence {
                    present: Attendees::counted(n_in_person.into()),
                    all: Attendees::counted(n_members),
                }
            };

        let n_members = presence.all.heads as u32;
        if meets.convening.counts_vacancies {
            presence.all.heads += bodies.n_vacant_offices(run, members, body);
        }

        let n_represented = presence.present.heads as u32 - n_in_person;
        RollCall { n_in_person, n_represented, n_members, presence }
    }

    #[inline(never)]
    fn count_each_member(
        &self,
        floor: Floor,
        body: BodyId,
        proxies: Option<Proxies>,
        boycotters: &[(BodyId, PartyId)],
    ) -> Presence {
        let Floor { run, members, bodies, attack } = floor;
        let roster = &self.agendas.roster;
        debug_assert!(roster.is_sorted(), "seats are in the order of the parties");

        let attends = |p: usize| roster.binary_search(&PartyId::at(p)).is_ok();
        let sits = |party: &PartyId| {
            let seat = bodies.seats.seat_of(body, *party);
            members.table.active()[party.idx()]
                && seat.is_some_and(|it| bodies.seats.is_held(body, it))
        };
        // Whoever boycotts a meeting sends no proxy either.
        let stays_away = |party: PartyId| {
            attack.is_boycotting(members, party) || boycotters.binary_search(&(body, party)).is_ok()
        };
        let is_represented = |party: PartyId, Proxies { kind, hops, .. }| {
            let delegate = |p: usize| bodies.delegates(kind)[p].filter(sits).map(PartyId::idx);
            !stays_away(party) && liquid::follow(party.idx(), hops, delegate, attends).is_some()
        };

        let mut presence = Presence::default();
        for party in bodies.active_members(members, body) {
            let holding = members.table.holdings(party.idx(), run.in_force.per_hundredth);
            presence.all.add(&holding);
            if attends(party.idx()) || proxies.is_some_and(|it| is_represented(party, it)) {
                presence.present.add(&holding);
            }
        }
        presence
    }
}
