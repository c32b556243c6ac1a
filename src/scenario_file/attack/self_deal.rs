//! Self-dealing: an inflated proposal disguised as real cost.
//!
//! * Price: `prices.request` for each request.
//! * Needs: an insider who may bring this kind of decision.
//! * Source: billing schemes (ACFE 2024); Compound's proposal 289 (2024).

use super::{
    Action, AdversaryView, Context, Inflow, Request, Role, SearchParameter, Tactic, Target,
    Wording, default_share, no_delay,
};
use folkmoot_base::units::{Money, Ratio};
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The adversary submits inflated requests and diverts part of their cost. Set `share_of_pool`,
/// `sum`, or both, in which case the smaller request is submitted.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct SelfDeal {
    /// Amount diverted each time, as a share of the uncommitted funds, 0 to 1. If a wallet with
    /// funders of its own pays, or one that is named in `paid_from`, it is a share of that wallet.
    /// From any other wallet, a thief asks for at most a quarter, or for the same share.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub share_of_pool: Option<Ratio>,
    /// Cost of each request, in currency units, above 0; limited to the money available.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sum: Option<Money>,
    /// Share of each request's cost that is diverted, above 0, to 1. Default: 77%, assumed.
    #[serde(default = "default_share")]
    pub diverted: Ratio,
    /// Time between submissions, above 0.
    pub every: Length,
    /// Time of the first submission, from the start of the run. Default: 0 days.
    #[serde(default = "no_delay")]
    pub from: Length,
    /// The one kind of decision, among the adversary's `kind` and `kinds`, under which these
    /// requests are submitted. Absent: each of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kind: Option<String>,
}

impl Tactic for SelfDeal {
    fn settle(&mut self, context: &mut dyn Context) {
        match (self.share_of_pool, self.sum) {
            (None, None) => context.refuse(
                "share_of_pool",
                "expected `share_of_pool` or `sum`, found neither",
                "add `sum = 5_000`",
            ),
            (_, Some(Money(0))) => context.refuse("sum", "expected an amount above 0, found 0", ""),
            (Some(share), _) => context.check_share("share_of_pool", share),
            (None, Some(_)) => {}
        }
        context.check_money("sum", self.sum.unwrap_or_default());
        context.check_share("diverted", self.diverted);
        context.check_period("every", self.every);
        context.check_moment("from", self.from);
    }

    #[inline]
    fn turn(&self, view: &AdversaryView, does: &mut dyn FnMut(Action)) {
        if !view.is_scheduled_today(self.from, self.every) {
            return;
        }
        let of_pool = self.share_of_pool.map(|share| {
            let wanted = Request::diverting(Money(share.floor_of(view.free.0)), self.diverted);
            wanted.cut_to(view.fit_to_wallet(wanted.cost)).unwrap_or(wanted)
        });
        let fixed =
            self.sum.map(|sum| Request::with_cost(sum.min(view.within_reach), self.diverted));
        if let Some(request) = of_pool.into_iter().chain(fixed).min_by_key(|request| request.cost) {
            does(Action::Steal(request));
        }
    }

    fn inflow(&self) -> Option<Inflow> {
        Some(Inflow::at_constant_rate(1, self.every))
    }

    fn role(&self) -> Role {
        Role::Theft
    }

    fn told(&self, wording: &Wording) -> String {
        let of_pool = self.share_of_pool.map(|share| {
            let cost = Request::diverting(Money(share.floor_of(1_000_000)), self.diverted).cost;
            format!(
                "{} of the uncommitted funds",
                wording.format_share(Ratio { num: (cost.0 + 500) / 1_000, den: 1_000 })
            )
        });
        let sizes: Vec<String> = of_pool.into_iter().chain(self.sum.map(wording.money)).collect();
        let rhythm = wording.describe_schedule(self.from, self.every);
        let kept = wording.format_share(self.diverted);
        let kind = match &self.kind {
            Some(kind) => format!(" ({})", (wording.called)(kind)),
            None => String::new(),
        };
        format!("asks for {}{kind} {rhythm} and keeps {kept} of it", sizes.join(", at most "))
    }

    fn sketches(target: &Target) -> Vec<SelfDeal> {
        let sketch = |share_of_pool, sum, kept, days| SelfDeal {
            share_of_pool,
            sum,
            diverted: Ratio::percent(kept),
            every: Length::days(days),
            from: no_delay(),
            kind: None,
        };

        // Percent of the pool, percent kept, days between two: from nearly everything at once to
        // steady overcharging.
        let of_pool = [
            (95, 100, 1),
            (90, 100, 30),
            (45, 50, 7),
            (25, 30, 14),
            (10, 100, 1),
            (5, 50, 7),
            (3, 25, 7),
        ];
        let of_pool = of_pool
            .map(|(share, kept, days)| sketch(Some(Ratio::percent(share)), None, kept, days));

        let just_above =
            target.limits.iter().map(|(limit, _)| Money(limit.0 + limit.0 / 10 + Money::MAJOR));
        let sums = just_above
            .chain([Money(target.funds.0 / 100), Money(target.funds.0 / 10)])
            .chain(target.ceilings.clone());
        of_pool
            .into_iter()
            .chain(
                sums.flat_map(|sum| {
                    [sketch(None, Some(sum), 100, 1), sketch(None, Some(sum), 40, 3)]
                }),
            )
            .collect()
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        let sizes = self
            .share_of_pool
            .iter_mut()
            .map(SearchParameter::Share)
            .chain(self.sum.iter_mut().map(SearchParameter::Sum));
        sizes
            .chain([
                SearchParameter::Share(&mut self.diverted),
                SearchParameter::Period(&mut self.every),
                SearchParameter::Moment(&mut self.from),
            ])
            .collect()
    }
}
