//! Gives each elected seat a stand-in player, so that the seat can follow its electors instead of its holder.

use crate::world::World;
use folkmoot_base::power::ElectedSeats;
use folkmoot_base::units::{BodyId, PartyId, Weight};
use std::collections::BTreeMap;

/// One seat of a body.
#[derive(Clone, Copy)]
pub(super) struct Place {
    /// Its holder; for a vacant seat, a candidate.
    pub member: PartyId,
    /// Who plays it: the holder, or a stand-in whose id follows those of all members.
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
    /// Adds a body's seats, if they are elected.
    pub fn add(&mut self, world: &World, body: BodyId) {
        if world.rules().bodies[body.idx()].elected.is_some() && !self.by_body.contains_key(&body) {
            let places = self.elect(world, body, &[]);
            self.by_body.insert(body, places);
        }
    }

    /// Returns the seats of a body in the order of their members; `None` if they were not added.
    pub fn places(&self, body: BodyId) -> Option<&[Place]> {
        self.by_body.get(&body).map(Vec::as_slice)
    }

    /// Follows the electors of a body, and theirs, until one of the bodies `above` comes up again.
    fn elect(&mut self, world: &World, id: BodyId, above: &[BodyId]) -> Vec<Place> {
        let (body, parties) = (&world.rules().bodies[id.idx()], world.parties());
        let place = |member, is_vacant| Place { member, player: member, is_vacant };
        let members = world.seats().members(id).filter(|party| parties.active()[party.idx()]);
        let mut places = Vec::from_iter(members.map(|member| place(member, false)));
        let Some(rule) = body.elected.filter(|_| !above.contains(&id)) else { return places };
        let weight = world.elector_weights(&rule);
        let electors = self.elect(world, rule.by, &[above, &[id]].concat());
        let mut electors = Vec::from_iter(electors.iter().map(|elector| (elector.player, Weight(weight(elector.member)))));
        electors.retain(|(_, weight)| weight.0 > 0);
        if electors.is_empty() {
            return places;
        }
        let group = |party: PartyId| parties.group()[party.idx()];
        let is_elected = |party: PartyId| !body.ex_officio.contains(&group(party));
        // Nobody is seated without a vote.
        let n_classes = rule.staggered.unwrap_or(1).max(1) as usize;
        let n_filled = (rule.votes_each() as usize).saturating_mul(electors.len() * n_classes).min(rule.seats as usize);
        let n_vacant = n_filled.saturating_sub(places.iter().filter(|place| is_elected(place.member)).count());
        let may_stand = |party: &PartyId| {
            let is_seated = places.iter().any(|place| place.member == *party);
            parties.active()[party.idx()] && body.groups.contains(&group(*party)) && is_elected(*party) && !is_seated
        };
        let vacant = Vec::from_iter(world.seats().chairs(id).filter(may_stand).take(n_vacant).map(|member| place(member, true)));
        places.extend(vacant);
        places.sort_by_key(|place| place.member);
        let first = parties.active().len() + self.elections.iter().map(|election| election.seats.len()).sum::<usize>();
        let mut seats = Vec::new();
        for place in places.iter_mut().filter(|place| is_elected(place.member)) {
            place.player = PartyId::at(first + seats.len());
            seats.push(place.player);
        }
        // Staggered seats are filled a class at a time, so one vote each protects a minority only within a class.
        for class in 0..n_classes {
            let seats = seats.iter().copied().skip(class).step_by(n_classes).collect();
            self.elections.push(ElectedSeats { rule, electors: electors.clone(), seats });
        }
        places
    }
}
