//! Closed forms and exact sums: the outcomes of rules under textbook assumptions about behaviour.
//!
//! The functions here are pure and independent of scenarios. They serve as test oracles and as
//! bounds for explanations. An undefined result is `None`. Each file covers one topic and names its
//! sources, so the files can be read in any order; `optimistic_review.rs` is a short example that
//! checks a formula against a rule.
//!
//! - Distributions that other files build on: `binomial.rs` and `poisson_binomial.rs`.
//! - Pass rates and oversight: `active_vote.rs`, `optimistic_review.rs`, `attention.rs` and
//!   `sortition.rs`.
//! - Delays and queues: `meeting.rs`, `servers.rs` and `escalation.rs`.
//! - Strategic behaviour: `volunteers.rs`, `bribes.rs` and `bank.rs`.
//! - Social influence: `cascade.rs`, `influence.rs` and `opinions.rs`.
//! - Split votes, conviction and matching: `ballots.rs`, `conviction.rs` and
//!   `quadratic_funding.rs`. The simulation itself also uses these three, so a change to them can
//!   change the results of runs.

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

/// Solves `f(x) = level` to full precision, for a function that rises from `low` to `high`.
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
