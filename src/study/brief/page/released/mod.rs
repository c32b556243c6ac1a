//! Fills the released keys of `brief --json` that no screen shows. They gain no features. The page
//! itself shows the form, and only its appendix for researchers has the thefts.

pub(super) mod comparison_table;
mod control_costs;
mod finding_tables;
pub(super) mod overview;
pub(super) mod power;
pub(super) mod rule_sets;
pub(super) mod thefts;
