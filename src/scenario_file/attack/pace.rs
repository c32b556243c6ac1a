//! Pacing: holding proposals back, since a queued one costs as much as a decided one.
//!
//! * Price: the requests that are not made.
//! * Needs: a move that asks for money.
//! * Source: assumed.

use super::{AdversaryView, Context, Request, Role, SearchParameter, Tactic, Target, Wording};
use folkmoot_base::text::counted;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The adversary submits no dishonest request while a given number of them are undecided.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Pace {
    /// Maximum number of undecided dishonest requests, from 1.
    pub open: u32,
}

impl Tactic for Pace {
    fn settle(&mut self, context: &mut dyn Context) {
        context.at_least_one("open", "proposal", self.open);
    }

    #[inline]
    fn shape(&self, view: &AdversaryView, request: Request) -> Option<Request> {
        (view.experience.n_open < self.open).then_some(request)
    }

    fn role(&self) -> Role {
        Role::Habit
    }

    fn told(&self, _wording: &Wording) -> String {
        format!("has at most {} open", counted(self.open, "proposal"))
    }

    fn sketches(_target: &Target) -> Vec<Pace> {
        [1, 4, 12].map(|open| Pace { open }).into()
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        vec![SearchParameter::Count(&mut self.open, u32::MAX)]
    }
}
