//! Dotted paths into a scenario, as `--set` takes them: one, or a list.

use schemars::{Schema, SchemaGenerator, json_schema};
use serde::de::value::SeqAccessDeserializer;
use serde::de::{Deserialize, Deserializer, Error, SeqAccess, Visitor};
use std::fmt;

/// Deserialises one dotted path, or a list of them.
pub fn read<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<String>, D::Error> {
    read_texts(deserializer, "a dotted path or a list of them")
}

/// Reads a text or a list of texts. `expected` describes them in an error.
pub(super) fn read_texts<'de, D: Deserializer<'de>>(
    deserializer: D,
    expected: &'static str,
) -> Result<Vec<String>, D::Error> {
    struct TextsVisitor(&'static str);
    impl<'de> Visitor<'de> for TextsVisitor {
        type Value = Vec<String>;
        fn expecting(&self, out: &mut fmt::Formatter) -> fmt::Result {
            out.write_str(self.0)
        }
        fn visit_str<E: Error>(self, path: &str) -> Result<Vec<String>, E> {
            Ok(vec![path.to_owned()])
        }
        fn visit_seq<A: SeqAccess<'de>>(self, paths: A) -> Result<Vec<String>, A::Error> {
            Vec::deserialize(SeqAccessDeserializer::new(paths))
        }
    }
    deserializer.deserialize_any(TextsVisitor(expected))
}

/// Deserialises one dotted path or a list of them, for an optional field.
pub fn read_some<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Option<Vec<String>>, D::Error> {
    read(deserializer).map(Some)
}

/// Returns the JSON Schema of a string or a list of strings.
pub fn schema(_: &mut SchemaGenerator) -> Schema {
    json_schema!({ "oneOf": [{ "type": "string" }, { "type": "array", "items": { "type": "string" } }] })
}
