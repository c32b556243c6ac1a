//! A length of time that may also be the word `"none"`, for a key whose default is a length.

use super::Length;
use super::scalar::{Parsed, ScalarVisitor};
use super::time::{EXPECTED_LENGTH, parse_length};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::Unexpected;
use serde::{Deserializer, Serialize, Serializer};
use std::borrow::Cow;

const NONE: &str = "none";

/// Stands for such a key in the JSON Schema.
pub(crate) struct LengthOrNone;

impl JsonSchema for LengthOrNone {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        "LengthOrNone".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let length = Length::json_schema(generator);
        json_schema!({ "anyOf": [length, { "type": "string", "const": NONE }] })
    }
}

pub(crate) fn serialize<T: Serialize, S: Serializer>(
    length: &Option<T>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    match length {
        Some(length) => length.serialize(serializer),
        None => serializer.serialize_str(NONE),
    }
}

pub(crate) fn deserialize<'de, T: From<Length>, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Option<T>, D::Error> {
    Ok(deserializer.deserialize_any(ScalarVisitor(EXPECTED_LENGTH, parse))?.map(T::from))
}

fn parse(found: Unexpected) -> Parsed<Option<Length>> {
    if found == Unexpected::Str(NONE) {
        return Some(Ok(None));
    }
    Some(parse_length(found)?.map(Some))
}
