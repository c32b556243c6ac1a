//! Errors and warnings about a scenario file, with their places and hints.

pub(crate) mod bylaw_wording;
pub mod error_messages;
pub mod key_examples;
pub(crate) mod key_places;
pub(crate) mod shape;
pub(crate) mod syntax_hints;
pub(crate) mod value_hints;
