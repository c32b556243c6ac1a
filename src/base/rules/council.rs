//! The council rule: m of n approvals, optionally with k vetoes; or a required number of
//! committees, each m of n.

use super::drafting_errors::{Defect, Flaw};
use super::quorum::QuorumBase;
use super::quorum_check::QuorumCheck;
use super::{Draft, Electors, Facts, GameForm, Resolve, Rule, Side, Tempo, Verdict};
use crate::units::{Ratio, Ticks};
use crate::written::{Length, Threshold};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A request passes when enough members approve, and is blocked once that number can no longer be
/// reached.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Council")]
pub struct Council<T = Ticks> {
    /// Who decides: a body, or `own_cell`.
    pub body: String,
    /// Approvals needed, from 1 to the number of seats; with `vetoes` from 0.
    pub approvals: u32,
    /// Share of the seats that are held whose approval is enough too, above 0, so that vacancies
    /// lower the threshold; meeting it exactly is enough. Absent: vacancies lower nothing.
    #[serde(
        default,
        deserialize_with = "Threshold::read",
        skip_serializing_if = "Option::is_none"
    )]
    #[schemars(with = "Option<Threshold>")]
    pub or_share: Option<Ratio>,
    /// Number of committees that must approve, from 1. Each group in the body is a committee and
    /// needs `approvals` approvals of its own (Lido's tiebreaker). Absent: all seats are counted
    /// together.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub committees: Option<u32>,
    /// Number of ballots against that block a request, from 1. Absent: no veto.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub vetoes: Option<u32>,
    /// Earliest time after the step opens at which a request can pass. Default: at once.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub not_before: Option<T>,
    /// Minimum time during which vetoes are accepted, however many approvals there are. Default:
    /// none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub veto_for: Option<T>,
    /// Whether an approval still counts after its member has lost the seat, as in some contracts.
    /// Default: false, so it lapses.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub keeps_approvals: bool,
}

impl Resolve for Council {
    type Written = Council<Length>;

    fn body(written: &Council<Length>) -> Option<&str> {
        Some(&written.body)
    }

    fn resolve(written: &Council<Length>, draft: &mut dyn Draft) -> Council {
        let Council {
            body,
            approvals,
            or_share,
            committees,
            vetoes,
            not_before,
            veto_for,
            keeps_approvals,
        } = written.clone();

        match vetoes {
            None => draft.at_least_one("approvals", "approval", approvals),
            Some(vetoes) => draft.at_least_one("vetoes", "veto", vetoes),
        }
        if let Some(committees) = committees {
            draft.at_least_one("committees", "committee", committees);
            if vetoes.is_some() {
                draft.at_least_one("approvals", "approval", approvals);
            }
        }

        if or_share.is_some_and(|share| share.num == 0) {
            draft.refuse(
                "or_share",
                "expected a share above 0, found 0",
                "remove `or_share` for a fixed number of approvals",
            );
        } else if or_share.is_some() && committees.is_some() {
            draft.refuse(
                "or_share",
                "expected `or_share` or `committees`, found both",
                "remove one of the two",
            );
        }
        if veto_for.is_some() && vetoes.is_none() {
            draft.refuse(
                "veto_for",
                "there are no vetoes to take",
                "add `vetoes = 1`, or take `veto_for` out",
            );
        }

        let not_before = not_before.map(|length| draft.ticks("not_before", length));
        let veto_for = veto_for.map(|length| draft.ticks("veto_for", length));
        Council {
            body,
            approvals,
            or_share,
            committees,
            vetoes,
            not_before,
            veto_for,
            keeps_approvals,
        }
    }
}

impl Council {
    /// Creates a council that passes a proposal as soon as it has this many approvals.
    pub fn of(approvals: u32) -> Council {
        Council {
            body: String::new(),
            approvals,
            or_share: None,
            committees: None,
            vetoes: None,
            not_before: None,
            veto_for: None,
            keeps_approvals: false,
        }
    }

    /// Returns whether so many approvals are enough in this electorate.
    fn is_enough(&self, approvals: u32, electorate: Side) -> bool {
        let is_reached = |share: Ratio| {
            approvals > 0 && share.is_reached_by(approvals.into(), electorate.seats.into())
        };
        approvals >= self.approvals || self.or_share.is_some_and(is_reached)
    }

    /// Returns whether a proposal has enough approvals, and whether enough are still possible.
    fn approval_status(&self, facts: &Facts) -> (bool, bool) {
        let enough = |approvals: u32| self.is_enough(approvals, facts.electorate);
        let reach =
            |electorate: Side, refusals: u32| enough(electorate.seats.saturating_sub(refusals));
        let Some(committees) = self.committees else {
            let refused = facts.count.no.seats + facts.count.abstain.seats;
            return (enough(facts.count.yes.seats), reach(facts.electorate, refused));
        };
        let approving = facts
            .groups
            .iter()
            .filter(|group| group.approvals.seats > 0 && enough(group.approvals.seats));
        let able =
            facts.groups.iter().filter(|group| reach(group.electorate, group.refusals.seats));
        (approving.count() >= committees as usize, able.count() >= committees as usize)
    }
}

impl Rule for Council {
    /// Passes with enough approvals, and blocks once they are out of reach.
    ///
    /// An abstention is final and counts as not approving. If a meeting ends with neither result,
    /// the proposal lapses: absence stopped it, and not opposition.
    ///
    /// A waiting time is over once exactly its length has elapsed. Enough vetoes block at once. The
    /// source holds such a proposal until it expires, which has the same outcome.
    ///
    /// # Source
    /// Aragon multisig and Safe: m of n. Their deadline is the stage's `lapses_after`, not part of
    /// this rule. With vetoes: aragon/staged-proposal-processor-plugin @96b83dd5,
    /// `src/StagedProposalProcessor.sol`. Committees: Lido's tiebreaker,
    /// lidofinance/dual-governance @0d31f5b3.
    fn verdict(&self, facts: &Facts) -> Verdict {
        let count = &facts.count;
        let (approved, may_be) = self.approval_status(facts);
        let waits = self.wakes().is_some_and(|wakes| facts.elapsed < wakes);
        if self.vetoes.is_some_and(|vetoes| count.no.seats >= vetoes) {
            Verdict::Block
        } else if approved && !waits {
            Verdict::Pass
        } else if !may_be {
            Verdict::Block
        } else if facts.tabled && !approved {
            Verdict::Lapse
        } else {
            Verdict::Open
        }
    }

    fn is_locked(&self, electorate: Side, groups: &[super::GroupFacts]) -> bool {
        !self.approval_status(&Facts { groups, ..Facts::all_spoken(electorate) }).1
    }

    fn wakes(&self) -> Option<Ticks> {
        self.not_before.max(self.vetoes.and(self.veto_for)).filter(|wakes| wakes.0 > 0)
    }

    fn check(&self, electors: &Electors) -> Vec<Defect> {
        let fatal = |key, message, hint: &str| {
            vec![Defect { is_fatal: true, ..Defect::new(Flaw::UnmetQuorum, key, message, hint) }]
        };
        let Council { approvals, committees, .. } = self;

        if let Some(needed) = committees {
            let able =
                |groups: &Vec<u32>| groups.iter().filter(|members| *members >= approvals).count();
            let able = electors.groups.iter().map(able).min();
            if let Some(able) = able.filter(|able| *able < *needed as usize) {
                let (s, hint) = match needed {
                    1 => ("", "ask for fewer approvals"),
                    _ => ("s", "ask for fewer committees, or for fewer approvals in each"),
                };
                let message = format!(
                    "expected {needed} group{s} with {approvals} seats or more, a committee each, found {able}"
                );
                return fatal("committees", message, hint);
            }
        }

        let needed = approvals.saturating_mul(committees.unwrap_or(1));
        if let Some(seats) = electors.seats.filter(|seats| needed > *seats) {
            let message =
                format!("expected at most {seats} approvals, one for each seat, found {needed}");
            return fatal("approvals", message, "");
        }

        Vec::from_iter(self.vetoes.and_then(|vetoes| {
            Defect::too_many_objections("vetoes", vetoes, "vetoes", electors.seats)
        }))
    }

    /// Returns whether enough members took part to reach the approvals. A refusal between meetings
    /// gives no check if too few have spoken, since it ends the stage before the others can.
    fn hurdles(&self, facts: &Facts) -> Vec<QuorumCheck> {
        let cast = facts.count.cast().seats;
        let committees = self.committees.unwrap_or(1);
        let had = Ratio {
            num: (cast / committees).into(),
            den: (facts.electorate.seats / committees).max(1).into(),
        };
        let is_met = self.is_enough(cast / committees, facts.electorate);
        let hurdle = QuorumCheck {
            key: "approvals",
            counted: QuorumBase::Cast,
            had,
            is_met,
            lowered: |had| had.num.max(1).to_string(),
        };
        Vec::from_iter(
            (is_met || facts.tabled || self.verdict(facts) != Verdict::Block).then_some(hurdle),
        )
    }

    fn clock_key(&self) -> &'static str {
        "veto_for"
    }

    fn counts_groups(&self) -> bool {
        self.committees.is_some()
    }

    fn tells_who_turned_it(&self) -> bool {
        self.not_before.is_some()
    }

    fn tempo(&self, at_meeting: bool) -> Tempo {
        let soonest = [
            self.wakes().or(Tempo::AT_ONCE),
            Tempo::AT_ONCE,
            Tempo::AT_ONCE.filter(|_| at_meeting),
        ];
        match self.approvals {
            0 => Tempo::of(soonest, self.wakes().or(Some(Ticks(1)))),
            _ => Tempo { soonest, ..Tempo::of_members(at_meeting, None) },
        }
    }

    fn play(&self) -> Result<GameForm, &'static str> {
        Ok(self
            .committees
            .map_or(GameForm::Seats, |count| GameForm::Committees { count, seats: self.approvals }))
    }
}

#[cfg(test)]
mod tests {
    use super::super::GroupFacts;
    use super::super::fixture::{ballots, quiet, seats};
    use super::*;
    use Verdict::{Block, Lapse, Open, Pass};

    /// Approvals needed, seats, ballots, whether a meeting has dealt with it, verdict.
    #[track_caller]
    fn check(rows: &[(u32, u32, (u32, u32, u32), bool, Verdict)]) {
        for &(approvals, electorate, (yes, no, abstain), tabled, verdict) in rows {
            let facts =
                Facts { count: ballots(yes, no, abstain), tabled, ..quiet(seats(electorate)) };
            let case = format!(
                "{approvals} of {electorate}: yes {yes}, no {no}, abstain {abstain}, tabled {tabled}"
            );
            assert_eq!(Council::of(approvals).verdict(&facts), verdict, "{case}");
        }
    }

    #[test]
    fn enough_approvals_pass_at_once() {
        check(&[
            (3, 5, (2, 0, 0), false, Open), // Aragon multisig, vector ms-02: two of three needed.
            (3, 5, (3, 0, 0), false, Pass), // Vector ms-01.
            (3, 5, (3, 2, 0), false, Pass),
            (5, 5, (5, 0, 0), true, Pass),
        ]);
    }

    #[test]
    fn approvals_out_of_reach_block_at_once() {
        check(&[
            (3, 5, (0, 2, 0), false, Open),
            (3, 5, (0, 3, 0), false, Block),
            (3, 5, (2, 3, 0), false, Block),
            (6, 5, (0, 0, 0), false, Block),
            (1, 0, (0, 0, 0), false, Block),
        ]);
    }

    #[test]
    fn an_abstention_is_not_an_approval_to_come() {
        check(&[
            (3, 5, (0, 1, 1), false, Open),
            (3, 5, (2, 1, 2), false, Block),
            (3, 5, (0, 0, 5), true, Block),
        ]);
    }

    #[test]
    fn a_meeting_without_an_answer_lets_it_lapse() {
        check(&[
            (3, 5, (2, 1, 0), true, Lapse),
            (3, 5, (0, 0, 0), true, Lapse),
            (3, 5, (2, 1, 0), false, Open),
        ]);
    }

    #[test]
    fn committees_count_their_own_seats() {
        // Two of three committees of three, each two of three; approvals and refusals of each.
        let rule = Council { committees: Some(2), ..Council::of(2) };
        for (spoken, verdict) in [
            ([(0, 0), (0, 0), (0, 0)], Open),
            ([(3, 0), (1, 0), (1, 0)], Open),
            ([(2, 0), (2, 0), (0, 0)], Pass),
            ([(2, 1), (0, 3), (2, 0)], Pass),
            ([(3, 0), (1, 1), (1, 2)], Open),
            ([(3, 0), (1, 2), (1, 2)], Block),
            ([(0, 2), (0, 2), (3, 0)], Block),
        ] {
            let committee = |(yes, no)| GroupFacts {
                electorate: seats(3),
                approvals: seats(yes),
                refusals: seats(no),
                ..GroupFacts::default()
            };
            let groups = spoken.map(committee);
            let facts = Facts { groups: &groups, ..quiet(seats(9)) };
            assert_eq!(rule.verdict(&facts), verdict, "{spoken:?}");

            let tabled = Facts { tabled: true, ..facts };
            assert_eq!(
                rule.verdict(&tabled),
                if verdict == Open { Lapse } else { verdict },
                "{spoken:?} at a meeting"
            );
        }
    }

    #[test]
    fn vetoes_have_their_time_and_approvals_wait_for_it() {
        let staged = Council {
            vetoes: Some(2),
            not_before: Some(Ticks(3)),
            veto_for: Some(Ticks(7)),
            ..Council::of(2)
        };
        let silent = Council { approvals: 0, ..staged.clone() };

        for (rule, elapsed, yes, no, verdict) in [
            (&staged, 2, 5, 0, Open),
            (&staged, 6, 5, 1, Open),
            (&staged, 7, 2, 1, Pass),
            (&staged, 7, 1, 0, Open),
            (&staged, 0, 2, 2, Block),
            (&staged, 9, 0, 2, Block),
            (&silent, 6, 0, 0, Open),
            (&silent, 7, 0, 1, Pass),
            (&silent, 7, 0, 2, Block),
            (&Council { vetoes: None, ..staged.clone() }, 3, 2, 1, Pass),
        ] {
            let facts =
                Facts { elapsed: Ticks(elapsed), count: ballots(yes, no, 0), ..quiet(seats(5)) };
            assert_eq!(rule.verdict(&facts), verdict, "{rule:?} at {elapsed}: yes {yes}, no {no}");
        }

        assert_eq!((staged.wakes(), Council::of(2).wakes()), (Some(Ticks(7)), None));
    }
}
