//! Cells work through a queue of funded proposals in order, at a speed set by members, skill and motivation.
//!
#![doc = include_str!("../../description/work.md")]

use crate::event::{Event, Outcome};
use crate::reuse::ReusableBuffer;
use crate::scenario::Cell;
use crate::world::World;
use folkmoot_base::math;
use folkmoot_base::units::{CellId, Money, Point, ProposalId};
use std::collections::VecDeque;

/// Least and greatest motivation.
pub(in crate::world) const MOTIVATION_RANGE: (f64, f64) = (0.1, 1.5);

/// A package in a cell's queue.
#[derive(Clone, Copy, Debug)]
struct WorkPackage {
    proposal: ProposalId,
    /// Work left for which money has been released, person-days.
    remaining_work: f64,
    /// Whether further instalments are to come.
    awaits_money: bool,
}

/// A cell.
#[derive(Clone, Debug, Default)]
pub struct Team {
    /// What the cell works towards, a point in issue space.
    pub position: Point,
    /// Motivation, 0.1 to 1.5.
    pub motivation: f64,
    /// Part of the way to where motivation tends that it goes in a tick.
    motivation_adjust_rate: f64,
    work_queue: VecDeque<WorkPackage>,
    /// Own proposals that wait for a decision.
    pub waiting: u32,
    n_decided: u32,
    n_decided_locally: u32,
    n_overruled: u32,
    /// Share of its decisions that were local, and share of the others that were overruled.
    autonomy: f64,
    interference: f64,
    /// Work that the cell could do in the last tick, person-days.
    pub capacity: f64,
    /// Capacity that had no package to go to in the last tick, person-days.
    pub unused: f64,
    /// Whether it has formed, and not been closed.
    pub is_open: bool,
}

impl Team {
    /// Starts over at `position`.
    ///
    /// * `days`: length of a tick.
    pub(in crate::world) fn restart(&mut self, position: Point, cell: &Cell, days: f64) {
        let motivation_adjust_rate = 1.0 - math::exp(-cell.motivation.rate.value() * days);
        *self = Team {
            position,
            motivation: cell.motivation.base.0,
            motivation_adjust_rate,
            work_queue: self.work_queue.emptied(),
            is_open: true,
            ..Team::default()
        };
    }

    /// Queues the work, in person-days, that one instalment pays for: `part`, from 0, of `count`.
    pub(in crate::world) fn release_work(&mut self, proposal: ProposalId, work: f64, (part, count): (u32, u32)) {
        let awaits_money = part + 1 < count;
        if part == 0 {
            self.work_queue.push_back(WorkPackage { proposal, remaining_work: work, awaits_money });
        } else if let Some(package) = self.work_queue.iter_mut().find(|package| package.proposal == proposal) {
            *package = WorkPackage { proposal, remaining_work: package.remaining_work + work, awaits_money };
        }
    }

    /// Gives up the work on a proposal.
    pub(in crate::world) fn drop_work(&mut self, proposal: ProposalId) {
        self.work_queue.retain(|package| package.proposal != proposal);
    }

    /// Takes in how a decision on the cell's own proposal ended.
    pub(in crate::world) fn record_decision(&mut self, local: bool, stopped: bool) {
        self.waiting -= 1;
        self.n_decided += 1;
        self.n_decided_locally += u32::from(local);
        self.n_overruled += u32::from(stopped && !local);
        self.autonomy = share(self.n_decided_locally, self.n_decided);
        self.interference = share(self.n_overruled, self.n_decided - self.n_decided_locally);
    }

    /// One tick of change in motivation.
    fn update_motivation(&mut self, cell: &Cell) {
        let (law, Team { autonomy, interference, .. }) = (&cell.motivation, &*self);
        let queued = u32::try_from(self.work_queue.len()).expect("queues are short");
        let waiting = share(self.waiting, self.waiting + queued + 1);
        let level = law.base.0 + law.autonomy.0 * autonomy - law.interference.0 * interference - law.waiting.0 * waiting;
        self.motivation = (self.motivation + self.motivation_adjust_rate * (level - self.motivation))
            .clamp(MOTIVATION_RANGE.0, MOTIVATION_RANGE.1);
    }
}

fn share(part: u32, whole: u32) -> f64 {
    if part == 0 { 0.0 } else { f64::from(part) / f64::from(whole) }
}

impl World<'_> {
    /// Fills the cells' budgets up on the days that the scenario names.
    pub(crate) fn refill_budgets(&mut self) {
        for (idx, cell) in self.scenario.cells.iter().enumerate() {
            let Some(budget) = cell.budget.filter(|budget| self.is_due(budget.every) && self.teams[idx].is_open) else {
                continue;
            };
            self.top_up_budget(CellId::at(idx), budget.amount);
        }
    }

    fn top_up_budget(&mut self, cell: CellId, amount: Money) {
        let missing = Money(amount.0.saturating_sub(self.treasury.budget_of(cell).0));
        self.treasury.allocate_budget(cell, missing.min(self.free_above_reserve(false)));
    }

    /// A cell forms, at the purpose, and gets its budget or wallet. On the first day those follow once money has been paid in.
    pub(in crate::world) fn open_cell(&mut self, id: CellId) {
        let (cell, purpose) = (&self.scenario.cells[id.idx()], *self.purpose());
        let team = &mut self.teams[id.idx()];
        (team.is_open, team.position) = (true, purpose);
        self.events.push(Event::CellOpened(id));
        cell.budget.into_iter().for_each(|budget| self.top_up_budget(id, budget.amount));
        self.top_up_wallet(cell.body);
    }

    /// A cell closes: its proposals are withdrawn, its work stops, and its unspent money is free again.
    pub(in crate::world) fn close_cell(&mut self, id: CellId) {
        let (cell, is_own) =
            (&self.scenario.cells[id.idx()], |world: &Self, proposal| world.source_of(proposal).cell() == Some(id));
        self.teams[id.idx()].is_open = false;
        self.events.push(Event::CellClosed(id));
        self.close_proposals(Outcome::Withdrawn, is_own);
        self.cancel_instalments(is_own);
        while let Some(WorkPackage { proposal, remaining_work, .. }) = self.teams[id.idx()].work_queue.pop_front() {
            let honest = self.proposals.cost[proposal.idx()] - self.proposals.diverted[proposal.idx()];
            let unspent = Money((remaining_work * cell.day_rate * Money::MAJOR as f64) as u64).min(honest);
            self.treasury.spend(honest - unspent);
            self.treasury.release_commitment(unspent);
            self.events.push(Event::Cancelled(proposal, unspent));
        }
        self.treasury.close_accounts(id, cell.body);
    }

    /// Divides money among the cells' budgets, or wallets where they have one; dust stays free.
    pub(in crate::world) fn distribute_to_budgets(&mut self, amount: Money, uses_reserve: bool) {
        let n = self.teams.iter().filter(|team| team.is_open).count().max(1) as u64;
        for idx in 0..self.scenario.cells.len() {
            if !self.teams[idx].is_open {
                continue;
            }
            let (cell, part) = (&self.scenario.cells[idx], Money(amount.0 / n).min(self.free_above_reserve(uses_reserve)));
            match self.scenario.bodies[cell.body.idx()].wallet {
                Some(_) => self.treasury.fill_wallet(cell.body, Some(CellId::at(idx)), part),
                None => self.treasury.allocate_budget(CellId::at(idx), part),
            }
        }
    }

    /// One tick of work in every cell. What is left of a tick after a package is done, or waits for an instalment, goes to the next one.
    pub(crate) fn advance_cell_work(&mut self) {
        let (scenario, days) = (self.scenario, self.days_per_tick);
        for (idx, cell) in scenario.cells.iter().enumerate() {
            if let team @ Team { is_open: false, .. } = &mut self.teams[idx] {
                (team.capacity, team.unused) = (0.0, 0.0);
                team.motivation = team.motivation.clamp(MOTIVATION_RANGE.0, MOTIVATION_RANGE.1);
                continue;
            }
            let lent = self.roster.lent_days(CellId::at(idx));
            let members = f64::from(self.n_working_in(cell));
            let team = &mut self.teams[idx];
            team.update_motivation(cell);
            team.capacity = members * cell.skill * team.motivation * days + lent * days;
            let mut left = team.capacity;
            let mut place = 0;
            while let Some(package) = self.teams[idx].work_queue.get_mut(place) {
                if package.remaining_work > left {
                    package.remaining_work -= left;
                    left = 0.0;
                    break;
                }
                left -= std::mem::take(&mut package.remaining_work);
                if package.awaits_money {
                    place += 1;
                    continue;
                }
                let done = package.proposal;
                self.teams[idx].work_queue.remove(place);
                self.complete_work(done, CellId::at(idx));
            }
            self.teams[idx].unused = left;
        }
    }

    /// Returns how many members of a cell are there and not suspended.
    fn n_working_in(&self, cell: &Cell) -> u32 {
        let group = &self.scenario.groups[cell.group.idx()];
        let count = || {
            let there = self.roster.arrived(cell.group.idx(), group).filter(|p| self.parties.active[*p]);
            (there.count() - self.n_suspended_in(cell.group)) as u32
        };
        if self.evolves || self.exits.n_gone() > 0 || self.cases.has_pending() {
            return count();
        }
        debug_assert_eq!(group.count, count());
        group.count
    }

    /// The work is done: it is paid for, and everybody sees what it was worth.
    #[inline(never)]
    fn complete_work(&mut self, proposal: ProposalId, cell: CellId) {
        let row = proposal.idx();
        self.treasury.spend(self.proposals.cost[row] - self.proposals.diverted[row]);
        self.proposals.completed[row] = self.now;
        self.events.push(Event::Completed(proposal, cell));
        self.restore_proposer_trust(proposal);
        self.award_reputation(proposal, cell);
        self.update_satisfaction(proposal);
    }
}
