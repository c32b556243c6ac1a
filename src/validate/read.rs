//! Parses a file of test vectors and locates its errors.

use super::{VectorError, exact_numbers};
use serde::de::IgnoredAny;
use serde_json::{Map, Value};

/// The schema that is read.
const SCHEMA_ID: &str = "folkmoot-vectors/1";

/// A test vector: the inputs of one computation and its published outputs.
#[derive(Clone, Debug, PartialEq)]
pub struct Vector {
    /// A name, for messages only.
    pub id: String,
    /// The name of the computation, such as `power.weighted_game`.
    pub kind: String,
    /// Who published the answer; empty if the file does not say.
    pub source: String,
    /// The inputs of the computation, as a JSON object.
    pub inputs: Value,
    /// The outputs to compare; others are not looked at.
    pub expected: Map<String, Value>,
    /// How far a computed number may be from the expected one.
    pub tolerance: Tolerance,
}

/// How far a computed number may be from the expected one. Strings and booleans must be equal.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Tolerance {
    /// The numbers must be equal.
    Exact,
    /// The numbers may differ by this amount.
    Absolute(f64),
    /// The numbers may differ by this share of the expected number.
    Relative(f64),
    /// The number is for calibration only. No different number matches it.
    OrderOfMagnitude,
}

/// Reads a file of vectors.
///
/// # Errors
/// The text is not JSON, has another schema, has a `count` that differs from the number of vectors,
/// or has a vector that lacks a part.
pub fn read(text: &str) -> Result<Vec<Vector>, VectorError> {
    let unread = |error: serde_json::Error| {
        let place = format!("line {}, column {}", error.line(), error.column());
        malformed(
            &place,
            &format!("text that is not JSON: {}", error_reason(&error)),
            "JSON",
            "see the shipped file of vectors",
        )
    };
    serde_json::from_str::<IgnoredAny>(text).map_err(unread)?;
    let file: Value =
        serde_json::from_str(&exact_numbers::keep_long_numbers(text)).map_err(unread)?;

    let hint = "the vectors of this version are written for schema `folkmoot-vectors/1`";
    let schema = file.get("schema").and_then(Value::as_str);
    if schema != Some(SCHEMA_ID) {
        let found = schema.map_or("none".to_owned(), |schema| format!("`{schema}`"));
        return Err(malformed("schema", &found, &format!("`{SCHEMA_ID}`"), hint));
    }

    let list = file.get("vectors").and_then(Value::as_array);
    let list = list.ok_or_else(|| {
        malformed("vectors", &describe_value(file.get("vectors")), "a list of vectors", hint)
    })?;
    if let Some(count) = file.get("count").filter(|count| count.as_u64() != Some(list.len() as u64))
    {
        let hint =
            "the file may have been cut off; count again and correct `count`, or leave it out";
        return Err(malformed(
            "count",
            &count.to_string(),
            &format!("{}, the number of vectors", list.len()),
            hint,
        ));
    }

    list.iter().enumerate().map(|(idx, entry)| parse_vector(idx, entry)).collect()
}

fn parse_vector(idx: usize, entry: &Value) -> Result<Vector, VectorError> {
    let place = match entry.get("id").and_then(Value::as_str) {
        Some(id) => format!("vectors[{idx}] ({id})"),
        None => format!("vectors[{idx}]"),
    };
    let hint = "every vector has id, kind, inputs, expected and tolerance";
    let part = |key: &str, what: &str| {
        malformed(&format!("{place}.{key}"), &describe_value(entry.get(key)), what, hint)
    };
    let text = |key: &str| {
        entry.get(key).and_then(Value::as_str).map(str::to_owned).ok_or_else(|| part(key, "text"))
    };
    let object = |key: &str| {
        entry.get(key).and_then(Value::as_object).cloned().ok_or_else(|| part(key, "an object"))
    };

    let expected = object("expected")?;
    if expected.is_empty() {
        return Err(part("expected", "at least one output to compare"));
    }

    Ok(Vector {
        id: text("id")?,
        kind: text("kind")?,
        source: entry.get("source").and_then(Value::as_str).unwrap_or_default().to_owned(),
        inputs: Value::Object(object("inputs")?),
        expected,
        tolerance: parse_tolerance(&object("tolerance")?).ok_or_else(|| {
            part(
                "tolerance",
                "type `exact`, `abs` or `rel` with a value of at least 0, or `order-of-magnitude`",
            )
        })?,
    })
}

fn parse_tolerance(entry: &Map<String, Value>) -> Option<Tolerance> {
    let value = || entry.get("value").and_then(Value::as_f64).filter(|value| *value >= 0.0);
    match entry.get("type")?.as_str()? {
        "exact" => Some(Tolerance::Exact),
        "abs" => value().map(Tolerance::Absolute),
        "rel" => value().map(Tolerance::Relative),
        "order-of-magnitude" => Some(Tolerance::OrderOfMagnitude),
        _ => None,
    }
}

/// Formats a value for an error message, cut off after 60 characters.
pub(super) fn describe_value(value: Option<&Value>) -> String {
    let Some(text) = value.map(Value::to_string) else { return "nothing".to_owned() };
    let start: String = text.chars().take(60).collect();
    if start.len() < text.len() { format!("`{start}...`") } else { format!("`{text}`") }
}

/// Builds a `VectorError` from its four texts.
pub(super) fn malformed(place: &str, found: &str, expected: &str, hint: &str) -> VectorError {
    let [place, found, expected, hint] = [place, found, expected, hint].map(str::to_owned);
    VectorError { place, found, expected, hint }
}

/// Returns the message of a JSON error without its line and column, which are reported separately.
fn error_reason(error: &serde_json::Error) -> String {
    let text = error.to_string();
    text.split(" at line ").next().unwrap_or_default().to_owned()
}
