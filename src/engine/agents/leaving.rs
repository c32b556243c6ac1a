//! Exit decisions: a member gives notice when its satisfaction falls below its threshold, and
//! retracts it on recovery.

use crate::world::{Intent, View};

/// Notices that are given or taken back today. Everybody sees the same evening.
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
