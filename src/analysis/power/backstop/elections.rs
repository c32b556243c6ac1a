//! What the side wins in the elections of one body, and how long it waits for them.

use super::seats::{Fate, Seats};
use folkmoot_base::rules::election::{Ballot, Election, Recall, Venue};
use folkmoot_base::rules::meeting_quorum::{Attendees, MeetingQuorum, Presence};
use folkmoot_base::rules::weight::Holding;
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{PartyId, Tick, Ticks, Weight};
use folkmoot_engine::control::step_seats::members;
use folkmoot_engine::scenario::Meetings;
use folkmoot_engine::world::World;
use std::cmp::Reverse;

/// The days after which the dates of meetings repeat.
const DAYS_PER_YEAR: f64 = 365.0;

/// The electors of a body on one day, divided into the side and the others.
pub(super) struct Electorate<'a> {
    world: &'a World<'a>,
    rule: &'a Election,
    own: Vec<PartyId>,
    others: Vec<PartyId>,
    own_votes: u64,
    other_votes: u64,
}

impl<'a> Electorate<'a> {
    pub(super) fn of(seats: &'a Seats<'a>, rule: &'a Election, day: Ticks) -> Electorate<'a> {
        let world = seats.world;
        let votes = world.elector_weights(rule);
        let mut own = members(world, rule.by);
        own.stable_sort_by_key(|party| Reverse(votes(*party)));

        let others = seats.against(rule.by, own.clone(), day, Fate::Filled);
        own.retain(|party| others.binary_search(party).is_err());

        let sum = |some: &[PartyId]| some.iter().map(|it| votes(*it)).fold(0, u64::saturating_add);
        Electorate { world, rule, own_votes: sum(&own), other_votes: sum(&others), own, others }
    }

    /// Returns how many of `n_open` seats the side is sure to win.
    pub(super) fn seats_won(&self, n_open: u32) -> usize {
        let rule = Election { seats: n_open, ..*self.rule };
        let n_own = self.own.len() as u32;
        let is_by_heads = rule.weight.is_none();
        if is_by_heads && rule.nomination.is_some_and(|least| n_own < least) {
            return 0;
        }

        let by_votes =
            |parts: u64| rule.seats_won_by_weight(parts * self.own_votes, parts * self.other_votes);
        let n_won = match rule.ballot {
            // A surplus is transferred in fractions of a vote.
            Ballot::Stv if is_by_heads => by_votes(Weight::ONE.0),
            // Nobody can split a vote, however heavy it is.
            Ballot::Single => by_votes(1).min(n_own),
            Ballot::Block | Ballot::Ranked | Ballot::Stv => by_votes(1),
        };
        n_won as usize
    }

    pub(super) fn can_recall(&self, recall: &Recall) -> bool {
        recall.is_wanted_by(self.own_votes, self.own_votes.saturating_add(self.other_votes))
    }

    /// Returns the meetings at which the electors vote; `None` if they vote in a ballot.
    fn meetings(&self) -> Option<&'a Meetings> {
        let electors = &self.world.scenario().bodies[self.rule.by.idx()];
        electors.meets.as_ref().filter(|_| self.rule.at == Some(Venue::Meeting))
    }

    /// Returns how long the others can put an election off by staying away; `None` for ever.
    pub(super) fn wait_for_quorum(&self) -> Option<Ticks> {
        let Some(meetings) = self.meetings() else { return Some(Ticks(0)) };

        let present = self.attendees(self.own.iter());
        let all = self.attendees(self.own.iter().chain(&self.others));
        let is_met = |quorum: Option<MeetingQuorum>| {
            quorum.is_none_or(|quorum| quorum.is_met(Presence { present, all }))
        };
        if is_met(meetings.first_quorum()) {
            return Some(Ticks(0));
        }
        let second_call = meetings.convening.reconvene?;
        is_met(second_call.quorum).then_some(second_call.after)
    }

    fn attendees<'p>(&self, parties: impl Iterator<Item = &'p PartyId>) -> Attendees {
        let table = self.world.parties();
        let mut attendees = Attendees::default();
        for party in parties {
            attendees.add(&Holding {
                contribution: Weight(table.pledge()[party.idx()].0),
                tokens: table.tokens()[party.idx()],
                reputation: Weight(0),
            });
        }
        attendees
    }

    /// Returns the longest wait for each election of one term, with the seats that the side has won
    /// by then. Of staggered seats, the smallest class comes first.
    pub(super) fn regular_elections(&self) -> Vec<(Ticks, usize)> {
        let n_classes = self.rule.staggered.unwrap_or(1).max(1);

        let mut elections = Vec::new();
        let mut n_won = 0;
        for class in (0..n_classes).rev() {
            n_won += self.seats_won(self.rule.seats.saturating_sub(class).div_ceil(n_classes));
            elections.push((self.longest_term(self.rule.first_term(class as usize)), n_won));
        }
        elections
    }

    /// Returns how long a term can last. At a meeting, it ends with the one nearest to its end.
    fn longest_term(&self, term: Ticks) -> Ticks {
        let Some(meetings) = self.meetings().filter(|it| it.are_regular()) else { return term };
        let clock = self.world.scenario().clock;

        let first = meetings.next_regular(Tick(0));
        let mut longest = term;
        let mut start = first;
        while clock.days(start.since(first)) < DAYS_PER_YEAR {
            let end = meetings.nearest_regular(start + term, start);
            longest = longest.max(end.map_or(term, |end| end.since(start)));
            start = meetings.next_regular(start + Ticks(1));
        }
        longest
    }
}
