//! An axis with a bound set by another axis, such as no more approvals than partners.
//!
//! ```toml
//! "people.partners.count" = { from = 2, to = 6, step = 1 }
//! "decisions.a.route.b.council.approvals" = { from = 1, to = "partners.count", step = 1 }
//! "people.partners.theta" = { uniform = [0.1, "partners.context"] }
//! ```
//!
//! The other axis must come earlier in the same table. The design stays in the unit cube; bounds
//! are then applied row by row.

use super::value::{Notation, Value, stepped_values, value_at_quantile};
use folkmoot_engine::scenario::{Document, Node, Problem, Problems, number};
use toml::de::{DeTable, DeValue};

/// A stepped range or a uniform distribution whose bounds can be the values of earlier axes.
#[derive(Clone, Debug, PartialEq)]
pub struct Between {
    /// Lower and upper bound.
    bounds: [Bound; 2],
    /// Distance between two values; `None` for any number between the bounds.
    step: Option<f64>,
    notation: Notation,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Bound {
    Number(f64),
    /// The value of the axis with this index in the same table.
    Axis(usize),
}

/// Returns whether a bound of a range or of a uniform distribution is a string, which names an
/// axis.
pub(crate) fn has_named_bound(table: &DeTable) -> bool {
    let is_word = |node: &Node| matches!(node.get_ref(), DeValue::String(_));
    let uniform = table.get("uniform").and_then(|node| node.get_ref().as_array());
    uniform.is_some_and(|bounds| bounds.iter().any(is_word))
        || ["from", "to"].iter().any(|key| table.get(*key).is_some_and(is_word))
}

impl Between {
    /// Reads `{ from, to, step }` or `{ uniform = [low, high] }` where a bound is a word;
    /// `find_axis` looks up the axis that it names.
    ///
    /// # Errors
    /// What is wrong with it, with its place.
    pub fn read(
        document: &Document,
        node: &Node,
        table: &DeTable,
        form: Notation,
        find_axis: impl Fn(&str) -> Result<usize, (String, &'static str)>,
    ) -> Result<Between, Problems> {
        let wrong = |node: &Node, message: String| -> Problem {
            document.problem(Some(node.span()), message)
        };
        let expected = || {
            wrong(node, "expected `from`, `to` and `step`, or `uniform` with two bounds".to_owned())
        };
        let missing = || {
            expected().hint("`{ from = 1, to = \"partners.count\", step = 1 }`, `{ uniform = [0.1, \"core.context\"] }`")
        };

        let (low, high, step) = match table.get("uniform").map(Node::get_ref) {
            Some(DeValue::Array(bounds)) if bounds.len() == 2 && table.len() == 1 => {
                (bounds.first(), bounds.get(1), None)
            }
            Some(_) => return Err(missing().into()),
            None => (
                table.get("from"),
                table.get("to"),
                Some(table.get("step").filter(|_| table.len() == 3).ok_or_else(missing)?),
            ),
        };

        let read_step = |step: &Node| -> Result<f64, Problems> {
            let hint = "write a plain number, and its unit as in `unit = \"days\"`";
            let refused = || wrong(step, "expected a step above 0".to_owned()).hint(hint).into();
            plain_number(step).filter(|step| *step > 0.0).ok_or_else(refused)
        };
        let step = step.map(read_step).transpose()?;

        let bound = |node: Option<&Node>| -> Result<Bound, Problems> {
            let node = node.ok_or_else(missing)?;
            let DeValue::String(word) = node.get_ref() else {
                let refused = || {
                    wrong(
                        node,
                        "expected a number, or the path of an axis above this one".to_owned(),
                    )
                };
                return Ok(Bound::Number(plain_number(node).ok_or_else(refused)?));
            };
            find_axis(word)
                .map(Bound::Axis)
                .map_err(|(message, hint)| wrong(node, message).hint(hint).into())
        };
        Ok(Between { bounds: [bound(low)?, bound(high)?], step, notation: form })
    }

    /// Returns the value at the quantile `place`, from 0 to 1, given the values of the axes above.
    ///
    /// # Errors
    /// In words, when the bounds leave no room there.
    pub fn at(&self, place: f64, above: &[Value]) -> Result<Value, String> {
        if self.step.is_some() {
            return Ok(value_at_quantile(place, &self.values(above)?));
        }
        Ok(self.notation.quantile(self.resolve_bounds(above)?, place))
    }

    /// Returns every value of the range, given the values of the axes above; empty for an axis
    /// without a step.
    ///
    /// # Errors
    /// In words, when the bounds leave no room there.
    pub fn values(&self, above: &[Value]) -> Result<Vec<Value>, String> {
        let Some(step) = self.step else { return Ok(Vec::new()) };
        let [low, high] = self.resolve_bounds(above)?;
        Ok(stepped_values([low, high.max(low), step], self.notation.unit.clone())?.collect())
    }

    /// Returns the lower and upper bound in this axis's unit, given the values of the axes above.
    fn resolve_bounds(&self, above: &[Value]) -> Result<[f64; 2], String> {
        let size = number(&self.notation.value(1.0).shown()).unwrap_or(1.0);
        let of = |bound: Bound| match bound {
            Bound::Number(number) => number,
            Bound::Axis(axis) => {
                number(&above[axis].shown()).expect("an axis that is a bound has numbers") / size
            }
        };
        let [low, high] = self.bounds.map(of);
        if low > high + 1e-9 {
            return Err(format!("expected bounds from low to high, found {low} and {high}"));
        }
        Ok([low, high])
    }
}

fn plain_number(node: &Node) -> Option<f64> {
    match node.get_ref() {
        DeValue::Integer(digits) => number(digits.as_str()),
        DeValue::Float(digits) => number(digits.as_str()),
        DeValue::String(_)
        | DeValue::Boolean(_)
        | DeValue::Datetime(_)
        | DeValue::Array(_)
        | DeValue::Table(_) => None,
    }
}
