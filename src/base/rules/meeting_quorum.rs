//! The quorum of a meeting: who must be present before it can decide or elect.
//!
//! A meeting that misses it keeps its business. The quorum of a vote, whose miss ends the stage, is
//! in [`super::quorum`].

use super::Side;
use super::weight::{Holding, Measure};
use crate::text::counted;
use crate::units::Ratio;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The quorum of a meeting: a share of the members or of their weight, between a least and a
/// greatest number of members.
///
/// A plain number is a share of 0 with that least number. Meeting either exactly is enough.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MeetingQuorum {
    /// The share of the members, or of their weight, that must be present.
    pub share: Ratio,
    /// The weight and the bounds that go with the share.
    pub terms: QuorumTerms,
}

/// What a quorum says besides its share.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct QuorumTerms {
    /// The holding of which the share is taken; `None` if members are counted.
    pub weight: Option<QuorumWeight>,
    /// The fewest members who must be present, whatever the share.
    pub at_least: u32,
    /// The number of members that is always enough; `None` if only the share is.
    pub at_most: Option<u32>,
}

/// What the share of a meeting's quorum is a share of, instead of the members.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum QuorumWeight {
    /// The tokens that the members hold, such as shares or lots.
    Tokens,
    /// The money that the members have pledged.
    Contribution,
}

impl QuorumWeight {
    /// Returns the holding that this weight measures.
    pub fn measure(self) -> Measure {
        match self {
            QuorumWeight::Tokens => Measure::Tokens,
            QuorumWeight::Contribution => Measure::Contribution,
        }
    }
}

/// Some members of a body, with what they hold.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Attendees {
    /// The number of members.
    pub heads: u64,
    tokens: u64,
    contribution: u64,
}

impl Attendees {
    /// Returns `heads` members without holdings, for a quorum that only counts members.
    #[inline]
    pub fn counted(heads: u64) -> Attendees {
        Attendees { heads, ..Attendees::default() }
    }

    /// Returns the members of a side, whose weight in a stage stands for whatever a quorum weighs.
    pub fn of_side(side: Side) -> Attendees {
        Attendees { heads: side.seats.into(), tokens: side.weight.0, contribution: side.weight.0 }
    }

    /// Adds one member with this holding.
    #[inline]
    pub fn add(&mut self, holding: &Holding) {
        self.heads += 1;
        self.tokens = self.tokens.saturating_add(holding.tokens.0);
        self.contribution = self.contribution.saturating_add(holding.contribution.0);
    }

    /// Returns these members, joined by a share of some `others` who hold their share of all that
    /// the others hold.
    pub fn joined_by(self, share: Ratio, others: Attendees) -> Attendees {
        Attendees {
            heads: self.heads + share.floor_of(others.heads),
            tokens: self.tokens.saturating_add(share.floor_of(others.tokens)),
            contribution: self.contribution.saturating_add(share.floor_of(others.contribution)),
        }
    }

    #[inline]
    fn amount(self, weight: Option<QuorumWeight>) -> u64 {
        match weight {
            None => self.heads,
            Some(QuorumWeight::Tokens) => self.tokens,
            Some(QuorumWeight::Contribution) => self.contribution,
        }
    }
}

/// Those who count as present at a meeting, and all who could.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Presence {
    /// The members who count as present.
    pub present: Attendees,
    /// All who could be present.
    pub all: Attendees,
}

impl From<Ratio> for MeetingQuorum {
    fn from(share: Ratio) -> MeetingQuorum {
        MeetingQuorum { share, terms: QuorumTerms::default() }
    }
}

impl MeetingQuorum {
    /// Returns whether those who are present make the quorum.
    #[inline]
    pub fn is_met(self, Presence { present, all }: Presence) -> bool {
        let QuorumTerms { weight, at_least, at_most } = self.terms;
        let has_share = self.share.is_reached_by(present.amount(weight), all.amount(weight));
        let has_most = at_most.is_some_and(|most| present.heads >= most.into());
        (has_share || has_most) && present.heads >= at_least.into()
    }

    /// Returns how many of `n_members` must be present, if all weigh the same.
    pub fn n_needed(self, n_members: u64) -> u64 {
        let most = self.terms.at_most.map_or(u64::MAX, u64::from);
        self.share.ceil_of(n_members).min(most).max(self.terms.at_least.into())
    }

    /// Returns whether whoever comes is enough.
    pub fn is_nominal(self) -> bool {
        self.share.num == 0 && self.terms.at_least == 0
    }

    /// Returns the share of the members, if the quorum is nothing else.
    pub fn plain_share(self) -> Option<Ratio> {
        (self.terms == QuorumTerms::default()).then_some(self.share)
    }

    /// Says who must be present: `a third of the owners (but at least two members)`.
    ///
    /// * `of_members`: follows a share of the members, as in ` of the owners`; may be empty.
    pub fn in_words(self, share_words: &dyn Fn(Ratio) -> String, of_members: &str) -> String {
        let QuorumTerms { weight, at_least, at_most } = self.terms;
        if self.share.num == 0 && at_least > 0 {
            return counted(at_least, "member");
        }

        let share = share_words(self.share);
        let share = match weight {
            None => format!("{share}{of_members}"),
            Some(QuorumWeight::Tokens) => format!("the holders of {share} of the tokens"),
            Some(QuorumWeight::Contribution) => format!("those who give {share} of the money"),
        };

        let least = (at_least > 0).then(|| format!("at least {}", counted(at_least, "member")));
        let most = at_most.map(|most| format!("never more than {}", counted(most, "member")));
        let bounds: Vec<_> = least.into_iter().chain(most).collect();
        if bounds.is_empty() { share } else { format!("{share} (but {})", bounds.join(", and ")) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::units::Weight;

    fn quorum(percent: u64, at_least: u32, at_most: Option<u32>) -> MeetingQuorum {
        let terms = QuorumTerms { weight: None, at_least, at_most };
        MeetingQuorum { share: Ratio::percent(percent), terms }
    }

    #[test]
    fn exactly_the_needed_number_is_a_quorum() {
        for (quorum, n_members, n_needed) in [
            (quorum(25, 0, None), 100, 25),
            (quorum(25, 0, None), 101, 26),
            (quorum(0, 20, None), 40, 20),
            (quorum(0, 20, None), 15, 20),
            (quorum(10, 0, Some(10)), 60, 6),
            (quorum(10, 0, Some(10)), 600, 10),
            (quorum(33, 2, None), 3, 2),
            (quorum(33, 2, None), 9, 3),
        ] {
            let all = Attendees::counted(n_members);
            let is_met = |n| quorum.is_met(Presence { present: Attendees::counted(n), all });

            assert_eq!(quorum.n_needed(n_members), n_needed, "{quorum:?}");
            assert!(is_met(n_needed) && !is_met(n_needed - 1), "{quorum:?} of {n_members}");
        }
    }

    #[test]
    fn a_share_of_the_weight_needs_its_least_number_too() {
        let terms = QuorumTerms { weight: Some(QuorumWeight::Tokens), at_least: 2, at_most: None };
        let quorum = MeetingQuorum { share: Ratio::percent(50), terms };
        let side = |seats, weight| Attendees::of_side(Side { seats, weight: Weight(weight) });

        for (present, is_met) in [(side(2, 50), true), (side(9, 49), false), (side(1, 90), false)] {
            assert_eq!(quorum.is_met(Presence { present, all: side(10, 100) }), is_met);
        }
    }
}
