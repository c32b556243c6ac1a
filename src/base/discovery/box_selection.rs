//! Selects a box from a PRIM trajectory.

use super::trajectory::Step;

/// The criterion by which a box is chosen from a trajectory.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Criterion {
    /// The best balance of coverage and density: their harmonic mean.
    Balance,
    /// The largest coverage with at least this density, 0 to 1; where none is so dense, the
    /// densest.
    Density(f64),
}

/// Returns the index of the box that best meets the criterion. Box 0 holds all searched points.
pub(crate) fn choose(steps: &[Step], wanted: Criterion) -> usize {
    let score = |step: &Step| match wanted {
        Criterion::Balance => harmonic_mean(step.coverage, step.density),
        Criterion::Density(least) if step.density >= least => 1.0 + step.coverage,
        Criterion::Density(_) => step.density,
    };
    // A tie goes to the first box, which is the largest.
    (0..steps.len())
        .reduce(|best, next| if score(&steps[next]) > score(&steps[best]) { next } else { best })
        .unwrap_or(0)
}

fn harmonic_mean(a: f64, b: f64) -> f64 {
    if a + b > 0.0 { 2.0 * a * b / (a + b) } else { 0.0 }
}

/// Returns how much a box stands out: its cases beyond those expected at the density of `whole`, as
/// a share of all runs.
pub(crate) fn excess(step: &Step, whole: &Step) -> f64 {
    step.mass * (step.density - whole.density)
}

#[cfg(test)]
mod tests {
    use super::super::{Bounds, CaseCount};
    use super::*;

    fn step(coverage: f64, density: f64) -> Step {
        Step {
            bounds: Bounds(Vec::new()),
            tally: CaseCount::default(),
            coverage,
            density,
            mass: 0.5,
        }
    }

    #[test]
    fn a_box_is_chosen_by_balance_or_by_density() {
        let steps = [step(1.0, 0.3), step(0.9, 0.6), step(0.7, 0.8), step(0.3, 0.95)];
        assert_eq!(choose(&steps, Criterion::Balance), 2);
        assert_eq!(choose(&steps, Criterion::Density(0.6)), 1);
        assert_eq!(choose(&steps, Criterion::Density(0.99)), 3);
        assert_eq!(choose(&steps[..1], Criterion::Balance), 0);
        assert!((excess(&steps[1], &steps[0]) - 0.15).abs() < 1e-12);
    }
}
