//! Errors and warnings about a scenario file, with their places and hints.

pub mod error_messages;
pub mod key_examples;
pub(crate) mod syntax_hints;
