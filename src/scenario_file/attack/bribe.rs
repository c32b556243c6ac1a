//! Bribery attack: an offer with each dishonest proposal. Takers support that proposal; those who
//! decline may disclose it.
//!
//! * Price: what is offered, to each who takes it. A member wants its own price (`prices.bribe`)
//!   and its part of the loss; a promise is worth as much to it as requests have succeeded so far.
//! * Needs: a move that asks for money.
//! * Source: Groseclose and Snyder (1996); Dal Bó (2007) for payments that depend on the outcome.

use super::{Chamber, Context, Pick, Role, SearchParameter, Support, Tactic, Target, Wording};
use folkmoot_base::units::{BodyId, Money};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The adversary offers money to members of a body for supporting each dishonest request.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Bribe {
    /// Name of the body or team whose members are approached.
    pub body: String,
    /// Number of members to approach who are not yet insiders, from 1; all of them if there are
    /// fewer.
    pub seats: u32,
    /// Which members are approached first. Default: `cheapest`.
    #[serde(default)]
    pub pick: Pick,
    /// Amount offered to each member per request, in currency units.
    pub each: Money,
    /// Whether the bribe is paid only if the request is paid. Default: false.
    #[serde(default)]
    pub on_success: bool,
    /// The body, once it is known.
    #[serde(skip)]
    pub id: Option<BodyId>,
}

impl Tactic for Bribe {
    fn settle(&mut self, context: &mut dyn Context) {
        self.id = Some(context.body("body", &self.body));
        context.at_least_one("seats", "seat", self.seats);
        context.check_money("each", self.each);
    }

    #[inline]
    fn escort(&self) -> Option<Support> {
        Some(Support::Bribe {
            to: (self.id?, self.seats, self.pick),
            each: self.each,
            on_success: self.on_success,
        })
    }

    fn role(&self) -> Role {
        Role::Lever
    }

    fn told(&self, wording: &Wording) -> String {
        let who = wording.members(&self.body, self.seats, self.pick);
        let each = (wording.money)(self.each);
        format!(
            "offers {who} {each} each per proposal{}",
            if self.on_success { " that is paid" } else { "" }
        )
    }

    fn sketches(target: &Target) -> Vec<Bribe> {
        let sketches = |chamber: &Chamber| {
            let most = chamber.seats / 2 + 1;
            [(most, 2, false), (most, 6, false), (chamber.seats, 3, false), (most, 6, true)].map(
                |(seats, times, on_success)| {
                    let each = Money(target.bribe.0.saturating_mul(times));
                    Bribe {
                        body: chamber.name.clone(),
                        seats: seats.min(12),
                        pick: chamber.pick,
                        each,
                        on_success,
                        id: None,
                    }
                },
            )
        };
        target.chambers.iter().flat_map(sketches).collect()
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        vec![
            SearchParameter::Count(&mut self.seats, u32::MAX),
            SearchParameter::Sum(&mut self.each),
        ]
    }
}
