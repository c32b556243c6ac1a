//! Presents a brief: words the results of [`crate::experiment::brief`], and renders them as
//! self-contained HTML.
//!
//! ```text
//!   results --> context --> form, choice, appendix --> page --> handout --> html
//! ```

mod appendix;
mod context;
mod finding;
mod handout;
mod html;
mod page;
mod released;
mod robustness;
mod rule_sets;
mod timeline;
mod verdict;

// Shared with the other crates of the workspace; not part of the library's interface.
#[doc(hidden)]
pub use crate::comparison::alerts;
#[doc(hidden)]
pub mod numbers;
#[doc(hidden)]
pub mod report;

pub use handout::{
    Alternative, Appendix, Aspect, Cell, Doubt, Episode, Handout, MOST_SETS, Power, RuleSet, Tick,
    TimelineRow,
};
#[doc(hidden)]
pub use html::stress_html;
pub use html::{FONTS, html};
#[doc(hidden)]
pub use released::overview::{ListedFinding, Overview};

#[deprecated(note = "renamed to `RuleSet`")]
#[doc(hidden)]
pub type Set = RuleSet;
