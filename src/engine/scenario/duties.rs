//! The stages in which members have a duty to answer: signatures, a board's written votes, and any
//! window for a request that was reported as a theft.

use super::{Body, BodyKind, Scenario};
use folkmoot_base::rules::route::{Decider, Next};
use folkmoot_base::rules::{Asks, Mechanism, Stage};
use folkmoot_base::units::{GroupId, Ticks};

/// The most members per required signature at which all have a duty to sign; assumed. With more,
/// the stage gradually becomes a petition.
const MEMBERS_PER_SIGNATURE_WITH_WHOLE_DUTY: f64 = 10.0;

/// The most seats of a body whose members have the whole duty to take part in a written vote. The
/// largest of the real committees behind the default `diligence` has 29.
const SEATS_WITH_WHOLE_DUTY: f64 = 30.0;

/// The largest factor by which a deadline speeds up signers. Without this cap, signers would meet
/// any deadline, however short.
const MAX_HASTE: u32 = 5;

/// Returns the number of signatures that an executive or council stage requires outside meetings; 0
/// for any other stage, or if a lapse lets the proposal pass.
pub(super) fn n_signatures(stage: &Stage) -> u32 {
    // Where silence passes a proposal, members may merely object.
    if stage.at_meeting || matches!(stage.on_lapse, Next::Continue | Next::Accept) {
        return 0;
    }

    match &stage.mechanism {
        Mechanism::Executive(_) => 1,
        Mechanism::Council(rule) => rule.approvals.saturating_mul(rule.committees.unwrap_or(1)),
        Mechanism::Optimistic(_)
        | Mechanism::Vote(_)
        | Mechanism::Consent(_)
        | Mechanism::Timelock(_)
        | Mechanism::Conviction(_)
        | Mechanism::Hat(_)
        | Mechanism::Round(_)
        | Mechanism::Choice(_)
        | Mechanism::Dispute(_)
        | Mechanism::Jury(_) => 0,
    }
}

/// Returns the period of a vote on one proposal outside meetings; `None` for any other stage,
/// including one that collects signatures.
fn period_of_written_vote(stage: &Stage) -> Option<Ticks> {
    let is_written_vote = !stage.at_meeting
        && stage.mechanism.asks() == Asks::Ballot
        && !stage.mechanism.is_joint()
        && n_signatures(stage) == 0;
    if is_written_vote { stage.mechanism.clock() } else { None }
}

/// Returns whether members may vote on one proposal, or object to it, within a period outside
/// meetings.
fn has_window(stage: &Stage) -> bool {
    !stage.at_meeting
        && !stage.asks_nobody()
        && !stage.mechanism.is_joint()
        && stage.mechanism.clock().is_some()
}

/// Returns the share of a duty that each member of a body feels: 1 in a board, and less in
/// proportion as the body is larger.
fn share_of_duty(n_seats: u32) -> f64 {
    (SEATS_WITH_WHOLE_DUTY / f64::from(n_seats.max(1))).min(1.0)
}

/// Returns the factor on members' `diligence` in a stage with `n_seats` seats, once a proposal has
/// been reported as a theft; 0 for a stage without a window.
pub(crate) fn duty_after_report(stage: &Stage, n_seats: u32) -> f64 {
    if has_window(stage) { share_of_duty(n_seats) } else { 0.0 }
}

/// The duty to sign in one stage.
#[derive(Clone, Copy)]
pub(crate) struct DutyToSign {
    /// The most ticks that signers take to look at a proposal, after the tick on which the stage
    /// opens.
    pub time: Ticks,
    /// The probability that a member feels the duty, above 0 and up to 1.
    pub share: f64,
}

impl Scenario {
    /// Returns the factor on members' `diligence` in a stage with `n_seats` seats. It is 1 in a
    /// board's written vote, and 0 in a stage of another sort. It falls in proportion as the body
    /// is larger than a board, or the vote shorter than `signs_within`.
    pub(crate) fn duty_to_vote(&self, stage: &Stage, n_seats: u32) -> f64 {
        let Some(period) = period_of_written_vote(stage) else { return 0.0 };

        let time_to_answer = self.organisation.vigilance.signs_within.in_days();
        let for_time = (self.clock.days(period) / time_to_answer).min(1.0);
        for_time * share_of_duty(n_seats)
    }

    /// Returns whether some group is diligent and some version of the rules has a stage with a
    /// window, which a written vote is too.
    pub(crate) fn may_have_duty_to_read(&self) -> bool {
        let kinds = self.all_versions().flat_map(|(.., rules)| &rules.kinds);
        let mut stages = kinds.flat_map(|kind| &kind.route);
        self.groups.iter().any(super::Group::is_diligent) && stages.any(has_window)
    }

    /// Returns whether the `diligence` of the group with this name can make it read a reported
    /// theft, in any version of the rules.
    pub fn reads_reports(&self, name: &str) -> bool {
        let Some(at) = self.groups.iter().position(|group| group.name == name) else {
            return false;
        };

        self.groups[at].turnout.is_none()
            && self.all_versions().any(|(.., rules)| {
                let mut stages = rules.kinds.iter().flat_map(|kind| &kind.route);
                stages.any(|it| has_window(it) && rules.body_of(GroupId::at(at), it).is_some())
            })
    }

    /// Returns whether the `diligence` of the group with this name applies to a written vote, in
    /// any version of the rules.
    pub fn uses_diligence_of(&self, name: &str) -> bool {
        let Some(at) = self.groups.iter().position(|group| group.name == name) else {
            return false;
        };

        self.groups[at].turnout.is_none()
            && self.all_versions().any(|(.., rules)| {
                let mut stages = rules.kinds.iter().flat_map(|kind| &kind.route);
                stages.any(|stage| rules.duty_of_group(GroupId::at(at), stage) > 0.0)
            })
    }

    /// Returns the factor on a group's `diligence` in a stage, 0 to 1. It is 0 unless the stage is
    /// a written vote of the group's body.
    pub fn duty_of_group(&self, group: GroupId, stage: &Stage) -> f64 {
        let Some(body) = self.body_of(group, stage) else { return 0.0 };

        let n_seats = self.panel(stage, 0).unwrap_or_else(|| body.seats(&self.groups));
        self.duty_to_vote(stage, n_seats)
    }

    /// Returns the body in which a group decides a stage; `None` if the group has no seat there.
    fn body_of(&self, group: GroupId, stage: &Stage) -> Option<&Body> {
        match stage.decider {
            Decider::Body(body) => {
                Some(&self.bodies[body.idx()]).filter(|body| body.groups.contains(&group))
            }
            Decider::OwnCell => self
                .bodies
                .iter()
                .find(|body| body.kind == BodyKind::Cell && body.groups.contains(&group)),
            Decider::Nobody => None,
        }
    }

    /// Returns whether `signs_within` has an effect: on a signature, or on a written vote.
    pub fn has_duties(&self) -> bool {
        self.has_signatures()
            || self.groups.iter().any(|it| it.is_diligent() && self.uses_diligence_of(&it.name))
    }

    /// Returns whether any version of the rules waits for a signature.
    pub fn has_signatures(&self) -> bool {
        let kinds = self.all_versions().flat_map(|(.., rules)| &rules.kinds);
        kinds.flat_map(|kind| &kind.route).any(|stage| n_signatures(stage) > 0)
    }

    /// Returns the duty to sign in a stage of `n_members`; `None` if it needs no signatures.
    pub(crate) fn duty_to_sign(&self, stage: &Stage, n_members: u32) -> Option<DutyToSign> {
        let n_needed = n_signatures(stage);
        if n_needed == 0 {
            return None;
        }

        // The share falls faster than the members grow, or duty alone would fill any petition.
        let n_with_whole_duty = MEMBERS_PER_SIGNATURE_WITH_WHOLE_DUTY * f64::from(n_needed);
        let closeness = (n_with_whole_duty / f64::from(n_members.max(1))).min(1.0);
        let share = closeness * closeness * closeness;

        let days = self.organisation.vigilance.signs_within.in_days();
        let usual = Ticks((days / self.clock.days_per_tick()).ceil() as u32);
        let fastest = Ticks(usual.0 / MAX_HASTE);
        let time = stage.lapses_after.map_or(usual, |limit| limit.clamp(fastest, usual));

        // The tick on which the stage opens is the first.
        Some(DutyToSign { time: Ticks(time.0.saturating_sub(1)), share })
    }
}
