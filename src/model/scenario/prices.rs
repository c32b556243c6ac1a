//! What attacking costs. Prices belong to the organisation and not to a plan, so that no plan can make itself cheap.

use super::file::{NonNegative, with_defaults};
use folkmoot_base::units::{Money, Ratio};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// An amount that may grow with the organisation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Price {
    /// Share of all money that is pledged, above 0, to 1; where none is, of what honest proposals ask for in a run.
    Share(Ratio),
    /// Major units, above 0.
    Sum(Money),
}

impl Price {
    /// What it comes to where there is so much money; never nothing.
    pub fn of(self, funds: Money) -> Money {
        match self {
            Price::Share(share) => Money(share.floor_of(funds.0).max(1)),
            Price::Sum(sum) => sum,
        }
    }
}

with_defaults! {
    /// What an adversary pays, and risks. Nobody has measured these: vary them before you rely on the price of an attack.
    pub struct Prices {
        /// An insider, besides what it has pledged and what its tokens are worth. Default: `{ share = "2%" }`, assumed.
        pub insider: Price = Price::Share(Ratio::percent(2)),
        /// An insider among the members of some groups or cells, by name; their bribes are dearer or cheaper in proportion. Default: none.
        #[serde(skip_serializing_if = "BTreeMap::is_empty")]
        pub groups: BTreeMap<String, Price> = BTreeMap::new(),
        /// Making one request, or opposing one. Default: `{ share = "0.05%" }`, assumed.
        pub request: Price = Price::Share(Ratio { num: 1, den: 2_000 }),
        /// What the middle member wants for supporting one request, besides its part of the loss; one in six wants 2.7 times as much or
        /// more. Default: `{ share = "1%" }`, assumed.
        pub bribe: Price = Price::Share(Ratio::percent(1)),
        /// Probability that a recruit confesses, with each dishonest request, 0 to 1. Default: 2%, assumed.
        pub confession: Ratio = Ratio::percent(2),
        /// Share of the absences from a meeting that members know of on its morning, 0 to 1. Default: 50%, assumed.
        pub apologies: Ratio = Ratio::percent(50),
        /// One token, major units. Default: all money over all tokens.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub token: Option<NonNegative> = None,
        /// By how many per cent the price of a token moves with each per cent of all tokens that is traded. Default: 4, assumed.
        pub impact: NonNegative = NonNegative(4.0),
        /// Share of all tokens that can be bought, 0 to 1; 0 where they cannot change hands. Default: 100%.
        pub for_sale: Ratio = Ratio::percent(100),
        /// Share of all tokens that can be borrowed, 0 to 1; no more than is for sale. Default: 5%, assumed.
        pub lendable: Ratio = Ratio::percent(5),
        /// Fee of a loan, share of what the tokens are worth for each day begun. Default: 0.1%, assumed.
        pub interest: Ratio = Ratio { num: 1, den: 1_000 },
    }
}
