//! Errors and warnings about a scenario file, with their places and hints.

pub(super) mod ambiguous_numbers;
pub(super) mod error_messages;
pub(super) mod key_examples;
pub(super) mod syntax_hints;
