//! Classifies how clearly the recommended rule set beats the runner-up.

use crate::experiment::brief::{Brief, Row, Trials, bounds};

/// The criteria in the order in which they are considered for the headline.
const HEADLINE_ORDER: [Row; 8] =
    [Row::Taken, Row::Failed, Row::Open, Row::Unpaid, Row::Stopped, Row::Harmful, Row::Wait, Row::Long];

/// The headline prefers a difference of this many times the tie threshold to an earlier criterion's smaller difference.
const LARGE_DIFFERENCE_FACTOR: f64 = 2.0;

/// How the recommended rule set compares with the runner-up.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Verdict {
    /// No two rule sets differ by more than the tie threshold.
    Equivalent,
    /// Simulation noise may have decided the recommendation.
    Inconclusive,
    /// The recommendation is significant, but its advantage is below the tie threshold.
    SlightlyBetter,
    /// The recommendation is significantly better on this criterion, by this amount.
    Better(Row, f64),
}

impl Verdict {
    /// Classifies the results.
    pub fn new(Brief { trials, choice, .. }: &Brief) -> Verdict {
        let advantage = |factor: f64| {
            let amount = |row: Row| {
                trials.surely_more(row, [choice.next, choice.best]).filter(|more| *more > factor * trials.matters(row))
            };
            HEADLINE_ORDER.into_iter().find_map(|row| Some((row, amount(row)?)))
        };
        match advantage(LARGE_DIFFERENCE_FACTOR).or_else(|| advantage(1.0)) {
            _ if are_equivalent(trials) => Verdict::Equivalent,
            _ if !choice.is_sure => Verdict::Inconclusive,
            Some((row, more)) => Verdict::Better(row, more),
            None => Verdict::SlightlyBetter,
        }
    }

    /// Returns whether there is a recommendation that simulation noise does not explain.
    pub fn is_clear(self) -> bool {
        matches!(self, Verdict::SlightlyBetter | Verdict::Better(..))
    }
}

/// Returns whether the interval of every difference from the first rule set lies within the tie threshold.
fn are_equivalent(trials: &Trials) -> bool {
    let is_tie = |set: usize, row: Row| {
        let interval = trials.apart(row, [0, set]).as_ref().map(bounds);
        interval.is_none_or(|(low, high)| low >= -trials.matters(row) && high <= trials.matters(row))
    };
    // The share of dishonest proposals paid counts only where there is no amount of money to compare.
    let counts = |row: &Row| *row != Row::Paid || trials.typical(0, Row::Taken).is_none();
    (1..trials.sets()).all(|set| Row::ALL.into_iter().filter(counts).all(|row| is_tie(set, row)))
}
