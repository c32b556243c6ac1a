//! The token market: buying, borrowing, selling and returning. Tokens are conserved; open stages keep their initial weights.

use crate::event::Event;
use crate::world::{Parties, World};
use folkmoot_base::units::{Money, PartyId, Ratio, Tick, Weight, share_of};
use folkmoot_base::written::Length;

/// What the insiders hold that was not theirs.
#[derive(Default)]
pub(super) struct TokenPosition {
    tokens_bought: Weight,
    /// What that has cost.
    purchase_cost: Money,
    /// Tokens that were sold and not bought again: they weigh on the price.
    sold: Weight,
    /// Tokens on loan, and the morning on which they go back.
    loan: Option<(Weight, Tick)>,
}

impl TokenPosition {
    fn tokens(&self) -> u64 {
        self.tokens_bought.0 + self.loan.map_or(0, |(tokens, _)| tokens.0)
    }
}

impl World<'_> {
    /// Buys as many of these as are for sale and as the budget covers. What was bought before has moved the price already.
    pub(super) fn buy_tokens(&mut self, asked: Weight, agreed: Option<Money>) {
        let held = self.adversary.position.tokens_bought;
        let price = |tokens: u64| match agreed {
            Some(price) => Money(Ratio { num: tokens, den: asked.0 }.floor_of(price.0)),
            None => self.price_of_tokens(held + Weight(tokens)) - self.price_of_tokens(held),
        };
        let (mut covered, mut most) = (0, asked.min(self.tokens_on_sale()).0);
        while covered < most {
            let middle = most - (most - covered) / 2;
            if price(middle) <= self.remaining_attack_budget() { covered = middle } else { most = middle - 1 }
        }
        let price = price(covered);
        if covered > 0 && self.try_pay_cost(price) {
            self.transfer_tokens(Weight(covered), true);
            self.adversary.position.tokens_bought += Weight(covered);
            self.adversary.position.sold.0 = self.adversary.position.sold.0.saturating_sub(covered);
            self.adversary.position.purchase_cost = Money(self.adversary.position.purchase_cost.0.saturating_add(price.0));
            self.events.push(Event::Bought(price));
        }
    }

    /// Sells what was bought, never at a profit: a token is worth less by the share of the money that has been stolen. Several
    /// lots bring what one would.
    pub(super) fn sell_tokens(&mut self, most: Weight) {
        let TokenPosition { tokens_bought, purchase_cost, sold: before, .. } = self.adversary.position;
        let sold = self.transfer_tokens(most.min(tokens_bought), false);
        if sold.0 == 0 {
            return;
        }
        let paid = Money(Ratio { num: sold.0, den: tokens_bought.0 }.floor_of(purchase_cost.0));
        let stolen = share_of(self.treasury.diverted().major(), self.treasury.paid_in().major()).unwrap_or(0.0);
        let slippage = self.price_slippage(before) * self.price_slippage(before + sold);
        let proceeds = Money((self.token_value(sold).min(paid.0 as f64) * (1.0 - stolen) / slippage) as u64);
        self.adversary.position.tokens_bought -= sold;
        self.adversary.position.sold += sold;
        self.adversary.position.purchase_cost -= paid;
        self.refund_attack_cost(proceeds);
        self.events.push(Event::Sold(proceeds));
    }

    pub(super) fn borrow_tokens(&mut self, asked: Weight, lasts: Length) {
        if self.adversary.position.loan.is_some() {
            return;
        }
        let prices = &self.scenario.organisation.prices;
        let tokens = asked.min(self.tokens_on_sale()).min(Weight(prices.lendable.floor_of(self.adversary.ledger.supply.0)));
        let fee = Money((self.token_value(tokens) * prices.interest.value() * lasts.in_days().ceil()).ceil() as u64);
        if tokens.0 > 0 && self.try_pay_cost(fee) {
            self.adversary.position.loan =
                Some((self.transfer_tokens(tokens, true), self.now + lasts.ticks(self.scenario.clock)));
            self.events.push(Event::Borrowed(fee));
        }
    }

    /// The morning: a loan that is due goes back.
    pub(super) fn repay_token_loan(&mut self) {
        if let Some((tokens, _)) = self.adversary.position.loan.take_if(|(_, due)| *due <= self.now) {
            self.transfer_tokens(tokens, false);
        }
    }

    /// Whoever has left the ring gives its part of what was bought and borrowed to the first who stays.
    pub(super) fn reclaim_insider_tokens(&mut self, party: PartyId) {
        let Some(heir) = self.parties.on_side(true).next() else { return };
        let part = Weight(self.adversary.position.tokens() / (self.parties.on_side(true).count() as u64 + 1))
            .min(self.parties.tokens[party.idx()]);
        self.parties.tokens[party.idx()] -= part;
        self.parties.tokens[heir] += part;
        self.seats.rebuild_stage_rows(self.scenario, &self.parties);
    }

    /// Tokens that others would still part with; none where no insider is there to take them.
    fn tokens_on_sale(&self) -> Weight {
        let for_sale = self.scenario.organisation.prices.for_sale.floor_of(self.adversary.ledger.supply.0);
        let left = Weight(for_sale.saturating_sub(self.adversary.position.tokens()));
        self.parties.on_side(true).next().map_or(Weight(0), |_| left.min(tokens_held(&self.parties, false)))
    }

    /// Moves tokens to the insiders, or from them, and says how many. Each gives in proportion to what it holds; insiders receive alike,
    /// others in proportion too.
    fn transfer_tokens(&mut self, most: Weight, to_insiders: bool) -> Weight {
        let [given, had] = [!to_insiders, to_insiders].map(|side| tokens_held(&self.parties, side).0);
        let (moved, n_takers) = (most.0.min(given), self.parties.on_side(to_insiders).count() as u64);
        if moved == 0 || n_takers == 0 {
            return Weight(0);
        }
        let Parties { tokens, bought, active, .. } = &mut self.parties;
        let (bought, active) = (&*bought, &*active);
        let side = |insiders: bool| (0..active.len()).filter(move |p| active[*p] && bought[*p] == insiders);
        let (mut to_take, mut to_give) = (moved, moved);
        for p in side(!to_insiders) {
            let part = Ratio { num: moved, den: given }.floor_of(tokens[p].0);
            tokens[p].0 -= part;
            to_take -= part;
        }
        for p in side(to_insiders) {
            let part =
                if to_insiders || had == 0 { moved / n_takers } else { Ratio { num: moved, den: had }.floor_of(tokens[p].0) };
            tokens[p].0 += part;
            to_give -= part;
        }
        // What rounding has left comes from the first who have any, and goes to the first.
        for p in side(!to_insiders) {
            let part = u64::from(to_take > 0 && tokens[p].0 > 0);
            tokens[p].0 -= part;
            to_take -= part;
        }
        side(to_insiders).take(to_give as usize).for_each(|p| tokens[p].0 += 1);
        self.seats.rebuild_stage_rows(self.scenario, &self.parties);
        Weight(moved)
    }
}

fn tokens_held(parties: &Parties, insiders: bool) -> Weight {
    parties.on_side(insiders).map(|p| parties.tokens[p]).sum()
}
