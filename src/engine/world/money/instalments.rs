//! Releases the money of a funded proposal, at once or in instalments, and cancels what has not been released.

use crate::event::Event;
use crate::reuse::reusable;
use crate::scenario::Instalments;
use crate::world::World;
use folkmoot_base::dice::Purpose;
use folkmoot_base::units::{Money, ProposalId, Ratio, Tick};

/// A funded proposal with instalments left to pay.
#[derive(Clone, Copy)]
struct Schedule {
    proposal: ProposalId,
    terms: Instalments,
    n_paid: u32,
    next_due: Tick,
    /// Whether the check before the next part has been made.
    is_checked: bool,
}

/// The proposals with instalments left to pay.
#[derive(Default)]
pub(in crate::world) struct DueInstalments {
    schedules: Vec<Schedule>,
}

reusable!(DueInstalments: schedules);

impl DueInstalments {
    pub fn has_pending(&self) -> bool {
        !self.schedules.is_empty()
    }
}

impl World<'_> {
    /// Releases the first instalment of a proposal whose cost has been committed, or all of it.
    pub(super) fn begin_payment(&mut self, proposal: ProposalId) {
        let cost = self.proposals.cost[proposal.idx()];
        let applies = |terms: &Instalments| terms.count > 1 && terms.cost_above.is_none_or(|least| cost > least);
        let terms = self.scenario.kinds[self.kind_of(proposal).idx()].instalments.filter(applies);
        self.hide_theft(proposal);
        self.release_part(proposal, 0, terms.map_or(1, |terms| terms.count));
        if let Some(terms) = terms {
            let next_due = self.now + terms.every.ticks(self.scenario.clock);
            self.instalments.schedules.push(Schedule { proposal, terms, n_paid: 1, next_due, is_checked: false });
        }
    }

    /// Checks the proposals whose next instalment is due.
    pub(crate) fn check_due_instalments(&mut self) {
        for at in 0..self.instalments.schedules.len() {
            let schedule = self.instalments.schedules[at];
            if schedule.next_due <= self.now && !schedule.is_checked && schedule.terms.checked.num > 0 {
                self.instalments.schedules[at].is_checked = true;
                self.events.push(Event::Checked(schedule.proposal));
                self.examine_payment(schedule.proposal, schedule.terms.checked.value(), (Purpose::Milestone, schedule.n_paid));
            }
        }
    }

    /// Releases the instalments that are due. Those of a suspended proposer wait.
    pub(crate) fn release_due_instalments(&mut self) {
        for at in 0..self.instalments.schedules.len() {
            let Schedule { proposal, terms, n_paid, next_due, .. } = self.instalments.schedules[at];
            if next_due <= self.now && !self.is_payment_suspended(proposal) {
                self.release_part(proposal, n_paid, terms.count);
                let next_due = next_due + terms.every.ticks(self.scenario.clock);
                self.instalments.schedules[at] = Schedule { proposal, terms, n_paid: n_paid + 1, next_due, is_checked: false };
            }
        }
        self.instalments.schedules.retain(|schedule| schedule.n_paid < schedule.terms.count);
    }

    /// Cancels the unpaid instalments of these proposals. Their work stops, and what was released for it is spent.
    pub(in crate::world) fn cancel_instalments(&mut self, is_cancelled: impl Fn(&Self, ProposalId) -> bool) {
        while let Some(at) = self.instalments.schedules.iter().position(|schedule| is_cancelled(self, schedule.proposal)) {
            let Schedule { proposal, terms, n_paid, .. } = self.instalments.schedules.remove(at);
            let (honest, diverted) = self.released_after(proposal, n_paid, terms.count);
            if let Some(cell) = self.source_of(proposal).cell() {
                self.teams[cell.idx()].drop_work(proposal);
                self.treasury.spend(honest);
            }
            let unpaid = self.proposals.cost[proposal.idx()] - honest - diverted;
            self.treasury.release_commitment(unpaid);
            self.sentiment.forget_objections(proposal);
            self.events.push(Event::Cancelled(proposal, unpaid));
        }
    }

    /// Releases one part, counted from 0, of so many.
    fn release_part(&mut self, proposal: ProposalId, part: u32, count: u32) {
        let (before, after) = (self.released_after(proposal, part, count), self.released_after(proposal, part + 1, count));
        let (honest, diverted) = (after.0 - before.0, after.1 - before.1);
        if count > 1 {
            self.events.push(Event::Released(proposal, honest + diverted));
        }
        if diverted > Money(0) {
            self.treasury.divert(diverted);
            self.proposals.stolen[proposal.idx()] += diverted;
            self.events.push(Event::Diverted(proposal, diverted));
        }
        match self.source_of(proposal).cell() {
            Some(cell) => {
                let work = honest.major() / self.scenario.cells[cell.idx()].day_rate;
                self.teams[cell.idx()].release_work(proposal, work, (part, count));
            }
            None => {
                self.treasury.spend(honest);
                self.proposals.completed[proposal.idx()] = if part + 1 == count { self.now } else { Tick::NEVER };
            }
        }
    }

    /// Returns the honest and the diverted money in the first `n_parts` of `count` parts.
    fn released_after(&self, proposal: ProposalId, n_parts: u32, count: u32) -> (Money, Money) {
        let (cost, diverted) = (self.proposals.cost[proposal.idx()], self.proposals.diverted[proposal.idx()]);
        let share = Ratio { num: n_parts.into(), den: count.into() };
        (Money(share.floor_of((cost - diverted).0)), Money(share.floor_of(diverted.0)))
    }
}
