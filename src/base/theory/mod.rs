//! Closed forms and exact sums: the outcomes of rules under textbook assumptions about behaviour.
//!
//! Pure functions, one topic per file, each with its source and independent of scenarios. They are
//! test oracles and bounds for explanations; split votes, conviction and matching also use them. An
//! undefined result is `None`.

pub mod active_vote;
pub mod attention;
pub mod ballots;
pub mod bank;
pub mod binomial;
pub mod bribes;
pub mod cascade;
pub mod conviction;
pub mod escalation;
pub mod influence;
pub mod meeting;
pub mod opinions;
pub mod optimistic_review;
pub mod poisson_binomial;
pub mod quadratic_funding;
pub mod servers;
pub mod sortition;
pub mod volunteers;

/// Where a function that rises from `low` to `high` is `level`, to the last bit.
fn solve_by_bisection(f: &impl Fn(f64) -> f64, level: f64, mut low: f64, mut high: f64) -> f64 {
    for _ in 0..200 {
        let middle = 0.5 * (low + high);
        if f(middle) < level { low = middle } else { high = middle }
    }
    0.5 * (low + high)
}

/// Asserts that a number is within `tolerance` of the published one.
#[cfg(test)]
#[track_caller]
pub(crate) fn near(found: f64, expected: f64, tolerance: f64) {
    assert!(
        (found - expected).abs() <= tolerance,
        "found {found}, expected {expected} within {tolerance}"
    );
}
