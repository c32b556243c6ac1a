//! Members who come and go: newcomers, turnover, replacement, and cells that form, split and close.
//!
#![doc = include_str!("../../description/membership.md")]

use crate::event::{Event, Reason};
use crate::reuse::reusable;
use crate::scenario::{Group, Movement};
use crate::world::World;
use folkmoot_base::dice::{Key, Purpose};
use folkmoot_base::math;
use folkmoot_base::units::{BodyId, CellId, GroupId, Money, PartyId, Tick, Ticks};
use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::ops::Range;

/// Who has come to a group so far.
#[derive(Clone, Copy, Default)]
struct GroupRoll {
    /// Rows used so far.
    n_arrived: u32,
    /// Whether the group has formed, and not been sent away as a whole.
    is_there: bool,
    /// Whether all its members are to leave with notice: nobody joins it, and it is gone with the last of them.
    is_winding_up: bool,
    /// Newcomers of its Poisson stream so far, and when the next comes, in ticks.
    n_joined: u32,
    next_join: f64,
}

/// Something that is due on a later morning.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Due {
    Departure(PartyId),
    /// A successor, or an applicant who was admitted.
    Newcomer(GroupId),
    /// A newcomer's waiting time for a body is over.
    Seat(PartyId, BodyId),
}

/// Who has arrived, and who is due to come or go. All of it is empty where members cannot change.
#[derive(Default)]
pub(in crate::world) struct Roster {
    rolls: Vec<GroupRoll>,
    /// By party.
    joined_at: Vec<Tick>,
    calendar: BinaryHeap<Reverse<(Tick, Due)>>,
    /// By cell, person-days lent to it per day.
    lent_days: Vec<f64>,
    n_rows_unused: usize,
    has_late_funders: bool,
    have_seats_changed: bool,
    /// Scratch: who may be sent away, behind its lot.
    leavers: Vec<(u64, PartyId)>,
}

reusable!(Roster: rolls, joined_at, calendar, lent_days, leavers);

impl Roster {
    /// Returns the rows of a group that have been used so far.
    #[inline]
    pub fn arrived(&self, at: usize, group: &Group) -> Range<usize> {
        group.first.idx()..group.first.idx() + self.rolls.get(at).map_or(group.count, |roll| roll.n_arrived) as usize
    }

    pub fn n_rows_unused(&self) -> usize {
        self.n_rows_unused
    }

    /// Returns whether any funder joined after the first day.
    pub fn has_late_funders(&self) -> bool {
        self.has_late_funders
    }

    pub fn lent_days(&self, cell: CellId) -> f64 {
        self.lent_days.get(cell.idx()).copied().unwrap_or(0.0)
    }

    fn schedule(&mut self, at: Tick, due: Due) {
        self.calendar.push(Reverse((at, due)));
    }

    fn take_due(&mut self, now: Tick) -> Option<Due> {
        self.calendar.peek().filter(|Reverse((at, _))| *at <= now)?;
        self.calendar.pop().map(|Reverse((_, due))| due)
    }
}

impl World<'_> {
    /// Returns the morning on which a party joined.
    pub fn joined_at(&self, party: PartyId) -> Tick {
        self.roster.joined_at.get(party.idx()).copied().unwrap_or_default()
    }

    /// Returns the members of a group who are there now.
    pub fn members_of(&self, group: GroupId) -> impl Iterator<Item = PartyId> + Clone + '_ {
        self.roster.arrived(group.idx(), &self.root.groups[group.idx()]).filter(|p| self.parties.active[*p]).map(PartyId::at)
    }

    /// Returns whether a group has formed, and has not been sent away as a whole.
    pub(in crate::world) fn is_group_there(&self, group: GroupId) -> bool {
        self.roster.rolls.get(group.idx()).is_none_or(|roll| roll.is_there)
    }

    /// Returns whether all the groups of a body are yet to come, or have been sent away.
    pub(in crate::world) fn is_body_absent(&self, body: BodyId) -> bool {
        let body = &self.scenario.bodies[body.idx()];
        !body.groups_in_any_version.is_empty() && body.groups.iter().all(|group| !self.is_group_there(*group))
    }

    /// Before the first tick.
    pub(in crate::world) fn init_roster(&mut self) {
        if self.evolves {
            self.roster.joined_at.resize(self.parties.group.len(), Tick(0));
            for (at, group) in self.root.groups.iter().enumerate() {
                let n_arrived = if group.membership.later { 0 } else { group.count };
                self.roster.rolls.push(GroupRoll { n_arrived, next_join: f64::INFINITY, ..GroupRoll::default() });
                self.roster.n_rows_unused += (group.n_rows() - n_arrived) as usize;
                if !group.membership.later {
                    self.begin_joining(GroupId::at(at));
                }
                self.roster.arrived(at, group).for_each(|p| self.schedule_turnover(PartyId::at(p)));
            }
            for (team, cell) in self.teams.iter_mut().zip(&self.root.cells) {
                team.is_open = self.roster.rolls[cell.group.idx()].n_arrived > 0;
            }
            self.limit_reading_to_arrived();
        }
        if self.evolves || self.root.bodies.iter().any(|body| !body.eligibility.among.is_empty()) {
            self.update_seats(Tick(0));
        }
        self.count_lent_days();
    }

    /// The morning: members leave by turnover, newcomers arrive, and waiting times end.
    pub(in crate::world) fn update_roster(&mut self) {
        while let Some(due) = self.roster.take_due(self.now) {
            match due {
                // Whoever works for the adversary stays where the money is.
                Due::Departure(party) if self.parties.active[party.idx()] && !self.parties.bought[party.idx()] => {
                    self.leave_at_once(party, Reason::Turnover);
                    self.roster.have_seats_changed |= self.has_any_seat(party, Tick::NEVER);
                }
                Due::Newcomer(group) if self.is_group_there(group) && !self.roster.rolls[group.idx()].is_winding_up => {
                    _ = self.admit_newcomer(group)
                }
                Due::Seat(party, body) => self.roster.have_seats_changed |= self.is_seat_granted(party, body, self.now),
                Due::Departure(_) | Due::Newcomer(_) => {}
            }
        }
        for at in 0..self.roster.rolls.len() {
            if self.roster.rolls[at].is_winding_up && self.members_of(GroupId::at(at)).next().is_none() {
                self.dissolve_group(GroupId::at(at));
            }
            while self.roster.rolls[at].next_join < f64::from(self.now.0 + 1) {
                self.admit_newcomer(GroupId::at(at));
                self.roster.rolls[at].n_joined += 1;
                self.roster.rolls[at].next_join += self.joining_gap(GroupId::at(at));
            }
        }
        self.seat_newcomers();
    }

    /// Updates the seats if members have come or gone.
    pub(in crate::world) fn seat_newcomers(&mut self) {
        if std::mem::take(&mut self.roster.have_seats_changed) {
            self.update_seats(self.now);
            self.retry_first_elections();
        }
    }

    /// Returns the row that the next newcomer to a group gets; `None` if none is left.
    pub(in crate::world) fn next_newcomer(&self, id: GroupId) -> Option<PartyId> {
        let (group, used) = (&self.root.groups[id.idx()], self.roster.rolls[id.idx()].n_arrived);
        (used < group.n_rows()).then(|| PartyId(group.first.0 + used))
    }

    /// The next newcomer joins a group, with the group's trust as its satisfaction.
    pub(in crate::world) fn admit_newcomer(&mut self, id: GroupId) -> Option<PartyId> {
        let party = self.occupy_row(id, self.now)?;
        let (p, group) = (party.idx(), &self.root.groups[id.idx()]);
        self.parties.satisfaction[p] = self.sentiment.trust()[id.idx()];
        if let Some(rule) = self.root.organisation.reputation {
            self.parties.reputation[p] = rule.start;
        }
        self.add_to_token_supply(self.parties.tokens[p]);
        if self.parties.pledge[p] > Money(0) {
            self.treasury.add_funder(party, self.parties.pledge[p], group.earmark);
            self.roster.has_late_funders = true;
        }
        self.events.push(Event::Joined(party));
        Some(party)
    }

    /// A change brings members.
    pub(in crate::world) fn bring_members(&mut self, Movement { group, count, .. }: Movement) {
        self.begin_joining(group);
        (0..count.unwrap_or(self.root.groups[group.idx()].count)).for_each(|_| _ = self.admit_newcomer(group));
    }

    /// A change sends members away, drawn by lot. A group that all leave is gone, and its cell closes.
    pub(in crate::world) fn send_members_away(&mut self, Movement { group, count, notice }: Movement, change: Key) {
        let (lot, mut leavers) = (self.draw_lots(Purpose::Leavers, change), std::mem::take(&mut self.roster.leavers));
        let candidates = self.members_of(group).filter(|party| !(notice && self.is_exit_planned(*party)));
        leavers.extend(candidates.map(|party| (lot(party).0, party)));
        leavers.sort_unstable();
        if count.is_none_or(|count| count as usize >= leavers.len()) {
            (self.roster.rolls[group.idx()].is_winding_up, self.roster.rolls[group.idx()].next_join) = (true, f64::INFINITY);
            if !notice {
                self.dissolve_group(group);
            }
        }
        for (_, party) in leavers.drain(..).take(count.unwrap_or(u32::MAX) as usize) {
            if notice { self.plan_exit(party) } else { self.leave_at_once(party, Reason::Planned) }
        }
        self.roster.leavers = leavers;
        self.roster.have_seats_changed |= !notice;
    }

    fn dissolve_group(&mut self, group: GroupId) {
        (self.roster.rolls[group.idx()].is_there, self.roster.rolls[group.idx()].is_winding_up) = (false, false);
        self.cell_of(group).filter(|cell| self.teams[cell.idx()].is_open).into_iter().for_each(|cell| self.close_cell(cell));
        self.roster.have_seats_changed = true;
    }

    /// The later half of a cell's members move to another cell, which takes over its position and motivation.
    pub(in crate::world) fn split_cell(&mut self, cell: CellId, into: CellId) {
        let (from, to) = (self.root.cells[cell.idx()].group, self.root.cells[into.idx()].group);
        let n_members = self.members_of(from).count();
        for _ in 0..n_members / 2 {
            let Some(old) = self.members_of(from).nth(n_members.div_ceil(2)) else { break };
            let Some(new) = self.occupy_row(to, self.joined_at(old)) else { break };
            self.transfer_member(old, new);
            let (position, motivation) = (self.teams[cell.idx()].position, self.teams[cell.idx()].motivation);
            (self.teams[into.idx()].position, self.teams[into.idx()].motivation) = (position, motivation);
        }
    }

    /// A member has left: its successor is due, if the group has any.
    pub(super) fn schedule_replacement(&mut self, party: PartyId) {
        let group = self.parties.group[party.idx()];
        if let Some(wait) = self.root.groups[group.idx()].membership.replaced_after {
            self.roster.schedule(self.now + wait.ticks(self.root.clock), Due::Newcomer(group));
        }
    }

    /// An application has been accepted: the newcomer joins next morning.
    pub(in crate::world) fn schedule_admission(&mut self, group: GroupId) {
        self.roster.schedule(self.now + Ticks(1), Due::Newcomer(group));
    }

    /// Counts the labour that those who are there lend to each cell.
    pub(super) fn count_lent_days(&mut self) {
        self.roster.lent_days.fill(0.0);
        for (at, lends) in self.root.groups.iter().enumerate().filter_map(|(at, group)| Some((at, group.lends?))) {
            self.roster.lent_days.resize(self.root.cells.len(), 0.0);
            self.roster.lent_days[lends.cell.idx()] += lends.days.per_day() * self.members_of(GroupId::at(at)).count() as f64;
        }
    }

    /// Somebody who joined the organisation on this morning takes the next row of a group.
    fn occupy_row(&mut self, id: GroupId, joined: Tick) -> Option<PartyId> {
        let party = self.next_newcomer(id)?;
        self.begin_joining(id);
        self.cell_of(id).filter(|cell| !self.teams[cell.idx()].is_open).into_iter().for_each(|cell| self.open_cell(cell));
        self.roster.rolls[id.idx()].n_arrived += 1;
        self.roster.n_rows_unused -= 1;
        self.limit_reading_to_arrived();
        (self.parties.active[party.idx()], self.roster.joined_at[party.idx()]) = (true, joined);
        self.seats.add_newcomer(id, party);
        for (body, rules) in self.root.bodies.iter().enumerate().map(|(at, rules)| (BodyId::at(at), rules)) {
            if rules.groups_in_any_version.contains(&id) && self.seated_from(party, body) > self.now {
                self.roster.schedule(self.seated_from(party, body), Due::Seat(party, body));
            }
        }
        self.roster.have_seats_changed |= self.has_any_seat(party, self.now);
        self.schedule_turnover(party);
        self.count_lent_days();
        self.sentiment.stir();
        Some(party)
    }

    fn transfer_member(&mut self, from: PartyId, to: PartyId) {
        self.vacate_row(from, 0.0);
        self.parties.transfer(from.idx(), to.idx());
        self.ideal_points.swap(from, to);
        self.reading_queue.set_rate(to, self.reading_queue.rate_of(from));
        self.cases.transfer(from, to);
        self.stakes.transfer(from, to);
        self.transfer_notice(from, to);
        self.transfer_proposals(from, to);
        self.transfer_insider(from, to);
        self.events.push(Event::Transferred(from, to));
    }

    /// A group is there from today on, unless it was before.
    fn begin_joining(&mut self, group: GroupId) {
        let roll = &mut self.roster.rolls[group.idx()];
        if !std::mem::replace(&mut roll.is_there, true) | std::mem::take(&mut roll.is_winding_up) {
            self.roster.rolls[group.idx()].next_join = f64::from(self.now.0) + self.joining_gap(group);
        }
    }

    /// Returns the ticks until the next newcomer of a group's Poisson stream.
    fn joining_gap(&self, id: GroupId) -> f64 {
        let group = &self.root.groups[id.idx()];
        let Some(rate) = group.membership.joins.filter(|rate| rate.count > 0.0) else { return f64::INFINITY };
        let u = self.rng.uniform(Purpose::Joining, Key::NONE, group.key, self.roster.rolls[id.idx()].n_joined.into());
        -math::ln(u) / (rate.per_day() * self.root.clock.days_per_tick())
    }

    fn schedule_turnover(&mut self, party: PartyId) {
        let turnover = self.root.groups[self.parties.group[party.idx()].idx()].membership.turnover;
        let Some(rate) = turnover.filter(|rate| rate.count > 0.0) else { return };
        let stay = -math::ln(self.uniform_draw(party, Purpose::Turnover, Key::NONE))
            / (rate.per_day() * self.root.clock.days_per_tick());
        if stay < f64::from(self.root.horizon.0) {
            self.roster.schedule(self.now + Ticks((stay.round() as u32).max(1)), Due::Departure(party));
        }
    }

    /// Returns the rows of all who have arrived, in order.
    pub(in crate::world) fn rows_in_use(&self) -> impl Iterator<Item = Range<usize>> {
        (0..self.roster.rolls.len().max(1)).map(|at| match self.roster.rolls.is_empty() {
            true => 0..self.parties.active.len(),
            false => self.roster.arrived(at, &self.root.groups[at]),
        })
    }

    fn limit_reading_to_arrived(&mut self) {
        self.reading_queue.limit_to(self.root.groups.iter().enumerate().map(|(at, group)| self.roster.arrived(at, group)));
    }

    fn has_any_seat(&self, party: PartyId, morning: Tick) -> bool {
        (0..self.root.bodies.len()).any(|body| self.is_seat_granted(party, BodyId::at(body), morning))
    }

    fn cell_of(&self, group: GroupId) -> Option<CellId> {
        self.root.cells.iter().position(|cell| cell.group == group).map(CellId::at)
    }
}
