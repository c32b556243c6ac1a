//! The values of an axis: how they are read, generated from numbers and shown.

use folkmoot_engine::scenario::{Document, NONE, Node, Problems};
use serde::Deserialize;
use std::ops::Range;
use toml::de::ValueDeserializer;

/// One value of an axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Value {
    /// The value in TOML, as a scenario file would have it.
    pub text: String,
    /// The location of the value in the experiment; `None` for a generated value.
    pub span: Option<Range<usize>>,
}

impl Value {
    /// Formats the value for a table, on one line. A string loses its quotes, unless it contains
    /// line feeds or other control characters.
    pub fn shown(&self) -> String {
        match self.text.parse::<toml::Value>() {
            Ok(toml::Value::String(text)) if !text.contains(char::is_control) => text,
            // TOML would write several lines. The JSON string means the same in both formats.
            Ok(toml::Value::String(text)) => serde_json::to_string(&text).expect("a text is JSON"),
            _ => self.text.clone(),
        }
    }
}

/// Returns the part of the scenario that a value removes, if any. Zero insiders or recruits remove
/// the attack, which gives a sweep over their number its control.
pub fn removed_part<'p>(path: &'p str, shown: &str) -> Option<&'p str> {
    match (path, shown) {
        (_, NONE) => Some(path),
        (_, "0") if counts_thieves(path) => Some("adversary"),
        _ => None,
    }
}

/// Returns whether a path leads to the number of the insiders, or of some recruits.
pub fn counts_thieves(path: &str) -> bool {
    path == "adversary.insiders.seats"
        || path.starts_with("adversary.plan.") && path.ends_with(".recruit.seats")
}

/// Formats the values of a setting for a table. An axis within a part that another axis removes is
/// shown as `NONE`.
pub(crate) fn all_shown<'v>(
    paths: &[&str],
    values: impl Iterator<Item = &'v Value>,
) -> Vec<String> {
    let mut shown: Vec<String> = values.map(Value::shown).collect();
    let gone: Vec<String> = paths
        .iter()
        .zip(&shown)
        .filter_map(|(path, cell)| Some(format!("{}.", removed_part(path, cell)?)))
        .collect();
    for (path, cell) in paths.iter().zip(&mut shown) {
        if removed_part(path, cell).is_none() && gone.iter().any(|gone| path.starts_with(gone)) {
            NONE.clone_into(cell);
        }
    }
    shown
}

/// Returns the element of `values` at the quantile `place`, from 0 to 1.
pub(super) fn value_at_quantile(place: f64, values: &[Value]) -> Value {
    values[((place * values.len() as f64) as usize).min(values.len() - 1)].clone()
}

/// Converts a node to a TOML value on one line, even if it was written on several.
///
/// # Errors
/// Fails if the node holds an integer that is too large for TOML.
pub(super) fn value(document: &Document, node: &Node) -> Result<Value, Problems> {
    let value = toml::Value::deserialize(ValueDeserializer::from(node.clone())).map_err(|_| {
        let problem = document.problem(
            Some(node.span()),
            format!("expected whole numbers up to {}, found a larger one", i64::MAX),
        );
        problem.hint("write a larger seed in quotes")
    })?;
    Ok(Value { text: value.to_string(), span: Some(node.span()) })
}

/// How the generated numbers of an axis are written.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Notation {
    /// Whether numbers are rounded to integers.
    #[serde(default)]
    pub whole: bool,
    /// The unit behind the number.
    pub unit: Option<String>,
}

impl Notation {
    /// Returns the value at a place between 0 and 1 of a uniform distribution. All whole numbers
    /// within the bounds are equally likely.
    pub(super) fn quantile(&self, [low, high]: [f64; 2], place: f64) -> Value {
        let first = (low - 1e-9).ceil();
        let last = (high + 1e-9).floor();
        if self.whole && first <= last {
            self.value((first + ((last - first + 1.0) * place).floor()).min(last))
        } else {
            self.value(low + (high - low) * place)
        }
    }

    /// Converts a number to a value as a scenario file would have it, with its unit.
    pub fn value(&self, number: f64) -> Value {
        let number = if self.whole { number.round() } else { number };
        // Adding zero turns -0 into 0.
        let number = number + 0.0;
        let text = match self.unit.as_deref() {
            Some("%") => format!("\"{number}%\""),
            Some(unit) => format!("\"{number} {unit}\""),
            None => format!("{number}"),
        };
        Value { text, span: None }
    }
}

/// Rounds to twelve decimal places, so that sums such as 0.1 + 0.2 read as a person wrote them.
pub(super) fn round_decimal(number: f64) -> f64 {
    format!("{number:.12}").parse().unwrap_or(number)
}

/// The maximum number of values in a range.
const MAX_RANGE_STEPS: f64 = 10_000.0;

/// Returns the values from `low` to `high` at intervals of `step`.
///
/// # Errors
/// Returns a message if the range has no values or too many.
pub(super) fn stepped_values(
    [low, high, step]: [f64; 3],
    unit: Option<String>,
) -> Result<impl Iterator<Item = Value>, String> {
    let steps = (high - low) / step;
    if !(-1e-9..MAX_RANGE_STEPS).contains(&steps) {
        return Err(format!(
            "expected up to {MAX_RANGE_STEPS} steps from low to high, found {steps:.1}"
        ));
    }
    let form = Notation { whole: false, unit };
    Ok((0..=(steps + 1e-9) as u32)
        .map(move |n| form.value(round_decimal(low + f64::from(n) * step))))
}
