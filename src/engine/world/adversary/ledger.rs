//! The adversary's prices and spending in this run. No action may exceed its budget.

use crate::world::World;
use folkmoot_base::units::{Money, PartyId, Weight, share_of};

/// The adversary's books.
#[derive(Clone, Copy, Debug, Default)]
pub struct Ledger {
    /// All money. Prices are shares of it, unless the scenario gives `prices.funds`.
    pub funds: Money,
    /// All tokens, in the unit in which they are weighed.
    pub supply: Weight,
    /// What it has paid or promised, less what has come back.
    pub spent: Money,
    /// The most that this has been: the budget that it needed.
    pub outlay: Money,
}

impl World<'_> {
    /// The adversary's books; with the funds and the supply also where nobody attacks.
    pub fn ledger(&self) -> Ledger {
        self.adversary.ledger
    }

    /// What it costs to make an insider of a party.
    pub fn price_of_insider(&self, party: PartyId) -> Money {
        Money(self.insider_fee(party).0.saturating_add(self.financial_stake(party).0))
    }

    /// What the market asks for so many tokens: the mean of the prices before and after.
    pub fn price_of_tokens(&self, tokens: Weight) -> Money {
        Money((self.token_value(tokens) * self.price_slippage(tokens)).ceil() as u64)
    }

    pub(super) fn init_attack_ledger(&mut self) {
        let scenario = self.scenario;
        let pledged =
            scenario.groups.iter().flat_map(|group| &self.parties.pledge[group.parties()][..group.count as usize]).copied();
        let supply =
            self.parties.tokens.iter().zip(&self.parties.active).filter(|(_, is_there)| **is_there).map(|(tokens, _)| *tokens);
        let funds = match pledged.sum::<Money>() + scenario.expected_revenue() {
            Money(0) => Money((scenario.requested_money() * Money::MAJOR as f64) as u64),
            pledged => pledged,
        };
        self.adversary.ledger = Ledger { funds, supply: supply.sum(), ..Ledger::default() };
    }

    /// A newcomer's tokens add to the supply.
    pub(in crate::world) fn add_to_token_supply(&mut self, tokens: Weight) {
        self.adversary.ledger.supply += tokens;
    }

    /// What is left of the budget.
    pub(super) fn remaining_attack_budget(&self) -> Money {
        let budget = self.scenario.organisation.adversary.as_ref().and_then(|adversary| adversary.budget);
        budget.map_or(Money(u64::MAX), |budget| Money(budget.0.saturating_sub(self.adversary.ledger.spent.0)))
    }

    /// Pays, if the budget covers it.
    pub(super) fn try_pay_cost(&mut self, price: Money) -> bool {
        let is_covered = price <= self.remaining_attack_budget();
        if is_covered {
            let ledger = &mut self.adversary.ledger;
            ledger.spent = Money(ledger.spent.0.saturating_add(price.0));
            ledger.outlay = ledger.outlay.max(ledger.spent);
        }
        is_covered
    }

    /// An insider is dismissed. The budget does not spare the adversary this loss.
    pub(in crate::world) fn charge_for_dismissal(&mut self) {
        let price = self.scenario.organisation.prices.dismissal.map_or(Money(0), |price| price.of(self.price_base()));
        let ledger = &mut self.adversary.ledger;
        ledger.spent = Money(ledger.spent.0.saturating_add(price.0));
    }

    pub(super) fn refund_attack_cost(&mut self, amount: Money) {
        self.adversary.ledger.spent = Money(self.adversary.ledger.spent.0.saturating_sub(amount.0));
    }

    /// What prices are shares of.
    pub(super) fn price_base(&self) -> Money {
        self.scenario.organisation.prices.base(self.adversary.ledger.funds)
    }

    pub(super) fn price_of_request(&self) -> Money {
        self.scenario.organisation.prices.request.of(self.price_base())
    }

    /// What a party wants for being an insider, were it to lose nothing by that.
    pub(super) fn insider_fee(&self, party: PartyId) -> Money {
        let prices = &self.scenario.organisation.prices;
        let group = &self.scenario.groups[self.parties.group[party.idx()].idx()];
        prices.groups.get(&group.name).unwrap_or(&prices.insider).of(self.price_base())
    }

    /// What a party has pledged, and what its tokens are worth.
    pub(super) fn financial_stake(&self, party: PartyId) -> Money {
        Money(self.parties.pledge[party.idx()].0.saturating_add(self.token_value(self.parties.tokens[party.idx()]) as u64))
    }

    /// What tokens are worth before anybody trades, in hundredths.
    pub(super) fn token_value(&self, tokens: Weight) -> f64 {
        match self.scenario.organisation.prices.token {
            Some(each) => each.0 * Money::MAJOR as f64 * tokens.0 as f64 / self.scenario.per_token,
            None => self.price_base().0 as f64 * self.token_supply_share(tokens),
        }
    }

    /// The factor by which trading so many makes their mean price worse, from 1.
    pub(super) fn price_slippage(&self, tokens: Weight) -> f64 {
        1.0 + 0.5 * self.scenario.organisation.prices.impact.0 * self.token_supply_share(tokens)
    }

    pub(super) fn token_supply_share(&self, tokens: Weight) -> f64 {
        share_of(tokens.0 as f64, self.adversary.ledger.supply.0 as f64).unwrap_or(0.0)
    }
}
