//! Puts a run into words, for people and for programs.
//!
//! ```text
//!   events of a tick --> strands (by proposal) --> sentences --> lines of a day
//!                   |--> tallies (by stage) ------^
//!                   \--> facts (JSON)
//! ```
//!
//! Start with `narrator`, which must be given every tick of a run in order. `event_grouping` sorts
//! a tick's events into *strands*, one for each proposal, and merges the same action by several
//! members into a *moment*. `event_sentences` words each moment, helped by the other `*_sentences`
//! files and `stage_outcome`. They read a *scene*: the names, the world and the tick.
//! `event_fields` gives the same events as JSON, and `summary` ends the story.
//!
//! Four files remember earlier ticks: `stage_tally` (ballots and objections), `case_log`
//! (sanctions), `minutes` (changes and membership) and `member_actions` (one member's totals).
//!
//! Unlike agents, a story knows whether a proposal serves the purpose. Narration never changes a
//! run.
//!
//! # Why
//! This is a separate module because events do not interpret, metrics read numbers and the command
//! line only prints. Both `trace` and the comparison of rule sets narrate, so neither can own it.

mod ballot_weight;
mod case_log;
mod change_sentences;
mod control_sentences;
mod event_fields;
mod event_grouping;
mod event_sentences;
mod meeting_sentences;
mod member_actions;
mod minutes;
mod narrator;
mod proposal_sentences;
mod scene;
mod stage_outcome;
mod stage_tally;
mod summary;

pub use event_fields::{facts, name, outcome_word};
pub use event_grouping::{EventGroup, Moment, party as party_of, proposal as proposal_of, strands};
pub use narrator::{Focus, Narrator};
pub use scene::Scene;
pub use stage_outcome::told as ended;
pub use stage_tally::{Tallies, Tally};
