//! Gives each elected seat a stand-in player, so that the seat can follow its electors instead of
//! its holder.

use crate::world::World;
use folkmoot_base::power::ElectedSeats;
use folkmoot_base::rules::election::Ballot;
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{BodyId, GroupId, PartyId, Weight};
use std::collections::BTreeMap;

/// One seat of a body.
#[derive(Clone, Copy)]
pub(super) struct Place {
    /// The holder of the seat; for a vacant seat, a candidate.
    pub member: PartyId,
    /// The seat's player in the game: the holder, or a stand-in whose id follows all members' ids.
    pub player: PartyId,
    pub is_vacant: bool,
}

/// The seats of some elected bodies, and the elections that fill them.
#[derive(Default)]
pub(super) struct StandIns {
    by_body: BTreeMap<BodyId, Vec<Place>>,
    pub elections: Vec<ElectedSeats>,
}

impl StandIns {
    /// Creates stand-in players for a body's seats, unless the body is not elected or was added
    /// before.
    pub(crate) fn add(&mut self, world: &World, body: BodyId) {
        if world.rules().bodies[body.idx()].elected.is_some() && !self.by_body.contains_key(&body) {
            let places = self.elect(world, body, &[]);
            self.by_body.insert(body, places);
        }
    }

    /// Returns the seats of a body in the order of their members; `None` if they were not added.
    pub(crate) fn places(&self, body: BodyId) -> Option<&[Place]> {
        self.by_body.get(&body).map(Vec::as_slice)
    }

    /// Returns the seats of a body, with stand-ins for the elected seats, and records the
    /// elections. Recurses into the electors' body, until one of the bodies `above` comes up again.
    fn elect(&mut self, world: &World, id: BodyId, above: &[BodyId]) -> Vec<Place> {
        let body = &world.rules().bodies[id.idx()];
        let parties = world.parties();
        let place = |member, is_vacant| Place { member, player: member, is_vacant };
        let members = world.seats().members(id).filter(|party| parties.active()[party.idx()]);
        let mut places: Vec<_> = members.map(|member| place(member, false)).collect();
        let Some(rule) = body.elected.filter(|_| !above.contains(&id)) else { return places };

        let weight = world.elector_weights(&rule);
        let mut voters = self.elect(world, rule.by, &[above, &[id]].concat());
        voters.retain(|voter| weight(voter.member) > 0);
        let electors: Vec<_> =
            voters.iter().map(|voter| (voter.player, Weight(weight(voter.member)))).collect();
        if electors.is_empty() {
            return places;
        }

        let group = |party: PartyId| parties.group()[party.idx()];
        let is_elected = |party: PartyId| !body.ex_officio.contains(&group(party));
        let candidates = || {
            let may_stand = |party: &PartyId| {
                parties.active()[party.idx()]
                    && body.groups.contains(&group(*party))
                    && is_elected(*party)
            };
            world.seats().chairs(id).filter(may_stand)
        };

        // Seats that get no vote are filled by lot, and their holders play for themselves.
        let n_classes = rule.staggered.unwrap_or(1).max(1) as usize;
        let n_votes = match rule.ballot {
            Ballot::Stv => {
                electors.iter().map(|(_, weight)| weight.0 as usize).fold(0, usize::saturating_add)
            }
            _ => (rule.votes_each() as usize).saturating_mul(electors.len()),
        };
        let n_filled = n_votes.saturating_mul(n_classes).min(rule.seats as usize);

        let mut n_vacant =
            n_filled.saturating_sub(places.iter().filter(|place| is_elected(place.member)).count());
        for member in candidates() {
            let n_fellows =
                || places.iter().filter(|place| group(place.member) == group(member)).count();
            let is_seated = || places.iter().any(|place| place.member == member);
            if n_vacant > 0
                && !is_seated()
                && rule.per_group_at_most.is_none_or(|cap| n_fellows() < cap as usize)
            {
                places.push(place(member, true));
                n_vacant -= 1;
            }
        }
        places.stable_sort_by_key(|place| place.member);

        let first = parties.active().len()
            + self.elections.iter().map(|election| election.seats.len()).sum::<usize>();
        let mut seats = Vec::new();
        for place in places.iter_mut().filter(|place| is_elected(place.member)).take(n_filled) {
            place.player = PartyId::at(first + seats.len());
            seats.push(place.player);
        }

        let cap_of = |own: &GroupId| {
            let n_seats = rule
                .per_group_at_most?
                .min(candidates().filter(|party| group(*party) == *own).count() as u32);
            Some((
                n_seats,
                voters
                    .iter()
                    .filter(|voter| group(voter.member) == *own)
                    .map(|voter| voter.player)
                    .collect::<Vec<_>>(),
            ))
        };
        let caps: Vec<_> = body.groups.iter().filter_map(cap_of).collect();

        // Staggered seats are filled a class at a time, so one vote each protects a minority only
        // within a class. A cap binds all.
        let n_classes = if caps.is_empty() { n_classes } else { 1 };
        for class in 0..n_classes {
            let seats = seats.iter().copied().skip(class).step_by(n_classes).collect();
            self.elections.push(ElectedSeats {
                rule,
                electors: electors.clone(),
                seats,
                caps: caps.clone(),
            });
        }
        places
    }
}
