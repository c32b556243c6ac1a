//! The TOML text of a scenario: parsing it, overriding keys, and writing it back.
//!
//! Start with `document`. Its `Document` is a tree of TOML values, each with the span at which it
//! was written. Later checks name a value by its dotted path, and the document turns the path into
//! a place in the file or on the command line.
//!
//! A scenario goes through these files in order:
//!
//! 1. `document` parses the text, and names the unnamed stages so that paths can refer to them.
//! 2. `set` applies the edits of `--set` to the tree. The text is not changed, so spans stay valid.
//! 3. `retired` removes keys that are no longer used, with a warning.
//! 4. `read` turns the tree into a `ScenarioFile`, and `scenario_errors` words what fails.
//! 5. `ambiguity` and `counts` warn of valid values that may have been meant differently.
//! 6. `write` turns the scenario, with its defaults filled in, back into text.
//!
//! The ids of points and runs are hashes of that text, so its layout must stay stable. `later_keys`
//! keeps new keys from changing the ids.

pub mod ambiguity;
pub(crate) mod counts;
pub mod document;
pub mod later_keys;
pub mod read;
pub(crate) mod retired;
mod scenario_errors;
pub mod set;
pub mod write;
