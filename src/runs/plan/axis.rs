//! An experiment axis: a scenario path and the values that it takes.
//!
//! ```toml
//! # Listed values, which may be tables or lists.
//! "captured.drained_above" = ["10%", "20%"]
//! # Ranges.
//! "people.core.count" = { from = 3, to = 7, step = 2 }
//! "decisions.a.route.b.optimistic.window" = { from = 1, to = 14, step = 1, unit = "days" }
//! # A distribution, for designs that sample.
//! "people.core.context" = { uniform = [0.2, 0.8] }
//! # A bound may be an earlier axis.
//! "people.core.theta" = { uniform = [0.1, "core.context"] }
//! ```

use super::dependent_bounds::{self, Between};
use super::named;
use super::value::{Notation, Value, round_decimal, stepped_values, value, value_at_quantile};
use folkmoot_engine::scenario::{
    Distribution, DistributionSpec, Document, Node, Number, Positive, Problem, Problems, number,
    quantity,
};
use serde::Deserialize;
use std::ops::Range;
use toml::de::{DeTable, DeValue, ValueDeserializer};

/// The values that an axis can take.
#[derive(Clone, Debug, PartialEq)]
pub enum Domain {
    /// An explicit list of values, or a stepped range expanded into one.
    Listed(Vec<Value>),
    /// A number drawn from a distribution, and the notation in which it is written.
    Drawn(Distribution, Notation),
    /// A range with at least one bound that another axis sets.
    Between(Between),
}

/// A key path of the scenario that an experiment varies, and the values that it can take.
#[derive(Clone, Debug, PartialEq)]
pub struct Axis {
    /// The dotted key path in the scenario.
    pub path: String,
    /// The byte range of the path in the experiment file.
    pub span: Range<usize>,
    /// The values that the axis can take.
    pub levels: Domain,
    /// Further paths that take the same values.
    pub linked: Vec<LinkedPath>,
}

/// A further path of an axis.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkedPath {
    pub path: String,
    /// The byte range of the path in the experiment file.
    pub span: Range<usize>,
}

impl Axis {
    /// Returns all paths that take the axis's values, its own first.
    pub(crate) fn paths(&self) -> impl Iterator<Item = &String> {
        [&self.path].into_iter().chain(self.linked.iter().map(|it| &it.path))
    }
    /// Returns whether a problem of a point's scenario lies in the value that this axis has set.
    pub(crate) fn is_place_of(&self, problem: &Problem) -> bool {
        problem.text.starts_with(&format!("--set {}=", self.path))
    }

    /// Parses the axis for `path` from its TOML `node`. `above` are the earlier axes, which its
    /// bounds may name.
    ///
    /// # Errors
    /// If the node is not a non-empty list, a valid range or a distribution.
    pub fn read(
        document: &Document,
        path: &str,
        span: Range<usize>,
        node: &Node,
        above: &[Axis],
    ) -> Result<Axis, Problems> {
        let levels = match node.get_ref() {
            DeValue::Array(values) => Domain::Listed(
                values.iter().map(|node| value(document, node)).collect::<Result<_, _>>()?,
            ),
            DeValue::Table(table) => read_range_or_distribution(document, node, table, above)?,
            _ => {
                let message =
                    "expected a list of values, a range or a distribution, found one value";
                let hint = "a list has brackets, as in `[1, 2]`; a value that does not vary belongs in `set`, as in `set = { \"people.core.count\" = 5 }`";
                return Err(document.problem(Some(node.span()), message).hint(hint).into());
            }
        };

        if matches!(&levels, Domain::Listed(values) if values.is_empty()) {
            return Err(document
                .problem(Some(node.span()), "expected at least one value, found none")
                .hint("list its values, as in `[1, 2]`, or remove the axis")
                .into());
        }
        Ok(Axis { path: path.to_owned(), span, levels, linked: Vec::new() })
    }

    /// Returns the first value that the axis lists twice.
    pub fn repeated(&self) -> Option<&Value> {
        let Domain::Listed(values) = &self.levels else { return None };
        let mut seen = std::collections::BTreeSet::new();
        values.iter().find(|value| !seen.insert(&value.text))
    }

    /// Returns the axis's value at the quantile `place`, from 0 to 1, given the values of the axes
    /// above it.
    ///
    /// # Errors
    /// A message if those values leave no room between its bounds.
    pub fn at(&self, place: f64, above: &[Value]) -> Result<Value, String> {
        match &self.levels {
            Domain::Listed(values) => Ok(value_at_quantile(place, values)),
            Domain::Drawn(Distribution::Uniform { low, high }, form) if form.whole => {
                Ok(form.quantile([*low, *high], place))
            }
            Domain::Drawn(law, form) => Ok(form.value(law.quantile(place))),
            Domain::Between(between) => between.at(place, above),
        }
    }
}

const RANGE_HINT: &str =
    "a range rises from `from` to `to`: `{ from = 1, to = 5, step = 2 }` means 1, 3 and 5";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SteppedRange {
    from: Number,
    to: Number,
    step: Positive,
}

fn read_range_or_distribution(
    document: &Document,
    node: &Node,
    table: &DeTable,
    above: &[Axis],
) -> Result<Domain, Problems> {
    let mut written = DeTable::new();
    let mut rest = DeTable::new();
    for (key, value) in table {
        let to = if ["whole", "unit"].contains(&key.get_ref().as_ref()) {
            &mut written
        } else {
            &mut rest
        };
        to.insert(key.clone(), value.clone());
    }

    let worded =
        |error: toml::de::Error| Problems::from(document.worded(&error, Some(node.span())));
    let part =
        |table| ValueDeserializer::from(toml::Spanned::new(node.span(), DeValue::Table(table)));
    let form = Notation::deserialize(part(written)).map_err(worded)?;
    let range = |bounds, unit| {
        let values = stepped_values(bounds, unit)
            .map_err(|message| document.problem(Some(node.span()), message).hint(RANGE_HINT))?;
        Ok(Domain::Listed(values.map(|value| Value { span: Some(node.span()), ..value }).collect()))
    };

    match parse_units(&rest)
        .filter(|_| form.unit.is_none())
        .as_ref()
        .map(|(numbers, unit)| (&numbers[..], Some(unit.clone())))
    {
        Some((&[from, to, step], unit)) if step > 0.0 => return range([from, to, step], unit),
        Some((&[low, high], unit)) if low <= high => {
            return Ok(Domain::Drawn(
                Distribution::Uniform { low, high },
                Notation { unit, ..form },
            ));
        }
        _ => {}
    }

    if dependent_bounds::has_named_bound(&rest) {
        return Between::read(document, node, &rest, form, |word| find_bounding_axis(word, above))
            .map(Domain::Between);
    }
    let is_range = ["from", "to", "step"].iter().any(|key| rest.contains_key(*key));
    if !is_range {
        let DistributionSpec(law) = DistributionSpec::deserialize(part(rest)).map_err(worded)?;
        return Ok(Domain::Drawn(law, form));
    }

    let SteppedRange { from, to, step } =
        SteppedRange::deserialize(part(rest)).map_err(|error| {
            let problem = document.worded(&error, Some(node.span()));
            if problem.hint.is_some() { problem } else { problem.hint(RANGE_HINT) }
        })?;
    range([from.0, to.0, step.0], form.unit)
}

/// Reads a range or a uniform distribution whose numbers each have a unit:
/// `{ from = "1 day", to = "1 week", step = "2 days" }`. Returns the numbers in the smallest of
/// their units, and that unit.
fn parse_units(table: &DeTable) -> Option<(Vec<f64>, String)> {
    let nodes: Vec<&Node> = match table.get("uniform") {
        Some(bounds) => bounds
            .get_ref()
            .as_array()
            .filter(|bounds| bounds.len() == 2 && table.len() == 1)?
            .iter()
            .collect(),
        None => ["from", "to", "step"]
            .iter()
            .map(|key| table.get(*key).filter(|_| table.len() == 3))
            .collect::<Option<_>>()?,
    };
    let texts: Vec<&str> =
        nodes.into_iter().map(|node| node.get_ref().as_str()).collect::<Option<_>>()?;

    let units = texts.iter().map(|text| {
        text.trim_start_matches(|c: char| c.is_ascii_digit() || "._ ".contains(c)).to_owned()
    });
    let sized = |unit: String| {
        Some((
            quantity(&Notation { whole: false, unit: Some(unit.clone()) }.value(1.0).shown())?,
            unit,
        ))
    };
    let ((scale, size), unit) =
        units.filter_map(sized).max_by(|one, other| other.0.1.total_cmp(&one.0.1))?;

    let in_unit = |text: &&str| {
        quantity(text)
            .filter(|(other, _)| *other == scale)
            .map(|(_, number)| round_decimal(number / size))
    };
    Some((texts.iter().map(in_unit).collect::<Option<_>>()?, unit))
}

/// Finds the earlier axis that a bound names, which must be numeric. The error is a message and a
/// hint.
fn find_bounding_axis(word: &str, above: &[Axis]) -> Result<usize, (String, &'static str)> {
    const BOUND_HINT: &str = "a bound can name an axis listed above it in the same table, by its path or the end of its path";
    let paths: Vec<&str> = above.iter().map(|axis| axis.path.as_str()).collect();
    let found = named(word, &paths).map_err(|message| (message, "write more of the path"))?;
    let place =
        found.ok_or_else(|| (format!("there is no axis `{word}` above this one"), BOUND_HINT))?;
    let in_numbers = match &above[place].levels {
        Domain::Listed(values) => values.iter().all(|value| number(&value.shown()).is_some()),
        Domain::Drawn(..) | Domain::Between(_) => true,
    };
    if in_numbers {
        return Ok(place);
    }
    Err((
        format!("expected a numeric axis, found `{}`", above[place].path),
        "numbers, shares, lengths and rates can be bounds",
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<Axis, String> {
        let text = format!("axis = {text}");
        let document =
            Document::parse("proof", &text).unwrap_or_else(|problems| panic!("{problems}"));
        let node = document.root.get("axis").expect("it is there");
        Axis::read(&document, "axis", 0..4, node, &[])
            .map_err(|problems| problems.0[0].message.clone())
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
        assert_eq!(
            texts("{ from = 1, to = 3, step = 2, unit = \"days\" }"),
            ["\"1 days\"", "\"3 days\""]
        );
        assert_eq!(
            texts("{ from = '1 day', to = '1 week', step = '3 days' }"),
            ["\"1 days\"", "\"4 days\"", "\"7 days\""]
        );
        assert_eq!(
            texts("{ from = '10%', to = '30%', step = '10%' }"),
            ["\"10%\"", "\"20%\"", "\"30%\""]
        );
    }

    #[test]
    fn whole_numbers_of_a_uniform_distribution_are_equally_likely() {
        for bounds in ["[1, 3]", "[0.5, 3.5]", "[0.2, 3.9]"] {
            let axis =
                read(&format!("{{ uniform = {bounds}, whole = true }}")).expect("it is an axis");
            let drawn: Vec<String> = (0..300)
                .map(|n| axis.at((f64::from(n) + 0.5) / 300.0, &[]).expect("a value").text)
                .collect();
            assert_eq!(
                ["1", "2", "3"].map(|value| drawn.iter().filter(|text| *text == value).count()),
                [100; 3],
                "{bounds}"
            );
        }
    }

    #[test]
    fn a_law_gives_a_value_at_each_place() {
        let axis = read("{ uniform = [2, 6], whole = true, unit = \"days\" }")
            .unwrap_or_else(|problem| panic!("{problem}"));
        let at = |axis: &Axis, place| {
            axis.at(place, &[]).expect("no bound depends on another axis").text
        };
        assert_eq!(
            [0.01, 0.5, 0.99].map(|place| at(&axis, place)),
            ["\"2 days\"", "\"4 days\"", "\"6 days\""]
        );
        let listed = read("[1, 2, 3]").unwrap_or_else(|problem| panic!("{problem}"));
        assert_eq!([0.01, 0.34, 0.99].map(|place| at(&listed, place)), ["1", "2", "3"]);
    }

    #[test]
    fn what_makes_no_axis_is_refused() {
        for (text, message) in [
            ("[]", "expected at least one value, found none"),
            (
                "[1, 9223372036854775808]",
                "expected whole numbers up to 9223372036854775807, found a larger one",
            ),
            ("3", "expected a list of values, a range or a distribution, found one value"),
            (
                "{ from = 5, to = 1, step = 1 }",
                "expected up to 10000 steps from low to high, found -4.0",
            ),
            ("{ from = 1, to = 5 }", "missing key `step`"),
            ("{ unifrom = [1, 2] }", "unknown word `unifrom`"),
        ] {
            assert_eq!(read(text), Err(message.to_owned()), "{text}");
        }
    }
}

#[cfg(test)]
mod dependent_bound_tests {
    use super::*;
    use crate::plan::design::{Design, Samples, Walks};

    /// Parses axes from their paths and TOML values, in order.
    fn axes(lines: &[(&str, &str)]) -> Result<Vec<Axis>, String> {
        let text: String =
            lines.iter().map(|(path, value)| format!("{path:?} = {value}\n")).collect();
        let document =
            Document::parse("proof", &text).unwrap_or_else(|problems| panic!("{problems}"));
        let mut axes = Vec::new();
        for (path, _) in lines {
            let node = document.root.get(*path).expect("it is there");
            axes.push(
                Axis::read(&document, path, 0..1, node, &axes)
                    .map_err(|problems| problems.0[0].message.clone())?,
            );
        }
        Ok(axes)
    }

    fn settings(design: &Design, lines: &[(&str, &str)]) -> Result<Vec<Vec<String>>, String> {
        let settings = design.settings(&axes(lines)?, 4).map_err(|(message, _)| message)?;
        Ok(settings.iter().map(|values| values.iter().map(Value::shown).collect()).collect())
    }

    #[test]
    fn a_grid_takes_the_values_that_there_are_at_each_value_of_the_other() {
        let lines = [("a.count", "[1, 3]"), ("seats", "{ from = 1, to = \"count\", step = 1 }")];
        let found = settings(&Design::Grid, &lines).unwrap_or_else(|wrong| panic!("{wrong}"));
        let found: Vec<String> = found.iter().map(|values| values.join(" ")).collect();
        assert_eq!(found, ["1 1", "3 1", "3 2", "3 3"]);
        // A bound in its own unit.
        let lines = [
            ("w", "[\"1 day\", \"36 hours\"]"),
            ("v", "{ from = 24, to = \"w\", step = 12, unit = \"hours\" }"),
        ];
        let found = settings(&Design::Grid, &lines).unwrap_or_else(|wrong| panic!("{wrong}"));
        let found: Vec<String> = found.iter().map(|values| values.join(", ")).collect();
        assert_eq!(found, ["1 day, 24 hours", "36 hours, 24 hours", "36 hours, 36 hours"]);
    }

    #[test]
    fn designs_stay_in_the_cube_and_bounds_are_applied_after() {
        let lines = [
            ("high", "{ uniform = [2, 4] }"),
            ("low", "{ uniform = [1, \"high\"] }"),
            ("x", "{ uniform = [0, 1] }"),
        ];

        for design in [
            Design::Morris(Walks { walks: 6 }),
            Design::Saltelli(Samples { samples: 8 }),
            Design::Random(Samples { samples: 30 }),
        ] {
            let samples = design
                .samples_of(&axes(&lines).expect("they are axes"), 4)
                .unwrap_or_else(|(wrong, _)| panic!("{wrong}"));
            let found = settings(&design, &lines).unwrap_or_else(|wrong| panic!("{wrong}"));
            assert_eq!(samples.len(), found.len());
            for (place, values) in samples.iter().zip(&found) {
                let value = |axis: usize| number(&values[axis]).expect("a number");
                let expected = [2.0 + 2.0 * place[0], 1.0 + (value(0) - 1.0) * place[1], place[2]];
                assert!(
                    (0..3).all(|axis| (value(axis) - expected[axis]).abs() < 1e-12),
                    "{values:?}"
                );
            }
        }

        let stepped = [
            ("n", "{ uniform = [1, 5], whole = true }"),
            ("m", "{ from = 1, to = \"n\", step = 1 }"),
        ];
        for values in settings(&Design::LatinHypercube(Samples { samples: 40 }), &stepped)
            .expect("they are axes")
        {
            let [n, m] = [0, 1].map(|axis| number(&values[axis]).expect("a number"));
            assert!(m >= 1.0 && m <= n && (m - m.round()).abs() < 1e-12, "{n} {m}");
        }
    }

    #[test]
    fn a_bound_that_is_none_is_refused() {
        let to = |word: &str| format!("{{ from = 1, to = {word:?}, step = 1 }}");
        for (first, second, message) in [
            ("[1, 2]", to("b"), "there is no axis `b` above this one"),
            ("[\"pro_rata\", \"deposit\"]", to("a"), "expected a numeric axis, found `a`"),
            (
                "[1, 2]",
                "{ from = 1, to = \"a\" }".to_owned(),
                "expected `from`, `to` and `step`, or `uniform` with two bounds",
            ),
            ("[1, 2]", "{ from = 1, to = \"a\", step = 0 }".to_owned(), "expected a step above 0"),
            (
                "[0, 2]",
                to("a"),
                "expected bounds from low to high, found 1 and 0 for `b`, where a = 0",
            ),
            (
                "[1, 2]",
                "{ uniform = [0, \"a\"] }".to_owned(),
                "`b` is drawn from a distribution, but the design does not sample",
            ),
        ] {
            assert_eq!(
                settings(&Design::Grid, &[("a", first), ("b", &second)]),
                Err(message.to_owned()),
                "{first} {second}"
            );
        }

        let zip = settings(&Design::Zip, &[("a", "[1, 2]"), ("b", &to("a"))]);
        assert_eq!(
            zip,
            Err("the values of `b` depend on another axis, but `zip` needs lists".to_owned())
        );
    }
}
