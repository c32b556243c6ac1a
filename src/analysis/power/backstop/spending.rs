//! Adds up what the flows ask for while they are open, and cuts it to the limits, the wallets and
//! the money.
//!
//! A flow that closes early cannot use what a limit allows only later. So each control goes through
//! the flows in the order of their closing days, and gives each what is left by its day.

use super::closing::Closing;
use super::flows::{Flow, scaled};
use super::money::Funds;
use super::side::Principals;
use crate::power::wallets::share_for_wallet;
use folkmoot_base::format::distinct;
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{BodyId, CellId, KindId, Money, Ticks};
use folkmoot_engine::scenario::{ExpectedRequest, Limit, Scenario, SpendingControl, route_beyond};

/// A smaller part of a claim that a limit cuts off is an error of rounding.
const MIN_EXCESS: f64 = 1e-9;

/// A last period does not count if at most this share of it has passed. A month has its mean length
/// here, so a year may seem a little more than twelve.
const PERIOD_TOLERANCE: f64 = 0.02;

/// What one flow is paid against the side.
struct Claim<'w> {
    flow: Flow<'w>,
    open_for: Ticks,
    /// The limits that the flow counts towards.
    controls: Vec<SpendingControl>,
    /// The money, in major units.
    amount: f64,
}

/// The claims of all open flows.
struct Claims<'a, 'w> {
    closing: &'a Closing<'w>,
    rules: &'w Scenario,
    all: Vec<Claim<'w>>,
}

/// What the wallets hold when the dispute begins.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Wallets {
    /// Their opening amounts, as in a staged dispute.
    BeforeRefill,
    /// Also one refill of each stream that the side then blocks.
    AfterRefill,
}

/// Returns the spending that the side cannot prevent in a run, in major units; `None` if an open
/// flow cannot be counted.
pub(super) fn unpreventable<'w>(
    closing: &Closing<'w>,
    side: &Principals,
    flows: &[Flow<'w>],
    wallets: Wallets,
) -> Option<f64> {
    let rules = closing.calendar.rules;
    let mut claims = Claims { closing, rules, all: Vec::new() };
    for flow in flows {
        claims.add(flow.clone())?;
    }

    // What one body refers to another may exceed that one's limit in turn.
    let bodies = || (0..rules.bodies.len()).map(BodyId::at);
    for _ in 0..=rules.limits().filter(|limit| limit.beyond.is_some()).count() {
        for body in bodies() {
            claims.cut_to_limit(SpendingControl::Body(body))?;
        }
    }
    let cells = (0..rules.cells.len()).map(|at| SpendingControl::Cell(CellId::at(at)));
    let kinds = (0..rules.kinds.len()).map(|at| SpendingControl::Kind(KindId::at(at)));
    for control in cells.chain(kinds) {
        claims.cut_to_limit(control)?;
    }

    let funds = Funds::of(rules, side);
    for body in bodies() {
        let refill =
            if wallets == Wallets::AfterRefill { last_refill(rules, flows, body) } else { 0.0 };
        claims.cut_to_wallet(body, &funds, refill);
    }
    if closing.calendar.seats.world.treasury().is_limited() {
        // What is pledged to a wallet pays for no request to the common pool.
        let is_from_pool =
            |flow: &Flow| flow.is_spending() && rules.wallet_of(flow.source).is_none();
        let pool = Funds::of_pool(rules, side);
        let per_day = flows.iter().filter(|it| is_from_pool(it)).map(Flow::money_per_day).sum();
        claims.cut(&|claim| is_from_pool(&claim.flow), &|time| pool.spendable(time, per_day));

        let per_day = flows.iter().filter(|it| it.is_spending()).map(Flow::money_per_day).sum();
        claims.cut(&|claim| claim.flow.is_spending(), &|time| funds.spendable(time, per_day));
    }

    let spending = claims.all.iter().filter(|claim| claim.flow.is_spending());
    Some(spending.fold(0.0, |sum, claim| sum + claim.amount))
}

impl<'w> Claims<'_, 'w> {
    /// Adds the claim of a flow. Requests that are too large for a limit are refused, or take the
    /// route beyond that limit. Returns `None` if a flow cannot be counted.
    fn add(&mut self, mut flow: Flow<'w>) -> Option<()> {
        if let Some((most, _)) = self.rules.largest_payment(flow.source, flow.cost) {
            flow.requests.retain(|it| it.cost <= most);
        }
        if flow.requests.is_empty() || flow.is_closed_at_once() {
            return Some(());
        }

        let limits: Vec<_> = self.rules.limits_on(flow.source, flow.approvers()).collect();
        for (control, limit) in &limits {
            let Some(most) = limit.largest_cost() else { continue };
            let (within, too_large) = flow.requests.iter().partition(|it| it.cost <= most);
            flow.requests = within;
            self.refer(&flow, *control, too_large)?;
        }

        let open_for = flow.open_for?;
        let controls = limits.into_iter().map(|(control, _)| control).collect();
        let amount = self.amount_asked(&flow, open_for);
        self.all.push(Claim { flow, open_for, controls, amount });
        Some(())
    }

    /// Adds the claim of some requests of a flow that exceed a limit, if they then take a further
    /// stage. Returns `None` if that route cannot be counted.
    fn refer(
        &mut self,
        flow: &Flow<'w>,
        control: SpendingControl,
        requests: Vec<ExpectedRequest>,
    ) -> Option<()> {
        let SpendingControl::Body(body) = control else { return Some(()) };
        let route = route_beyond(&flow.route, body).filter(|route| *route != flow.route);
        let Some(route) = route.filter(|_| !requests.is_empty()) else { return Some(()) };

        let beyond = self.closing.time_to_close(flow.source.kind, &route, flow.cost, &flow.stages);
        let open_for = beyond.zip(flow.open_for).map(|(beyond, within)| beyond.min(within));
        self.add(Flow { route, requests, open_for, ..flow.clone() })
    }

    /// Returns what a flow asks for while it is open, without the later instalments that the side
    /// can cancel in a review.
    fn amount_asked(&self, flow: &Flow, open_for: Ticks) -> f64 {
        let days = self.rules.clock.days(open_for);
        let whole = flow.money_per_day() * days;
        let instalments = self.rules.kinds[flow.source.kind.idx()].instalments;
        let Some((terms, reviewers)) = instalments.and_then(|it| Some((it, it.reviewed_by?)))
        else {
            return whole;
        };

        let unreviewed = self.closing.time_to_majority(reviewers).unwrap_or(open_for).min(open_for);
        let reviewed_days = days - self.rules.clock.days(unreviewed);
        let is_in_parts =
            |it: &&ExpectedRequest| terms.cost_above.is_none_or(|floor| it.cost > floor);
        let in_parts = flow.requests.iter().filter(is_in_parts);
        let per_day: f64 = in_parts.map(|it| it.cost.major() * it.per_day).sum();
        whole - per_day * reviewed_days * (1.0 - 1.0 / f64::from(terms.count.max(1)))
    }

    /// Cuts the claims to the totals of a limit, and refers what a body's limit cuts off. Returns
    /// `None` if the route beyond that limit cannot be counted.
    fn cut_to_limit(&mut self, control: SpendingControl) -> Option<()> {
        let rules = self.rules;
        let is_covered = |claim: &Claim| claim.controls.contains(&control);
        let limit = rules.limit_of(control);
        let Some((limit, period)) = limit.and_then(|it| Some((it, it.period_days()?))) else {
            return Some(());
        };

        let per_period = self.total_per_period(limit, &is_covered);
        let asked: Vec<f64> = self.all.iter().map(|claim| claim.amount).collect();
        self.cut(&is_covered, &|time| per_period * n_periods(rules.clock.days(time), period));

        for (at, asked) in asked.into_iter().enumerate() {
            let excess = if asked > 0.0 { 1.0 - self.all[at].amount / asked } else { 0.0 };
            if excess > MIN_EXCESS {
                let flow = self.all[at].flow.clone();
                self.all[at].flow.requests = scaled(&flow.requests, 1.0 - excess);
                self.refer(&flow, control, scaled(&flow.requests, excess))?;
            }
        }
        Some(())
    }

    /// Returns what a limit allows in one period, to all who make the claims that it covers.
    fn total_per_period(&self, limit: &Limit, is_covered: &dyn Fn(&Claim) -> bool) -> f64 {
        let covered = self.all.iter().filter(|claim| is_covered(claim));
        let groups = covered.flat_map(|it| &self.rules.bodies[it.flow.source.body.idx()].groups);
        let counts = distinct(groups).into_iter().map(|id| self.rules.groups[id.idx()].count);
        let n_askers: f64 = counts.map(f64::from).sum();

        let of_members = limit.per_member.map(|each| each.major() * n_askers);
        of_members.into_iter().chain(limit.amount.map(Money::major)).fold(f64::INFINITY, f64::min)
    }

    /// Cuts the claims on a wallet to its opening amount, its `last_refill` and what it gains.
    fn cut_to_wallet(&mut self, body: BodyId, funds: &Funds, last_refill: f64) {
        let rules = self.rules;
        let Some(wallet) = rules.bodies[body.idx()].wallet else { return };

        let refill = |claim: &Claim| {
            (claim.open_for, claim.amount * share_for_wallet(rules, claim.flow.source, body))
        };
        let refills: Vec<(Ticks, f64)> = self.all.iter().map(refill).collect();
        let allowed = |time: Ticks| {
            let n_top_ups =
                wallet.every.map_or(0, |every| every.n_within(time, rules.clock).saturating_sub(1));
            let so_far = |(open_for, amount): &(Ticks, f64)| {
                amount * (f64::from(time.0) / f64::from(open_for.0)).min(1.0)
            };
            f64::from(1 + n_top_ups) * wallet.amount.major()
                + last_refill
                + refills.iter().map(so_far).sum::<f64>()
                + funds.pledged_to(body, time)
        };
        let is_covered = |claim: &Claim| {
            claim.flow.is_spending() && rules.wallet_of(claim.flow.source) == Some(body)
        };
        self.cut(&is_covered, &allowed);
    }

    /// Cuts some claims, so that those which have closed by any day get at most what is `allowed`
    /// until then.
    fn cut(&mut self, is_covered: &dyn Fn(&Claim) -> bool, allowed: &dyn Fn(Ticks) -> f64) {
        let mut covered: Vec<&mut Claim> =
            self.all.iter_mut().filter(|it| is_covered(it)).collect();
        covered.stable_sort_by_key(|claim| claim.open_for);

        let mut paid = 0.0;
        for same_day in covered.chunk_by_mut(|one, next| one.open_for == next.open_for) {
            let asked: f64 = same_day.iter().map(|claim| claim.amount).sum();
            let left = (allowed(same_day[0].open_for) - paid).max(0.0);
            if asked > left {
                same_day.iter_mut().for_each(|claim| claim.amount *= left / asked);
            }
            paid += asked.min(left);
        }
    }
}

/// Returns what a wallet gets from one mean request of each stream that the side can block, in
/// major units.
fn last_refill(rules: &Scenario, flows: &[Flow], body: BodyId) -> f64 {
    let mut sum = 0.0;
    for flow in flows.iter().filter(|flow| flow.is_closed_at_once()) {
        let requests_per_day: f64 = flow.source.expected().map(|it| it.per_day).sum();
        sum += share_for_wallet(rules, flow.source, body) * flow.money_per_day() / requests_per_day;
    }
    sum
}

/// Returns how many periods begin within some days, if the first begins at once.
fn n_periods(days: f64, period_days: f64) -> f64 {
    (days / period_days - PERIOD_TOLERANCE).ceil().max(1.0)
}
