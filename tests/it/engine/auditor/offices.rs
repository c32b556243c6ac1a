//! The book of elected seats: who holds each, and until when.

use folkmoot_base::rules::election::Election;
use folkmoot_base::units::{BodyId, PartyId};
use folkmoot_engine::scenario::{Body, Scenario};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, Default)]
pub struct Seat {
    pub holder: Option<PartyId>,
    /// The first day after the term; `None` before the first election, and after a recall or a
    /// dissolution.
    pub term_ends: Option<u32>,
    /// The first day after the holder's mandate, which a co-option ends before the term.
    pub mandate_ends: u32,
    pub vacant_since: u32,
}

impl Seat {
    pub fn is_term_over(&self, today: u32) -> bool {
        self.term_ends.is_none_or(|end| end <= today)
    }

    /// Returns how urgently it is to be filled, from 0 for a seat that must be; `None` if it may
    /// not be.
    pub fn turn(&self, rule: &Election, today: u32) -> Option<u32> {
        if self.is_term_over(today) || self.mandate_ends <= today {
            return Some(0);
        }
        let delay = rule.by_election.filter(|_| self.holder.is_none())?.0;
        let waited = today - self.vacant_since;
        // A by-election that finds nobody leaves no event, and is repeated.
        Some(if waited > 0 && waited.is_multiple_of(delay) { 1 } else { 2 })
    }
}

pub struct Offices {
    /// By body.
    pub seats: Vec<Vec<Seat>>,
    /// When a member last gave up a seat in a body.
    pub left_on: BTreeMap<(PartyId, BodyId), u32>,
}

impl Offices {
    pub fn new(scenario: &Scenario) -> Offices {
        let seats_of = |body: &Body| {
            let n_rows: u32 = body
                .groups_in_any_version
                .iter()
                .map(|group| scenario.groups[group.idx()].n_rows())
                .sum();
            vec![
                Seat::default();
                body.elected.as_ref().map_or(0, |rule| rule.seats.min(n_rows)) as usize
            ]
        };
        Offices { seats: scenario.bodies.iter().map(seats_of).collect(), left_on: BTreeMap::new() }
    }

    pub fn holders(&self, body: BodyId) -> impl Iterator<Item = PartyId> + '_ {
        self.seats[body.idx()].iter().filter_map(|seat| seat.holder)
    }

    pub fn seat_of(&self, party: PartyId, body: BodyId) -> Option<&Seat> {
        self.seats[body.idx()].iter().find(|seat| seat.holder == Some(party))
    }

    pub fn vacate(&mut self, party: PartyId, body: BodyId, today: u32) {
        for seat in self.seats[body.idx()].iter_mut().filter(|seat| seat.holder == Some(party)) {
            (seat.holder, seat.vacant_since) = (None, today);
            self.left_on.insert((party, body), today);
        }
    }

    /// All terms of a body end today.
    pub fn dissolve(&mut self, body: BodyId, today: u32) {
        self.seats[body.idx()]
            .iter_mut()
            .for_each(|seat| (seat.term_ends, seat.mandate_ends) = (None, today));
    }
}
