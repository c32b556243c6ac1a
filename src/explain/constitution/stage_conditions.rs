//! Describes the conditions that a stage can have under any rule.

use super::TextRenderer;
use crate::words::joined;
use folkmoot_base::rules::meeting_quorum::MeetingQuorum;
use folkmoot_base::rules::route::{Decider, Stage};
use folkmoot_base::text::{Prose, counted};
use folkmoot_base::units::KindId;

impl TextRenderer<'_> {
    /// Says who chairs a stage, who stands aside, when it is skipped and which objections count.
    pub(crate) fn conditions_clause(&self, kind: KindId, at: usize, stage: &Stage) -> Prose {
        let route = &self.scenario.kinds[kind.idx()].route;
        let office = stage.chair_office.map(|office| self.body_name(office));
        let deputy = stage
            .chair_office
            .and_then(|office| self.scenario.bodies[office.idx()].eligibility.deputy);
        let stands_in = |deputy| {
            format!(
                "if its holder is absent or takes no side, it passes to {}",
                self.the_body(deputy)
            )
        };
        let chair = office.or_else(|| stage.chair.map(|chair| self.scenario.people(chair.idx())));

        let recused: Vec<_> = stage
            .recused_groups
            .iter()
            .map(|group| format!("the {}", self.scenario.people(group.idx())))
            .collect();

        let meets = if let Decider::Body(body) = stage.decider {
            self.scenario.bodies[body.idx()].meets.as_ref()
        } else {
            None
        };
        let has_quorum =
            stage.at_meeting && meets.is_some_and(|meets| meets.first_quorum_for(stage).is_some());
        let counts_recused = has_quorum && (stage.recuses_proposer || stage.recuses_groups());

        Prose::default()
            .and_any(chair.map(|chair| format!("the casting vote belongs to the {chair}")))
            .and_any(deputy.map(stands_in))
            .and_any(stage.optional.map(|share| {
                format!("this step is optional: {share} of requests are taken to it, and the others skip it")
            }))
            .and_any(stage.own_quorum().map(meeting_quorum_text))
            .and_if(stage.is_at_same_meeting, same_meeting_text(route, at))
            .and_if(stage.is_skipped_if_urgent, "an emergency skips this step")
            .and_if(stage.recuses_proposer, "its proposer has no say")
            .and_if(stage.recuses_beneficiaries, "nobody who benefits from it has a say")
            .and_if(
                !recused.is_empty(),
                format!("no member of {} has a say", joined(&recused, "or")),
            )
            .and_if(
                counts_recused,
                "those who stand aside still count as present for the quorum of the meeting",
            )
            .then(self.objection_clause(kind, stage))
    }

    /// Says how many requests a stage takes, and how fast.
    pub(crate) fn queue_clause(&self, stage: &Stage) -> Prose {
        let queue = |most| {
            format!(
                "this step takes {} at a time; the others wait in order",
                counted(most, "request")
            )
        };
        let pace = |period| {
            format!(
                "one request enters this step every {}; the others wait in order",
                self.fmt_time(period)
            )
        };
        Prose::default().and_any(stage.at_a_time.map(queue)).and_any(stage.one_per.map(pace))
    }
}

fn meeting_quorum_text(quorum: MeetingQuorum) -> String {
    if quorum.is_nominal() {
        return "a meeting takes this step however few are present".to_owned();
    }

    let who = super::meetings::who_must_attend(quorum, " of its members");
    format!(
        "whatever its usual quorum, a meeting takes this step if, and only if, {who} are present"
    )
}

/// Says that a stage follows the previous one at the same meeting. Two bodies share a meeting only
/// on a day on which both meet.
fn same_meeting_text(route: &[Stage], at: usize) -> &'static str {
    if route[..at].iter().any(|earlier| earlier.decider == route[at].decider) {
        "it is taken at the same meeting as the step before it"
    } else {
        "it is taken on the same day as the step before it, if its body meets then"
    }
}
