//! The stages in which members have a duty to answer: signatures, a board's written votes, any
//! window for a request that was reported as a theft, and every stage of an elective body.

use super::{Body, BodyKind, Scenario, has_deadline};
use folkmoot_base::rules::route::{Decider, Next};
use folkmoot_base::rules::{Asks, Mechanism, Stage};
use folkmoot_base::units::{BodyId, Ticks};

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

/// Returns the period within which the members of a body have a duty to answer; `None` if they have
/// no such duty in this stage. Elective seats have it in every stage with a deadline, and others
/// only in a vote on one proposal. Signatures have a duty of their own.
fn period_to_answer(stage: &Stage, body: &Body) -> Option<Ticks> {
    let is_written_vote = stage.mechanism.asks() == Asks::Ballot && !stage.mechanism.is_joint();
    let has_duty = (is_written_vote || body.is_elective()) && n_signatures(stage) == 0;
    if has_duty && has_deadline(stage) { stage.mechanism.clock() } else { None }
}

/// Returns whether a stage waits for the holders of elective seats without any deadline, as a round
/// of consent by email does.
fn waits_for_office(stage: &Stage, body: &Body) -> bool {
    body.is_elective() && !stage.at_meeting && !stage.asks_nobody() && !has_deadline(stage)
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
    /// Returns the factor on members' diligence in a stage of `body` with `n_seats` seats. It is 1
    /// in a board's written vote, and 0 in a stage without a duty to answer in time. It falls in
    /// proportion as the body is larger than a board, or the period shorter than `signs_within`.
    pub(crate) fn duty_to_vote(&self, stage: &Stage, body: &Body, n_seats: u32) -> f64 {
        let Some(period) = period_to_answer(stage, body) else { return 0.0 };

        let time_to_answer = self.organisation.vigilance.signs_within.in_days();
        let for_time = (self.clock.days(period) / time_to_answer).min(1.0);
        for_time * share_of_duty(n_seats)
    }

    /// Returns the factor on members' diligence in a stage that all seats of `body` decide, or its
    /// panel.
    pub fn duty_in(&self, stage: &Stage, body: &Body) -> f64 {
        let n_seats = self.panel(stage, 0).unwrap_or_else(|| body.seats(&self.groups));
        self.duty_to_vote(stage, body, n_seats)
    }

    /// Returns whether some member is diligent in a stage with a deadline, in any version of the
    /// rules.
    pub(crate) fn may_have_duty_to_read(&self) -> bool {
        self.has_stage(&|rules, stage, body| {
            let mut groups = body.groups.iter().map(|id| &rules.groups[id.idx()]);
            has_deadline(stage) && groups.any(|group| group.diligence_in(body) > 0.0)
        })
    }

    /// Returns whether the `diligence` of the group with this name can make it read a reported
    /// theft, in any version of the rules.
    pub fn reads_reports(&self, name: &str) -> bool {
        self.has_stage(&|rules, stage, body| {
            has_window(stage) && rules.keeps_own_diligence(name, body)
        })
    }

    /// Returns whether the `diligence` of the group with this name applies to a written vote, in
    /// any version of the rules.
    pub fn uses_diligence_of(&self, name: &str) -> bool {
        self.has_stage(&|rules, stage, body| {
            rules.keeps_own_diligence(name, body) && rules.duty_in(stage, body) > 0.0
        })
    }

    /// Returns whether the `diligence` of the elected body with this name applies to a stage, in
    /// any version of the rules.
    pub fn uses_diligence_of_seats(&self, name: &str) -> bool {
        self.has_stage(&|rules, stage, body| {
            let mut offices = body.eligibility.among.iter().map(|id| &rules.bodies[id.idx()]);
            let is_own = body.name == name
                || body.elected.is_none() && offices.any(|office| office.name == name);
            is_own && body.is_elective() && rules.duty_in(stage, body) > 0.0
        })
    }

    /// Returns whether the group with this name sits in a body, and its own `diligence` applies.
    fn keeps_own_diligence(&self, name: &str, body: &Body) -> bool {
        let mut groups = body.groups.iter().map(|id| &self.groups[id.idx()]);
        !body.is_elective() && groups.any(|group| group.name == name && group.turnout.is_none())
    }

    /// Returns whether `fits` holds for some version of the rules, one of its stages, and a body
    /// that decides that stage.
    fn has_stage(&self, fits: &dyn Fn(&Scenario, &Stage, &Body) -> bool) -> bool {
        for (.., rules) in self.all_versions() {
            for stage in rules.kinds.iter().flat_map(|kind| &kind.route) {
                let mut bodies = (0..rules.bodies.len()).map(BodyId::at);
                if bodies.any(|id| {
                    rules.decides(id, stage) && fits(rules, stage, &rules.bodies[id.idx()])
                }) {
                    return true;
                }
            }
        }
        false
    }

    /// Returns whether a body decides a stage, at least for its own proposals.
    pub fn decides(&self, body: BodyId, stage: &Stage) -> bool {
        match stage.decider {
            Decider::Body(decider) => decider == body,
            Decider::OwnCell => {
                self.bodies[body.idx()].kind == BodyKind::Cell
                    || self.sources.iter().any(|source| source.own_body == body)
            }
            Decider::Nobody => false,
        }
    }

    /// Returns whether `signs_within` has an effect: on a signature, or on an answer within a
    /// period.
    pub fn has_duties(&self) -> bool {
        self.has_signatures()
            || self.has_stage(&|rules, stage, body| {
                let mut groups = body.groups.iter().map(|id| &rules.groups[id.idx()]);
                rules.duty_in(stage, body) > 0.0 && groups.any(|it| it.diligence_in(body) > 0.0)
            })
    }

    /// Returns whether any version of the rules waits for a signature, or for an answer that is due
    /// like one.
    pub fn has_signatures(&self) -> bool {
        self.has_stage(&|_, stage, body| n_signatures(stage) > 0 || waits_for_office(stage, body))
    }

    /// Returns the days within which every member of `body` looks at a request that waits for a
    /// signature in a stage; `None` unless all have that duty.
    pub fn days_to_sign(&self, stage: &Stage, body: &Body) -> Option<f64> {
        let duty = self.duty_to_sign(stage, body, body.seats(&self.groups))?;
        (duty.share >= 1.0).then(|| self.clock.days(duty.time + Ticks(1)))
    }

    /// Returns the duty to sign in a stage of `body` with `n_members`; `None` if it needs no
    /// signatures. Where no deadline is set, any answer of an elective seat is due like one.
    pub(crate) fn duty_to_sign(
        &self,
        stage: &Stage,
        body: &Body,
        n_members: u32,
    ) -> Option<DutyToSign> {
        let n_needed = match n_signatures(stage) {
            0 if waits_for_office(stage, body) => n_members.max(1),
            0 => return None,
            n_needed => n_needed,
        };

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
