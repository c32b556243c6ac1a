//! Drafts changes of the rules, as edits of a scenario. The searches for better rules and for
//! remedies choose among them.
//!
//! Start with `amendment.rs`. An `Amendment` pairs a description for readers with paths and values
//! as `--set` takes them. It can be applied to a scenario or combined with another amendment. A
//! draft need not be valid: applying an invalid one gives `None`.
//!
//! The other files draft the candidates:
//!
//! - `candidate_changes.rs` halves and doubles the numbers of a route and adds missing safeguards.
//! - `added_stages.rs` adds a delay, veto, approval, referral or appeal to routes.
//! - `controls.rs` adds controls on spending and theft, sized from the scenario's honest work.
//! - `identity_checks.rs` counters an attacker with many names.
//!
//! `steps.rs` finds the steps that hold a right, and adds new ones, for these drafts, for `--vary`
//! and for the workbench. `values.rs` has the values to try for a right.
//!
//! `rounding.rs` rounds to two digits, so that drafted rules read as if written by hand.

pub(crate) mod added_stages;
pub(crate) mod amendment;
pub(crate) mod candidate_changes;
pub(crate) mod controls;
pub(crate) mod identity_checks;
mod rounding;
pub mod steps;
pub mod values;

pub use amendment::Amendment;
pub(crate) use candidate_changes::deep_cuts;
pub use candidate_changes::single_changes;
pub use rounding::two_digits;
pub(crate) use rounding::{two_digits_down, two_digits_up};
