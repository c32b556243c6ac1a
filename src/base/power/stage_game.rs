//! Converts a stage's rule into a simple game, assuming that everybody takes part and takes a side.
//!
//! The rule itself is asked, with coalitions instead of ballots, so no threshold is written down
//! twice. What a game cannot express is left out and must be reported beside it: who is away, whose
//! objection is struck, how long a decision takes, and that the proposer may have to stand aside.
//!
//! The players are those who could turn the next decision. Of an elected body that is whoever holds
//! a seat, not whoever may stand for one. Of a panel that is drawn anew each time it is everybody
//! who may be drawn: the members of the panel play the game, and before the draw each seat has the
//! power of a member by its chance to be one. A jury is the panel of the first round.

use super::game::{Game, GameError};
use super::profile::{Acts, Body, Form};
use super::two_tier_game::{Tier, Tiered};
use crate::rules::optimistic::GroupTier;
use crate::rules::quorum::{PERVERSE, least};
use crate::rules::{Asks, Count, Facts, GameForm, Mechanism, Rule, Side, Verdict};
use crate::units::{Ratio, Ticks, Weight};

/// A seat as a rule sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seat {
    /// The index of the seat's group in the body, from 0.
    pub group: usize,
    /// The seat's weight under the stage's weighting, caps applied.
    pub weight: Weight,
}

/// This and the next constants explain why a stage is no voting game, although its rule has one.
const NO_SEATS_REASON: &str = "the body has no seats";
const NOTHING_PASSES_REASON: &str = "not even all seats together carry anything";
const ALL_PASSES_REASON: &str = "not even all seats together stop anything";
const UNEQUAL_PANEL_REASON: &str =
    "a panel is drawn from seats that are not alike, and each panel is another game";

/// Returns the voting game of a mechanism over the seats that are held in its body, in their order.
/// Where an executive decides alone, the first seat is the dictator.
///
/// * `panel`: how many of the seats are drawn for each question; `None` where all of them vote.
///
/// # Errors
/// Why there is no such game, in words.
pub fn at_rest(
    mechanism: &Mechanism,
    seats: &[Seat],
    panel: Option<u32>,
) -> Result<Body, &'static str> {
    if seats.is_empty() && mechanism.asks() != Asks::Nothing {
        return Err(NO_SEATS_REASON);
    }

    let panel = panel.map(|panel| panel as usize).filter(|panel| *panel < seats.len());
    let players = &seats[..panel.unwrap_or(seats.len())];
    let acts = match mechanism.asks() {
        Asks::Objection | Asks::Consent => Acts::Stop,
        Asks::Ballot | Asks::Choice(_) | Asks::Nothing => Acts::Carry,
    };

    let play = mechanism.play()?;
    let found = match &play {
        GameForm::Seats if mechanism.is_alone() => dictator_game(players),
        GameForm::Seats => threshold_game(&**mechanism, acts, players),
        GameForm::Groups(tiers) => group_tier_game(tiers, players),
        GameForm::Committees { count, seats } => committee_game(*count, *seats, players),
    };

    let counts_groups = mechanism.counts_groups() || matches!(play, GameForm::Groups(_));
    if panel.is_some() && (counts_groups || seats.iter().any(|seat| seat.weight != seats[0].weight))
    {
        return Err(UNEQUAL_PANEL_REASON);
    }

    found.map(|form| Body { form, acts, drawn_from: panel.map(|_| seats.len()) }).map_err(|error| {
        match (error, acts) {
            (GameError::NobodyWins { .. }, Acts::Carry) | (GameError::NobodyNeeded, Acts::Stop) => {
                NOTHING_PASSES_REASON
            }
            (GameError::NobodyWins { .. }, Acts::Stop) | (GameError::NobodyNeeded, Acts::Carry) => {
                ALL_PASSES_REASON
            }
            (GameError::Perverse, _) => PERVERSE,
        }
    })
}

/// Returns whether a proposal passes with the seats `in_favour`, while all others vote against it
/// or object.
pub fn passes(rule: &dyn Rule, electorate: Side, in_favour: Side) -> bool {
    final_verdict(rule, electorate, in_favour, electorate - in_favour) == Verdict::Pass
}

/// Returns the verdict when the time is over. Where a vote has vetoes, every ballot against is one.
fn final_verdict(rule: &dyn Rule, electorate: Side, yes: Side, against: Side) -> Verdict {
    let nobody = Side::default();
    let (no, objections) = if matches!(rule.asks(), Asks::Objection | Asks::Consent) {
        (nobody, against)
    } else {
        (against, against)
    };
    rule.verdict(&Facts {
        elapsed: Ticks(u32::MAX),
        count: Count { yes, no, abstain: nobody },
        objections,
        ..Facts::all_spoken(electorate)
    })
}

fn dictator_game(seats: &[Seat]) -> Result<Form, GameError> {
    let weights: Vec<u64> = (0..seats.len()).map(|seat| u64::from(seat == 0)).collect();
    Game::weighted(&weights, 1).map(Form::Weights)
}

/// Builds the game of a rule that depends only on how many seats act and what they weigh, and is
/// monotone in both.
fn threshold_game(rule: &dyn Rule, acts: Acts, seats: &[Seat]) -> Result<Form, GameError> {
    let weights: Vec<u64> = seats.iter().map(|seat| seat.weight.0).collect();
    let mut electorate = Side::default();
    seats.iter().for_each(|seat| electorate.add(seat.weight));

    let carries = |heads: u64, weight: u64| {
        let heads = u32::try_from(heads).expect("seats are counted in u32");
        let acting = Side { seats: heads, weight: Weight(weight) };
        match acts {
            Acts::Carry => passes(rule, electorate, acting),
            Acts::Stop => {
                final_verdict(rule, electorate, electorate - acting, acting) == Verdict::Block
            }
        }
    };

    let mut quotas: Vec<u128> = Vec::with_capacity(weights.len() + 1);
    while quotas.len() <= weights.len() {
        // One more weight than there is where none is enough.
        let heads = quotas.len() as u64;
        let quota = least(electorate.weight.0 + 1, |weight| carries(heads, weight));
        // Few rules ask for heads: all numbers of them that need the same are found at once.
        let fewer_do = |more: u64| more > heads && quota > 0 && carries(more, quota - 1);
        quotas.resize(least(weights.len() as u64 + 1, fewer_do) as usize, quota.into());
    }

    Game::by_heads(&weights, &quotas).map(Form::Weights)
}

fn committee_game(count: u32, quota: u32, seats: &[Seat]) -> Result<Form, GameError> {
    let n_groups = seats.iter().map(|seat| seat.group + 1).max().unwrap_or(0);
    let tier = Tier { count: count as usize, quotas: vec![Some(quota.into()); n_groups] };
    let players: Vec<(usize, u64)> = seats.iter().map(|seat| (seat.group, 1)).collect();
    Tiered::new(&players, &[tier]).map(Form::Groups)
}

fn group_tier_game(tiers: &[GroupTier], seats: &[Seat]) -> Result<Form, GameError> {
    let n_groups = seats.iter().map(|seat| seat.group + 1).max().unwrap_or(0);
    let mut totals = vec![0; n_groups];
    seats.iter().for_each(|seat| totals[seat.group] += seat.weight.0);
    // An objection without weight is none, so that a share of zero still takes somebody.
    let quota = |total: &u64, each: Ratio| (*total > 0).then(|| each.ceil_of(*total).max(1));
    let tiers: Vec<Tier> = tiers
        .iter()
        .map(|tier| Tier {
            count: tier.count as usize,
            quotas: totals.iter().map(|total| quota(total, tier.each)).collect(),
        })
        .collect();
    let players: Vec<(usize, u64)> = seats.iter().map(|seat| (seat.group, seat.weight.0)).collect();
    Tiered::new(&players, &tiers).map(Form::Groups)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::power::{Estimate, Power};
    use crate::random::{Key, Purpose, RandomSource};
    use crate::rules::majority::Majority;
    use crate::rules::optimistic::{Bites, Objections};
    use crate::rules::quorum::Quorum;
    use crate::rules::{Consent, Council, Executive, GroupFacts, Optimistic, Timelock, Vote};
    use crate::written::Factor;
    use proptest::prelude::*;

    fn ratio(num: u64, den: u64) -> Ratio {
        Ratio::new(num, den).expect("not divided by zero")
    }

    /// One seat per weight, in votes, all of one group.
    fn seats(votes: &[u64]) -> Vec<Seat> {
        votes
            .iter()
            .map(|&votes| Seat { group: 0, weight: Weight(votes * Weight::ONE.0) })
            .collect()
    }

    fn a_vote(quorum: Quorum, majority: Majority) -> Mechanism {
        Mechanism::Vote(Vote::plain(None, quorum, majority))
    }

    fn a_review(objections: Objections) -> Mechanism {
        Mechanism::Optimistic(Optimistic {
            bites: Bites::AtEnd,
            ..Optimistic::of(Ticks(3), objections)
        })
    }

    /// The weights that the body's game needs by number of heads, in votes and rounded up.
    fn quotas(mechanism: &Mechanism, votes: &[u64]) -> Result<(Acts, Vec<u128>), &'static str> {
        let body = at_rest(mechanism, &seats(votes), None)?;
        let Form::Weights(game) = &body.form else { panic!("a game of weights") };
        let votes = |quota: &u128| quota.div_ceil(u128::from(Weight::ONE.0));
        Ok((body.acts, game.quotas().iter().map(votes).collect()))
    }

    #[test]
    fn each_rule_has_its_game() {
        let five = [1; 5];
        let nothing = Quorum::None;
        let two_fifths = ratio(2, 5);
        // Six where no weight is enough.
        let rows: &[(Mechanism, Acts, [u128; 6])] = &[
            (a_vote(nothing, Majority::Half), Acts::Carry, [3; 6]),
            (a_vote(nothing, Majority::AtLeast(ratio(2, 5))), Acts::Carry, [2; 6]),
            (a_vote(nothing, Majority::AboveOfCast(ratio(2, 5))), Acts::Carry, [3; 6]),
            (a_vote(nothing, Majority::AboveOfAll(ratio(2, 5))), Acts::Carry, [3; 6]),
            (a_vote(nothing, Majority::AtLeastOfAll(ratio(2, 5))), Acts::Carry, [2; 6]),
            (a_vote(Quorum::For(ratio(4, 5)), Majority::Half), Acts::Carry, [4; 6]),
            (a_vote(Quorum::Participation(ratio(4, 5)), Majority::Half), Acts::Carry, [3; 6]),
            (Mechanism::Council(Council::of(4)), Acts::Carry, [6, 6, 6, 6, 0, 0]),
            (Mechanism::Consent(Consent::blocked_by(2)), Acts::Stop, [6, 6, 0, 0, 0, 0]),
            (a_review(Objections::Seats(3)), Acts::Stop, [6, 6, 6, 0, 0, 0]),
            (a_review(Objections::Weight(two_fifths)), Acts::Stop, [2; 6]),
            (a_review(Objections::WeightAbove(two_fifths)), Acts::Stop, [3; 6]),
            (Mechanism::Executive(Executive::default()), Acts::Carry, [1; 6]),
        ];
        for (mechanism, acts, expected) in rows {
            assert_eq!(quotas(mechanism, &five), Ok((*acts, expected.to_vec())), "{mechanism:?}");
        }
    }

    #[test]
    fn what_is_no_game_says_why() {
        let half = Majority::Half;
        let against = Quorum::Against(ratio(1, 5));

        for (mechanism, votes, why) in [
            (Mechanism::Timelock(Timelock::of(Ticks(3))), &[1][..], "time alone decides"),
            (Mechanism::Executive(Executive::default()), &[], NO_SEATS_REASON),
            (a_vote(Quorum::None, half), &[0, 0], NOTHING_PASSES_REASON),
            (
                a_vote(Quorum::ParticipationWeight(Weight(9 * Weight::ONE.0)), half),
                &[4, 4],
                NOTHING_PASSES_REASON,
            ),
            (a_vote(Quorum::None, Majority::AtLeast(ratio(0, 1))), &[1, 1], ALL_PASSES_REASON),
            (a_vote(against, half), &[1, 1, 1], PERVERSE),
            (a_review(Objections::Seats(3)), &[1, 1], ALL_PASSES_REASON),
            (
                a_review(Objections::Groups(vec![GroupTier { count: 2, each: ratio(1, 2) }])),
                &[1, 1],
                ALL_PASSES_REASON,
            ),
            (Mechanism::Council(Council::of(3)), &[1, 1], NOTHING_PASSES_REASON),
        ] {
            assert_eq!(at_rest(&mechanism, &seats(votes), None).err(), Some(why), "{mechanism:?}");
        }
    }

    #[test]
    fn a_quorum_of_heads_is_asked_of_heads() {
        // Everybody takes part, so that only a bar above all of them is ever missed.
        let root = |factor| a_vote(Quorum::SquareRoot(Factor(ratio(factor, 1))), Majority::Half);
        assert_eq!(quotas(&root(2), &[3, 1, 1, 1]), Ok((Acts::Carry, vec![4; 5])));
        assert_eq!(quotas(&root(3), &[3, 1, 1, 1]), Err(NOTHING_PASSES_REASON));
    }

    #[test]
    fn committees_win_together() {
        // Two of three committees of three, each two of three: four seats at least, and any of them
        // counts for the same.
        let seats: Vec<Seat> =
            (0..9).map(|seat| Seat { group: seat / 3, weight: Weight::ONE }).collect();
        let rule = Mechanism::Council(Council { committees: Some(2), ..Council::of(2) });
        let Ok(Body { form: Form::Groups(game), acts: Acts::Carry, .. }) =
            at_rest(&rule, &seats, None)
        else {
            panic!("a game of groups")
        };
        assert_eq!((game.nakamoto_pass(), game.nakamoto_block()), (4, Some(4)));
        assert!(
            game.wins(|seat| [0, 1, 3, 5].contains(&seat))
                && !game.wins(|seat| [0, 1, 2, 3, 6].contains(&seat))
        );
        let never = Mechanism::Council(Council { committees: Some(4), ..Council::of(2) });
        assert_eq!(at_rest(&never, &seats, None).err(), Some(NOTHING_PASSES_REASON));
    }

    #[test]
    fn before_the_draw_power_is_the_mean_over_all_panels() {
        // Three of five are drawn, and two of them carry: each of the ten panels in turn, with
        // every coalition of the body.
        let vote = a_vote(Quorum::None, Majority::Half);
        let body = at_rest(&vote, &seats(&[1; 5]), Some(3)).expect("a game");
        let wins = |panel: u32, coalition: u32| (panel & coalition).count_ones() >= 2;
        let panels = || (0..1_u32 << 5).filter(|panel| panel.count_ones() == 3);
        let turned = panels().flat_map(|panel| {
            (0..1 << 4).filter(move |others| !wins(panel, *others) && wins(panel, others | 1 << 4))
        });
        let mean = turned.count() as f64 / (10.0 * 16.0);
        let mut stream =
            RandomSource::new(11, 0).stream(Purpose::Coalition, Key::NONE, Key::NONE, 0);
        let power = Power::of(&body, &mut stream);
        assert_eq!(power.banzhaf.absolute, [Estimate::exact(mean); 5]);
        assert_eq!(power.shapley.index, [Estimate::exact(0.2); 5]);
        assert_eq!((power.nakamoto_pass, power.nakamoto_block), (Some(2), Some(2)));
        assert_eq!((power.dummies, power.blockers), (Some(vec![]), vec![]));
        // All sit on a panel as large as the body; unequal members make another game each time.
        assert_eq!(at_rest(&vote, &seats(&[1; 3]), Some(3)), at_rest(&vote, &seats(&[1; 3]), None));
        assert_eq!(at_rest(&vote, &seats(&[2, 1, 1]), Some(2)), Err(UNEQUAL_PANEL_REASON));
    }

    proptest! {
        #[test]
        fn groups_win_when_the_rule_says_so(
            players in prop::collection::vec((0_usize..3, 0_u64..6), 1..9),
            tiers in prop::collection::vec((1_u32..4, 0_u64..5), 1..3),
        ) {
            let tiers: Vec<GroupTier> = tiers.iter().map(|&(count, each)| GroupTier { count, each: ratio(each, 4) }).collect();
            let rule = a_review(Objections::Groups(tiers));
            let seats: Vec<Seat> = players.iter().map(|&(group, weight)| Seat { group, weight: Weight(weight) }).collect();

            let blocks = |coalition: u32| {
                let mut groups = [GroupFacts::default(); 3];
                for (player, seat) in seats.iter().enumerate() {
                    groups[seat.group].electorate.add(seat.weight);
                    if coalition >> player & 1 == 1 {
                        groups[seat.group].objections.add(seat.weight);
                    }
                }
                let facts = Facts { elapsed: Ticks(3), groups: &groups, ..Facts::all_spoken(Side::default()) };
                rule.verdict(&facts) == Verdict::Block
            };

            match at_rest(&rule, &seats, None) {
                Ok(Body { form: Form::Groups(game), acts: Acts::Stop, .. }) => {
                    for coalition in 0..1 << seats.len() {
                        prop_assert_eq!(game.wins(|player| coalition >> player & 1 == 1), blocks(coalition));
                    }
                }
                other => {
                    prop_assert_eq!(other, Err(ALL_PASSES_REASON));
                    prop_assert!(!blocks(u32::MAX));
                }
            }
        }
    }
}
