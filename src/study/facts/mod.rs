//! Known facts: what the minutes say, whether a simulation agrees, and the assumptions that make it.
//!
//! ```text
//!   [facts] --> Fact --+--> Check: agrees, or differs --> "Check against your records:"
//!   honest runs --> Tally    |
//!        ^                   v
//!        +---- edits <---- Dial, one for each fact; rules never move
//! ```
//!
//! # Source
//! History matching: Craig, Goldstein, Seheult and Smith (1997).

mod fact;
mod fitting;
mod other_rule_sets;
mod parameters;
mod search;
mod tally;
mod values;
mod within_facts;
mod words;
mod workload;

pub use fact::{Check, check_against_rules};
pub use fitting::{Fitted, Move, fit_to_facts};
pub use other_rule_sets::{Carried, carried_values, match_special_meetings};
pub use tally::{Counter, WatchedRuns};
pub use words::{Habits, Rate};

pub(crate) use parameters::countable_keys;
pub(crate) use within_facts::KnownFacts;
pub(crate) use words::do_facts_confirm_refusals;
