//! Records the ties in a count, so that no report presents a tie-break as the ballots' decision.

use crate::amount::Amount;
use serde::Serialize;

/// Options that a count cannot tell apart.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Tie {
    /// The numbers of the tied options, in ascending order.
    pub options: Vec<u32>,
    /// Whether the count went on as if a lot had been drawn. Otherwise all of them are among the
    /// leaders, although there are fewer seats.
    pub is_broken: bool,
}

/// The groups of options among which a count drew lots, as positions.
#[derive(Default)]
pub(crate) struct Lots(Vec<(Vec<usize>, bool)>);

impl Lots {
    /// Notes that one of these equal options was picked.
    pub(crate) fn add(&mut self, equals: impl Iterator<Item = usize>, have_votes: bool) {
        let group: Vec<_> = equals.collect();
        let is_known = |(known, _): &(Vec<usize>, bool)| group.iter().all(|at| known.contains(at));
        if group.len() > 1 && !self.0.iter().any(is_known) {
            self.0.push((group, have_votes));
        }
    }

    /// Converts the lots into ties between option numbers. Leaves out the lots among losers without
    /// a vote, whose order changes nothing.
    pub(crate) fn into_ties(self, options: &[u32], winners: &[u32]) -> Vec<Tie> {
        let tie = |(group, have_votes): (Vec<usize>, bool)| {
            let tie = Tie::broken(group.into_iter().map(|at| options[at]));
            let has_winner = tie.options.iter().any(|option| winners.contains(option));
            (have_votes || has_winner).then_some(tie)
        };
        self.0.into_iter().filter_map(tie).collect()
    }
}

impl Tie {
    pub(crate) fn broken(options: impl Iterator<Item = u32>) -> Tie {
        let mut options: Vec<_> = options.collect();
        options.sort_unstable();
        Tie { options, is_broken: true }
    }

    /// Returns the tie for the last of `n_places` places, if there is one. `scores` must be sorted
    /// with the highest first.
    pub(crate) fn for_last_place(scores: &[(u32, Amount)], n_places: usize) -> Option<Tie> {
        let last = scores.get(n_places.checked_sub(1)?)?.1;
        let next = scores.get(n_places)?.1;
        let equals = scores.iter().filter(|(_, score)| *score == last);
        (last == next && last > Amount::ZERO)
            .then(|| Tie::broken(equals.map(|(option, _)| *option)))
    }
}
