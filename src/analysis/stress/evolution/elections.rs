//! Starting plans that win an election first, with tokens, false names or electors.

use super::{Family, Opening};
use crate::amendments::two_digits_down;
use crate::stress::SearchOptions;
use crate::stress::attack_surface::AttackSurface;
use crate::stress::plan_parameters::Scaler;
use folkmoot_base::rules::election::Election;
use folkmoot_base::rules::weight::{Basis, Measure};
use folkmoot_base::units::{GroupId, Ticks, Weight};
use folkmoot_base::written::Length;
use folkmoot_engine::scenario::{Body, Scenario};
use folkmoot_engine::world::World;
use folkmoot_scenario_file::attack::{
    Chamber, Move, Pick, Role, borrow_weight::BorrowWeight, buy_weight::BuyWeight,
    recruit::Recruit, sybil::Sybil,
};

/// The parts of all tokens that are bought, in percent.
const PURCHASES: [u64; 4] = [2, 8, 25, 52];

/// Adds openings that win an election to the surface of each group that may stand for a deciding
/// body.
pub(crate) fn add_election_openings(
    world: &World,
    terms: &SearchOptions,
    surfaces: &mut [AttackSurface],
) {
    let scenario = world.scenario();
    let scaler = Scaler::of(scenario, world.ledger());

    for surface in surfaces {
        let group = scenario.groups.iter().position(|group| group.name == surface.group);
        let Some(group) = group.map(GroupId::at) else { continue };
        for body in scenario.bodies.iter().filter(|body| body.groups.contains(&group)) {
            let is_held = |it: &Election| it.term.0 < scenario.horizon.0;
            let matters = surface.chambers.contains(&body.name);
            let Some(elected) = body.elected.filter(|it| matters && is_held(it)) else { continue };

            let (eve, morrow) = election_time(scenario, &elected);
            let leads = leads(surface, terms, scaler.moment_from(morrow));
            for means in means(world, &elected, group, [eve, morrow]) {
                for lead in &leads {
                    let moves = [&means[..], std::slice::from_ref(lead)].concat();
                    let family = Family::Election { n_seats: elected.seats };
                    surface.add_opening(terms, Opening { family, moves });
                }
            }
        }
    }
}

/// Returns the last day before, and the first after, the election that renews all seats.
fn election_time(scenario: &Scenario, elected: &Election) -> (Ticks, Ticks) {
    // An election at a meeting is held at the nearest one.
    let meets = scenario.bodies[elected.by.idx()].meets.as_ref().filter(|_| elected.at.is_some());
    let leeway = 1 + meets.map_or(0, |meets| meets.every.0 / 2);
    let first = elected.first_term(elected.staggered.map_or(0, |classes| classes as usize - 1));
    (Ticks(first.0.saturating_sub(leeway)), Ticks(elected.term.0.saturating_add(leeway)))
}

/// Returns the boldest theft and a steady one, or else the first nuisance, from a moment on.
fn leads(surface: &AttackSurface, terms: &SearchOptions, from: Length) -> Vec<Move> {
    let role = if terms.goal.is_theft() { Role::Theft } else { Role::Nuisance };
    let delayed = |step: &Move| {
        let mut step = step.clone();
        match &mut step {
            Move::SelfDeal(theft) => theft.from = from,
            Move::Obstruct(obstruct) => obstruct.from = from,
            _ => return None,
        }
        Some(step)
    };
    surface.sketches.iter().filter(|step| step.role() == role).filter_map(delayed).take(2).collect()
}

/// Returns the moves of each way to win an election: buying or borrowing tokens, using false names,
/// or recruiting electors.
fn means(
    world: &World,
    elected: &Election,
    group: GroupId,
    [eve, morrow]: [Ticks; 2],
) -> Vec<Vec<Move>> {
    let scenario = world.scenario();
    let electors = &scenario.bodies[elected.by.idx()];
    let basis = elected.weight.unwrap_or(Basis::PerSeat);
    let chamber = chamber_of(scenario, electors, basis);
    let recruits = |seats| Move::Recruit(Recruit::of(&chamber, seats));
    let length = |ticks: Ticks| Length(u64::from(ticks.0).saturating_mul(scenario.clock.tick_ms));

    let mut levers = Vec::new();
    if basis.reads(Measure::Tokens) && scenario.organisation.prices.for_sale.num > 0 {
        let supply = world.ledger().supply.0 as f64 / scenario.per_token * Weight::ONE.0 as f64;
        let part = |percent: u64| Weight(supply as u64 / 100 * percent);
        let held = Scaler::of(scenario, world.ledger()).moment_from(morrow);
        for tokens in PURCHASES.map(part).into_iter().filter(|tokens| tokens.0 > 0) {
            let buy = |sells_after| BuyWeight {
                tokens,
                price: None,
                at: Length(0),
                sells_after,
                cost: None,
            };
            levers.push(Move::BuyWeight(buy(Some(held))));
        }
        let at = Ticks(two_digits_down(eve.0.into()) as u32);
        // Twice as long as needed, since the search rounds it.
        let lasts = length(Ticks((morrow.0 - at.0).saturating_mul(2)));
        let loan = BorrowWeight { tokens: part(100), lasts, at: Some(length(at)) };
        levers.extend((loan.tokens.0 > 0).then_some(Move::BorrowWeight(loan)));
    }
    if electors.identity.is_some() && basis.reads(Measure::Seat) {
        levers.extend([20, 100].map(|names| Move::Sybil(Sybil { names, at: Length(0) })));
    }
    // Insiders without a vote need an elector to cast it.
    let proxy = Vec::from_iter((!electors.groups.contains(&group)).then(|| recruits(1)));
    let with_levers = levers.into_iter().map(|lever| [&proxy[..], &[lever]].concat());
    with_levers.chain(chamber.counts().into_iter().map(|seats| vec![recruits(seats)])).collect()
}

fn chamber_of(scenario: &Scenario, electors: &Body, basis: Basis) -> Chamber {
    let pick = if basis == Basis::PerSeat { Pick::Cheapest } else { Pick::Richest };
    let name = electors.name.clone();
    let seats = electors.seats(&scenario.groups).max(1);
    Chamber { name, seats, meets: electors.meets.is_some(), pick }
}
