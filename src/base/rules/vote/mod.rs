//! The voting rule: members vote yes, no or abstain.
//!
//! ```text
//!   opens ----------------- period ----------------> ends
//!                                           |--last--|
//!
//!   early           the vote may pass or fail before the period ends
//!   quorum_extends  a minimum of time remains once the quorum is reached
//!   objection_only  a vote that starts to pass within `last` is extended for ballots against
//! ```

mod casting_vote;
mod from_scenario;
mod requirements;

use super::confirmation::{Confirmation, Falling};
use super::deadline::{Early, Late};
use super::delegation::liquid::Passing;
use super::drafting_errors::Defect;
use super::majority::Majority;
use super::quorum::{Gap, PERVERSE, Quorum, QuorumBase, Rounding};
use super::quorum_check::QuorumCheck;
use super::veto::Veto;
use super::weight::{Basis, Curve};
use super::{
    Count, Electors, Enough, Facts, GameForm, Memory, Rule, Side, Tempo, Verdict, Weighting,
};
use crate::units::{Ratio, Ticks, Weight};
use crate::written::Threshold;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Whether a ballot is final.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Ballots {
    /// Ballots are final.
    #[default]
    Keep,
    /// Each voter reconsiders on the last day and may change the ballot (Aragon's vote
    /// replacement).
    Replace,
}

/// Members vote yes, no or abstain; a request passes if it meets the quorum and the majority.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Vote")]
pub struct Vote<T: Default + PartialEq = Ticks> {
    /// Who votes: a body, or `own_cell`.
    pub body: String,
    /// Length of the voting period, above 0. Absent: at meetings only; the body must then meet.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub period: Option<T>,
    /// Source of each seat's voting weight. Default: `per_seat`.
    #[serde(default)]
    pub weight: Basis,
    /// How holdings are converted into voting weight. Default: `linear`.
    #[serde(default, skip_serializing_if = "Curve::is_linear")]
    pub curve: Curve,
    /// Cap on one holding, as a share of all holdings, 0 to 1; any excess carries no weight.
    /// Absent: no cap.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cap: Option<Ratio>,
    /// Participation needed for the vote to be valid. Default: `none`.
    #[serde(default)]
    pub quorum: Quorum,
    /// How a quorum that is a share becomes a number of votes. Default: `exact`.
    #[serde(default)]
    pub rounding: Rounding,
    /// Majority needed to pass, once the quorum is met. Default: `half`.
    #[serde(default)]
    pub majority: Majority,
    /// Additional requirement: ballots in favour must reach this share of the electorate's weight,
    /// 0 to 1. Absent: none.
    #[serde(
        default,
        deserialize_with = "Threshold::read",
        skip_serializing_if = "Option::is_none"
    )]
    #[schemars(with = "Option<Threshold>")]
    pub approval: Option<Ratio>,
    /// When the vote may end before its period is over. Only final ballots count, not delegated
    /// votes or ballots that can be replaced. Default: `never`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub early: Early,
    /// When the vote is extended beyond its period. Default: `never`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub late: Late<T>,
    /// Whether a ballot may be replaced before the vote ends. Default: `keep`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub ballots: Ballots,
    /// How delegates vote for members who do not vote themselves. Absent: no delegation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub delegation: Option<Passing>,
    /// Adds the ballot "no with veto" and sets how many such ballots defeat a request (Cosmos). A
    /// member vetoes any request that the member would object to: see `theta`. Absent: there is no
    /// such ballot.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub veto: Option<Veto>,
    /// Confirmation period: a request passes once quorum and majority have held for this long
    /// without a break, which can be before or after the voting period ends (OpenGov). Absent:
    /// none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub confirm: Option<T>,
    /// Thresholds that start higher and fall over time (OpenGov); needs `confirm`. Absent: they are
    /// constant.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub falling: Option<Falling<T>>,
    /// Group whose first member with a seat is the chair, or an elected body of one seat whose
    /// holder is; a tie is decided by the chair's own ballot. Needs one vote per seat and
    /// `majority = "half"`. Absent: a tie fails.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub casting_vote: Option<String>,
}

/// Returns whether a value is its default, which serialisation omits.
fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl Vote {
    /// Creates a rule with one vote per seat that neither ends early nor is extended.
    pub fn plain(period: Option<Ticks>, quorum: Quorum, majority: Majority) -> Vote {
        let body = String::new();
        let weight = Basis::PerSeat;
        let curve = Curve::Linear;
        let rounding = Rounding::Exact;
        let early = Early::Never;
        let late = Late::Never;
        let ballots = Ballots::Keep;
        let cap = None;
        let approval = None;
        let delegation = None;
        let veto = None;
        let confirm = None;
        let falling = None;

        Vote {
            body,
            period,
            weight,
            curve,
            cap,
            quorum,
            rounding,
            majority,
            approval,
            early,
            late,
            ballots,
            delegation,
            veto,
            confirm,
            falling,
            casting_vote: None,
        }
    }

    /// Returns `early`, unless replaceable ballots keep it from ever applying.
    pub fn effective_early(&self) -> Early {
        if self.ballots == Ballots::Replace { Early::Never } else { self.early }
    }

    fn is_over(&self, facts: &Facts) -> bool {
        facts.tabled || self.wakes_after(facts.memory).is_some_and(|period| facts.elapsed >= period)
    }

    fn has_quorum(&self, facts: &Facts) -> bool {
        self.in_whole_votes(facts, |facts| self.quorum.is_met(self.rounding, facts))
    }

    /// Returns the verdict if the vote ended now.
    pub(super) fn current_verdict(&self, facts: &Facts) -> Verdict {
        self.verdict_with_thresholds(self.quorum, self.majority, facts)
    }

    /// Returns the verdict if the vote ended now, with this quorum and majority in place of its
    /// own.
    pub(super) fn verdict_with_thresholds(
        &self,
        quorum: Quorum,
        majority: Majority,
        facts: &Facts,
    ) -> Verdict {
        if !self.in_whole_votes(facts, |facts| quorum.is_met(self.rounding, facts)) {
            return Verdict::Lapse;
        }
        match self.passes_with_majority(majority, facts) {
            Some(true) => Verdict::Pass,
            Some(false) => Verdict::Block,
            None => Verdict::Lapse,
        }
    }

    pub(super) fn passes_on_tally(&self, facts: &Facts) -> Option<bool> {
        self.passes_with_majority(self.majority, facts)
    }

    fn passes_with_majority(&self, majority: Majority, facts: &Facts) -> Option<bool> {
        let is_vetoed =
            self.veto.is_some_and(|veto| self.in_whole_votes(facts, |facts| veto.is_met(facts)));
        majority
            .carries(&facts.count, facts.electorate.weight)
            .map(|carries| carries && self.is_approved(facts) && !is_vetoed)
    }

    fn is_approved(&self, facts: &Facts) -> bool {
        let reaches = |share: Ratio, facts: &Facts| {
            facts.count.yes.weight.0 >= share.ceil_of(facts.electorate.weight.0)
        };
        self.approval.is_none_or(|share| self.in_whole_votes(facts, |facts| reaches(share, facts)))
    }
}

impl Rule for Vote {
    /// Keeps the vote open until its period ends or a meeting deals with it, whichever comes first,
    /// unless the vote may end early.
    ///
    /// At the end, a proposal that misses the quorum lapses; otherwise the majority passes or
    /// blocks it. If nobody took a side, a simple majority blocks. A share of no ballots is
    /// undefined, so under `AtLeast` the proposal lapses rather than pass unseen.
    fn verdict(&self, facts: &Facts) -> Verdict {
        if let Some(confirmation) = Confirmation::of(self).filter(|_| !facts.tabled) {
            return confirmation.verdict(facts);
        }
        if self.is_over(facts) {
            self.current_verdict(facts)
        } else {
            self.effective_early().verdict(self, facts)
        }
    }

    /// Returns whether only the clock or a meeting can end the vote, and neither has.
    fn ignores_tally(&self, facts: &Facts) -> bool {
        self.effective_early() == Early::Never
            && self.late == Late::Never
            && Confirmation::of(self).is_none()
            && !self.is_over(facts)
    }

    /// Returns the length of the vote, including any extension that `memory` records so far.
    ///
    /// # Source
    /// OpenZeppelin/openzeppelin-contracts @fddac901, `GovernorPreventLateQuorum.sol`.
    fn wakes_after(&self, memory: Memory) -> Option<Ticks> {
        if let Some(confirmation) = Confirmation::of(self) {
            return Some(confirmation.ends(memory));
        }
        let period = self.period?;
        Some(match (self.late, memory.since) {
            (Late::Never, _) | (_, None) => period,
            // The extension counts from the end of the tick, which is the start of the next.
            (Late::QuorumExtends(extension), Some(since)) => {
                period.max(since + Ticks(1) + extension)
            }
            (Late::ObjectionOnly { lasts, .. }, Some(_)) => period + lasts,
        })
    }

    /// Returns the longest time that the vote can last.
    fn longest_clock(&self) -> Option<Ticks> {
        self.period.map(|period| match self.late {
            Late::Never => period + self.confirm.unwrap_or_default(),
            Late::QuorumExtends(extra) | Late::ObjectionOnly { lasts: extra, .. } => period + extra,
        })
    }

    /// Returns the state to keep at the end of the tick: when the quorum was reached, or when the
    /// proposal started to pass in the last part of the period.
    fn remember(&self, facts: &Facts) -> Option<Memory> {
        let period = self.period?;
        let before = facts.memory;
        let now = Some(facts.elapsed);

        match self.late {
            Late::Never => Confirmation::of(self).map(|confirmation| confirmation.remember(facts)),
            Late::QuorumExtends(_) => {
                let held = self.has_quorum(facts);
                Some(Memory {
                    held,
                    since: before.since.or(if held { now } else { None }),
                    ..before
                })
            }
            Late::ObjectionOnly { last, .. } => {
                let held = self.has_quorum(facts) && self.passes_on_tally(facts) == Some(true);
                let late = facts.elapsed < period && facts.elapsed + last >= period;
                Some(Memory {
                    held,
                    since: before.since.or(if held && !before.held && late { now } else { None }),
                    ..before
                })
            }
        }
    }

    /// Returns the time from which only ballots against are accepted, if the proposal started to
    /// pass at the last moment.
    fn takes_only_no_from(&self, memory: Memory) -> Option<Ticks> {
        match self.late {
            Late::ObjectionOnly { .. } => memory.since.and(self.period),
            Late::Never | Late::QuorumExtends(_) => None,
        }
    }

    fn weighting(&self) -> Weighting {
        Weighting { basis: self.weight, curve: self.curve, cap: self.cap }
    }

    fn clock(&self) -> Option<Ticks> {
        self.period
    }

    fn check(&self, electors: &Electors) -> Vec<Defect> {
        requirements::find_unreachable(self, electors)
    }

    fn hurdles(&self, facts: &Facts) -> Vec<QuorumCheck> {
        requirements::quorum_checks(self, facts)
    }

    fn is_locked(&self, electorate: Side, _groups: &[super::GroupFacts]) -> bool {
        let unanimous = Facts {
            count: Count { yes: electorate, ..Count::default() },
            ..Facts::all_spoken(electorate)
        };
        self.quorum.counted() != QuorumBase::No && self.current_verdict(&unanimous) != Verdict::Pass
    }

    fn in_votes(&mut self) -> Option<(&'static str, Option<&mut Weight>)> {
        match &mut self.quorum {
            Quorum::ForWeight(votes) | Quorum::ParticipationWeight(votes) => {
                Some(("quorum", Some(votes)))
            }
            Quorum::GrowsWithOpposition { .. } => {
                (self.rounding == Rounding::Floor).then_some(("rounding", None))
            }
            quorum => (quorum.share().is_some() && self.rounding != Rounding::Exact)
                .then_some(("rounding", None)),
        }
    }

    fn margin(&mut self) -> Option<&mut Weight> {
        if let Majority::Margin(margin) = &mut self.majority { Some(margin) } else { None }
    }

    fn tells_who_turned_it(&self) -> bool {
        self.effective_early() == Early::Never && self.confirm.is_none()
    }

    fn needs_meeting(&self) -> bool {
        self.period.is_none()
    }

    fn asks_again(&self) -> bool {
        self.ballots == Ballots::Replace
    }

    fn takes_vetoes(&self) -> bool {
        self.veto.is_some()
    }

    fn delegation(&self) -> Option<Passing> {
        self.delegation
    }

    fn tempo(&self, at_meeting: bool) -> Tempo {
        let early = self.effective_early();
        let is_early = [early != Early::Never, early == Early::Decided, false];
        let mut soonest = is_early
            .map(|is_early| if is_early || at_meeting { Tempo::AT_ONCE } else { self.period });
        soonest[0] = self.confirm.map(|confirm| confirm + Ticks(1)).or(soonest[0]);
        Tempo { soonest, ..Tempo::of_members(at_meeting, self.longest_clock()) }
    }

    fn counts_weight(&self) -> bool {
        true
    }

    fn shares(&self) -> Vec<(&'static str, Ratio, Enough)> {
        let reach = if self.rounding == Rounding::Floor { Enough::Down } else { Enough::AtLeast };
        let quorum = self.quorum.share().map(|share| (share, reach));
        let majority = match self.majority {
            Majority::Half | Majority::Margin(_) => None,
            Majority::Above(share) | Majority::AboveOfCast(share) | Majority::AboveOfAll(share) => {
                Some((share, Enough::Above))
            }
            Majority::AtLeast(share)
            | Majority::AtLeastOfCast(share)
            | Majority::AtLeastOfAll(share) => Some((share, Enough::AtLeast)),
        };
        let early = if let Early::Super(share) = self.early {
            Some((share, Enough::AtLeast))
        } else {
            None
        };
        let approval = self.approval.map(|share| (share, Enough::AtLeast));

        let all = [
            ("quorum", quorum),
            ("majority", majority),
            ("approval", approval),
            ("early", early),
            ("veto", self.veto.map(Veto::threshold_share)),
        ];
        all.into_iter()
            .filter_map(|(key, share)| share.map(|(share, reach)| (key, share, reach)))
            .collect()
    }

    /// Returns the first shortfall among quorum, majority and approval; `None` if all are met.
    fn gap(&self, facts: &Facts) -> Option<Gap> {
        let Facts { count, electorate, .. } = facts;
        if !self.has_quorum(facts) {
            return Some(self.quorum.gap(self.rounding, facts));
        }
        if self.majority.carries(count, electorate.weight) != Some(true) {
            return Some(self.majority.gap(count, *electorate));
        }
        let approval = self.approval.filter(|_| !self.is_approved(facts))?;
        Some(Majority::AtLeastOfAll(approval).gap(count, *electorate))
    }

    fn play(&self) -> Result<GameForm, &'static str> {
        let needs_refusals = self.quorum.counted() == QuorumBase::No;
        if needs_refusals { Err(PERVERSE) } else { Ok(GameForm::Seats) }
    }
}

#[cfg(test)]
mod tests {
    use super::super::fixture::{ballots, quiet, ratio, seats};
    use super::*;
    use Majority::{Above, AboveOfAll, AboveOfCast, AtLeast, AtLeastOfAll, AtLeastOfCast, Half};
    use Verdict::{Block, Lapse, Open, Pass};

    const NO_QUORUM: Quorum = Quorum::None;

    fn vote(period: Option<u32>, quorum: Quorum, majority: Majority) -> Vote {
        Vote::plain(period.map(Ticks), quorum, majority)
    }

    /// Rows: yes, no, abstain of 100 members once the vote is over; verdict.
    #[track_caller]
    fn check(quorum: Quorum, majority: Majority, rows: &[(u32, u32, u32, Verdict)]) {
        for &(yes, no, abstain, verdict) in rows {
            let facts =
                Facts { count: ballots(yes, no, abstain), tabled: true, ..quiet(seats(100)) };
            let case = format!("{majority:?}: yes {yes}, no {no}, abstain {abstain}");
            assert_eq!(vote(None, quorum, majority).verdict(&facts), verdict, "{case}");
        }
    }

    #[test]
    fn a_vote_ends_with_its_period_or_its_meeting() {
        let rows = [
            (Some(7), 0, false, Open),
            (Some(7), 6, false, Open),
            (Some(7), 7, false, Pass),
            (Some(7), 0, true, Pass),
            (Some(0), 0, false, Pass),
            (None, 1_000, false, Open),
            (None, 0, true, Pass),
        ];
        for (period, elapsed, tabled, verdict) in rows {
            let facts = Facts {
                elapsed: Ticks(elapsed),
                tabled,
                count: ballots(100, 0, 0),
                ..quiet(seats(100))
            };
            let found = vote(period, NO_QUORUM, Half).verdict(&facts);
            assert_eq!(found, verdict, "{elapsed} of {period:?} ticks, tabled {tabled}");
        }
    }

    #[test]
    fn a_tie_carries_only_under_at_least() {
        let half = Ratio::HALF;
        check(
            NO_QUORUM,
            Half,
            &[(4, 5, 0, Block), (5, 5, 0, Block), (6, 5, 0, Pass), (6, 5, 80, Pass)],
        );
        check(NO_QUORUM, Above(half), &[(4, 5, 0, Block), (5, 5, 0, Block), (6, 5, 0, Pass)]);
        check(NO_QUORUM, AtLeast(half), &[(4, 5, 0, Block), (5, 5, 0, Pass), (6, 5, 0, Pass)]);

        check(
            NO_QUORUM,
            AboveOfAll(half),
            &[(49, 0, 0, Block), (50, 0, 50, Block), (51, 49, 0, Pass)],
        );
        check(
            NO_QUORUM,
            AtLeastOfAll(half),
            &[(49, 0, 0, Block), (50, 50, 0, Pass), (50, 0, 0, Pass)],
        );

        check(
            NO_QUORUM,
            AtLeast(ratio(2, 3)),
            &[(20, 10, 0, Pass), (19, 10, 0, Block), (66, 34, 0, Block), (67, 33, 0, Pass)],
        );
    }

    #[test]
    fn abstentions_are_ballots_where_all_of_them_are_asked() {
        let half = Ratio::HALF;
        check(
            NO_QUORUM,
            AboveOfCast(half),
            &[
                (3, 0, 2, Pass),
                (3, 0, 3, Block),
                (3, 1, 2, Block),
                (3, 2, 0, Pass),
                (1, 0, 0, Pass),
            ],
        );
        check(
            NO_QUORUM,
            AtLeastOfCast(half),
            &[(3, 0, 2, Pass), (3, 0, 3, Pass), (3, 1, 3, Block), (0, 0, 3, Block)],
        );
        check(NO_QUORUM, AtLeastOfCast(ratio(2, 3)), &[(6, 2, 1, Pass), (6, 2, 2, Block)]);
    }

    #[test]
    fn a_vote_that_nobody_took_part_in_never_passes() {
        check(NO_QUORUM, Half, &[(0, 0, 0, Block), (0, 0, 100, Block)]);
        check(NO_QUORUM, Above(Ratio::HALF), &[(0, 0, 0, Block), (0, 0, 100, Block)]);
        check(NO_QUORUM, AtLeast(Ratio::HALF), &[(0, 0, 0, Lapse), (0, 0, 100, Lapse)]);
        check(NO_QUORUM, AboveOfCast(Ratio::HALF), &[(0, 0, 0, Block), (0, 0, 100, Block)]);
        check(NO_QUORUM, AtLeastOfCast(Ratio::HALF), &[(0, 0, 0, Lapse), (0, 0, 100, Block)]);
        check(NO_QUORUM, AboveOfAll(Ratio::HALF), &[(0, 0, 0, Block), (0, 0, 100, Block)]);
        let nobody = Facts { tabled: true, ..quiet(seats(0)) };
        let shares = [Above, AtLeast, AboveOfCast, AtLeastOfCast, AboveOfAll, AtLeastOfAll]
            .map(|of| of(Ratio::HALF));
        for majority in shares.into_iter().chain([Half]) {
            assert_ne!(vote(None, NO_QUORUM, majority).verdict(&nobody), Pass, "{majority:?}");
        }
    }

    #[test]
    fn without_its_quorum_a_vote_lapses_whatever_the_majority() {
        let quorum = Quorum::Participation(ratio(15, 100));
        check(
            quorum,
            Half,
            &[
                (14, 0, 0, Lapse),
                (0, 14, 0, Lapse),
                (15, 0, 0, Pass),
                (0, 15, 0, Block),
                (1, 0, 14, Pass),
            ],
        );
    }

    #[test]
    fn what_a_vote_lacks_is_described_as_the_rule_counts_it() {
        let half = Quorum::Participation(Ratio::HALF);
        let all = None;
        let cast = Some(QuorumBase::Cast);
        let sides = Some(QuorumBase::YesAndNo);

        for (quorum, majority, among, had, whole, needed, is_more) in [
            (half, Half, all, 7, 20, 10, false),
            (NO_QUORUM, AtLeastOfCast(ratio(6, 7)), cast, 4, 7, 6, false),
            (NO_QUORUM, AboveOfCast(ratio(5, 7)), cast, 4, 7, 5, true),
            (NO_QUORUM, Above(ratio(4, 5)), sides, 4, 5, 4, true),
            (NO_QUORUM, AtLeastOfAll(ratio(1, 4)), all, 4, 20, 5, false),
        ] {
            let facts = Facts { tabled: true, count: ballots(4, 1, 2), ..quiet(seats(20)) };
            let gap = vote(None, quorum, majority).gap(&facts).expect("it does not pass");
            assert_eq!(
                (gap.among, gap.had, gap.whole),
                (among, seats(had), seats(whole)),
                "{majority:?}"
            );
            assert_eq!((gap.needed, gap.is_more), (seats(needed).weight, is_more), "{majority:?}");
        }

        let approved = |share| Vote { approval: Some(share), ..vote(None, NO_QUORUM, Half) };
        let facts = Facts { tabled: true, count: ballots(4, 1, 2), ..quiet(seats(20)) };
        assert_eq!(approved(ratio(1, 4)).gap(&facts).map(|gap| gap.needed), Some(seats(5).weight));
        assert_eq!(approved(ratio(1, 5)).gap(&facts), None);
    }

    /// Rows: yes, no, abstain of 100 members while ballots are taken; verdict.
    #[track_caller]
    fn check_early(
        early: Early,
        quorum: Quorum,
        majority: Majority,
        rows: &[(u32, u32, u32, Verdict)],
    ) {
        let rule = Vote { early, ..vote(Some(7), quorum, majority) };
        for &(yes, no, abstain, verdict) in rows {
            let facts =
                Facts { count: ballots(yes, no, abstain), elapsed: Ticks(6), ..quiet(seats(100)) };
            assert_eq!(
                rule.verdict(&facts),
                verdict,
                "{early:?} {majority:?}: yes {yes}, no {no}, abstain {abstain}"
            );
        }
    }

    #[test]
    fn a_vote_ends_early_only_when_nobody_can_turn_it() {
        let half = Majority::Above(Ratio::HALF);
        check_early(Early::Never, NO_QUORUM, half, &[(100, 0, 0, Open)]);

        // Aragon's early execution: 50 of 100 do not outweigh the other 50; abstentions cannot turn
        // anything.
        check_early(
            Early::Carried,
            NO_QUORUM,
            half,
            &[(50, 0, 0, Open), (51, 0, 0, Pass), (46, 0, 9, Pass), (45, 0, 9, Open)],
        );
        check_early(Early::Carried, NO_QUORUM, half, &[(0, 60, 0, Open)]);
        check_early(
            Early::Decided,
            NO_QUORUM,
            half,
            &[(0, 49, 0, Open), (0, 50, 0, Block), (40, 50, 0, Block), (51, 0, 0, Pass)],
        );

        // Where abstentions count, one is as good as a vote against.
        let of_cast = AboveOfCast(Ratio::HALF);
        check_early(
            Early::Decided,
            NO_QUORUM,
            of_cast,
            &[(46, 0, 9, Open), (51, 0, 9, Pass), (0, 20, 29, Open), (0, 20, 30, Block)],
        );

        let quorum = Quorum::Participation(ratio(6, 10));
        check_early(Early::Carried, quorum, half, &[(51, 0, 0, Open), (51, 0, 9, Pass)]);
        check_early(Early::Decided, quorum, half, &[(0, 55, 0, Open), (0, 60, 0, Block)]);
    }

    #[test]
    fn a_super_quorum_of_yes_carries_at_once() {
        let quorum = Quorum::ForAndAbstain(ratio(1, 10));
        let rows = [(39, 0, 0, Open), (40, 0, 0, Pass), (40, 40, 0, Open), (41, 40, 0, Pass)];
        check_early(Early::Super(ratio(4, 10)), quorum, Half, &rows);
        // As in OpenZeppelin's, it needs no quorum besides, however that was set.
        let higher = Quorum::ForAndAbstain(ratio(6, 10));
        check_early(Early::Super(ratio(4, 10)), higher, Half, &rows);
    }

    #[test]
    fn an_approval_is_asked_of_the_whole_electorate() {
        let rule = Vote { approval: Some(ratio(3, 10)), ..vote(Some(1), NO_QUORUM, Half) };
        for (yes, no, verdict) in [(29, 0, Block), (30, 0, Pass), (30, 30, Block)] {
            let facts =
                Facts { count: ballots(yes, no, 0), elapsed: Ticks(1), ..quiet(seats(100)) };
            assert_eq!(rule.verdict(&facts), verdict, "{yes} to {no}");
        }
    }

    /// Returns the rule's memory after a series of ticks, each given as elapsed, yes, no.
    fn evenings(rule: &Vote, days: &[(u32, u32, u32)]) -> Memory {
        days.iter().fold(Memory::default(), |memory, &(elapsed, yes, no)| {
            let facts = Facts {
                elapsed: Ticks(elapsed),
                count: ballots(yes, no, 0),
                memory,
                ..quiet(seats(100))
            };
            rule.remember(&facts).unwrap_or_default()
        })
    }

    #[test]
    fn a_late_quorum_leaves_time_once() {
        // OpenZeppelin's fixture: period 16, extension 8; the quorum comes on the last day, number
        // 15: eight more follow it.
        let quorum = Quorum::ForAndAbstain(ratio(1, 10));
        let rule = Vote { late: Late::QuorumExtends(Ticks(8)), ..vote(Some(16), quorum, Half) };
        for (days, closes) in [
            (&[(15, 9, 0)][..], 16),
            (&[(15, 10, 0)], 24),
            (&[(7, 10, 0)], 16),
            (&[(8, 10, 0)], 17),
            (&[(8, 10, 0), (15, 40, 0)], 17),
            (&[(15, 0, 90)], 16),
        ] {
            assert_eq!(rule.wakes_after(evenings(&rule, days)), Some(Ticks(closes)), "{days:?}");
        }
        assert_eq!(rule.longest_clock(), Some(Ticks(24)));
    }

    #[test]
    fn what_comes_to_carry_at_the_last_moment_may_still_be_objected_to() {
        let late = Late::ObjectionOnly { last: Ticks(2), lasts: Ticks(3) };
        let rule = Vote { late, ..vote(Some(10), NO_QUORUM, Half) };
        for (days, extended) in [
            (&[(7, 5, 4)][..], false),
            (&[(8, 5, 4)], true),
            (&[(9, 5, 4)], true),
            (&[(7, 5, 4), (9, 9, 4)], false),
            (&[(5, 5, 4), (7, 5, 6), (8, 7, 6)], true),
            (&[(9, 4, 5)], false),
        ] {
            let memory = evenings(&rule, days);
            let closes = if extended { 13 } else { 10 };
            assert_eq!(rule.wakes_after(memory), Some(Ticks(closes)), "{days:?}");
            assert_eq!(rule.takes_only_no_from(memory).is_some(), extended, "{days:?}");
        }
    }
}
