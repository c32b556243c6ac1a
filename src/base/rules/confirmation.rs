//! A confirmation period, with thresholds that fall over time (Polkadot's OpenGov).
//!
//! A vote passes once it has met its quorum and majority for `confirm` without a break. If it meets
//! them when its period ends, it stays open until it is confirmed or fails.
//!
//! ```text
//!   threshold \\__
//!                \\_____ tally
//!             ------x==confirm==| passes
//! ```
//!
//! # Source
//! paritytech/substrate @011d5b34, `frame/referenda/src/lib.rs`, and that pallet's linear and
//! reciprocal curves. Its approval is `majority = { at_least = .. }` here, and its support
//! `quorum = { for_and_abstain = .. }`. Conviction multipliers and deposits are not modelled.

use super::deadline::{Early, Late};
use super::quorum::least;
use super::{Draft, Facts, Memory, Verdict, Vote};
use crate::text::{Prose, exact_part};
use crate::units::{Ratio, Ticks};
use crate::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A threshold on its way down is counted in billionths, as in the source.
const BILLION: u64 = 1_000_000_000;

/// Thresholds that start higher, and fall to the vote's `majority` and `quorum` by the end of its
/// period.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Falling")]
pub struct Falling<T = Ticks> {
    /// How the majority falls (OpenGov's approval). Absent: it is constant.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub majority: Option<Decline<T>>,
    /// How the quorum falls (OpenGov's support); the quorum must be a share. Absent: it is
    /// constant.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quorum: Option<Decline<T>>,
}

/// The curve of a falling threshold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Decline")]
pub struct Decline<T = Ticks> {
    /// The share when the vote opens, above the final share.
    pub from: Ratio,
    /// Time until it reaches the final share, above 0 and at most the period. Absent: the period.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub over: Option<T>,
    /// A point that the curve passes through, which makes it a hyperbola (OpenGov's reciprocal
    /// curve). Absent: a straight line.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub through: Option<Waypoint<T>>,
}

/// A point of a curve.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Waypoint")]
pub struct Waypoint<T = Ticks> {
    /// Time since the vote opened, above 0 and before the curve ends.
    pub after: T,
    /// The share at that time, between the first and the final share.
    pub share: Ratio,
}

impl Decline {
    /// Returns the threshold `elapsed` after the opening, rounded up, on the way to `last`. It is
    /// strict if `last` is.
    fn threshold_at(&self, elapsed: Ticks, last: Ratio, period: Ticks) -> Ratio {
        let now = u128::from(elapsed.0);
        let end = u128::from(self.over.unwrap_or(period).0);
        if now >= end {
            return last;
        }
        let billionths = |share: Ratio| u128::from(share.floor_of(BILLION));
        let top = billionths(self.from);
        let bottom = billionths(last);

        // The hyperbola through three points: `left / (left + gone)` of the fall is still to come.
        let (left, gone) = self.through.map_or((end - now, now), |Waypoint { after, share }| {
            let then = u128::from(after.0);
            let level = billionths(share).clamp(bottom, top.max(bottom));
            (
                (level - bottom) * then * (end - now),
                top.saturating_sub(level) * now * end.saturating_sub(then),
            )
        });

        let num = bottom + (top.saturating_sub(bottom) * left).div_ceil((left + gone).max(1));
        let share = Ratio::new(u64::try_from(num).unwrap_or(BILLION), BILLION).unwrap_or(last);
        last.strictly_above().and(share.strict()).unwrap_or(share)
    }

    fn describe(&self, what: &str, period: Ticks, time: &dyn Fn(Ticks) -> String) -> String {
        let from = exact_part(self.from);
        let over = time(self.over.unwrap_or(period));
        let way = self.through.map_or_else(
            || "evenly".to_owned(),
            |point| {
                format!(
                    "along a hyperbola that passes {} after {}",
                    exact_part(point.share),
                    time(point.after)
                )
            },
        );
        format!("the {what} starts at {from} and falls to that level over {over}, {way}")
    }
}

impl Decline<Length> {
    fn resolve_to_ticks(
        self,
        key: &str,
        last: Ratio,
        period: Length,
        draft: &mut dyn Draft,
    ) -> Decline {
        let Decline { from, over, through } = self;
        let key = |part: &str| format!("falling.{key}.{part}");
        let end = over.unwrap_or(period);

        if from.value() <= last.value() {
            draft.refuse(
                &key("from"),
                &format!("expected a share above the final {last}, found {from}"),
                "",
            );
        }
        if end.0 == 0 || end.0 > period.0 {
            draft.refuse(
                &key("over"),
                &format!("expected a time above 0 and at most the period of {period}, found {end}"),
                "",
            );
        }

        let through = through.map(|Waypoint { after, share }| {
            if after.0 == 0 || after.0 >= end.0 {
                draft.refuse(
                    &key("through.after"),
                    &format!("expected a time between 0 and {end}, found {after}"),
                    "",
                );
            }
            if share.value() <= last.value() || share.value() >= from.value() {
                draft.refuse(
                    &key("through.share"),
                    &format!("expected a share between {last} and {from}, found {share}"),
                    "",
                );
            }
            Waypoint { after: draft.ticks(&key("through.after"), after), share }
        });

        Decline { from, over: over.map(|over| draft.ticks(&key("over"), over)), through }
    }
}

/// Checks the `confirm` and `falling` of a vote, and returns them in ticks.
pub(super) fn resolve_confirmation(
    vote: &Vote<Length>,
    draft: &mut dyn Draft,
) -> (Option<Ticks>, Option<Falling>) {
    let (Some(confirm), Some(period)) = (vote.confirm, vote.period) else {
        if vote.confirm.is_some() {
            draft.refuse(
                "confirm",
                "only a vote with a `period` can be confirmed",
                "add a `period`, or remove `confirm`",
            );
        } else if vote.falling.is_some() {
            let hint = "add `confirm = \"1 day\"`, or `\"0 days\"` to pass as soon as they are met";
            draft.refuse("falling", "falling thresholds need a confirmation period", hint);
        }
        return (None, None);
    };

    if vote.early != Early::Never || vote.late != Late::Never {
        draft.refuse(
            "confirm",
            "a confirmation period already decides when the vote ends",
            "remove `early` and `late`",
        );
    }

    let falling = vote.falling.map(|Falling { majority, quorum }| {
        if quorum.is_some() && vote.quorum.share().is_none() {
            let hint = "set its final level, for example `quorum = { for_and_abstain = \"0%\" }`";
            draft.refuse("falling.quorum", "only a quorum that is a share can fall", hint);
        }
        if majority.is_some() && matches!(vote.majority, super::majority::Majority::Margin(_)) {
            let hint = "set its final level, for example `majority = { at_least = \"50%\" }`";
            draft.refuse("falling.majority", "only a majority that is a share can fall", hint);
        }

        let majority = majority
            .map(|curve| curve.resolve_to_ticks("majority", vote.majority.share(), period, draft));
        let quorum = quorum
            .zip(vote.quorum.share())
            .map(|(curve, last)| curve.resolve_to_ticks("quorum", last, period, draft));
        Falling { majority, quorum }
    });

    (Some(draft.ticks("confirm", confirm)), falling)
}

/// A vote with a confirmation period.
#[derive(Clone, Copy)]
pub struct Confirmation<'v> {
    vote: &'v Vote,
    /// The time within which confirmation must begin.
    pub period: Ticks,
    /// How long the proposal must keep passing.
    pub length: Ticks,
}

impl<'v> Confirmation<'v> {
    /// Returns the vote's confirmation; `None` if it passes without one.
    pub fn of(vote: &'v Vote) -> Option<Confirmation<'v>> {
        Some(Confirmation { vote, length: vote.confirm?, period: vote.period? })
    }

    /// Returns the verdict on the tally under the thresholds that hold `elapsed` after the opening.
    fn result_at(self, elapsed: Ticks, facts: &Facts) -> Verdict {
        let Vote { quorum, majority, falling, .. } = *self.vote;
        let curves = falling.unwrap_or(Falling { majority: None, quorum: None });
        let lowered_quorum = |(curve, last): (Decline, Ratio)| {
            quorum.with_share(curve.threshold_at(elapsed, last, self.period))
        };
        let lowered_majority = |curve: Decline| {
            majority.with_share(curve.threshold_at(elapsed, majority.share(), self.period))
        };
        let quorum = curves.quorum.zip(quorum.share()).map_or(quorum, lowered_quorum);
        self.vote.verdict_with_thresholds(
            quorum,
            curves.majority.map_or(majority, lowered_majority),
            facts,
        )
    }

    /// Notes in `since` when the confirmation began or, if no ballot changes, will begin. Ballots
    /// count from the start of the next tick.
    pub(crate) fn remember(self, facts: &Facts) -> Memory {
        let next = u64::from(facts.elapsed.0) + 1;
        let last = u64::from(self.period.0);
        let ticks = |time: u64| Ticks(u32::try_from(time).unwrap_or(u32::MAX));
        let passes =
            |time: u64| time >= next && self.result_at(ticks(time), facts) == Verdict::Pass;
        let running = facts.memory.since.filter(|since| u64::from(since.0) <= next && passes(next));
        let coming = || passes(last).then(|| ticks(least(last, passes)));
        Memory { since: running.or_else(coming), ..facts.memory }
    }

    /// Returns when the vote ends if no ballot changes.
    pub(crate) fn ends(self, memory: Memory) -> Ticks {
        memory.since.map_or(self.period, |since| since + self.length)
    }

    pub(crate) fn verdict(self, facts: &Facts) -> Verdict {
        if facts.elapsed < self.ends(facts.memory) {
            return Verdict::Open;
        }
        match self.result_at(facts.elapsed, facts) {
            Verdict::Block | Verdict::Lapse if facts.elapsed < self.period => Verdict::Open,
            verdict => verdict,
        }
    }

    /// Describes the confirmation in full sentences.
    pub fn provisions(self, time: &dyn Fn(Ticks) -> String) -> Prose {
        let curves = self
            .vote
            .falling
            .into_iter()
            .flat_map(|falling| [("majority", falling.majority), ("quorum", falling.quorum)]);
        Prose::default()
            .and_any(curves.filter_map(|(what, curve)| Some(curve?.describe(what, self.period, time))))
            .and(match self.length {
                Ticks(0) => "it passes as soon as it meets these conditions".to_owned(),
                length => format!("it passes once it has met these conditions for {} without a break", time(length)),
            })
            .and("if it meets them when the time is up, it stays open until it passes or no longer meets them")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::Rule;
    use crate::rules::fixture::{ballots, quiet, ratio, seats};
    use crate::rules::majority::Majority;
    use crate::rules::quorum::Quorum;
    use Verdict::{Block, Lapse, Pass};

    fn line(from: Ratio) -> Decline {
        Decline { from, over: None, through: None }
    }

    #[test]
    fn curves_pass_through_their_points() {
        let period = Ticks(28);
        let root_approval = Decline {
            through: Some(Waypoint { after: Ticks(4), share: ratio(4, 5) }),
            ..line(ratio(1, 1))
        };
        // Its equation is 0.2222 / (x + 0.3333) + 0.3333, with x the share of the period.
        for (day, share) in [
            (0, ratio(1, 1)),
            (4, ratio(4, 5)),
            (14, ratio(3, 5)),
            (28, Ratio::HALF),
            (40, Ratio::HALF),
        ] {
            assert_eq!(
                root_approval.threshold_at(Ticks(day), Ratio::HALF, period),
                share,
                "day {day}"
            );
        }

        let short = Decline { over: Some(Ticks(10)), ..line(Ratio::HALF) };
        for (day, share) in
            [(0, Ratio::HALF), (4, ratio(3, 10)), (10, ratio(0, 1)), (11, ratio(0, 1))]
        {
            assert_eq!(short.threshold_at(Ticks(day), ratio(0, 1), period), share, "day {day}");
        }
    }

    /// Returns the tick at whose start a vote of 100 members ends, and how. Each of `tallies` is a
    /// day, with the yes and no votes by its end.
    fn outcome(rule: &Vote, tallies: &[(u32, u32, u32)]) -> (u32, Verdict) {
        let mut facts = quiet(seats(100));
        for day in 0.. {
            facts.elapsed = Ticks(day);
            if rule.verdict(&facts) != Verdict::Open {
                break;
            }
            if let Some((_, yes, no)) = tallies.iter().find(|(when, ..)| *when == day) {
                facts.count = ballots(*yes, *no, 0);
                facts.memory = rule.remember(&facts).expect("the rule has a memory");
            }
        }
        (facts.elapsed.0, rule.verdict(&facts))
    }

    #[test]
    fn a_vote_passes_once_its_thresholds_have_held_for_the_confirmation_period() {
        // The majority falls from 100 % by 5 points a day, the quorum from 50 % by 4.
        let falling =
            Some(Falling { majority: Some(line(ratio(1, 1))), quorum: Some(line(Ratio::HALF)) });
        let plain = Vote::plain(
            Some(Ticks(10)),
            Quorum::ForAndAbstain(ratio(1, 10)),
            Majority::AtLeast(Ratio::HALF),
        );
        let rule = Vote { confirm: Some(Ticks(2)), falling, ..plain };

        for (tallies, expected) in [
            (&[(0, 60, 0)][..], (3, Pass)),
            (&[(0, 30, 0)], (7, Pass)),
            (&[(0, 29, 0)], (8, Pass)),
            (&[(0, 60, 40)], (10, Pass)),
            (&[(0, 60, 0), (2, 70, 0)], (3, Pass)),
            (&[(0, 60, 0), (2, 60, 20)], (7, Pass)),
            (&[(0, 10, 10)], (12, Pass)),
            (&[(0, 10, 10), (10, 10, 11)], (11, Block)),
            (&[(0, 40, 41)], (10, Block)),
            (&[(0, 9, 0)], (10, Lapse)),
            (&[], (10, Lapse)),
        ] {
            assert_eq!(outcome(&rule, tallies), expected, "{tallies:?}");
        }

        assert_eq!(rule.longest_clock(), Some(Ticks(12)));
        assert_eq!(outcome(&Vote { falling: None, ..rule }, &[(3, 10, 0)]), (6, Pass));
    }
}
