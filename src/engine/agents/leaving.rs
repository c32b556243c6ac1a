//! Exit decisions: a member gives notice when its satisfaction falls below its threshold, and
//! retracts it on recovery.

use crate::world::{Intent, View};

/// Appends an intent for each member who gives notice or retracts it today. All members decide from
/// the same state, at the end of the tick.
pub fn decide(view: View, intents: &mut Vec<Intent>) {
    view.each_restless(|party, patience| {
        let changes = if patience < 0.0 {
            view.may_give_notice(party)
        } else {
            view.may_take_notice_back(party)
        };
        if changes {
            intents.push(Intent::Notice(party));
        }
    });
}
