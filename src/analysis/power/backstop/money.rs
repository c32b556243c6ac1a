//! The money that has come in by a day of the dispute. The side pays its dues, and withholds its
//! later tranches unless they stay due.

use super::side::Principals;
use folkmoot_base::units::{BodyId, GroupId, Ticks};
use folkmoot_engine::scenario::{Group, Scenario};

/// What the groups pay, and when.
pub(super) struct Funds<'r> {
    rules: &'r Scenario,
    payers: Vec<Payer<'r>>,
}

/// A group, with what it would pay in a whole run, in major units.
struct Payer<'r> {
    group: &'r Group,
    pledges: f64,
    dues: f64,
    withholds: bool,
}

impl<'r> Funds<'r> {
    pub(super) fn of(rules: &'r Scenario, side: &Principals) -> Funds<'r> {
        let mut payers = Vec::new();
        for (at, group) in rules.groups.iter().enumerate() {
            payers.push(Payer {
                group,
                pledges: rules.expected_contribution(group),
                dues: rules.expected_dues(GroupId::at(at)),
                withholds: side.includes(group) && !rules.organisation.exit.tranches_stay_due,
            });
        }
        Funds { rules, payers }
    }

    /// Returns the funds without the pledges that go straight into a wallet.
    pub(super) fn of_pool(rules: &'r Scenario, side: &Principals) -> Funds<'r> {
        let mut funds = Funds::of(rules, side);
        for payer in funds.payers.iter_mut().filter(|payer| payer.group.pays_into.is_some()) {
            payer.pledges = 0.0;
        }
        funds
    }

    /// Returns what the funders of a body's wallet have paid into it within some time.
    pub(super) fn pledged_to(&self, body: BodyId, time: Ticks) -> f64 {
        let own = self.payers.iter().filter(|payer| payer.group.pays_into == Some(body));
        own.map(|payer| payer.pledges_within(self.rules, time)).sum()
    }

    /// Returns the most that can be spent within some time, if at most `per_day` is requested.
    /// Fixed costs come first, but do not take back what was spent before they fell due.
    pub(super) fn spendable(&self, time: Ticks, per_day: f64) -> f64 {
        let clock = self.rules.clock;
        let mut ends = vec![time];
        if let Some(costs) = self.rules.organisation.treasury.costs {
            let n_bills = costs.every.n_within(time, clock);
            ends.extend((1..n_bills).map(|number| costs.every.nth(number, clock)));
        }

        let spendable = |end: Ticks| self.free_within(end).min(per_day * clock.days(end));
        ends.into_iter().map(spendable).fold(0.0, f64::max)
    }

    /// Returns the money that has come in within some time, less the fixed costs and the reserve.
    fn free_within(&self, time: Ticks) -> f64 {
        let rules = self.rules;
        let treasury = &rules.organisation.treasury;
        let income = treasury.income.map(|it| (it.amount, it.every));
        let costs = treasury.costs.map(|it| (it.amount, it.every));
        let [income, costs] = [income, costs].map(|regular| {
            regular.map_or(0.0, |(amount, every)| {
                amount.major() * f64::from(every.n_within(time, rules.clock))
            })
        });

        let paid = |it: &Payer| it.pledges_within(rules, time) + it.dues_within(rules, time);
        rules.opening_balance().major() + self.payers.iter().map(paid).sum::<f64>() + income
            - costs
            - rules.binding_reserve().unwrap_or_default().major()
    }
}

impl Payer<'_> {
    fn pledges_within(&self, rules: &Scenario, time: Ticks) -> f64 {
        let Some(tranches) = self.group.tranches else { return self.pledges };
        let every = tranches.every.ticks(rules.clock).0.max(1);
        let n_due = |time: Ticks| time.0.div_ceil(every).min(tranches.count).max(1);

        let n_paid = if self.withholds { 1 } else { n_due(time) };
        self.pledges * f64::from(n_paid) / f64::from(n_due(rules.horizon))
    }

    fn dues_within(&self, rules: &Scenario, time: Ticks) -> f64 {
        let Some(dues) = self.group.dues else { return 0.0 };
        let n_due = |time: Ticks| f64::from(dues.every.n_within(time, rules.clock).max(1));
        self.dues * n_due(time) / n_due(rules.horizon)
    }
}
