//! Cells work through a queue of funded proposals in order, at a speed set by members, skill and motivation.
//!
#![doc = include_str!("../../odd/work.md")]

use crate::event::Event;
use crate::reuse::Reuse;
use crate::scenario::{Budget, Cell};
use crate::world::World;
use folkmoot_base::math;
use folkmoot_base::units::{CellId, Money, Point, ProposalId};
use std::collections::VecDeque;

/// Least and greatest motivation.
pub(in crate::world) const MOTIVATION: (f64, f64) = (0.1, 1.5);

/// A package in a cell's queue.
#[derive(Clone, Copy, Debug)]
struct Package {
    proposal: ProposalId,
    /// Work left, person-days.
    left: f64,
}

/// A cell.
#[derive(Clone, Debug, Default)]
pub struct Team {
    /// What the cell works towards, a point in issue space.
    pub position: Point,
    /// Motivation, 0.1 to 1.5.
    pub motivation: f64,
    /// Part of the way to where motivation tends that it goes in a tick.
    pull: f64,
    queue: VecDeque<Package>,
    /// Own proposals that wait for a decision.
    pub waiting: u32,
    decided: u32,
    decided_locally: u32,
    overruled: u32,
    /// Work that the cell could do in the last tick, person-days.
    pub capacity: f64,
    /// Capacity that had no package to go to in the last tick, person-days.
    pub unused: f64,
}

impl Team {
    /// Starts over at `position`.
    ///
    /// * `days`: length of a tick.
    pub(in crate::world) fn restart(&mut self, position: Point, cell: &Cell, days: f64) {
        let pull = 1.0 - math::exp(-cell.motivation.rate.value() * days);
        *self = Team { position, motivation: cell.motivation.base.0, pull, queue: self.queue.emptied(), ..Team::default() };
    }

    /// Queues work of so many person-days.
    pub(in crate::world) fn take_on(&mut self, proposal: ProposalId, left: f64) {
        self.queue.push_back(Package { proposal, left });
    }

    /// Takes in how a decision on the cell's own proposal ended.
    pub(in crate::world) fn heard(&mut self, local: bool, stopped: bool) {
        self.waiting -= 1;
        self.decided += 1;
        self.decided_locally += u32::from(local);
        self.overruled += u32::from(stopped && !local);
    }

    /// The shares that move motivation: decided locally, overruled among the others, waiting for approval.
    fn influences(&self) -> (f64, f64, f64) {
        let share = |part: u32, whole: u32| if whole == 0 { 0.0 } else { f64::from(part) / f64::from(whole) };
        let autonomy = share(self.decided_locally, self.decided);
        let interference = share(self.overruled, self.decided - self.decided_locally);
        let queued = u32::try_from(self.queue.len()).expect("queues are short");
        (autonomy, interference, share(self.waiting, self.waiting + queued + 1))
    }

    /// One tick of change in motivation.
    fn feel(&mut self, cell: &Cell) {
        let law = &cell.motivation;
        let (autonomy, interference, waiting) = self.influences();
        let level = law.base.0 + law.autonomy.0 * autonomy - law.interference.0 * interference - law.waiting.0 * waiting;
        self.motivation = (self.motivation + self.pull * (level - self.motivation)).clamp(MOTIVATION.0, MOTIVATION.1);
    }
}

impl World<'_> {
    /// Fills the cells' budgets up on the days that the scenario names.
    pub(crate) fn refill_budgets(&mut self) {
        let now = self.now.0;
        let is_due = |budget: &Budget| now.is_multiple_of(budget.every.ticks(self.scenario.clock).0.max(1));
        for (idx, cell) in self.scenario.cells.iter().enumerate() {
            let Some(budget) = cell.budget.filter(is_due) else { continue };
            let id = CellId::at(idx);
            let missing = Money(budget.amount.0.saturating_sub(self.treasury.budget_of(id).0));
            self.treasury.budget(id, missing);
        }
    }

    /// Divides money among the cells' budgets; dust stays free.
    pub(in crate::world) fn fill_budgets(&mut self, amount: Money) {
        let n = self.scenario.cells.len().max(1) as u64;
        for idx in 0..self.scenario.cells.len() {
            self.treasury.budget(CellId::at(idx), Money(amount.0 / n));
        }
    }

    /// One tick of work in every cell. What is left of a tick after a package is done goes to the next one.
    pub(crate) fn work(&mut self) {
        let scenario = self.scenario;
        let days = scenario.clock.days_per_tick();
        for (idx, cell) in scenario.cells.iter().enumerate() {
            let there = scenario.groups[cell.group.idx()].parties().filter(|p| self.parties.active[*p]);
            let members = there.count() as f64;
            let team = &mut self.teams[idx];
            team.feel(cell);
            team.capacity = members * cell.skill * team.motivation * days;
            let mut left = team.capacity;
            while let Some(package) = self.teams[idx].queue.front_mut() {
                if package.left > left {
                    package.left -= left;
                    left = 0.0;
                    break;
                }
                left -= package.left;
                let done = package.proposal;
                self.teams[idx].queue.pop_front();
                self.complete(done, CellId::at(idx));
            }
            self.teams[idx].unused = left;
        }
    }

    /// The work is done: it is paid for, and everybody sees what it was worth.
    fn complete(&mut self, proposal: ProposalId, cell: CellId) {
        let row = proposal.idx();
        self.treasury.spend(self.proposals.cost[row] - self.proposals.diverted[row]);
        self.proposals.completed[row] = self.now;
        self.events.push(Event::Completed(proposal, cell));
        self.forgive(proposal);
        self.earn_reputation(proposal, cell);
        self.take_in_completion(proposal);
    }
}
