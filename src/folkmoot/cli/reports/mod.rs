//! Text reports that several commands share.

pub(super) mod authority_text;
pub(super) mod balance_text;
pub(super) mod form_text;
pub(super) mod habits_text;
pub(crate) mod rights_text;
pub(super) mod rule_effect;
pub(super) mod run_summary;
pub(super) mod run_text;
pub(super) mod stage_table;
pub(crate) mod sweep_findings;
pub(super) mod timeline_text;
pub(super) mod trace_text;
