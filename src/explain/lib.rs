//! Puts rules and runs into English, and warns of drafting errors.
//!
//! This crate reads scenarios, events and the state of a run, and returns text. It changes no run.
//!
//! - `rules` has the sentences of each decision rule, in a file of the rule's name.
//! - `constitution` writes the full text of a scenario's rules, and `rule_summary` a short one.
//! - `authority` builds the table of who decides what, and `control` says who can pass or stop a
//!   decision.
//! - `leaving` says whether an outvoted funder can leave before a payment.
//! - `drafting` warns about rules that are valid but probably unintended.
//! - `story` turns the events of a run into sentences, and `attack_plan` describes the adversary.
//! - `odd` describes the model for one scenario, following the ODD protocol for agent-based models.
//!
//! `words` and `names` hold the shared vocabulary. `markdown` escapes users' text, and `line_diff`
//! finds the lines in which two texts differ.

pub mod attack_plan;
pub mod authority;
pub mod blocs;
mod change_conditions;
pub mod constitution;
pub mod control;
pub mod drafting;
pub mod leaving;
pub mod limit_words;
pub mod line_diff;
pub mod markdown;
pub mod names;
pub mod odd;
pub mod power_scope;
pub mod rule_summary;
pub mod rules;
pub mod story;
pub mod words;
