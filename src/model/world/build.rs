//! Builds the initial state of one run: members, trust, seats, teams and money.
//!
#![doc = include_str!("../odd/initialisation.md")]

use super::{Ideals, Judging, Parties, World};
use crate::reuse::{emptied, with_defaults};
use crate::scenario::expected_merit::{evidence_weights, mean_of_submitted};
use crate::scenario::{BodyKind, Distribution, Group, Scenario};
use crate::world::attention::reading_queue::ReadingQueue;
use crate::world::decisions::funding_rounds::Rounds;
use crate::world::members::protest::ProtestState;
use crate::world::work::cells::Team;
use crate::world::work::position::Position;
use folkmoot_base::dice::{Dice, Key, Purpose, Stream, axes};
use folkmoot_base::math;
use folkmoot_base::units::{GroupId, Money, PartyId, Point, Weight, distance_squared};
use std::mem::take;

/// The replicate whose people everybody gets where people are fixed: one that no run has.
const FIXED_PEOPLE: u64 = u64::MAX;

impl<'s> World<'s> {
    /// A world with nobody in it, until [`World::restart`] settles it.
    pub(crate) fn empty(scenario: &'s Scenario, replicate: u64) -> World<'s> {
        with_defaults!(World {
            scenario,
            replicate,
            dice: Dice::new(scenario.seed, replicate),
            position: Position::new(scenario),
            protest_state: ProtestState::new(scenario.organisation.protest);
            now, pairs, parties, proposals, states, fresh, events, ideals, seats, elected_seats, delegates, panel, reading_queue, agendas,
            arrivals, open_proposals, queues, objections, shortlist, rounds, incumbents, participation, pivotal, treasury, stakes, teams, walks,
            funder_influence, sentiment, concerns, exits, watch, plot, admission_queue, locks
        })
    }

    /// Puts the world of a replicate before its first tick, in the buffers of the last one.
    pub(crate) fn restart(&mut self, replicate: u64) {
        self.restart_open_proposals();
        *self = World {
            rounds: take(&mut self.rounds).map(Rounds::restarted).or_else(|| Rounds::of(self.scenario)),
            ..emptied!(self as World:
                parties, proposals, fresh, events, arrivals, objections, funder_influence, concerns, exits, watch, plot, admission_queue, locks;
                states, ideals, seats, elected_seats, delegates, panel, reading_queue, agendas, open_proposals, queues, shortlist, incumbents, participation,
                pivotal, treasury, stakes, teams, walks, sentiment;
                ..World::empty(self.scenario, replicate))
        };
        self.settle();
    }

    /// People, seats, cells and money, and the first ideas. What was taken over whole starts over itself.
    fn settle(&mut self) {
        let scenario = self.scenario;
        self.populate();
        self.begin_plot();
        self.make_room();
        let submitted = mean_of_submitted(scenario);
        self.sentiment.restart(scenario.groups.iter().map(|group| group.trust.unwrap_or(submitted)));
        // Whoever joins expects something of it: a party that starts from nothing would leave before anything was done.
        let (parties, trust) = (&mut self.parties, self.sentiment.trust());
        parties.satisfaction.iter_mut().zip(&parties.group).for_each(|(felt, group)| *felt = trust[group.idx()]);
        self.teams.resize_with(scenario.cells.len(), Team::default);
        for (team, cell) in self.teams.iter_mut().zip(&scenario.cells) {
            team.restart(scenario.space.purpose, cell, scenario.clock.days_per_tick());
        }
        self.walks.restart(scenario, &self.dice);
        self.open_treasury();
        self.agendas.restart(scenario.bodies.len());
        self.participation.restart(self.seats.n_rows());
        self.queues.restart(self.seats.n_rows());
        self.incumbents.restart(self.seats.n_rows());
        self.stakes.restart(&self.parties.purse);
        self.restart_arrivals();
    }

    /// Room for more proposals than will come in all but one run of a million, so that a run need not grow its tables.
    fn make_room(&mut self) {
        let scenario = self.scenario;
        let days = scenario.clock.days(scenario.horizon);
        let expected: f64 = scenario.sources.iter().map(|source| source.per_day * days).sum();
        self.proposals.make_room((expected + 6.0 * math::sqrt(expected) + 16.0) as usize);
    }

    fn open_treasury(&mut self) {
        let scenario = self.scenario;
        self.treasury.restart(scenario.organisation.exit.charged, scenario.cells.len());
        for (p, pledge) in self.parties.pledge.iter().enumerate().filter(|(_, pledge)| pledge.0 > 0) {
            let party = PartyId::at(p);
            self.treasury.add_funder(party, *pledge, scenario.groups[self.parties.group[p].idx()].earmark);
        }
    }

    fn populate(&mut self) {
        let scenario = self.scenario;
        let dice = if scenario.people_fixed { Dice::new(scenario.seed, FIXED_PEOPLE) } else { self.dice.clone() };
        let World { parties, ideals, reading_queue, seats, elected_seats, delegates, .. } = self;
        ideals.restart(scenario.space.axes as usize);
        reading_queue.clear();
        parties.make_room(scenario.groups.iter().map(|group| group.count as usize).sum());
        let mut room = Room { money: ROOM, weight: ROOM };
        for (idx, group) in scenario.groups.iter().enumerate() {
            let id = GroupId::at(idx);
            Settlers { scenario, dice: &dice, id, group }.arrive(parties, ideals, reading_queue, &mut room);
        }
        seats.restart(scenario);
        seats.lay_out(scenario, parties);
        elected_seats.restart(scenario, |body| seats.n_seats(body));
        delegates.restart(scenario, &dice);
    }
}

/// A group whose members are drawn.
struct Settlers<'s> {
    scenario: &'s Scenario,
    dice: &'s Dice,
    id: GroupId,
    group: &'s Group,
}

impl Settlers<'_> {
    fn arrive(&self, parties: &mut Parties, ideals: &mut Ideals, reading_queue: &mut ReadingQueue, room: &mut Room) {
        let Settlers { scenario, group, id, .. } = self;
        let days = scenario.clock.days_per_tick();
        let mut attention = self.draws(Purpose::Attention, &group.attention);
        let mut context = self.draws(Purpose::Context, &group.context);
        let mut theta = self.draws(Purpose::Theta, &group.theta);
        let mut exit_threshold = self.draws(Purpose::ExitThreshold, &group.exit_threshold);
        let mut pledge = self.draws(Purpose::Pledge, &group.pledge);
        let mut tokens = self.draws(Purpose::Tokens, &group.tokens);
        let mut ideal: [Option<Stream>; 4] = std::array::from_fn(|axis| {
            let drawn = axis < scenario.space.axes as usize && group.ideal_spread > 0.0;
            drawn.then(|| self.dice.stream(axes::IDEAL[axis], Key::NONE, group.key, 0))
        });
        let nobody = crate::scenario::Member::default();
        let sits = |body: &crate::scenario::Body| body.kind == BodyKind::TopLevelCell && body.groups.contains(id);
        let leads = scenario.bodies.iter().any(sits);
        let has_purses = scenario.groups.iter().any(|group| group.purse > Money(0));
        for place in 0..group.count {
            let row = group.members.get(place as usize).unwrap_or(&nobody);
            let context = row.context.unwrap_or_else(&mut context).clamp(0.0, 1.0);
            let theta = row.theta.unwrap_or_else(&mut theta);
            let (grasp, blur, unease) = evidence_weights(context, group.alpha, scenario.value.prior_variance.0);
            let point: Point = std::array::from_fn(|axis| {
                let noise = ideal[axis].as_mut().map_or(0.0, |stream| group.ideal_spread * stream.normal());
                scenario.space.purpose[axis] + group.ideal[axis] + noise
            });
            parties.group.push(*id);
            parties.off_course.push(distance_squared(&scenario.space.course, &point));
            ideals.push(&point);
            parties.judging.push(Judging { grasp, blur, unease, theta });
            parties.exit_threshold.push(exit_threshold());
            parties.satisfaction.push(0.0);
            parties.distrust.push(0.0);
            parties.active.push(true);
            parties.bought.push(false);
            parties.leads.push(leads);
            let pledge = row.pledge.unwrap_or_else(&mut pledge);
            parties.pledge.push(Money(taken(&mut room.money, (pledge.max(0.0) * Money::MAJOR as f64) as u64)));
            let tokens = row.tokens.map_or_else(|| (tokens().max(0.0) * scenario.per_token) as u64, |tokens| tokens.0);
            parties.tokens.push(Weight(taken(&mut room.weight, tokens)));
            parties.on_notice.push(false);
            parties.protests.push(false);
            parties.purse.extend(has_purses.then_some(group.purse));
            parties.reputation.extend(scenario.organisation.reputation.map(|rule| rule.start));
            reading_queue.add(row.attention.unwrap_or_else(&mut attention).max(0.0) * days, group.alone);
        }
    }

    /// One number per member; a fixed number costs no draw.
    fn draws(&self, purpose: Purpose, law: &Distribution) -> impl FnMut() -> f64 {
        let mut stream = self.dice.stream(purpose, Key::NONE, self.group.key, 0);
        move || law.drawn(|| stream.uniform())
    }
}

/// What may still be drawn so that all of it can be summed up. A scenario whose laws go beyond it in more than one run of a million is
/// refused; in that one run the last to arrive have what is left.
struct Room {
    money: u64,
    weight: u64,
}

const ROOM: u64 = u64::MAX / 2;

fn taken(room: &mut u64, wanted: u64) -> u64 {
    let taken = wanted.min(*room);
    *room -= taken;
    taken
}
