//! The stages in which members have a duty to answer: signatures, and a board's written votes.

use super::{Body, BodyKind, Scenario};
use folkmoot_base::rules::route::{Decider, Next};
use folkmoot_base::rules::{Asks, Mechanism, Stage};
use folkmoot_base::units::{GroupId, Ticks};

/// The most members per required signature at which members have a duty to sign. With more, the
/// stage is a petition.
const MAX_MEMBERS_PER_SIGNATURE: u32 = 20;

/// The most seats of a body whose members have a duty to take part in a written vote.
const MAX_SEATS_WITH_DUTY_TO_VOTE: u32 = 50;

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

impl Scenario {
    /// Returns the factor on members' `diligence` in a stage with `n_seats` seats. It is 1 in a
    /// written vote of at most 50 seats, proportionally less if that vote is shorter than
    /// `signs_within`, and 0 in any other stage.
    pub(crate) fn duty_to_vote(&self, stage: &Stage, n_seats: u32) -> f64 {
        match period_of_written_vote(stage) {
            Some(period) if n_seats <= MAX_SEATS_WITH_DUTY_TO_VOTE => {
                let time_to_answer = self.organisation.vigilance.signs_within.in_days();
                (self.clock.days(period) / time_to_answer).min(1.0)
            }
            _ => 0.0,
        }
    }

    /// Returns whether some group is diligent and some version of the rules has a written vote. The
    /// sizes of bodies are ignored, since a body can shrink until voting becomes a duty.
    pub(crate) fn may_have_duty_to_vote(&self) -> bool {
        let kinds = self.all_versions().flat_map(|(.., rules)| &rules.kinds);
        let mut stages = kinds.flat_map(|kind| &kind.route);
        self.groups.iter().any(super::Group::is_diligent)
            && stages.any(|stage| period_of_written_vote(stage).is_some())
    }

    /// Returns whether the `diligence` of the group with this name applies to any stage, in any
    /// version of the rules.
    #[doc(hidden)]
    pub fn uses_diligence_of(&self, name: &str) -> bool {
        let Some(at) = self.groups.iter().position(|group| group.name == name) else {
            return false;
        };

        self.groups[at].turnout.is_none()
            && self.all_versions().any(|(.., rules)| {
                let mut stages = rules.kinds.iter().flat_map(|kind| &kind.route);
                stages.any(|stage| rules.has_duty_to_vote(GroupId::at(at), stage))
            })
    }

    /// Returns whether a group's members have a duty to vote in a stage: the stage is a written
    /// vote of their body, with at most 50 seats.
    #[doc(hidden)]
    pub fn has_duty_to_vote(&self, group: GroupId, stage: &Stage) -> bool {
        let is_duty_in = |body: &Body| {
            let n_seats = self.panel(stage, 0).unwrap_or_else(|| body.seats(&self.groups));
            body.groups.contains(&group) && self.duty_to_vote(stage, n_seats) > 0.0
        };
        match stage.decider {
            Decider::Body(body) => is_duty_in(&self.bodies[body.idx()]),
            Decider::OwnCell => {
                self.bodies.iter().filter(|body| body.kind == BodyKind::Cell).any(is_duty_in)
            }
            Decider::Nobody => false,
        }
    }

    /// Returns whether `signs_within` has an effect: on a signature, or on a written vote.
    #[doc(hidden)]
    pub fn has_duties(&self) -> bool {
        self.has_signatures()
            || self.groups.iter().any(|it| it.is_diligent() && self.uses_diligence_of(&it.name))
    }

    /// Returns whether any version of the rules waits for a signature.
    #[doc(hidden)]
    pub fn has_signatures(&self) -> bool {
        let kinds = self.all_versions().flat_map(|(.., rules)| &rules.kinds);
        kinds.flat_map(|kind| &kind.route).any(|stage| n_signatures(stage) > 0)
    }

    /// Returns the most ticks that signers take to look at a proposal after the tick on which a
    /// stage opens. Returns `None` if the stage needs no signatures, or has too many members per
    /// required signature for signing to be a duty.
    pub(crate) fn time_to_sign(&self, stage: &Stage, n_members: u32) -> Option<Ticks> {
        if n_members.max(1) > n_signatures(stage).saturating_mul(MAX_MEMBERS_PER_SIGNATURE) {
            return None;
        }

        let days = self.organisation.vigilance.signs_within.in_days();
        let usual = Ticks((days / self.clock.days_per_tick()).ceil() as u32);
        let fastest = Ticks(usual.0 / MAX_HASTE);
        let time = stage.lapses_after.map_or(usual, |limit| limit.clamp(fastest, usual));

        // The tick on which the stage opens is the first.
        Some(Ticks(time.0.saturating_sub(1)))
    }
}
