//! Compares computed with published values, for only the outputs that a test vector lists.

use super::Mismatch;
use super::exact_numbers;
use super::read::{Tolerance, Vector};
use serde_json::Value;

/// How a list is compared, if not entry by entry over its whole length.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Loose {
    /// The order is ignored, because the published list is a set.
    Set,
    /// Only as many entries are compared as the published list has.
    Beginning,
}

/// Returns a mismatch for every expected output that is missing from `answer` or differs.
pub(crate) fn compare(vector: &Vector, answer: &Value, loose: &[(&str, Loose)]) -> Vec<Mismatch> {
    let mut missed = Vec::new();
    for (key, expected) in &vector.expected {
        let loose = loose.iter().find(|(of, _)| of == key).map(|(_, how)| *how);
        let (expected, got) = normalise_for_comparison(expected, answer.get(key), loose);
        collect_mismatches(key, &expected, got.as_ref(), vector, &mut missed);
    }
    missed
}

fn normalise_for_comparison(
    expected: &Value,
    got: Option<&Value>,
    loose: Option<Loose>,
) -> (Value, Option<Value>) {
    let sorted = |value: &Value| {
        let mut entries = value.as_array().cloned().unwrap_or_default();
        entries.sort_by_key(Value::to_string);
        Value::Array(entries)
    };
    match (loose, expected.as_array(), got.and_then(Value::as_array)) {
        (Some(Loose::Set), Some(_), Some(_)) => (sorted(expected), got.map(sorted)),
        (Some(Loose::Beginning), Some(short), Some(long)) => {
            (expected.clone(), Some(Value::Array(long.iter().take(short.len()).cloned().collect())))
        }
        _ => (expected.clone(), got.cloned()),
    }
}

fn collect_mismatches(
    key: &str,
    expected: &Value,
    got: Option<&Value>,
    vector: &Vector,
    missed: &mut Vec<Mismatch>,
) {
    match (expected, got) {
        (Value::Object(parts), Some(Value::Object(_))) => {
            for (name, part) in parts {
                collect_mismatches(
                    &format!("{key}.{name}"),
                    part,
                    got.and_then(|got| got.get(name)),
                    vector,
                    missed,
                );
            }
        }
        (Value::Array(parts), Some(Value::Array(found))) if parts.len() == found.len() => {
            for (idx, (part, found)) in parts.iter().zip(found).enumerate() {
                collect_mismatches(&format!("{key}[{idx}]"), part, Some(found), vector, missed);
            }
        }
        (_, Some(got)) if scalars_match(expected, got, vector.tolerance) => {}
        _ => missed.push(Mismatch::new(vector, key.to_owned(), expected.clone(), got.cloned())),
    }
}

/// Returns whether two values are equal. Numbers match if they are equal as exact fractions, or
/// within the tolerance as floats.
fn scalars_match(expected: &Value, got: &Value, tolerance: Tolerance) -> bool {
    let exact = exact_numbers::signed_from_json(expected);
    if expected == got || (exact.is_some() && exact == exact_numbers::signed_from_json(got)) {
        return true;
    }

    // Floats cannot tell large whole numbers apart.
    let is_whole = |value: &Value| value.to_string().chars().all(|it| "\"-0123456789".contains(it));
    if matches!(tolerance, Tolerance::Exact) && is_whole(expected) && is_whole(got) {
        return false;
    }

    let (Some(expected), Some(got)) =
        (exact_numbers::float_from_json(expected), exact_numbers::float_from_json(got))
    else {
        return false;
    };
    let gap = (expected - got).abs();
    match tolerance {
        Tolerance::Exact => gap <= 0.0,
        Tolerance::Absolute(allowed) => gap <= allowed,
        Tolerance::Relative(allowed) => gap <= allowed * expected.abs(),
        Tolerance::OrderOfMagnitude => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn misses(
        tolerance: Tolerance,
        expected: Value,
        got: Value,
        loose: &[(&str, Loose)],
    ) -> Vec<String> {
        let vector = Vector {
            id: "one".into(),
            kind: "any".into(),
            source: String::new(),
            inputs: Value::Null,
            expected: expected.as_object().expect("an object").clone(),
            tolerance,
        };
        compare(&vector, &got, loose).into_iter().map(|miss| miss.key).collect()
    }

    #[test]
    fn numbers_are_compared_within_the_tolerance_and_no_further() {
        let one = |tolerance, expected: Value, got: Value| {
            misses(tolerance, json!({"x": expected}), json!({"x": got}), &[]).is_empty()
        };
        assert!(one(Tolerance::Exact, json!(7), json!(7.0)));
        assert!(one(Tolerance::Exact, json!("2/4"), json!("1/2")));
        assert!(one(Tolerance::Exact, json!("200"), json!(200)));
        assert!(!one(Tolerance::Exact, json!(7), json!(7.000_000_1)));
        assert!(!one(Tolerance::Exact, json!("1000000000000000001"), json!("1000000000000000002")));
        assert!(one(Tolerance::Absolute(0.5), json!(7), json!(7.5)));
        assert!(!one(Tolerance::Absolute(0.5), json!(7), json!(7.6)));
        assert!(one(Tolerance::Relative(0.1), json!(-10), json!(-11)));
        assert!(!one(Tolerance::Relative(0.1), json!(10), json!(11.1)));
        assert!(one(Tolerance::Absolute(1e-9), json!("3/11"), json!(3.0 / 11.0)));
        assert!(!one(Tolerance::OrderOfMagnitude, json!(7), json!(8)));
    }

    #[test]
    fn words_truth_and_nothing_are_no_numbers() {
        let one = |expected: Value, got: Value| {
            misses(Tolerance::Absolute(9.0), json!({"x": expected}), json!({"x": got}), &[])
                .is_empty()
        };
        assert!(one(json!("Active"), json!("Active")) && !one(json!("Active"), json!("Pending")));
        assert!(
            !one(json!(true), json!(1))
                && !one(json!(null), json!(0))
                && one(json!(null), json!(null))
        );
        assert!(!one(json!([1]), json!([1, 2])) && !one(json!(1), json!([1])));
    }

    #[test]
    fn only_what_is_expected_is_compared_and_missing_outputs_fail() {
        let got = json!({"a": {"x": 1, "y": 2}, "b": [1, 2, 3]});
        assert_eq!(misses(Tolerance::Exact, json!({"a": {"y": 2}}), got.clone(), &[]), [""; 0]);
        assert_eq!(
            misses(Tolerance::Exact, json!({"a": {"z": 2}, "c": 1}), got.clone(), &[]),
            ["a.z", "c"]
        );
        assert_eq!(misses(Tolerance::Exact, json!({"b": [1, 5, 3]}), got.clone(), &[]), ["b[1]"]);
        assert_eq!(
            misses(Tolerance::Exact, json!({"b": [3, 2, 1]}), got.clone(), &[("b", Loose::Set)]),
            [""; 0]
        );
        assert_eq!(
            misses(Tolerance::Exact, json!({"b": [1, 2]}), got, &[("b", Loose::Beginning)]),
            [""; 0]
        );
    }
}
