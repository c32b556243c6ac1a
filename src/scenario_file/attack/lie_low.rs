//! Lying low: no request for a while, or never again, after one was stopped or a theft came out.
//!
//! * Price: the requests that are not made.
//! * Needs: a move that asks for money.
//! * Source: Compound's proposal 289 (2024) was the third attempt in three months.

use super::{AdversaryView, Context, Request, Role, SearchParameter, Tactic, Target, Wording};
use folkmoot_base::units::Tick;
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The adversary submits no dishonest requests after a setback.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct LieLow {
    /// The setback that starts the pause.
    pub after: Setback,
    /// Length of the pause, above 0. Absent: the rest of the run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lasts: Option<Length>,
}

/// An event that makes the adversary pause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Setback {
    /// A dishonest request is rejected.
    Rejection,
    /// A theft is discovered.
    Discovery,
}

impl Tactic for LieLow {
    fn settle(&mut self, context: &mut dyn Context) {
        if let Some(lasts) = self.lasts {
            context.check_period("lasts", lasts);
        }
    }

    #[inline]
    fn shape(&self, view: &AdversaryView, request: Request) -> Option<Request> {
        let last = match self.after {
            Setback::Rejection => view.experience.last_rejection,
            Setback::Discovery => view.experience.last_discovery,
        };
        let is_over =
            |last: Tick| self.lasts.is_some_and(|lasts| view.now >= last + lasts.ticks(view.clock));
        last.is_none_or(is_over).then_some(request)
    }

    fn role(&self) -> Role {
        Role::Habit
    }

    fn told(&self, _wording: &Wording) -> String {
        let what = match self.after {
            Setback::Rejection => "a proposal is rejected",
            Setback::Discovery => "a theft is discovered",
        };
        self.lasts.map_or_else(
            || format!("gives up when {what}"),
            |lasts| format!("waits {lasts} when {what}"),
        )
    }

    fn sketches(_target: &Target) -> Vec<LieLow> {
        let sketches = |after| [None, Some(Length::days(30))].map(|lasts| LieLow { after, lasts });
        [Setback::Rejection, Setback::Discovery].into_iter().flat_map(sketches).collect()
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        self.lasts.iter_mut().map(SearchParameter::Period).collect()
    }
}
