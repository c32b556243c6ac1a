//! Lets members read open proposals outside meetings, once in each tick.

use crate::world::World;

impl World<'_> {
    /// Recomputes the scrutiny that open proposals draw, if money, rules or trust have changed.
    /// Runs at the start of the tick, before anybody reads.
    #[inline]
    pub(crate) fn reweigh_open_proposals(&mut self) {
        if self.attitudes.must_reweigh(&self.run, &self.finance) {
            for at in 0..self.decisions.open_proposals.open().len() {
                let slot = self.decisions.open_proposals.open()[at];
                self.attention.reweigh(
                    &self.run,
                    &self.members,
                    &mut self.decisions,
                    &self.finance,
                    slot,
                );
            }
        }
    }

    /// Runs one tick of reading outside meetings: from reading queues, independently, by a given
    /// turnout, out of duty, and once more before a stage ends.
    pub(crate) fn read_for_a_day(&mut self) {
        self.attention.read_from_desks(
            &self.run,
            &mut self.events,
            &self.members,
            &mut self.decisions,
        );

        // With debug assertions nothing is skipped, so the golden hashes show that skipping changes
        // nothing.
        if self.run.features.independent_readers || cfg!(debug_assertions) {
            self.attention.read_independently(&self.run, &mut self.events, &mut self.decisions);
        }
        if self.run.features.given_turnout || cfg!(debug_assertions) {
            self.attention.process_due_turnout(
                &self.run,
                &mut self.events,
                &self.members,
                &mut self.decisions,
            );
        }
        if self.run.features.signatures || self.run.features.duty_to_read {
            self.attention.read_out_of_duty(
                &self.run,
                &mut self.events,
                &self.members,
                &self.bodies,
                &mut self.decisions,
            );
        }

        self.attention.prompt_ballot_review(
            &self.run,
            &self.members,
            &self.bodies,
            &mut self.decisions,
        );
    }
}
