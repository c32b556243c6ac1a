//! Cells open, work and close.

use crate::behaviour;
use crate::event::{Event, Outcome};
use crate::world::World;
use folkmoot_base::units::{CellId, Money, ProposalId};

impl World<'_> {
    /// Opens a cell, positioned at the purpose, and fills its budget or wallet. On the first day
    /// these are filled later, once money has been paid in.
    pub(super) fn open_cell(&mut self, id: CellId) {
        let cell = &self.run.in_force.cells[id.idx()];
        self.work.cells[id.idx()].open(*self.work.position.purpose());
        self.events.push(Event::CellOpened(id));
        cell.budget
            .into_iter()
            .for_each(|budget| self.finance.top_up_budget(&self.run, id, budget.amount));
        self.finance.top_up_wallet(&self.run, &self.work, cell.body);
    }

    /// Closes a cell: withdraws its proposals, stops its work, and frees its unspent money.
    pub(super) fn close_cell(&mut self, id: CellId) {
        let cell = &self.run.in_force.cells[id.idx()];
        let is_own = |world: &Self, proposal| {
            world.decisions.source_of(&world.run, proposal).cell() == Some(id)
        };
        self.work.cells[id.idx()].close();
        self.events.push(Event::CellClosed(id));
        self.close_proposals(Outcome::Withdrawn, is_own);
        self.cancel_instalments(is_own);

        while let Some((proposal, remaining_work)) =
            self.work.cells[id.idx()].abandon_next_package()
        {
            let honest = self.decisions.proposals.paid_for_work(proposal);
            let unspent =
                Money((remaining_work * cell.day_rate * Money::MAJOR as f64) as u64).min(honest);
            self.finance.treasury.spend(honest - unspent);
            self.decisions.proposals.set_sunk(proposal, honest - unspent);
            self.finance
                .treasury
                .release_commitment(unspent, self.decisions.proposals.account()[proposal.idx()]);
            self.events.push(Event::Cancelled(proposal, unspent));
        }

        self.finance.treasury.close_accounts(id, cell.body);
    }

    /// Does one tick of work in every cell. Capacity that is left when a package is done, or waits
    /// for an instalment, goes to the next package.
    pub(crate) fn advance_cell_work(&mut self) {
        for id in (0..self.run.in_force.cells.len()).map(CellId::at) {
            self.work.muster(&self.run, &self.members, id);
            while let Some(done) = self.work.cells[id.idx()].work() {
                self.complete_work(done, id);
            }
        }
    }

    /// Pays for a proposal's completed work, and updates trust, reputation and satisfaction by what
    /// it was worth.
    #[inline(never)]
    fn complete_work(&mut self, proposal: ProposalId, cell: CellId) {
        let row = proposal.idx();
        self.finance.treasury.spend(self.decisions.proposals.paid_for_work(proposal));
        self.decisions.proposals.set_completed(proposal, self.run.now);
        self.events.push(Event::Completed(proposal, cell));
        self.attitudes.restore_proposer_trust(&mut self.members, &self.decisions, proposal);
        if self.members.award_reputation(&self.run, &self.decisions, proposal, cell) {
            self.bodies.seats.rebuild_stage_rows(self.run.in_force, &self.members.table);
        }
        self.attitudes.update_satisfaction(
            &self.run,
            &mut self.members,
            &self.decisions,
            &self.work,
            proposal,
        );
        self.attitudes.update_expected_merit(&self.run, &self.decisions, proposal);
        let merit = self.decisions.proposals.merit()[row];
        self.bodies.hold_to_account(&self.run, &self.decisions, proposal, &|approval, omega| {
            behaviour::satisfaction::updated(approval, omega, merit)
        });
    }
}
