//! Computes the default reference cost, which is the median cost over all streams of proposals.

use crate::file::request_costs::RequestCosts;

/// Returns the median of a weighted mixture of cost distributions, found by bisection and rounded
/// to hundredths; at least 0.01. Returns `None` if the total weight is zero.
pub fn median_of_mixture(parts: &[(f64, RequestCosts)]) -> Option<f64> {
    let total: f64 = parts.iter().map(|(weight, _)| weight).sum();
    if total <= 0.0 {
        return None;
    }

    let share_below = |cost: f64| {
        parts.iter().map(|(weight, costs)| weight * costs.share_at_most(cost)).sum::<f64>() / total
    };
    let mut low = 0.0;
    let mut high = 1.0;
    while share_below(high) < 0.5 && high < 1e300 {
        high *= 2.0;
    }

    // 200 halvings leave nothing between the bounds but rounding.
    for _ in 0..200 {
        let middle = low + 0.5 * (high - low);
        if share_below(middle) < 0.5 { low = middle } else { high = middle }
    }
    Some(((high * 100.0).round() / 100.0).max(0.01))
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_base::random::Distribution;

    #[test]
    fn the_median_of_one_law_is_its_own() {
        let laws = [
            Distribution::Fixed(6_000.0),
            Distribution::Lognormal { median: 6_000.0, sigma: 0.7 },
            Distribution::Uniform { low: 4_000.0, high: 8_000.0 },
            Distribution::Exponential { mean: 100.0 },
            Distribution::Pareto { min: 10.0, alpha: 2.0 },
        ];
        for law in laws {
            let median = median_of_mixture(&[(0.5, RequestCosts::Drawn(law))])
                .expect("the weight is above zero");
            assert!((median - law.median()).abs() <= 0.005 + 1e-9, "{law:?}: {median}");
        }
    }

    #[test]
    fn a_mixture_is_weighed_by_its_rates() {
        let cheap = || RequestCosts::Drawn(Distribution::Fixed(1_000.0));
        let dear = || RequestCosts::Drawn(Distribution::Fixed(9_000.0));
        assert_eq!(median_of_mixture(&[(3.0, cheap()), (1.0, dear())]), Some(1_000.0));
        assert_eq!(median_of_mixture(&[(1.0, cheap()), (3.0, dear())]), Some(9_000.0));
        assert_eq!(median_of_mixture(&[]), None);
    }
}
