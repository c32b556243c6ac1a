//! The consent rule: a proposal passes if nobody has a reasoned objection.

use super::drafting_errors::Defect;
use super::objection::Test;
use super::optimistic::{Ground, default_judge};
use super::resolve::default_one;
use super::{Asks, Draft, Electors, Facts, Resolve, Rule, Verdict};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Consent: a request passes when all participants have responded and too few have a reasoned
/// objection to block it.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Consent {
    /// Who consents: a body, or `own_cell`.
    pub body: String,
    /// Number of objections that block a request, from 1. Default: 1.
    #[serde(default = "default_one")]
    pub blocked_by: u32,
    /// Number of members who need not respond, from 1, provided that more than this number have.
    /// Absent: all must respond, except at meetings.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub missing: Option<u32>,
    /// Valid grounds for an objection. Absent: any but private interest.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub grounds: Option<Vec<Ground>>,
    /// Further tests that an objection must all pass. An objection to a request that diverts money
    /// is always valid. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tests: Vec<Test>,
    /// Who judges whether an objection has valid grounds: `nobody`, `other_members` or a body.
    /// Default: `nobody`.
    #[serde(default = "default_judge", skip_serializing_if = "is_nobody")]
    pub judged_by: String,
}

fn is_nobody(judge: &str) -> bool {
    judge == "nobody"
}

impl Resolve for Consent {
    type Written = Consent;

    fn body(written: &Consent) -> Option<&str> {
        Some(&written.body)
    }

    fn is_talked_over(_written: &Consent) -> bool {
        true
    }

    fn judged_by(written: &Consent) -> &str {
        &written.judged_by
    }

    fn resolve(written: &Consent, draft: &mut dyn Draft) -> Consent {
        draft.at_least_one("blocked_by", "objection", written.blocked_by);
        if let Some(missing) = written.missing {
            draft.at_least_one("missing", "member", missing);
        }
        written.clone()
    }
}

impl Consent {
    /// Returns whether an objection must meet any condition: listed grounds, tests or a judge's
    /// ruling.
    pub fn has_grounds(&self) -> bool {
        self.grounds.is_some() || !self.tests.is_empty() || self.judged_by != "nobody"
    }

    /// Creates a consent rule that this many objections block, on any grounds and without a judge.
    pub fn blocked_by(objections: u32) -> Consent {
        let body = String::new();
        let judged_by = default_judge();
        Consent {
            body,
            blocked_by: objections,
            missing: None,
            grounds: None,
            tests: Vec::new(),
            judged_by,
        }
    }
}

impl Rule for Consent {
    /// Blocks as soon as enough objections stand, and otherwise passes once all have answered.
    ///
    /// A meeting settles the question, since absent members do not object. Between meetings silence
    /// is not consent: all but those who may be `missing` must have spoken. An objection under
    /// judgement keeps the stage open. Before a body without members, the proposal lapses.
    ///
    /// # Source
    /// Holacracy constitution v5, art. 3.2-3.3, which has one objection block; the asynchronous
    /// form there takes silence for consent, which here is [`super::Optimistic`]. Those who may be
    /// missing: rust-lang/rfcbot-rs @882991bc, `src/github/nag.rs`.
    fn verdict(&self, facts: &Facts) -> Verdict {
        let members = facts.electorate.seats;
        let yes = facts.count.yes.seats;
        let objections = facts.objections.seats;
        let spoken = yes + objections;
        let silent = members.saturating_sub(yes + objections);
        // No more are missing than may be, and more have spoken.
        let few = |missing| silent <= missing && silent < spoken;
        if members == 0 {
            Verdict::Lapse
        } else if objections >= self.blocked_by {
            Verdict::Block
        } else if facts.pending.seats == 0
            && (facts.tabled || silent == 0 || self.missing.is_some_and(few))
        {
            Verdict::Pass
        } else {
            Verdict::Open
        }
    }

    fn asks(&self) -> Asks {
        Asks::Consent
    }

    fn grounds(&self) -> Option<&[Ground]> {
        self.grounds.as_deref()
    }

    fn tests(&self) -> &[Test] {
        &self.tests
    }

    fn check(&self, electors: &Electors) -> Vec<Defect> {
        Vec::from_iter(Defect::too_many_objections(
            "blocked_by",
            self.blocked_by,
            "objections",
            electors.seats,
        ))
    }
}

#[cfg(test)]
mod tests {
    use super::super::fixture::{ballots, quiet, seats};
    use super::*;
    use Verdict::{Block, Lapse, Open, Pass};

    /// Objections that block; then of five members: consents, objections, objections still judged,
    /// tabled; verdict.
    #[track_caller]
    fn check(rows: &[(u32, (u32, u32, u32), bool, Verdict)]) {
        for &(blocked_by, (yes, objections, pending), tabled, verdict) in rows {
            let spoken = Facts { count: ballots(yes, 0, 0), tabled, ..quiet(seats(5)) };
            let facts = Facts { objections: seats(objections), pending: seats(pending), ..spoken };
            let case = format!(
                "{yes} consent, {objections} of {blocked_by} object, {pending} judged, tabled {tabled}"
            );
            assert_eq!(Consent::blocked_by(blocked_by).verdict(&facts), verdict, "{case}");
        }
    }

    #[test]
    fn a_meeting_takes_absence_for_consent() {
        check(&[
            (1, (0, 0, 0), true, Pass),
            (1, (3, 0, 0), true, Pass),
            (1, (4, 1, 0), true, Block),
            (2, (4, 1, 0), true, Pass),
            (2, (0, 2, 0), true, Block),
        ]);
    }

    #[test]
    fn between_meetings_everybody_must_speak() {
        check(&[
            (1, (0, 0, 0), false, Open),
            (1, (4, 0, 0), false, Open),
            (1, (5, 0, 0), false, Pass),
            (2, (3, 1, 0), false, Open),
            (2, (4, 1, 0), false, Pass),
        ]);
    }

    #[test]
    fn enough_objections_block_before_all_have_spoken() {
        check(&[
            (1, (0, 1, 0), false, Block),
            (2, (0, 1, 0), false, Open),
            (2, (0, 2, 0), false, Block),
        ]);
    }

    #[test]
    fn an_objection_under_judgement_keeps_it_open() {
        check(&[
            (1, (4, 0, 1), false, Open),
            (2, (4, 1, 1), false, Open),
            (1, (5, 0, 0), false, Pass),
        ]);
    }

    #[test]
    fn a_body_without_members_consents_to_nothing() {
        for tabled in [false, true] {
            assert_eq!(Consent::blocked_by(1).verdict(&Facts { tabled, ..quiet(seats(0)) }), Lapse);
        }
    }

    #[test]
    fn a_meeting_waits_for_those_who_judge() {
        check(&[
            (1, (4, 0, 1), true, Open),
            (1, (4, 1, 1), true, Block),
            (1, (5, 0, 0), true, Pass),
        ]);
    }

    #[test]
    fn two_may_be_missing_where_the_rule_says_so() {
        // rust-lang/rfcbot-rs: of eight reviewers six must have ticked, of three two; no concern
        // may be open.
        let rule = Consent { missing: Some(2), ..Consent::blocked_by(1) };
        for (members, yes, pending, verdict) in [
            (8, 5, 0, Open),
            (8, 6, 0, Pass),
            (8, 6, 1, Open),
            (3, 2, 0, Pass),
            (4, 2, 0, Open),
            (4, 3, 0, Pass),
        ] {
            let facts = Facts {
                count: ballots(yes, 0, 0),
                pending: seats(pending),
                ..quiet(seats(members))
            };
            assert_eq!(rule.verdict(&facts), verdict, "{yes} of {members}, {pending} judged");
        }
    }
}
