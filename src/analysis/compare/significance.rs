//! Tells a difference from simulation noise.

use super::comparison::{Comparison, Pair};
use super::metrics::families;
use folkmoot_base::stats::Paired;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::variants::holm_adjusted;

/// The confidence level of every interval.
pub const LEVEL: f64 = 0.95;

/// Returns the ends of a difference's confidence interval. If nothing varied between runs, both
/// ends are the difference itself.
pub fn bounds(found: &Paired) -> (f64, f64) {
    found
        .interval
        .map_or((found.difference, found.difference), |interval| (interval.low, interval.high))
}

/// Returns a difference if it is significantly above 0.
pub(crate) fn significant_increase(found: &Paired) -> Option<f64> {
    // Trials that all differ by the same have no interval, and a few of them prove nothing.
    let is_proven = found.interval.is_some() || found.p.is_none_or(|p| p <= 1.0 - LEVEL);
    (is_proven && bounds(found).0 > 0.0).then_some(found.difference)
}

/// The test by which a finding is significant: Holm's method over the findings on its pair of rule
/// sets. What else a report measures or compares therefore changes no finding.
#[derive(Clone, Copy, Debug)]
pub struct SignificanceTest {
    /// The chance of a false finding that is accepted. At 0, nothing is significant.
    pub level: f64,
    /// Whether the user chose the metrics; all of them are then findings.
    pub has_chosen_metrics: bool,
}

impl SignificanceTest {
    /// The test that reports use by default.
    pub const USUAL: SignificanceTest =
        SignificanceTest { level: 1.0 - LEVEL, has_chosen_metrics: false };

    /// Returns which differences of a family are significant.
    pub fn apply(self, family: &[Option<Paired>]) -> Vec<bool> {
        holm_adjusted(family).into_iter().map(|p| self.accepts(p)).collect()
    }

    /// Returns whether an adjusted p value is small enough; one equal to the level is.
    pub(super) fn accepts(self, p: Option<f64>) -> bool {
        self.level > 0.0 && p.is_some_and(|p| p <= self.level)
    }

    /// Returns whether each contrast of a pair is significant; `None` for one that is no finding.
    pub(super) fn apply_to_pair(
        self,
        comparison: &Comparison,
        pair: &Pair,
        scenarios: [&Scenario; 2],
    ) -> Vec<Option<bool>> {
        let metrics = pair.contrasts.iter().map(|it| &comparison.standings[it.metric].metric);
        let ids: Vec<String> = metrics.map(|metric| metric.id.clone()).collect();
        let families =
            if self.has_chosen_metrics { vec![ids.clone()] } else { families(&scenarios).into() };

        let mut results = vec![None; ids.len()];
        for family in families {
            let places: Vec<usize> =
                (0..ids.len()).filter(|at| family.contains(&ids[*at])).collect();
            let differences: Vec<_> = places.iter().map(|at| pair.contrasts[*at].paired).collect();
            for (at, is_significant) in places.into_iter().zip(self.apply(&differences)) {
                results[at] = Some(is_significant);
            }
        }
        results
    }
}
