//! Builds the initial state of one run: members, trust, seats, teams and money.
//!
#![doc = include_str!("../description/initialisation.md")]

use super::{Features, Ideals, Judging, Parties, World};
use crate::reuse::{emptied, with_defaults};
use crate::scenario::expected_merit::{evidence_weights, mean_submitted_merit};
use crate::scenario::{Distribution, Group, Scenario};
use crate::world::attention::reading_queue::ReadingQueue;
use crate::world::decisions::funding_rounds::Rounds;
use crate::world::members::protest::ProtestState;
use crate::world::work::cells::Team;
use crate::world::work::position::Position;
use folkmoot_base::dice::{Dice, Key, Purpose, Stream, axes};
use folkmoot_base::math;
use folkmoot_base::units::{GroupId, Money, PartyId, Point, VersionId, Weight, distance_squared};
use std::mem::take;

/// The replicate whose people everybody gets where people are fixed: one that no run has.
const FIXED_REPLICATE: u64 = u64::MAX;

impl<'s> World<'s> {
    /// A world with nobody in it, until [`World::restart`] settles it.
    pub(crate) fn empty(scenario: &'s Scenario, replicate: u64) -> World<'s> {
        with_defaults!(World {
            root: scenario,
            scenario,
            version: VersionId(0),
            evolves: scenario.evolves(),
            features: Features::of(scenario),
            days_per_tick: scenario.clock.days_per_tick(),
            replicate,
            rng: Dice::new(scenario.seed, replicate),
            position: Position::new(scenario),
            protest_state: ProtestState::new(scenario.organisation.protest);
            now, n_party_proposal_days, parties, proposals, states, routes, finished_reads, events, ideal_points, seats, elected_seats,
            delegates, drawn_panel, reading_queue, agendas,
            arrivals, open_proposals, stage_queues, objections, review_shortlist, rounds, incumbents, participation,
            pivot_buffers, treasury, dues, stakes, teams, random_walks,
            funder_influence, sentiment, concerns, exits, capture_monitor, adversary, admission_queue, deadlocks, commitments,
            instalments, cases, removals, activity, acting_deputies, appointments, roster, changes, chronicle, forecast
        })
    }

    /// Puts the world of a replicate before its first tick, in the buffers of the last one.
    pub(crate) fn restart(&mut self, replicate: u64) {
        self.restart_open_proposals();
        *self = World {
            rounds: take(&mut self.rounds).map(Rounds::restarted).or_else(|| Rounds::of(self.root)),
            ..emptied!(self as World:
                parties, proposals, finished_reads, events, arrivals, objections, funder_influence, concerns, exits, dues,
                capture_monitor, adversary, admission_queue, deadlocks, commitments, instalments, cases, removals, activity, acting_deputies,
                appointments, roster, changes, chronicle;
                states, routes, ideal_points, seats, elected_seats, delegates, drawn_panel, reading_queue, agendas, open_proposals,
                stage_queues, review_shortlist, incumbents, participation,
                pivot_buffers, treasury, stakes, teams, random_walks, sentiment, forecast;
                ..World::empty(self.root, replicate))
        };
        self.init_run_state();
    }

    /// People, seats, cells and money, and the first ideas. What was taken over whole starts over itself.
    fn init_run_state(&mut self) {
        let scenario = self.scenario;
        self.create_members();
        self.init_adversary();
        self.reserve_capacity();
        let submitted = mean_submitted_merit(scenario);
        self.sentiment.restart(scenario.groups.iter().map(|group| group.trust.unwrap_or(submitted)));
        // Whoever joins expects something of it: a party that starts from nothing would leave before anything was done.
        let (parties, trust) = (&mut self.parties, self.sentiment.trust());
        parties.satisfaction.iter_mut().zip(&parties.group).for_each(|(felt, group)| *felt = trust[group.idx()]);
        self.teams.resize_with(scenario.cells.len(), Team::default);
        for (team, cell) in self.teams.iter_mut().zip(&scenario.cells) {
            team.restart(scenario.space.purpose, cell, scenario.clock.days_per_tick());
        }
        self.random_walks.restart(scenario, &self.rng);
        self.init_treasury();
        self.init_dues();
        self.agendas.restart(scenario.bodies.len());
        self.participation.restart(self.seats.n_rows());
        self.stage_queues.restart(self.seats.n_rows());
        self.incumbents.restart(self.seats.n_rows());
        self.stakes.restart(&self.parties.purse);
        self.restart_idea_streams();
        self.init_activity();
        self.init_roster();
        self.init_changes();
    }

    /// Room for more proposals than will come in all but one run of a million, so that a run need not grow its tables.
    fn reserve_capacity(&mut self) {
        let scenario = self.scenario;
        let days = scenario.clock.days(scenario.horizon);
        let rates = scenario.all_versions().map(|(.., rules)| rules.sources.iter().map(|source| source.per_day).sum::<f64>());
        let expected = rates.fold(0.0, f64::max) * days;
        let n_proposals = (expected + 6.0 * math::sqrt(expected) + 16.0) as usize;
        self.proposals.make_room(n_proposals);
        if self.features.period_limits {
            self.commitments.make_room(n_proposals);
        }
    }

    fn init_treasury(&mut self) {
        let scenario = self.scenario;
        self.treasury.restart(scenario.organisation.exit.charged, scenario.cells.len());
        if self.features.dues || scenario.organisation.treasury.income.is_some() {
            self.treasury.expect_money();
        }
        for (p, pledge) in self.parties.pledge.iter().enumerate().filter(|(_, pledge)| pledge.0 > 0) {
            if self.parties.active[p] {
                self.treasury.add_funder(PartyId::at(p), *pledge, scenario.groups[self.parties.group[p].idx()].earmark);
            } else {
                self.treasury.expect_money();
            }
        }
    }

    fn create_members(&mut self) {
        let scenario = self.scenario;
        let dice = if scenario.people_fixed { Dice::new(scenario.seed, FIXED_REPLICATE) } else { self.rng.clone() };
        let World { parties, ideal_points, reading_queue, seats, elected_seats, delegates, .. } = self;
        ideal_points.restart(scenario.space.axes as usize);
        reading_queue.clear();
        parties.make_room(scenario.groups.iter().map(|group| group.n_rows() as usize).sum());
        let mut room = Headroom { money_left: MAX_TOTAL, weight_left: MAX_TOTAL };
        for (idx, group) in scenario.groups.iter().enumerate() {
            let group_id = GroupId::at(idx);
            GroupSampler { scenario, rngs: &dice, group_id, group }.add(parties, ideal_points, reading_queue, &mut room);
        }
        seats.restart(scenario);
        seats.rebuild_stage_rows(scenario, parties);
        elected_seats.restart(scenario, |body| seats.n_seats(body));
        delegates.restart(scenario, &dice);
    }
}

/// A group whose members are drawn.
struct GroupSampler<'s> {
    scenario: &'s Scenario,
    rngs: &'s Dice,
    group_id: GroupId,
    group: &'s Group,
}

impl GroupSampler<'_> {
    fn add(&self, parties: &mut Parties, ideals: &mut Ideals, reading_queue: &mut ReadingQueue, room: &mut Headroom) {
        let GroupSampler { scenario, group, group_id, .. } = self;
        let days = scenario.clock.days_per_tick();
        let mut attention = self.member_sampler(Purpose::Attention, &group.attention);
        let mut context = self.member_sampler(Purpose::Context, &group.context);
        let mut theta = self.member_sampler(Purpose::Theta, &group.theta);
        let mut exit_threshold = self.member_sampler(Purpose::ExitThreshold, &group.exit_threshold);
        let mut pledge = self.member_sampler(Purpose::Pledge, &group.pledge);
        let mut tokens = self.member_sampler(Purpose::Tokens, &group.tokens);
        let mut ideal: [Option<Stream>; 4] = std::array::from_fn(|axis| {
            let drawn = axis < scenario.space.axes as usize && group.ideal_spread > 0.0;
            drawn.then(|| self.rngs.stream(axes::IDEAL[axis], Key::NONE, group.key, 0))
        });
        let nobody = crate::scenario::Member::default();
        let leads = scenario.leads(*group_id);
        let has_purses = scenario.groups.iter().any(|group| group.purse > Money(0));
        let has_gifts = scenario.groups.iter().any(|group| group.in_kind > Money(0));
        let has_desk = scenario.shares_attention(*group_id);
        for place in 0..group.n_rows() {
            let row = group.members.get(place as usize).unwrap_or(&nobody);
            let context = row.context.unwrap_or_else(&mut context).clamp(0.0, 1.0);
            let theta = row.theta.unwrap_or_else(&mut theta);
            let (grasp, blur, unease) = evidence_weights(context, group.alpha, scenario.value.prior_variance.0);
            let point: Point = std::array::from_fn(|axis| {
                let noise = ideal[axis].as_mut().map_or(0.0, |stream| group.ideal_spread * stream.normal());
                scenario.space.purpose[axis] + group.ideal[axis] + noise
            });
            parties.group.push(*group_id);
            parties.off_course.push(distance_squared(&scenario.space.course, &point));
            ideals.push(&point);
            parties.judging.push(Judging { grasp, blur, unease, theta });
            parties.exit_threshold.push(exit_threshold());
            parties.satisfaction.push(0.0);
            parties.distrust.push(0.0);
            parties.active.push(place < group.count && !group.membership.later);
            parties.bought.push(false);
            parties.leads.push(leads);
            let pledge = row.pledge.unwrap_or_else(&mut pledge);
            parties.pledge.push(Money(take_up_to(&mut room.money_left, (pledge.max(0.0) * Money::MAJOR as f64) as u64)));
            let tokens = row.tokens.map_or_else(|| (tokens().max(0.0) * scenario.per_token) as u64, |tokens| tokens.0);
            parties.tokens.push(Weight(take_up_to(&mut room.weight_left, tokens)));
            parties.in_kind.extend(has_gifts.then_some(group.in_kind));
            parties.on_notice.push(false);
            parties.protests.push(false);
            parties.purse.extend(has_purses.then_some(group.purse));
            parties.reputation.extend(scenario.organisation.reputation.map(|rule| rule.start));
            reading_queue.add_reader(row.attention.unwrap_or_else(&mut attention).max(0.0) * days, has_desk);
        }
    }

    /// One number per member; a fixed number costs no draw.
    fn member_sampler(&self, purpose: Purpose, law: &Distribution) -> impl FnMut() -> f64 {
        let mut stream = self.rngs.stream(purpose, Key::NONE, self.group.key, 0);
        move || law.drawn(|| stream.uniform())
    }
}

/// What may still be drawn so that all of it can be summed up. A scenario whose laws go beyond it in more than one run of a million is
/// refused; in that one run the last to arrive have what is left.
struct Headroom {
    money_left: u64,
    weight_left: u64,
}

const MAX_TOTAL: u64 = u64::MAX / 2;

fn take_up_to(room: &mut u64, wanted: u64) -> u64 {
    let taken = wanted.min(*room);
    *room -= taken;
    taken
}
