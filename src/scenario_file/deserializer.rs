//! Deserialises a node of the document tree.

use serde::de::DeserializeOwned;
use toml::Spanned;
use toml::de::{DeValue, Error, ValueDeserializer};

/// Reads a value from a node. An error has the span of the innermost node that is known.
pub(crate) fn from_node<T: DeserializeOwned>(node: Spanned<DeValue>) -> Result<T, Error> {
    T::deserialize(ValueDeserializer::from(node))
}
