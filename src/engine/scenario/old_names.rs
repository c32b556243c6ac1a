//! Released names that have since been replaced.

use super::{ColumnChoice, Document, Problem, SourcedValue, Variation};

#[deprecated(note = "renamed to `Basis`")]
#[doc(hidden)]
pub use super::Basis as Warrant;

#[deprecated(note = "renamed to `DistributionSpec`")]
#[doc(hidden)]
pub use super::DistributionSpec as Law;

#[deprecated(note = "renamed to `ColumnChoice`")]
#[doc(hidden)]
pub type Chosen<'c> = ColumnChoice<'c>;

#[deprecated(note = "renamed to `SourcedValue`")]
#[doc(hidden)]
pub type Stipulation = SourcedValue;

#[deprecated(note = "renamed to `Variation`")]
#[doc(hidden)]
pub type Knob = Variation;

#[deprecated(note = "renamed to `METADATA_KEYS`")]
#[doc(hidden)]
pub const NO_RUN_READS: [&str; 2] = super::METADATA_KEYS;

#[deprecated(note = "renamed to `ambiguity_warnings`")]
#[doc(hidden)]
pub fn doubtful(document: &Document) -> impl Iterator<Item = Problem> {
    super::ambiguity_warnings(document)
}

#[deprecated(note = "renamed to `unambiguous_form`")]
#[doc(hidden)]
pub fn plainly(text: &str) -> Option<String> {
    super::unambiguous_form(text)
}
