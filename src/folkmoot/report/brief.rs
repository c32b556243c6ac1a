//! The report of `folkmoot brief`: which rule set to choose, and how sure that choice is.
//!
//! [`folkmoot_analysis::report::brief::analysis`] runs the simulations, and
//! [`folkmoot_analysis::report::brief::page::html`] renders the page.

#[doc(inline)]
pub use folkmoot_analysis::report::brief::page::report::{
    Advice, BriefFinding, BriefReport, OtherOrder, PageOptions, RobustnessFindings, TheftRow,
    TheftTable,
};
