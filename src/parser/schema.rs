//! The JSON Schema of a scenario file, for editors, and what it says of a value.

use crate::file::ScenarioFile;
use serde_json::Value;
use std::sync::LazyLock;

/// The schema, made from the shapes that the reader reads; field descriptions are their
/// documentation.
pub fn json_schema() -> Value {
    schemars::schema_for!(ScenarioFile).to_value()
}

/// The same, made once.
pub static SCHEMA: LazyLock<Value> = LazyLock::new(json_schema);

/// One way in which a value may be written.
pub struct Way {
    /// The definition that it is part of, if it is one.
    pub of: Option<&'static str>,
    /// Its schema.
    pub shape: &'static Value,
}

/// Every way in which a value may be written.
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
