//! The hours that governance takes, which a cell's members then lack for their work.

use crate::event::Event;
use crate::world::{Decisions, Members, Run, Slot, Work};
use folkmoot_base::units::PartyId;

impl Work {
    /// Returns the hours that all members have spent on governance in this tick.
    pub(crate) fn governance_hours(&self) -> f64 {
        self.hours_in_tick
    }

    /// Resets the count of hours spent on governance, for a new tick.
    pub(crate) fn begin_tick(&mut self) {
        self.hours_in_tick = 0.0;
    }

    /// Adds a member's hours to this tick's total for governance, and to the working time that its
    /// cell, if any, will lose.
    #[inline]
    pub(crate) fn charge_hours(
        &mut self,
        run: &Run,
        members: &Members,
        party: PartyId,
        hours: f64,
    ) {
        self.hours_in_tick += hours;
        // The groups of the cells come last.
        let first_cell_group = run.in_force.groups.len() - self.cells.len();
        if let Some(cell) = members.table.group()[party.idx()].idx().checked_sub(first_cell_group) {
            self.cells[cell].hours_owed += hours;
        }
    }

    /// Charges the hours of a meeting to the members present, and those of each item to the members
    /// who could decide on it.
    pub(crate) fn charge_for_meeting(
        &mut self,
        run: &Run,
        members: &Members,
        present: &[PartyId],
        items: &[(PartyId, Slot)],
    ) {
        let hours = &run.in_force.hours;
        for party in present {
            self.charge_hours(run, members, *party, hours.meeting.0);
        }
        for (party, _) in items {
            self.charge_hours(run, members, *party, hours.item.0);
        }
    }

    /// Charges the hours of governance for the reading, ballots, objections, guests at meetings and
    /// checks of instalments in a tick's events. Meetings and hearings charge their own hours.
    ///
    /// A timelock asks nothing of anybody, so reading during it is no work of governance.
    pub(crate) fn charge_for_events(
        &mut self,
        run: &Run,
        members: &Members,
        decisions: &Decisions,
        events: &[Event],
    ) {
        let may_wait = run.features.waiting_stages;
        let hours = &run.in_force.hours;
        for event in events {
            match *event {
                Event::Read(_, proposal) if may_wait && decisions.is_only_waiting(proposal) => {}
                Event::Read(party, _) => self.charge_hours(run, members, party, hours.reading.0),
                Event::SatIn(party, _) => self.charge_hours(run, members, party, hours.item.0),
                Event::Voted(party, ..) | Event::Chose(party) | Event::Objected(party, ..) => {
                    self.charge_hours(run, members, party, hours.ballot.0);
                }
                Event::Checked(_) => self.hours_in_tick += hours.reading.0,
                _ => {}
            }
        }
    }
}
