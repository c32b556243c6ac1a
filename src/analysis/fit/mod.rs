//! Known facts: what the minutes say, whether a simulation agrees, and the assumptions under which
//! it does.
//!
//! ```text
//!   [facts] --> Fact --+--> Check: agrees, or differs --> "Check against your minutes."
//!   honest runs --> Tally    |
//!        ^                   v
//!        +---- edits <---- FittedParameter, one for each fact; rules never move
//! ```
//!
//! Start with `fact`, which reads `[facts]` and measures the *gap* between a fact and its simulated
//! value, in logarithms or log odds. A fact *agrees* if the gap is within two standard errors, so a
//! count of few cases binds only loosely. `tally` counts the simulated values, in runs with nobody
//! dishonest.
//!
//! A `FittedParameter` holds the scenario keys that move one fact. They share one *offset*, which
//! `values` applies to each form of value, within the limits of `[ranges]`. `search` adjusts the
//! offsets, on the same replicates at every step. It has three users:
//!
//! - `fitting` is `folkmoot fit`, which finds the edits that match the facts. `outcome` words them.
//! - `within_facts` matches each set of assumptions behind a verdict, or rejects it.
//! - `other_rule_sets` gives the other rule sets of a comparison the habits of the first.
//!
//! A wait needs no search: `preparation` takes what the steps do not explain.
//!
//! `words` and `workload` write the sentences under "Check against your minutes.".
//!
//! # Source
//! History matching: Craig, Goldstein, Seheult and Smith (1997).

mod fact;
mod fitting;
mod other_rule_sets;
mod outcome;
mod parameters;
mod preparation;
mod rate_words;
mod search;
mod tally;
mod values;
mod within_facts;
mod words;
mod workload;

pub use fact::{Check, check_against_rules};
pub use fitting::{Fitted, Move, fit_to_facts};
pub use other_rule_sets::{Carried, carried_values, match_special_meetings, missing_preparation};
pub use preparation::fit_preparation;
pub use tally::{Counter, WatchedRuns};
pub use words::{Habits, Rate};

pub(crate) use parameters::countable_keys;
pub(crate) use within_facts::KnownFacts;
pub use words::do_facts_confirm_refusals;
