//! Meetings, and the hearings of objections.

use crate::event::Event;
use crate::world::attention::discussion::Floor;
use crate::world::{Slot, World};
use folkmoot_base::random::{Key, Purpose};
use folkmoot_base::units::{BodyId, PartyId};

impl World<'_> {
    /// Holds today's meetings of all bodies. Objections come first, then proposals, up to each
    /// meeting's limit on items.
    ///
    /// An attendee reads unread proposals at the meeting, which is deducted from its attention on
    /// the following days.
    ///
    /// * `absentees`: the sorted pairs of a body and a member who boycotts its meeting.
    pub(crate) fn hold_meetings(&mut self, absentees: &[(BodyId, PartyId)]) {
        for (at, body) in self.run.in_force.bodies.iter().enumerate() {
            let id = BodyId::at(at);
            let (Some(meeting), Some(meets)) = (
                self.attention.convene(&self.run, &self.members, &self.decisions, id),
                &body.meets,
            ) else {
                continue;
            };

            self.attention.gather_attendees(
                &self.run,
                &self.members,
                &self.bodies,
                &self.decisions,
                &self.attack,
                id,
                meets,
                meeting.subject,
                false,
            );
            if !absentees.is_empty() {
                self.attention.leave_out_absentees(&mut self.events, id, absentees);
            }
            self.note_attendance(id, meeting.subject, absentees);

            let World { run, members, bodies, attack, .. } = self;
            let count = self.attention.call_roll(
                Floor { run, members, bodies, attack },
                id,
                meets,
                absentees,
            );
            let mut powers =
                self.attention.check_quorum(&mut self.events, id, meets, meeting, count);
            let has_business = self.attention.is_meeting_needed(&self.decisions, id, powers);

            if powers.is_held {
                self.hear_objections(id, &mut powers.slots);
            }
            let n_reads_before = self.attention.finished_reads.len();
            let World { run, members, bodies, attack, .. } = self;
            self.attention.handle_agenda(
                Floor { run, members, bodies, attack },
                &mut self.events,
                &mut self.decisions,
                id,
                powers,
            );

            if has_business {
                let present = self.attention.agendas.present();
                let items = &self.attention.finished_reads[n_reads_before..];
                self.work.charge_for_meeting(&self.run, &self.members, present, items);
            }

            self.attention.close_meeting(
                &self.run,
                &self.decisions,
                &mut self.events,
                id,
                meeting,
                powers,
            );
            if meeting.is_regular && meets.convening.seat_lost_after.is_some() {
                self.bodies.count_absences(&self.members, &self.attention, id);
            }
        }
        self.attention.schedule_next_meeting(&self.run);
    }

    /// Opens the next stage that follows at one of today's meetings, and puts it before the
    /// attendees. Returns the index in `finished_reads` from which they are listed, or `None` if no
    /// stage follows.
    pub(crate) fn continue_meeting(&mut self) -> Option<usize> {
        let (proposal, stage) = self.decisions.stage_queues.take_continuation()?;
        self.open_stage(proposal, stage);

        let slot = self.decisions.proposals.slot()[proposal.idx()];
        let body = self.bodies.seats.row(self.decisions.stage_state(slot).row).body?;
        // Those who acted in the stage before are not silent in this one.
        self.attention.finished_reads.retain(|(_, read)| *read != slot);
        let first = self.attention.finished_reads.len();

        let World { run, members, bodies, attack, .. } = self;
        let floor = Floor { run, members, bodies, attack };
        self.attention.continue_meeting(floor, &mut self.events, &mut self.decisions, body, slot);
        Some(first)
    }

    /// Picks the next proposal for which a special meeting of a body could be called today, lets
    /// the possible callers read it, and returns it; `None` if there is no such proposal.
    ///
    /// * `readers`: is filled with the members who could call the meeting and have read the
    ///   proposal, sorted by id.
    pub(crate) fn begin_canvass(
        &mut self,
        body: BodyId,
        readers: &mut Vec<PartyId>,
    ) -> Option<Slot> {
        self.attention.begin_canvass(
            &self.run,
            &self.members,
            &self.bodies,
            &self.attack,
            &mut self.events,
            &mut self.decisions,
            body,
            readers,
        )
    }

    /// Calls a special meeting of a body for a proposal if the call is automatic, or if
    /// `supporters`, sorted by id, are enough of its members or a majority of a body that may call
    /// it.
    pub(crate) fn end_canvass(&mut self, body: BodyId, slot: Slot, supporters: &[PartyId]) {
        self.attention.end_canvass(
            &self.run,
            &self.members,
            &self.bodies,
            &self.decisions,
            &mut self.events,
            body,
            slot,
            supporters,
        )
    }

    /// Applies the judges' votes at a hearing, charges their hours and settles the objector's bond.
    /// A tie lets the objection stand.
    pub(super) fn rule_on_objection(&mut self, hearing: u32, upheld: u32, struck: u32) {
        let (slot, objector) = self.decisions.objections.heard_at(hearing);
        let stands = upheld >= struck;

        let (.., judges) =
            self.decisions.objections.hearing(&self.decisions.hearings()[hearing as usize]);
        for judge in judges {
            self.work.charge_hours(
                &self.run,
                &self.members,
                *judge,
                self.run.in_force.hours.item.0,
            );
        }

        self.finance.release_bonds(
            &self.decisions,
            &mut self.events,
            &mut self.members,
            slot,
            Some(objector),
            stands,
        );
        self.decisions.record_ruling(&self.members, hearing, stands);
        self.events.push(Event::Judged(
            objector,
            self.decisions.states[slot.idx()].proposal,
            stands,
            upheld + struck,
        ));
    }

    /// Calls the judges of objections whose time has come outside meetings.
    pub(crate) fn start_due_hearings(&mut self) {
        for objection in 0..self.decisions.objections.n_objections() {
            if let Some(first_judge) =
                self.decisions.summon_judges(&self.run, &self.members, &self.bodies, objection)
            {
                let hearing = self.decisions.select_judges(&self.members, objection, first_judge);
                self.attention.read_for_hearing(
                    &self.run,
                    &mut self.events,
                    &self.members,
                    &mut self.decisions,
                    hearing,
                );
            }
        }
    }

    /// Opens hearings at a body's meeting for the objections that wait for it. Each uses one of
    /// `slots`, the number of items that the meeting can still take up.
    fn hear_objections(&mut self, body: BodyId, slots: &mut u32) {
        for objection in 0..self.decisions.objections.n_objections() {
            if self.decisions.objections.waits_for(objection, body) && *slots > 0 {
                *slots -= 1;
                let first_judge =
                    self.decisions.objections.add_judges(self.attention.agendas.present());
                let hearing = self.decisions.select_judges(&self.members, objection, first_judge);
                self.attention.read_for_hearing(
                    &self.run,
                    &mut self.events,
                    &self.members,
                    &mut self.decisions,
                    hearing,
                );
            }
        }
    }

    /// Notes who has come to a body's meeting, for its rule on inactivity. Inactive members come as
    /// often as others.
    ///
    /// * `subject`: the address of the meeting's random numbers.
    fn note_attendance(&mut self, body: BodyId, subject: Key, absentees: &[(BodyId, PartyId)]) {
        let rules = &self.run.in_force.bodies[body.idx()];
        let Some(meets) = rules.meets.as_ref().filter(|_| rules.eligibility.inactive.is_some())
        else {
            return;
        };

        for party in self.bodies.seats.chairs(body) {
            let attendance = self.run.in_force.groups
                [self.members.table.group()[party.idx()].idx()]
            .attendance(rules, meets);
            let would_come =
                self.members.uniform_draw(&self.run, party, Purpose::Attendance, subject)
                    < attendance.value()
                    || self
                        .attack
                        .role_holders(&self.run, &self.members, body)
                        .contains(&Some(party));

            let boycotts = self.attack.is_boycotting(&self.members, party)
                || absentees.binary_search(&(body, party)).is_ok();
            let comes = would_come && !boycotts
                || self.attention.is_paid_to_attend(
                    &self.run,
                    &self.members,
                    &self.decisions,
                    &self.attack,
                    party,
                    body,
                );
            self.members.note_presence(&self.run, party, body, comes);
        }
    }
}
