//! Vote-buying attack: the insiders buy tokens, and may sell them again.
//!
//! * Price: `prices.token`, more the more is bought (`prices.impact`). A sale brings less for the
//!   same reason, and less by the share of the money that has been stolen.
//! * Needs: tokens that are for sale, and a stage or an election that weighs by them.
//! * Source: Build Finance (2022), Compound's proposal 289 (2024); an impact in proportion to the
//!   order is Kyle's (1985).

use super::{
    Action, AdversaryView, Context, Role, SearchParameter, Tactic, Target, Wording, no_delay,
};
use folkmoot_base::units::{Money, Ratio, Weight};
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The adversary buys tokens from all other members in proportion to their holdings. The tokens
/// count in steps that open later.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct BuyWeight {
    /// Number of tokens to buy, shared equally among the insiders; limited by the number for sale
    /// and by the budget.
    pub tokens: Weight,
    /// Fixed price per token, in currency units. Absent: the market price, see `[prices]`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price: Option<Money>,
    /// Time of the purchase, from the start of the run. Default: 0 days.
    #[serde(default = "no_delay")]
    pub at: Length,
    /// How long the tokens are held before they are sold, above 0. Absent: they are never sold.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sells_after: Option<Length>,
    /// What all of them cost, where a price is said.
    #[serde(skip)]
    pub cost: Option<Money>,
}

impl Tactic for BuyWeight {
    fn settle(&mut self, context: &mut dyn Context) {
        self.cost = self
            .price
            .map(|price| Money(Ratio { num: price.0, den: Weight::ONE.0 }.floor_of(self.tokens.0)));
        context.check_money("price", self.cost.unwrap_or_default());
        self.tokens = context.tokens("tokens", self.tokens);
        context.check_moment("at", self.at);
        if let Some(held) = self.sells_after {
            context.check_period("sells_after", held);
        }
    }

    #[inline]
    fn turn(&self, view: &AdversaryView, does: &mut dyn FnMut(Action)) {
        let day = view.tick_at(self.at);
        if view.now == day {
            does(Action::Buy { tokens: self.tokens, price: self.cost });
        } else if self.sells_after.is_some_and(|held| view.now == day + held.ticks(view.clock)) {
            does(Action::Sell(self.tokens));
        }
    }

    fn buys_tokens(&self) -> bool {
        true
    }

    fn role(&self) -> Role {
        Role::Lever
    }

    fn told(&self, wording: &Wording) -> String {
        let sells = self
            .sells_after
            .map_or_else(String::new, |held| format!(" and sells them after {held}"));
        format!("buys {} tokens{}{sells}", (wording.votes)(self.tokens), wording.day("on", self.at))
    }

    fn sketches(target: &Target) -> Vec<BuyWeight> {
        let sketch = |percent, sells_after| BuyWeight {
            tokens: Weight(target.tokens.0 / 100 * percent),
            price: None,
            at: no_delay(),
            sells_after,
            cost: None,
        };
        let sketches = [5, 20, 52, 70].into_iter().flat_map(|percent| {
            [None, Some(target.route), Some(Length::days(1))].map(|held| sketch(percent, held))
        });
        sketches.filter(|sketch| sketch.tokens.0 > 0).collect()
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        self.sells_after
            .iter_mut()
            .map(SearchParameter::Period)
            .chain([SearchParameter::Votes(&mut self.tokens)])
            .collect()
    }
}
