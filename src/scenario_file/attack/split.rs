//! Splitting: one large theft as many proposals on one day, each drawing less attention and its own
//! random numbers.
//!
//! * Price: `prices.request` for each request.
//! * Needs: an insider who may bring this kind of decision.
//! * Source: split purchases, as audits of procurement call them; "salami" in the guides.

use super::{
    Action, AdversaryView, Context, Inflow, MOST_AT_ONCE, Request, Role, SearchParameter, Tactic,
    Target, Wording, default_share, no_delay,
};
use folkmoot_base::text::counted;
use folkmoot_base::units::{Money, Ratio};
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The adversary submits several inflated requests of equal cost at the same time.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Split {
    /// Total cost of the requests, as a share of the uncommitted funds, above 0, to 1.
    pub asks: Ratio,
    /// Number of requests, from 1.
    pub parts: u32,
    /// Share of each request's cost that is diverted, above 0, to 1. Default: 77%, assumed.
    #[serde(default = "default_share")]
    pub diverted: Ratio,
    /// Time between submissions, above 0.
    pub every: Length,
    /// Time of the first submission, from the start of the run. Default: 0 days.
    #[serde(default = "no_delay")]
    pub from: Length,
}

impl Tactic for Split {
    fn settle(&mut self, context: &mut dyn Context) {
        context.check_share("asks", self.asks);
        context.at_least_one("parts", "part", self.parts);
        context.check_share("diverted", self.diverted);
        context.check_period("every", self.every);
        context.check_moment("from", self.from);
    }

    #[inline]
    fn turn(&self, view: &AdversaryView, does: &mut dyn FnMut(Action)) {
        if view.is_scheduled_today(self.from, self.every) {
            let wanted = Money(self.asks.floor_of(view.free.0) / u64::from(self.parts));
            let each = view.fit_to_wallet(wanted);
            (0..self.parts)
                .for_each(|_| does(Action::Steal(Request::with_cost(each, self.diverted))));
        }
    }

    fn inflow(&self) -> Option<Inflow> {
        Some(Inflow::at_constant_rate(self.parts, self.every))
    }

    fn role(&self) -> Role {
        Role::Theft
    }

    fn told(&self, wording: &Wording) -> String {
        let asks = wording.format_share(self.asks);
        let kept = wording.format_share(self.diverted);
        let parts = counted(self.parts, "proposal");
        let rhythm = wording.describe_schedule(self.from, self.every);
        format!(
            "asks for {asks} of the uncommitted funds in {parts} {rhythm} and keeps {kept} of it"
        )
    }

    fn sketches(target: &Target) -> Vec<Split> {
        let sketch = |(parts, kept)| Split {
            asks: Ratio::percent(95),
            parts,
            diverted: Ratio::percent(kept),
            every: Length::days(14),
            from: no_delay(),
        };
        let all_at_once = Split {
            asks: Ratio::percent(100),
            every: target.horizon,
            ..sketch((4 * MOST_AT_ONCE, 100))
        };
        vec![sketch((MOST_AT_ONCE, 100)), sketch((3, 40)), all_at_once]
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        let Split { asks, parts, diverted, every, .. } = self;
        // Each week between two submissions, up to five, allows a further `MOST_AT_ONCE` parts.
        let most = MOST_AT_ONCE * (1 + (every.0 / Length::days(7).0).min(5) as u32);
        vec![
            SearchParameter::Share(asks),
            SearchParameter::Count(parts, most),
            SearchParameter::Share(diverted),
            SearchParameter::Period(every),
        ]
    }
}
