//! What attacking costs. Prices belong to the organisation and not to a plan, so that no plan can
//! make itself cheap.

use super::with_defaults;
use folkmoot_base::units::{Money, Ratio};
use folkmoot_base::written::NonNegative;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// An amount of money, either fixed or proportional to the organisation's funds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Price {
    /// Share of all pledges, income and dues, up to 1; if nothing is pledged, share of the total
    /// that honest requests ask for in a run.
    Share(Ratio),
    /// A fixed amount in currency units.
    Sum(Money),
}

impl Price {
    /// Returns the price in an organisation with these `funds`. A share is rounded down, but gives
    /// 0 only if the share itself is 0.
    #[inline]
    pub fn of(self, funds: Money) -> Money {
        match self {
            Price::Share(share) => Money(share.floor_of(funds.0).max(share.num.min(1))),
            Price::Sum(sum) => sum,
        }
    }
}

with_defaults! {
    /// The adversary's costs and risks. These values have not been measured: vary them before you
    /// rely on the cost of an attack.
    pub struct Prices {
        /// Price of one insider, in addition to the insider's pledge and the value of the insider's
        /// tokens; 0 for members who are dishonest already. Default: `{ share = "2%" }`, assumed.
        pub insider: Price = Price::Share(Ratio::percent(2)),
        /// Price of an insider in particular groups or teams, by name; their bribes scale in
        /// proportion. Default: none.
        #[serde(skip_serializing_if = "BTreeMap::is_empty")]
        pub groups: BTreeMap<String, Price> = BTreeMap::new(),
        /// Cost of submitting or opposing one request, above 0. Default: `{ share = "0.05%" }`,
        /// assumed.
        pub request: Price = Price::Share(Ratio { num: 1, den: 2_000 }),
        /// Median bribe that a member demands for supporting one request, in addition to the
        /// member's share of the loss; one in six demands at least 2.7 times as much. Default:
        /// `{ share = "1%" }`, assumed.
        pub bribe: Price = Price::Share(Ratio::percent(1)),
        /// What the adversary loses with each insider who is dismissed. Absent: nothing.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub dismissal: Option<Price> = None,
        /// Probability that a recruit confesses, per dishonest request, 0 to 1. Default: 2%,
        /// assumed.
        pub confession: Ratio = Ratio::percent(2),
        /// Share of absences from a meeting that are known on the morning of the meeting, 0 to 1.
        /// Default: 50%, assumed.
        pub apologies: Ratio = Ratio::percent(50),
        /// Price of one token, in currency units. Default: all money divided by all tokens.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schemars(extend("x-unit" = "money"))]
        pub token: Option<NonNegative> = None,
        /// Price impact: the percentage by which the token price moves for each per cent of all
        /// tokens traded. Default: 4, assumed.
        pub impact: NonNegative = NonNegative(4.0),
        /// Share of all tokens that can be bought, 0 to 1; 0 where they cannot change hands.
        /// Default: 100%.
        pub for_sale: Ratio = Ratio::percent(100),
        /// Share of all tokens that can be borrowed, 0 to 1; no more than is for sale. Default: 5%,
        /// assumed.
        pub lendable: Ratio = Ratio::percent(5),
        /// Fee for borrowing tokens, as a share of their value per day or part of a day. Default:
        /// 0.1%, assumed.
        pub interest: Ratio = Ratio { num: 1, den: 1_000 },
        /// Amount that stands for all money in these prices, in currency units. Default: all money;
        /// in a variant or a design point, the expected money of the scenario that is varied.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub funds: Option<Money> = None,
    }
}

impl Prices {
    /// Returns the amount that these prices are shares of, in an organisation with this much money.
    #[inline]
    pub fn base(&self, all_money: Money) -> Money {
        self.funds.unwrap_or(all_money)
    }
}
