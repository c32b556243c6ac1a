//! Exit rights: who may leave when, and what leavers are paid.
//!
//! ```text
//!   member --notice (after lock-up, inside a window)--> leaving --notice runs out--> gone, paid
//!      ^                                                   |
//!      +------------- takes it back, if retractable -------+
//! ```
//!
//! What is committed to work stays; only free money can be claimed. Money is floored to its unit,
//! the dust stays behind.

use super::resolve::{twenty_percent, zero_percent};
use crate::text::{Prose, exact_part};
use crate::units::{Money, Ratio, Tick, Ticks};
use crate::written::{Length, Threshold};
use num_bigint::BigUint;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What a departing member may withdraw.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Takes {
    /// The member's own contribution, minus the spending charged to it.
    OwnUncommitted,
    /// The member's proportional share of the uncommitted pool.
    ProRata,
    /// Everything the member has paid in, as long as uncommitted money lasts.
    Deposit,
    /// Nothing.
    Nothing,
}

/// Order in which members who leave on the same day are paid.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum PaidOut {
    /// Together: if the day's claims exceed the uncommitted pool, every claim is cut in proportion.
    #[default]
    Batch,
    /// Each in full while money lasts, in order of notice.
    FirstCome,
}

/// How spending is charged to the members' contributions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Charging {
    /// To all members, in proportion to their remaining contributions.
    #[default]
    ProRata,
    /// To the oldest contributions first.
    OldestFirst,
    /// To members who earmarked their money for the team, then to the others in file order.
    Earmarked,
    /// To the largest contributor first.
    LeadFirst,
}

/// When notice can be given.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Window")]
pub struct Window<T = Ticks> {
    /// Time between the openings of two windows, above 0; the first opens at the start.
    pub every: T,
    /// How long a window stays open, above 0 and below `every`.
    pub lasts: T,
}

/// Notice of leaving.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields, default, bound(deserialize = "T: Deserialize<'de> + From<Length>"))]
#[schemars(rename = "Notice", bound = "T: JsonSchema + Serialize + From<Length>")]
pub struct Notice<T = Ticks> {
    /// Time between notice and leaving. Default: 30 days, assumed.
    pub length: T,
    /// Whether notice can be withdrawn before it expires. Default: true, assumed.
    pub retractable: bool,
}

impl<T: From<Length>> Default for Notice<T> {
    fn default() -> Notice<T> {
        Notice { length: Length::days(30).into(), retractable: true }
    }
}

/// A fork (Nouns): notices are held, and can be withdrawn, until they represent enough money;
/// others may then join for a limited time, and all leave together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields, bound(deserialize = "T: Deserialize<'de> + From<Length>"))]
#[schemars(rename = "ForkRight", bound = "T: JsonSchema + Serialize + From<Length>")]
pub struct ForkRight<T = Ticks> {
    /// Share of the money paid in that the notices must exceed to start a fork, 0 to 1, in steps of
    /// 0.0001. Default: 20%.
    #[serde(default = "twenty_percent")]
    #[serde(deserialize_with = "Threshold::read_exceeded")]
    #[schemars(with = "Threshold")]
    pub above: Ratio,
    /// Time during which others may join the fork, from the evening on which the threshold is
    /// exceeded, above 0. Default: 7 days.
    #[serde(default = "seven_days::<T>")]
    pub window: T,
}

/// The right to leave and withdraw money. It determines what a departing member takes, and
/// therefore how far others defer to that member (`deference`) and who loses by waiting. When a
/// member wants to leave is set by the group's `exit_threshold`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields, bound(deserialize = "T: Deserialize<'de> + From<Length>"))]
#[schemars(rename = "Exit", bound = "T: JsonSchema + Serialize + From<Length>")]
pub struct Exit<T = Ticks> {
    /// What a departing member may withdraw.
    pub takes: Takes,
    /// How spending is charged to the members' contributions. Default: `pro_rata`; then a member's
    /// own uncommitted money is its share of the pool.
    #[serde(default)]
    pub charged: Charging,
    /// Order in which members who leave on the same day are paid. Default: `batch`, assumed.
    #[serde(default)]
    pub paid: PaidOut,
    /// How far ahead a member must give notice of leaving, and whether notice can be withdrawn.
    /// Default: 30 days, retractable; assumed.
    #[serde(default)]
    pub notice: Notice<T>,
    /// Time from the start during which nobody may give notice. Default: 0 days.
    #[serde(default = "zero_days::<T>")]
    pub lock_up: T,
    /// Share of a departing member's claim that is forfeited, 0 to 1. Default: 0.
    #[serde(default = "zero_percent")]
    pub penalty: Ratio,
    /// When notice can be given. Absent: on any day.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub window: Option<Window<T>>,
    /// Whether a member who voted for a request that is still undecided is barred from giving
    /// notice (Moloch). Default: false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub bound_by_yes: bool,
    /// Members leave together in a fork instead of after individual notice. Absent: everybody
    /// leaves alone.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fork: Option<ForkRight<T>>,
    /// Whether a funder owes its `tranches` until it has left, and so during its notice too.
    /// Otherwise it stops paying once it gives notice or is dissatisfied. Default: false.
    #[serde(default)]
    pub tranches_stay_due: bool,
}

fn seven_days<T: From<Length>>() -> T {
    Length::days(7).into()
}
fn zero_days<T: From<Length>>() -> T {
    Length::days(0).into()
}

impl Exit {
    /// Returns the default exit right: anybody may resign with this notice, and gets no refund.
    pub const fn resigning(notice: Ticks) -> Exit {
        Exit {
            takes: Takes::Nothing,
            charged: Charging::ProRata,
            paid: PaidOut::Batch,
            notice: Notice { length: notice, retractable: true },
            lock_up: Ticks(0),
            penalty: Ratio { num: 0, den: 1 },
            window: None,
            bound_by_yes: false,
            fork: None,
            tranches_stay_due: false,
        }
    }

    /// Returns whether notice can be given now. It can in the tick at which the lock-up ends, but
    /// not in the tick at which a window closes.
    pub fn takes_notice(&self, now: Tick) -> bool {
        let inside =
            self.window.is_none_or(|window| now.0 % window.every.0.max(1) < window.lasts.0);
        now.0 >= self.lock_up.0 && inside
    }

    /// Returns a claim less the exit penalty, which is rounded up.
    pub fn after_penalty(&self, claim: Money) -> Money {
        Money(claim.0 - self.penalty.ceil_of(claim.0).min(claim.0))
    }

    /// Describes in full sentences when members may leave; `time` formats a length.
    pub fn notice_provisions(&self, time: &dyn Fn(Ticks) -> String) -> Prose {
        let not = if self.notice.retractable { "" } else { " not" };
        let default = if self.notice.retractable { " (the default)" } else { "" };
        let notice = match (self.fork, self.notice.length) {
            (Some(ForkRight { above, window }), _) => Prose::of(
                "members leave only by a joint departure",
            )
            .and(format!(
                "a joint departure begins once members who paid in more than {} of the money have given notice",
                exact_part(above)
            ))
            .and(format!("until then a notice may{not} be taken back"))
            .and(format!("others have {} to join, and then all of them leave", time(window)))
            .and("no new request is taken in that time"),
            (None, Ticks(0)) => Prose::of("a member may leave on the day of giving notice"),
            (None, length) => {
                Prose::of(format!("a member may leave {} after giving notice", time(length)))
                    .and(format!("a notice may{not} be taken back{default}"))
            }
        };

        let window = |Window { every, lasts }| {
            format!("notice can be given only for {} once every {}", time(lasts), time(every))
        };
        notice
            .and_if(
                self.lock_up.0 > 0,
                format!("nobody may give notice for {} from the start", time(self.lock_up)),
            )
            .and_any(self.window.map(window))
            .and_if(
                self.bound_by_yes,
                "whoever has voted for a request may not give notice until it is decided",
            )
            .and_if(self.tranches_stay_due, "a funder keeps paying its pledge until it has left")
    }

    /// Describes in full sentences the refund that leavers get.
    pub fn payment_provisions(&self) -> Prose {
        let charged = match self.charged {
            Charging::ProRata => "to all contributions in proportion",
            Charging::OldestFirst => "to the oldest money first",
            Charging::Earmarked => {
                "first to money earmarked for the team, then to the members in the order of their list"
            }
            Charging::LeadFirst => "to the largest contributor first",
        };

        let takes = match self.takes {
            Takes::Nothing => return Prose::of("members who leave get no refund"),
            Takes::OwnUncommitted => {
                Prose::of("those who leave take along what is left of their own contribution")
                    .and(format!("what is spent or committed is charged {charged}"))
            }
            Takes::ProRata => {
                Prose::of("those who leave take along their share of the uncommitted money")
            }
            Takes::Deposit => Prose::of("those who leave take along all that they have paid in"),
        };

        let paid = match self.paid {
            PaidOut::Batch => {
                "if the uncommitted money falls short, the payments to all who leave on the same day are reduced in proportion"
            }
            PaidOut::FirstCome => {
                "they are paid in the order of their notices, as long as the uncommitted money lasts"
            }
        };

        takes
            .and_if(
                self.penalty.num > 0,
                format!("they forfeit {} of that claim", exact_part(self.penalty)),
            )
            .and(paid)
    }
}

/// Reduces the claims of members who leave together to what the `free` money can pay, in proportion
/// or in order.
///
/// * `claims`: after penalties; replaced by the payments, whose sum is at most `free`.
pub fn settle(paid: PaidOut, free: Money, claims: &mut [Money]) {
    let total: Money = claims.iter().copied().sum();
    match paid {
        PaidOut::Batch if total > free => {
            for claim in claims {
                *claim = portion(free, u128::from(claim.0), u128::from(total.0));
            }
        }
        PaidOut::Batch => {}
        PaidOut::FirstCome => {
            let mut left = free;
            for claim in claims {
                *claim = (*claim).min(left);
                left -= *claim;
            }
        }
    }
}

/// `whole * part / of`, floored; nothing if `of` is zero.
pub fn portion(whole: Money, part: u128, of: u128) -> Money {
    if of == 0 {
        return Money(0);
    }
    // Whoever keeps units sees to it that the product fits.
    Money(u64::try_from(u128::from(whole.0) * part / of).unwrap_or(u64::MAX))
}

/// Returns `whole * part / of`, rounded down, for amounts of tokens that may exceed 64 bits; 0 if
/// `of` is zero. `part` must not exceed `of`.
///
/// # Source
/// MolochVentures/moloch @4e786db8, `Moloch.sol` `fairShare`; HausDAO/Baal @ee3d5ab9, `_ragequit`.
pub fn part_of(whole: u128, part: u128, of: u128) -> u128 {
    if of == 0 { 0 } else { u128::try_from(BigUint::from(whole) * part / of).unwrap_or(u128::MAX) }
}

/// Returns the share of its refund that a leaver loses because claims of `ahead` come first, 0
/// to 1. Returns `None` if there is nothing to lose.
pub fn loss_from_waiting(paid: PaidOut, free: Money, ahead: Money, own: Money) -> Option<Ratio> {
    let payment = |first: Money| {
        let mut claims = [first, own];
        settle(paid, free, &mut claims);
        claims[1].0
    };
    let now = payment(Money(0));
    Ratio::new(now - payment(ahead), now)
}

#[cfg(test)]
mod tests {
    use super::*;

    const OPEN: Exit = Exit { takes: Takes::ProRata, ..Exit::resigning(Ticks(30)) };

    #[test]
    fn notice_waits_for_the_lock_up_and_the_window() {
        let window = Some(Window { every: Ticks(90), lasts: Ticks(14) });
        for (exit, day, may) in [
            (OPEN, 0, true),
            (Exit { lock_up: Ticks(10), ..OPEN }, 9, false),
            (Exit { lock_up: Ticks(10), ..OPEN }, 10, true),
            (Exit { window, ..OPEN }, 13, true),
            (Exit { window, ..OPEN }, 14, false),
            (Exit { window, ..OPEN }, 90, true),
            (Exit { window, lock_up: Ticks(91), ..OPEN }, 90, false),
        ] {
            assert_eq!(exit.takes_notice(Tick(day)), may, "{exit:?} on day {day}");
        }
    }

    #[test]
    fn a_penalty_is_rounded_in_favour_of_those_who_stay() {
        let exit = Exit { penalty: Ratio { num: 1, den: 10 }, ..OPEN };
        for (claim, paid) in [(0, 0), (1, 0), (10, 9), (11, 9), (100, 90)] {
            assert_eq!(exit.after_penalty(Money(claim)), Money(paid));
        }
    }

    fn paid(rule: PaidOut, free: u64, claims: &[u64]) -> Vec<u64> {
        let mut claims: Vec<Money> = claims.iter().copied().map(Money).collect();
        settle(rule, Money(free), &mut claims);
        claims.into_iter().map(|money| money.0).collect()
    }

    #[test]
    fn a_shortage_hits_the_last_or_all_alike() {
        assert_eq!(paid(PaidOut::FirstCome, 100, &[60, 60, 60]), [60, 40, 0]);
        assert_eq!(paid(PaidOut::Batch, 100, &[60, 60, 60]), [33, 33, 33]);
        assert_eq!(paid(PaidOut::Batch, 200, &[60, 60, 60]), [60, 60, 60]);
        assert_eq!(paid(PaidOut::FirstCome, 0, &[1]), [0]);
        assert_eq!(paid(PaidOut::Batch, 0, &[]), [0_u64; 0]);
    }

    #[test]
    fn waiting_costs_something_only_where_money_can_run_out() {
        let loss =
            |rule, free, ahead, own| loss_from_waiting(rule, Money(free), Money(ahead), Money(own));
        assert_eq!(loss(PaidOut::FirstCome, 100, 80, 40), Some(Ratio::HALF));
        assert_eq!(loss(PaidOut::FirstCome, 100, 60, 40), Some(Ratio { num: 0, den: 1 }));
        assert_eq!(loss(PaidOut::FirstCome, 100, 200, 40), Some(Ratio { num: 1, den: 1 }));
        assert_eq!(loss(PaidOut::FirstCome, 0, 0, 40), None);
    }

    #[test]
    fn portions_are_floored() {
        assert_eq!(portion(Money(100), 1, 3), Money(33));
        assert_eq!(portion(Money(100), 1, 0), Money(0));
        assert_eq!(portion(Money(u64::MAX), 1 << 40, 1 << 40), Money(u64::MAX));
    }
}
