//! Majority thresholds: whether a vote passes, and by what margin.

use super::quorum::{Gap, QuorumBase};
use super::{Count, Side};
use crate::text::{Prose, exact_part, number, part};
use crate::units::{Ratio, Weight};
use crate::written::Threshold;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Majority needed to pass, once the quorum is met.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Majority {
    /// More yes than no. A tie fails.
    #[default]
    Half,
    /// Yes votes exceed this share of the yes and no votes. A tie fails.
    Above(
        #[serde(deserialize_with = "Threshold::read_exceeded")]
        #[schemars(with = "Threshold")]
        Ratio,
    ),
    /// Yes votes are at least this share of the yes and no votes. A tie passes.
    AtLeast(
        #[serde(deserialize_with = "Threshold::read")]
        #[schemars(with = "Threshold")]
        Ratio,
    ),
    /// Yes votes exceed this share of all ballots, including abstentions ("a majority of those
    /// present"). A tie fails.
    AboveOfCast(
        #[serde(deserialize_with = "Threshold::read_exceeded")]
        #[schemars(with = "Threshold")]
        Ratio,
    ),
    /// Yes votes are at least this share of all ballots, including abstentions. A tie passes.
    AtLeastOfCast(
        #[serde(deserialize_with = "Threshold::read")]
        #[schemars(with = "Threshold")]
        Ratio,
    ),
    /// Yes votes exceed this share of the whole electorate. A tie fails.
    AboveOfAll(
        #[serde(deserialize_with = "Threshold::read_exceeded")]
        #[schemars(with = "Threshold")]
        Ratio,
    ),
    /// Yes votes are at least this share of the whole electorate. A tie passes.
    AtLeastOfAll(
        #[serde(deserialize_with = "Threshold::read")]
        #[schemars(with = "Threshold")]
        Ratio,
    ),
    /// Yes votes exceed the no votes by more than this number of votes (Aave's differential). A
    /// lead of exactly that many fails.
    Margin(Weight),
}

/// What a majority asks of the ballots in favour.
struct Requirement {
    /// The ballots of which the share is taken; `None` for the whole electorate.
    among: Option<QuorumBase>,
    base_total: Side,
    /// The share of `base_total` that must be in favour.
    share: Ratio,
    /// Whether the share must be exceeded, rather than only reached.
    is_strict: bool,
}

impl Majority {
    /// Describes the majority in a short clause; `None` for a simple majority.
    pub fn told(&self) -> Option<String> {
        let more = |share| format!("more than {}", part(share));
        let of_all =
            |share: String| if share.contains(" of ") { share } else { format!("{share} of all") };
        match *self {
            Majority::Half | Majority::Above(Ratio::HALF) => None,
            Majority::Above(share) => Some(format!("{} must agree", more(share))),
            Majority::AtLeast(share) => Some(format!("{} must agree", part(share))),
            Majority::AboveOfCast(share) => {
                Some(format!("{} of the ballots must be in favour", more(share)))
            }
            Majority::AtLeastOfCast(share) => {
                Some(format!("{} of the ballots must be in favour", part(share)))
            }
            Majority::AboveOfAll(share) => Some(format!("{} must agree", of_all(more(share)))),
            Majority::AtLeastOfAll(share) => Some(format!("{} must agree", of_all(part(share)))),
            Majority::Margin(margin) => {
                Some(format!("yes must lead by more than {}", in_votes(margin)))
            }
        }
    }

    /// Whether the ballots carry, compared exactly by weight. `None` where the rule asks for a
    /// share of votes that nobody cast.
    ///
    /// * `whole`: weight of the whole electorate.
    pub fn carries(&self, count: &Count, whole: Weight) -> Option<bool> {
        if let Majority::Margin(margin) = self {
            return Some(count.yes.weight.0 > count.no.weight.0.saturating_add(margin.0));
        }
        let Requirement { base_total: whole, share, is_strict, .. } =
            self.requirement(count, Side { seats: 0, weight: whole });
        let yes = count.yes.weight.0;
        let whole = whole.weight.0;
        if is_strict {
            Some(share.is_exceeded_by(yes, whole))
        } else {
            (whole > 0).then(|| share.is_reached_by(yes, whole))
        }
    }

    /// Returns the weight in favour, together with the weight that the majority requires.
    pub fn gap(&self, count: &Count, electorate: Side) -> Gap {
        let Requirement { among, base_total: whole, share, is_strict: is_more } =
            self.requirement(count, electorate);
        let needed = match self {
            Majority::Margin(margin) => count.no.weight.0.saturating_add(margin.0),
            _ if is_more => share.floor_of(whole.weight.0),
            _ => share.ceil_of(whole.weight.0),
        };
        Gap {
            counted: QuorumBase::Yes,
            among,
            had: count.yes,
            whole,
            needed: Weight(needed),
            is_more,
        }
    }

    /// Returns the share that the majority requires; one half for a margin.
    pub fn share(&self) -> Ratio {
        match *self {
            Majority::Half | Majority::Margin(_) => Ratio::HALF,
            Majority::Above(share) | Majority::AboveOfCast(share) | Majority::AboveOfAll(share) => {
                share
            }
            Majority::AtLeast(share)
            | Majority::AtLeastOfCast(share)
            | Majority::AtLeastOfAll(share) => share,
        }
    }

    /// Returns the same kind of majority with another share.
    pub(super) fn with_share(self, share: Ratio) -> Majority {
        match self {
            Majority::Half | Majority::Above(_) | Majority::Margin(_) => Majority::Above(share),
            Majority::AtLeast(_) => Majority::AtLeast(share),
            Majority::AboveOfCast(_) => Majority::AboveOfCast(share),
            Majority::AtLeastOfCast(_) => Majority::AtLeastOfCast(share),
            Majority::AboveOfAll(_) => Majority::AboveOfAll(share),
            Majority::AtLeastOfAll(_) => Majority::AtLeastOfAll(share),
        }
    }

    fn requirement(&self, count: &Count, electorate: Side) -> Requirement {
        let bar = |among, base_total, share: Ratio, is_strict| match share.strictly_above() {
            Some(share) => Requirement { among, base_total, share, is_strict: true },
            None => Requirement { among, base_total, share, is_strict },
        };
        let of_sides = |share, is_strict| {
            bar(Some(QuorumBase::YesAndNo), count.yes + count.no, share, is_strict)
        };
        let of_cast =
            |share, is_strict| bar(Some(QuorumBase::Cast), count.cast(), share, is_strict);
        let of_all = |share, is_strict| bar(None, electorate, share, is_strict);
        match *self {
            Majority::Half | Majority::Margin(_) => of_sides(Ratio::HALF, true),
            Majority::Above(share) => of_sides(share, true),
            Majority::AtLeast(share) => of_sides(share, false),
            Majority::AboveOfCast(share) => of_cast(share, true),
            Majority::AtLeastOfCast(share) => of_cast(share, false),
            Majority::AboveOfAll(share) => of_all(share, true),
            Majority::AtLeastOfAll(share) => of_all(share, false),
        }
    }

    /// Describes the majority in full sentences.
    pub fn provisions(&self) -> Prose {
        if let Majority::Margin(margin) = *self {
            return margin_provisions(&in_votes(margin));
        }

        let Requirement { among, share, is_strict, .. } =
            self.requirement(&Count::default(), Side::default());
        let votes = match among {
            Some(QuorumBase::YesAndNo) if is_strict && share == Ratio::HALF => {
                return Prose::of("it passes with more votes for than against; a tie fails");
            }
            Some(QuorumBase::Cast) => "the votes cast, abstentions included,",
            Some(_) => "the votes cast, abstentions aside,",
            None => "all votes, cast or not,",
        };

        let enough = if is_strict {
            format!("more than {} of {votes}", exact_part(share))
        } else if share.num < share.den {
            format!("at least {} of {votes}", exact_part(share))
        } else if among.is_some() {
            format!("all {votes}")
        } else {
            return Prose::of("it passes only if everybody who has a vote casts it in favour");
        };

        let lapse = match among {
            Some(QuorumBase::Cast) => "it lapses if nobody votes or abstains",
            _ => "it lapses if nobody votes for or against",
        };
        Prose::of(format!("it passes if {enough} are in favour"))
            .and_if(!is_strict && among.is_some(), lapse)
    }
}

fn in_votes(weight: Weight) -> String {
    format!("{} {}", number(weight.votes()), if weight == Weight::ONE { "vote" } else { "votes" })
}

/// Describes a majority by margin, given the margin with its unit.
pub fn margin_provisions(margin: &str) -> Prose {
    Prose::of(format!(
        "it passes if the votes in favour exceed those against by more than {margin}"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lead_of_exactly_the_margin_fails() {
        let side = |votes| Side { seats: 1, weight: Weight(votes) };
        for (yes, no, margin, carries) in [
            (9, 4, 4, true),
            (8, 4, 4, false),
            (4, 9, 4, false),
            (1, 0, 0, true),
            (0, 0, 0, false),
            (9, 1, u64::MAX, false),
        ] {
            let count = Count { yes: side(yes), no: side(no), abstain: side(50) };
            let majority = Majority::Margin(Weight(margin));
            assert_eq!(
                majority.carries(&count, Weight(100)),
                Some(carries),
                "{yes} to {no} by {margin}"
            );
            assert_eq!(
                yes > majority.gap(&count, side(100)).needed.0,
                carries,
                "{yes} to {no} by {margin}"
            );
        }
    }
}
