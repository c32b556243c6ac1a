//! The token market: buying, borrowing, selling and returning. Tokens are conserved; open stages keep their initial weights.

use crate::event::Event;
use crate::world::{Parties, World};
use folkmoot_base::units::{Money, PartyId, Ratio, Tick, Weight, share_of};
use folkmoot_base::written::Length;

/// What the insiders hold that was not theirs.
#[derive(Default)]
pub(super) struct Position {
    bought: Weight,
    /// What that has cost.
    cost: Money,
    /// Tokens that were sold and not bought again: they weigh on the price.
    sold: Weight,
    /// Tokens on loan, and the morning on which they go back.
    loan: Option<(Weight, Tick)>,
}

impl Position {
    fn tokens(&self) -> u64 {
        self.bought.0 + self.loan.map_or(0, |(tokens, _)| tokens.0)
    }
}

impl World<'_> {
    /// Buys as many of these as are for sale and as the budget covers. What was bought before has moved the price already.
    pub(super) fn buy(&mut self, asked: Weight, agreed: Option<Money>) {
        let held = self.plot.position.bought;
        let price = |tokens: u64| match agreed {
            Some(price) => Money(Ratio { num: tokens, den: asked.0 }.floor_of(price.0)),
            None => self.price_of_tokens(held + Weight(tokens)) - self.price_of_tokens(held),
        };
        let (mut covered, mut most) = (0, asked.min(self.on_offer()).0);
        while covered < most {
            let middle = most - (most - covered) / 2;
            if price(middle) <= self.means() { covered = middle } else { most = middle - 1 }
        }
        let price = price(covered);
        if covered > 0 && self.pay(price) {
            self.transfer_tokens(Weight(covered), true);
            self.plot.position.bought += Weight(covered);
            self.plot.position.sold.0 = self.plot.position.sold.0.saturating_sub(covered);
            self.plot.position.cost = Money(self.plot.position.cost.0.saturating_add(price.0));
            self.events.push(Event::Bought(price));
        }
    }

    /// Sells what was bought, never at a profit: a token is worth less by the share of the money that has been stolen. Several
    /// lots bring what one would.
    pub(super) fn sell(&mut self, most: Weight) {
        let Position { bought, cost, sold: before, .. } = self.plot.position;
        let sold = self.transfer_tokens(most.min(bought), false);
        if sold.0 == 0 {
            return;
        }
        let paid = Money(Ratio { num: sold.0, den: bought.0 }.floor_of(cost.0));
        let stolen = share_of(self.treasury.diverted().major(), self.treasury.paid_in().major()).unwrap_or(0.0);
        let slippage = self.slippage(before) * self.slippage(before + sold);
        let proceeds = Money((self.worth_of(sold).min(paid.0 as f64) * (1.0 - stolen) / slippage) as u64);
        self.plot.position.bought -= sold;
        self.plot.position.sold += sold;
        self.plot.position.cost -= paid;
        self.refund(proceeds);
        self.events.push(Event::Sold(proceeds));
    }

    pub(super) fn borrow(&mut self, asked: Weight, lasts: Length) {
        if self.plot.position.loan.is_some() {
            return;
        }
        let prices = &self.scenario.organisation.prices;
        let tokens = asked.min(self.on_offer()).min(Weight(prices.lendable.floor_of(self.plot.ledger.supply.0)));
        let fee = Money((self.worth_of(tokens) * prices.interest.value() * lasts.in_days().ceil()).ceil() as u64);
        if tokens.0 > 0 && self.pay(fee) {
            self.plot.position.loan = Some((self.transfer_tokens(tokens, true), self.now + lasts.ticks(self.scenario.clock)));
            self.events.push(Event::Borrowed(fee));
        }
    }

    /// The morning: a loan that is due goes back.
    pub(super) fn repay(&mut self) {
        if let Some((tokens, _)) = self.plot.position.loan.take_if(|(_, due)| *due <= self.now) {
            self.transfer_tokens(tokens, false);
        }
    }

    /// Whoever has left the ring gives its part of what was bought and borrowed to the first who stays.
    pub(super) fn reclaim(&mut self, party: PartyId) {
        let Some(heir) = self.parties.side(true).next() else { return };
        let part = Weight(self.plot.position.tokens() / (self.parties.side(true).count() as u64 + 1))
            .min(self.parties.tokens[party.idx()]);
        self.parties.tokens[party.idx()] -= part;
        self.parties.tokens[heir] += part;
        self.seats.lay_out(self.scenario, &self.parties);
    }

    /// Tokens that others would still part with; none where no insider is there to take them.
    fn on_offer(&self) -> Weight {
        let for_sale = self.scenario.organisation.prices.for_sale.floor_of(self.plot.ledger.supply.0);
        let left = Weight(for_sale.saturating_sub(self.plot.position.tokens()));
        self.parties.side(true).next().map_or(Weight(0), |_| left.min(tokens_held(&self.parties, false)))
    }

    /// Moves tokens to the insiders, or from them, and says how many. Each gives in proportion to what it holds; insiders receive alike,
    /// others in proportion too.
    fn transfer_tokens(&mut self, most: Weight, to_insiders: bool) -> Weight {
        let [given, had] = [!to_insiders, to_insiders].map(|side| tokens_held(&self.parties, side).0);
        let (moved, n_takers) = (most.0.min(given), self.parties.side(to_insiders).count() as u64);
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
        self.seats.lay_out(self.scenario, &self.parties);
        Weight(moved)
    }
}

fn tokens_held(parties: &Parties, insiders: bool) -> Weight {
    parties.side(insiders).map(|p| parties.tokens[p]).sum()
}
