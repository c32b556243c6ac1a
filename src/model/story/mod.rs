//! Narrates a run: pure functions from events and read-only columns to text, for people and for programs.
//!
//! ```text
//!   events of a tick --> strands (by proposal, like with like) --> sentences --> lines of a day
//!                  \--> tallies (what happened in a stage)   -----^        \--> facts (JSON)
//! ```
//!
//! Unlike agents, a story knows whether a proposal serves the purpose. Narration never changes a run.
//!
//! # Why
//! This is a separate module because events do not interpret, metrics read numbers and the command line only prints. Both
//! `trace` and the comparison of rule sets narrate, so neither can own it.

pub mod constitution;
pub mod control;
mod ending;
mod facts;
mod moment;
mod names;
mod party;
mod plan;
mod rules;
mod sentence;
mod sum;
mod tally;
mod teller;
mod weight;
pub mod words;

pub use ending::told as ended;
pub use facts::{facts, name, outcome_word};
pub use moment::{Moment, Strand, party as party_of, proposal as proposal_of, strands};
pub use names::Names;
pub use plan::plan_in_words;
pub use rules::{admission, members, rules};
pub use sentence::Scene;
pub use tally::{Tallies, Tally};
pub use teller::{Focus, Teller};
