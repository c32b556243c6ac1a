//! Cuts what members ask for down to what limits and wallets let them be paid in a run.

use super::CostBand;
use crate::scenario::{
    Approvers, ExpectedRequest, Limit, Pays, Scenario, Source, SpendingControl, route_beyond,
};
use folkmoot_base::rules::Route;
use folkmoot_base::rules::route::{self, Decider};
use folkmoot_base::units::{BodyId, CellId, GroupId, KindId, Money, SourceId};

/// The requests of one stream that take the same stages.
#[derive(Clone)]
pub(super) struct Demand {
    pub source: SourceId,
    pub band: CostBand,
    /// The route of requests that exceed the limit of a body; `None` for that of their kind.
    pub route_beyond: Option<Route>,
    /// The body into whose wallet the money goes; `None` if the requests refill no wallet.
    pub refills: Option<BodyId>,
    /// The requests that are expected in the band.
    pub requests: Vec<ExpectedRequest>,
    /// The share of the requested money that can be paid and so counts, 0 to 1.
    pub share: f64,
}

impl Demand {
    /// Returns the payable `share` of the requested money, in major units a day; 0 for a stream
    /// that pays nothing.
    pub(super) fn money_per_day(&self, rules: &Scenario) -> f64 {
        if self.source(rules).pays == Pays::Nothing {
            return 0.0;
        }
        self.share * self.requests.iter().map(ExpectedRequest::money_per_day).sum::<f64>()
    }

    /// Returns the number of requests a day.
    pub(super) fn per_day(&self) -> f64 {
        self.requests.iter().map(|request| request.per_day).sum()
    }

    fn source<'r>(&self, rules: &'r Scenario) -> &'r Source {
        &rules.sources[self.source.idx()]
    }

    fn route<'r>(&'r self, rules: &'r Scenario) -> &'r Route {
        self.route_beyond.as_ref().unwrap_or(&rules.kinds[self.source(rules).kind.idx()].route)
    }

    fn counts_towards(&self, rules: &Scenario, control: SpendingControl) -> bool {
        let source = self.source(rules);
        let route = self.route(rules);
        let cost = self.band.cost();
        let by = Approvers::default().at_the_end(
            route,
            route::begin(route, cost),
            source.own_body,
            cost,
        );
        rules.controls_on(source, by).any(|other| other == control)
    }

    /// Returns whether the money goes to the budgets of cells, and not into a wallet.
    fn is_budget(&self, rules: &Scenario) -> bool {
        self.source(rules).pays == Pays::Budgets && self.refills.is_none()
    }

    /// Returns whether the requests are for a cell's work, and no other body decides in any of
    /// their regular stages.
    fn is_local(&self, rules: &Scenario) -> bool {
        let source = self.source(rules);
        let mut stages = route::if_all_pass(self.route(rules), self.band.cost()).map(|it| it.stage);
        source.cell().is_some()
            && stages.all(|stage| {
                stage.decider == Decider::Nobody
                    || stage.decider.body(source.own_body) == Some(source.own_body)
            })
    }
}

/// Lowers each demand's share to what limits and wallets allow. The excess over a body's limit with
/// `beyond` becomes a new demand on a longer route. Money that is first set aside and then spent is
/// counted only once.
pub(super) fn cut_to_controls(rules: &Scenario, demands: &mut Vec<Demand>) {
    let bodies = || (0..rules.bodies.len()).map(BodyId::at);
    // What one body refers to another may exceed that one's limit in turn. Referrals lead forward,
    // so no chain is longer than this.
    for _ in 0..=rules.limits().filter(|limit| limit.beyond.is_some()).count() {
        bodies().for_each(|body| cut_to_body_limit(rules, demands, body));
    }

    let cells = (0..rules.cells.len()).map(|at| SpendingControl::Cell(CellId::at(at)));
    let kinds = (0..rules.kinds.len()).map(|at| SpendingControl::Kind(KindId::at(at)));
    for control in cells.chain(kinds) {
        let Some(limit) = rules.limit_of(control) else { continue };
        let is_covered = |demand: &Demand| demand.counts_towards(rules, control);
        let fit = share_that_fits(rules, demands, &is_covered, *limit);
        scale(demands, &is_covered, fit);
    }

    divide_budgets(rules, demands);
    bodies().for_each(|body| cut_to_wallet(rules, demands, body));

    let is_budget = |demand: &Demand| demand.is_budget(rules);
    let is_from_budget =
        |demand: &Demand| demand.is_local(rules) && rules.wallet_of(demand.source(rules)).is_none();
    count_once(rules, demands, &is_budget, &is_from_budget, 0.0);
}

fn cut_to_body_limit(rules: &Scenario, demands: &mut Vec<Demand>, body: BodyId) {
    let Some(limit) = rules.bodies[body.idx()].limit else { return };
    let is_covered = |demand: &Demand| demand.counts_towards(rules, SpendingControl::Body(body));
    let referred = |demand: &Demand| {
        Some(Demand {
            route_beyond: Some(route_beyond(demand.route(rules), body)?),
            ..demand.clone()
        })
    };

    let mut excess = Vec::new();
    let largest = limit.largest_cost().unwrap_or(Money(u64::MAX));
    for demand in demands.iter_mut().filter(|demand| is_covered(demand)) {
        let Some(mut too_large) = referred(demand) else { continue };
        too_large.requests.retain(|request| request.cost > largest);
        demand.requests.retain(|request| request.cost <= largest);
        excess.push(too_large);
    }

    let fit = share_that_fits(rules, demands, &is_covered, limit);
    if fit < 1.0 {
        let too_many = demands.iter().filter(|demand| is_covered(demand)).filter_map(referred);
        excess
            .extend(too_many.map(|demand| Demand { share: (1.0 - fit) * demand.share, ..demand }));
        scale(demands, &is_covered, fit);
    }
    demands.extend(excess.into_iter().filter(|demand| !demand.requests.is_empty()));
}

/// Splits each demand for cells' budgets: the equal part of every cell that has a wallet becomes a
/// new demand that refills the wallet.
fn divide_budgets(rules: &Scenario, demands: &mut Vec<Demand>) {
    let bodies = rules.cells.iter().map(|cell| cell.body);
    let wallets: Vec<_> = bodies.filter(|body| rules.bodies[body.idx()].wallet.is_some()).collect();
    let mut refills = Vec::new();
    for budget in demands.iter_mut().filter(|demand| demand.is_budget(rules)) {
        let share = budget.share / rules.cells.len().max(1) as f64;
        for body in &wallets {
            refills.push(Demand { refills: Some(*body), share, ..budget.clone() });
        }
        budget.share = (budget.share - share * wallets.len() as f64).max(0.0);
    }
    demands.extend(refills);
}

fn cut_to_wallet(rules: &Scenario, demands: &mut [Demand], body: BodyId) {
    let Some(wallet) = rules.bodies[body.idx()].wallet else { return };
    let n_fillings = wallet.every.map_or(1.0, |every| n_periods(rules, every.in_days()));
    let funders = rules.groups.iter().filter(|group| group.pays_into == Some(body));
    let pledged: f64 = funders.map(|group| rules.expected_contribution(group)).sum();
    let own_per_day =
        (n_fillings * wallet.amount.major() + pledged) / rules.clock.days(rules.horizon);

    let is_refill = |demand: &Demand| demand.refills == Some(body);
    let is_spending = |demand: &Demand| rules.wallet_of(demand.source(rules)) == Some(body);
    let available = own_per_day + total(rules, demands, &is_refill);
    let fit = share_up_to(available, total(rules, demands, &is_spending));
    scale(demands, &is_spending, fit);
    count_once(rules, demands, &is_refill, &is_spending, own_per_day);
}

/// Scales the demands so that money which one decision sets aside and another spends counts only
/// once, half for each decision. Money that is set aside and never spent does not count.
///
/// * `own_per_day`: what the spenders have without such a decision.
fn count_once(
    rules: &Scenario,
    demands: &mut [Demand],
    sets_aside: Filter,
    spends: Filter,
    own_per_day: f64,
) {
    let set_aside = total(rules, demands, sets_aside);
    let spent = total(rules, demands, spends);
    let both = set_aside.min(spent - own_per_day).max(0.0);
    scale(demands, sets_aside, share_up_to(both / 2.0, set_aside));
    scale(demands, spends, share_up_to(spent - both / 2.0, spent));
}

type Filter<'f> = &'f dyn Fn(&Demand) -> bool;

/// Returns the share of the covered demands' money that fits under a limit's totals per period; 1
/// if the limit has no period.
fn share_that_fits(rules: &Scenario, demands: &[Demand], is_covered: Filter, limit: Limit) -> f64 {
    let Some(period) = limit.period_days() else { return 1.0 };
    let asks = |group: GroupId| {
        let mut covered =
            demands.iter().filter(|demand| demand.per_day() > 0.0 && is_covered(demand));
        covered.any(|demand| rules.bodies[demand.source(rules).body.idx()].groups.contains(&group))
    };
    let proposers = rules.groups.iter().enumerate().filter(|(at, _)| asks(GroupId::at(*at)));
    let of_members = limit.per_member.map(|each| {
        each.major() * proposers.map(|(_, group)| f64::from(group.count.max(1))).sum::<f64>()
    });
    let per_period =
        of_members.into_iter().chain(limit.amount.map(Money::major)).fold(f64::INFINITY, f64::min);
    let per_day = per_period * n_periods(rules, period) / rules.clock.days(rules.horizon);
    share_up_to(per_day, total(rules, demands, is_covered))
}

/// Returns how many periods of this many days begin in a run, and at least 1. A last period is
/// ignored if at most 2 % of it lies within the run.
fn n_periods(rules: &Scenario, days: f64) -> f64 {
    // A month or a quarter has its mean length here, so a year may seem a little more than twelve.
    const TOLERANCE: f64 = 0.02;
    (rules.clock.days(rules.horizon) / days - TOLERANCE).ceil().max(1.0)
}

fn total(rules: &Scenario, demands: &[Demand], is_among: Filter) -> f64 {
    demands.iter().filter(|demand| is_among(demand)).map(|demand| demand.money_per_day(rules)).sum()
}

fn scale(demands: &mut [Demand], is_among: Filter, factor: f64) {
    demands.iter_mut().filter(|demand| is_among(demand)).for_each(|demand| demand.share *= factor);
}

/// Returns `most / whole`, capped at 1.
fn share_up_to(most: f64, whole: f64) -> f64 {
    if whole > most { most / whole } else { 1.0 }
}
