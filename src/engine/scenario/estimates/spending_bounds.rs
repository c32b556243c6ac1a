//! What limits, wallets and the reserve allow, whatever members do.

use crate::scenario::{Approvers, Pays, Scenario, Source, SpendingControl};
use folkmoot_base::rules::route::{self, Ending, Step};
use folkmoot_base::units::{BodyId, Money};
use folkmoot_scenario_file::defaults::median_of_mixture;
use std::collections::BTreeSet;

impl Scenario {
    /// Returns the streams of honest proposals that pay out money, and the adversary's if it does.
    pub fn paying_sources(&self) -> impl Iterator<Item = &Source> + Clone {
        self.sources
            .iter()
            .filter(|it| it.pays != Pays::Nothing && (it.per_day > 0.0 || it.is_attack()))
    }

    /// Returns the median cost of an honest request for work or a purchase, under the first version
    /// of the rules that has any; otherwise one minor unit. Unlike `value.reference_cost`, it
    /// cannot be set and ignores streams that pay nothing.
    pub(crate) fn median_request_cost(&self) -> Money {
        let median = self.all_versions().find_map(|(.., rules)| {
            let paying = rules
                .sources
                .iter()
                .filter(|source| matches!(source.pays, Pays::Work(_) | Pays::AtOnce));
            median_of_mixture(
                &paying.map(|source| (source.per_day, source.cost.clone())).collect::<Vec<_>>(),
            )
        });
        median.map_or(Money(1), |cost| Money((cost * Money::MAJOR as f64).round() as u64))
    }

    /// Returns the approvers of a proposal of this source and cost, for every way through its route
    /// that ends in acceptance.
    pub fn possible_approvers(&self, source: &Source, cost: Money) -> BTreeSet<Approvers> {
        let route = &self.kinds[source.kind.idx()].route;
        let mut found = BTreeSet::new();
        let mut seen = BTreeSet::new();
        let mut open = vec![(route::begin(route, cost), Approvers::default())];
        while let Some((step, before)) = open.pop() {
            match step {
                Step::Passed => _ = found.insert(before),
                Step::Enter(id) | Step::Escalate(id) if seen.insert((id, before)) => {
                    open.extend(route::bypass(route, step, cost).map(|step| (step, before)));
                    let stage = &route[id.idx()];
                    let approved = before.after(stage, source.own_body, Ending::Pass);
                    open.extend(stage.beyond.map(|higher| (Step::Escalate(higher), approved)));
                    let next = |ending| route::advance(route, id, ending, cost, u8::MAX);
                    open.extend(Ending::ALL.map(|ending| {
                        (next(ending), before.after(stage, source.own_body, ending))
                    }));
                }
                _ => {}
            }
        }
        found
    }

    /// Returns the most that one proposal of a source can be paid if it takes the stages for this
    /// cost, and the limit or wallet that sets that amount. Returns `None` if some way to
    /// acceptance has no such bound, or there is no way. The reserve is ignored.
    pub fn largest_payment(
        &self,
        source: &Source,
        cost: Money,
    ) -> Option<(Money, SpendingControl)> {
        let wallet = self.wallet_of(source).filter(|body| !self.wallet_can_exceed_amount(*body));
        let wallet = wallet.and_then(|body| {
            Some((self.bodies[body.idx()].wallet?.amount, SpendingControl::Wallet(body)))
        });
        let lowest = |approver| {
            let limits = self.limits_on(source, approver);
            let amounts =
                limits.filter_map(|(control, limit)| Some((limit.largest_cost()?, control)));
            amounts.chain(wallet).min_by_key(|(amount, _)| *amount)
        };
        let by_approver: Option<Vec<_>> =
            self.possible_approvers(source, cost).into_iter().map(lowest).collect();
        by_approver?.into_iter().max_by_key(|(amount, _)| *amount)
    }

    /// Returns whether a limit or a wallet keeps every proposal of this source and cost from being
    /// paid, whoever approves it.
    pub fn bars(&self, source: &Source, cost: Money) -> bool {
        self.largest_payment(source, cost).is_some_and(|(most, _)| cost > most)
    }

    /// Returns whether [`Scenario::bars`] holds for every cost above `floor` that takes the same
    /// stages; without a floor, for every cost above 0.
    pub fn bars_all_above(&self, source: &Source, floor: Option<Money>) -> bool {
        self.bars(source, Money(floor.unwrap_or_default().0.saturating_add(1)))
    }

    /// Returns whether budgets, refills or its own funders can raise a body's wallet above its
    /// `amount`.
    pub fn wallet_can_exceed_amount(&self, body: BodyId) -> bool {
        let gets_budgets = self.cells.iter().any(|cell| cell.body == body)
            && self.sources.iter().any(|it| it.pays == Pays::Budgets && it.refills.is_none());
        gets_budgets || self.is_refilled_by_decision(body) || self.has_own_funders(body)
    }

    /// Returns whether any proposals ask to refill a body's wallet.
    pub fn is_refilled_by_decision(&self, body: BodyId) -> bool {
        self.paying_sources().any(|source| source.refills == Some(body))
    }

    /// Returns all money that is expected to be paid in during a run, in major units.
    pub fn expected_funds(&self) -> f64 {
        self.groups.iter().map(|group| self.expected_contribution(group)).sum::<f64>()
            + self.expected_revenue().major()
            + self.opening_balance().major()
    }

    /// Returns the reserve, unless every kind of decision that pays may spend it.
    pub fn binding_reserve(&self) -> Option<Money> {
        let is_bound = |source: &Source| !self.kinds[source.kind.idx()].uses_reserve;
        self.organisation.treasury.reserve.filter(|_| self.paying_sources().any(is_bound))
    }

    /// Returns the part of [`Scenario::expected_funds`] that is above the reserve, in major units.
    /// The reserve is ignored if every kind of decision that pays may spend it.
    pub fn spendable_funds(&self) -> f64 {
        (self.expected_funds() - self.binding_reserve().unwrap_or_default().major()).max(0.0)
    }
}
