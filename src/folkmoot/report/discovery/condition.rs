//! `discover --where "METRIC > VALUE"`: defines which runs are cases.

use crate::report::{invalid, selection::suggest_similar};
use folkmoot_engine::metrics::Unit;
use folkmoot_engine::scenario::{
    Problem, Problems, Scale, has_two_meanings, quantity, unambiguous_form,
};
use folkmoot_sweep::origin::OriginError;
use std::ops::Range;

/// Compares a value with the number of a condition.
type Relation = fn(f64, f64) -> bool;

/// The operators, longer ones first because `<` begins `<=`.
const OPERATORS: [(&str, Relation); 6] = [
    ("<=", |value, number| value <= number),
    (">=", |value, number| value >= number),
    ("==", is_close),
    ("<", |value, number| value < number),
    (">", |value, number| value > number),
    ("=", is_close),
];

fn is_close(value: f64, number: f64) -> bool {
    (value - number).abs() <= 1e-9 * number.abs().max(1.0)
}

/// The longest text that can be a condition.
const MAX_BYTES: usize = 500;

/// The word between two comparisons.
pub(crate) const AND: &str = " and ";

/// Some comparisons, all of which a case meets.
pub(crate) struct Condition {
    /// There is at least one.
    pub comparisons: Vec<Comparison>,
}

impl Condition {
    /// Parses comparisons with [`AND`] between them; `place` is where they were written, and
    /// `metrics` are the known ids, each with its unit if that is known.
    ///
    /// # Errors
    /// When the text is too long, or a part of it is no valid comparison.
    pub(crate) fn parse(
        text: &str,
        place: &str,
        metrics: &[(&str, Option<Unit>)],
    ) -> Result<Condition, OriginError> {
        if text.len() > MAX_BYTES {
            let found = format!("one of {}", text.len());
            let expected = format!("a comparison of at most {MAX_BYTES} bytes");
            let hint = "write one metric, an operator and a number, as in `drained_share > 10%`";
            return Err(invalid(place, &found, &expected, hint).into());
        }

        let comparisons = text.split(AND).map(|part| Comparison::parse(part, place, metrics));
        Ok(Condition { comparisons: comparisons.collect::<Result<_, _>>()? })
    }

    /// Returns the condition as it was typed, with single spaces.
    pub(crate) fn shown(&self) -> String {
        self.comparisons.iter().map(|it| it.shown.as_str()).collect::<Vec<_>>().join(AND)
    }

    /// Returns for each run whether it meets every comparison; `None` if it lacks a value.
    ///
    /// * `values`: for each comparison, its metric in every run.
    pub(crate) fn cases(&self, values: &[Vec<Option<f64>>]) -> Vec<Option<bool>> {
        let is_case = |run: usize| {
            let mut meets_all = true;
            for (comparison, own) in self.comparisons.iter().zip(values) {
                meets_all &= comparison.holds(own[run]?);
            }
            Some(meets_all)
        };
        (0..values[0].len()).map(is_case).collect()
    }
}

/// A comparison of a metric with a number.
pub(crate) struct Comparison {
    /// The index of the metric.
    pub metric: usize,
    relation: Relation,
    threshold: f64,
    /// The comparison as it was typed, with single spaces.
    pub shown: String,
}

impl Comparison {
    /// Parses one comparison. An error points to the faulty part.
    fn parse(
        text: &str,
        place: &str,
        metrics: &[(&str, Option<Unit>)],
    ) -> Result<Comparison, OriginError> {
        let wrong = |span: Range<usize>, message: &str, hint: &str| {
            let problem = Problem {
                text: text.to_owned(),
                span: Some(span),
                ..Problem::of_file(place, message)
            };
            OriginError::from(Problems::from(problem.hint(hint)))
        };

        let Some((at, (sign, relation))) = find_operator(text) else {
            let message = "expected a comparison such as `drained_share > 10%`, found none";
            return Err(wrong(
                0..text.len(),
                message,
                "put one of <, <=, >, >= or = between a metric and a number",
            ));
        };
        let id = text[..at].trim();
        let word = text[at + sign.len()..].trim();

        let Some(metric) = metrics.iter().position(|(known, _)| *known == id) else {
            let known: Vec<&str> = metrics.iter().map(|(id, _)| *id).collect();
            let fallback = "start with a metric id; `folkmoot metrics` and the folder's `columns.csv` list them";
            let message = format!("there is no metric `{id}`");
            return Err(wrong(
                word_span(text, id, 0),
                &message,
                &suggest_similar(id, &known, fallback),
            ));
        };

        let unit = metrics[metric].1;
        let wrong_value = |message: String, hint: &str| {
            wrong(word_span(text, word, at + sign.len()), &message, hint)
        };
        if let Some(hint) = unambiguous_form(word)
            .filter(|_| matches!(unit, Some(Unit::Money | Unit::Count)) && has_two_meanings(word))
        {
            return Err(wrong_value(
                format!("expected an unambiguous number, found `{word}`"),
                &hint,
            ));
        }

        let Some(threshold) = parse_value(word, unit) else {
            let found = if word.is_empty() { "none".to_owned() } else { format!("`{word}`") };
            let (expected, hint) = describe_accepted_values(unit);
            return Err(wrong_value(format!("expected {expected}, found {found}"), hint));
        };

        let shown = text.split_whitespace().collect::<Vec<&str>>().join(" ");
        Ok(Comparison { metric, relation, threshold, shown })
    }

    /// Returns whether a run with this value of the metric meets the comparison.
    fn holds(&self, value: f64) -> bool {
        (self.relation)(value, self.threshold)
    }
}

/// Finds the first comparison operator in `text`, and returns it with its byte offset.
fn find_operator(text: &str) -> Option<(usize, (&'static str, Relation))> {
    let first = |(sign, relation)| text.find(sign).map(|at| (at, (sign, relation)));
    OPERATORS
        .into_iter()
        .filter_map(first)
        .reduce(|best, next| if next.0 < best.0 { next } else { best })
}

/// Parses a quantity such as `10%` or `2 days` into a number in the metric's unit.
fn parse_value(word: &str, unit: Option<Unit>) -> Option<f64> {
    if unit == Some(Unit::YesNo) && ["yes", "no"].contains(&word) {
        return Some(if word == "yes" { 1.0 } else { 0.0 });
    }
    let (scale, number) = quantity(word)?;
    match (scale, unit) {
        (Scale::Plain, _) => Some(number),
        (Scale::Share, Some(Unit::Share | Unit::YesNo) | None) => Some(number),
        (Scale::Days, Some(Unit::Days)) => Some(number),
        (Scale::Days, Some(Unit::Hours)) => Some(24.0 * number),
        (Scale::Share | Scale::Days | Scale::PerDay, _) => None,
    }
}

/// Describes the values that a unit accepts, and an example.
fn describe_accepted_values(unit: Option<Unit>) -> (&'static str, &'static str) {
    match unit {
        Some(Unit::Share) => ("a share", "write it as `10%` or `0.1`"),
        Some(Unit::YesNo) => ("`yes` or `no`", "for example `captured = yes`"),
        Some(Unit::Days) => ("a length of time", "write it as `7 days`; a number alone is days"),
        Some(Unit::Hours) => {
            ("a length of time", "write it as `36 hours`; a number alone is hours")
        }
        _ => ("a number", "this metric takes a plain number, without a unit"),
    }
}

fn word_span(text: &str, word: &str, from: usize) -> Range<usize> {
    match text[from..].find(word).filter(|_| !word.is_empty()) {
        Some(at) => from + at..from + at + word.len(),
        None => text.char_indices().last().map_or(0, |(last, _)| last)..text.len(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_sign_counts_and_the_longer_of_two() {
        let found = |text: &str| find_operator(text).map(|(at, (sign, _))| (at, sign));
        assert_eq!(found("a >= 3"), Some((2, ">=")));
        assert_eq!(found("a<3"), Some((1, "<")));
        assert_eq!(found("a == 3"), Some((2, "==")));
        assert_eq!(found("a 3"), None);
    }

    #[test]
    fn numbers_are_read_in_the_unit_of_the_metric() {
        for (word, unit, expected) in [
            ("10%", Some(Unit::Share), Some(0.1)),
            ("0.1", Some(Unit::Share), Some(0.1)),
            ("36 hours", Some(Unit::Days), Some(1.5)),
            ("2 days", Some(Unit::Hours), Some(48.0)),
            ("yes", Some(Unit::YesNo), Some(1.0)),
            ("3", Some(Unit::Count), Some(3.0)),
            ("30%", Some(Unit::Days), None),
            ("3 days", Some(Unit::Count), None),
            ("yes", Some(Unit::Share), None),
            ("", None, None),
        ] {
            assert_eq!(parse_value(word, unit), expected, "{word}");
        }
    }
}
