//! The single transferable vote by Meek's method: each winner keeps only the share of a ballot that
//! it needs, and the quota falls as ballots run out of preferences.
//!
//! # Source
//! loomio/loomio @1459f3c2, `app/services/stv_count_service/meek_counter.rb`, with the Droop quota.
//! Shares have nine decimals and are rounded up.

use super::scores::are_named;
use super::ties::Lots;
use crate::amount::Amount;
use folkmoot_base::sort::StableSort;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The fixed-point value of a whole ballot, with nine decimals.
const WHOLE: u128 = 1_000_000_000;

/// The largest change in a winner's keep factor at which the iteration counts as converged.
const SETTLED: u128 = 100;

const MAX_ITERATIONS: usize = 1_000;

/// The largest sum of weights that is counted without loss, so that its product with two shares
/// fits.
const MAX_UNITS: u128 = 1 << 56;

struct Count {
    rankings: Vec<(Vec<usize>, u128)>,
    seats: u128,
    /// Each option's keep factor: the share of the votes reaching it that it keeps. That is all
    /// while the option continues, and none once it is excluded.
    keeps: Vec<u128>,
    elected: Vec<usize>,
}

/// Counts by Meek's method. Returns the final votes of each option, and the positions of the
/// winners in order of election. A tie for exclusion removes an option that no ballot names, and
/// then the earlier option, as in Loomio.
pub(crate) fn count(
    rankings: BTreeMap<Vec<usize>, Amount>,
    n_options: usize,
    seats: usize,
    lots: &mut Lots,
) -> (Vec<Amount>, Vec<usize>) {
    let is_named = are_named(&rankings, n_options);
    let total: Amount = rankings.values().copied().sum();
    let mut unit = 1;
    while total.0 / unit > MAX_UNITS {
        unit *= 10;
    }

    let rankings =
        rankings.into_iter().map(|(ranking, weight)| (ranking, weight.0 / unit)).collect();
    let mut count = Count {
        rankings,
        seats: seats as u128,
        keeps: vec![WHOLE; n_options],
        elected: Vec::new(),
    };

    let mut continuing = (0..n_options).collect::<Vec<_>>();
    let mut votes = vec![0; n_options];
    while count.elected.len() < seats && !continuing.is_empty() {
        votes = count.settled_votes();
        let active = votes.iter().sum::<u128>();
        let n_open = seats - count.elected.len();
        continuing.stable_sort_by_key(|at| (Reverse(votes[*at]), !is_named[*at], Reverse(*at)));
        let n_above_quota =
            continuing.iter().filter(|at| votes[**at] * (count.seats + 1) > active).count();
        let n_elected =
            if continuing.len() <= n_open { continuing.len() } else { n_above_quota.min(n_open) };
        count.elected.extend(continuing.drain(..n_elected));
        if let Some(last) = continuing.pop_if(|_| n_elected == 0) {
            let equals = continuing.iter().copied().filter(|at| votes[*at] == votes[last]);
            lots.add(equals.chain([last]), votes[last] > 0);
            count.keeps[last] = 0;
        }
    }

    (
        votes.into_iter().map(|votes| Amount((votes / WHOLE).saturating_mul(unit))).collect(),
        count.elected,
    )
}

impl Count {
    /// Lowers what each winner keeps until it has just the quota, and returns the votes.
    fn settled_votes(&mut self) -> Vec<u128> {
        let mut votes = Vec::new();
        for _ in 0..MAX_ITERATIONS {
            votes = self.votes();
            let active = votes.iter().sum::<u128>();
            let mut is_settled = true;
            for at in self.elected.iter().copied().filter(|at| votes[*at] > 0) {
                let keep =
                    (self.keeps[at] * active).div_ceil(votes[at] * (self.seats + 1)).min(WHOLE);
                is_settled &= keep.abs_diff(self.keeps[at]) <= SETTLED;
                self.keeps[at] = keep;
            }
            if is_settled {
                break;
            }
        }
        votes
    }

    fn votes(&self) -> Vec<u128> {
        let mut votes = vec![0; self.keeps.len()];
        for (ranking, weight) in &self.rankings {
            let mut rest = WHOLE;
            for at in ranking {
                let share = (rest * self.keeps[*at]).div_ceil(WHOLE);
                votes[*at] += share * weight;
                rest -= share;
                if rest == 0 {
                    break;
                }
            }
        }
        votes
    }
}
