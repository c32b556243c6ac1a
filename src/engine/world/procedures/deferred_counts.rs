//! Delegated votes are counted only when somebody reads the count.
//!
//! A count follows every member's chain of delegates. Most votes end by the clock alone, so only
//! their last count decides anything. Until then, the tally has just the voters' own weight.

use crate::world::{Slot, World};
use folkmoot_base::rules::delegation::liquid::Passing;

impl World<'_> {
    /// Counts delegated votes on every day from now on, for a voter who sees the running tally.
    pub(crate) fn show_running_tallies(&mut self) {
        self.decisions.show_running_tallies(&self.run, &self.bodies);
    }

    /// Returns whether neither the rule of an open stage nor a voter reads its tally today.
    pub(super) fn can_defer_count(&self, slot: Slot) -> bool {
        let facts = self.facts(&self.decisions.states[slot.idx()], &[]);
        !self.decisions.shows_running_tallies && self.decisions.stage(slot).ignores_tally(&facts)
    }

    /// Returns whether counting would leave a stage open, with the same memory. The count is then
    /// undone, so that a debug build goes on as an optimised one does.
    pub(super) fn stays_open_if_counted(&mut self, rule: Passing, slot: Slot) -> bool {
        let before = self.decisions.save_tally(slot);
        self.decisions.count_with_delegates(&self.run, &self.bodies, rule, slot);

        let stage = self.decisions.stage(slot);
        let facts = self.facts(&self.decisions.states[slot.idx()], &[]);
        let is_same = stage.ending(&facts).is_none() && stage.mechanism.remember(&facts).is_none();

        self.decisions.restore_tally(slot, before);
        is_same
    }
}
