//! The beginning and the end of a tick, and its steps that call several procedures in a fixed
//! order.

use crate::world::World;
use crate::world::attention::discussion::Floor;

impl World<'_> {
    /// Starts a tick: clears the last tick's events and other per-tick state, and lets yesterday's
    /// readers speak on the forums. The first tick keeps the events of the founding elections.
    #[inline]
    pub(crate) fn begin_tick(&mut self) {
        if self.run.now.0 > 0 {
            self.events.clear();
        }
        if self.run.features.blocs {
            self.members.count_heads(&self.run);
        }
        if self.run.features.forums {
            let World { run, members, bodies, attack, .. } = self;
            let floor = Floor { run, members, bodies, attack };
            self.attention.update_forums(floor, &mut self.events, &mut self.decisions);
        }
        self.attention.forget_finished_reads();
        self.decisions.participation.begin_tick();
        self.forget_passed_proposals();
        self.work.begin_tick();
    }

    /// Holds the due audit and checks of instalments, exposes discovered thefts, updates
    /// disciplinary cases, brings motions for removal, and notes which thefts are unpunished. Runs
    /// before any instalment is paid.
    pub(crate) fn run_accountability_phase(&mut self) {
        self.hold_due_audit();
        self.check_due_instalments();
        self.discover_due_thefts();
        self.update_cases();
        self.bring_removal_motions();
        let World { run, members, bodies, decisions, attack, attitudes, .. } = self;
        attitudes
            .note_unanswered_thefts(run, attack.update_impunity(run, members, bodies, decisions));
    }

    /// Advances what moves without anybody's act: dependence on funders, reputation, the protest
    /// and the drift of positions. Runs at the start of the tick.
    pub(crate) fn let_time_pass(&mut self) {
        self.attitudes.update_funder_influence(&self.run, &self.members, &self.finance);
        if self.members.decay_reputation(&self.run) {
            self.bodies.seats.rebuild_stage_rows(self.run.in_force, &self.members.table);
        }
        self.step_protest();
        self.work.advance_random_walks(&self.run, &self.members);
    }

    /// Pays in tranches, income and dues, pays fixed costs, and then tops up budgets and wallets.
    /// Runs at the start of the tick.
    pub(crate) fn receive_and_allot_money(&mut self) {
        if !self.run.is_winding_down() {
            self.receive_money_and_pay_costs();
        }
        self.finance.refill_budgets(&self.run, &self.work);
        self.finance.top_up_wallets(&self.run, &self.work);
    }

    fn receive_money_and_pay_costs(&mut self) {
        self.finance.pay_in_due_tranches(
            &self.run,
            &mut self.events,
            &self.members,
            &self.attitudes,
        );
        self.finance.receive_due_income(&self.run);
        self.collect_dues();
        if self.run.features.costs {
            self.finance.pay_due_costs(&self.run, &mut self.events);
        }
    }

    /// Ends a tick: charges the hours that members spent on its events, and advances the clock.
    pub(crate) fn end_tick(&mut self) {
        self.work.charge_for_events(&self.run, &self.members, &self.decisions, &self.events);
        let n_active = self.members.table.active().len()
            - self.members.exits.n_gone()
            - self.members.roster.n_rows_unused();
        self.run.advance_clock(n_active as u64 * self.decisions.open_proposals.open().len() as u64);
    }
}
