//! What the schema allows at one place of a scenario, for choosing a hint.

use crate::schema::{SCHEMA, type_placeholder, ways};
use serde_json::Value;

/// Every way in which one value may be written; none where the schema has no such place.
#[derive(Clone)]
pub(crate) struct Shape(Vec<&'static Value>);

impl Shape {
    /// Returns the shape at a path, in which anything may stand for a name or a place in a list.
    pub(crate) fn at(path: &[&str]) -> Shape {
        Shape::of(super::key_examples::schemas_at_path(path))
    }

    pub(crate) fn whole_file() -> Shape {
        Shape::of([&*SCHEMA])
    }

    fn of(schemas: impl IntoIterator<Item = &'static Value>) -> Shape {
        Shape(schemas.into_iter().flat_map(ways).map(|way| way.shape).collect())
    }

    pub(crate) fn exists(&self) -> bool {
        !self.0.is_empty()
    }

    /// Returns the keys of the shape's tables, which include the options that take a value.
    pub(crate) fn keys(&self) -> Vec<&'static str> {
        let tables = self.0.iter().filter_map(|way| way["properties"].as_object());
        tables.flat_map(|keys| keys.keys().map(String::as_str)).collect()
    }

    pub(crate) fn has(&self, key: &str) -> bool {
        self.0.iter().any(|way| way["properties"].get(key).is_some())
    }

    pub(crate) fn key(&self, key: &str) -> Shape {
        Shape::of(self.0.iter().filter_map(|way| way["properties"].get(key)))
    }

    /// Returns the keys that a table of this shape must have; `None` unless the shape has exactly
    /// one kind of table.
    pub(crate) fn required_keys(&self) -> Option<Vec<&'static str>> {
        let tables: Vec<_> = self.0.iter().filter(|way| way["properties"].is_object()).collect();
        let [table] = tables[..] else { return None };
        Some(table["required"].as_array().into_iter().flatten().filter_map(Value::as_str).collect())
    }

    /// Returns the shape of an element, if this shape is a list.
    pub(crate) fn element(&self) -> Shape {
        self.part("items")
    }

    /// Returns the shape of an entry, if this shape is a table whose keys the author names.
    pub(crate) fn named_entry(&self) -> Shape {
        self.part("additionalProperties")
    }

    fn part(&self, keyword: &str) -> Shape {
        Shape::of(self.0.iter().map(|way| &way[keyword]).filter(|part| part.is_object()))
    }

    pub(crate) fn is_list(&self) -> bool {
        self.0.iter().any(|way| type_of(way) == "array")
    }

    pub(crate) fn is_table(&self) -> bool {
        self.0.iter().any(|way| type_of(way) == "object")
    }

    /// Returns the options that take no value.
    pub(crate) fn words(&self) -> Vec<&'static str> {
        self.0.iter().filter_map(|way| way["const"].as_str()).collect()
    }

    /// Returns the placeholders of the scalar values that the shape accepts, such as `SHARE`.
    pub(crate) fn placeholders(&self) -> Vec<&'static str> {
        let mut found: Vec<&str> = self.0.iter().copied().filter_map(placeholder_of).collect();
        // The schema lists a share or a rate as a number too, which takes fewer values than others.
        if found.contains(&"SHARE") || found.contains(&"RATE") {
            found.retain(|placeholder| *placeholder != "NUMBER");
        }
        found
    }

    pub(crate) fn takes(&self, placeholder: &str) -> bool {
        self.placeholders().contains(&placeholder)
    }

    /// Returns whether the shape accepts a strict share, as in `"> 50%"`.
    pub(crate) fn is_threshold(&self) -> bool {
        self.0.iter().filter_map(|way| way["pattern"].as_str()).any(|it| it.contains('>'))
    }
}

fn type_of(way: &Value) -> &str {
    way["type"].as_str().or(way["type"][0].as_str()).unwrap_or("null")
}

fn placeholder_of(way: &Value) -> Option<&'static str> {
    let kind = type_of(way);
    if ["null", "array", "object"].contains(&kind) || way.get("const").is_some() {
        return None;
    }
    type_placeholder(kind, way)
}
