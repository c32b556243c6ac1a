//! Lying low: no request for a while, or never again, after one was stopped or a theft came out.
//!
//! * Price: the requests that are not made.
//! * Needs: a move that asks for money.
//! * Source: Compound's proposal 289 (2024) was the third attempt in three months.

use super::{Context, Dial, Lookout, Request, Role, Tactic, Target, Wording};
use folkmoot_base::units::Tick;
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// No dishonest request is made after a setback.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct LieLow {
    /// After what.
    pub after: Setback,
    /// For how long, above 0. Absent: for good.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lasts: Option<Length>,
}

/// What the adversary takes for a warning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Setback {
    /// One of its dishonest requests is stopped.
    Rejection,
    /// One of its thefts comes out.
    Discovery,
}

impl Tactic for LieLow {
    fn settle(&mut self, context: &mut dyn Context) {
        if let Some(lasts) = self.lasts {
            context.check_period("lasts", lasts);
        }
    }

    fn shape(&self, lookout: &Lookout, request: Request) -> Option<Request> {
        let last = match self.after {
            Setback::Rejection => lookout.experience.last_rejection,
            Setback::Discovery => lookout.experience.last_discovery,
        };
        let is_over = |last: Tick| self.lasts.is_some_and(|lasts| lookout.now >= last + lasts.ticks(lookout.clock));
        last.is_none_or(is_over).then_some(request)
    }

    fn role(&self) -> Role {
        Role::Habit
    }

    fn told(&self, _wording: &Wording) -> String {
        let what = match self.after {
            Setback::Rejection => "a request is stopped",
            Setback::Discovery => "a theft comes out",
        };
        self.lasts.map_or_else(|| format!("gives up when {what}"), |lasts| format!("waits {lasts} when {what}"))
    }

    fn sketches(_target: &Target) -> Vec<LieLow> {
        let sketches = |after| [None, Some(Length::days(30))].map(|lasts| LieLow { after, lasts });
        [Setback::Rejection, Setback::Discovery].into_iter().flat_map(sketches).collect()
    }

    fn dials(&mut self) -> Vec<Dial<'_>> {
        self.lasts.iter_mut().map(Dial::Period).collect()
    }
}
