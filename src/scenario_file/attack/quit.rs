//! Quitting: the adversary stops, because each proposal has a price.
//!
//! * Price: the requests that are not made.
//! * Needs: a move that asks for money.
//! * Source: assumed.

use super::{AdversaryView, Context, Request, Role, SearchParameter, Tactic, Target, Wording};
use folkmoot_base::text::counted;
use folkmoot_base::units::{Money, Ratio};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The adversary submits no dishonest request while any of these conditions holds.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Quit {
    /// The request would gain less than this amount, in currency units.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub below: Option<Money>,
    /// More than this share of all money paid in has been stolen, 0 to 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub taken: Option<Ratio>,
    /// This many dishonest requests have been submitted, from 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub requests: Option<u32>,
    /// This many dishonest requests in a row have been refused, from 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refusals: Option<u32>,
}

const NEVER_QUIT: Quit = Quit { below: None, taken: None, requests: None, refusals: None };

impl Tactic for Quit {
    fn settle(&mut self, context: &mut dyn Context) {
        if *self == NEVER_QUIT {
            context.refuse(
                "below",
                "expected `below`, `taken`, `requests` or `refusals`, found none of them",
                "add `requests = 3`",
            );
        }
        context.at_least_one("requests", "proposal", self.requests.unwrap_or(1));
        context.at_least_one("refusals", "refusal", self.refusals.unwrap_or(1));
    }

    #[inline]
    fn shape(&self, view: &AdversaryView, request: Request) -> Option<Request> {
        let quits = self.below.is_some_and(|least| request.diverted < least)
            || self.taken.is_some_and(|share| share.is_exceeded_by(view.taken.0, view.paid_in.0))
            || self.requests.is_some_and(|most| view.experience.n_made >= most)
            || self.refusals.is_some_and(|most| view.experience.n_stopped_in_a_row >= most);
        (!quits).then_some(request)
    }

    fn role(&self) -> Role {
        Role::Habit
    }

    fn told(&self, wording: &Wording) -> String {
        let reasons = [
            self.below.map(|least| {
                format!("when a proposal would gain less than {}", (wording.money)(least))
            }),
            self.taken.map(|share| {
                let share = wording.format_share(share);
                format!("once it has over {share} of the money (its last proposals can add much)")
            }),
            self.requests.map(|most| format!("after {}", counted(most, "proposal"))),
            self.refusals.map(|most| format!("after {} in a row", counted(most, "refusal"))),
        ];
        format!("stops {}", reasons.into_iter().flatten().collect::<Vec<String>>().join(" or "))
    }

    fn sketches(target: &Target) -> Vec<Quit> {
        let below = [2, 20].map(|times| Quit {
            below: Some(Money(target.request.0.saturating_mul(times))),
            ..NEVER_QUIT
        });
        let taken = [10, 50].map(|share| Quit { taken: Some(Ratio::percent(share)), ..NEVER_QUIT });
        [below, taken, [1, 12].map(|most| Quit { requests: Some(most), ..NEVER_QUIT })].concat()
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        let requests = self.requests.iter_mut().map(|most| SearchParameter::Count(most, u32::MAX));
        requests
            .chain(self.below.iter_mut().map(SearchParameter::Sum))
            .chain(self.taken.iter_mut().map(SearchParameter::Share))
            .collect()
    }
}
