//! The rule sets that the search tries, and which of them no other beats.

use crate::amendments::{Amendment, deep_cuts, single_changes};
use crate::compare::robustness::is_below;
use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::{Length, Scenario};

/// A rule set that the search has measured, with its gains over the present rules.
pub(super) struct Candidate {
    pub change: Amendment,
    /// The indices of the single changes that the candidate combines.
    pub parts: Vec<usize>,
    pub scenario: Scenario,
    /// By goal, its gain over the present rules, in thresholds.
    pub gains: Vec<f64>,
}

/// Returns every change of one rule that is not below a path of `kept`.
pub(super) fn open_changes(scenario: &Scenario, kept: &[String]) -> Vec<Amendment> {
    let mut changes: Vec<_> =
        single_changes(scenario).into_iter().map(|(change, _)| change).collect();
    changes.retain(|change| {
        change
            .edits
            .iter()
            .all(|(path, _)| kept.iter().all(|kept| !is_below(kept, path) && !is_below(path, kept)))
    });

    let mut cuts = deep_cuts(scenario);
    cuts.retain(|cut| changes.iter().any(|change| lies_between(scenario, cut, change)));
    [changes, cuts].concat()
}

/// Returns whether a change shortens the same time as a deep cut, but by less.
fn lies_between(scenario: &Scenario, cut: &Amendment, change: &Amendment) -> bool {
    let ([(path, shortest)], [(own_path, shorter)]) = (&cut.edits[..], &change.edits[..]) else {
        return false;
    };
    if path != own_path {
        return false;
    }

    let Some(stated) = scenario.numbers().into_iter().find(|it| it.path == *path) else {
        return false;
    };
    let length = |text: &str| Length::parse(text.trim_matches('"')).map(|it| it.0);
    length(shortest) < length(shorter) && length(shorter) < length(&stated.shown())
}

/// Returns whether the gains `one` dominate `other`: better by more than a threshold in some goal,
/// and worse by more than a threshold in none.
pub(super) fn beats(one: &[f64], other: &[f64]) -> bool {
    let gaps = || one.iter().zip(other).map(|(one, other)| one - other);
    gaps().any(|gap| gap > 1.0) && gaps().all(|gap| gap >= -1.0)
}

impl Candidate {
    /// Returns the candidate's score for ranking: its largest gain less half of all its losses, in
    /// thresholds.
    pub(crate) fn promise(&self) -> f64 {
        let best = self.gains.iter().copied().fold(0.0, f64::max);
        best + self.gains.iter().map(|gain| gain.min(0.0)).sum::<f64>() / 2.0
    }
}

/// Returns the index of the most promising single change that beats the present rules, which are
/// the first entry of `all`.
pub(super) fn plainest_gain(all: &[Candidate]) -> Option<usize> {
    let gains = (1..all.len())
        .filter(|at| all[*at].parts.len() == 1 && beats(&all[*at].gains, &all[0].gains));
    gains.max_by(|a, b| all[*a].promise().total_cmp(&all[*b].promise()))
}

/// Returns the indices of at most `most` candidates that no other beats. Among equals, the
/// candidate with the fewest changes stays. The best in each goal come first, then the most
/// promising.
pub(super) fn front(all: &[Candidate], most: usize) -> Vec<usize> {
    let is_unbeaten = |at: &usize| all.iter().all(|other| !beats(&other.gains, &all[*at].gains));
    let mut unbeaten: Vec<_> = (0..all.len()).filter(is_unbeaten).collect();
    let total = |at: &usize| all[*at].gains.iter().sum::<f64>();
    unbeaten.stable_sort_by(|a, b| {
        all[*a].parts.len().cmp(&all[*b].parts.len()).then(total(b).total_cmp(&total(a)))
    });

    let mut members: Vec<usize> = Vec::new();
    for at in unbeaten {
        let differs = |other: &usize| {
            all[at]
                .gains
                .iter()
                .zip(&all[*other].gains)
                .any(|(own, other)| (own - other).abs() > 1.0)
        };
        members.extend(members.iter().all(differs).then_some(at));
    }

    let best_in = |goal: usize| {
        members.iter().copied().max_by(|a, b| all[*a].gains[goal].total_cmp(&all[*b].gains[goal]))
    };
    let extremes: Vec<_> = (0..all[0].gains.len()).filter_map(best_in).collect();
    members.stable_sort_by(|a, b| {
        extremes
            .contains(b)
            .cmp(&extremes.contains(a))
            .then(all[*b].promise().total_cmp(&all[*a].promise()))
    });
    members.truncate(most);
    members
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rule_set_beats_another_by_a_threshold_in_one_goal_and_no_loss_of_one() {
        for (gains, expected) in
            [([1.1, 0.0], true), ([1.0, 1.0], false), ([5.0, -1.0], true), ([5.0, -1.1], false)]
        {
            assert_eq!(beats(&gains, &[0.0, 0.0]), expected, "{gains:?}");
        }
    }
}
