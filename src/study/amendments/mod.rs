//! Drafts changes of the rules, as edits of a scenario. The searches for better rules and for remedies
//! choose among them.

pub(crate) mod added_stages;
pub(crate) mod amendment;
pub(crate) mod candidate_changes;
pub(crate) mod controls;
pub(crate) mod identity_checks;
mod rounding;

pub use amendment::Amendment;
pub(crate) use candidate_changes::deep_cuts;
pub use candidate_changes::single_changes;
pub use rounding::two_digits;
pub(crate) use rounding::{two_digits_down, two_digits_up};
