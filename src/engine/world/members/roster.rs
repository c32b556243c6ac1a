//! Members who come and go: newcomers, turnover, replacement, and cells that form, split and close.
//!
#![doc = include_str!("../../description/membership.md")]

use crate::reuse::{ReusableBuffer, reusable};
use crate::scenario::{Cell, Group};
use crate::world::{Members, Run};
use folkmoot_base::math;
use folkmoot_base::math::simd::n_true;
use folkmoot_base::random::{Key, Purpose};
use folkmoot_base::units::{BodyId, CellId, GroupId, Money, PartyId, Tick, Ticks};
use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::ops::Range;

/// The arrivals in one group so far, and whether more members may join.
#[derive(Clone, Copy, Default)]
struct GroupRoll {
    /// The number of the group's rows in the table of members that have been used so far.
    n_arrived: u32,
    /// Whether the group has formed, and has not been dissolved.
    is_there: bool,
    /// Whether all its members are to leave with notice: nobody joins it, and it is gone with the
    /// last of them.
    is_winding_up: bool,
    /// The number of newcomers that the group's Poisson stream has brought so far.
    n_joined: u32,
    /// When the group's next newcomer joins, in ticks; infinite if none is to come.
    next_join: f64,
}

/// A change of membership that is scheduled for the start of a later tick.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::world) enum Due {
    Departure(PartyId),
    /// A successor, or an applicant who was admitted.
    Newcomer(GroupId),
    /// A newcomer's waiting time for a body is over.
    Seat(PartyId, BodyId),
}

/// Who has arrived, and who is due to come or go. Where members cannot change, the lists of
/// arrivals and the calendar stay empty.
#[derive(Default)]
pub(in crate::world) struct Roster {
    rolls: Vec<GroupRoll>,
    /// The tick in which each party joined.
    joined_at: Vec<Tick>,
    calendar: BinaryHeap<Reverse<(Tick, Due)>>,
    /// For each cell, the labour that other groups lend to it, in person-days per day.
    lent_days: Vec<f64>,
    n_rows_unused: usize,
    has_late_funders: bool,
    have_seats_changed: bool,
    /// Scratch buffer for the members who may be sent away, each with its random lot.
    leavers: Vec<(u64, PartyId)>,
}

reusable!(Roster: rolls, joined_at, calendar, lent_days, leavers);

impl Roster {
    /// Returns the rows of the table of members that `group`, whose index is `at`, has used so far,
    /// leavers' rows included.
    #[inline]
    pub(crate) fn arrived(&self, at: usize, group: &Group) -> Range<usize> {
        group.first.idx()
            ..group.first.idx()
                + self.rolls.get(at).map_or(group.count, |roll| roll.n_arrived) as usize
    }

    pub(crate) fn n_rows_unused(&self) -> usize {
        self.n_rows_unused
    }

    /// Returns whether any newcomer has joined with a pledge.
    pub(crate) fn has_late_funders(&self) -> bool {
        self.has_late_funders
    }

    pub(crate) fn lent_days(&self, cell: CellId) -> f64 {
        self.lent_days.get(cell.idx()).copied().unwrap_or(0.0)
    }

    fn schedule(&mut self, at: Tick, due: Due) {
        self.calendar.push(Reverse((at, due)));
    }

    pub(crate) fn take_due(&mut self, now: Tick) -> Option<Due> {
        self.calendar.peek().filter(|Reverse((at, _))| *at <= now)?;
        self.calendar.pop().map(|Reverse((_, due))| due)
    }

    /// Returns whether all members of a group are to leave.
    pub(crate) fn is_winding_up(&self, group: GroupId) -> bool {
        self.rolls[group.idx()].is_winding_up
    }

    /// Returns whether a newcomer of a group's Poisson stream comes in this tick.
    pub(crate) fn is_join_due(&self, group: GroupId, now: Tick) -> bool {
        self.rolls[group.idx()].next_join < f64::from(now.0 + 1)
    }

    /// Closes a group to newcomers, because all its members are to leave.
    pub(crate) fn wind_up(&mut self, group: GroupId) {
        let roll = &mut self.rolls[group.idx()];
        (roll.is_winding_up, roll.next_join) = (true, f64::INFINITY);
    }

    /// Marks a group as gone, and the seats as changed.
    pub(crate) fn dissolve(&mut self, group: GroupId) {
        let roll = &mut self.rolls[group.idx()];
        (roll.is_there, roll.is_winding_up) = (false, false);
        self.have_seats_changed = true;
    }

    /// Returns the member with this rank, from 0, in the last draw of leavers.
    pub(crate) fn leaver(&self, rank: usize) -> PartyId {
        self.leavers[rank].1
    }

    /// Flags the seats as changed if `has_changed`; `false` does not clear the flag.
    pub(crate) fn note_seat_change(&mut self, has_changed: bool) {
        self.have_seats_changed |= has_changed;
    }

    /// Returns whether somebody with a seat has come or gone since this was last asked.
    pub(crate) fn take_seat_change(&mut self) -> bool {
        std::mem::take(&mut self.have_seats_changed)
    }
}

impl Members {
    /// Updates the column `leads`, which marks the members who defer to funders, for the rules in
    /// force.
    pub(crate) fn update_leaders(&mut self, run: &Run) {
        for (at, group) in run.day_zero.groups.iter().enumerate() {
            self.table.leads[group.parties()].fill(run.in_force.groups[at].defers);
        }
    }

    /// Returns the tick in which a party joined; 0 for a founding member, and for a party that has
    /// yet to join.
    pub(crate) fn joined_at(&self, party: PartyId) -> Tick {
        self.roster.joined_at.get(party.idx()).copied().unwrap_or_default()
    }

    /// Returns the members of a group who have arrived and not left, including suspended members
    /// and Sybil accounts.
    pub(crate) fn members_of(
        &self,
        run: &Run,
        group: GroupId,
    ) -> impl Iterator<Item = PartyId> + Clone {
        self.roster
            .arrived(group.idx(), &run.day_zero.groups[group.idx()])
            .filter(|p| self.table.active[*p])
            .map(PartyId::at)
    }

    /// Counts [`Members::members_of`] a group, many flags at a time.
    pub(crate) fn n_members_of(&self, run: &Run, group: GroupId) -> u32 {
        let arrived = self.roster.arrived(group.idx(), &run.day_zero.groups[group.idx()]);
        let n_members = n_true(&self.table.active[arrived]);
        debug_assert_eq!(n_members as usize, self.members_of(run, group).count());
        n_members
    }

    /// Returns whether a group has formed, and has not been dissolved.
    pub(crate) fn is_group_there(&self, group: GroupId) -> bool {
        self.roster.rolls.get(group.idx()).is_none_or(|roll| roll.is_there)
    }

    /// Returns whether all the groups of a body are yet to form, or have been dissolved; `false`
    /// for a body without groups in any version of the rules.
    pub(crate) fn is_body_absent(&self, run: &Run, body: BodyId) -> bool {
        let body = &run.in_force.bodies[body.idx()];
        !body.groups_in_any_version.is_empty()
            && body.groups.iter().all(|group| !self.is_group_there(*group))
    }

    /// Enrols the founding members and schedules their turnover and the first newcomers, if
    /// membership can change in this run. Always counts the labour lent to cells.
    pub(super) fn init_roster(&mut self, run: &Run) {
        if run.evolves {
            self.roster.joined_at.resize(self.table.group.len(), Tick(0));
            for (at, group) in run.day_zero.groups.iter().enumerate() {
                let n_arrived = if group.membership.later { 0 } else { group.count };
                self.roster.rolls.push(GroupRoll {
                    n_arrived,
                    next_join: f64::INFINITY,
                    ..GroupRoll::default()
                });
                self.roster.n_rows_unused += (group.n_rows() - n_arrived) as usize;
                if !group.membership.later {
                    self.begin_joining(run, GroupId::at(at));
                }
                self.roster
                    .arrived(at, group)
                    .for_each(|p| self.schedule_turnover(run, PartyId::at(p)));
            }
        }

        self.count_lent_days(run);
    }

    /// Counts an arrival in a group's Poisson stream of newcomers, and draws the time of the next.
    pub(crate) fn schedule_next_join(&mut self, run: &Run, group: GroupId) {
        self.roster.rolls[group.idx()].n_joined += 1;
        self.roster.rolls[group.idx()].next_join += self.joining_gap(run, group);
    }

    /// Returns the row that the next newcomer to a group gets; `None` if none is left.
    pub(crate) fn next_newcomer(&self, run: &Run, id: GroupId) -> Option<PartyId> {
        let group = &run.day_zero.groups[id.idx()];
        let used = self.roster.rolls[id.idx()].n_arrived;
        (used < group.n_rows()).then(|| PartyId(group.first.0 + used))
    }

    /// Gives a newcomer its first reputation, and notes whether it is a funder.
    pub(crate) fn endow_newcomer(&mut self, run: &Run, party: PartyId) {
        if let Some(rule) = run.day_zero.organisation.reputation {
            self.table.reputation[party.idx()] = rule.start;
        }
        self.roster.has_late_funders |= self.table.pledge[party.idx()] > Money(0);
    }

    /// Shuffles the members of a group whom a declared change may send away, and returns their
    /// number. `Roster::leaver` reads the result. Sybil accounts are left out and, with `notice`,
    /// so are members whose exit is already planned.
    pub(crate) fn draw_leavers(
        &mut self,
        run: &Run,
        group: GroupId,
        notice: bool,
        change: Key,
    ) -> usize {
        let lot = run.draw_lots(Purpose::Leavers, change);
        let mut leavers = self.roster.leavers.emptied();
        let candidates = self.members_of(run, group).filter(|party| {
            self.table.is_person(*party) && !(notice && self.is_exit_planned(*party))
        });
        leavers.extend(candidates.map(|party| (lot(party).0, party)));
        leavers.sort_unstable();
        self.roster.leavers = leavers;
        self.roster.leavers.len()
    }

    /// Schedules a successor for a member who has left, if its group replaces members.
    pub(crate) fn schedule_replacement(&mut self, run: &Run, party: PartyId) {
        let group = self.table.group[party.idx()];
        if let Some(wait) = run.day_zero.groups[group.idx()].membership.replaced_after {
            self.roster.schedule(run.now + wait.ticks(run.day_zero.clock), Due::Newcomer(group));
        }
    }

    /// Schedules an accepted applicant to join a group at the start of the next tick.
    pub(crate) fn schedule_admission(&mut self, run: &Run, group: GroupId) {
        self.roster.schedule(run.now + Ticks(1), Due::Newcomer(group));
    }

    /// Recomputes the person-days per day that current members lend to each cell.
    pub(super) fn count_lent_days(&mut self, run: &Run) {
        self.roster.lent_days.fill(0.0);
        for (at, lends) in run
            .day_zero
            .groups
            .iter()
            .enumerate()
            .filter_map(|(at, group)| Some((at, group.lends?)))
        {
            self.roster.lent_days.resize(run.day_zero.cells.len(), 0.0);
            self.roster.lent_days[lends.cell.idx()] +=
                lends.days.per_day() * f64::from(self.n_members_of(run, GroupId::at(at)));
        }
    }

    /// Activates `party`, the next unused row of its group, for a member who joined the
    /// organisation at `joined`. Schedules the member's seats and turnover.
    pub(crate) fn enrol(&mut self, run: &Run, party: PartyId, joined: Tick) {
        let id = self.table.group[party.idx()];
        self.begin_joining(run, id);
        self.roster.rolls[id.idx()].n_arrived += 1;
        self.roster.n_rows_unused -= 1;
        self.revision += 1;

        (self.table.active[party.idx()], self.roster.joined_at[party.idx()]) = (true, joined);

        for (body, rules) in
            run.day_zero.bodies.iter().enumerate().map(|(at, rules)| (BodyId::at(at), rules))
        {
            if rules.groups_in_any_version.contains(&id)
                && self.seated_from(run, party, body) > run.now
            {
                self.roster.schedule(self.seated_from(run, party, body), Due::Seat(party, body));
            }
        }
        self.roster.have_seats_changed |= self.has_any_seat(run, party, run.now);
        self.schedule_turnover(run, party);
        self.count_lent_days(run);
    }

    /// Moves a member's traits, ideal point, training, disciplinary cases and notice to leave from
    /// one row of the table of members to another.
    pub(crate) fn move_row(&mut self, from: PartyId, to: PartyId) {
        self.table.transfer(from.idx(), to.idx());
        self.revision += 1;
        self.ideal_points.swap(from, to);
        self.swap_forgetting(from.idx(), to.idx());
        self.cases.transfer(from, to);
        self.transfer_notice(from, to);
    }

    /// Marks a group as formed and starts its stream of newcomers, unless the group is open
    /// already.
    pub(crate) fn begin_joining(&mut self, run: &Run, group: GroupId) {
        let roll = &mut self.roster.rolls[group.idx()];
        if !std::mem::replace(&mut roll.is_there, true) | std::mem::take(&mut roll.is_winding_up) {
            self.roster.rolls[group.idx()].next_join =
                f64::from(run.now.0) + self.joining_gap(run, group);
        }
    }

    /// Draws the ticks until a group's next newcomer joins; infinite if the group has no rate of
    /// joining.
    fn joining_gap(&self, run: &Run, id: GroupId) -> f64 {
        let group = &run.day_zero.groups[id.idx()];
        let Some(rate) = group.membership.joins.filter(|rate| rate.count > 0.0) else {
            return f64::INFINITY;
        };
        let u = run.rng.uniform(
            Purpose::Joining,
            Key::NONE,
            group.key,
            self.roster.rolls[id.idx()].n_joined.into(),
        );
        -math::ln(u) / (rate.per_day() * run.day_zero.clock.days_per_tick())
    }

    fn schedule_turnover(&mut self, run: &Run, party: PartyId) {
        let turnover = run.day_zero.groups[self.table.group[party.idx()].idx()].membership.turnover;
        let Some(rate) = turnover.filter(|rate| rate.count > 0.0) else { return };
        let stay = -math::ln(self.uniform_draw(run, party, Purpose::Turnover, Key::NONE))
            / (rate.per_day() * run.day_zero.clock.days_per_tick());
        if stay < f64::from(run.day_zero.horizon.0) {
            self.roster
                .schedule(run.now + Ticks((stay.round() as u32).max(1)), Due::Departure(party));
        }
    }

    pub(crate) fn has_any_seat(&self, run: &Run, party: PartyId, morning: Tick) -> bool {
        (0..run.day_zero.bodies.len())
            .any(|body| self.is_seat_granted(run, party, BodyId::at(body), morning))
    }

    /// Returns whether a party qualifies for its seat in a body at the start of tick `morning`. It
    /// must pass the body's check of identity and, if rules or members can change, belong to one of
    /// the body's groups and have served the waiting time. Elections, sanctions and inactivity are
    /// not considered.
    pub(crate) fn is_seat_granted(
        &self,
        run: &Run,
        party: PartyId,
        body: BodyId,
        morning: Tick,
    ) -> bool {
        let rules = &run.in_force.bodies[body.idx()];
        let is_due = || {
            rules.groups.contains(&self.table.group[party.idx()])
                && self.seated_from(run, party, body) <= morning
        };
        (!run.evolves || is_due()) && self.is_identity_accepted(run, party, body)
    }

    /// Returns how many of a group's first members [`Members::is_seat_granted`] holds for, whoever
    /// they are: its founders, unless identities matter.
    pub(crate) fn n_granted(&self, run: &Run, id: GroupId, body: BodyId) -> u32 {
        let group = &run.day_zero.groups[id.idx()];
        let is_certain = run.in_force.bodies[body.idx()].groups.contains(&id)
            && run.in_force.bodies[body.idx()].identity.is_none()
            && self.table.owner.is_empty()
            && !group.membership.later;
        if is_certain { group.count } else { 0 }
    }

    /// Returns the tick in which a party's waiting time for a body is over. Founding members do not
    /// wait.
    pub(super) fn seated_from(&self, run: &Run, party: PartyId, body: BodyId) -> Tick {
        let group = &run.day_zero.groups[self.table.group[party.idx()].idx()];
        let is_founder = !group.membership.later && group.place_of(party) < group.count;
        if is_founder {
            Tick(0)
        } else {
            self.joined_at(party) + run.in_force.bodies[body.idx()].votes_after
        }
    }

    /// Returns how many members of a cell are there and not suspended.
    #[inline]
    pub(crate) fn n_working_in(&self, run: &Run, cell: &Cell) -> u32 {
        let group = &run.in_force.groups[cell.group.idx()];
        let count = || self.count_working(cell.group, group);
        if run.evolves || self.exits.n_gone() > 0 || self.cases.has_pending() {
            return count();
        }
        debug_assert_eq!(group.count, count());
        group.count
    }

    #[inline(never)]
    fn count_working(&self, id: GroupId, group: &Group) -> u32 {
        let rows = &self.table.active[self.roster.arrived(id.idx(), group)];
        let n_suspended = if self.cases.has_pending() { self.n_suspended_in(id) } else { 0 };
        (rows.iter().filter(|is_active| **is_active).count() - n_suspended) as u32
    }
}
