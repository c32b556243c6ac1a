//! The serde visitor of every quantity that is written as a number or a string.

use serde::de::{Error, Unexpected, Visitor, value};
use std::fmt;

/// A parsed quantity, or why its value is refused; `None` if the value has the wrong type.
pub(super) type Parsed<T> = Option<Result<T, value::Error>>;

/// Reads a scalar, given the description of what is expected and a parser.
pub(super) struct ScalarVisitor<T>(pub &'static str, pub fn(Unexpected) -> Parsed<T>);

impl<T> ScalarVisitor<T> {
    fn parse<E: Error>(self, found: Unexpected) -> Result<T, E> {
        (self.1)(found).ok_or_else(|| E::invalid_type(found, &self))?.map_err(E::custom)
    }
}

impl<T> Visitor<'_> for ScalarVisitor<T> {
    type Value = T;
    fn expecting(&self, out: &mut fmt::Formatter) -> fmt::Result {
        out.write_str(self.0)
    }
    fn visit_i64<E: Error>(self, number: i64) -> Result<T, E> {
        self.parse(Unexpected::Signed(number))
    }
    fn visit_u64<E: Error>(self, number: u64) -> Result<T, E> {
        self.parse(Unexpected::Unsigned(number))
    }
    fn visit_f64<E: Error>(self, number: f64) -> Result<T, E> {
        self.parse(Unexpected::Float(number))
    }
    fn visit_str<E: Error>(self, text: &str) -> Result<T, E> {
        self.parse(Unexpected::Str(text))
    }
}
