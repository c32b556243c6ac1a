//! Threshold cascades: each member joins once enough others have.

use crate::math;

/// Returns how many members join in the end, starting from those with a threshold of 0.
///
/// * `thresholds`: how many must have joined before each does.
///
/// # Source
/// Granovetter, "Threshold Models of Collective Behavior" (1978).
pub fn joined(thresholds: &[u64]) -> u64 {
    let mut sorted = thresholds.to_vec();
    sorted.sort_unstable();
    (0..)
        .zip(&sorted)
        .find(|(before, threshold)| *threshold > before)
        .map_or(sorted.len() as u64, |(before, _)| before)
}

/// The share that joins in the end, when thresholds are shares drawn from a normal distribution:
/// the least fixed point of `r = Phi((r - mean) / sd)`. A threshold below 0 needs nobody.
///
/// # Source
/// As [`joined`].
pub fn joined_share(mean: f64, sd: f64) -> f64 {
    if sd <= 0.0 {
        return if mean <= 0.0 { 1.0 } else { 0.0 };
    }
    // The sequence rises, so it converges to the least fixed point; slowly near the jump.
    const MAX_ITERATIONS: usize = 10_000_000;
    let mut share = 0.0;
    for _ in 0..MAX_ITERATIONS {
        let next = math::normal_cdf((share - mean) / sd);
        if next - share < 1e-16 {
            return next;
        }
        share = next;
    }
    share
}

/// Returns the standard deviation of thresholds at which the least fixed point merges with another
/// and vanishes. Below it few join, above it nearly all.
///
/// There the curve touches the diagonal: with `z = (r - mean) / sd`, `Phi(z) = r` and
/// `phi(z) = sd`, so `Phi(z) - z phi(z) = mean`, which rises in `z`.
///
/// * `mean`: a share strictly between 0 and 1.
///
/// # Source
/// Granovetter (1978) prints about 12.2 % for a mean of 25 %.
pub fn critical_sd(mean: f64) -> f64 {
    math::normal_pdf(super::solve_by_bisection(
        &|z| math::normal_cdf(z) - z * math::normal_pdf(z),
        mean,
        -9.0,
        9.0,
    ))
}

#[cfg(test)]
mod tests {
    use super::super::near;
    use super::*;

    #[test]
    fn a_little_more_spread_makes_everybody_join() {
        let critical = critical_sd(0.25);
        assert!(
            joined_share(0.25, critical - 1e-4) < 0.08 && joined_share(0.25, critical + 1e-4) > 0.9
        );
        near(joined_share(0.25, 0.0), 0.0, 0.0);
    }
}
