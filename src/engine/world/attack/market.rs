//! The token market: buying, borrowing, selling and returning. Tokens are conserved; open stages
//! keep their initial weights.

use crate::event::Event;
use crate::world::{Attack, Finance, Members, Run};
use folkmoot_base::units::{Money, Ratio, Tick, Weight, share_of};
use folkmoot_base::written::Length;

/// The tokens that the insiders have bought or borrowed.
#[derive(Default)]
pub(super) struct TokenPosition {
    tokens_bought: Weight,
    /// The purchase cost of the bought tokens that the insiders still hold.
    purchase_cost: Money,
    /// The tokens that the insiders sold and have not bought again, which lower the price of later
    /// sales.
    sold: Weight,
    /// The tokens on loan, and the tick at whose start they go back.
    loan: Option<(Weight, Tick)>,
}

impl TokenPosition {
    fn tokens(&self) -> u64 {
        self.tokens_bought.0 + self.loan.map_or(0, |(tokens, _)| tokens.0)
    }
}

impl Attack {
    /// Pays for as many of the `asked` tokens as the market and the budget allow, and returns their
    /// amount and price; `None` if that is no tokens. `agreed` is a price for all of `asked` that
    /// replaces the market's.
    pub(crate) fn pay_for_tokens(
        &mut self,
        run: &Run,
        members: &Members,
        asked: Weight,
        agreed: Option<Money>,
    ) -> Option<(Weight, Money)> {
        let held = self.position.tokens_bought;
        let price = |tokens: u64| match agreed {
            Some(price) => Money(Ratio { num: tokens, den: asked.0 }.floor_of(price.0)),
            None => {
                self.price_of_tokens(run, held + Weight(tokens)) - self.price_of_tokens(run, held)
            }
        };

        let mut covered = 0;
        let mut most = asked.min(self.tokens_on_sale(run, members)).0;
        while covered < most {
            let middle = most - (most - covered) / 2;
            if price(middle) <= self.remaining_attack_budget(run) {
                covered = middle
            } else {
                most = middle - 1
            }
        }

        let price = price(covered);
        if covered > 0 && self.try_pay_cost(run, price) {
            self.position.tokens_bought += Weight(covered);
            self.position.sold.0 = self.position.sold.0.saturating_sub(covered);
            self.position.purchase_cost =
                Money(self.position.purchase_cost.0.saturating_add(price.0));
            return Some((Weight(covered), price));
        }
        None
    }

    /// Credits the adversary with what the market pays for tokens that the insiders have sold.
    pub(crate) fn book_sale(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        finance: &Finance,
        sold: Weight,
    ) {
        let TokenPosition { tokens_bought, purchase_cost, sold: before, .. } = self.position;
        let paid = Money(Ratio { num: sold.0, den: tokens_bought.0 }.floor_of(purchase_cost.0));
        let stolen =
            share_of(finance.treasury.diverted().major(), finance.treasury.paid_in().major())
                .unwrap_or(0.0);
        let slippage = self.price_slippage(run, before) * self.price_slippage(run, before + sold);
        let proceeds = Money(
            (self.token_value(run, sold).min(paid.0 as f64) * (1.0 - stolen) / slippage) as u64,
        );
        self.position.tokens_bought -= sold;
        self.position.sold += sold;
        self.position.purchase_cost -= paid;
        self.refund_attack_cost(proceeds);
        events.push(Event::Sold(proceeds));
    }

    /// Returns the tokens that were bought and not sold again.
    pub(crate) fn tokens_bought(&self) -> Weight {
        self.position.tokens_bought
    }

    /// Records a loan of `tokens` to the insiders, which is due after `lasts`.
    pub(crate) fn book_loan(&mut self, run: &Run, tokens: Weight, lasts: Length) {
        self.position.loan = Some((tokens, run.now + lasts.ticks(run.in_force.clock)));
    }

    /// Pays the fee for borrowing as many of the `asked` tokens as are available, and returns that
    /// amount; `None` if the adversary already has a loan, can borrow nothing or cannot afford the
    /// fee.
    pub(crate) fn pay_for_loan(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &Members,
        asked: Weight,
        lasts: Length,
    ) -> Option<Weight> {
        if self.position.loan.is_some() {
            return None;
        }

        let prices = &run.in_force.organisation.prices;
        let tokens = asked
            .min(self.tokens_on_sale(run, members))
            .min(Weight(prices.lendable.floor_of(self.ledger.supply.0)));
        let fee = Money(
            (self.token_value(run, tokens) * prices.interest.value() * lasts.in_days().ceil())
                .ceil() as u64,
        );

        if tokens.0 > 0 && self.try_pay_cost(run, fee) {
            events.push(Event::Borrowed(fee));
            return Some(tokens);
        }
        None
    }

    /// Ends a loan that is due at the start of this tick, and returns its tokens.
    pub(crate) fn take_due_loan(&mut self, run: &Run) -> Option<Weight> {
        self.position.loan.take_if(|(_, due)| *due <= run.now).map(|(tokens, _)| tokens)
    }

    /// Returns the tokens that the insiders hold by purchase or on loan.
    pub(crate) fn extra_tokens(&self) -> Weight {
        Weight(self.position.tokens())
    }

    /// Returns the tokens that others would still sell; none if no insider is there to take them.
    fn tokens_on_sale(&self, run: &Run, members: &Members) -> Weight {
        let for_sale = run.in_force.organisation.prices.for_sale.floor_of(self.ledger.supply.0);
        let left = Weight(for_sale.saturating_sub(self.position.tokens()));
        members
            .table
            .on_side(true)
            .next()
            .map_or(Weight(0), |_| left.min(members.table.tokens_held(false)))
    }
}
