//! Puts runs and rules into words, for people and for programs.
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
//! The rest describes a scenario rather than a run. `constitution` writes the full text of the
//! rules, `authority` builds the table of who decides what, `control` says who can pass or stop a
//! decision, and `attack_plan` describes the adversary. `words` and `names` hold the shared
//! vocabulary.
//!
//! Unlike agents, a story knows whether a proposal serves the purpose. Narration never changes a
//! run.
//!
//! # Why
//! This is a separate module because events do not interpret, metrics read numbers and the command
//! line only prints. Both `trace` and the comparison of rule sets narrate, so neither can own it.

mod attack_plan;
pub mod authority;
mod ballot_weight;
pub mod blocs;
mod case_log;
mod change_conditions;
mod change_sentences;
pub mod constitution;
pub mod control;
mod control_sentences;
mod event_fields;
mod event_grouping;
mod event_sentences;
mod limit_words;
mod meeting_sentences;
mod member_actions;
mod minutes;
mod names;
mod narrator;
mod power_scope;
mod proposal_sentences;
mod rule_summary;
mod scene;
mod stage_outcome;
mod stage_tally;
mod summary;
pub mod words;

pub use attack_plan::{describe_insiders, members_in_words, plan_in_words, ring_in_words};
pub use event_fields::{facts, name, outcome_word};
pub use event_grouping::{EventGroup, Moment, party as party_of, proposal as proposal_of, strands};
pub use limit_words::period as period_in_words;
pub use names::Names;
pub use narrator::{Focus, Narrator};
pub use power_scope::power_notes;
pub use rule_summary::{members, rules};
pub use scene::Scene;
pub use stage_outcome::told as ended;
pub use stage_tally::{Tallies, Tally};
