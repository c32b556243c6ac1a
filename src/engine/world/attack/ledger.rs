//! The adversary's prices and spending in this run. No action may exceed its budget.

use crate::world::finance::dues::contribution;
use crate::world::{Attack, Members, Run};
use folkmoot_base::units::{GroupId, Money, PartyId, Weight, share_of};

/// The adversary's books.
#[derive(Clone, Copy, Debug, Default)]
pub struct Ledger {
    /// All money, less the fixed costs. Prices are shares of it, unless the scenario gives
    /// `prices.funds`.
    pub funds: Money,
    /// All tokens, in the unit in which they are weighed.
    pub supply: Weight,
    /// What it has paid or promised, less what has come back.
    pub spent: Money,
    /// The most that this has been: the budget that it needed.
    pub outlay: Money,
}

impl Attack {
    /// The adversary's books; with the funds and the supply also where nobody attacks.
    pub(crate) fn ledger(&self) -> Ledger {
        self.ledger
    }

    /// What it costs to make an insider of a party.
    pub(crate) fn price_of_insider(&self, run: &Run, members: &Members, party: PartyId) -> Money {
        Money(
            self.insider_fee(run, members, party)
                .0
                .saturating_add(self.financial_stake(run, members, party).0),
        )
    }

    /// What the market asks for so many tokens: the mean of the prices before and after.
    pub(crate) fn price_of_tokens(&self, run: &Run, tokens: Weight) -> Money {
        Money((self.token_value(run, tokens) * self.price_slippage(run, tokens)).ceil() as u64)
    }

    pub(super) fn init_attack_ledger(&mut self, run: &Run, members: &Members) {
        let scenario = run.in_force;
        let pledged = scenario
            .groups
            .iter()
            .flat_map(|group| &members.table.pledge()[group.parties()][..group.count as usize])
            .copied();
        let supply = members
            .table
            .tokens()
            .iter()
            .zip(members.table.active())
            .filter(|(_, is_there)| **is_there)
            .map(|(tokens, _)| *tokens);
        let paid_in =
            pledged.sum::<Money>() + scenario.opening_balance() + scenario.expected_revenue();
        let funds = match Money(paid_in.0.saturating_sub(scenario.total_costs().0)) {
            Money(0) => Money((scenario.requested_money() * Money::MAJOR as f64) as u64),
            pledged => pledged,
        };
        self.ledger = Ledger { funds, supply: supply.sum(), ..Ledger::default() };
    }

    /// A newcomer's tokens add to the supply.
    pub(crate) fn add_to_token_supply(&mut self, tokens: Weight) {
        self.ledger.supply += tokens;
    }

    /// What is left of the budget.
    pub(crate) fn remaining_attack_budget(&self, run: &Run) -> Money {
        let budget =
            run.in_force.organisation.adversary.as_ref().and_then(|adversary| adversary.budget);
        budget.map_or(Money(u64::MAX), |budget| Money(budget.0.saturating_sub(self.ledger.spent.0)))
    }

    /// Pays, if the budget covers it.
    pub(crate) fn try_pay_cost(&mut self, run: &Run, price: Money) -> bool {
        let is_covered = price <= self.remaining_attack_budget(run);
        if is_covered {
            let ledger = &mut self.ledger;
            ledger.spent = Money(ledger.spent.0.saturating_add(price.0));
            ledger.outlay = ledger.outlay.max(ledger.spent);
        }
        is_covered
    }

    /// An insider is dismissed. The budget does not spare the adversary this loss.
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

    /// What prices are shares of.
    pub(super) fn price_base(&self, run: &Run) -> Money {
        run.in_force.organisation.prices.base(self.ledger.funds)
    }

    pub(crate) fn price_of_request(&self, run: &Run) -> Money {
        run.in_force.organisation.prices.request.of(self.price_base(run))
    }

    /// What a further name in a group costs; `None` if no body would seat it.
    pub(crate) fn price_of_name(&self, run: &Run, group: GroupId) -> Option<Money> {
        let bodies = run.in_force.bodies.iter().filter(|body| body.groups.contains(&group));
        let checks =
            bodies.filter_map(|body| Some(body.identity?.cost.0)).reduce(u64::saturating_add)?;
        Some(Money(self.price_of_request(run).0.saturating_add(checks)))
    }

    /// What a party wants for being an insider, were it to lose nothing by that.
    pub(super) fn insider_fee(&self, run: &Run, members: &Members, party: PartyId) -> Money {
        let prices = &run.in_force.organisation.prices;
        let group = &run.in_force.groups[members.table.group()[party.idx()].idx()];
        prices.groups.get(&group.name).unwrap_or(&prices.insider).of(self.price_base(run))
    }

    /// What a party pays in, and what its tokens are worth.
    pub(super) fn financial_stake(&self, run: &Run, members: &Members, party: PartyId) -> Money {
        let tokens = self.token_value(run, members.table.tokens()[party.idx()]);
        Money(contribution(run, members, party).0.saturating_add(tokens as u64))
    }

    /// What tokens are worth before anybody trades, in hundredths.
    pub(super) fn token_value(&self, run: &Run, tokens: Weight) -> f64 {
        match run.in_force.organisation.prices.token {
            Some(each) => each.0 * Money::MAJOR as f64 * tokens.0 as f64 / run.in_force.per_token,
            None => self.price_base(run).0 as f64 * self.token_supply_share(tokens),
        }
    }

    /// The factor by which trading so many makes their mean price worse, from 1.
    pub(super) fn price_slippage(&self, run: &Run, tokens: Weight) -> f64 {
        1.0 + 0.5 * run.in_force.organisation.prices.impact.0 * self.token_supply_share(tokens)
    }

    pub(super) fn token_supply_share(&self, tokens: Weight) -> f64 {
        share_of(tokens.0 as f64, self.ledger.supply.0 as f64).unwrap_or(0.0)
    }
}
