//! The TOML text of a scenario: parsing it, overriding keys, and writing it back.

pub mod ambiguity;
pub(crate) mod counts;
pub mod document;
pub mod later_keys;
pub mod read;
pub(crate) mod retired;
mod scenario_errors;
pub mod set;
pub mod write;
