//! Special meetings: the canvass for a waiting proposal, and the call that follows if enough
//! members support it.
//!
#![doc = include_str!("../../description/convening.md")]

use super::meetings::Sitting;
use super::readers::Flags;
use super::reading::JudgementContext;
use crate::event::Event;
use crate::scenario::{Convening, Meetings, SpecialMeetings};
use crate::world::{Attack, Attention, Bodies, Decisions, Members, Run, Slot};
use folkmoot_base::random::Purpose;
use folkmoot_base::units::{BodyId, PartyId, Ticks};

impl Attention {
    /// Picks the next proposal for which a special meeting of a body could be called today, lets
    /// the possible callers read it, and returns it; `None` if there is no such proposal.
    ///
    /// * `readers`: is filled with the members who could call the meeting and have read the
    ///   proposal, sorted by id.
    #[expect(clippy::too_many_arguments, reason = "the signature lists what it can change")]
    pub(crate) fn begin_canvass(
        &mut self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        attack: &Attack,
        events: &mut Vec<Event>,
        decisions: &mut Decisions,
        body: BodyId,
        readers: &mut Vec<PartyId>,
    ) -> Option<Slot> {
        let meets = run.in_force.bodies[body.idx()].meets.as_ref()?;
        let special =
            meets.convening.special.as_ref().filter(|_| !members.is_body_absent(run, body))?;
        let slot = self.next_item_to_canvass(run, decisions, body, meets, special)?;

        readers.clear();
        let asks_members = special.can_members_call()
            || meets.convening.is_notice_waivable && special.notice > Ticks(0);
        for caller in special.bodies.iter().copied().chain(asks_members.then_some(body)) {
            self.canvass(run, members, bodies, attack, events, decisions, caller, slot, readers);
        }

        readers.sort_unstable();
        readers.dedup();
        Some(slot)
    }

    /// Calls a special meeting of a body for a proposal if the call is automatic, or if
    /// `supporters`, sorted by id, are enough of its members or a majority of a body that may call
    /// it. The meeting follows after the notice period, or today if all members support the call
    /// and may waive notice.
    #[expect(clippy::too_many_arguments, reason = "the signature lists what it can change")]
    pub(crate) fn end_canvass(
        &mut self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        decisions: &Decisions,
        events: &mut Vec<Event>,
        body: BodyId,
        slot: Slot,
        supporters: &[PartyId],
    ) {
        let Some(Convening { special: Some(special), is_notice_waivable, .. }) =
            run.in_force.bodies[body.idx()].meets.as_ref().map(|meets| &meets.convening)
        else {
            return;
        };

        let (n_for, n_members) = bodies.count_among(members, body, supporters);
        let members_call =
            special.share.is_some_and(|share| share.is_reached_by(n_for.into(), n_members.into()))
                || special.members.is_some_and(|least| n_for >= least);
        let majority = |caller: &BodyId| {
            let (n_for, n_members) = bodies.count_among(members, *caller, supporters);
            (n_for > n_members / 2).then_some((*caller, n_for))
        };

        let own = special
            .is_automatic()
            .then_some((body, 0))
            .or((members_call && n_for > 0).then_some((body, n_for)));
        let Some((caller, n_callers)) = special.bodies.iter().find_map(majority).or(own) else {
            return;
        };

        let is_waived =
            *is_notice_waivable && special.notice > Ticks(0) && n_for > 0 && n_for == n_members;
        let on = if is_waived { run.now } else { run.now + special.notice };
        self.agendas.bodies[body.idx()].special = Some(Sitting { on, notified_by: run.now });
        self.agendas.reschedule();

        let proposal = decisions.states[slot.idx()].proposal;
        events.push(Event::MeetingCalled(body, proposal, caller, n_callers, on.0));
        if is_waived {
            events.push(Event::NoticeWaived(body, proposal));
        }
    }

    /// Returns the oldest proposal on a body's agenda that somebody wants a special meeting for,
    /// that has not been considered for one since the last meeting, and that no other meeting takes
    /// up soon. Marks that proposal and all older ones as considered. Returns `None` while a
    /// special meeting is pending.
    fn next_item_to_canvass(
        &mut self,
        run: &Run,
        decisions: &Decisions,
        body: BodyId,
        meets: &Meetings,
        special: &SpecialMeetings,
    ) -> Option<Slot> {
        let agenda = &mut self.agendas.bodies[body.idx()];
        while let Some(slot) =
            agenda.items.get(agenda.n_canvassed).copied().filter(|_| agenda.special.is_none())
        {
            agenda.n_canvassed += 1;

            let stage = &decisions.states[slot.idx()].stage_state;
            let regular = meets.next_regular(run.now.max(stage.opened + meets.convening.notice));
            let is_adjourned =
                agenda.reconvened.is_some_and(|sitting| stage.opened <= sitting.notified_by);
            if !stage.tabled
                && !is_adjourned
                && is_wanted(run, decisions, body, slot, special)
                && regular > run.now + special.notice.max(special.unless_within)
            {
                return Some(slot);
            }
        }

        None
    }

    /// Appends to `readers` the members of `body` who are reached when support for a special
    /// meeting is sought.
    ///
    /// Members who have read the proposal or are paid for it are always reached. Others are reached
    /// with their probability of attending; if the body never meets, with their group's turnout, or
    /// always if it is elected or no turnout is stated. A new reader pays with the attention of the
    /// following days.
    #[expect(clippy::too_many_arguments, reason = "the signature lists what it can change")]
    fn canvass(
        &mut self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        attack: &Attack,
        events: &mut Vec<Event>,
        decisions: &mut Decisions,
        body: BodyId,
        slot: Slot,
        readers: &mut Vec<PartyId>,
    ) {
        let rules = &run.in_force.bodies[body.idx()];
        let proposal = decisions.states[slot.idx()].proposal;
        let is_reached = |party: &PartyId| {
            let group = &run.in_force.groups[members.table.group()[party.idx()].idx()];
            let turnout = group.turnout_in(rules);
            let reach =
                rules.meets.as_ref().map(|meets| group.attendance(rules, meets)).or(turnout);
            let draw = || {
                members.uniform_draw(
                    run,
                    *party,
                    Purpose::Attendance,
                    decisions.proposals.lineage()[proposal.idx()].0,
                )
            };
            let knows = decisions.states[slot.idx()].readers.has(*party, Flags::READ)
                || attack.is_paid_for(members, decisions, *party, slot);
            knows || reach.is_none_or(|reach| draw() < reach.value())
        };

        let first = readers.len();
        readers.extend(bodies.active_members(members, body).filter(is_reached));

        let Decisions { states, proposals, .. } = decisions;
        let reading_queue = &mut self.reading_queue;
        let random = &run.rng;
        let parties = &members.table;
        let minds = JudgementContext { scenario: run.in_force, random, parties, proposals };
        for party in &readers[first..] {
            if minds.read(&mut states[slot.idx()], *party) {
                events.push(Event::Read(*party, proposal));
                reading_queue.charge_attention(*party, proposals.need()[proposal.idx()]);
            }
        }
    }
}

/// Returns whether anybody tries to call a meeting of `body` for a proposal: always for the
/// adversary's proposals, and otherwise with the probability `special.called`. Repeated calls draw
/// the same random number.
fn is_wanted(
    run: &Run,
    decisions: &Decisions,
    body: BodyId,
    slot: Slot,
    special: &SpecialMeetings,
) -> bool {
    let at = decisions.states[slot.idx()].proposal.idx();
    if special.called.num >= special.called.den || decisions.proposals.adversary()[at] {
        return true;
    }

    let lineage = decisions.proposals.lineage()[at].0;
    let key = run.in_force.bodies[body.idx()].key;
    run.rng.uniform(Purpose::Canvass, lineage, key, 0) < special.called.value()
}
