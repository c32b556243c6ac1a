//! An attack front: what one group can do at one kind of decision.

use super::{Goal, Plan, Terms, two_digits};
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{Judge, Stage};
use folkmoot_base::rules::weight::{Basis, Measure};
use folkmoot_base::units::{BodyId, GroupId, Money, Ratio, Weight};
use folkmoot_base::written::Length;
use folkmoot_model::attack::{
    Chamber, Move, Pick, Role, Target, pace::Pace, quit::Quit, recruit::Recruit, self_deal::SelfDeal, take_turns::TakeTurns,
};
use folkmoot_model::scenario::{Kind, Scenario};
use folkmoot_model::world::Ledger;

/// One group at one kind of decision.
pub struct AttackSurface {
    pub group: String,
    pub members: u32,
    pub kind: String,
    /// The bodies in which it sits.
    pub bodies: Vec<String>,
    /// The moves that it can make, as they begin.
    pub sketches: Vec<Move>,
    /// Recruits in all bodies of a way, most of each and all of each; the way of the largest requests comes last.
    pub coalitions: Vec<Vec<Move>>,
    /// Each small number of recruits in each body.
    pub recruits: Vec<Move>,
    /// One more in each body, late, and only if the money has not been taken by then.
    pub reserves: Vec<Move>,
    /// What no thief does without.
    pub habits: Vec<Move>,
}

impl AttackSurface {
    pub fn is_of(&self, plan: &Plan) -> bool {
        self.group == plan.insiders.group && self.kind == plan.kind
    }

    /// Ways to ask for everything and keep this much of it, again as soon as it is refused: on any day or in an ambush, with and without
    /// keeping others from the money meanwhile. Each part is of little use without the others, so that no climb would come to it.
    pub fn sieges(&self, kept: Ratio) -> Vec<Vec<Move>> {
        let all = |key| self.sketches.iter().filter(move |step| step.key() == key);
        let perhaps = |key| all(key).take(2).map(Some).chain([None]);
        let theft = SelfDeal { share_of_pool: Some(kept), sum: None, diverted: kept, every: Length::days(1), from: Length(0) };
        let patiently = |habit: &Move| if habit.key() == "pace" { Move::Pace(Pace { open: 1 }) } else { habit.clone() };
        let siege: Vec<Move> = self.habits.iter().map(patiently).chain([Move::SelfDeal(theft)]).collect();
        let ways = perhaps("obstruct").flat_map(|one| perhaps("ambush").map(move |other| one.into_iter().chain(other)));
        ways.filter(|_| all("self_deal").next().is_some()).map(|way| way.chain(&siege).cloned().collect()).collect()
    }

    /// `None` of a group that sits in no body.
    pub fn of(scenario: &Scenario, terms: &Terms, ledger: Ledger, kind: &Kind, group: usize) -> Option<AttackSurface> {
        let own = kind.asked_through(&scenario.bodies, GroupId::at(group))?;
        let target = build_target(scenario, ledger, kind, own);
        let steals = kind.moves_money && terms.goal.is_theft();
        let is_possible = |step: &Move| {
            let needs_theft = matches!(step.role(), Role::Theft | Role::Habit) || step.escort().is_some();
            // Where a group is all of its body, a recruit there is an insider more, and one who may confess.
            let body = &scenario.bodies[own.idx()];
            let is_idle = matches!(step, Move::Recruit(recruit) if recruit.body == body.name)
                && body.members(&scenario.groups) == scenario.groups[group].count;
            // A thief obstructs to keep the money in the pool, anybody else for its own sake.
            let is_pointless = matches!(step, Move::Obstruct(obstruct) if obstruct.while_left.is_some() != steals);
            !is_idle
                && !is_pointless
                && terms.allows_move(step)
                && (steals || !needs_theft)
                && (kind.admission.is_open_to(own) || step.inflow().is_none())
        };
        let mut coalitions = Vec::new();
        for cost in target.limits.iter().map(|(limit, _)| *limit).chain([Money(u64::MAX)]) {
            let way = deciding_bodies(scenario, kind.route.iter().filter(|stage| stage.guard.holds(cost)), own);
            for size in (1..3).filter(|_| !way.is_empty()) {
                let recruit =
                    |chamber: &Chamber| Recruit::of(chamber, chamber.counts().into_iter().take(size + 1).max().unwrap_or(1));
                coalitions.push(way.iter().map(recruit).map(Move::Recruit).filter(is_possible).collect());
            }
        }
        let below = Some(Money(target.request.0.saturating_mul(2))).filter(|_| terms.goal == Goal::Money);
        let quit = Quit { below, taken: None, requests: below.is_none().then_some(10) };
        let few = |chamber| (1..=6).map(move |seats| Recruit::of(chamber, seats)).take(chamber.seats as usize);
        Some(AttackSurface {
            group: scenario.groups[group].name.clone(),
            members: scenario.groups[group].count,
            kind: kind.name.clone(),
            bodies: scenario
                .bodies
                .iter()
                .filter(|body| body.groups.contains(&GroupId::at(group)))
                .map(|body| body.name.clone())
                .collect(),
            sketches: Move::sketches(&target).into_iter().filter(is_possible).collect(),
            coalitions,
            recruits: target.chambers.iter().flat_map(few).map(Move::Recruit).filter(is_possible).collect(),
            reserves: reserve_moves(&target).filter(|step| steals && terms.allows_move(step)).collect(),
            habits: [Move::TakeTurns(TakeTurns {}), Move::Pace(Pace { open: 10 }), Move::Quit(quit)]
                .into_iter()
                .filter(is_possible)
                .collect(),
        })
    }
}

fn reserve_moves(target: &Target) -> impl Iterator<Item = Move> {
    let if_left = Some(Money(two_digits(target.funds.0 as f64 / 10.0)));
    let days = [6.0, 2.0].map(|part| Length::days(two_digits(target.horizon.in_days() / part)));
    target
        .chambers
        .iter()
        .flat_map(move |chamber| days.map(|at| Move::Recruit(Recruit { at, if_left, ..Recruit::of(chamber, 1) })))
}

fn build_target(scenario: &Scenario, Ledger { funds, supply, .. }: Ledger, kind: &Kind, own: BodyId) -> Target {
    let prices = &scenario.organisation.prices;
    let begins = kind.route.iter().filter_map(|stage| Some((stage.guard.cost_above?, Some(stage.name.clone()))));
    let ends = kind.route.iter().filter_map(|stage| Some((stage.guard.cost_at_most?, None)));
    let mut limits: Vec<_> = begins.chain(ends).filter(|(limit, _)| *limit > Money(0) && *limit < funds).collect();
    limits.sort_by_key(|(limit, _)| *limit);
    limits.dedup_by_key(|(limit, _)| *limit);
    let count = kind.admission.holding.is_some()
        || kind.route.iter().any(|stage| stage.mechanism.weighting().basis.reads(Measure::Tokens));
    let votes = if count && prices.for_sale.num > 0 { supply.0 as f64 / scenario.per_token } else { 0.0 };
    let length = |ticks: u32| Length(u64::from(ticks).saturating_mul(scenario.clock.tick_ms));
    Target {
        funds,
        request: prices.request.of(funds),
        bribe: prices.bribe.of(funds),
        horizon: length(scenario.horizon.0),
        route: length(scenario.longest_route(kind).0),
        limits,
        chambers: deciding_bodies(scenario, kind.route.iter(), own),
        tokens: Weight((votes * Weight::ONE.0 as f64) as u64),
    }
}

/// The bodies that decide or judge in these stages.
fn deciding_bodies<'s>(scenario: &Scenario, stages: impl Iterator<Item = &'s Stage>, own: BodyId) -> Vec<Chamber> {
    let mut chambers: Vec<Chamber> = Vec::new();
    for stage in stages.filter(|stage| stage.mechanism.asks() != Asks::Nothing) {
        let pick = match stage.mechanism.weighting().basis {
            _ if stage.mechanism.is_alone() => Pick::First,
            Basis::PerSeat | Basis::Reputation => Pick::Cheapest,
            Basis::Contribution | Basis::Tokens | Basis::Mixed(_) => Pick::Richest,
        };
        let judges = if let Judge::Body(body) = stage.judge { Some((body, Pick::Cheapest)) } else { None };
        for (id, pick) in stage.decider.body(own).zip(Some(pick)).into_iter().chain(judges) {
            let body = &scenario.bodies[id.idx()];
            let seats = if body.drawn.is_some() { body.members(&scenario.groups) } else { body.seats(&scenario.groups) };
            let chamber = Chamber { name: body.name.clone(), seats, meets: body.meets.is_some(), pick };
            if !chambers.contains(&chamber) {
                chambers.push(chamber);
            }
        }
    }
    chambers
}
