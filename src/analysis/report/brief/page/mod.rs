//! Presents a brief: words the results of [`crate::report::brief::analysis`], and renders them as
//! self-contained HTML.
//!
//! ```text
//!   results --> context --> form, choice, researchers --> page --> handout --> html
//! ```
//!
//! Start with `report`, whose `BriefReport` runs the analysis and assembles everything that
//! `folkmoot brief` prints or writes.
//!
//! - `context` gathers the results that all sections read.
//! - `assembly` builds the `Handout`, which `handout` defines: finished sentences and numbers.
//! - `finding` words the title and the choice, `verdict` classifies how clear the choice is, and
//!   `robustness` says how it was checked. `timeline` lists the changes of the rule sets, and
//!   `numbers` rounds figures to what the runs support.
//! - `html` fills the templates. All text is escaped, and the page has no scripts or network
//!   requests.
//!
//! The main table of the page is the comparison form, which the crate's `form` module builds.
//! `researchers` fills the further pages for researchers, and `figures` the JSON.
//!
//! Rule sets are identified by their index, and readers take the first for the present rules.

mod assembly;
mod context;
mod figures;
mod finding;
mod handout;
mod html;
mod researchers;
mod robustness;
mod timeline;
mod verdict;

pub use crate::compare::alerts;
pub mod numbers;
pub mod report;

pub use handout::{Handout, MOST_SETS, PlainTable, TimelineRow};
pub use html::html;
