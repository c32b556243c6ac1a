//! The TOML text of a scenario: parsing it, overriding keys, and writing it back.

pub(super) mod document;
pub(super) mod later_keys;
pub(super) mod read;
pub(super) mod retired;
pub(super) mod set;
pub(super) mod write;
