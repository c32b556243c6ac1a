//! Classifies how clearly the recommended rule set beats the runner-up.

use crate::compare::finding::Finding;
use crate::report::brief::analysis::{Brief, Criteria, Criterion, bounds};

/// How the recommended rule set compares with the runner-up.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Verdict {
    /// No two rule sets differ by enough to count, and more runs would hardly change that.
    Equivalent,
    /// No difference between the best two counts in these runs.
    Inconclusive,
    /// One rule set is recommended, and this criterion decides.
    Better(Criterion),
    /// Under every rule set, meetings hardly ever reach their quorum.
    NoQuorum,
}

impl Verdict {
    /// Classifies a brief's recommendation as clear, a tie, inconclusive, or impossible for lack of
    /// quorum.
    pub(crate) fn new(Brief { criteria, choice, .. }: &Brief) -> Verdict {
        match choice.decided_by {
            Some(row) => Verdict::Better(row),
            None if (0..criteria.sets()).all(|set| criteria.lacks_quorum(set)) => Verdict::NoQuorum,
            None if criteria.n() >= Criteria::FEWEST && are_equivalent(criteria) => {
                Verdict::Equivalent
            }
            None => Verdict::Inconclusive,
        }
    }

    /// Returns whether one rule set is recommended.
    pub(crate) fn is_clear(self) -> bool {
        matches!(self, Verdict::Better(_))
    }
}

/// Returns whether the interval of every difference from the first rule set lies within the tie
/// threshold.
fn are_equivalent(criteria: &Criteria) -> bool {
    let is_tie = |set: usize, row: Criterion| {
        let interval = criteria.apart(row, [0, set]).as_ref().map(bounds);
        let never_counts =
            || [[0, set], [set, 0]].into_iter().all(|pair| criteria.no_credit(row, pair).is_some());
        let verdict = criteria.finding(row, [0, set]).and_then(Finding::verdict);
        let depends = verdict.is_some_and(|it| it.is_unsettled());
        !depends
            && interval.is_none_or(|(low, high)| {
                low >= -criteria.matters(row) && high <= criteria.matters(row)
            })
            || never_counts()
    };
    (1..criteria.sets()).all(|set| criteria.deciding_rows().all(|row| is_tie(set, row)))
}
