//! Protest decisions: a member protests while its satisfaction is below its exit threshold plus the
//! protest margin.

use crate::world::{Intent, View};

/// Appends an intent for each member who joins or leaves the protest today. All members decide from
/// the same state, at the end of the tick.
pub fn decide(view: View, intents: &mut Vec<Intent>) {
    let changes = view
        .may_protest()
        .filter(|(party, protests)| (view.patience(*party) < view.unease()) != *protests);
    intents.extend(changes.map(|(party, _)| Intent::Protest(party)));
}
