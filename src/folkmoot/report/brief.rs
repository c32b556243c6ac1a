//! The reports of `folkmoot brief` and `folkmoot compare --assumptions`: which rule set to choose,
//! and what would change the choice.
//!
//! [`folkmoot_analysis::report::brief::analysis`] runs the simulations, and
//! [`folkmoot_analysis::report::brief::page::html`] renders the page.

#[doc(inline)]
pub use folkmoot_analysis::report::brief::page::report::{
    Advice, AssumptionsReport, BriefFinding, BriefReport, LeadLostIf, OtherOrder, PageOptions,
    Reversal, RobustnessFindings, SensitivityFindings, TheftRow, TheftTable,
};
