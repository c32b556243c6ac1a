//! Judges as players: those in a coalition dismiss every objection, and all others uphold it. A tie
//! upholds.
//!
//! Whoever objects does not judge, so the opponents keep back as many objectors as they need to
//! uphold the rest.

use crate::rules::Side;
use crate::rules::quorum::least;
use crate::units::{PartyId, Weight};

/// Judges who may also object are told apart by at most this many weights; beyond that, similar
/// ones count with their mean.
const MAX_WEIGHTS: usize = 32;

/// The judges of one stage.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Judges {
    /// The counter of the judges who cannot object. Those of `objectors` follow it.
    first_counter: usize,
    n_outside: u32,
    /// The classes of judges who may also object, lightest first. Each has the stage's counter for
    /// its objections, and its total seats and weight.
    objectors: Vec<(usize, Side)>,
}

impl Judges {
    /// Gives the judges their counters, and notes in `votes` what each adds to them.
    ///
    /// * `objection_of`: the stage's counter and the weight with which a member objects; `None` if
    ///   it cannot.
    pub(crate) fn new(
        members: &[PartyId],
        objection_of: &dyn Fn(PartyId) -> Option<(usize, Weight)>,
        first_counter: usize,
        votes: &mut Vec<(PartyId, (usize, Side))>,
    ) -> Judges {
        let seated = || members.iter().filter_map(|party| objection_of(*party));
        let mut weights: Vec<_> = seated().map(|(_, weight)| weight).collect();
        weights.sort_unstable();
        weights.dedup();
        let rank = |weight: Weight| {
            weights.partition_point(|less| *less < weight) * MAX_WEIGHTS / weights.len()
        };

        let mut kinds: Vec<_> = seated().map(|(counter, weight)| (rank(weight), counter)).collect();
        kinds.sort_unstable();
        kinds.dedup();
        let objectors = kinds.iter().map(|(_, counter)| (*counter, Side::default())).collect();
        let mut judges = Judges { first_counter, n_outside: 0, objectors };

        for party in members {
            let (offset, weight) = if let Some((counter, weight)) = objection_of(*party) {
                let kind = kinds.partition_point(|less| *less < (rank(weight), counter));
                judges.objectors[kind].1.add(weight);
                (1 + kind, weight)
            } else {
                judges.n_outside += 1;
                (0, Weight(0))
            };
            votes.push((*party, (first_counter + offset, Side { seats: 1, weight })));
        }
        judges
    }

    pub(crate) fn n_counters(&self) -> usize {
        1 + self.objectors.len()
    }

    /// Returns whether the opponents of a coalition can make enough objections stand.
    ///
    /// * `silent`: by the stage's counter, who does not object if all opponents do.
    /// * `is_blocked`: whether all but these are enough.
    pub(crate) fn uphold(
        &self,
        tally: &[Side],
        silent: &[Side],
        is_blocked: &dyn Fn(&[Side]) -> bool,
    ) -> bool {
        let own = &tally[self.first_counter..][..self.n_counters()];
        let n_dismissing: u32 = own.iter().map(|side| side.seats).sum();
        let mut n_missing = n_dismissing.saturating_sub(self.n_outside - own[0].seats);
        let mut silent = silent.to_vec();

        for ((counter, all), own) in self.objectors.iter().zip(&own[1..]) {
            let opponents = *all - *own;
            let keeping_back = |n: u64| {
                let weight = u128::from(opponents.weight.0) * u128::from(n)
                    / u128::from(opponents.seats.max(1));
                let mut silent = silent.clone();
                silent[*counter] =
                    silent[*counter] + Side { seats: n as u32, weight: Weight(weight as u64) };
                silent
            };

            let n_spare =
                least(n_missing.min(opponents.seats).into(), |n| !is_blocked(&keeping_back(n + 1)));
            silent = keeping_back(n_spare);
            n_missing -= n_spare as u32;
        }

        n_missing == 0
    }
}
