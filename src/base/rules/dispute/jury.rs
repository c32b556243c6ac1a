//! A jury drawn by lot, and appeals before ever larger ones.
//!
//! ```text
//!   n jurors --ruling--> nobody appeals: the ruling is final
//!                  \--the loser pays 2 n + 1 fees--> 2 n + 1 jurors --ruling--> ...
//! ```
//!
//! The number of appeals is limited.

use crate::rules::{Draft, Facts, Resolve, Rule, Tempo, Verdict};
use crate::units::{Money, Ticks};
use crate::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A jury drawn at random from a body. The losing side may pay for an appeal to a jury of twice the
/// size plus one. The appellant is the proposer, or the richest of the jurors who voted no and the
/// members who staked money against the request. The last round settles all rounds: jurors who
/// disagreed with it or did not vote lose their stake to those who agreed.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Jury")]
pub struct Jury<T: Default = Ticks> {
    /// Where jurors are drawn from: a body, or `own_cell`.
    pub body: String,
    /// How long a round takes at most, above 0.
    pub period: T,
    /// Jurors of the first round, from 1. Default: 3.
    #[serde(default = "default_juror_count")]
    pub jurors: u32,
    /// Maximum number of appeals, from 0. Default: 0.
    #[serde(default)]
    pub appeals: u8,
    /// Time from a ruling to the start of the appeal round. Default: none.
    #[serde(default)]
    pub appeal_takes: T,
    /// Fee of each juror, in currency units, from the purse of the proposer and of those who
    /// appeal. Default: 0.
    #[serde(default)]
    pub fee: Money,
    /// Stake of each juror per round, in currency units, limited by the juror's `purse`.
    /// Default: 0.
    #[serde(default)]
    pub stake: Money,
}

fn default_juror_count() -> u32 {
    3
}

impl Resolve for Jury {
    type Written = Jury<Length>;

    fn body(written: &Jury<Length>) -> Option<&str> {
        Some(&written.body)
    }

    fn resolve(written: &Jury<Length>, draft: &mut dyn Draft) -> Jury {
        let Jury { body, period, jurors, appeals, appeal_takes, fee, stake } = written.clone();
        draft.above_zero("period", period);
        draft.at_least_one("jurors", "juror", jurors);
        if draft.is_drawn(&body) {
            let hint = "name the body without `drawn`: the jury is drawn from it";
            draft.refuse("body", "a panel is drawn from this body already", hint);
        }
        let period = draft.ticks("period", period);
        let appeal_takes = draft.ticks("appeal_takes", appeal_takes);
        let jury = Jury { body, period, jurors, appeals, appeal_takes, fee, stake };
        if appeals > 0 {
            draft.check_purses("appeals", jury.fees_of(1));
        }
        jury
    }
}

impl Jury {
    /// Returns the number of jurors after `round` appeals. Each appeal turns `n` jurors into `2 n +
    /// 1`.
    ///
    /// # Source
    /// kleros/kleros @03b6c1ed, `contracts/kleros/KlerosLiquid.sol`: `appealCost`.
    pub fn jurors_in(&self, round: u8) -> u32 {
        (0..round).fold(self.jurors, |jurors, _| jurors.saturating_mul(2).saturating_add(1))
    }

    /// Returns the total fees of a round's jurors, saturating on overflow.
    pub fn fees_of(&self, round: u8) -> Money {
        Money(self.fee.0.saturating_mul(u64::from(self.jurors_in(round))))
    }
}

/// Returns the reward of each juror who voted with the ruling: its part of the lost stakes, and its
/// part of the fees, both rounded down.
///
/// * `lost`: the stakes of the other jurors.
/// * `n`: the number of jurors who voted with the ruling, and of all jurors.
/// * `is_tied`: whether the case ended without a ruling.
///
/// # Source
/// As [`Jury::jurors_in`]: `execute` and `computeTokenAndETHRewards`.
pub fn rewards(lost: u128, fees: u128, n: (u64, u64), is_tied: bool) -> (u128, u128) {
    let n_right = u128::from(n.0);
    let n_jurors = u128::from(n.1);
    if is_tied {
        (0, fees.checked_div(n_jurors).unwrap_or(0))
    } else {
        (lost.checked_div(n_right).unwrap_or(0), fees.checked_div(n_right).unwrap_or(0))
    }
}

impl Rule for Jury {
    /// Open until all jurors have spoken or the period is over. A tie lapses, as does a round in
    /// which nobody speaks.
    fn verdict(&self, facts: &Facts) -> Verdict {
        let yes = facts.count.yes.seats;
        let no = facts.count.no.seats;
        let over = facts.elapsed >= self.period
            || facts.tabled
            || facts.count.cast().seats >= facts.electorate.seats;
        match yes.cmp(&no) {
            _ if !over => Verdict::Open,
            std::cmp::Ordering::Greater => Verdict::Pass,
            std::cmp::Ordering::Less => Verdict::Block,
            std::cmp::Ordering::Equal => Verdict::Lapse,
        }
    }

    fn clock(&self) -> Option<Ticks> {
        Some(self.period)
    }

    fn longest_clock(&self) -> Option<Ticks> {
        let rounds = u32::from(self.appeals) + 1;
        let appeals = u32::from(self.appeals);
        Some(Ticks(
            self.period
                .0
                .saturating_mul(rounds)
                .saturating_add(self.appeal_takes.0.saturating_mul(appeals)),
        ))
    }

    fn draws(&self, round: u8) -> Option<u32> {
        Some(self.jurors_in(round))
    }

    fn tempo(&self, at_meeting: bool) -> Tempo {
        Tempo {
            appeals: (self.appeals, self.appeal_takes),
            ..Tempo::of_members(at_meeting, Some(self.period))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::fixture::{ballots, quiet, seats};
    use Verdict::{Block, Lapse, Open, Pass};

    const JURY: Jury = Jury {
        body: String::new(),
        jurors: 3,
        period: Ticks(5),
        appeals: 3,
        appeal_takes: Ticks(2),
        fee: Money(10),
        stake: Money(100),
    };

    #[test]
    fn most_of_those_who_speak_in_time_decide() {
        for (yes, no, abstain, elapsed, verdict) in [
            (2, 0, 0, 4, Open),
            (2, 0, 0, 5, Pass),
            (2, 1, 0, 1, Pass),
            (1, 2, 0, 1, Block),
            (1, 1, 1, 1, Lapse),
            (0, 1, 0, 5, Block),
            (0, 0, 0, 5, Lapse),
        ] {
            let facts = Facts {
                elapsed: Ticks(elapsed),
                count: ballots(yes, no, abstain),
                ..quiet(seats(3))
            };
            assert_eq!(
                JURY.verdict(&facts),
                verdict,
                "{yes} to {no}, {abstain} without a side, at {elapsed}"
            );
        }
    }

    #[test]
    fn each_appeal_is_heard_by_twice_as_many_jurors_and_one() {
        assert_eq!(
            [0, 1, 2, 3].map(|round| (JURY.jurors_in(round), JURY.fees_of(round).0)),
            [(3, 30), (7, 70), (15, 150), (31, 310)]
        );
        assert_eq!(JURY.longest_clock(), Some(Ticks(26)));
    }
}
