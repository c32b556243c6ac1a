//! Reputation: points earned for delivered work, which decay over time.

use crate::format::with_noun;
use crate::text::{Prose, exact_part};
use crate::units::{Money, Ratio, Ticks, Weight};
use crate::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Who earns the points for a delivered piece of work.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Earner {
    /// The proposer.
    #[default]
    Proposer,
    /// The members of the team that did the work, in equal parts.
    Cell,
}

/// How reputation is earned by delivered work, and how it fades.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    default,
    bound(deserialize = "T: Deserialize<'de>, Reputation<T>: Default")
)]
#[schemars(rename = "Reputation", bound = "T: JsonSchema + Serialize, Reputation<T>: Default")]
pub struct Reputation<T = Ticks> {
    /// Reputation points that each member starts with. Default: 1.
    pub start: Weight,
    /// Points for work of the reference cost; other work earns in proportion to its cost.
    /// Default: 1.
    pub per_work: Weight,
    /// Who earns the points for completed work. Default: `proposer`.
    pub earned_by: Earner,
    /// Share of reputation that is lost at each decay, 0 to 1. Default: 5%, assumed.
    pub fades: Ratio,
    /// Time between decays, above 0. Default: 30 days, assumed.
    pub every: T,
}

impl Default for Reputation<Length> {
    fn default() -> Reputation<Length> {
        Reputation {
            start: Weight::ONE,
            per_work: Weight::ONE,
            earned_by: Earner::Proposer,
            fades: Ratio::percent(5),
            every: Length::days(30),
        }
    }
}

impl Reputation {
    /// Points for work of a cost: in proportion to it, rounded down to the unit.
    ///
    /// * `reference`: cost of work that earns the full points, above 0.
    pub fn earned(&self, cost: Money, reference: Money) -> Weight {
        let points =
            u128::from(self.per_work.0) * u128::from(cost.0) / u128::from(reference.0.max(1));
        Weight(u64::try_from(points).unwrap_or(u64::MAX))
    }

    /// Returns the points that are left after one decay. The loss is rounded up, so that all
    /// reputation fades in the end.
    pub fn faded(&self, points: Weight) -> Weight {
        Weight(points.0 - self.fades.ceil_of(points.0).min(points.0))
    }

    /// Describes the rule in full sentences. `reference` is the formatted reference cost, and
    /// `time` formats a length.
    pub fn provisions(&self, reference: &str, time: &dyn Fn(Ticks) -> String) -> Prose {
        let points = |points: Weight| with_noun(points.votes(), "point");
        Prose::of(format!("everybody starts with {} of reputation", points(self.start)))
            .and(format!(
                "finished work earns {} for every {reference} that it cost",
                points(self.per_work)
            ))
            .and(match self.earned_by {
                Earner::Proposer => "the points go to its proposer",
                Earner::Cell => "the points go to the members of the team alike",
            })
            .and_if(
                self.fades.num > 0,
                format!(
                    "every {} everybody loses {} of them",
                    time(self.every),
                    exact_part(self.fades)
                ),
            )
    }
}

#[cfg(test)]
mod tests {
    use super::super::fixture::ratio;
    use super::*;

    const RULE: Reputation = Reputation {
        start: Weight(0),
        per_work: Weight::ONE,
        earned_by: Earner::Proposer,
        fades: Ratio { num: 1, den: 10 },
        every: Ticks(30),
    };

    #[test]
    fn points_follow_the_cost_of_the_work() {
        for (cost, points) in [(0, 0), (50, 500_000), (100, 1_000_000), (333, 3_330_000)] {
            assert_eq!(RULE.earned(Money(cost), Money(100)), Weight(points), "{cost}");
        }
    }

    #[test]
    fn everything_fades_in_the_end() {
        for (points, left) in [(0, 0), (1, 0), (9, 8), (10, 9), (1_000_000, 900_000)] {
            assert_eq!(RULE.faded(Weight(points)), Weight(left), "{points}");
        }
        assert_eq!(Reputation { fades: ratio(0, 1), ..RULE }.faded(Weight(7)), Weight(7));
        assert_eq!(Reputation { fades: ratio(1, 1), ..RULE }.faded(Weight(7)), Weight(0));
    }
}
