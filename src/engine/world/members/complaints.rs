//! Complaints of misconduct other than theft.

use crate::scenario::Complaints;
use crate::world::{Members, Run};
use folkmoot_base::random::{Key, Purpose};
use folkmoot_base::units::PartyId;

impl Members {
    /// Returns whether today's complaint against a party is true; `None` if there is none.
    ///
    /// * `forum`: the key of the body in which it is made, or `Key::NONE` for the organisation.
    pub(crate) fn draw_complaint(
        &self,
        run: &Run,
        party: PartyId,
        rule: Complaints,
        forum: Key,
    ) -> Option<bool> {
        let chance = (rule.rate.per_day() * run.in_force.clock.days_per_tick()).min(1.0);
        let draw = self.uniform_draw(run, party, Purpose::Inquiry, forum.nth(run.now.0.into()));
        (draw < chance && self.table.is_person(party)).then(|| draw < chance * rule.founded.value())
    }
}
