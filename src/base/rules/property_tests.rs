//! Property tests of the rules: scaling, splitting, monotone thresholds, the duality of veto and
//! vote.
//!
//! These need no source, and no table can replace them. A case lists holders with a weight and a
//! stance, counted naively; a rule that violates a property is wrong, unless a separate test states
//! the property's limits.

use super::fixture::{quiet, ratio};
use super::majority::Majority;
use super::optimistic::{Bites, GroupTier, Objections};
use super::quorum::{Quorum, Rounding};
use super::*;
use crate::written::Factor;
use proptest::prelude::*;

/// What a holder does with the question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stance {
    Yes,
    No,
    Abstain,
    Silent,
}

/// Weight in votes, group, stance.
type Holder = (u64, usize, Stance);

/// The tally of a vote, and of an objection round in which the noes object.
struct Tally {
    electorate: Side,
    count: Count,
    groups: [GroupFacts; 3],
}

impl Tally {
    fn of(holders: &[Holder]) -> Tally {
        let mut tally = Tally {
            electorate: Side::default(),
            count: Count::default(),
            groups: [GroupFacts::default(); 3],
        };
        for &(votes, group, stance) in holders {
            let weight = Weight(votes * Weight::ONE.0);
            tally.electorate.add(weight);
            tally.groups[group].electorate.add(weight);
            match stance {
                Stance::Yes => tally.count.yes.add(weight),
                Stance::Abstain => tally.count.abstain.add(weight),
                Stance::Silent => {}
                Stance::No => {
                    tally.count.no.add(weight);
                    tally.groups[group].objections.add(weight);
                }
            }
        }
        tally
    }

    /// The facts when time is up.
    fn facts(&self) -> Facts<'_> {
        let over =
            Facts { elapsed: Ticks(1), tabled: true, count: self.count, ..quiet(self.electorate) };
        Facts {
            objections: self.count.no,
            groups: &self.groups,
            usual_turnout: ratio(1, 3),
            ..over
        }
    }
}

fn optimistic(objections: Objections) -> Mechanism {
    Mechanism::Optimistic(Optimistic {
        bites: Bites::AtEnd,
        ..Optimistic::of(Ticks(1), objections)
    })
}

fn vote(quorum: Quorum, majority: Majority) -> Mechanism {
    rounded(quorum, Rounding::Exact, majority)
}

fn rounded(quorum: Quorum, rounding: Rounding, majority: Majority) -> Mechanism {
    Mechanism::Vote(Vote { rounding, ..Vote::plain(None, quorum, majority) })
}

fn verdict(rule: &Mechanism, holders: &[Holder]) -> Verdict {
    rule.verdict(&Tally::of(holders).facts())
}

fn share() -> impl Strategy<Value = Ratio> {
    (1_u64..=60, 1_u64..=60).prop_map(|(a, b)| ratio(a.min(b), a.max(b)))
}

fn stance() -> impl Strategy<Value = Stance> {
    prop::sample::select(vec![Stance::Yes, Stance::No, Stance::Abstain, Stance::Silent])
}

fn holders() -> impl Strategy<Value = Vec<Holder>> {
    prop::collection::vec((0_u64..50, 0_usize..3, stance()), 0..12)
}

/// Quorums that ask for a share of the electorate's weight.
fn by_share() -> impl Strategy<Value = fn(Ratio) -> Quorum> {
    let all: [fn(Ratio) -> Quorum; 5] = [
        Quorum::Participation,
        Quorum::For,
        Quorum::ForAndAbstain,
        Quorum::ForAndAgainst,
        Quorum::Against,
    ];
    prop::sample::select(all.to_vec())
}

/// Quorums that see only the proportions of weights, unless they are rounded down.
fn quorum() -> impl Strategy<Value = Quorum> {
    prop_oneof![
        Just(Quorum::None),
        (by_share(), share()).prop_map(|(quorum, share)| quorum(share)),
        (share(), share()).prop_map(|(min, max)| Quorum::FollowsTurnout { min, max }),
        (share(), share(), share()).prop_map(|(min, max, slope)| Quorum::GrowsWithOpposition {
            min,
            max,
            slope: Factor(slope)
        }),
    ]
}

fn majority() -> impl Strategy<Value = Majority> {
    prop_oneof![
        Just(Majority::Half),
        share().prop_map(Majority::Above),
        share().prop_map(Majority::AtLeast),
        share().prop_map(Majority::AboveOfCast),
        share().prop_map(Majority::AtLeastOfCast),
        share().prop_map(Majority::AboveOfAll),
        share().prop_map(Majority::AtLeastOfAll),
    ]
}

/// Thresholds that see only the proportions of weights.
fn proportional_threshold() -> impl Strategy<Value = Objections> {
    prop_oneof![
        share().prop_map(Objections::Weight),
        share().prop_map(Objections::WeightAbove),
        prop::collection::vec(
            (1_u32..=3, share()).prop_map(|(count, each)| GroupTier { count, each }),
            1..3
        )
        .prop_map(Objections::Groups),
    ]
}

/// Rules that see only the proportions of weights.
fn proportional_rule() -> impl Strategy<Value = Mechanism> {
    let rounding = prop::sample::select(vec![Rounding::Exact, Rounding::Ceil]);
    prop_oneof![
        proportional_threshold().prop_map(optimistic),
        (quorum(), rounding, majority())
            .prop_map(|(quorum, rounding, majority)| rounded(quorum, rounding, majority)),
    ]
}

proptest! {
    #[test]
    fn scaling_all_weights_changes_no_outcome(rule in proportional_rule(), holders in holders(), factor in 1_u64..=7) {
        let scaled: Vec<Holder> = holders.iter().map(|&(weight, group, stance)| (weight * factor, group, stance)).collect();
        prop_assert_eq!(verdict(&rule, &holders), verdict(&rule, &scaled));
    }

    #[test]
    fn splitting_a_holder_changes_nothing_under_linear_weight(
        rule in proportional_rule(), holders in holders(), which in any::<prop::sample::Index>(), part in 0_u64..50,
    ) {
        prop_assume!(!holders.is_empty());
        let mut split = holders.clone();
        let (weight, group, stance) = split[which.index(holders.len())];
        let part = part.min(weight);
        split[which.index(holders.len())].0 -= part;
        split.push((part, group, stance));
        prop_assert_eq!(verdict(&rule, &holders), verdict(&rule, &split));
    }

    #[test]
    fn a_seat_without_weight_changes_nothing(rule in proportional_rule(), holders in holders(), seat in holders()) {
        let weightless = seat.into_iter().map(|(_, group, stance)| (0, group, stance));
        let joined: Vec<Holder> = holders.iter().copied().chain(weightless).collect();
        prop_assert_eq!(verdict(&rule, &holders), verdict(&rule, &joined));
    }

    #[test]
    fn a_higher_veto_threshold_never_turns_pass_into_block(
        holders in holders(), one in share(), other in share(), count in 1_u32..=3,
    ) {
        let (low, high) = if other.is_exceeded_by(one.num, one.den) { (other, one) } else { (one, other) };
        let groups = |each| Objections::Groups(vec![GroupTier { count, each }]);
        let pairs = [
            [low, high].map(Objections::Weight),
            [low, high].map(Objections::WeightAbove),
            [low, high].map(groups),
            [count, count + 1].map(Objections::Seats),
        ];
        for [low, high] in pairs.map(|pair| pair.map(optimistic)) {
            prop_assert!(verdict(&low, &holders) == Verdict::Block || verdict(&high, &holders) == Verdict::Pass);
        }
    }

    #[test]
    fn a_higher_quorum_never_turns_failure_into_pass(
        holders in holders(), quorum in by_share(), majority in majority(), one in share(), other in share(),
    ) {
        let (low, high) = if other.is_exceeded_by(one.num, one.den) { (other, one) } else { (one, other) };
        for rounding in [Rounding::Floor, Rounding::Ceil, Rounding::Exact] {
            let rule = |share| rounded(quorum(share), rounding, majority);
            prop_assert!(verdict(&rule(low), &holders) == Verdict::Pass || verdict(&rule(high), &holders) != Verdict::Pass);
        }
    }

    #[test]
    fn one_more_objection_never_turns_block_into_pass(
        threshold in proportional_threshold(), holders in holders(), which in any::<prop::sample::Index>(),
    ) {
        prop_assume!(!holders.is_empty());
        let rule = optimistic(threshold);
        let mut louder = holders.clone();
        louder[which.index(holders.len())].2 = Stance::No;
        prop_assert!(verdict(&rule, &holders) != Verdict::Block || verdict(&rule, &louder) == Verdict::Block);
    }

    #[test]
    fn a_veto_quota_is_the_dual_of_a_vote_quota_with_silence_in_favour(
        holders in holders(), quota in any::<prop::sample::Index>(),
    ) {
        let total = Tally::of(&holders).electorate.weight.0;
        prop_assume!(total > 0);
        let quota = quota.index(usize::try_from(total).expect("small")) as u64 + 1;
        let veto = optimistic(Objections::Weight(ratio(quota, total)));
        let active = vote(Quorum::None, Majority::AtLeast(ratio(total - quota + 1, total)));
        let speak = |stance| if stance == Stance::No { Stance::No } else { Stance::Yes };
        let spoken: Vec<Holder> = holders.iter().map(|&(weight, group, stance)| (weight, group, speak(stance))).collect();
        prop_assert_eq!(verdict(&veto, &holders), verdict(&active, &spoken));
    }

    #[test]
    fn a_heavier_member_who_did_the_same_has_no_less_to_say(
        rule in proportional_rule(), mut holders in holders(), units in (0_u64..50, 0_u64..50), stance in stance(), group in 0_usize..3,
    ) {
        let light = units.0.min(units.1);
        let heavy = units.0.max(units.1);
        holders.extend([(light, group, stance), (heavy, group, stance)]);
        let n = holders.len();
        let asked = match rule {
            Mechanism::Vote(_) => vec![Stance::Yes, Stance::No, Stance::Abstain, Stance::Silent],
            _ => vec![Stance::No, Stance::Silent],
        };
        let outcome = verdict(&rule, &holders);
        let mut turns = |who: usize| asked.iter().any(|other| {
            holders[who].2 = *other;
            let turned = verdict(&rule, &holders) != outcome;
            holders[who].2 = stance;
            turned
        });
        prop_assert!(!turns(n - 2) || turns(n - 1));
    }

    #[test]
    fn the_moment_of_the_bite_does_not_change_the_end(threshold in proportional_threshold(), holders in holders()) {
        let Mechanism::Optimistic(at_end) = optimistic(threshold) else { unreachable!("it was made optimistic") };
        let at_once = Optimistic { bites: Bites::AtOnce, ..at_end.clone() };
        let tally = Tally::of(&holders);
        prop_assert_eq!(at_end.verdict(&tally.facts()), at_once.verdict(&tally.facts()));
    }
}

#[test]
fn a_floored_quorum_breaks_scaling_as_it_must() {
    // Supply 109 at 10 %: 10 votes suffice. Seven times as much: 70 are short of 76.
    let floor = rounded(Quorum::For(ratio(1, 10)), Rounding::Floor, Majority::Half);
    let body = |factor: u64| [(10 * factor, 0, Stance::Yes), (99 * factor, 0, Stance::Silent)];
    assert_eq!(verdict(&floor, &body(1)), Verdict::Pass);
    assert_eq!(verdict(&floor, &body(7)), Verdict::Lapse);
}

#[test]
fn splitting_a_holder_tells_where_seats_are_counted() {
    let two_seats = optimistic(Objections::Seats(2));
    assert_eq!(verdict(&two_seats, &[(8, 0, Stance::No)]), Verdict::Pass);
    assert_eq!(verdict(&two_seats, &[(4, 0, Stance::No), (4, 0, Stance::No)]), Verdict::Block);
}
