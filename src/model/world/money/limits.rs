//! Applies the controls on spending: limits, wallets and the reserve. Also pays in regular income.

use crate::reuse::reusable;
use crate::scenario::{Limit, Pays, Source, SpendingControl};
use crate::world::World;
use folkmoot_base::units::{BodyId, CellId, Money, ProposalId};

/// What has been paid under each limit per period: the control, the number of its latest period, and the total in that.
#[derive(Default)]
pub(in crate::world) struct PeriodTotals {
    totals: Vec<(SpendingControl, u32, Money)>,
}

reusable!(PeriodTotals: totals);

impl World<'_> {
    /// Pays in the income that is due.
    pub(crate) fn receive_due_income(&mut self) {
        if let Some(income) = self.scenario.organisation.treasury.income.filter(|income| self.is_due(income.every)) {
            self.treasury.receive_income(income.amount);
        }
    }

    /// Fills the wallets at the start, and tops them up when that is due.
    pub(crate) fn top_up_wallets(&mut self) {
        for (at, body) in self.scenario.bodies.iter().enumerate() {
            if body.wallet.is_some_and(|wallet| wallet.every.map_or(self.now.0 == 0, |every| self.is_due(every))) {
                self.top_up_wallet(BodyId::at(at));
            }
        }
    }

    pub(in crate::world) fn top_up_wallet(&mut self, body: BodyId) {
        if let Some(wallet) = self.scenario.bodies[body.idx()].wallet {
            let missing = Money(wallet.amount.0.saturating_sub(self.treasury.wallet_of(body).0));
            self.fill_wallet(body, missing.min(self.free_above_reserve(false)));
        }
    }

    pub(super) fn fill_wallet(&mut self, body: BodyId, amount: Money) {
        let cell = self.scenario.cells.iter().position(|cell| cell.body == body).map(CellId::at);
        if cell.is_none_or(|cell| self.teams[cell.idx()].is_open) {
            self.treasury.fill_wallet(body, cell, amount);
        }
    }

    /// Returns the free money that can be spent, with or without the reserve.
    pub(in crate::world) fn free_above_reserve(&self, uses_reserve: bool) -> Money {
        let reserve = self.scenario.organisation.treasury.reserve.filter(|_| !uses_reserve).unwrap_or_default();
        Money(self.treasury.free().0.saturating_sub(reserve.0))
    }

    /// Returns the most that one proposal of a source could be paid today; limits aside.
    pub(in crate::world) fn money_within_reach(&self, source: &Source) -> Money {
        if let Some(body) = self.scenario.wallet_of(source) {
            return self.treasury.wallet_of(body);
        }
        let budget = source.cell().map_or(Money(0), |cell| self.treasury.budget_of(cell));
        let free = self.free_above_reserve(self.scenario.kinds[source.kind.idx()].uses_reserve);
        if self.treasury.is_limited() { free.max(budget) } else { Money(u64::MAX) }
    }

    /// Returns the largest cost up to `cost` that the controls on a source allow today. A cost that could not be paid without
    /// any control stays as it is: a control must not turn it into one that can.
    pub(in crate::world) fn largest_allowed_cost(&self, source: &Source, mut cost: Money) -> Money {
        let pool = &self.treasury;
        let wallet = self.scenario.wallet_of(source).map_or(Money(0), |body| pool.wallet_of(body));
        let budget = source.cell().map_or(Money(0), |cell| pool.budget_of(cell));
        if pool.is_limited() && cost > (pool.free() + wallet).max(budget) {
            return cost;
        }
        if self.scenario.wallet_of(source).is_some() || self.scenario.organisation.treasury.reserve.is_some() {
            cost = cost.min(self.money_within_reach(source));
        }
        // A smaller proposal may come before another body, with a lower limit.
        let has_body_limits = self.scenario.bodies.iter().any(|body| body.limit.is_some());
        loop {
            let limits = self.scenario.limits_on(source, has_body_limits.then(|| self.scenario.approver(source, cost)).flatten());
            match limits.map(|(control, limit)| self.allowance(control, limit)).min() {
                Some(allowed) if allowed < cost => cost = allowed,
                _ => return cost,
            }
        }
    }

    /// Returns the control under which a new proposal is too large to be considered.
    pub(in crate::world) fn exceeded_request_limit(&self, source: &Source, cost: Money) -> Option<SpendingControl> {
        let mut limits = self.scenario.limits_on(source, None);
        limits.find(|(_, limit)| limit.request.is_some_and(|largest| cost > largest)).map(|(control, _)| control)
    }

    /// Returns the control that keeps an accepted proposal from being paid.
    pub(super) fn blocking_control(&self, proposal: ProposalId) -> Option<SpendingControl> {
        let (source, cost) = (self.source_of(proposal), self.proposals.cost[proposal.idx()]);
        let mut limits = self.scenario.limits_on(source, self.approver_of(proposal));
        if let Some((control, _)) = limits.find(|(control, limit)| cost > self.allowance(*control, *limit)) {
            return Some(control);
        }
        if let Some(body) = self.scenario.wallet_of(source) {
            return (cost > self.treasury.wallet_of(body)).then_some(SpendingControl::Wallet(body));
        }
        let is_local = self.proposals.local[proposal.idx()];
        let needs_pool = match source.pays {
            Pays::Nothing => false,
            Pays::Budgets => source.refills.is_some(),
            Pays::Work(cell) => !is_local || cost > self.treasury.budget_of(cell),
            Pays::AtOnce => true,
        };
        let spendable = self.free_above_reserve(self.scenario.kinds[source.kind.idx()].uses_reserve);
        (needs_pool && spendable < cost && cost <= self.treasury.free()).then_some(SpendingControl::Reserve)
    }

    /// Counts a funded proposal towards its limits per period.
    pub(super) fn count_towards_limits(&mut self, proposal: ProposalId) {
        for (control, limit) in self.scenario.limits_on(self.source_of(proposal), self.approver_of(proposal)) {
            if let Some((period, paid)) = self.period_total(control, limit) {
                self.period_totals.totals.retain(|(other, ..)| *other != control);
                self.period_totals.totals.push((control, period, paid + self.proposals.cost[proposal.idx()]));
            }
        }
    }

    fn approver_of(&self, proposal: ProposalId) -> Option<BodyId> {
        self.states[self.proposals.slot[proposal.idx()].idx()].approver
    }

    /// Returns the most that one more proposal may cost under a limit.
    fn allowance(&self, control: SpendingControl, limit: Limit) -> Money {
        let left =
            limit.amount.zip(self.period_total(control, limit)).map(|(most, (_, paid))| Money(most.0.saturating_sub(paid.0)));
        left.into_iter().chain(limit.request).min().unwrap_or(Money(u64::MAX))
    }

    /// Returns the number of the current period and what has been paid in it; `None` for a limit without periods.
    fn period_total(&self, control: SpendingControl, limit: Limit) -> Option<(u32, Money)> {
        let period = self.now.0 / limit.every?.ticks(self.scenario.clock).0;
        let total = self.period_totals.totals.iter().find(|total| (total.0, total.1) == (control, period));
        Some((period, total.map_or(Money(0), |total| total.2)))
    }
}
