//! Holm's correction of p values for multiple comparisons.

use crate::sort::StableSort;

/// Returns Holm's adjusted p values, in the order given.
///
/// The probability that any true null hypothesis gets a value at or below `x` is at most `x`, under
/// any dependence between the tests. Each value is at least the one given and at most 1. Passing
/// NaN is a bug of the caller.
///
/// # Source
/// Holm, "A Simple Sequentially Rejective Multiple Test Procedure" (1979): the k-th smallest of m
/// is multiplied by `m - k + 1`, and never falls below the one before.
pub fn holm(values: &[f64]) -> Vec<f64> {
    let mut order: Vec<usize> = (0..values.len()).collect();
    order.stable_sort_by(|&a, &b| values[a].total_cmp(&values[b]).then(a.cmp(&b)));
    let mut adjusted = vec![0.0; values.len()];
    let mut least = 0.0_f64;
    for (rank, at) in order.into_iter().enumerate() {
        least = least.max((values.len() - rank) as f64 * values[at]).min(1.0);
        adjusted[at] = least;
    }
    adjusted
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(values: &[f64], expected: &[f64]) {
        let found = holm(values);
        assert_eq!(found.len(), expected.len());
        for (found, expected) in found.iter().zip(expected) {
            assert!((found - expected).abs() < 1e-12, "found {found}, expected {expected}");
        }
    }

    #[test]
    fn values_are_adjusted_step_by_step() {
        check(&[], &[]);
        check(&[0.2], &[0.2]);
        // R 4.3, p.adjust(c(.01, .02, .03, .04), "holm").
        check(&[0.01, 0.02, 0.03, 0.04], &[0.04, 0.06, 0.06, 0.06]);
        check(&[0.04, 0.01, 0.03, 0.02], &[0.06, 0.04, 0.06, 0.06]);
        check(&[1.0, 0.0, 0.9], &[1.0, 0.0, 1.0]);
    }
}
