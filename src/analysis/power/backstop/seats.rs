//! Which seats count for the side: those that it has at first, and those that it has won by a day.
//!
//! Only the number of seats won is known, so the heaviest are taken to stay against the side.

use super::Replacement;
use super::side::{Principals, is_team};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{BodyId, PartyId, Ticks};
use folkmoot_engine::control::by_body::payment_per_member;
use folkmoot_engine::control::step_seats::{group_of_seat, members};
use folkmoot_engine::world::World;

/// What has become of a seat that was against the side.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fate {
    /// The holder is gone. The seat approves nothing, but does nothing for the side either.
    Emptied,
    /// The side has filled the seat.
    Filled,
}

/// The seats of a body that have changed hands by some day.
#[derive(Clone, Copy, Debug)]
pub(super) struct Gain {
    /// The time from the start of the dispute.
    pub after: Ticks,
    /// The number of seats, those of earlier gains included.
    pub n_seats: usize,
    pub fate: Fate,
    pub how: Replacement,
}

/// The seats of one body.
#[derive(Default)]
pub(super) struct BodySeats {
    /// Whether the seats of the side's own members count for it.
    pub is_home: bool,
    /// The seats that are against the side at first, and how many of them are elected.
    pub n_against: usize,
    pub n_elected: usize,
    pub gains: Vec<Gain>,
}

impl BodySeats {
    /// Returns the largest gain by a day whose seats are at least emptied, or else filled.
    pub(super) fn gain_by(&self, day: Ticks, least: Fate) -> Option<Gain> {
        let gains = self.gains.iter().filter(|gain| gain.after <= day && gain.fate >= least);
        gains.copied().max_by_key(|gain| gain.n_seats)
    }

    pub(super) fn n_gained(&self, day: Ticks, least: Fate) -> usize {
        self.gain_by(day, least).map_or(0, |gain| gain.n_seats)
    }

    /// Returns how many of the seats that were against the side have not met a fate by a day.
    pub(super) fn n_remaining(&self, day: Ticks, least: Fate) -> usize {
        self.n_against - self.n_gained(day, least)
    }

    /// Notes a gain. Returns false, and notes nothing, if the side has as much by then anyway.
    pub(super) fn add(&mut self, gain: Gain) -> bool {
        let n_seats = gain.n_seats.min(self.n_against);
        let is_new = n_seats > self.n_gained(gain.after, gain.fate);
        if is_new {
            self.gains.push(Gain { n_seats, ..gain });
        }
        is_new
    }
}

/// The seats of all bodies, as they stand towards the side.
pub(super) struct Seats<'w> {
    pub world: &'w World<'w>,
    /// Whether each group is on the side.
    is_on_side: Vec<bool>,
    pub by_body: Vec<BodySeats>,
}

impl<'w> Seats<'w> {
    /// Returns the seats of the first day. Those of the side's members count for it only in bodies
    /// where most of the side sits, so directors who pay dues are not "the members".
    pub(super) fn of(world: &'w World<'w>, side: &Principals) -> Seats<'w> {
        let rules = world.scenario();
        let is_on_side = rules.groups.iter().map(|group| side.includes(group)).collect();
        let mut seats = Seats { world, is_on_side, by_body: Vec::new() };

        for (body, is_home) in seats.homes().into_iter().enumerate() {
            let body = BodyId::at(body);
            let mut against = members(world, body);
            against.retain(|party| !is_home || !seats.has_own_seat(body, *party));

            let n_elected = against.iter().filter(|party| seats.is_elected(body, **party)).count();
            let n_against = against.len();
            seats.by_body.push(BodySeats { is_home, n_against, n_elected, gains: Vec::new() });
        }
        seats
    }

    /// Returns for each body whether most of the side sits there, by heads or by money. A side that
    /// is divided among several houses is at home in each.
    fn homes(&self) -> Vec<bool> {
        let rules = self.world.scenario();
        let mut seated: Vec<Vec<PartyId>> = Vec::new();
        for body in (0..rules.bodies.len()).map(BodyId::at) {
            let mut own = members(self.world, body);
            own.retain(|party| self.has_own_seat(body, *party) && !is_team(rules, body));
            seated.push(own);
        }

        let payments = payment_per_member(rules);
        let weigh = |parties: &[PartyId]| -> f64 {
            parties.iter().map(|party| payments[rules.group_of(*party)]).sum()
        };
        let active = self.world.parties().active();
        let mut all: Vec<PartyId> = (0..active.len()).map(PartyId::at).collect();
        all.retain(|party| active[party.idx()] && self.is_on_side[rules.group_of(*party)]);
        let all_money = weigh(&all);
        let is_most =
            |some: &[PartyId]| 2 * some.len() > all.len() || 2.0 * weigh(some) > all_money;

        let homes: Vec<bool> = seated.iter().map(|own| is_most(own)).collect();
        if homes.contains(&true) {
            return homes;
        }

        let mut anywhere = seated.concat();
        anywhere.sort_unstable();
        anywhere.dedup();
        let is_divided = is_most(&anywhere);
        seated.iter().map(|own| is_divided && !own.is_empty()).collect()
    }

    fn is_elected(&self, body: BodyId, party: PartyId) -> bool {
        group_of_seat(self.world.scenario(), body, party).is_none()
    }

    /// Returns whether a member of the side holds its seat in a body without an election.
    fn has_own_seat(&self, body: BodyId, party: PartyId) -> bool {
        let group = group_of_seat(self.world.scenario(), body, party);
        group.is_some_and(|group| self.is_on_side[group])
    }

    /// Returns those of some holders whose seats are still against the side on a day, in the order
    /// of their ids.
    ///
    /// * `holders`: members of the body, the heaviest first.
    /// * `least`: the fate from which a seat is no longer against the side.
    pub(super) fn against(
        &self,
        body: BodyId,
        mut holders: Vec<PartyId>,
        day: Ticks,
        least: Fate,
    ) -> Vec<PartyId> {
        let own = &self.by_body[body.idx()];
        holders.retain(|party| !own.is_home || !self.has_own_seat(body, *party));

        if own.n_gained(day, least) > 0 {
            // An election does not reach the seats that are held ex officio.
            holders.stable_sort_by_key(|party| self.is_elected(body, *party));
            holders.truncate(own.n_remaining(day, least));
        }
        holders.sort_unstable();
        holders
    }
}
