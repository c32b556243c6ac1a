//! An experiment axis: a scenario path and the values that it takes.
//!
//! ```toml
//! "captured.drained_above" = ["10%", "20%"]                      # values, tables and lists among them
//! "people.core.count"      = { from = 3, to = 7, step = 2 }      # a range
//! "decisions.a.route.b.optimistic.window" = { from = 1, to = 14, step = 1, unit = "days" }
//! "people.core.context"    = { uniform = [0.2, 0.8] }            # a distribution, for designs that sample
//! "people.core.theta"      = { uniform = [0.1, "core.context"] } # a bound may be an axis above: see `between`
//! ```

use super::between::{self, Between};
use folkmoot_model::scenario::{Distribution, Document, Law, NONE, Node, Number, Positive, Problems, quantity};
use serde::Deserialize;
use std::ops::Range;
use toml::de::{DeTable, DeValue, ValueDeserializer};

/// One value of an axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Value {
    /// As the scenario file would say it, in TOML.
    pub text: String,
    /// Where the experiment says so; `None` for what it does not spell out.
    pub span: Option<Range<usize>>,
}

impl Value {
    /// The value as tables show it, on one line: a text without its quotes, unless it has line feeds or other controls.
    pub fn shown(&self) -> String {
        match self.text.parse::<toml::Value>() {
            Ok(toml::Value::String(text)) if !text.contains(char::is_control) => text,
            // TOML itself would write several lines; what JSON writes means the same to both.
            Ok(toml::Value::String(text)) => serde_json::to_string(&text).expect("a text is JSON"),
            _ => self.text.clone(),
        }
    }
}

/// The values of a setting as tables show them: of a part that another axis takes out there is nothing to vary either.
pub fn all_shown<'v>(paths: &[&str], values: impl Iterator<Item = &'v Value>) -> Vec<String> {
    let mut shown: Vec<String> = values.map(Value::shown).collect();
    let gone: Vec<String> =
        paths.iter().zip(&shown).filter(|(_, cell)| *cell == NONE).map(|(path, _)| format!("{path}.")).collect();
    for (path, cell) in paths.iter().zip(&mut shown) {
        if gone.iter().any(|gone| path.starts_with(gone)) {
            NONE.clone_into(cell);
        }
    }
    shown
}

/// What an axis may be.
#[derive(Clone, Debug, PartialEq)]
pub enum Domain {
    /// One of these.
    Listed(Vec<Value>),
    /// A number drawn from a law, and how it is written.
    Drawn(Distribution, Form),
    /// What stands between bounds of which another axis sets one.
    Between(Between),
}

/// A path of the scenario and what may stand there.
#[derive(Clone, Debug, PartialEq)]
pub struct Axis {
    /// Dotted path.
    pub path: String,
    /// Place of the path in the experiment.
    pub span: Range<usize>,
    /// What may stand there.
    pub levels: Domain,
}

/// Most values that a range may have.
const MOST: f64 = 10_000.0;

impl Axis {
    /// Reads what stands at a path; `above` are the axes that its bounds may name.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn read(document: &Document, path: &str, span: Range<usize>, node: &Node, above: &[Axis]) -> Result<Axis, Problems> {
        let levels = match node.get_ref() {
            DeValue::Array(values) => Domain::Listed(values.iter().map(|node| value(document, node)).collect::<Result<_, _>>()?),
            DeValue::Table(table) => spread(document, node, table, above)?,
            DeValue::String(_) | DeValue::Integer(_) | DeValue::Float(_) | DeValue::Boolean(_) | DeValue::Datetime(_) => {
                let problem =
                    document.problem(Some(node.span()), "expected a list of values, a range or a distribution, found one value");
                return Err(problem
                    .hint("a list has brackets, as in `[1, 2]`; a value that does not vary belongs in the scenario")
                    .into());
            }
        };
        if matches!(&levels, Domain::Listed(values) if values.is_empty()) {
            return Err(document.problem(Some(node.span()), "expected at least one value, found none").into());
        }
        Ok(Axis { path: path.to_owned(), span, levels })
    }

    /// The first value that is listed again.
    pub fn repeated(&self) -> Option<&Value> {
        let Domain::Listed(values) = &self.levels else { return None };
        let mut seen = std::collections::BTreeSet::new();
        values.iter().find(|value| !seen.insert(&value.text))
    }

    /// The value at a place between 0 and 1, where the axes above have these values.
    ///
    /// # Errors
    /// In words, when the bounds leave no room there.
    pub fn at(&self, place: f64, above: &[Value]) -> Result<Value, String> {
        match &self.levels {
            Domain::Listed(values) => Ok(at(place, values)),
            Domain::Drawn(Distribution::Uniform { low, high }, form) if form.whole => Ok(form.uniform([*low, *high], place)),
            Domain::Drawn(law, form) => Ok(form.value(law.quantile(place))),
            Domain::Between(between) => between.at(place, above),
        }
    }
}

/// The one of some values at a place between 0 and 1.
pub(super) fn at(place: f64, values: &[Value]) -> Value {
    values[((place * values.len() as f64) as usize).min(values.len() - 1)].clone()
}

/// A value in TOML on one line, whatever lines it was written on.
///
/// # Errors
/// When it holds a whole number that the format cannot write.
pub(super) fn value(document: &Document, node: &Node) -> Result<Value, Problems> {
    let value = toml::Value::deserialize(ValueDeserializer::from(node.clone())).map_err(|_| {
        let problem =
            document.problem(Some(node.span()), format!("expected whole numbers up to {}, found a larger one", i64::MAX));
        problem.hint("write a larger seed in quotes")
    })?;
    Ok(Value { text: value.to_string(), span: Some(node.span()) })
}

/// How numbers are written.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Form {
    /// Whether they are rounded to whole numbers.
    #[serde(default)]
    pub whole: bool,
    /// The unit behind the number.
    pub unit: Option<String>,
}

impl Form {
    /// Returns the value at a place between 0 and 1 of a uniform distribution. All whole numbers within the bounds are equally likely.
    pub(super) fn uniform(&self, [low, high]: [f64; 2], place: f64) -> Value {
        let (first, last) = ((low - 1e-9).ceil(), (high + 1e-9).floor());
        match self.whole && first <= last {
            true => self.value((first + ((last - first + 1.0) * place).floor()).min(last)),
            false => self.value(low + (high - low) * place),
        }
    }

    /// A number as the scenario would say it.
    pub fn value(&self, number: f64) -> Value {
        let number = if self.whole { number.round() } else { number };
        // There is one zero.
        let number = number + 0.0;
        let text = match self.unit.as_deref() {
            Some("%") => format!("\"{number}%\""),
            Some(unit) => format!("\"{number} {unit}\""),
            None => format!("{number}"),
        };
        Value { text, span: None }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Steps {
    from: Number,
    to: Number,
    step: Positive,
}

fn spread(document: &Document, node: &Node, table: &DeTable, above: &[Axis]) -> Result<Domain, Problems> {
    let (mut written, mut rest) = (DeTable::new(), DeTable::new());
    for (key, value) in table {
        let to = if ["whole", "unit"].contains(&key.get_ref().as_ref()) { &mut written } else { &mut rest };
        to.insert(key.clone(), value.clone());
    }
    let worded = |error: toml::de::Error| Problems::from(document.worded(&error, Some(node.span())));
    let part = |table| ValueDeserializer::from(toml::Spanned::new(node.span(), DeValue::Table(table)));
    let form = Form::deserialize(part(written)).map_err(worded)?;
    let range = |bounds, unit| {
        let hint = "`{ from = 1, to = 5, step = 2 }` means 1, 3 and 5";
        let values = stepped(bounds, unit).map_err(|message| document.problem(Some(node.span()), message).hint(hint))?;
        Ok(Domain::Listed(values.map(|value| Value { span: Some(node.span()), ..value }).collect()))
    };
    match with_units(&rest).filter(|_| form.unit.is_none()).as_ref().map(|(numbers, unit)| (&numbers[..], Some(unit.clone()))) {
        Some((&[from, to, step], unit)) if step > 0.0 => return range([from, to, step], unit),
        Some((&[low, high], unit)) if low <= high => {
            return Ok(Domain::Drawn(Distribution::Uniform { low, high }, Form { unit, ..form }));
        }
        _ => {}
    }
    if between::refers(&rest) {
        return Between::read(document, node, &rest, form, above).map(Domain::Between);
    }
    let is_range = ["from", "to", "step"].iter().any(|key| rest.contains_key(*key));
    if !is_range {
        let Law(law) = Law::deserialize(part(rest)).map_err(worded)?;
        return Ok(Domain::Drawn(law, form));
    }
    let Steps { from, to, step } = Steps::deserialize(part(rest)).map_err(worded)?;
    range([from.0, to.0, step.0], form.unit)
}

/// Reads a range or a uniform distribution whose numbers each have a unit: `{ from = "1 day", to = "1 week", step = "2 days" }`. Returns
/// the numbers in the smallest of their units, and that unit.
fn with_units(table: &DeTable) -> Option<(Vec<f64>, String)> {
    let nodes: Vec<&Node> = match table.get("uniform") {
        Some(bounds) => bounds.get_ref().as_array().filter(|bounds| bounds.len() == 2 && table.len() == 1)?.iter().collect(),
        None => ["from", "to", "step"].iter().map(|key| table.get(*key).filter(|_| table.len() == 3)).collect::<Option<_>>()?,
    };
    let texts: Vec<&str> = nodes.into_iter().map(|node| node.get_ref().as_str()).collect::<Option<_>>()?;
    let units = texts.iter().map(|text| text.trim_start_matches(|c: char| c.is_ascii_digit() || "._ ".contains(c)).to_owned());
    let sized = |unit: String| Some((quantity(&Form { whole: false, unit: Some(unit.clone()) }.value(1.0).shown())?, unit));
    let ((scale, size), unit) = units.filter_map(sized).max_by(|one, other| other.0.1.total_cmp(&one.0.1))?;
    let in_unit = |text: &&str| quantity(text).filter(|(other, _)| *other == scale).map(|(_, number)| rounded(number / size));
    Some((texts.iter().map(in_unit).collect::<Option<_>>()?, unit))
}

/// Rounds to twelve decimal places, so that sums such as 0.1 + 0.2 read as a person wrote them.
fn rounded(number: f64) -> f64 {
    format!("{number:.12}").parse().unwrap_or(number)
}

/// The values from low to high in steps.
///
/// # Errors
/// In words, when there are none, or too many.
pub(super) fn stepped([low, high, step]: [f64; 3], unit: Option<String>) -> Result<impl Iterator<Item = Value>, String> {
    let steps = (high - low) / step;
    if !(-1e-9..MOST).contains(&steps) {
        return Err(format!("expected up to {MOST} steps from low to high, found {steps:.1}"));
    }
    let form = Form { whole: false, unit };
    Ok((0..=(steps + 1e-9) as u32).map(move |n| form.value(rounded(low + f64::from(n) * step))))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<Axis, String> {
        let text = format!("axis = {text}");
        let document = Document::parse("proof", &text).unwrap_or_else(|problems| panic!("{problems}"));
        let node = document.root.get("axis").expect("it is there");
        Axis::read(&document, "axis", 0..4, node, &[]).map_err(|problems| problems.0[0].message.clone())
    }

    fn texts(text: &str) -> Vec<String> {
        match read(text).unwrap_or_else(|problem| panic!("{problem}")).levels {
            Domain::Listed(values) => values.into_iter().map(|value| value.text).collect(),
            law @ (Domain::Drawn(..) | Domain::Between(_)) => panic!("{law:?}"),
        }
    }

    #[test]
    fn lists_and_ranges_become_values() {
        assert_eq!(texts("[1, 2.5, \"24 hours\", true]"), ["1", "2.5", "\"24 hours\"", "true"]);
        assert_eq!(texts("[{ own = 1 }, [\"a\", \"b\"]]"), ["{ own = 1 }", "[\"a\", \"b\"]"]);
        assert_eq!(texts("{ from = 1, to = 5, step = 2 }"), ["1", "3", "5"]);
        assert_eq!(texts("{ from = 0.1, to = 0.3, step = 0.1 }"), ["0.1", "0.2", "0.3"]);
        assert_eq!(texts("{ from = 1, to = 3, step = 2, unit = \"days\" }"), ["\"1 days\"", "\"3 days\""]);
        assert_eq!(texts("{ from = '1 day', to = '1 week', step = '3 days' }"), ["\"1 days\"", "\"4 days\"", "\"7 days\""]);
        assert_eq!(texts("{ from = '10%', to = '30%', step = '10%' }"), ["\"10%\"", "\"20%\"", "\"30%\""]);
    }

    #[test]
    fn whole_numbers_of_a_uniform_distribution_are_equally_likely() {
        for bounds in ["[1, 3]", "[0.5, 3.5]", "[0.2, 3.9]"] {
            let axis = read(&format!("{{ uniform = {bounds}, whole = true }}")).expect("it is an axis");
            let drawn: Vec<String> =
                (0..300).map(|n| axis.at((f64::from(n) + 0.5) / 300.0, &[]).expect("a value").text).collect();
            assert_eq!(["1", "2", "3"].map(|value| drawn.iter().filter(|text| *text == value).count()), [100; 3], "{bounds}");
        }
    }

    #[test]
    fn a_law_gives_a_value_at_each_place() {
        let axis = read("{ uniform = [2, 6], whole = true, unit = \"days\" }").unwrap_or_else(|problem| panic!("{problem}"));
        let at = |axis: &Axis, place| axis.at(place, &[]).expect("no bound depends on another axis").text;
        assert_eq!([0.01, 0.5, 0.99].map(|place| at(&axis, place)), ["\"2 days\"", "\"4 days\"", "\"6 days\""]);
        let listed = read("[1, 2, 3]").unwrap_or_else(|problem| panic!("{problem}"));
        assert_eq!([0.01, 0.34, 0.99].map(|place| at(&listed, place)), ["1", "2", "3"]);
    }

    #[test]
    fn what_makes_no_axis_is_refused() {
        for (text, message) in [
            ("[]", "expected at least one value, found none"),
            ("[1, 9223372036854775808]", "expected whole numbers up to 9223372036854775807, found a larger one"),
            ("3", "expected a list of values, a range or a distribution, found one value"),
            ("{ from = 5, to = 1, step = 1 }", "expected up to 10000 steps from low to high, found -4.0"),
            ("{ from = 1, to = 5 }", "missing key `step`"),
            ("{ unifrom = [1, 2] }", "unknown word `unifrom`"),
        ] {
            assert_eq!(read(text), Err(message.to_owned()), "{text}");
        }
    }
}
