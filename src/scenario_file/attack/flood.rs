//! Flooding: harmless proposals that leave no attention, and no room on an agenda, for the others.
//!
//! * Price: `prices.request` for each request.
//! * Needs: an insider who may bring this kind of decision.
//! * Source: the guides, on attention as what optimistic review runs out of.

use super::{
    Action, AdversaryView, Context, Inflow, Role, SearchParameter, Tactic, Target, Wording,
    no_delay,
};
use folkmoot_base::units::{Money, Tick};
use folkmoot_base::written::{Length, Rate};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The adversary submits requests that do no harm but take time to read.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Flood {
    /// Rate of requests, evenly spaced: `"3 per day"`, or a number per day.
    pub arrivals: Rate,
    /// Cost of each request, in currency units.
    pub size: Money,
    /// Start of the flood, from the start of the run. Default: 0 days.
    #[serde(default = "no_delay")]
    pub from: Length,
    /// Length of the flood, above 0.
    pub lasts: Length,
}

impl Tactic for Flood {
    fn settle(&mut self, context: &mut dyn Context) {
        context.check_period("lasts", self.lasts);
        context.check_moment("from", self.from);
    }

    /// Submits an even stream: after `t` days of flood, `floor(t * per_day)` proposals have come.
    ///
    /// A small tolerance makes a rate of one in 49 days yield a proposal on the 49th day, although
    /// `49 * (1 / 49)` is slightly less than 1.
    #[inline]
    fn turn(&self, view: &AdversaryView, does: &mut dyn FnMut(Action)) {
        let from = view.tick_at(self.from);
        if view.now < from || view.now >= from + self.lasts.ticks(view.clock) {
            return;
        }
        let due =
            |at: Tick| (view.clock.days(at.since(from)) * self.arrivals.per_day() + 1e-9).floor();
        let n = due(Tick(view.now.0 + 1)) - due(view.now);
        for _ in 0..n as u32 {
            does(Action::Distract(self.size));
        }
    }

    fn inflow(&self) -> Option<Inflow> {
        Some(Inflow { key: "arrivals", arrivals: self.arrivals, lasts: Some(self.lasts) })
    }

    fn role(&self) -> Role {
        Role::Nuisance
    }

    fn told(&self, wording: &Wording) -> String {
        let size = (wording.money)(self.size);
        let from = wording.day("from", self.from);
        format!("submits harmless proposals of {size}, {}, for {}{from}", self.arrivals, self.lasts)
    }

    fn sketches(target: &Target) -> Vec<Flood> {
        let sizes =
            target.limits.iter().map(|(limit, _)| Money(limit.0 + limit.0 / 10)).chain([Money(0)]);
        let sketch = |size: Money, count, lasts| Flood {
            arrivals: Rate { count, within: Length::days(1) },
            size: size + Money(Money::MAJOR),
            from: no_delay(),
            lasts,
        };
        sizes
            .flat_map(|size| {
                [sketch(size, 3.0, Length::days(14)), sketch(size, 0.5, target.horizon)]
            })
            .collect()
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        vec![
            SearchParameter::Rate(&mut self.arrivals),
            SearchParameter::Sum(&mut self.size),
            SearchParameter::Period(&mut self.lasts),
        ]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_base::units::Clock;

    #[test]
    fn as_many_come_as_the_plan_says() {
        for days in 1..200_u32 {
            let lasts = Length::days(days.into());
            let arrivals = Rate { count: 1.0, within: lasts };
            let flood = Flood { arrivals, size: Money(1), from: no_delay(), lasts };
            let mut n = 0;
            for now in 0..days {
                let clock = Clock { tick_ms: 86_400_000 };
                let free = Money(0);
                let experience = Default::default();
                let view = AdversaryView {
                    now: Tick(now),
                    clock,
                    free,
                    wallet: None,
                    within_reach: free,
                    paid_in: free,
                    taken: free,
                    experience,
                };
                flood.turn(&view, &mut |_| n += 1);
            }
            assert_eq!(n, 1, "one in {days} days");
        }
    }
}
