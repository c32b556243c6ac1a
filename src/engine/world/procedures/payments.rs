//! Dues come in, and instalments go out.

use crate::event::{Event, Reason};
use crate::world::finance::instalments::Schedule;
use crate::world::{Review, World, instalments_for};
use folkmoot_base::random::Purpose;
use folkmoot_base::units::{Money, ProposalId, Tick};

impl World<'_> {
    /// Collects today's dues and arrears, and removes the members whose membership lapses. Runs at
    /// the start of the tick.
    pub(super) fn collect_dues(&mut self) {
        let mut from_funders = Money(0);
        let mut from_others = Money(0);
        let mut has_lapsed = false;

        for at in 0..self.finance.dues.list_debtors(self.run.now, self.members.table.active()) {
            let party = self.finance.dues.debtor(at);
            if self.members.table.active()[party.idx()] {
                let paid =
                    self.finance.collect_from(&self.run, &mut self.events, &self.members, party);
                if paid > Money(0) && self.finance.funder_index(party).is_some() {
                    from_funders += paid;
                } else {
                    from_others += paid;
                }
                if self.finance.is_membership_lapsing(&self.run, &self.members, party) {
                    self.leave_at_once(party, Reason::Arrears);
                    has_lapsed = true;
                }
            }
        }

        if from_funders > Money(0) {
            self.finance.treasury.receive_income(from_funders);
        }
        if from_others > Money(0) {
            self.finance.treasury.receive_unowned(from_others);
        }

        if has_lapsed {
            self.update_seats(self.run.now);
        }
    }

    /// Starts paying a proposal whose cost has been committed: releases the first instalment and
    /// schedules the others, or releases the whole cost if no instalments apply. For a theft, also
    /// draws the day of discovery.
    pub(super) fn begin_payment(&mut self, proposal: ProposalId) {
        let cost = self.decisions.proposals.cost()[proposal.idx()];
        let kind = &self.run.in_force.kinds[self.decisions.kind_of(&self.run, proposal).idx()];
        let terms = instalments_for(kind, cost);
        if self.attack.hide_theft(&self.run, &self.decisions, proposal) {
            self.members.note_supporters(&self.run, &self.decisions, proposal);
        }
        self.release_part(proposal, 0, terms.map_or(1, |terms| terms.count));
        if let Some(terms) = terms {
            let next_due = self.run.now + terms.every.ticks(self.run.in_force.clock);
            self.finance.instalments.add(proposal, terms, next_due);
        }
    }

    /// Examines for theft each proposal whose next instalment is due, if its terms provide for a
    /// check.
    pub(super) fn check_due_instalments(&mut self) {
        for at in 0..self.finance.instalments.schedules().len() {
            if let Some(schedule) = self.finance.instalments.take_due_check(at, self.run.now) {
                self.events.push(Event::Checked(schedule.proposal));
                self.attack.examine_payment(
                    &self.run,
                    &self.decisions,
                    schedule.proposal,
                    schedule.terms.checked.value(),
                    Purpose::Milestone,
                    schedule.n_paid,
                );
            }
        }
    }

    /// Ends the review before an instalment: charges the reviewers' hours, and cancels the
    /// remaining payments if more than half of the reviewers are opposed.
    pub(crate) fn end_review(&mut self, review: Review, n_opposed: u32) {
        let World { run, members, bodies, decisions, work, .. } = self;
        let mut n_reviewers = 0;
        for party in review.reviewers(run, members, bodies, decisions) {
            work.charge_hours(run, members, party, run.in_force.hours.reading.0);
            n_reviewers += 1;
        }
        self.events.push(Event::Reviewed(review.proposal, review.body, n_opposed, n_reviewers));

        let proposal = review.proposal;
        let at = self.finance.instalments.note_review(proposal);
        if 2 * n_opposed <= n_reviewers {
            return;
        }

        let (_, unpaid) = self.finance.free_unpaid(&self.decisions, &mut self.events, at);
        self.attitudes.sentiment.forget_objections(proposal);
        // What has been paid for is still delivered.
        self.decisions.proposals.set_withheld(proposal, unpaid);
        match self.decisions.source_of(&self.run, proposal).cell() {
            Some(cell) => self.work.cells[cell.idx()].expect_no_more_money(proposal),
            None => self.decisions.proposals.set_completed(proposal, self.run.now),
        }

        self.attitudes.observe_purchase(
            &self.run,
            &mut self.members,
            &self.decisions,
            &self.work,
            proposal,
        );
    }

    /// Releases the instalments that are due. Those of a suspended proposer wait.
    pub(crate) fn release_due_instalments(&mut self) {
        for at in 0..self.finance.instalments.schedules().len() {
            let Schedule { proposal, terms, n_paid, next_due, .. } =
                self.finance.instalments.schedules()[at];
            if next_due <= self.run.now
                && !self.members.is_payment_suspended(&self.decisions, proposal)
            {
                self.release_part(proposal, n_paid, terms.count);
                self.attitudes.observe_purchase(
                    &self.run,
                    &mut self.members,
                    &self.decisions,
                    &self.work,
                    proposal,
                );
                self.finance.instalments.note_paid(at, terms.every.ticks(self.run.in_force.clock));
            }
        }
        self.finance.instalments.drop_paid();
    }

    /// Cancels the unpaid instalments of the proposals that `is_cancelled` selects, and frees that
    /// money. Their work stops, and what was released for it is booked as spent.
    pub(super) fn cancel_instalments(&mut self, is_cancelled: impl Fn(&Self, ProposalId) -> bool) {
        while let Some(at) = self
            .finance
            .instalments
            .schedules()
            .iter()
            .position(|schedule| is_cancelled(self, schedule.proposal))
        {
            let proposal = self.finance.instalments.schedules()[at].proposal;
            let (honest, _) = self.finance.free_unpaid(&self.decisions, &mut self.events, at);
            self.decisions.proposals.set_sunk(proposal, honest);
            self.attitudes.sentiment.forget_objections(proposal);
            if let Some(cell) = self.decisions.source_of(&self.run, proposal).cell() {
                self.work.cells[cell.idx()].drop_work(proposal);
                self.finance.treasury.spend(honest);
            }
        }
    }

    /// Releases instalment `part`, counted from 0, of a proposal's `count` instalments. The
    /// diverted money is stolen, and the rest pays for work or a purchase.
    fn release_part(&mut self, proposal: ProposalId, part: u32, count: u32) {
        let before = self.decisions.released_after(proposal, part, count);
        let after = self.decisions.released_after(proposal, part + 1, count);
        let honest = after.0 - before.0;
        let diverted = after.1 - before.1;

        if count > 1 {
            self.events.push(Event::Released(proposal, honest + diverted));
        }
        if diverted > Money(0) {
            self.finance.treasury.divert(diverted);
            self.decisions.proposals.add_stolen(proposal, diverted);
            self.events.push(Event::Diverted(proposal, diverted));
        }

        match self.decisions.source_of(&self.run, proposal).cell() {
            Some(cell) => {
                let work = honest.major() / self.run.in_force.cells[cell.idx()].day_rate;
                self.work.cells[cell.idx()].release_work(proposal, work, part, count);
            }
            None => {
                self.finance.treasury.spend(honest);
                self.decisions.proposals.set_completed(
                    proposal,
                    if part + 1 == count { self.run.now } else { Tick::NEVER },
                );
            }
        }
    }
}
