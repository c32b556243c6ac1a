//! The adversary's prices and spending in this run. No action may exceed its budget.

use crate::world::finance::dues::contribution;
use crate::world::{Attack, Members, Run};
use folkmoot_base::units::{GroupId, Money, PartyId, Ticks, Weight, share_of};

/// The adversary's spending, with the funds and the token supply on which its prices depend.
#[derive(Clone, Copy, Debug, Default)]
pub struct Ledger {
    /// The organisation's pledges, opening balance and expected revenue, less its fixed costs; the
    /// money requested in a run if that leaves nothing. Prices are shares of this amount, unless
    /// the scenario gives `prices.funds`.
    pub funds: Money,
    /// The part of the pledges whose tranches fall due only after the run.
    pub due_after_run: Money,
    /// The total supply of tokens, in units of voting weight.
    pub supply: Weight,
    /// What the adversary has paid or promised, less what has come back.
    pub spent: Money,
    /// The peak of `spent` at any purchase: the budget that the attack needed.
    pub outlay: Money,
}

impl Ledger {
    /// Returns the part of the funds that comes in during the run.
    pub fn funds_within_run(&self) -> Money {
        Money(self.funds.0.saturating_sub(self.due_after_run.0))
    }
}

impl Attack {
    /// Returns the adversary's accounts. The funds and the token supply are set even without an
    /// attack.
    pub(crate) fn ledger(&self) -> Ledger {
        self.ledger
    }

    /// Returns what it costs to make a party an insider: its fee plus its financial stake.
    pub(crate) fn price_of_insider(&self, run: &Run, members: &Members, party: PartyId) -> Money {
        Money(
            self.insider_fee(run, members, party)
                .0
                .saturating_add(self.financial_stake(run, members, party).0),
        )
    }

    /// Returns the market price of `tokens`, at the mean of the prices before and after buying.
    pub(crate) fn price_of_tokens(&self, run: &Run, tokens: Weight) -> Money {
        Money((self.token_value(run, tokens) * self.price_slippage(run, tokens)).ceil() as u64)
    }

    pub(super) fn init_attack_ledger(&mut self, run: &Run, members: &Members) {
        let scenario = run.in_force;
        let mut pledged = Money(0);
        let mut due_after_run = Money(0);
        for group in &scenario.groups {
            let pledges = &members.table.pledge()[group.parties()][..group.count as usize];
            let own: Money = pledges.iter().copied().sum();
            let late_share = 1.0 - scenario.share_of_pledge_due(group, Ticks(0));
            pledged += own;
            due_after_run += Money((own.0 as f64 * late_share).round() as u64);
        }

        let supply = members
            .table
            .tokens()
            .iter()
            .zip(members.table.active())
            .filter(|(_, is_there)| **is_there)
            .map(|(tokens, _)| *tokens);
        let paid_in = pledged + scenario.opening_balance() + scenario.expected_revenue();
        let funds = match Money(paid_in.0.saturating_sub(scenario.total_costs().0)) {
            Money(0) => Money((scenario.requested_money() * Money::MAJOR as f64) as u64),
            pledged => pledged,
        };
        self.ledger = Ledger { funds, due_after_run, supply: supply.sum(), ..Ledger::default() };
    }

    /// Adds a newcomer's tokens to the supply.
    pub(crate) fn add_to_token_supply(&mut self, tokens: Weight) {
        self.ledger.supply += tokens;
    }

    /// Returns what is left of the adversary's budget; `u64::MAX` hundredths if no budget is set.
    pub(crate) fn remaining_attack_budget(&self, run: &Run) -> Money {
        let budget =
            run.in_force.organisation.adversary.as_ref().and_then(|adversary| adversary.budget);
        budget.map_or(Money(u64::MAX), |budget| Money(budget.0.saturating_sub(self.ledger.spent.0)))
    }

    /// Pays a price if the adversary's budget covers it, and returns whether it did.
    pub(crate) fn try_pay_cost(&mut self, run: &Run, price: Money) -> bool {
        let is_covered = price <= self.remaining_attack_budget(run);
        if is_covered {
            let ledger = &mut self.ledger;
            ledger.spent = Money(ledger.spent.0.saturating_add(price.0));
            ledger.outlay = ledger.outlay.max(ledger.spent);
        }
        is_covered
    }

    /// Charges the adversary for the dismissal of an insider, even beyond its budget.
    pub(crate) fn charge_for_dismissal(&mut self, run: &Run) {
        let price = run
            .in_force
            .organisation
            .prices
            .dismissal
            .map_or(Money(0), |price| price.of(self.price_base(run)));
        let ledger = &mut self.ledger;
        ledger.spent = Money(ledger.spent.0.saturating_add(price.0));
    }

    pub(super) fn refund_attack_cost(&mut self, amount: Money) {
        self.ledger.spent = Money(self.ledger.spent.0.saturating_sub(amount.0));
    }

    /// Returns the amount of which relative prices are shares.
    pub(super) fn price_base(&self, run: &Run) -> Money {
        run.in_force.organisation.prices.base(self.ledger.funds)
    }

    pub(crate) fn price_of_request(&self, run: &Run) -> Money {
        run.in_force.organisation.prices.request.of(self.price_base(run))
    }

    /// Returns the price of one false name in a group: that of a request, plus the identity
    /// checks of the group's bodies. Returns `None` if none of these bodies has an `identity` rule.
    pub(crate) fn price_of_name(&self, run: &Run, group: GroupId) -> Option<Money> {
        let bodies = run.in_force.bodies.iter().filter(|body| body.groups.contains(&group));
        let checks =
            bodies.filter_map(|body| Some(body.identity?.cost.0)).reduce(u64::saturating_add)?;
        Some(Money(self.price_of_request(run).0.saturating_add(checks)))
    }

    /// Returns the fee that a party asks for being an insider, apart from its financial stake.
    pub(super) fn insider_fee(&self, run: &Run, members: &Members, party: PartyId) -> Money {
        let prices = &run.in_force.organisation.prices;
        let group = &run.in_force.groups[members.table.group()[party.idx()].idx()];
        prices.groups.get(&group.name).unwrap_or(&prices.insider).of(self.price_base(run))
    }

    /// Returns the sum of what a party pays in and what its tokens are worth.
    pub(super) fn financial_stake(&self, run: &Run, members: &Members, party: PartyId) -> Money {
        let tokens = self.token_value(run, members.table.tokens()[party.idx()]);
        Money(contribution(run, members, party).0.saturating_add(tokens as u64))
    }

    /// Returns what tokens are worth before anybody trades, in hundredths of a major unit of money.
    pub(super) fn token_value(&self, run: &Run, tokens: Weight) -> f64 {
        match run.in_force.organisation.prices.token {
            Some(each) => each.0 * Money::MAJOR as f64 * tokens.0 as f64 / run.in_force.per_token,
            None => self.price_base(run).0 as f64 * self.token_supply_share(tokens),
        }
    }

    /// Returns the factor, from 1, by which trading so many tokens worsens their mean price.
    pub(super) fn price_slippage(&self, run: &Run, tokens: Weight) -> f64 {
        1.0 + 0.5 * run.in_force.organisation.prices.impact.0 * self.token_supply_share(tokens)
    }

    pub(super) fn token_supply_share(&self, tokens: Weight) -> f64 {
        share_of(tokens.0 as f64, self.ledger.supply.0 as f64).unwrap_or(0.0)
    }
}
