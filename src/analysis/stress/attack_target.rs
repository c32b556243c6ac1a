//! What an adversary who has read the rules knows of one kind of decision.

use super::{SearchOptions, two_digits};
use crate::amendments::controls::sanctions_accused;
use crate::amendments::two_digits_down;
use crate::power::absence::has_quorum;
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{Judge, Stage};
use folkmoot_base::rules::weight::{Basis, Measure};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{BodyId, Money, Ratio, Weight};
use folkmoot_base::written::Length;
use folkmoot_engine::scenario::{Body, Kind, Limit, Period, Scenario};
use folkmoot_engine::world::Ledger;
use folkmoot_scenario_file::attack::self_deal::SelfDeal;
use folkmoot_scenario_file::attack::{Chamber, Move, Pick, Target};

/// Returns the number of seats in a body. An unelected body has no more than the bodies from which
/// its members come.
pub(super) fn n_seats(scenario: &Scenario, body: &Body) -> u32 {
    let seats = body.seats(&scenario.groups);
    if body.elected.is_some() || body.eligibility.among.is_empty() {
        return seats;
    }

    let among = body.eligibility.among.iter();
    seats.min(among.map(|id| scenario.bodies[id.idx()].seats(&scenario.groups)).sum())
}

/// Returns whether the seats of a body go to some members of its groups only.
pub(super) fn is_office(scenario: &Scenario, body: &Body) -> bool {
    body.elected.is_some()
        || !body.eligibility.among.is_empty()
            && n_seats(scenario, body) < body.members(&scenario.groups)
}

/// Returns the limits of a kind, of the cell that asks, and of the bodies on the way.
fn limits_on_the_way(scenario: &Scenario, kind: &Kind, own: BodyId) -> Vec<Limit> {
    let approvers =
        kind.route.iter().filter_map(|stage| scenario.bodies[stage.decider.body(own)?.idx()].limit);
    let cell = scenario.cells.iter().find(|cell| cell.body == own).and_then(|cell| cell.limit);
    approvers.chain(kind.limit).chain(cell).collect()
}

/// Returns the money a day that each total on the way allows one member, in hundredths.
pub(super) fn daily_totals(scenario: &Scenario, kind: &Kind, own: BodyId) -> Vec<f64> {
    let per_day = |limit: Limit| {
        let days = match limit.period()? {
            Period::Fixed(period) | Period::Rolling(period) => period.length.in_days(),
            Period::Calendar(period, _) => period.mean_days(),
        };
        Some(limit.amount.into_iter().chain(limit.per_member).min()?.0 as f64 / days)
    };
    limits_on_the_way(scenario, kind, own).into_iter().filter_map(per_day).collect()
}

/// Returns, in ascending order, the amounts below `funds` at which a limit, a wallet or instalments
/// restrict a request. They are rounded down, since the search keeps two digits and must not cross
/// them.
fn spending_ceilings(scenario: &Scenario, kind: &Kind, own: BodyId, funds: Money) -> Vec<Money> {
    let limits = limits_on_the_way(scenario, kind, own).into_iter().filter_map(Limit::largest_cost);
    let others = [
        scenario.bodies[kind.paid_from.unwrap_or(own).idx()].wallet.map(|wallet| wallet.amount),
        kind.instalments.and_then(|terms| terms.cost_above),
    ];
    let all =
        limits.chain(others.into_iter().flatten()).filter(|sum| *sum > Money(0) && *sum < funds);
    all.map(|sum| Money(two_digits_down(sum.0)))
        .collect::<std::collections::BTreeSet<_>>()
        .into_iter()
        .collect()
}

/// Returns thefts that begin late in the run, if the organisation has revenue. Where income or dues
/// accumulate, a thief who waits finds more than a reserve holds back.
pub(super) fn late_thefts(scenario: &Scenario, target: &Target) -> impl Iterator<Item = Move> {
    let from = Length::days(two_digits(0.8 * target.horizon.in_days()));
    let theft = move |(share, days)| {
        let share_of_pool = Some(Ratio::percent(share));
        let every = Length::days(days);
        Move::SelfDeal(SelfDeal {
            share_of_pool,
            sum: None,
            diverted: Ratio::percent(100),
            every,
            from,
            kind: None,
        })
    };
    (scenario.expected_revenue() > Money(0))
        .then_some([(95, 1), (25, 7)])
        .into_iter()
        .flatten()
        .map(theft)
}

pub(super) fn build_target(
    scenario: &Scenario,
    terms: &SearchOptions,
    Ledger { funds, supply, .. }: Ledger,
    kind: &Kind,
    own: BodyId,
) -> Target {
    let prices = &scenario.organisation.prices;
    let begins = kind
        .route
        .iter()
        .filter_map(|stage| Some((stage.guard.cost_above?, Some(stage.name.clone()))));
    let ends = kind.route.iter().filter_map(|stage| Some((stage.guard.cost_at_most?, None)));
    let mut limits: Vec<_> =
        begins.chain(ends).filter(|(limit, _)| *limit > Money(0) && *limit < funds).collect();
    limits.stable_sort_by_key(|(limit, _)| *limit);
    limits.dedup_by_key(|(limit, _)| *limit);

    let count = kind.admission.holding.is_some()
        || kind.route.iter().any(|stage| stage.mechanism.weighting().basis.reads(Measure::Tokens));
    let votes =
        if count && prices.for_sale.num > 0 { supply.0 as f64 / scenario.per_token } else { 0.0 };

    let length = |ticks: u32| Length(u64::from(ticks).saturating_mul(scenario.clock.tick_ms));
    Target {
        funds,
        request: prices.request.of(prices.base(funds)),
        bribe: prices.bribe.of(prices.base(funds)),
        horizon: length(scenario.horizon.0),
        route: length(scenario.longest_route(kind).0),
        limits,
        ceilings: spending_ceilings(scenario, kind, own, funds),
        sanctions_accused: sanctions_accused(scenario),
        chambers: deciding_bodies(
            scenario,
            kind.route.iter(),
            kind.own_cell_of(&scenario.bodies, own),
        ),
        tokens: Weight((votes * Weight::ONE.0 as f64) as u64),
        rewards_names: kind.route.iter().any(|stage| scenario.rewards_names(stage)),
        has_quorum: !terms.goal.is_theft() && has_quorum(scenario),
    }
}

/// Returns the bodies that decide or judge in these stages, and the proposers' own body if it is
/// elected.
pub(super) fn deciding_bodies<'s>(
    scenario: &Scenario,
    stages: impl Iterator<Item = &'s Stage>,
    own: BodyId,
) -> Vec<Chamber> {
    let mut chambers: Vec<Chamber> = Vec::new();
    for stage in stages.filter(|stage| stage.mechanism.asks() != Asks::Nothing) {
        let pick = match stage.mechanism.weighting().basis {
            _ if stage.mechanism.is_alone() => Pick::First,
            Basis::PerSeat | Basis::Reputation => Pick::Cheapest,
            Basis::Contribution | Basis::Tokens | Basis::Mixed(_) => Pick::Richest,
        };
        let judges =
            if let Judge::Body(body) = stage.judge { Some((body, Pick::Cheapest)) } else { None };

        for (id, pick) in stage.decider.body(own).zip(Some(pick)).into_iter().chain(judges) {
            let body = &scenario.bodies[id.idx()];
            let seats = if body.drawn.is_some() {
                body.members(&scenario.groups)
            } else {
                n_seats(scenario, body)
            };
            let chamber =
                Chamber { name: body.name.clone(), seats, meets: body.meets.is_some(), pick };
            if !chambers.contains(&chamber) {
                chambers.push(chamber);
            }
        }
    }

    let body = &scenario.bodies[own.idx()];
    if body.elected.is_some() && chambers.iter().all(|chamber| chamber.name != body.name) {
        chambers.push(Chamber {
            name: body.name.clone(),
            seats: 1,
            meets: false,
            pick: Pick::Cheapest,
        });
    }
    chambers
}
