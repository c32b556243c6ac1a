//! A band of costs.

use folkmoot_base::rules::Route;
use folkmoot_base::units::Money;
use serde::Serialize;

/// A range of proposal costs that all take the same stages of a route.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct CostBand {
    /// The exclusive lower bound; `None` if the band starts at zero.
    pub above: Option<Money>,
    /// The inclusive upper bound; `None` for no limit.
    pub at_most: Option<Money>,
}

impl CostBand {
    /// Returns a cost that lies in this band.
    pub fn cost(&self) -> Money {
        self.at_most.unwrap_or(Money(self.above.map_or(1, |above| above.0.saturating_add(1))))
    }

    /// Returns the band of the costs that lie in both `self` and `other`; `None` if they do not
    /// overlap.
    pub(crate) fn intersection(self, other: CostBand) -> Option<CostBand> {
        let above = self.above.max(other.above);
        let at_most = self.at_most.into_iter().chain(other.at_most).min();
        let is_empty = above.zip(at_most).is_some_and(|(above, most)| above >= most);
        (!is_empty).then_some(CostBand { above, at_most })
    }

    /// Returns whether a cost lies in this band.
    pub fn contains(&self, cost: Money) -> bool {
        self.above.is_none_or(|above| cost > above) && self.at_most.is_none_or(|most| cost <= most)
    }
}

/// Divides all costs into the bands that take the same stages of a route, cheapest first.
pub fn bands(route: &Route) -> Vec<CostBand> {
    let limits =
        route.iter().flat_map(|stage| [stage.guard.cost_above, stage.guard.cost_at_most]).flatten();
    let divides = |at: &Money| {
        route
            .iter()
            .any(|stage| stage.guard.holds(*at) != stage.guard.holds(Money(at.0.saturating_add(1))))
    };
    let mut limits: Vec<Option<Money>> = limits.filter(divides).map(Some).chain([None]).collect();
    limits.sort_unstable();
    limits.dedup();
    limits.push(None);
    limits.array_windows().map(|&[above, at_most]| CostBand { above, at_most }).collect()
}
