//! Applies the controls on spending: limits, wallets and the reserve. Also pays in regular income.

use crate::scenario::{Approvers, Limit, Pays, Source, SpendingControl, Wallet, stage_beyond};
use crate::world::decisions::askers::Asker;
use crate::world::{Decisions, Finance, Run, Work};
use folkmoot_base::rules::route::Step;
use folkmoot_base::units::{BodyId, CellId, Money, PartyId, ProposalId};

/// The days ahead for which members count a wallet's future top-ups as available; assumed.
const DAYS_OF_FORESIGHT: f64 = 366.0;

impl Finance {
    /// Pays in the income that is due.
    pub(crate) fn receive_due_income(&mut self, run: &Run) {
        if let Some(income) =
            run.in_force.organisation.treasury.income.filter(|income| run.is_due(income.every))
        {
            self.treasury.receive_income(income.amount);
        }
    }

    /// Tops up each wallet whose top-up is due, as far as there is free money above the reserve. A
    /// wallet without an interval is filled only in the first tick, and that of a cell only while
    /// the cell is open.
    pub(crate) fn top_up_wallets(&mut self, run: &Run, work: &Work) {
        for (at, body) in run.in_force.bodies.iter().enumerate() {
            if body.wallet.is_some_and(|wallet| {
                wallet.every.map_or(run.now.0 == 0, |every| run.is_due(every))
            }) {
                self.top_up_wallet(run, work, BodyId::at(at));
            }
        }
    }

    pub(crate) fn top_up_wallet(&mut self, run: &Run, work: &Work, body: BodyId) {
        if let Some(wallet) = run.in_force.bodies[body.idx()].wallet {
            let missing = Money(wallet.amount.0.saturating_sub(self.treasury.wallet_of(body).0));
            self.fill_wallet(run, work, body, missing.min(self.free_above_reserve(run, false)));
        }
    }

    pub(crate) fn fill_wallet(&mut self, run: &Run, work: &Work, body: BodyId, amount: Money) {
        let cell = run.in_force.cells.iter().position(|cell| cell.body == body).map(CellId::at);
        if cell.is_none_or(|cell| work.cells[cell.idx()].is_open) {
            self.treasury.fill_wallet(body, cell, amount);
        }
    }

    /// Returns the free pool less the reserve, at least zero; the whole free pool if
    /// `uses_reserve`.
    pub(crate) fn free_above_reserve(&self, run: &Run, uses_reserve: bool) -> Money {
        let reserve = run
            .in_force
            .organisation
            .treasury
            .reserve
            .filter(|_| !uses_reserve)
            .unwrap_or_default();
        Money(self.treasury.free().0.saturating_sub(reserve.0))
    }

    /// Returns the most that one proposal of a stream could be paid today, ignoring spending
    /// limits: its wallet, or else the larger of the spendable pool and its cell's budget. Without
    /// a wallet, an unlimited treasury gives `u64::MAX`.
    pub(crate) fn money_within_reach(&self, run: &Run, source: &Source) -> Money {
        if let Some(body) = run.in_force.wallet_of(source) {
            return self.treasury.wallet_of(body);
        }
        let budget = source.cell().map_or(Money(0), |cell| self.treasury.budget_of(cell));
        let free = self.free_above_reserve(run, run.in_force.kinds[source.kind.idx()].uses_reserve);
        if self.treasury.is_limited() { free.max(budget) } else { Money(u64::MAX) }
    }

    /// Returns what a body's wallet holds, with a year's top-ups as far as there is money for them.
    pub(crate) fn wallet_for_a_year(&self, run: &Run, body: BodyId) -> Money {
        let held = self.treasury.wallet_of(body);
        let Some(Wallet { amount, every: Some(every) }) = run.in_force.bodies[body.idx()].wallet
        else {
            return held;
        };

        let clock = run.in_force.clock;
        let n_top_ups = (DAYS_OF_FORESIGHT / clock.days(every.length.ticks(clock))) as u64;
        let outside = self.treasury.at_hand() - self.treasury.in_wallets();
        held + Money(amount.0.saturating_mul(n_top_ups)).min(outside)
    }

    /// Returns the largest cost up to `cost` that the controls on a source allow a member today. A
    /// cost that could not be paid without any control stays as it is: a control must not turn it
    /// into one that can.
    pub(crate) fn largest_allowed_cost(
        &self,
        run: &Run,
        decisions: &Decisions,
        source: &Source,
        proposer: PartyId,
        mut cost: Money,
    ) -> Money {
        let asker = Asker::Member(proposer);
        let pool = &self.treasury;
        let wallet = run.in_force.wallet_of(source).map_or(Money(0), |body| pool.wallet_of(body));
        let budget = source.cell().map_or(Money(0), |cell| pool.budget_of(cell));
        if pool.is_limited() && cost > (pool.free() + wallet).max(budget) {
            return cost;
        }

        if run.in_force.wallet_of(source).is_some()
            || run.in_force.organisation.treasury.reserve.is_some()
        {
            cost = cost.min(self.money_within_reach(run, source));
        }

        // A smaller proposal may come before another body, with a lower limit.
        let has_body_limits = run.in_force.bodies.iter().any(|body| body.limit.is_some());
        loop {
            let by = if has_body_limits {
                self.last_approvers(run, decisions, source, asker, cost)
            } else {
                Approvers::default()
            };
            match run
                .in_force
                .limits_on(source, by)
                .map(|(control, limit)| self.allowance(run, decisions, control, limit, asker))
                .min()
            {
                Some(allowed) if allowed < cost => cost = allowed,
                _ => return cost,
            }
        }
    }

    /// Returns whose limits would apply to a proposal of today that passes every stage, including
    /// those to which a limit refers it.
    fn last_approvers(
        &self,
        run: &Run,
        decisions: &Decisions,
        source: &Source,
        asker: Asker,
        cost: Money,
    ) -> Approvers {
        let route = &run.in_force.kinds[source.kind.idx()].route;
        let mut by = run.in_force.approvers_if_passed(source, cost);
        let mut reached = None;
        while let Some(body) = by.approved
            && let Some(higher) = stage_beyond(route, body).filter(|higher| Some(*higher) > reached)
            && self.exceeds_limit_of(run, decisions, body, asker, cost)
        {
            by = by.at_the_end(route, Step::Escalate(higher), source.own_body, cost);
            reached = Some(higher);
        }
        by
    }

    /// Returns whether a cost is more than the limit of a body leaves for a member today.
    pub(crate) fn exceeds_limit_of(
        &self,
        run: &Run,
        decisions: &Decisions,
        body: BodyId,
        asker: Asker,
        cost: Money,
    ) -> bool {
        let limit = run.in_force.bodies[body.idx()].limit;
        limit.is_some_and(|limit| {
            cost > self.allowance(run, decisions, SpendingControl::Body(body), limit, asker)
        })
    }

    /// Returns the part of `cost` that would exceed a party's per-member spending limits, if all
    /// its open proposals passed.
    pub(crate) fn excess_for_member(
        &self,
        run: &Run,
        decisions: &Decisions,
        source: &Source,
        party: PartyId,
        cost: Money,
    ) -> Money {
        if !run.features.period_limits
            || run.in_force.limits().all(|limit| limit.per_member.is_none())
        {
            return Money(0);
        }

        let open = decisions
            .open_proposals
            .open()
            .iter()
            .map(|slot| decisions.states[slot.idx()].proposal.idx());
        let asker = Asker::Member(party);
        let own = open.filter(|at| {
            decisions.asker_of(run, ProposalId::at(*at)) == asker
                && decisions.proposals.outcome()[*at].is_none()
        });
        let asked = cost + own.map(|at| decisions.proposals.cost()[at]).sum();

        let limits = run.in_force.limits_on(source, run.in_force.approvers_if_passed(source, cost));
        let left = limits
            .filter_map(|(control, limit)| {
                self.left_for_member(run, decisions, control, limit, asker)
            })
            .min();
        left.map_or(Money(0), |left| Money(asked.0.saturating_sub(left.0)).min(cost))
    }

    /// Returns the spending limit, wallet or reserve that keeps an accepted proposal from being
    /// paid; `None` if none does, even if the pool lacks the money.
    pub(crate) fn blocking_control(
        &self,
        run: &Run,
        decisions: &Decisions,
        proposal: ProposalId,
    ) -> Option<SpendingControl> {
        let source = decisions.source_of(run, proposal);
        let cost = decisions.proposals.cost()[proposal.idx()];
        let mut limits = run.in_force.limits_on(source, decisions.approvers_of(proposal));
        let asker = decisions.asker_of(run, proposal);
        if let Some((control, _)) = limits
            .find(|(control, limit)| cost > self.allowance(run, decisions, *control, *limit, asker))
        {
            return Some(control);
        }

        if let Some(body) = run.in_force.wallet_of(source) {
            return (cost > self.treasury.wallet_of(body)).then_some(SpendingControl::Wallet(body));
        }

        let is_local = decisions.proposals.local()[proposal.idx()];
        let needs_pool = match source.pays {
            Pays::Nothing => false,
            Pays::Budgets => source.refills.is_some(),
            Pays::Work(cell) => !is_local || cost > self.treasury.budget_of(cell),
            Pays::AtOnce => true,
        };
        let spendable =
            self.free_above_reserve(run, run.in_force.kinds[source.kind.idx()].uses_reserve);
        (needs_pool && spendable < cost && cost <= self.treasury.free())
            .then_some(SpendingControl::Reserve)
    }

    /// Counts a funded proposal's cost towards the spending limits that are in force, and those
    /// that a change of the rules may bring. Does nothing if the scenario has no limit per period.
    pub(crate) fn count_towards_limits(
        &mut self,
        run: &Run,
        decisions: &Decisions,
        proposal: ProposalId,
    ) {
        if !run.features.period_limits {
            return;
        }
        for control in run
            .in_force
            .controls_on(decisions.source_of(run, proposal), decisions.approvers_of(proposal))
        {
            if !run.day_zero.changes.is_empty() || run.in_force.limit_of(control).is_some() {
                self.commitments.record(
                    control,
                    run.now,
                    proposal,
                    decisions.proposals.cost()[proposal.idx()],
                );
            }
        }
    }

    /// Returns the most that one more proposal of a member may cost under a spending limit today;
    /// `u64::MAX` if the limit sets no bound.
    fn allowance(
        &self,
        run: &Run,
        decisions: &Decisions,
        control: SpendingControl,
        limit: Limit,
        asker: Asker,
    ) -> Money {
        let left = limit.amount.zip(limit.period()).map(|(most, period)| {
            let committed =
                self.commitments.total_since(control, run.in_force.period_start(period, run.now));
            Money(most.0.saturating_sub(committed.0))
        });
        [limit.request, left, self.left_for_member(run, decisions, control, limit, asker)]
            .into_iter()
            .flatten()
            .min()
            .unwrap_or(Money(u64::MAX))
    }

    /// Returns what is left of a member's `per_member` allowance under a spending limit in this
    /// period; `None` if the limit sets none.
    fn left_for_member(
        &self,
        run: &Run,
        decisions: &Decisions,
        control: SpendingControl,
        limit: Limit,
        asker: Asker,
    ) -> Option<Money> {
        let most = limit.per_member?;
        let from = run.in_force.period_start(limit.period()?, run.now);
        let committed =
            self.commitments.part_since(control, from, |it| decisions.asker_of(run, it) == asker);
        Some(Money(most.0.saturating_sub(committed.0)))
    }
}

/// Returns the kind of decision or the cell whose limit on a single request `cost` exceeds; `None`
/// if it exceeds neither.
pub(in crate::world) fn exceeded_request_limit(
    run: &Run,
    source: &Source,
    cost: Money,
) -> Option<SpendingControl> {
    let mut limits = run.in_force.limits_on(source, Approvers::default());
    limits
        .find(|(_, limit)| limit.request.is_some_and(|largest| cost > largest))
        .map(|(control, _)| control)
}
