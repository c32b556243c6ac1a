//! Applies the controls on spending: limits, wallets and the reserve. Also pays in regular income.

use crate::scenario::{Approvers, Limit, Pays, Source, SpendingControl};
use crate::world::World;
use folkmoot_base::units::{BodyId, CellId, Money, PartyId, ProposalId};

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

    /// Returns the largest cost up to `cost` that the controls on a source allow a member today. A cost that could not be paid without
    /// any control stays as it is: a control must not turn it into one that can.
    pub(in crate::world) fn largest_allowed_cost(&self, source: &Source, proposer: PartyId, mut cost: Money) -> Money {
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
            let by = if has_body_limits { self.scenario.approvers_if_passed(source, cost) } else { Approvers::default() };
            match self.scenario.limits_on(source, by).map(|(control, limit)| self.allowance(control, limit, proposer)).min() {
                Some(allowed) if allowed < cost => cost = allowed,
                _ => return cost,
            }
        }
    }

    /// Returns how much of a cost is beyond what limits for each member leave a party, should all its open proposals pass.
    pub(in crate::world) fn excess_for_member(&self, source: &Source, party: PartyId, cost: Money) -> Money {
        if !self.features.period_limits || self.scenario.limits().all(|limit| limit.per_member.is_none()) {
            return Money(0);
        }
        let open = self.open_proposals.open().iter().map(|slot| self.states[slot.idx()].proposal.idx());
        let own = open.filter(|at| self.proposals.proposer[*at] == party && self.proposals.outcome[*at].is_none());
        let asked = cost + own.map(|at| self.proposals.cost[at]).sum();
        let limits = self.scenario.limits_on(source, self.scenario.approvers_if_passed(source, cost));
        let left = limits.filter_map(|(control, limit)| self.left_for_member(control, limit, party)).min();
        left.map_or(Money(0), |left| Money(asked.0.saturating_sub(left.0)).min(cost))
    }

    /// Returns the control under which a new proposal is too large to be considered.
    pub(in crate::world) fn exceeded_request_limit(&self, source: &Source, cost: Money) -> Option<SpendingControl> {
        let mut limits = self.scenario.limits_on(source, Approvers::default());
        limits.find(|(_, limit)| limit.request.is_some_and(|largest| cost > largest)).map(|(control, _)| control)
    }

    /// Returns the control that keeps an accepted proposal from being paid.
    pub(super) fn blocking_control(&self, proposal: ProposalId) -> Option<SpendingControl> {
        let (source, cost) = (self.source_of(proposal), self.proposals.cost[proposal.idx()]);
        let mut limits = self.scenario.limits_on(source, self.approvers_of(proposal));
        let proposer = self.proposals.proposer[proposal.idx()];
        if let Some((control, _)) = limits.find(|(control, limit)| cost > self.allowance(*control, *limit, proposer)) {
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

    /// Counts a funded proposal towards the limits that are in force, and those that a change may bring.
    pub(super) fn count_towards_limits(&mut self, proposal: ProposalId) {
        if !self.features.period_limits {
            return;
        }
        for control in self.scenario.controls_on(self.source_of(proposal), self.approvers_of(proposal)) {
            if !self.root.changes.is_empty() || self.scenario.limit_of(control).is_some() {
                self.commitments.record(control, self.now, proposal, self.proposals.cost[proposal.idx()]);
            }
        }
    }

    fn approvers_of(&self, proposal: ProposalId) -> Approvers {
        self.states[self.proposals.slot[proposal.idx()].idx()].approvers
    }

    /// Returns the most that one more proposal of a member may cost under a limit.
    fn allowance(&self, control: SpendingControl, limit: Limit, proposer: PartyId) -> Money {
        let left = limit.amount.zip(limit.period()).map(|(most, period)| {
            let committed = self.commitments.total_since(control, self.scenario.period_start(period, self.now));
            Money(most.0.saturating_sub(committed.0))
        });
        [limit.request, left, self.left_for_member(control, limit, proposer)]
            .into_iter()
            .flatten()
            .min()
            .unwrap_or(Money(u64::MAX))
    }

    /// Returns what is left of a member's own total in this period; `None` if the limit sets none.
    fn left_for_member(&self, control: SpendingControl, limit: Limit, member: PartyId) -> Option<Money> {
        let (most, from) = (limit.per_member?, self.scenario.period_start(limit.period()?, self.now));
        let committed = self.commitments.part_since(control, from, |proposal| self.proposals.proposer[proposal.idx()] == member);
        Some(Money(most.0.saturating_sub(committed.0)))
    }
}
