//! Exhaustive tests that an early verdict equals the final one, however the members could still
//! act.
//!
//! Three members of unequal weight, every state of their ballots, and every combination of the
//! options of each rule that has a deadline to wait for.

use folkmoot_base::rules::deadline::Early;
use folkmoot_base::rules::delegation::liquid::{Passing, follow};
use folkmoot_base::rules::majority::Majority;
use folkmoot_base::rules::optimistic::{Bites, GroupTier, Objections};
use folkmoot_base::rules::quorum::{Quorum, Rounding};
use folkmoot_base::rules::veto::Veto;
use folkmoot_base::rules::vote::Ballots;
use folkmoot_base::rules::{
    Council, Count, Facts, GroupFacts, Optimistic, Rule, Side, Verdict, Vote,
};
use folkmoot_base::units::{Ratio, Ticks, Weight};
use folkmoot_base::written::Factor;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Act {
    Silent,
    Yes,
    No,
    Abstain,
    /// A no that is also a veto or an objection.
    Veto,
}

const ACTS: [Act; 5] = [Act::Silent, Act::Yes, Act::No, Act::Abstain, Act::Veto];
const VOTES: [u64; 3] = [3, 2, 2];
const PERIOD: Ticks = Ticks(2);

/// The delegate of each member: a chain that ends at the first.
const DELEGATES: [Option<usize>; 3] = [None, Some(0), Some(1)];

fn states() -> Vec<[Act; 3]> {
    ACTS.iter().flat_map(|a| ACTS.iter().flat_map(move |b| ACTS.map(|c| [*a, *b, c]))).collect()
}

fn ratio(num: u64, den: u64) -> Ratio {
    Ratio::new(num, den).expect("the denominator is above 0")
}

fn seat(member: usize) -> Side {
    Side { seats: 1, weight: Weight(VOTES[member] * Weight::ONE.0) }
}

fn tally(acts: [Act; 3], delegation: Option<Passing>) -> (Count, Side) {
    let mut count = Count::default();
    let mut vetoes = Side::default();
    for member in 0..acts.len() {
        let hops = delegation.map_or(Some(0), |rule| rule.hops);
        let Some((voter, hops)) =
            follow(member, hops, |at| DELEGATES[at], |at| acts[at] != Act::Silent)
        else {
            continue;
        };
        let side = match acts[voter] {
            Act::Yes => &mut count.yes,
            Act::No | Act::Veto => &mut count.no,
            Act::Abstain | Act::Silent => &mut count.abstain,
        };
        let weight = delegation.unwrap_or_default().passed_on(seat(member).weight, hops);
        side.add(weight);
        if acts[voter] == Act::Veto {
            vetoes.add(weight);
        }
    }
    (count, vetoes)
}

/// Returns a rule's verdict on three members' acts, with each member as a group of one.
fn verdict(rule: &dyn Rule, acts: [Act; 3], elapsed: Ticks) -> Verdict {
    let group = |member: usize| {
        let side_if = |wanted: &[Act]| {
            if wanted.contains(&acts[member]) { seat(member) } else { Side::default() }
        };
        let objections = side_if(&[Act::Veto]);
        let approvals = side_if(&[Act::Yes]);
        let refusals = side_if(&ACTS[2..]);
        GroupFacts { electorate: seat(member), objections, approvals, refusals }
    };
    let (count, objections) = tally(acts, rule.delegation());
    let own_ballots = rule.delegation().map(|_| tally(acts, None));
    let groups = [0, 1, 2].map(group);
    let all = seat(0) + seat(1) + seat(2);
    let quiet = Facts { tabled: false, ..Facts::all_spoken(all) };
    rule.verdict(&Facts { elapsed, count, own_ballots, objections, groups: &groups, ..quiet })
}

/// Checks the property, and returns the number of states in which the rule has an early verdict.
fn check(rule: &(impl Rule + std::fmt::Debug)) -> usize {
    let finals: Vec<([Act; 3], Verdict)> =
        states().into_iter().map(|acts| (acts, verdict(rule, acts, PERIOD))).collect();
    let early = states().into_iter().map(|acts| (acts, verdict(rule, acts, Ticks(0))));
    let early: Vec<_> = early.filter(|(_, verdict)| *verdict != Verdict::Open).collect();
    for (now, verdict) in &early {
        let may_follow = |later: &[Act; 3]| {
            now.iter().zip(later).all(|(a, b)| a == b || *a == Act::Silent || rule.asks_again())
        };
        for (later, last) in finals.iter().filter(|(later, _)| may_follow(later)) {
            assert_eq!(verdict, last, "{now:?}, then {later:?}, under {rule:?}");
        }
    }
    early.len()
}

/// Every rule, with each of the values set by `set`.
fn with<T: Copy>(rules: Vec<Vote>, values: &[T], set: fn(&mut Vote, T)) -> Vec<Vote> {
    let variant = |mut rule: Vote, value: T| {
        set(&mut rule, value);
        rule
    };
    rules.iter().flat_map(|rule| values.iter().map(|value| variant(rule.clone(), *value))).collect()
}

#[test]
#[ignore = "gate"]
fn no_member_can_turn_a_vote_that_ends_early() {
    let third = ratio(1, 3);
    let half = Ratio::HALF;
    let votes = Weight(4 * Weight::ONE.0);
    let quorums = [
        Quorum::None,
        Quorum::Participation(half),
        Quorum::Participation(ratio(4, 7).strict().expect("it is below 1")),
        Quorum::For(third),
        Quorum::ForAndAbstain(half),
        Quorum::ForAndAgainst(half),
        Quorum::Against(ratio(1, 4)),
        Quorum::ForWeight(votes),
        Quorum::ParticipationWeight(votes),
        Quorum::SquareRoot(Factor(ratio(1, 1))),
        Quorum::FollowsTurnout { min: third, max: ratio(2, 3) },
        Quorum::GrowsWithOpposition {
            min: ratio(1, 7),
            max: ratio(1, 1),
            slope: Factor(ratio(1, 2)),
        },
    ];
    let majorities = [
        Majority::Half,
        Majority::AtLeast(ratio(0, 1)),
        Majority::Above(ratio(2, 3)),
        Majority::AtLeastOfCast(third),
        Majority::AboveOfCast(half),
        Majority::AtLeastOfAll(half),
        Majority::AboveOfAll(third),
    ];
    let passing = Passing::default();
    let delegations =
        [None, Some(passing), Some(Passing { hops: Some(1), keeps: half, ..passing })];

    let rules = vec![Vote::plain(Some(PERIOD), Quorum::None, Majority::Half)];
    let rules = with(rules, &[Early::Carried, Early::Decided], |rule, early| rule.early = early);
    let rules = with(rules, &quorums, |rule, quorum| rule.quorum = quorum);
    let rules =
        with(rules, &[Rounding::Exact, Rounding::Floor, Rounding::Ceil], |rule, rounding| {
            rule.rounding = rounding
        });
    let rules = with(rules, &majorities, |rule, majority| rule.majority = majority);
    let rules = with(rules, &[None, Some(half)], |rule, approval| rule.approval = approval);
    let rules = with(rules, &[None, Some(Veto::AboveOfCast(third))], |rule, veto| rule.veto = veto);
    let rules =
        with(rules, &[Ballots::Keep, Ballots::Replace], |rule, ballots| rule.ballots = ballots);
    let rules = with(rules, &delegations, |rule, delegation| rule.delegation = delegation);

    assert!(rules.iter().map(check).sum::<usize>() > rules.len());
}

#[test]
fn a_super_quorum_above_one_half_cannot_be_turned_either() {
    let rule = Vote {
        early: Early::Super(ratio(4, 7)),
        ..Vote::plain(Some(PERIOD), Quorum::None, Majority::Half)
    };
    let rules = with(vec![rule], &[None, Some(Passing::default())], |rule, delegation| {
        rule.delegation = delegation
    });
    let rules =
        with(rules, &[Ballots::Keep, Ballots::Replace], |rule, ballots| rule.ballots = ballots);
    assert_eq!(rules.iter().map(check).collect::<Vec<_>>(), [13, 0, 13, 0]);
    let veto = Some(Veto::AboveOfCast(ratio(1, 3)));
    assert!(check(&Vote { veto, ..rules[0].clone() }) > 0);
    assert!(check(&Vote { majority: Majority::AtLeast(ratio(3, 4)), ..rules[0].clone() }) > 0);
}

#[test]
fn no_member_can_turn_a_review_or_a_council_that_ends_early() {
    let thresholds = [
        Objections::Seats(2),
        Objections::Weight(ratio(3, 7)),
        Objections::WeightAbove(ratio(3, 7)),
        Objections::Votes(seat(0).weight),
        Objections::Groups(vec![GroupTier { count: 2, each: Ratio::HALF }]),
    ];
    for (objections, bites) in thresholds
        .iter()
        .flat_map(|one| [Bites::AtOnce, Bites::AtEnd].map(|bites| (one.clone(), bites)))
    {
        assert_eq!(
            check(&Optimistic { bites, ..Optimistic::of(PERIOD, objections) }) > 0,
            bites == Bites::AtOnce
        );
    }

    for (approvals, committees) in [(1, None), (2, None), (3, None), (1, Some(2))] {
        for vetoes in [None, Some(1), Some(2)] {
            assert!(
                check(&Council {
                    committees,
                    vetoes,
                    veto_for: vetoes.map(|_| PERIOD),
                    ..Council::of(approvals)
                }) > 0
            );
        }
    }
}
