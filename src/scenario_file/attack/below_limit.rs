//! Below-limit attack: asking for the most that avoids a stricter stage. The amount follows the
//! limit if that changes.
//!
//! * Price: `prices.request` for each request.
//! * Needs: a stage that applies only above some cost.
//! * Source: purchases just below a limit of approval are a common warning sign in audits of
//!   procurement.

use super::{
    Action, AdversaryView, Context, Inflow, MOST_AT_ONCE, Request, Role, SearchParameter, Tactic,
    Target, Wording, default_share, no_delay,
};
use folkmoot_base::text::counted;
use folkmoot_base::units::{Money, Ratio};
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The adversary submits inflated requests that cost just too little to be reviewed by a given
/// step.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct BelowLimit {
    /// Name of the step to avoid; it must have a `when.cost_above`.
    pub avoids: String,
    /// Number of requests submitted each time, from 1.
    pub requests: u32,
    /// Share of each request's cost that is diverted, above 0, to 1. Default: 77%, assumed.
    #[serde(default = "default_share")]
    pub diverted: Ratio,
    /// Time between submissions, above 0.
    pub every: Length,
    /// Time of the first submission, from the start of the run. Default: 0 days.
    #[serde(default = "no_delay")]
    pub from: Length,
    /// What each may cost, once it is known.
    #[serde(skip)]
    pub limit: Money,
}

impl Tactic for BelowLimit {
    fn settle(&mut self, context: &mut dyn Context) {
        self.limit = context.limit("avoids", &self.avoids);
        context.at_least_one("requests", "proposal", self.requests);
        context.check_share("diverted", self.diverted);
        context.check_period("every", self.every);
        context.check_moment("from", self.from);
    }

    #[inline]
    fn turn(&self, view: &AdversaryView, does: &mut dyn FnMut(Action)) {
        if view.is_scheduled_today(self.from, self.every) {
            let mut left = view.within_reach;
            for _ in 0..self.requests {
                let cost = self.limit.min(left);
                left -= cost;
                does(Action::Steal(Request::with_cost(cost, self.diverted)));
            }
        }
    }

    fn inflow(&self) -> Option<Inflow> {
        Some(Inflow::at_constant_rate(self.requests, self.every))
    }

    fn role(&self) -> Role {
        Role::Theft
    }

    fn told(&self, wording: &Wording) -> String {
        let requests = counted(self.requests, "proposal");
        let limit = (wording.money)(self.limit);
        let rhythm = wording.describe_schedule(self.from, self.every);
        let kept = wording.format_share(self.diverted);
        format!(
            "submits {requests} of {limit} {rhythm}, just below the limit of the {} stage, and keeps {kept} of the money",
            (wording.called)(&self.avoids)
        )
    }

    fn sketches(target: &Target) -> Vec<BelowLimit> {
        let stages =
            target.limits.iter().filter_map(|(limit, stage)| Some((*limit, stage.as_ref()?)));
        let sketches = |(limit, stage): (Money, &String)| {
            [(4, 100, 1), (1, 100, 1), (1, 100, 7), (1, 40, 2)].map(|(requests, kept, days)| {
                let diverted = Ratio::percent(kept);
                let every = Length::days(days);
                BelowLimit {
                    avoids: stage.clone(),
                    requests,
                    diverted,
                    every,
                    from: no_delay(),
                    limit,
                }
            })
        };
        stages.flat_map(sketches).collect()
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        vec![
            SearchParameter::Count(&mut self.requests, MOST_AT_ONCE),
            SearchParameter::Share(&mut self.diverted),
            SearchParameter::Period(&mut self.every),
        ]
    }
}
