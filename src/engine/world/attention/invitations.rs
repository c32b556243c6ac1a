//! Asks members to read for a stage, and stops their reading when it closes.

use super::fixed_turnout::stated_turnout;
use crate::scenario::has_deadline;
use crate::world::{Attack, Attention, Bodies, Decisions, Members, Run, Slot};
use folkmoot_base::units::{GroupId, PartyId, Tick};
use std::ops::Range;

impl Attention {
    /// Stops all reading for a stage whose time has run out, from the start of this tick, and drops
    /// today's pending responses to the proposal. Does nothing if the stage has no time limit or
    /// reading has already stopped.
    pub(crate) fn close_expired_stage(
        &mut self,
        run: &Run,
        bodies: &Bodies,
        decisions: &mut Decisions,
        slot: Slot,
    ) {
        if decisions.stage_state(slot).stopped < Tick::NEVER
            || decisions.stage(slot).mechanism.clock().is_none()
        {
            return;
        }
        // A window of no length closes at the start of the tick on which it opened: whoever was
        // asked then is not asked twice by the next stage.
        self.finished_reads.retain(|(_, asked)| *asked != slot);
        self.stop_proposal_reading(bodies, decisions, slot, run.now);
    }

    /// Removes a proposal from all reading queues and from its body's agenda, as of the start of
    /// tick `morning`. The readers' progress is kept. Does nothing if reading has already stopped.
    pub(crate) fn stop_proposal_reading(
        &mut self,
        bodies: &Bodies,
        decisions: &mut Decisions,
        slot: Slot,
        morning: Tick,
    ) {
        if decisions.stage_state(slot).stopped < Tick::NEVER {
            return;
        }
        self.stop_reading(bodies, decisions, slot, morning);
        if let Some(body) = bodies.seats.row(decisions.stage_state(slot).row).body {
            self.agendas.take_off_agenda(body, slot);
        }
    }

    /// Asks a range of a group's members to read a proposal: by the group's stated turnout if the
    /// stage has a deadline, and otherwise by their attention, unless the stage is decided at a
    /// meeting.
    #[inline(always)]
    #[expect(clippy::too_many_arguments, reason = "the signature lists what it can change")]
    pub(crate) fn ask(
        &mut self,
        run: &Run,
        members: &Members,
        attack: &Attack,
        decisions: &mut Decisions,
        slot: Slot,
        group: usize,
        range: Range<usize>,
    ) {
        let stage = decisions.stage(slot);
        if let Some(turnout) = stated_turnout(run, decisions, slot, group)
            && has_deadline(stage)
        {
            self.schedule_turnout(run, members, attack, decisions, slot, group, range, turnout);
        } else if !stage.at_meeting {
            self.assign_to_readers(run, members, decisions, slot, group, range);
        }
    }

    /// Seats one more member in an open stage, and asks that member to read the proposal. The
    /// electorate must be counted anew afterwards.
    pub(crate) fn invite_late(
        &mut self,
        run: &Run,
        decisions: &mut Decisions,
        members: &Members,
        attack: &Attack,
        slot: Slot,
        party: PartyId,
    ) {
        let p = party.idx();
        let group = members.table.group()[party.idx()].idx();
        self.clear_away(decisions, party, slot);
        decisions.states[slot.idx()].seat(party);
        self.ask(run, members, attack, decisions, slot, group, p..p + 1);
        if run.in_force.groups[group].alone {
            self.start_reading_today(run, decisions, slot, party);
        }
    }

    /// Lets members go on reading a proposal during a timelock or other waiting stage, unless both
    /// `reaction` and `candour` are 0. The readers are the members who may protest, or else those
    /// who decided before.
    pub(crate) fn invite_observers(
        &mut self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        decisions: &mut Decisions,
        slot: Slot,
    ) {
        let law = &run.in_force.organisation.vigilance;
        let Some(body) = decisions.states[slot.idx()]
            .audience
            .filter(|_| law.reaction.0 > 0.0 || law.candour.num > 0)
        else {
            return;
        };

        for idx in 0..bodies.seats.runs(body).len() {
            let seat_run = &bodies.seats.runs(body)[idx];
            let group = seat_run.group;
            let range = seat_run.parties();
            if !run.in_force.bodies[body.idx()].groups.contains(&GroupId::at(group)) {
                continue;
            }

            let rows = decisions.states[slot.idx()].readers.marks[range.clone()]
                .iter_mut()
                .zip(&members.table.active()[range.clone()]);
            rows.for_each(|(marks, active)| marks.seat(*active));
            self.assign_to_readers(run, members, decisions, slot, group, range);
        }
    }
}
