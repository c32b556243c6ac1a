//! Whether the votes against exceed a rejection quorum.

use super::{Tally, Terms};
use crate::amount::Amount;
use crate::ballot::Answer;
use crate::rule::{Counts, Rejection};

impl Terms<'_> {
    pub(crate) fn is_rejected(&self, tally: &Tally) -> bool {
        self.rejection_quorum(tally).is_some_and(|quorum| self.against(tally) > quorum)
    }

    /// Returns the votes against as a multiple of the rejection quorum, unless that is zero.
    pub(crate) fn rejection_reached(&self, tally: &Tally) -> Option<f64> {
        let quorum = self.rejection_quorum(tally).filter(|quorum| *quorum > Amount::ZERO)?;
        Some(self.against(tally).votes() / quorum.votes())
    }

    fn against(&self, tally: &Tally) -> Amount {
        tally.weights[self.quorum_on() as usize][Answer::No as usize]
    }

    /// Returns the most votes against that a proposal survives.
    fn rejection_quorum(&self, tally: &Tally) -> Option<Amount> {
        let weights = self.quorum_on() as usize;
        let common = self.rule.rejection.map(|rejection| match rejection {
            Rejection::Above(votes) => votes.into(),
            Rejection::AboveOfCast(share) => {
                tally.weights[weights].into_iter().sum::<Amount>().times(share)
            }
            Rejection::AboveOfAll(share) => {
                self.electorate[weights].unwrap_or_default().times(share)
            }
        });
        let own = self.threshold.filter(|_| self.rule.has_threshold_of(Counts::Against));
        common.into_iter().chain(own).min()
    }
}
