//! Members arrive, are sent away, and move between cells.

use crate::event::{Event, Reason};
use crate::scenario::Movement;
use crate::world::World;
use crate::world::members::roster::Due;
use folkmoot_base::random::Key;
use folkmoot_base::units::{CellId, GroupId, Money, PartyId, Tick};

impl World<'_> {
    /// Applies the turnover, arrivals and ends of waiting times that are due, and dissolves the
    /// groups that have finished winding up. Insiders are exempt from turnover. Runs at the start
    /// of the tick.
    pub(super) fn update_roster(&mut self) {
        while let Some(due) = self.members.roster.take_due(self.run.now) {
            match due {
                // Whoever works for the adversary stays where the money is.
                Due::Departure(party)
                    if self.members.table.active()[party.idx()]
                        && !self.members.table.bought()[party.idx()] =>
                {
                    self.leave_at_once(party, Reason::Turnover);
                    let had_seat = self.members.has_any_seat(&self.run, party, Tick::NEVER);
                    self.members.roster.note_seat_change(had_seat);
                }
                Due::Newcomer(group)
                    if self.members.is_group_there(group)
                        && !self.members.roster.is_winding_up(group) =>
                {
                    _ = self.admit_newcomer(group)
                }
                Due::Seat(party, body) => {
                    let is_granted =
                        self.members.is_seat_granted(&self.run, party, body, self.run.now);
                    self.members.roster.note_seat_change(is_granted);
                }
                Due::Departure(_) | Due::Newcomer(_) => {}
            }
        }

        for group in (0..self.run.day_zero.groups.len()).map(GroupId::at) {
            if self.members.roster.is_winding_up(group)
                && self.members.members_of(&self.run, group).next().is_none()
            {
                self.dissolve_group(group);
            }
            while self.members.roster.is_join_due(group, self.run.now) {
                self.admit_newcomer(group);
                self.members.schedule_next_join(&self.run, group);
            }
        }

        self.seat_newcomers();
    }

    /// Updates the seats, and retries deferred first elections, if a member with a seat has come or
    /// gone.
    pub(super) fn seat_newcomers(&mut self) {
        if self.members.roster.take_seat_change() {
            self.update_seats(self.run.now);
            self.bodies.retry_first_elections(&self.run);
        }
    }

    /// Admits the next newcomer to a group, gives it its initial satisfaction and reputation, and
    /// registers its tokens and pledge. Returns the newcomer, or `None` if the group has no row
    /// left.
    pub(super) fn admit_newcomer(&mut self, id: GroupId) -> Option<PartyId> {
        let party = self.occupy_row(id, self.run.now)?;
        let p = party.idx();
        let group = &self.run.day_zero.groups[id.idx()];
        self.attitudes.welcome(&self.run, &mut self.members, party);
        self.members.endow_newcomer(&self.run, party);
        self.attack.add_to_token_supply(self.members.table.tokens()[p]);
        if self.members.table.pledge()[p] > Money(0) {
            self.finance.treasury.add_funder(
                party,
                self.members.table.pledge()[p],
                group.earmark,
                group.pays_into,
            );
        }
        self.events.push(Event::Joined(party));
        Some(party)
    }

    /// Makes `count` members of a group, drawn by lot, leave for a declared change; all if `count`
    /// is `None`. With `notice` their exits are only planned, and otherwise they leave at once. If
    /// all are to leave, the group is dissolved and its cell closes once they are gone.
    pub(super) fn send_members_away(
        &mut self,
        Movement { group, count, notice }: Movement,
        change: Key,
    ) {
        let n_candidates = self.members.draw_leavers(&self.run, group, notice, change);
        if count.is_none_or(|count| count as usize >= n_candidates) {
            self.members.roster.wind_up(group);
            if !notice {
                self.dissolve_group(group);
            }
        }
        for rank in 0..n_candidates.min(count.unwrap_or(u32::MAX) as usize) {
            let party = self.members.roster.leaver(rank);
            if notice {
                self.members.plan_exit(party)
            } else {
                self.leave_at_once(party, Reason::Planned)
            }
        }
        self.members.roster.note_seat_change(!notice);
    }

    fn dissolve_group(&mut self, group: GroupId) {
        self.members.roster.dissolve(group);
        self.run
            .cell_of(group)
            .filter(|cell| self.work.cells[cell.idx()].is_open)
            .into_iter()
            .for_each(|cell| self.close_cell(cell));
    }

    /// Moves the half of a cell's members who arrived last, rounded down, to the cell `into`, as
    /// far as it has unused rows. If anybody moves, `into` takes over the first cell's position and
    /// motivation.
    pub(super) fn split_cell(&mut self, cell: CellId, into: CellId) {
        let from = self.run.day_zero.cells[cell.idx()].group;
        let to = self.run.day_zero.cells[into.idx()].group;
        let n_members = self.members.members_of(&self.run, from).count();
        for _ in 0..n_members / 2 {
            let Some(old) = self.members.members_of(&self.run, from).nth(n_members.div_ceil(2))
            else {
                break;
            };
            let Some(new) = self.occupy_row(to, self.members.joined_at(old)) else { break };
            self.transfer_member(old, new);
            self.work.take_over_from(cell, into);
        }
    }

    /// Gives a group's next row to a member who joined the organisation at `joined`, and opens the
    /// group's cell if it is closed. Returns `None` if no row is left.
    pub(super) fn occupy_row(&mut self, id: GroupId, joined: Tick) -> Option<PartyId> {
        let party = self.members.next_newcomer(&self.run, id)?;

        self.run
            .cell_of(id)
            .filter(|cell| !self.work.cells[cell.idx()].is_open)
            .into_iter()
            .for_each(|cell| self.open_cell(cell));
        self.members.enrol(&self.run, party, joined);
        self.attention.limit_reading_to_arrived(&self.run, &self.members);
        self.bodies.seats.add_newcomer(id, party);
        self.attitudes.sentiment.stir();
        Some(party)
    }

    fn transfer_member(&mut self, from: PartyId, to: PartyId) {
        self.vacate_row(from, 0.0);
        self.members.move_row(from, to);
        self.attention.reading_queue.set_rate(to, self.attention.reading_queue.rate_of(from));

        self.finance.stakes.transfer(from, to);

        self.decisions.transfer_proposals(&self.run, from, to);
        self.attack.transfer_insider(from, to);
        self.events.push(Event::Transferred(from, to));
    }
}
