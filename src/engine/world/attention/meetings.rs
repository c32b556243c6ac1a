//! Meetings: their dates, quorums and agendas.
//!
#![doc = include_str!("../../description/meetings.md")]

use super::attendance::{dated_meeting, regular_meeting};
use super::discussion::Floor;
use super::readers::Flags;
use super::reading::JudgementContext;
use super::roll_call::RollCall;
use crate::event::{Event, Obstacle};
use crate::reuse::ReusableBuffer;
use crate::scenario::{Meetings, Schedule};
use crate::world::{Attention, Decisions, Members, Run, Slot};
use folkmoot_base::random::Key;
use folkmoot_base::rules::Stage;
use folkmoot_base::rules::meeting_quorum::{MeetingQuorum, Presence};
use folkmoot_base::units::{BodyId, PartyId, Tick, Ticks};

/// The agenda of every body, and who is present at the meeting under way.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Agendas {
    pub(super) bodies: Vec<Agenda>,
    pub(super) roster: Vec<PartyId>,
    audit: AuditOrder,
    /// No meeting of any kind falls before this tick.
    earliest_meeting: Tick,
}

/// The progress of an audit that a meeting must order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum AuditOrder {
    #[default]
    NotDue,
    /// The audit waits for a regular meeting.
    Due,
    /// The audit is on this body's agenda, until a meeting has its quorum.
    Before(BodyId),
    /// The audit is held at the start of the next tick.
    Ordered,
}

/// What waits for one body, and the meetings that are due besides its regular ones.
#[derive(Clone, Debug, Default)]
pub(super) struct Agenda {
    /// The proposals that wait for a meeting, the oldest first.
    pub items: Vec<Slot>,
    /// How many of the first items have been considered for a special meeting since the last
    /// meeting.
    pub n_canvassed: usize,
    pub special: Option<Sitting>,
    pub reconvened: Option<Sitting>,
    /// The day of the body's last meeting, and what that meeting could decide. Kept only if a stage
    /// may follow another at the same meeting.
    last_meeting: Option<(Tick, MeetingPowers)>,
    last_attendees: Vec<PartyId>,
}

/// A special or reconvened meeting.
#[derive(Clone, Copy, Debug)]
pub(super) struct Sitting {
    pub on: Tick,
    /// The meeting takes up the items that came before the body on this tick or earlier.
    pub notified_by: Tick,
}

/// A meeting of one body that is held today.
#[derive(Clone, Copy)]
pub(in crate::world) struct Meeting {
    /// The key that addresses the meeting's random numbers.
    pub subject: Key,
    pub is_regular: bool,
    /// Whether the meeting is a regular or special one, and not only a reconvened one.
    is_first_attempt: bool,
    /// The last tick on which an item may have reached the body to have due notice for this regular
    /// or special meeting; `None` if no item can have.
    notified_by: Option<Tick>,
    /// The last tick on which an item may have reached the body to count as reconvened business;
    /// `None` if no business is reconvened.
    reconvened: Option<Tick>,
}

/// Which business a meeting may decide, given its attendance, quorum and notice.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct MeetingPowers {
    /// Whether a member attends in person, and the quorum for some of the meeting's business is
    /// met.
    pub is_held: bool,
    /// How many items the meeting can still take up.
    pub slots: u32,
    presence: Presence,
    /// Whether this is a regular or special meeting, not only a reconvened one, and has its quorum.
    is_quorate: bool,
    /// The last tick on which an item may have reached the body to be taken up under the quorum
    /// that was met; `None` if no item qualifies.
    notified_by: Option<Tick>,
    /// The last tick on which an item may have reached the body to have due notice, whatever the
    /// quorum; `None` if no item can have.
    has_notice: Option<Tick>,
    waives_notice: bool,
}

/// Whether a meeting may take up the items of a stage.
#[derive(PartialEq, Eq)]
enum Admission {
    QuorumMissed,
    /// The quorum is met. Unless notice is waived, an item must have reached the body by this tick;
    /// `None` if no item can have had notice.
    IfNotifiedBy(Option<Tick>),
}

impl MeetingPowers {
    fn admits(&self, stage: &Stage) -> Admission {
        match stage.own_quorum() {
            None if self.is_held => Admission::IfNotifiedBy(self.notified_by),
            Some(quorum) if quorum.is_met(self.presence) => {
                Admission::IfNotifiedBy(self.has_notice)
            }
            None | Some(_) => Admission::QuorumMissed,
        }
    }
}

/// Emits that a meeting puts a proposal off, unless one has done so or taken it up in this stage.
fn put_off(events: &mut Vec<Event>, decisions: &mut Decisions, slot: Slot, obstacle: Obstacle) {
    let state = &mut decisions.states[slot.idx()];
    if !state.stage_state.tabled && !state.stage_state.is_put_off {
        state.stage_state.is_put_off = true;
        events.push(Event::PutOff(state.proposal, obstacle));
    }
}

impl Agendas {
    /// Resets to an empty agenda for each of `n_bodies` bodies.
    pub(crate) fn restart(&mut self, n_bodies: usize) {
        self.bodies.resize_with(n_bodies, Agenda::default);
        for agenda in &mut self.bodies {
            *agenda = Agenda {
                items: agenda.items.emptied(),
                last_attendees: agenda.last_attendees.emptied(),
                ..Agenda::default()
            };
            agenda.items.reserve(16);
        }
        self.roster.clear();
        self.audit = AuditOrder::NotDue;
        self.reschedule();
    }

    /// Forgets the cached date of the next meeting, because the dates may have changed.
    pub(crate) fn reschedule(&mut self) {
        self.earliest_meeting = Tick(0);
    }

    /// Returns the members who attend the meeting under way.
    pub(crate) fn present(&self) -> &[PartyId] {
        &self.roster
    }

    /// Returns whether a body has met today. Always `false` unless the scenario has a stage that
    /// follows another at the same meeting.
    pub(crate) fn has_met(&self, body: BodyId, today: Tick) -> bool {
        self.bodies[body.idx()].last_meeting.is_some_and(|(day, _)| day == today)
    }

    /// Adds a proposal to the end of a body's agenda.
    pub(crate) fn put_on_agenda(&mut self, body: BodyId, slot: Slot) {
        self.bodies[body.idx()].items.push(slot);
    }

    /// Removes a proposal from a body's agenda, if it is there.
    pub(crate) fn take_off_agenda(&mut self, body: BodyId, slot: Slot) {
        let agenda = &mut self.bodies[body.idx()];
        if let Some(at) = agenda.items.iter().position(|waiting| *waiting == slot) {
            agenda.items.remove(at);
            agenda.n_canvassed -= usize::from(at < agenda.n_canvassed);
        }
    }
}

impl Attention {
    /// Returns whether a meeting may fall on this day.
    pub(crate) fn may_hold_meeting(&self, run: &Run) -> bool {
        self.agendas.earliest_meeting <= run.now
    }

    /// Returns whether a meeting of a body is due today. It may yet be cancelled.
    pub(crate) fn is_meeting_due(&self, run: &Run, id: BodyId) -> bool {
        let Agenda { special, reconvened, .. } = &self.agendas.bodies[id.idx()];
        special.iter().chain(reconvened).any(|sitting| sitting.on <= run.now)
            || regular_meeting(run, id).is_some()
    }

    /// Returns the meeting that a body holds today, if any, and clears the special and reconvened
    /// meetings that are due. Meetings on the same day are held as one; a called meeting without
    /// business is cancelled. Puts a due audit on the agenda of a regular meeting that must order
    /// it.
    pub(crate) fn convene(
        &mut self,
        run: &Run,
        members: &Members,
        decisions: &Decisions,
        id: BodyId,
    ) -> Option<Meeting> {
        let now = run.now;
        let Agenda { special, reconvened, n_canvassed, .. } = &mut self.agendas.bodies[id.idx()];
        let called =
            [special, reconvened].map(|sitting| sitting.take_if(|sitting| sitting.on <= now));
        if called.iter().any(Option::is_some) {
            *n_canvassed = 0;
        }

        let meets = run.in_force.bodies[id.idx()].meets.as_ref()?;
        // A meeting that was called for business which has gone since is cancelled.
        let [special, reconvened] = called.map(|sitting| {
            sitting.map(|it| it.notified_by).filter(|by| self.has_business(decisions, id, *by))
        });
        let regular = regular_meeting(run, id);
        if regular.is_none() && special.or(reconvened).is_none() || members.is_body_absent(run, id)
        {
            return None;
        }

        if regular.is_some()
            && meets.convening.orders_audit
            && matches!(self.agendas.audit, AuditOrder::Due | AuditOrder::Before(_))
        {
            self.agendas.audit = AuditOrder::Before(id);
        }

        let notified_by = regular
            .and_then(|_| now.0.checked_sub(meets.convening.notice.0))
            .map(Tick)
            .max(special);
        Some(Meeting {
            subject: regular.unwrap_or_else(|| dated_meeting(run, id)),
            is_regular: regular.is_some(),
            is_first_attempt: regular.is_some() || special.is_some(),
            notified_by,
            reconvened,
        })
    }

    /// Notes the first day after today on which a meeting may fall.
    pub(crate) fn schedule_next_meeting(&mut self, run: &Run) {
        let called = self
            .agendas
            .bodies
            .iter()
            .flat_map(|agenda| [agenda.special, agenda.reconvened])
            .flatten();
        let tomorrow = run.now + Ticks(1);
        let regular = run.in_force.bodies.iter().flat_map(|body| &body.meets).map(|meets| {
            match meets.convening.schedule {
                Schedule::Periodic => {
                    tomorrow + Ticks(meets.every.0.max(1) - 1 - tomorrow.0 % meets.every.0.max(1))
                }
                Schedule::Calendar(_) => tomorrow,
                Schedule::OnDemand => Tick::NEVER,
            }
        });
        self.agendas.earliest_meeting =
            called.map(|sitting| sitting.on).chain(regular).min().unwrap_or(Tick::NEVER);
    }

    /// Returns whether an audit is held at the start of this tick. An audit that `falls_due` is
    /// held at once, unless a body's meeting must order it; the audit then stays pending until that
    /// order.
    pub(crate) fn take_audit_order(&mut self, run: &Run, falls_due: bool) -> bool {
        let order = std::mem::take(&mut self.agendas.audit);
        if !falls_due && order == AuditOrder::NotDue {
            return false;
        }
        let needs_order = run
            .in_force
            .bodies
            .iter()
            .flat_map(|body| &body.meets)
            .any(|meets| meets.convening.orders_audit);
        let is_held = order == AuditOrder::Ordered || !needs_order;
        if !is_held {
            self.agendas.audit = if order == AuditOrder::NotDue { AuditOrder::Due } else { order };
        }
        is_held
    }

    /// Tests a meeting's attendance against its quorum, emits `Met`, and returns which business the
    /// meeting may decide. Reconvened business has its own quorum.
    pub(crate) fn check_quorum(
        &self,
        events: &mut Vec<Event>,
        id: BodyId,
        meets: &Meetings,
        meeting: Meeting,
        count: RollCall,
    ) -> MeetingPowers {
        let is_met =
            |quorum: Option<MeetingQuorum>| quorum.is_none_or(|it| it.is_met(count.presence));
        let is_quorate = meeting.is_first_attempt && is_met(meets.first_quorum());
        let first = if is_quorate { meeting.notified_by } else { None };
        let second = if is_met(meets.second_quorum()) { meeting.reconvened } else { None };
        let can_decide = is_quorate || second.is_some();

        if count.n_represented > 0 {
            events.push(Event::Represented(id, count.n_represented));
        }
        events.push(Event::Met(id, count.n_in_person, can_decide));

        MeetingPowers {
            presence: count.presence,
            is_quorate,
            is_held: can_decide && count.n_in_person > 0,
            notified_by: first.max(second),
            has_notice: meeting.notified_by.max(meeting.reconvened),
            waives_notice: meets.convening.is_notice_waivable
                && count.n_in_person == count.n_members,
            slots: meets.slots.unwrap_or(u32::MAX),
        }
    }

    /// Ends a meeting. Orders the audit on its agenda if the meeting was held. If a first attempt
    /// missed its quorum and the rules provide for reconvening, sets a date for its business.
    pub(crate) fn close_meeting(
        &mut self,
        run: &Run,
        decisions: &Decisions,
        events: &mut Vec<Event>,
        id: BodyId,
        meeting: Meeting,
        powers: MeetingPowers,
    ) {
        if powers.is_held && self.agendas.audit == AuditOrder::Before(id) {
            self.agendas.audit = AuditOrder::Ordered;
            events.push(Event::AuditOrdered(id));
        }
        let Agendas { bodies, roster, .. } = &mut self.agendas;
        let agenda = &mut bodies[id.idx()];
        agenda.n_canvassed = 0;
        if run.features.same_meeting {
            agenda.last_meeting = Some((run.now, powers));
            agenda.last_attendees.clone_from(roster);
        }

        let reconvene = run.in_force.bodies[id.idx()]
            .meets
            .as_ref()
            .and_then(|meets| meets.convening.reconvene);
        let reconvene =
            reconvene.filter(|reconvene| meeting.is_regular || !reconvene.is_regular_only);
        if meeting.is_first_attempt
            && !powers.is_quorate
            && let Some(reconvene) = reconvene
        {
            self.adjourn(run, decisions, events, id, meeting.notified_by, reconvene.after);
        }
    }

    /// Sets a date for the business of a meeting that missed its quorum, unless there is none or a
    /// date is set already.
    fn adjourn(
        &mut self,
        run: &Run,
        decisions: &Decisions,
        events: &mut Vec<Event>,
        body: BodyId,
        notified_by: Option<Tick>,
        after: Ticks,
    ) {
        let is_free = self.agendas.bodies[body.idx()].reconvened.is_none();
        if let Some(notified_by) =
            notified_by.filter(|by| is_free && self.has_business(decisions, body, *by))
        {
            let on = run.now + after;
            self.agendas.bodies[body.idx()].reconvened = Some(Sitting { on, notified_by });
            events.push(Event::Adjourned(body, on.0));
        }
    }

    /// Returns whether a body has business for a meeting: an objection, an audit, or a proposal
    /// that reached the body by `notified_by` and has not been taken up.
    pub(crate) fn has_business(
        &self,
        decisions: &Decisions,
        body: BodyId,
        notified_by: Tick,
    ) -> bool {
        self.has_business_by(decisions, body, Some(notified_by))
    }

    /// Returns whether an objection, an audit or a proposal that has had notice and has not been
    /// taken up waits for a body.
    ///
    /// * `notified_by`: the last tick on which a proposal may have reached the body to have notice;
    ///   `None` if no proposal can have.
    fn has_business_by(
        &self,
        decisions: &Decisions,
        body: BodyId,
        notified_by: Option<Tick>,
    ) -> bool {
        let mut stages =
            self.agendas.bodies[body.idx()].items.iter().map(|slot| decisions.stage_state(*slot));
        stages.any(|stage| !stage.tabled && Some(stage.opened) <= notified_by)
            || decisions.objections.waiting_for(body).next().is_some()
            || self.agendas.audit == AuditOrder::Before(body)
    }

    /// Returns whether the meeting under way has anything to take up, if its quorum allows.
    pub(crate) fn is_meeting_needed(
        &self,
        decisions: &Decisions,
        body: BodyId,
        powers: MeetingPowers,
    ) -> bool {
        let notified_by = if powers.waives_notice { Some(Tick::NEVER) } else { powers.has_notice };
        self.has_business_by(decisions, body, notified_by)
    }

    /// Takes up the proposals on a body's agenda, oldest first, up to the meeting's limit on items.
    /// A proposal that lacks its quorum, its notice or an attendee who may act waits, and does not
    /// count towards the limit.
    pub(crate) fn handle_agenda(
        &mut self,
        floor: Floor,
        events: &mut Vec<Event>,
        decisions: &mut Decisions,
        body: BodyId,
        powers: MeetingPowers,
    ) {
        let mut left = powers.slots;
        self.report_missed_stage_quorum(events, decisions, body, powers);
        for at in 0..self.agendas.bodies[body.idx()].items.len() {
            let slot = self.agendas.bodies[body.idx()].items[at];
            let opened = Some(decisions.stage_state(slot).opened);
            let is_late = match powers.admits(decisions.stage(slot)) {
                Admission::IfNotifiedBy(notified_by) => Some(opened > notified_by),
                Admission::QuorumMissed => None,
            };

            let may_come_up = is_late.is_some_and(|is_late| !is_late || powers.waives_notice);
            if may_come_up && left > 0 {
                let proposal = decisions.states[slot.idx()].proposal;
                let waiver = (is_late == Some(true)).then_some(Event::NoticeWaived(body, proposal));
                if self.take_up(floor, events, decisions, body, slot, waiver) {
                    left -= 1;
                    continue;
                }
            }

            if may_come_up && left == 0 {
                put_off(events, decisions, slot, Obstacle::FullAgenda);
            } else if may_come_up || opened <= powers.has_notice {
                put_off(events, decisions, slot, Obstacle::Attendance);
            }
        }
    }

    /// Puts a stage that has just opened before the members who attended today's meeting of its
    /// body. Notice and the limit on items do not apply, but the stage's quorum does.
    pub(crate) fn continue_meeting(
        &mut self,
        floor: Floor,
        events: &mut Vec<Event>,
        decisions: &mut Decisions,
        body: BodyId,
        slot: Slot,
    ) {
        let Agendas { bodies, roster, .. } = &mut self.agendas;
        let Some((_, powers)) = bodies[body.idx()].last_meeting else { return };
        roster.clone_from(&bodies[body.idx()].last_attendees);

        let has_quorum = powers.admits(decisions.stage(slot)) != Admission::QuorumMissed;
        if !has_quorum && powers.is_held {
            events.push(Event::StageQuorumMissed(body, decisions.states[slot.idx()].proposal));
        }
        if !has_quorum || !self.take_up(floor, events, decisions, body, slot, None) {
            put_off(events, decisions, slot, Obstacle::Attendance);
        }
    }

    /// Lets the attendees read and discuss a proposal, marks it as taken up, and emits `waiver`.
    /// Returns `false`, and does nothing, if no attendee may act on the proposal.
    fn take_up(
        &mut self,
        floor: Floor,
        events: &mut Vec<Event>,
        decisions: &mut Decisions,
        body: BodyId,
        slot: Slot,
        waiver: Option<Event>,
    ) -> bool {
        let n_acting = self.read_at_meeting(floor, events, decisions, body, slot);
        if n_acting == 0 {
            return false;
        }

        let state = &mut decisions.states[slot.idx()];
        state.stage_state.tabled = true;
        state.stage_state.touched = true;
        events.extend(waiver);
        events.push(Event::Tabled(body, state.proposal, n_acting));

        if floor.run.features.discussion {
            self.discuss_at_meeting(floor, events, decisions, body, slot);
        }
        true
    }

    /// Reports the first item that a quorate meeting cannot take up, for lack of its stage's own
    /// quorum.
    fn report_missed_stage_quorum(
        &self,
        events: &mut Vec<Event>,
        decisions: &Decisions,
        body: BodyId,
        powers: MeetingPowers,
    ) {
        let is_left = |slot: &&Slot| {
            let state = decisions.stage_state(**slot);
            powers.admits(decisions.stage(**slot)) == Admission::QuorumMissed
                && !state.tabled
                && Some(state.opened) <= powers.has_notice
        };
        if powers.is_held
            && let Some(slot) = self.agendas.bodies[body.idx()].items.iter().find(is_left)
        {
            events.push(Event::StageQuorumMissed(body, decisions.states[slot.idx()].proposal));
        }
    }

    /// Lets every attendee who may act on a proposal read it and act today, and returns their
    /// number. If deputies decide the stage, everybody who may act is called in, whether attending
    /// or not.
    fn read_at_meeting(
        &mut self,
        Floor { run, members, bodies, .. }: Floor,
        events: &mut Vec<Event>,
        decisions: &mut Decisions,
        body: BodyId,
        slot: Slot,
    ) -> u32 {
        let Attention { agendas, reading_queue, finished_reads, .. } = self;
        let state = &mut decisions.states[slot.idx()];
        let proposals = &decisions.proposals;
        let scenario = run.in_force;
        let random = &run.rng;
        let parties = &members.table;
        let minds = JudgementContext { scenario, random, parties, proposals };

        let mut n_acting = 0;
        let has_deputies = state.stage_state.has_deputies;
        let mut read = |party: PartyId| {
            if !state.readers.has(party, Flags::MAY_ACT) {
                return;
            }
            if minds.read(state, party) {
                events.push(Event::Read(party, state.proposal));
                reading_queue.charge_attention(party, proposals.need()[state.proposal.idx()]);
            }
            n_acting += 1;
            finished_reads.push((party, slot));
        };

        if has_deputies {
            // They are called in for their item.
            bodies.seats.chairs(body).for_each(&mut read)
        } else {
            agendas.roster.iter().copied().for_each(&mut read)
        }
        n_acting
    }
}
