//! Rules that end a vote early or extend its period.

use super::quorum::Quorum;
use super::{Count, Draft, Facts, Side, Verdict, Vote};
use crate::text::exact_part;
use crate::units::{Ratio, Ticks, Weight};
use crate::written::{Length, Threshold};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What may end a vote before its period has run out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Early {
    /// The vote never ends early.
    #[default]
    Never,
    /// The vote ends once it would pass even if all remaining voters voted no (Aragon's early
    /// execution).
    Carried,
    /// The vote ends once the remaining voters cannot change the result, whether it passes or
    /// fails. A lost vote waits for its quorum only if `on_block` and `on_lapse` differ.
    Decided,
    /// The vote ends once it is passing and ballots in favour reach this share of the electorate's
    /// weight, regardless of the quorum (OpenZeppelin's super quorum). With a share above one half
    /// it also waits until the remaining voters cannot defeat it; a smaller share can end a vote
    /// that they could still reverse.
    Super(
        #[serde(deserialize_with = "Threshold::read")]
        #[schemars(with = "Threshold")]
        Ratio,
    ),
}

/// Returns the ballots and the vetoes that members have cast themselves, and all other members.
fn own_ballots_and_rest(facts: &Facts) -> (Count, Side, Side) {
    let (count, vetoes) = facts.own_ballots.unwrap_or((facts.count, facts.objections));
    let cast = count.cast();
    let rest = Side {
        seats: facts.electorate.seats.saturating_sub(cast.seats),
        weight: Weight(facts.electorate.weight.0.saturating_sub(cast.weight.0)),
    };
    (count, vetoes, rest)
}

impl Early {
    /// Returns the verdict on a vote whose period is still running.
    ///
    /// Delegated votes count as not yet cast, because their owners may still vote. Quorum and
    /// majority are monotone in each side, so a result is certain if it holds when the remaining
    /// members all stay silent, or all cast the same kind of ballot.
    pub(super) fn verdict(self, vote: &Vote, facts: &Facts) -> Verdict {
        let (count, vetoes, rest) = own_ballots_and_rest(facts);

        match self {
            Early::Never => Verdict::Open,
            Early::Super(share) => {
                let enough = count.yes.weight.0 >= share.ceil_of(facts.electorate.weight.0);
                let opposed = Facts {
                    count: Count { no: count.no + rest, ..count },
                    objections: vetoes + rest,
                    ..*facts
                };
                let is_safe = share.value() <= 0.5 || vote.passes_on_tally(&opposed) == Some(true);

                if enough && is_safe && vote.passes_on_tally(facts) == Some(true) {
                    Verdict::Pass
                } else {
                    Verdict::Open
                }
            }
            Early::Carried | Early::Decided => {
                let result = |(count, objections)| {
                    vote.current_verdict(&Facts { count, objections, ..*facts })
                };
                let now = result((count, vetoes));
                let may_end =
                    now == Verdict::Pass || now == Verdict::Block && self == Early::Decided;

                let extremes = [
                    (Count { yes: count.yes + rest, ..count }, vetoes),
                    (Count { no: count.no + rest, ..count }, vetoes + rest),
                    (Count { abstain: count.abstain + rest, ..count }, vetoes),
                ];
                let is_certain = || {
                    facts.electorate.seats > 0
                        && extremes.into_iter().all(|tally| result(tally) == now)
                };
                if may_end && is_certain() { now } else { Verdict::Open }
            }
        }
    }

    /// Returns whether a vote may end because it would miss its majority even if all remaining
    /// members voted for it. Only the quorum is then still open: it is blocked, or it lapses.
    pub(super) fn is_lost(self, vote: &Vote, facts: &Facts) -> bool {
        if self != Early::Decided || facts.electorate.seats == 0 {
            return false;
        }

        let (count, objections, rest) = own_ballots_and_rest(facts);
        let at_best =
            Facts { count: Count { yes: count.yes + rest, ..count }, objections, ..*facts };
        vote.passes_on_tally(&at_best) == Some(false)
    }

    /// Returns a clause on when the vote ends early, to append to a sentence about the vote; empty
    /// if it never does.
    pub fn told(self) -> &'static str {
        match self {
            Early::Never => "",
            Early::Carried | Early::Decided => "; it ends as soon as the result is certain",
            Early::Super(_) => "; it ends as soon as enough say yes",
        }
    }

    /// Returns the full sentence on when the vote ends early; `None` if it never does.
    pub fn provision(self) -> Option<String> {
        match self {
            Early::Never => None,
            Early::Carried => {
                Some("it passes early once the votes not yet cast cannot defeat it".to_owned())
            }
            Early::Decided => Some(
                "the vote ends early once the votes not yet cast cannot change the result"
                    .to_owned(),
            ),
            Early::Super(share) => Some(format!(
                "it passes early, whatever the turnout, once it has its majority and {} of all votes are in favour",
                exact_part(share)
            )),
        }
    }
}

/// What may make a vote last longer than its period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[schemars(rename = "Late")]
pub enum Late<T = Ticks> {
    /// The vote is never extended.
    #[default]
    Never,
    /// At least this much time is left after the day on which the quorum was first met
    /// (OpenZeppelin's late quorum).
    QuorumExtends(T),
    /// If the vote starts to pass in the last part of its period, it is extended for ballots
    /// against only (Nouns' objection period).
    ObjectionOnly {
        /// Length of the last part of the period, above 0.
        last: T,
        /// Length of the extension, above 0.
        lasts: T,
    },
}

impl Late<Length> {
    /// Checks the extension against a vote's period and quorum, and converts its lengths to ticks.
    pub fn resolved(self, period: Option<Length>, quorum: Quorum, draft: &mut dyn Draft) -> Late {
        match (self, period) {
            (Late::Never, _) => Late::Never,
            (_, None) => {
                draft.refuse(
                    "late",
                    "only a vote with a `period` can last longer",
                    "add a `period`, or take `late` out",
                );
                Late::Never
            }
            (Late::QuorumExtends(extension), Some(_)) => {
                if quorum == Quorum::None {
                    let hint = "add a `quorum`, or take `late` out";
                    draft.refuse("late", "a vote without a quorum is never extended by it", hint);
                }

                draft.above_zero("late.quorum_extends", extension);
                Late::QuorumExtends(draft.ticks("late.quorum_extends", extension))
            }
            (Late::ObjectionOnly { last, lasts }, Some(period)) => {
                let keys = ["late.objection_only.last", "late.objection_only.lasts"];
                draft.above_zero(keys[0], last);
                draft.above_zero(keys[1], lasts);
                if last.0 > period.0 {
                    draft.refuse(
                        keys[0],
                        &format!("expected at most the period of {period}, found {last}"),
                        "",
                    );
                }

                Late::ObjectionOnly {
                    last: draft.ticks(keys[0], last),
                    lasts: draft.ticks(keys[1], lasts),
                }
            }
        }
    }
}

impl Late {
    /// Returns a sentence on when and by how much a vote is extended; `time` formats a length.
    pub fn provision(self, time: &dyn Fn(Ticks) -> String) -> Option<String> {
        match self {
            Late::Never => None,
            Late::QuorumExtends(left) => Some(format!(
                "the vote stays open for at least {} after that quorum is first met",
                time(left)
            )),
            Late::ObjectionOnly { last, lasts } => Some(format!(
                "if the vote turns in its favour within {} of the end, votes against are taken for another {}",
                time(last),
                time(lasts)
            )),
        }
    }
}
