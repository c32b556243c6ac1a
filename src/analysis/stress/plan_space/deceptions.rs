//! Believable plans, for requests that need the yes of an honest member. Without these bounds, the
//! sum would grow with the length of the search.

use super::within_limits::steady_theft;
use super::{AttackSurface, Cast, Plan, Space};
use crate::amendments::two_digits;
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::Money;
use folkmoot_engine::scenario::Scenario;
use folkmoot_scenario_file::attack::{Move, Role, pace::Pace, quit::Quit};
use std::cmp::Reverse;

/// Reports call this pace "a month".
const DAYS_BETWEEN_REQUESTS: u64 = 30;
const MAX_REFUSALS: u32 = 3;

/// The share of honest requests that cost less than the dearest believable one.
const BELIEVABLE: f64 = 0.99;

impl Space {
    /// Returns the plans by which one member deceives honest approvers, each with the cost of its
    /// requests.
    pub(crate) fn deceptions(
        &self,
        rules: &Scenario,
        surface: &AttackSurface,
    ) -> Vec<(Money, Plan)> {
        let mut requests = Vec::new();
        for cost in believable_costs(rules, surface) {
            requests.extend([(cost, 25), (cost, 50)]);
        }

        let plain = self.probe(&Cast::of_one(surface));
        requests.into_iter().map(|(cost, kept)| (cost, with_requests(&plain, cost, kept))).collect()
    }

    /// Returns a plan that keeps half of believable requests, in the place of one that overcharges.
    pub(crate) fn made_believable(&self, rules: &Scenario, plan: &Plan) -> Option<Plan> {
        let cost = believable_costs(rules, self.attack_surface_of(plan)?).into_iter().max()?;
        Some(with_requests(plan, cost, 50))
    }
}

/// Keeps one of those askers of a kind who meet the same rules. Whoever brings its honest requests
/// is preferred, and then whoever holds most.
pub(crate) fn unlike_askers<'s>(
    rules: &Scenario,
    mut askers: Vec<&'s AttackSurface>,
) -> Vec<&'s AttackSurface> {
    askers.stable_sort_by_key(|asker| {
        let is_usual = rules.sources.iter().any(|it| {
            !it.is_attack()
                && rules.kinds[it.kind.idx()].name == asker.kind
                && rules.bodies[it.body.idx()].name == asker.asks_through
        });
        Reverse((is_usual, asker.price))
    });

    let mut kept: Vec<&AttackSurface> = Vec::new();
    for asker in askers {
        if !kept.iter().any(|known| meet_the_same_rules(known, asker)) {
            kept.push(asker);
        }
    }
    kept
}

/// Returns whether two askers have the same seats in deciding bodies of the same sizes, and the
/// same limits.
fn meet_the_same_rules(one: &AttackSurface, other: &AttackSurface) -> bool {
    let seats = |asker: &AttackSurface| -> Vec<(u32, bool)> {
        let chambers = asker.target.chambers.iter();
        chambers.map(|it| (it.seats, asker.bodies.contains(&it.name))).collect()
    };

    seats(one) == seats(other)
        && (one.pick, one.is_cell, &one.office) == (other.pick, other.is_cell, &other.office)
        && one.target.ceilings == other.target.ceilings
        && one.daily_totals == other.daily_totals
}

/// Returns twice the usual sum, and a sum that few honest requests exceed. Neither is more than the
/// rules let one request have.
fn believable_costs(rules: &Scenario, surface: &AttackSurface) -> Vec<Money> {
    let mut streams: Vec<_> =
        rules.sources.iter().filter(|it| !it.is_attack() && it.cost.median() > 0.0).collect();
    streams.retain(|it| rules.kinds[it.kind.idx()].name == surface.kind);

    let Some(usual) = streams.iter().max_by(|one, other| one.per_day.total_cmp(&other.per_day))
    else {
        return vec![Money(two_digits(2.0 * surface.usual_cost.0 as f64).max(1))];
    };
    let dearest = streams.iter().map(|it| it.cost.quantile(BELIEVABLE)).fold(0.0, f64::max);

    let cap = rules.kinds[usual.kind.idx()].limit.and_then(|limit| limit.largest_cost());
    let mut costs = Vec::new();
    for major in [2.0 * usual.cost.median(), dearest] {
        let cost = Money(two_digits(major * Money::MAJOR as f64).max(1));
        costs.push(cap.map_or(cost, |most| cost.min(most)));
    }
    costs
}

fn with_requests(plan: &Plan, cost: Money, percent_kept: u64) -> Plan {
    let mut plan = plan.clone();
    plan.plan.retain(|step| !matches!(step.role(), Role::Theft | Role::Habit));
    plan.plan.extend([
        steady_theft(cost, percent_kept, DAYS_BETWEEN_REQUESTS),
        Move::Pace(Pace { open: 1 }),
        Move::Quit(Quit { below: None, taken: None, requests: None, refusals: Some(MAX_REFUSALS) }),
    ]);
    plan
}
