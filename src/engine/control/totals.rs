//! What limits and wallets let one stream of requests be paid in a whole run.

use crate::scenario::{Approvers, Limit, Pays, Period, Scenario, Source};
use folkmoot_base::units::{BodyId, Money, Tick, Ticks};

/// The bounds on some requests. Each is `None` where nothing sets it.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Totals {
    /// The least of the totals, each times its periods in the run.
    pub allowed: Option<Money>,
    /// When that total is first renewed all at once.
    pub renewal: Option<Ticks>,
    /// The most that one request may cost.
    pub largest_cost: Option<Money>,
    /// Whether a request beyond a total goes to a further stage, instead of being refused.
    pub refers: bool,
    /// Whether a wallet pays. One that decisions or funders refill sets no total.
    pub has_wallet: bool,
}

impl Totals {
    pub(super) fn of(rules: &Scenario, source: &Source, by: Approvers, n_askers: u64) -> Totals {
        let mut totals = Totals::default();
        for (_, limit) in rules.limits_on(source, by) {
            totals.add_limit(rules, limit, n_askers);
        }
        if let Some(body) = rules.wallet_of(source) {
            totals.add_wallet(rules, body);
        }
        totals
    }

    fn add_limit(&mut self, rules: &Scenario, limit: Limit, n_askers: u64) {
        self.refers |= limit.beyond.is_some();
        self.largest_cost = self.largest_cost.into_iter().chain(limit.largest_cost()).min();

        let of_members = limit.per_member.map(|each| Money(each.0.saturating_mul(n_askers)));
        if let Some(amount) = limit.amount.into_iter().chain(of_members).min() {
            self.add_total(rules, amount, limit.period());
        }
    }

    fn add_wallet(&mut self, rules: &Scenario, body: BodyId) {
        let Some(wallet) = rules.bodies[body.idx()].wallet else { return };
        self.has_wallet = true;

        let gets_budgets = rules.cells.iter().any(|cell| cell.body == body)
            && rules.sources.iter().any(|it| it.pays == Pays::Budgets && it.refills.is_none());
        if gets_budgets || rules.is_refilled_by_decision(body) || rules.has_own_funders(body) {
            return;
        }

        self.largest_cost = self.largest_cost.into_iter().chain([wallet.amount]).min();
        self.add_total(rules, wallet.amount, wallet.interval().map(Period::Fixed));
    }

    fn add_total(&mut self, rules: &Scenario, amount: Money, period: Option<Period>) {
        let renewals = period.map_or_else(Vec::new, |period| renewals(rules, period));
        let allowed = Money(amount.0.saturating_mul(1 + renewals.len() as u64));

        if self.allowed.is_none_or(|known| allowed < known) {
            let rolls = matches!(period, Some(Period::Rolling(_)));
            self.allowed = Some(allowed);
            self.renewal = if rolls { None } else { renewals.first().copied() };
        }
    }
}

/// Returns the times of a run at which a total is free again for somebody who always uses it at once.
fn renewals(rules: &Scenario, period: Period) -> Vec<Ticks> {
    let mut all = Vec::new();
    let mut last_use = Tick(0);
    for now in (1..rules.horizon.0).map(Tick) {
        if rules.period_start(period, now) > last_use {
            all.push(Ticks(now.0));
            last_use = now;
        }
    }
    all
}
