//! Rejection quorums: the votes against that stop a proposal, whatever its majority. They must be exceeded, as in Snapshot.

use crate::amount::Amount;
use crate::ballot::Answer;
use crate::count::{Tally, Terms};
use crate::rule::Counts;
use folkmoot_base::text::exact_part;
use folkmoot_base::units::{Ratio, Weight};
use serde::{Deserialize, Serialize};

/// A rejection quorum that is the same for all proposals.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[expect(clippy::enum_variant_names, reason = "they are the keys, which read like those of a majority")]
pub enum Rejection {
    /// A number of votes.
    Above(Weight),
    /// A share of the votes cast, abstentions included.
    AboveOfCast(Ratio),
    /// A share of the electorate.
    AboveOfAll(Ratio),
}

impl Rejection {
    pub fn describe(self, votes: &dyn Fn(Weight) -> String) -> String {
        let limit = match self {
            Rejection::AboveOfCast(share) | Rejection::AboveOfAll(share) if share.num == 0 => {
                return "any vote against rejects it".to_owned();
            }
            Rejection::Above(amount) => votes(amount),
            Rejection::AboveOfCast(share) => format!("{} of the votes cast", exact_part(share)),
            Rejection::AboveOfAll(share) => format!("{} of all votes, cast or not,", exact_part(share)),
        };
        format!("it is rejected if more than {limit} are against it")
    }
}

impl Terms<'_> {
    pub fn is_rejected(&self, tally: &Tally) -> bool {
        self.rejection_quorum(tally).is_some_and(|quorum| self.against(tally) > quorum)
    }

    /// Returns the votes against as a multiple of the rejection quorum, unless that is zero.
    pub fn rejection_reached(&self, tally: &Tally) -> Option<f64> {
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
            Rejection::AboveOfCast(share) => tally.weights[weights].into_iter().sum::<Amount>().times(share),
            Rejection::AboveOfAll(share) => self.electorate[weights].unwrap_or_default().times(share),
        });
        let own = self.threshold.filter(|_| self.rule.has_threshold_of(Counts::Against));
        common.into_iter().chain(own).min()
    }
}
