//! The result of each command as a typed report, for programs that want what `folkmoot` prints without running it.
//!
//! A report serialises to the command's `--json` output. This module parses no arguments and prints nothing; [`crate::cli`] does both.

pub(crate) mod command_line;
pub(crate) mod json;
pub(crate) mod number_format;
mod variant;

pub use variant::Variant;

use crate::error::{Error, Refusal};

/// Builds the error for invalid input: its place, the value found, what was expected and a suggested fix.
pub(crate) fn invalid(place: &str, found: &str, expected: &str, hint: &str) -> Error {
    let [place, found, expected, hint] = [place, found, expected, hint].map(str::to_owned);
    Error::Refused(Refusal { place, found, expected, hint })
}
