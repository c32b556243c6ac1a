//! Analyses that only released outputs need: `results` and `sensitivity` in `brief --json`,
//! `brief --for researchers`, and `compare --assumptions`. They gain no features.

pub(super) mod assumptions;
pub(super) mod example_proposal;
pub(super) mod final_say;
pub(super) mod leads;
pub(super) mod rule_change;
pub(super) mod screening;
