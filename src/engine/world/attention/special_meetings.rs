//! Special meetings: the canvass for a waiting proposal, and the call that follows if enough members support it.
//!
#![doc = include_str!("../../description/convening.md")]

use crate::event::Event;
use crate::scenario::{Convening, Meetings, SpecialMeetings};
use crate::world::World;
use crate::world::attention::meetings::Sitting;
use crate::world::attention::readers::Flags;
use crate::world::attention::reading::JudgementContext;
use crate::world::decisions::slot::Slot;
use folkmoot_base::dice::Purpose;
use folkmoot_base::units::{BodyId, PartyId, Ticks};

impl World<'_> {
    /// Returns the next proposal for which a special meeting of a body could be called today.
    ///
    /// * `readers`: is filled with the members who could call it and have read the proposal, in order.
    pub(crate) fn begin_canvass(&mut self, body: BodyId, readers: &mut Vec<PartyId>) -> Option<Slot> {
        let meets = self.scenario.bodies[body.idx()].meets.as_ref()?;
        let special = meets.convening.special.as_ref().filter(|_| !self.is_body_absent(body))?;
        let slot = self.next_item_to_canvass(body, meets, special)?;
        readers.clear();
        let asks_members = special.can_members_call() || meets.convening.is_notice_waivable && special.notice > Ticks(0);
        for caller in special.bodies.iter().copied().chain(asks_members.then_some(body)) {
            self.canvass(caller, slot, readers);
        }
        readers.sort_unstable();
        readers.dedup();
        Some(slot)
    }

    /// Calls a special meeting if the supporters of a proposal, given in order, are enough.
    pub(crate) fn end_canvass(&mut self, body: BodyId, slot: Slot, supporters: &[PartyId]) {
        let Some(Convening { special: Some(special), is_notice_waivable, .. }) =
            self.scenario.bodies[body.idx()].meets.as_ref().map(|meets| &meets.convening)
        else {
            return;
        };
        let (n_for, n_members) = self.count_among(body, supporters);
        let members_call = special.share.is_some_and(|share| share.is_reached_by(n_for.into(), n_members.into()))
            || special.members.is_some_and(|members| n_for >= members);
        let majority = |caller: &BodyId| {
            let (n_for, n_members) = self.count_among(*caller, supporters);
            (n_for > n_members / 2).then_some((*caller, n_for))
        };
        let own = special.is_automatic().then_some((body, 0)).or((members_call && n_for > 0).then_some((body, n_for)));
        let Some((caller, n_callers)) = special.bodies.iter().find_map(majority).or(own) else { return };
        let is_waived = *is_notice_waivable && special.notice > Ticks(0) && n_for > 0 && n_for == n_members;
        let on = if is_waived { self.now } else { self.now + special.notice };
        self.agendas.bodies[body.idx()].special = Some(Sitting { on, notified_by: self.now });
        self.agendas.reschedule();
        let proposal = self.states[slot.idx()].proposal;
        self.events.push(Event::MeetingCalled(body, proposal, caller, n_callers, on.0));
        if is_waived {
            self.events.push(Event::NoticeWaived(body, proposal));
        }
    }

    /// Returns the oldest item that has not been canvassed since the last meeting, and that no meeting is due to take up soon.
    fn next_item_to_canvass(&mut self, body: BodyId, meets: &Meetings, special: &SpecialMeetings) -> Option<Slot> {
        let agenda = &mut self.agendas.bodies[body.idx()];
        while let Some(slot) = agenda.items.get(agenda.n_canvassed).copied().filter(|_| agenda.special.is_none()) {
            agenda.n_canvassed += 1;
            let stage = &self.states[slot.idx()].stage_state;
            let regular = meets.next_regular(self.now.max(stage.opened + meets.convening.notice));
            let is_adjourned = agenda.reconvened.is_some_and(|sitting| stage.opened <= sitting.notified_by);
            if !stage.tabled && !is_adjourned && regular > self.now + special.notice.max(special.unless_within) {
                return Some(slot);
            }
        }
        None
    }

    /// A canvass reaches a member of a body as often as that member attends its meetings. Whoever it reaches reads the proposal, at
    /// the expense of the days that follow.
    fn canvass(&mut self, body: BodyId, slot: Slot, readers: &mut Vec<PartyId>) {
        let (rules, proposal) = (&self.scenario.bodies[body.idx()], self.states[slot.idx()].proposal);
        let is_reached = |party: &PartyId| {
            let group = &self.scenario.groups[self.parties.group[party.idx()].idx()];
            let turnout = group.turnout.filter(|_| rules.elected.is_none());
            let reach = rules.meets.as_ref().map(|meets| group.attendance(rules, meets)).or(turnout);
            let draw = || self.uniform_draw(*party, Purpose::Attendance, self.proposals.lineage[proposal.idx()].0);
            let knows = self.states[slot.idx()].readers.has(*party, Flags::READ) || self.is_paid_for(*party, slot);
            knows || reach.is_none_or(|reach| draw() < reach.value())
        };
        let first = readers.len();
        readers.extend(self.active_members(body).filter(is_reached));
        let World { states, proposals, reading_queue, events, rng: dice, parties, .. } = self;
        let minds = JudgementContext { scenario: self.scenario, dice, parties, proposals };
        for party in &readers[first..] {
            if minds.read(&mut states[slot.idx()], *party) {
                events.push(Event::Read(*party, proposal));
                reading_queue.charge_attention(*party, proposals.need[proposal.idx()]);
            }
        }
    }

    /// Returns how many members of a body are among these parties, and how many it has.
    fn count_among(&self, body: BodyId, parties: &[PartyId]) -> (u32, u32) {
        let add = |(among, all), party| (among + u32::from(parties.binary_search(&party).is_ok()), all + 1);
        self.active_members(body).fold((0, 0), add)
    }

    fn active_members(&self, body: BodyId) -> impl Iterator<Item = PartyId> {
        self.seats.members(body).filter(|party| self.parties.active[party.idx()])
    }
}
