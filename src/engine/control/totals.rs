//! What limits and wallets let one stream of requests be paid in a whole run.

use crate::scenario::{Approvers, Limit, Period, Scenario, Source, SpendingControl};
use folkmoot_base::units::{BodyId, Money, Tick, Ticks};

/// The bounds that limits and wallets put on a stream's payments. A bound that nothing sets is
/// `None`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Totals {
    /// The most that can be paid in a run: the least of the totals, each times its periods.
    pub allowed: Option<Money>,
    /// The ticks until the tightest total is first renewed; `None` if its period is rolling, or it
    /// is not renewed within the run.
    pub renewal: Option<Ticks>,
    /// The most that one request may cost.
    pub largest_cost: Option<Money>,
    /// Whether any of the limits sends a request that exceeds it to a further stage, instead of
    /// refusing the request.
    pub refers: bool,
    /// Whether the requests are paid from a wallet. A wallet that budgets, decisions or funders
    /// refill sets no total.
    pub has_wallet: bool,
    /// Every total that the requests count towards.
    pub all: Vec<Total>,
}

/// The amount that one limit or wallet allows per period, and the number of periods in a run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Total {
    /// The limit or wallet.
    pub control: SpendingControl,
    /// The sum for one period.
    pub amount: Money,
    /// The period after which the total is renewed; `None` if it never is.
    pub period: Option<Period>,
    /// The periods that begin in a run.
    pub n_periods: u64,
}

impl Total {
    /// Returns what the total allows in a whole run.
    pub fn allowed(&self) -> Money {
        Money(self.amount.0.saturating_mul(self.n_periods))
    }
}

impl Totals {
    /// Returns the bounds on the requests of a stream that `n_askers` members make, and that have
    /// the approvers `by`.
    pub fn of(rules: &Scenario, source: &Source, by: Approvers, n_askers: u64) -> Totals {
        let mut totals = Totals::default();
        for (control, limit) in rules.limits_on(source, by) {
            totals.add_limit(rules, control, limit, n_askers);
        }
        if let Some(body) = rules.wallet_of(source) {
            totals.add_wallet(rules, body);
        }
        totals
    }

    /// Returns the total that allows least in a run; `None` if there is no total.
    pub fn tightest(&self) -> Option<Total> {
        self.all.iter().copied().min_by_key(Total::allowed)
    }

    fn add_limit(
        &mut self,
        rules: &Scenario,
        control: SpendingControl,
        limit: Limit,
        n_askers: u64,
    ) {
        self.refers |= limit.beyond.is_some();
        self.largest_cost = self.largest_cost.into_iter().chain(limit.largest_cost()).min();

        let of_members = limit.per_member.map(|each| Money(each.0.saturating_mul(n_askers)));
        if let Some(amount) = limit.amount.into_iter().chain(of_members).min() {
            self.add_total(rules, control, amount, limit.period());
        }
    }

    fn add_wallet(&mut self, rules: &Scenario, body: BodyId) {
        let Some(wallet) = rules.bodies[body.idx()].wallet else { return };
        self.has_wallet = true;

        if rules.wallet_can_exceed_amount(body) {
            return;
        }

        self.largest_cost = self.largest_cost.into_iter().chain([wallet.amount]).min();
        let period = wallet.every.map(Period::Fixed);
        self.add_total(rules, SpendingControl::Wallet(body), wallet.amount, period);
    }

    fn add_total(
        &mut self,
        rules: &Scenario,
        control: SpendingControl,
        amount: Money,
        period: Option<Period>,
    ) {
        let renewals = period.map_or_else(Vec::new, |period| renewals(rules, period));
        let total = Total { control, amount, period, n_periods: 1 + renewals.len() as u64 };
        let allowed = total.allowed();
        self.all.push(total);

        if self.allowed.is_none_or(|known| allowed < known) {
            let rolls = matches!(period, Some(Period::Rolling(_)));
            self.allowed = Some(allowed);
            self.renewal = if rolls { None } else { renewals.first().copied() };
        }
    }
}

/// Returns the times in a run at which a total is renewed, if it is always spent at once.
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
