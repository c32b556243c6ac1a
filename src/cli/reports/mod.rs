//! Text reports that several commands share.

pub(super) mod finding;
pub(super) mod rule_effect;
pub(super) mod stages;
pub(super) mod trace_text;
pub(super) mod words;
