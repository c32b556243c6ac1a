//! Complaints of misconduct other than theft.

use crate::scenario::Complaints;
use crate::world::World;
use folkmoot_base::dice::{Key, Purpose};
use folkmoot_base::units::PartyId;

impl World<'_> {
    /// Returns whether today's complaint against a party is true; `None` if there is none.
    ///
    /// * `forum`: the key of the body in which it is made, or `Key::NONE` for the organisation.
    pub(super) fn draw_complaint(&self, party: PartyId, rule: Complaints, forum: Key) -> Option<bool> {
        let chance = (rule.rate.per_day() * self.scenario.clock.days_per_tick()).min(1.0);
        let draw = self.uniform_draw(party, Purpose::Inquiry, forum.nth(self.now.0.into()));
        (draw < chance).then(|| draw < chance * rule.founded.value())
    }
}
