//! Meetings: attendance and agendas.
//!
#![doc = include_str!("../../description/meetings.md")]

use crate::event::Event;
use crate::reuse::ReusableBuffer;
use crate::scenario::{Meetings, Schedule};
use crate::world::World;
use crate::world::attention::readers::Flags;
use crate::world::attention::reading::JudgementContext;
use crate::world::decisions::slot::Slot;
use folkmoot_base::dice::{Key, Purpose};
use folkmoot_base::rules::Stage;
use folkmoot_base::units::{BodyId, PartyId, Ratio, Tick, Ticks};

/// The agenda of every body, and who is present at the meeting under way.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Agendas {
    pub(super) bodies: Vec<Agenda>,
    roster: Vec<PartyId>,
    audit: AuditOrder,
    /// No meeting of any kind falls before this tick.
    earliest_meeting: Tick,
}

/// The progress of an audit that a meeting must order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum AuditOrder {
    #[default]
    NotDue,
    /// It waits for a regular meeting.
    Due,
    /// It is business before this body, until a meeting has its quorum.
    Before(BodyId),
    /// It is held next morning.
    Ordered,
}

/// What waits for one body, and the meetings that are due besides its regular ones.
#[derive(Clone, Debug, Default)]
pub(super) struct Agenda {
    /// The oldest first.
    pub items: Vec<Slot>,
    /// How many of the first items have been considered for a special meeting since the last meeting.
    pub n_canvassed: usize,
    pub special: Option<Sitting>,
    pub reconvened: Option<Sitting>,
}

/// A special or reconvened meeting.
#[derive(Clone, Copy, Debug)]
pub(super) struct Sitting {
    pub on: Tick,
    /// It takes up the items that came before the body on this tick or earlier.
    pub notified_by: Tick,
}

/// Meetings that do not follow a period are numbered by their tick, from here.
const FIRST_DATED_MEETING: u64 = 1 << 32;

impl Agendas {
    /// Empty agendas for this many bodies.
    pub fn restart(&mut self, n_bodies: usize) {
        self.bodies.resize_with(n_bodies, Agenda::default);
        for agenda in &mut self.bodies {
            *agenda = Agenda { items: agenda.items.emptied(), ..Agenda::default() };
            agenda.items.reserve(16);
        }
        self.roster.clear();
        self.audit = AuditOrder::NotDue;
        self.reschedule();
    }

    /// The dates of meetings may have changed.
    pub fn reschedule(&mut self) {
        self.earliest_meeting = Tick(0);
    }

    /// Who is at the meeting under way.
    pub fn present(&self) -> &[PartyId] {
        &self.roster
    }

    /// A proposal waits for a meeting of this body.
    pub fn put_on_agenda(&mut self, body: BodyId, slot: Slot) {
        self.bodies[body.idx()].items.push(slot);
    }

    /// It waits no longer, if it did.
    pub fn take_off_agenda(&mut self, body: BodyId, slot: Slot) {
        let agenda = &mut self.bodies[body.idx()];
        if let Some(at) = agenda.items.iter().position(|waiting| *waiting == slot) {
            agenda.items.remove(at);
            agenda.n_canvassed -= usize::from(at < agenda.n_canvassed);
        }
    }
}

impl World<'_> {
    /// Returns whether a meeting may fall on this day.
    pub(crate) fn may_hold_meeting(&self) -> bool {
        self.agendas.earliest_meeting <= self.now
    }

    /// Holds the meetings of the day. Objections come first, then proposals, until the slots are used up.
    ///
    /// What an attender has not read is read at the meeting, at the expense of the days that follow.
    pub(crate) fn hold_meetings(&mut self) {
        for (id, body) in self.scenario.bodies.iter().enumerate() {
            let (id, now) = (BodyId::at(id), self.now);
            let Agenda { special, reconvened, n_canvassed, .. } = &mut self.agendas.bodies[id.idx()];
            let called = [special, reconvened].map(|sitting| sitting.take_if(|sitting| sitting.on <= now));
            if called.iter().any(Option::is_some) {
                *n_canvassed = 0;
            }
            let Some(meets) = &body.meets else { continue };
            // A meeting that was called for business which has gone since is cancelled.
            let [special, reconvened] =
                called.map(|sitting| sitting.map(|it| it.notified_by).filter(|by| self.has_business(id, *by)));
            let regular = self.regular_meeting(id);
            if (regular.is_some() || special.or(reconvened).is_some()) && !self.is_body_absent(id) {
                let subject = regular.unwrap_or_else(|| self.dated_meeting(id));
                self.gather_attendees(id, meets, subject, false);
                self.note_attendance(id, subject);
                let notified_by = regular.and_then(|_| now.0.checked_sub(meets.convening.notice.0)).map(Tick).max(special);
                if regular.is_some()
                    && meets.convening.orders_audit
                    && matches!(self.agendas.audit, AuditOrder::Due | AuditOrder::Before(_))
                {
                    self.agendas.audit = AuditOrder::Before(id);
                }
                let first = (regular.is_some() || special.is_some()).then_some(notified_by);
                self.hold_meeting((id, meets), regular.is_some(), first, reconvened);
            }
        }
        self.agendas.earliest_meeting = self.next_possible_meeting();
    }

    fn next_possible_meeting(&self) -> Tick {
        let called = self.agendas.bodies.iter().flat_map(|agenda| [agenda.special, agenda.reconvened]).flatten();
        let tomorrow = self.now + Ticks(1);
        let regular = self.scenario.bodies.iter().flat_map(|body| &body.meets).map(|meets| match meets.convening.schedule {
            Schedule::Periodic => tomorrow + Ticks(meets.every.0.max(1) - 1 - tomorrow.0 % meets.every.0.max(1)),
            Schedule::Calendar(_) => tomorrow,
            Schedule::OnDemand => Tick::NEVER,
        });
        called.map(|sitting| sitting.on).chain(regular).min().unwrap_or(Tick::NEVER)
    }

    /// Returns whether an audit is held this morning: when it falls due, or else after the meeting that must order it.
    pub(in crate::world) fn take_audit_order(&mut self, falls_due: bool) -> bool {
        let order = std::mem::take(&mut self.agendas.audit);
        if !falls_due && order == AuditOrder::NotDue {
            return false;
        }
        let needs_order = self.scenario.bodies.iter().flat_map(|body| &body.meets).any(|meets| meets.convening.orders_audit);
        let is_held = order == AuditOrder::Ordered || !needs_order;
        if !is_held {
            self.agendas.audit = if order == AuditOrder::NotDue { AuditOrder::Due } else { order };
        }
        is_held
    }

    /// Meetings that fall on the same day are held as one, in which reconvened business keeps its own quorum.
    ///
    /// * `first`: if this is a first attempt, the tick by which its items must have come; `None` inside if nothing can have had notice.
    /// * `second`: the same for a reconvened meeting.
    fn hold_meeting(
        &mut self,
        (id, meets): (BodyId, &Meetings),
        is_regular: bool,
        first: Option<Option<Tick>>,
        second: Option<Tick>,
    ) {
        let present = u32::try_from(self.agendas.roster.len()).expect("members are counted in u32");
        let still_there = self.seats.members(id).filter(|party| self.parties.active[party.idx()]).count() as u64;
        let base = still_there + if meets.convening.counts_vacancies { self.n_vacant_offices(id) } else { 0 };
        let reaches = |quorum: Option<Ratio>| quorum.is_none_or(|quorum| quorum.is_reached_by(u64::from(present), base));
        let (rules, is_quorate) = (&meets.convening, first.is_some() && reaches(meets.quorum));
        let has_notice = first.flatten().max(second);
        let second = second.filter(|_| reaches(rules.reconvene.map_or(meets.quorum, |reconvene| reconvene.quorum)));
        let notified_by = first.flatten().filter(|_| is_quorate).max(second);
        self.events.push(Event::Met(id, present, is_quorate || second.is_some()));
        let (is_held, mut slots) = ((is_quorate || second.is_some()) && present > 0, meets.slots.unwrap_or(u32::MAX));
        if is_held {
            self.hear_objections(id, &mut slots);
        }
        let admits = |stage: &Stage| match stage.meeting_quorum {
            None => is_held.then_some(notified_by),
            own => reaches(own).then_some(has_notice),
        };
        self.handle_agenda(id, slots, admits, rules.is_notice_waivable && u64::from(present) == still_there);
        if is_held && self.agendas.audit == AuditOrder::Before(id) {
            self.agendas.audit = AuditOrder::Ordered;
            self.events.push(Event::AuditOrdered(id));
        }
        self.agendas.bodies[id.idx()].n_canvassed = 0;
        let reconvene = rules.reconvene.filter(|reconvene| is_regular || !reconvene.is_regular_only);
        if let (Some(notified_by), Some(reconvene)) = (first.filter(|_| !is_quorate), reconvene) {
            self.adjourn(id, notified_by, reconvene.after);
        }
        if is_regular && rules.seat_lost_after.is_some() {
            self.count_absences(id);
        }
    }

    /// Sets a date for the business of a meeting that missed its quorum, unless there is none or a date is set already.
    fn adjourn(&mut self, body: BodyId, notified_by: Option<Tick>, after: Ticks) {
        let is_free = self.agendas.bodies[body.idx()].reconvened.is_none();
        if let Some(notified_by) = notified_by.filter(|by| is_free && self.has_business(body, *by)) {
            let on = self.now + after;
            self.agendas.bodies[body.idx()].reconvened = Some(Sitting { on, notified_by });
            self.events.push(Event::Adjourned(body, on.0));
        }
    }

    /// Returns whether an objection or an audit waits for a body, or an item that came by this tick and has not been taken up.
    pub(crate) fn has_business(&self, body: BodyId, notified_by: Tick) -> bool {
        let mut stages = self.agendas.bodies[body.idx()].items.iter().map(|slot| self.stage_state(*slot));
        stages.any(|stage| !stage.tabled && stage.opened <= notified_by)
            || self.objections.waiting_for(body).next().is_some()
            || self.agendas.audit == AuditOrder::Before(body)
    }

    /// Members who are known to miss today's regular meeting of a body; `None` if it has none that takes up a proposal of today.
    pub(in crate::world) fn known_absentees(&self, body: BodyId) -> Option<impl Iterator<Item = PartyId>> {
        let meets = self.scenario.bodies[body.idx()].meets.as_ref().filter(|meets| meets.convening.notice == Ticks(0))?;
        let subject = self.regular_meeting(body)?;
        let is_excused = move |party: &PartyId| {
            let attendance =
                self.scenario.groups[self.parties.group[party.idx()].idx()].attendance(&self.scenario.bodies[body.idx()], meets);
            let known = (1.0 - attendance.value()) * self.scenario.organisation.prices.apologies.value();
            self.uniform_draw(*party, Purpose::Attendance, subject) > 1.0 - known
        };
        Some(self.seats.members(body).filter(move |party| !self.parties.active[party.idx()] || is_excused(party)))
    }

    /// Returns the address of the random numbers of today's regular meeting; `None` if a body has none.
    fn regular_meeting(&self, id: BodyId) -> Option<Key> {
        let body = &self.scenario.bodies[id.idx()];
        let Meetings { every, convening, .. } = body.meets.as_ref()?;
        match &convening.schedule {
            Schedule::Periodic => (self.now.0 + 1).is_multiple_of(every.0).then(|| body.key.nth(u64::from(self.now.0 / every.0))),
            Schedule::Calendar(dates) => dates.includes(self.now.0).then(|| self.dated_meeting(id)),
            Schedule::OnDemand => None,
        }
    }

    /// Finds who comes to a meeting of a body today, whether that is a regular one or not.
    pub(in crate::world) fn gather_todays_attendees(&mut self, id: BodyId, meets: &Meetings) {
        self.gather_attendees(id, meets, self.regular_meeting(id).unwrap_or_else(|| self.dated_meeting(id)), true);
    }

    fn dated_meeting(&self, id: BodyId) -> Key {
        self.scenario.bodies[id.idx()].key.nth(FIRST_DATED_MEETING + u64::from(self.now.0))
    }

    /// Returns whether a party comes to today's meeting of a body in any case, because it is paid for an item of business.
    pub(in crate::world) fn is_paid_to_attend(&self, party: PartyId, body: BodyId) -> bool {
        let mut business = self.agendas.bodies[body.idx()].items.iter().copied().chain(self.objections.waiting_for(body));
        self.scenario.organisation.adversary.is_some() && business.any(|slot| self.is_paid_for(party, slot))
    }

    /// * `is_for_election`: insiders miss none.
    fn gather_attendees(&mut self, id: BodyId, meets: &Meetings, subject: Key, is_for_election: bool) {
        let mut roster = self.agendas.roster.emptied();
        for run in self.seats.runs(id) {
            let attendance = self.scenario.groups[run.group].attendance(&self.scenario.bodies[id.idx()], meets).value();
            let mut stream = self.rng.stream(Purpose::Attendance, subject, self.scenario.groups[run.group].key, 0);
            for k in 0..run.len {
                let party = PartyId(run.first.0 + k);
                let is_paid = || is_for_election && self.parties.bought[party.idx()] || self.is_paid_to_attend(party, id);
                let comes = stream.uniform() < attendance || is_paid();
                if comes && self.parties.active[party.idx()] && self.seats.is_held(id, run.seat + k) {
                    roster.push(party);
                }
            }
        }
        self.agendas.roster = roster;
    }

    /// Members who were not at the meeting that let a proposal pass read the minutes, at the expense of the days that follow.
    pub(in crate::world) fn read_minutes(&mut self, slot: Slot, body: BodyId) {
        let World { seats, states, proposals, reading_queue, events, rng: dice, parties, .. } = self;
        let minds = JudgementContext { scenario: self.scenario, dice, parties, proposals };
        let state = &mut states[slot.idx()];
        let proposal = state.proposal;
        for party in seats.members(body).filter(|party| parties.active[party.idx()]) {
            if minds.read(state, party) {
                events.push(Event::Read(party, proposal));
                reading_queue.charge_attention(party, proposals.need[proposal.idx()]);
            }
        }
    }

    /// Deals with the oldest items that somebody present may act on; the others wait and take no slot. Everybody present who may
    /// act on an item has read it then, and speaks.
    ///
    /// * `admits`: `None` for a stage whose quorum is missed; else the tick by which an item must have come, unless notice is waived.
    fn handle_agenda(&mut self, body: BodyId, slots: u32, admits: impl Fn(&Stage) -> Option<Option<Tick>>, waives_notice: bool) {
        let World {
            agendas, seats, routes, states, proposals, reading_queue, finished_reads, events, rng: dice, parties, ..
        } = self;
        let minds = JudgementContext { scenario: self.scenario, dice, parties, proposals };
        let mut left = slots;
        for slot in &agendas.bodies[body.idx()].items {
            let state = &mut states[slot.idx()];
            let proposal = state.proposal;
            let Some(notified_by) = admits(&routes[slot.idx()][state.stage_state.stage.idx()]) else { continue };
            let is_late = Some(state.stage_state.opened) > notified_by;
            if is_late && !waives_notice {
                continue;
            }
            let (mut spoke, has_deputies) = (0, state.stage_state.has_deputies);
            let mut speak = |party: PartyId| {
                if left == 0 || !state.readers.has(party, Flags::MAY_ACT) {
                    return;
                }
                if minds.read(state, party) {
                    events.push(Event::Read(party, proposal));
                    reading_queue.charge_attention(party, proposals.need[proposal.idx()]);
                }
                spoke += 1;
                finished_reads.push((party, *slot));
            };
            match has_deputies {
                // They are called in for their item.
                true => seats.chairs(body).for_each(&mut speak),
                false => agendas.roster.iter().copied().for_each(&mut speak),
            }
            if spoke > 0 {
                left -= 1;
                state.stage_state.tabled = true;
                state.stage_state.touched = true;
                events.extend(is_late.then_some(Event::NoticeWaived(body, proposal)));
                events.push(Event::Tabled(body, proposal, spoke));
            }
        }
    }
}
