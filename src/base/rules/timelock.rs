//! Timelocks: a delay before a decision takes effect. It is fixed or extended by protest; the
//! decision fails if too many leave.

use super::weight::Basis;
use super::{Asks, Draft, Facts, GameForm, Resolve, Rule, Tempo, Verdict, Weighting};
use crate::units::{Ratio, Ticks};
use crate::written::{Length, Threshold};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Share of a body's weight at the start of the delay that must remain at its end (Baal's
/// retention, Moloch's dilution bound).
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Retains {
    /// The body, or `own_cell`.
    pub body: String,
    /// Source of each seat's voting weight. Default: `contribution`.
    #[serde(default = "default_basis")]
    pub weight: Basis,
    /// Share of the weight that must remain, 0 to 1; the amount is rounded down, and reaching it
    /// exactly is enough.
    #[serde(deserialize_with = "Threshold::read")]
    #[schemars(with = "Threshold")]
    pub share: Ratio,
}

fn default_basis() -> Basis {
    Basis::Contribution
}

/// A delay. Nobody can cancel a waiting request, even if its proposer is caught in the meantime.
/// To model a guardian who can, as at ENS or Yam, add a final `optimistic` step in which that body
/// may object.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Timelock")]
pub struct Timelock<T = Ticks> {
    /// Length of the delay.
    pub delay: T,
    /// Whether the delay is extended while a `[protest]` or a fork holds back decisions. Default:
    /// false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub held_by_protest: bool,
    /// Share of a body that must remain when the delay ends, or the request lapses. Absent: no
    /// such condition.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub retains: Option<Retains>,
}

impl Resolve for Timelock {
    type Written = Timelock<Length>;

    fn body(written: &Timelock<Length>) -> Option<&str> {
        written.retains.as_ref().map(|retains| retains.body.as_str())
    }

    fn resolve(written: &Timelock<Length>, draft: &mut dyn Draft) -> Timelock {
        let Timelock { delay, held_by_protest, retains } = written.clone();
        Timelock { delay: draft.ticks("delay", delay), held_by_protest, retains }
    }
}

impl Timelock {
    /// Creates a timelock with a fixed delay, which no protest extends.
    pub fn of(delay: Ticks) -> Timelock {
        Timelock { delay, held_by_protest: false, retains: None }
    }
}

impl Rule for Timelock {
    /// Open until `delay` has passed, then passed; `delay` itself is enough. It never expires, as
    /// OpenZeppelin's does not: what is ready is carried out at once, so Compound's 14 days of
    /// grace have nothing to end.
    ///
    /// If too much of the body has left by then, it lapses.
    ///
    /// # Source
    /// HausDAO/Baal @ee3d5ab9, `processProposal`. Moloch v2 asks that what is left, times three, is
    /// no less than what there was: a share of one third, which differs by rounding only.
    fn verdict(&self, facts: &Facts) -> Verdict {
        let still = facts.setting.still.unwrap_or(facts.electorate).weight;
        let too_few = |Retains { share, .. }: &Retains| match share.strictly_above() {
            Some(_) => !share.is_reached_by(still.0, facts.electorate.weight.0),
            None => still.0 < share.floor_of(facts.electorate.weight.0),
        };
        if facts.elapsed < self.delay || self.held_by_protest && facts.setting.held {
            Verdict::Open
        } else if self.retains.as_ref().is_some_and(too_few) {
            Verdict::Lapse
        } else {
            Verdict::Pass
        }
    }

    fn asks(&self) -> Asks {
        Asks::Nothing
    }

    fn names_body_in(&self) -> &'static str {
        "retains."
    }

    fn clock_key(&self) -> &'static str {
        "delay"
    }

    fn clock(&self) -> Option<Ticks> {
        Some(self.delay)
    }

    fn weighting(&self) -> Weighting {
        self.retains.as_ref().map_or(Weighting::PER_SEAT, |retains| Weighting::by(retains.weight))
    }

    fn tempo(&self, _at_meeting: bool) -> Tempo {
        let delay = Some(self.delay);
        let unless = self.held_by_protest.then_some("a protest or a joint departure holds it back");
        Tempo { unless, ..Tempo::of([delay, None, self.retains.as_ref().and(delay)], delay) }
    }

    fn play(&self) -> Result<GameForm, &'static str> {
        Err("time alone decides")
    }
}
