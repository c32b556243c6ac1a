//! Bonded claims: a proposal passes unless somebody stakes money against it.
//!
//! ```text
//!   claim, bond B ---- stands for the window ----> passes
//!      |  somebody posts B (once) or 2 B (doubling) against it
//!      v
//!   answer against -- once: at once; doubling: stands for the window --> blocks
//!      |  doubling: somebody posts twice as much again for it
//!      v
//!   the claim stands anew, and so on
//! ```
//!
//! A blocked claim may escalate to an oracle or a jury. The bonds are then held until its ruling.

use super::bonds::{self, Answer};
use crate::rules::resolve::zero_percent;
use crate::rules::{Draft, Facts, GameForm, Resolve, Rule, Tempo, Verdict};
use crate::units::{Money, Ratio, Ticks};
use crate::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// How often a claim can be challenged.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Answers {
    /// Once, with a bond equal to the claim's; the step that a block leads to settles the dispute
    /// (UMA's optimistic oracle).
    #[default]
    Once,
    /// Repeatedly, each time with twice the previous bond; the answer that is not outbid in time
    /// wins (Reality.eth).
    Doubling,
}

/// The proposer posts a bond, or the request lapses. It passes unless a member who has read it and
/// opposes it posts a counter-bond. Each day, the willing challenger with the most money responds.
/// Bonds are paid out when the step ends or, after an escalation, when the request is finally
/// decided.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Dispute")]
pub struct Dispute<T = Ticks> {
    /// Who may challenge, paying from their own `purse`: a body, or `own_cell`.
    pub body: String,
    /// Bond that the proposer posts, in currency units, above 0.
    pub bond: Money,
    /// Time for which an answer must remain unchallenged, above 0.
    pub window: T,
    /// How often a claim can be challenged. Default: `once`.
    #[serde(default)]
    pub answers: Answers,
    /// Share of a bond that is kept as a fee, 0 to 1: of one bond in a dispute, and with `doubling`
    /// of every bond but the last. Default: 0.
    #[serde(default = "zero_percent")]
    pub fee: Ratio,
    /// Answers that the fullest purse can pay for: a bound on how long it takes.
    #[serde(skip)]
    pub most_answers: u32,
}

impl Resolve for Dispute {
    type Written = Dispute<Length>;

    fn body(written: &Dispute<Length>) -> Option<&str> {
        Some(&written.body)
    }

    fn resolve(written: &Dispute<Length>, draft: &mut dyn Draft) -> Dispute {
        let Dispute { body, bond, window, answers, fee, most_answers: _ } = written.clone();
        draft.above_zero("window", window);
        if bond == Money(0) {
            draft.refuse("bond", "expected an amount above 0, found 0", "");
        }
        draft.check_purses("bond", bond);
        let most_answers = draft.fullest_purse().0.checked_div(bond.0).map_or(0, u64::bit_width);
        Dispute { body, bond, window: draft.ticks("window", window), answers, fee, most_answers }
    }
}

/// The state of a proposer's bonded claim, and of the answers to it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Claim {
    /// Whether the proposer failed to post the bond, so that there is no claim.
    pub is_missing: bool,
    /// The number of answers so far, which are in turn against the claim and for it.
    pub answers: u32,
    /// When the window for the latest answer began, from the stage's opening.
    pub since: Ticks,
}

impl Claim {
    /// Returns whether the latest answer is against the claim.
    pub fn is_answered(&self) -> bool {
        self.answers % 2 == 1
    }
}

impl Dispute {
    /// Returns the bond that the next answer needs; `None` if no further answer is possible.
    ///
    /// * `last`: the last bond; `answers`: answers so far.
    pub fn next_bond(&self, last: Money, answers: u32) -> Option<Money> {
        match self.answers {
            Answers::Once => (answers == 0).then_some(self.bond),
            Answers::Doubling => last.0.checked_mul(2).map(Money),
        }
    }

    /// Pays out bonds once it is known whether the claim is right; what is not paid is kept.
    ///
    /// * `history`: the claim, then the answers in turns; 1 for it and 0 against.
    ///
    /// # Source
    /// Once: UMA's optimistic oracle, UMAprotocol/protocol @05a473ef, `OptimisticOracleV3.sol`,
    /// which keeps half a bond by default. Doubling: Reality.eth without a bounty, see [`bonds`].
    /// There a fee is one part in so many, here it is a share; both are rounded down.
    pub fn settle(&self, history: &[Answer], is_right: bool, mut pay: impl FnMut(u32, u128)) {
        match (self.answers, history) {
            (Answers::Once, [claim]) => pay(claim.who, claim.bond),
            (Answers::Once, _) => {
                let answer = u32::from(is_right);
                let fee = history.first().map_or(0, |claim| self.fee.floor_of_tokens(claim.bond));
                let all: u128 = history.iter().map(|entry| entry.bond).sum();
                if let Some(winner) = history.iter().find(|entry| entry.answer == answer) {
                    pay(winner.who, all.saturating_sub(fee));
                }
            }
            (Answers::Doubling, _) => {
                bonds::pay_out(
                    history,
                    u32::from(is_right),
                    0,
                    |bond| self.fee.floor_of_tokens(bond),
                    pay,
                );
            }
        }
    }
}

impl Rule for Dispute {
    /// Returns `false`, because a claim that nobody challenges passes without any electorate.
    fn is_locked(
        &self,
        _electorate: crate::rules::Side,
        _groups: &[crate::rules::GroupFacts],
    ) -> bool {
        false
    }

    /// Open while an answer may still be outbid. Then the claim passes or blocks as the last answer
    /// says; a single answer blocks at once. Without its bond nothing is claimed, and it lapses.
    /// Ballots alone move nothing.
    fn verdict(&self, facts: &Facts) -> Verdict {
        let claim = facts.setting.claim;
        if claim.is_missing {
            Verdict::Lapse
        } else if claim.is_answered() && self.answers == Answers::Once {
            Verdict::Block
        } else if facts.elapsed < claim.since + self.window {
            Verdict::Open
        } else if claim.is_answered() {
            Verdict::Block
        } else {
            Verdict::Pass
        }
    }

    fn clock_key(&self) -> &'static str {
        "window"
    }

    fn clock(&self) -> Option<Ticks> {
        Some(self.window)
    }

    fn longest_clock(&self) -> Option<Ticks> {
        let turns = match self.answers {
            Answers::Once => 1,
            Answers::Doubling => self.most_answers.saturating_add(1),
        };
        Some(Ticks(self.window.0.saturating_mul(turns)))
    }

    fn tempo(&self, _at_meeting: bool) -> Tempo {
        let window = Some(self.window);
        let is_once = self.answers == Answers::Once;
        let soonest = [window, if is_once { Tempo::AT_ONCE } else { window }, Tempo::AT_ONCE];
        let unless = (!is_once).then_some("the stakes outgrow what anybody has today");
        Tempo { unless, ..Tempo::of(soonest, self.longest_clock()) }
    }

    fn play(&self) -> Result<GameForm, &'static str> {
        Err("whoever has the most money left has the last word")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::Setting;
    use crate::rules::fixture::{quiet, seats};
    use Verdict::{Block, Lapse, Open, Pass};
    use std::collections::BTreeMap;

    fn rule(answers: Answers, fee: (u64, u64)) -> Dispute {
        let fee = Ratio { num: fee.0, den: fee.1 };
        Dispute {
            body: String::new(),
            bond: Money(100),
            window: Ticks(3),
            answers,
            fee,
            most_answers: 5,
        }
    }

    #[test]
    fn what_nobody_outbids_in_time_stands() {
        for (answers, given, since, elapsed, verdict) in [
            (Answers::Once, 0, 0, 2, Open),
            (Answers::Once, 0, 0, 3, Pass),
            (Answers::Once, 1, 1, 1, Block),
            (Answers::Doubling, 1, 1, 3, Open),
            (Answers::Doubling, 1, 1, 4, Block),
            (Answers::Doubling, 2, 3, 5, Open),
            (Answers::Doubling, 2, 3, 6, Pass),
        ] {
            let claim = Claim { is_missing: false, answers: given, since: Ticks(since) };
            let setting = Setting { claim, ..Setting::default() };
            let facts = Facts { elapsed: Ticks(elapsed), setting, ..quiet(seats(3)) };
            assert_eq!(
                rule(answers, (0, 1)).verdict(&facts),
                verdict,
                "{answers:?}: {given} at {since}, now {elapsed}"
            );
        }

        let setting =
            Setting { claim: Claim { is_missing: true, ..Claim::default() }, ..Setting::default() };
        assert_eq!(
            rule(Answers::Once, (0, 1)).verdict(&Facts { setting, ..quiet(seats(3)) }),
            Lapse
        );
    }

    #[test]
    fn bonds_go_to_those_who_were_right_less_the_fee() {
        let history = [(0, 1, 100), (1, 0, 200), (2, 1, 400)].map(|(who, answer, bond)| Answer {
            who,
            answer,
            bond,
        });
        let alike = [history[0], history[1]].map(|answer| Answer { bond: 101, ..answer });
        for (answers, fee, history, is_right, expected) in [
            (Answers::Once, (1, 2), &alike[..1], true, vec![(0, 101)]),
            (Answers::Once, (1, 2), &alike, true, vec![(0, 152)]),
            (Answers::Once, (1, 2), &alike, false, vec![(1, 152)]),
            (Answers::Doubling, (1, 40), &history, true, vec![(0, 198), (2, 495)]),
            (Answers::Doubling, (1, 40), &history, false, vec![(1, 693)]),
        ] {
            let mut paid = BTreeMap::new();
            rule(answers, fee)
                .settle(history, is_right, |who, amount| *paid.entry(who).or_insert(0) += amount);
            assert_eq!(paid, expected.into_iter().collect(), "{answers:?} {history:?} {is_right}");
        }
    }

    #[test]
    fn only_doubling_goes_on() {
        for (answers, given, next) in [
            (Answers::Once, 0, Some(100)),
            (Answers::Once, 1, None),
            (Answers::Doubling, 1, Some(400)),
        ] {
            assert_eq!(
                rule(answers, (0, 1)).next_bond(Money(200), given),
                next.map(Money),
                "{answers:?}"
            );
        }
    }
}
