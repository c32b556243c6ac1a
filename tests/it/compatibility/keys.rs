//! Compares the keys of JSON values with a stored list of their paths, such as `.rows[].id`.
//! From 0.6.0 on a path ends in its type, as in `.rows[].id:text`, so a key that has become `null`
//! everywhere is lost too.

use super::stored::{V0_2, V0_3, V0_4, V0_5, V0_6, V0_7};
use folkmoot::runs::MODEL_VERSION;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Each release that has lists of keys, and the model with which they were made.
const MODELS: [(&str, &str); 6] = [
    (V0_2, "0.6.2"),
    (V0_3, "0.7.0"),
    (V0_4, "0.8.0"),
    (V0_5, "0.9.0"),
    (V0_6, "0.10.1"),
    (V0_7, "0.12.1"),
];

/// The path of each part of some values, and whether that part was always `null` or an empty list.
/// `[]` stands for the entries of a list, and `*` for the ids under `metrics`.
#[derive(Default)]
pub struct Keys(BTreeMap<String, bool>);

impl Keys {
    pub fn of(value: &Value) -> Keys {
        let mut keys = Keys::default();
        keys.add(value);
        keys
    }

    pub fn add(&mut self, value: &Value) {
        self.add_at("", value);
    }

    fn add_at(&mut self, path: &str, value: &Value) {
        let is_empty = value.is_null() || value.as_array().is_some_and(Vec::is_empty);
        *self.0.entry(path.to_owned()).or_insert(true) &= is_empty;
        self.0.insert(format!("{path}:{}", type_name(value)), is_empty);
        for entry in value.as_array().into_iter().flatten() {
            self.add_at(&format!("{path}[]"), entry);
        }
        for (key, child) in value.as_object().into_iter().flatten() {
            let key = if path.ends_with(".metrics") { "*" } else { key };
            self.add_at(&format!("{path}.{key}"), child);
        }
    }

    /// Returns whether other results explain why a path is missing.
    fn is_excused(&self, path: &str) -> bool {
        let mut parents = path.match_indices(['.', '[']).map(|(at, _)| &path[..at]);
        parents.any(|parent| self.0.get(parent) == Some(&true))
    }

    /// Returns the stored paths that are lost. With other results, less than half of them may lie
    /// in parts that are now empty.
    fn lost<'s>(&self, stored: &'s str, has_other_results: bool) -> Vec<&'s str> {
        let paths = stored.split_whitespace();
        let mut missing: Vec<_> =
            paths.clone().filter(|path| !self.0.contains_key(*path)).collect();
        if has_other_results && 2 * missing.len() < paths.count() {
            missing.retain(|path| !self.is_excused(path));
        }
        missing
    }

    /// Checks that there is every path of a release's list, which has spaces between them.
    #[track_caller]
    pub fn assert_keeps(&self, commit: &str, stored: &str, subject: &str) {
        let lost = self.lost(stored, !MODELS.contains(&(commit, MODEL_VERSION)));
        assert!(lost.is_empty(), "{subject} lost the keys {lost:?} of {commit}");
    }
}

fn type_name(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "flag",
        Value::Number(_) => "number",
        Value::String(_) => "text",
        Value::Array(_) => "list",
        Value::Object(_) => "object",
    }
}

#[test]
fn a_key_with_a_type_is_lost_unless_some_entry_has_that_type() {
    let stored = ".a:number .rows:list .rows[].is_gain:flag";
    for (values, is_kept) in
        [(json!([null, false]), true), (json!([null, null]), false), (json!(["yes"]), false)]
    {
        let entries = values.as_array().expect("it is a list").iter();
        let rows: Value = entries.map(|value| json!({ "is_gain": value })).collect();
        let keys = Keys::of(&json!({ "a": 0, "rows": rows }));
        assert_eq!(keys.lost(stored, true).is_empty(), is_kept, "{rows}");
    }
}

#[test]
fn a_key_is_lost_unless_other_results_leave_its_parent_empty() {
    let stored = ".a .b .rows .rows[].id .rows[].span .rows[].span.low .y .z";
    let id = ".rows[].id";
    let low = ".rows[].span.low";
    let inner = [id, ".rows[].span", low];
    // The value of `rows`, and what is lost with the same results and with others.
    let cases: [(Value, &[&str], &[&str]); 7] = [
        (json!([{ "id": 1, "span": { "low": 0, "new": 0 } }]), &[], &[]),
        (json!([{ "id": 1, "span": { "lower": 0 } }]), &[low], &[low]),
        (json!([{ "id": 1, "span": 0 }]), &[low], &[low]),
        (json!([{ "id": 1, "span": null }]), &[low], &[]),
        (json!([{ "id": 1, "span": null }, { "span": {} }]), &[low], &[low]),
        (json!([{ "name": 1, "span": null }]), &[id, low], &[id]),
        (json!([]), &inner, &[]),
    ];
    for (rows, with_same, with_others) in cases {
        let keys = Keys::of(&json!({ "a": 0, "b": 0, "rows": rows, "y": 0, "z": 0 }));
        assert_eq!(keys.lost(stored, false), with_same, "{rows}");
        assert_eq!(keys.lost(stored, true), with_others, "{rows}");
    }
    assert_eq!(Keys::of(&Value::Null).lost(stored, true).len(), 8);
}
