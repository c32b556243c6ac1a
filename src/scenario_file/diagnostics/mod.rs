//! Errors and warnings about a scenario file, with their places and hints.
//!
//! The folder turns a failure of the TOML parser or of serde into a message that says what was
//! expected, what was found, and what to write instead. `syntax` calls it and attaches the place.
//! Nothing here makes a file valid: a value that is understood, such as "two thirds", is still
//! refused, and only the hint uses it.
//!
//! Start with `error_messages`, which rewords serde's messages and suggests similar words. The
//! other files each supply one kind of hint:
//!
//! - `syntax_hints`: the text is not TOML, for example because of curly quotes.
//! - `key_places`: a key is unknown in its table, but belongs in another.
//! - `value_hints`: a value has the wrong form. `bylaw_wording` reads the phrases of bylaws for it.
//! - `key_examples`: the fallback, which is an example or the key's description.
//!
//! A *shape* (in `shape`) is all that the JSON Schema allows at one path. Most hints come from
//! shapes, so they follow the file format as it grows.

pub(crate) mod bylaw_wording;
pub mod error_messages;
pub mod key_examples;
pub(crate) mod key_places;
pub(crate) mod shape;
pub(crate) mod syntax_hints;
pub(crate) mod value_hints;
