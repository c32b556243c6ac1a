//! Quorums: the participation needed for a valid vote.
//!
//! Which ballots count and how much of them is needed are two questions, and real systems mix the
//! answers freely. The definition alone moves the share of votes that reach a result by factors.

use super::turnout::Dynamic;
use super::wide_product::Uint320;
use super::{Facts, Side};
use crate::text::{Prose, at_least, exact_part, part};
use crate::units::{Ratio, Weight};
use crate::written::{Factor, Threshold};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Why a vote whose quorum counts only votes against is no simple voting game.
pub const PERVERSE: &str =
    "a vote in favour can stop a request, because the quorum counts votes against";

/// Which ballots count towards the quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuorumBase {
    /// Yes, no and abstain (Aragon, Cosmos).
    Cast,
    /// Yes only (Compound, Nouns).
    Yes,
    /// Yes and abstain (OpenZeppelin).
    YesAndAbstain,
    /// Yes and no (Optimism).
    YesAndNo,
    /// No only (Snapshot's "rejection").
    No,
}

/// How a share of the electorate becomes a number of votes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Rounding {
    /// No rounding (Cosmos).
    #[default]
    Exact,
    /// Down to the whole vote (OpenZeppelin, Nouns).
    Floor,
    /// Up to the whole vote (Aragon).
    Ceil,
}

/// Participation needed for a vote to be valid. Meeting it exactly is enough, unless the share is
/// strict: `"> 50%"`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Quorum {
    /// No quorum.
    #[default]
    None,
    /// All ballots: share of the electorate's weight.
    Participation(
        #[serde(deserialize_with = "Threshold::read")]
        #[schemars(with = "Threshold")]
        Ratio,
    ),
    /// Ballots in favour: share of the electorate's weight.
    For(
        #[serde(deserialize_with = "Threshold::read")]
        #[schemars(with = "Threshold")]
        Ratio,
    ),
    /// Ballots in favour and abstentions: share of the electorate's weight.
    ForAndAbstain(
        #[serde(deserialize_with = "Threshold::read")]
        #[schemars(with = "Threshold")]
        Ratio,
    ),
    /// Ballots in favour and against: share of the electorate's weight.
    ForAndAgainst(
        #[serde(deserialize_with = "Threshold::read")]
        #[schemars(with = "Threshold")]
        Ratio,
    ),
    /// Ballots against: share of the electorate's weight.
    Against(
        #[serde(deserialize_with = "Threshold::read")]
        #[schemars(with = "Threshold")]
        Ratio,
    ),
    /// Ballots in favour: a number of votes.
    ForWeight(Weight),
    /// All ballots: a number of votes.
    ParticipationWeight(Weight),
    /// All ballots: this factor times the square root of the electorate's seats.
    SquareRoot(Factor),
    /// All ballots: a share that follows the usual turnout.
    FollowsTurnout {
        /// Share at a usual turnout of 0.
        min: Ratio,
        /// Share at a usual turnout of 1.
        max: Ratio,
    },
    /// Ballots in favour: a share that grows with the share of the electorate against. Exact; with
    /// `rounding = "floor"` rounded down throughout, to a ten-thousandth and to the whole vote.
    GrowsWithOpposition {
        /// Share without opposition.
        min: Ratio,
        /// Largest share.
        max: Ratio,
        /// Increase in the required share per unit of the share against.
        slope: Factor,
    },
}

impl Quorum {
    /// Describes the quorum in a short clause; `None` if it requires nothing.
    ///
    /// * `is_plain`: whether the vote needs a simple majority. The clause then says so where a
    ///   small share in favour could seem enough.
    pub fn told(&self, is_plain: bool, votes: &dyn Fn(Weight) -> String) -> Option<String> {
        let must = match self.counted() {
            QuorumBase::Cast => "must take part",
            QuorumBase::Yes => "must say yes",
            QuorumBase::YesAndAbstain => "must say yes or abstain",
            QuorumBase::YesAndNo => "must say yes or no",
            QuorumBase::No => "must say no",
        };
        let more = if is_plain { "more must say yes than no, and " } else { "" };

        Some(match *self {
            _ if self.share().is_some_and(|share| share.num == 0) => return None,
            Quorum::None => return None,
            Quorum::Participation(share) | Quorum::ForAndAgainst(share) => {
                format!("{} {must}", part(share))
            }
            Quorum::For(share) if share.value() >= 0.5 => {
                format!("{} of all {must}", at_least(share, part))
            }
            Quorum::For(share) | Quorum::ForAndAbstain(share) | Quorum::Against(share) => {
                format!("{more}{} of all {must}", at_least(share, part))
            }
            Quorum::ForWeight(weight) => {
                format!("{more}at least {} must be in favour", votes(weight))
            }
            Quorum::ParticipationWeight(weight) => format!("{} must be cast", votes(weight)),
            Quorum::SquareRoot(factor) => {
                format!("{factor} times the square root of their number {must}")
            }
            Quorum::FollowsTurnout { min, max } => {
                format!(
                    "between {} and {} {must}, depending on the usual turnout",
                    part(min),
                    part(max)
                )
            }
            Quorum::GrowsWithOpposition { min, max, .. } => {
                format!(
                    "{more}between {} and {} of all {must}, depending on how many say no",
                    part(min),
                    part(max)
                )
            }
        })
    }

    /// Returns which ballots count towards the quorum.
    pub fn counted(&self) -> QuorumBase {
        match self {
            Quorum::None
            | Quorum::Participation(_)
            | Quorum::ParticipationWeight(_)
            | Quorum::SquareRoot(_)
            | Quorum::FollowsTurnout { .. } => QuorumBase::Cast,
            Quorum::For(_) | Quorum::ForWeight(_) | Quorum::GrowsWithOpposition { .. } => {
                QuorumBase::Yes
            }
            Quorum::ForAndAbstain(_) => QuorumBase::YesAndAbstain,
            Quorum::ForAndAgainst(_) => QuorumBase::YesAndNo,
            Quorum::Against(_) => QuorumBase::No,
        }
    }

    /// Returns the share of the electorate's weight that the quorum needs, if it is a fixed share.
    pub fn share(&self) -> Option<Ratio> {
        match self {
            Quorum::Participation(share)
            | Quorum::For(share)
            | Quorum::ForAndAbstain(share)
            | Quorum::ForAndAgainst(share)
            | Quorum::Against(share) => Some(*share),
            _ => None,
        }
    }

    /// Returns a quorum of the same ballots with another share.
    pub(super) fn with_share(self, share: Ratio) -> Quorum {
        match self.counted() {
            QuorumBase::Cast => Quorum::Participation(share),
            QuorumBase::Yes => Quorum::For(share),
            QuorumBase::YesAndAbstain => Quorum::ForAndAbstain(share),
            QuorumBase::YesAndNo => Quorum::ForAndAgainst(share),
            QuorumBase::No => Quorum::Against(share),
        }
    }

    /// Whether enough took part. Compared exactly by weight, except under [`Quorum::SquareRoot`],
    /// which counts seats.
    ///
    /// An electorate without weight meets every share of itself with nobody.
    pub fn is_met(&self, rounding: Rounding, facts: &Facts) -> bool {
        self.is_enough(self.counted().counted_votes(facts), rounding, facts)
    }

    /// Returns the ballots that count towards the quorum, and the least weight that would meet it.
    /// Under [`Quorum::SquareRoot`] a seat weighs one vote in both.
    pub fn gap(&self, rounding: Rounding, facts: &Facts) -> Gap {
        let counted = self.counted();
        let whole = facts.electorate;
        let had = counted.counted_votes(facts);
        let gap = Gap { counted, among: None, had, whole, needed: Weight(0), is_more: false };
        if !matches!(self, Quorum::SquareRoot(_)) {
            let enough = |weight: u64| {
                self.is_enough(Side { weight: Weight(weight), ..had }, rounding, facts)
            };
            return Gap { needed: Weight(least(u64::MAX, enough)), ..gap };
        }

        let one_each = |seats: u32| Weight(u64::from(seats) * Weight::ONE.0);
        let enough = |seats: u64| {
            u32::try_from(seats)
                .is_ok_and(|seats| self.is_enough(Side { seats, ..had }, rounding, facts))
        };
        let needed = Weight(least(u32::MAX.into(), enough) * Weight::ONE.0);
        let [had, whole] = [had, whole].map(|side| Side { weight: one_each(side.seats), ..side });
        Gap { had, whole, needed, ..gap }
    }

    /// Returns whether the `counted` ballots would meet the quorum, with all other facts unchanged.
    fn is_enough(&self, counted: Side, rounding: Rounding, facts: &Facts) -> bool {
        let part = counted.weight.0;
        let whole = facts.electorate.weight.0;

        match *self {
            Quorum::None => true,
            Quorum::Participation(share)
            | Quorum::For(share)
            | Quorum::ForAndAbstain(share)
            | Quorum::ForAndAgainst(share)
            | Quorum::Against(share) => match rounding {
                Rounding::Exact => share.is_reached_by(part, whole),
                Rounding::Floor if share.strictly_above().is_some() => {
                    part > floor_to_whole_vote(share.floor_of(whole))
                }
                Rounding::Floor => part >= floor_to_whole_vote(share.floor_of(whole)),
                Rounding::Ceil => part >= ceil_to_whole_vote(share.ceil_of(whole)),
            },
            Quorum::ForWeight(votes) | Quorum::ParticipationWeight(votes) => part >= votes.0,
            Quorum::SquareRoot(factor) => {
                meets_sqrt_quorum(factor.0, counted.seats, facts.electorate.seats)
            }
            Quorum::FollowsTurnout { min, max } => {
                meets_sliding_quorum(min, max, facts.usual_turnout, part, whole)
            }
            Quorum::GrowsWithOpposition { min, max, slope } => {
                let against = facts.count.no.weight.0;
                if rounding == Rounding::Floor {
                    let [min_bps, max_bps] = [min, max].map(|share| share.floor_of(10_000));
                    let steps =
                        Dynamic { min_bps, max_bps, coefficient_e6: slope.0.floor_of(1_000_000) };
                    steps
                        .votes(against, whole)
                        .is_none_or(|votes| part >= floor_to_whole_vote(votes))
                } else {
                    max.is_reached_by(part, whole)
                        || meets_dynamic_quorum(min, slope.0, against, part, whole)
                }
            }
        }
    }

    /// Describes the quorum in full sentences; `votes` formats a weight.
    pub fn provisions(&self, rounding: Rounding, votes: &dyn Fn(Weight) -> String) -> Prose {
        let are = match self.counted() {
            QuorumBase::Cast => "are cast, abstentions included",
            QuorumBase::Yes => "are in favour",
            QuorumBase::YesAndAbstain => "are in favour or abstain",
            QuorumBase::YesAndNo => "are cast for or against it",
            QuorumBase::No => "are against it",
        };
        let least = |amount: String| Prose::of(format!("it lapses unless {amount} {are}"));
        let of_all =
            |share| least(format!("{} of the votes in the body", at_least(share, exact_part)));
        let rounded = |way: &str| format!("the number needed is rounded {way} to a whole vote");

        match *self {
            Quorum::None => Prose::of("there is no minimum turnout"),
            Quorum::Participation(share)
            | Quorum::For(share)
            | Quorum::ForAndAbstain(share)
            | Quorum::ForAndAgainst(share)
            | Quorum::Against(share) => of_all(share)
                .and_if(rounding == Rounding::Floor, rounded("down"))
                .and_if(rounding == Rounding::Ceil, rounded("up")),
            Quorum::ForWeight(weight) | Quorum::ParticipationWeight(weight) => least(format!("at least {}", votes(weight))),
            Quorum::SquareRoot(factor) => Prose::of("it lapses unless enough members vote")
                .and(format!("that takes {factor} times the square root of the number of members")),
            Quorum::FollowsTurnout { min, max } => of_all(min)
                .and(format!("that share rises evenly with the usual turnout, to {} where all usually vote", exact_part(max)))
                .and("the usual turnout begins at half; after each vote it is four fifths of what it was plus a fifth of the turnout in that vote"),
            Quorum::GrowsWithOpposition { min, max, slope } => of_all(min)
                .and(format!("for each vote against it needs {slope} more in favour, up to {} of the votes in the body", exact_part(max)))
                .and_if(rounding == Rounding::Floor, rounded("down")),
        }
    }
}

/// The ballots that a vote had towards a quorum or a majority, and the weight that it needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gap {
    /// Which ballots count towards the requirement.
    pub counted: QuorumBase,
    /// The ballots of which a share is required; `None` for the whole electorate.
    pub among: Option<QuorumBase>,
    /// The seats and weight of the ballots that count.
    pub had: Side,
    /// The seats and weight of the base that `among` names.
    pub whole: Side,
    /// The weight that is required.
    pub needed: Weight,
    /// Whether `needed` must be exceeded, rather than only reached.
    pub is_more: bool,
}

/// Returns, by bisection, the least number for which the monotone test `enough` holds; `most` if
/// none below that does.
pub fn least(most: u64, enough: impl Fn(u64) -> bool) -> u64 {
    let mut low = 0;
    let mut high = most;
    while low < high {
        let middle = low + (high - low) / 2;
        if enough(middle) { high = middle } else { low = middle + 1 }
    }
    high
}

impl QuorumBase {
    pub(super) fn counted_votes(self, facts: &Facts) -> Side {
        let count = &facts.count;
        match self {
            QuorumBase::Cast => count.cast(),
            QuorumBase::Yes => count.yes,
            QuorumBase::YesAndAbstain => count.yes + count.abstain,
            QuorumBase::YesAndNo => count.yes + count.no,
            QuorumBase::No => count.no,
        }
    }
}

/// Rounds a weight down to a whole number of votes.
fn floor_to_whole_vote(weight: u64) -> u64 {
    weight / Weight::ONE.0 * Weight::ONE.0
}

/// Rounds a weight up to a whole number of votes.
fn ceil_to_whole_vote(weight: u64) -> u64 {
    weight.div_ceil(Weight::ONE.0).saturating_mul(Weight::ONE.0)
}

/// `part >= factor * sqrt(whole)`, compared as squares: `(part * den)^2 >= num^2 * whole`.
fn meets_sqrt_quorum(factor: Ratio, part: u32, whole: u32) -> bool {
    let [part, whole] = [part, whole].map(u64::from);
    Uint320::product([part, part, factor.den, factor.den])
        >= Uint320::product([factor.num, factor.num, whole])
}

/// `part >= (min (1 - at) + max at) * whole`, cleared of fractions. `at` above 1 counts as 1.
fn meets_sliding_quorum(min: Ratio, max: Ratio, at: Ratio, part: u64, whole: u64) -> bool {
    let up = at.num.min(at.den);
    let need = Uint320::product([whole, min.num, max.den, at.den - up])
        .plus(Uint320::product([whole, max.num, min.den, up]));
    Uint320::product([part, min.den, max.den, at.den]) >= need
}

/// `part >= min * whole + slope * against`, cleared of fractions.
fn meets_dynamic_quorum(min: Ratio, slope: Ratio, against: u64, part: u64, whole: u64) -> bool {
    let need = Uint320::product([whole, min.num, slope.den])
        .plus(Uint320::product([against, slope.num, min.den]));
    Uint320::product([part, min.den, slope.den]) >= need
}

#[cfg(test)]
mod tests {
    use super::super::fixture::{ballots, quiet, ratio, seats};
    use super::*;

    /// Rows: yes, no, abstain; whether the quorum is met.
    #[track_caller]
    fn check(quorum: Quorum, facts: Facts, rows: &[(u32, u32, u32, bool)]) {
        for &(yes, no, abstain, met) in rows {
            let facts = Facts { count: ballots(yes, no, abstain), ..facts };
            assert_eq!(
                quorum.is_met(Rounding::Exact, &facts),
                met,
                "{quorum:?}: yes {yes}, no {no}, abstain {abstain}"
            );
        }
    }

    fn hundred() -> Facts<'static> {
        quiet(seats(100))
    }

    fn factor(num: u64, den: u64) -> Factor {
        Factor(ratio(num, den))
    }

    #[test]
    fn each_rule_counts_its_own_ballots() {
        let share = ratio(4, 100);
        check(
            Quorum::Participation(share),
            hundred(),
            &[(1, 1, 1, false), (2, 1, 1, true), (1, 2, 1, true), (1, 1, 2, true)],
        );
        check(Quorum::For(share), hundred(), &[(3, 9, 9, false), (4, 0, 0, true)]);
        check(
            Quorum::ForAndAbstain(share),
            hundred(),
            &[(3, 9, 0, false), (3, 9, 1, true), (0, 0, 4, true)],
        );
        check(
            Quorum::ForAndAgainst(share),
            hundred(),
            &[(3, 0, 9, false), (3, 1, 0, true), (0, 4, 0, true)],
        );
        check(Quorum::Against(share), hundred(), &[(9, 3, 9, false), (0, 4, 0, true)]);
    }

    #[test]
    fn a_quorum_reports_the_least_that_meets_it() {
        let third = ratio(1, 3);

        for (quorum, rounding, had, needed) in [
            (Quorum::Participation(third), Rounding::Exact, 6, 3_333_334),
            (Quorum::For(third), Rounding::Ceil, 3, 4_000_000),
            (Quorum::ForAndAgainst(third), Rounding::Floor, 5, 3_000_000),
            (Quorum::ForWeight(seats(4).weight), Rounding::Exact, 3, 4_000_000),
            (Quorum::SquareRoot(factor(3, 2)), Rounding::Exact, 6, 5_000_000),
            (
                Quorum::FollowsTurnout { min: ratio(1, 10), max: ratio(1, 2) },
                Rounding::Exact,
                6,
                3_000_000,
            ),
            (
                Quorum::GrowsWithOpposition {
                    min: ratio(1, 10),
                    max: ratio(4, 10),
                    slope: factor(1, 1),
                },
                Rounding::Exact,
                3,
                3_000_000,
            ),
        ] {
            let facts = Facts { count: ballots(3, 2, 1), ..quiet(seats(10)) };
            let gap = quorum.gap(rounding, &facts);
            assert_eq!((gap.had, gap.needed), (seats(had), Weight(needed)), "{quorum:?}");
        }
    }

    #[test]
    fn nothing_is_always_enough() {
        check(Quorum::None, hundred(), &[(0, 0, 0, true), (1, 0, 0, true)]);
        check(Quorum::None, quiet(seats(0)), &[(0, 0, 0, true)]);
    }

    #[test]
    fn an_amount_is_met_by_exactly_itself() {
        let four = seats(4).weight;
        let rows = [(0, 0, 0, false), (3, 0, 0, false), (4, 0, 0, true), (100, 0, 0, true)];
        check(Quorum::ForWeight(four), hundred(), &rows);
        check(Quorum::ForWeight(four), hundred(), &[(3, 9, 9, false)]);
        check(Quorum::ParticipationWeight(four), hundred(), &[(3, 0, 0, false), (2, 1, 1, true)]);
        check(Quorum::ForWeight(four), quiet(seats(0)), &[(0, 0, 0, false)]);
    }

    #[test]
    fn rounding_matters_by_one_vote_and_less() {
        for (rounding, enough) in [
            (Rounding::Floor, 3_000_000),
            (Rounding::Ceil, 4_000_000),
            (Rounding::Exact, 3_333_334),
        ] {
            for (weight, met) in [(enough - 1, false), (enough, true)] {
                let mut facts = quiet(seats(10));
                facts.count.yes = Side { seats: 1, weight: Weight(weight) };
                let found = Quorum::For(ratio(1, 3)).is_met(rounding, &facts);
                assert_eq!(found, met, "{rounding:?}, {weight} millionths of 10 votes");
            }
        }
    }

    #[test]
    fn a_body_without_weight_meets_every_share_of_itself() {
        for rounding in [Rounding::Floor, Rounding::Ceil, Rounding::Exact] {
            assert!(
                Quorum::Participation(Ratio::HALF).is_met(rounding, &quiet(seats(0))),
                "{rounding:?}"
            );
        }
    }

    #[test]
    fn debian_counts_seats_against_the_square_root() {
        // Constitution 4.2 and A.6: 3 times half the square root. Vectors deb-1037 (48.30...) and
        // deb-1018 (47.86...), printed in debian-vote 2007/vote_002 and 2009/03/msg00094.
        let debian = Quorum::SquareRoot(factor(3, 2));
        check(
            debian,
            quiet(seats(1037)),
            &[(48, 0, 0, false), (49, 0, 0, true), (20, 20, 9, true)],
        );
        check(debian, quiet(seats(1018)), &[(47, 0, 0, false), (48, 0, 0, true)]);
        // The root of 1024 is 32: exactly 48 are needed, and exactly 48 are enough.
        check(debian, quiet(seats(1024)), &[(47, 0, 0, false), (48, 0, 0, true)]);
        check(debian, quiet(seats(0)), &[(0, 0, 0, true)]);
        check(debian, quiet(seats(1)), &[(0, 0, 0, false), (1, 0, 0, false)]);
    }

    #[test]
    fn debians_quorum_ignores_weight() {
        let heavy = Side { seats: 48, weight: Weight(u64::MAX) };
        let mut facts = quiet(Side { seats: 1025, weight: Weight(u64::MAX) });
        facts.count.yes = heavy;
        for (seats, met) in [(1025, false), (1024, true)] {
            facts.electorate.seats = seats;
            assert_eq!(
                Quorum::SquareRoot(factor(3, 2)).is_met(Rounding::Exact, &facts),
                met,
                "{seats}"
            );
        }
    }

    #[test]
    fn a_quorum_that_follows_turnout_lies_between_its_bounds() {
        // AtomOne, cosmos/cosmos-sdk @00b6c724, participation_ema_test.go: bounds .1 and .5.
        // Vectors ema-01 and ema-02.
        let quorum = Quorum::FollowsTurnout { min: ratio(1, 10), max: ratio(1, 2) };
        let usual = |num, den| Facts { usual_turnout: ratio(num, den), ..quiet(seats(1000)) };
        check(quorum, usual(41, 100), &[(263, 0, 0, false), (264, 0, 0, true)]);
        check(quorum, usual(1, 100), &[(103, 0, 0, false), (104, 0, 0, true)]);
        check(quorum, usual(0, 1), &[(99, 0, 0, false), (100, 0, 0, true)]);
        check(quorum, usual(1, 1), &[(499, 0, 0, false), (500, 0, 0, true)]);
        check(quorum, usual(3, 2), &[(499, 0, 0, false), (500, 0, 0, true)]);
    }

    #[test]
    fn a_quorum_that_grows_with_opposition_stops_at_its_maximum() {
        // nounsDAO/nouns-monorepo @86a781ec, dynamicQuorum.test.ts, supply 200. Vectors ndq-00,
        // ndq-01, ndq-04, ndq-07.
        let grows = |max, slope| Quorum::GrowsWithOpposition {
            min: ratio(1000, 10_000),
            max: ratio(max, 10_000),
            slope,
        };
        let nouns = || quiet(seats(200));
        check(grows(4000, factor(0, 1)), nouns(), &[(19, 12, 0, false), (20, 12, 0, true)]);
        check(grows(4000, factor(1, 1)), nouns(), &[(37, 18, 0, false), (38, 18, 0, true)]);
        check(grows(4000, factor(1, 10)), nouns(), &[(22, 30, 0, false), (23, 30, 0, true)]);
        check(grows(10_000, factor(3, 1)), nouns(), &[(199, 60, 0, false), (200, 60, 0, true)]);
        check(
            grows(4000, factor(3, 1)),
            nouns(),
            &[(79, 60, 0, false), (80, 60, 0, true), (20, 0, 0, true)],
        );
    }

    #[test]
    fn steps_round_down_where_the_exact_rule_does_not() {
        // 33 of 100 against at a slope of one tenth: 10 % and 3.3 %, which is 13.3 exactly and 13
        // in votes rounded down.
        let quorum = Quorum::GrowsWithOpposition {
            min: ratio(1, 10),
            max: ratio(4, 10),
            slope: factor(1, 10),
        };
        for (rounding, met) in [(Rounding::Exact, false), (Rounding::Floor, true)] {
            let facts = Facts { count: ballots(13, 33, 0), ..hundred() };
            assert_eq!(quorum.is_met(rounding, &facts), met, "{rounding:?}");
        }
    }
}
