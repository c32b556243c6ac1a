//! The JSON Schema of a scenario file, for editors, and what it says of a value.

use crate::file::ScenarioFile;
use folkmoot_base::units::Ratio;
use folkmoot_base::written::{Length, Rate, Threshold};
use serde_json::Value;
use std::sync::LazyLock;

/// Generates the JSON Schema of a scenario file from its Rust types, whose doc comments become the
/// descriptions.
pub fn json_schema() -> Value {
    schemars::schema_for!(ScenarioFile).to_value()
}

/// The JSON Schema of a scenario file, generated on first use.
pub static SCHEMA: LazyLock<Value> = LazyLock::new(json_schema);

/// One alternative form that the schema allows for a value.
pub struct Way {
    /// The name of the schema definition that this form belongs to, if any.
    pub of: Option<&'static str>,
    /// The schema of this form.
    pub shape: &'static Value,
}

/// Returns every form that a schema allows, by following `$ref`, `anyOf` and `oneOf`.
pub fn ways(shape: &'static Value) -> Vec<Way> {
    resolve_alternatives(None, shape)
}

fn resolve_alternatives(of: Option<&'static str>, shape: &'static Value) -> Vec<Way> {
    if let Some(name) = shape["$ref"].as_str().and_then(|name| name.strip_prefix("#/$defs/")) {
        return resolve_alternatives(Some(name), &SCHEMA["$defs"][name]);
    }
    match shape["anyOf"].as_array().or(shape["oneOf"].as_array()) {
        Some(all) => all.iter().flat_map(|way| resolve_alternatives(of, way)).collect(),
        None => vec![Way { of, shape }],
    }
}

/// Returns the placeholder of a single value, such as `SHARE`; `None` for a number that is written
/// as a text because it is so long.
pub(crate) fn type_placeholder(kind: &str, shape: &Value) -> Option<&'static str> {
    static NAMED_STRING_PATTERNS: LazyLock<[(&str, Value); 4]> = LazyLock::new(|| {
        use schemars::schema_for;
        let quantities = [
            ("TIME", schema_for!(Length)),
            ("RATE", schema_for!(Rate)),
            ("SHARE", schema_for!(Ratio)),
            ("SHARE", schema_for!(Threshold)),
        ];
        quantities.map(|(name, shape)| {
            (name, shape.pointer("/oneOf/1").unwrap_or(shape.as_value())["pattern"].clone())
        })
    });
    match (kind, shape.get("pattern")) {
        ("boolean", _) => Some("FLAG"),
        ("integer", _) => Some("COUNT"),
        ("number", _) => Some("NUMBER"),
        (_, None) => Some("TEXT"),
        (_, Some(pattern)) => {
            NAMED_STRING_PATTERNS.iter().find(|(_, known)| known == pattern).map(|(name, _)| *name)
        }
    }
}
