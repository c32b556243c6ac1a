//! Keeps the identity of a scenario stable when the file format gains keys.
//!
//! Point ids and run ids hash the resolved scenario, in which every default is written out.
//! `first_keys.txt` lists the keys with a default that `schema = 1` was first released with; it
//! never changes. Any other key counts towards the identity only where its value differs from its
//! default, so a new key needs nothing but `#[serde(default)]`.

use crate::edits::NONE;
use crate::file::ScenarioFile;
use crate::schema::{SCHEMA, ways};
use crate::syntax::document::Document;
use crate::syntax::{read, write};
use serde::Deserialize;
use serde::de::IntoDeserializer;
use serde_json::Value as Json;
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::LazyLock;
use toml_edit::{Item, TableLike, Value};

/// The keys with a default that were added after the first release, parents before their children.
static KEYS_ADDED_LATER: LazyLock<Vec<DefaultedKey>> = LazyLock::new(|| {
    let lines = include_str!("first_keys.txt").lines().filter_map(|line| line.split_once(':'));
    let first: BTreeSet<(&str, &str)> = lines
        .flat_map(|(table, names)| names.split_whitespace().map(move |name| (table, name)))
        .collect();
    let mut keys = keys_with_defaults();
    keys.retain(|key| !first.contains(&(&key.table_path.join("."), key.name)));

    // Stored scenarios were hashed without this key where their seats stayed vacant.
    static VACANT: LazyLock<Json> = LazyLock::new(|| NONE.into());
    for key in keys.iter_mut().filter(|key| key.name == "by_election") {
        key.default = &VACANT;
    }
    keys
});

/// A key that has a default.
struct DefaultedKey {
    /// Path of its table; `*` stands for any name or list position.
    table_path: Vec<&'static str>,
    name: &'static str,
    default: &'static Json,
}

/// Returns the text that identifies a resolved scenario: `resolved` without the later keys that are
/// at their defaults. A text that is not a scenario is returned unchanged.
pub fn identifying_text(resolved: &str) -> Cow<'_, str> {
    let stripped = (!KEYS_ADDED_LATER.is_empty())
        .then(|| without_defaults(resolved, &KEYS_ADDED_LATER))
        .flatten();
    stripped.map_or(Cow::Borrowed(resolved), Cow::Owned)
}

/// Writes the [`identifying_text`] of a filled scenario, without the detour through its resolved
/// text.
pub fn write_identifying_text(file: ScenarioFile) -> String {
    write_without_defaults(file, &KEYS_ADDED_LATER)
}

fn without_defaults(resolved: &str, keys: &[DefaultedKey]) -> Option<String> {
    // Unlike plain deserialisation, the reader keeps groups in the order of the file.
    let (file, _) = read::read(&Document::parse("", resolved).ok()?)
        .ok()
        .filter(|(_, problems)| problems.is_empty())?;
    Some(write_without_defaults(file, keys))
}

fn write_without_defaults(mut file: ScenarioFile, keys: &[DefaultedKey]) -> String {
    // The defaults of these later keys depend on the group, so the schema does not have them.
    crate::defaults::unfill_diligence(&mut file);
    crate::defaults::unfill_leaves_over(&mut file);

    let mut document = write::inline(&file);
    // The second pass removes the new tables that the first one emptied.
    for key in keys.iter().chain(keys.iter().rev()) {
        remove_if_default(document.as_table_mut(), &key.table_path, key);
    }
    write::laid_out(document)
}

/// Removes `key` from every table at `path` in which it has its default.
fn remove_if_default(table: &mut dyn TableLike, path: &[&str], key: &DefaultedKey) {
    let Some((first, rest)) = path.split_first() else {
        let value = table.get(key.name).and_then(Item::as_value);
        let value =
            value.and_then(|value| Json::deserialize(value.clone().into_deserializer()).ok());
        if value.is_some_and(|value| {
            value == *key.default || (key.default.is_object() && value == serde_json::json!({}))
        }) {
            table.remove(key.name);
        }
        return;
    };

    let children = table.iter_mut().filter(|(name, _)| *first == "*" || name.get() == *first);
    children
        .filter_map(|(_, item)| item.as_value_mut())
        .for_each(|value| remove_nested_default(value, rest, key));
}

fn remove_nested_default(value: &mut Value, path: &[&str], key: &DefaultedKey) {
    match (value, path) {
        (Value::InlineTable(table), _) => remove_if_default(table, path, key),
        (Value::Array(list), ["*", rest @ ..]) => {
            list.iter_mut().for_each(|element| remove_nested_default(element, rest, key))
        }
        _ => {}
    }
}

fn keys_with_defaults() -> Vec<DefaultedKey> {
    let mut keys = Vec::new();
    collect_defaulted_keys(&SCHEMA, &[], &mut keys);
    keys
}

fn collect_defaulted_keys(
    shape: &'static Json,
    path: &[&'static str],
    keys: &mut Vec<DefaultedKey>,
) {
    for way in ways(shape) {
        for (name, shape) in way.shape["properties"].as_object().into_iter().flatten() {
            keys.extend(shape.get("default").map(|default| DefaultedKey {
                table_path: path.to_vec(),
                name,
                default,
            }));
            collect_defaulted_keys(shape, &[path, &[name.as_str()]].concat(), keys);
        }
        for each in [&way.shape["items"], &way.shape["additionalProperties"]]
            .into_iter()
            .filter(|each| each.is_object())
        {
            collect_defaulted_keys(each, &[path, &["*"]].concat(), keys);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::load::partnership;

    /// The identifying text if the keys whose path starts with `prefix` had been added later.
    fn as_if_later(prefix: &str, resolved: &str) -> String {
        let mut keys = keys_with_defaults();
        keys.retain(|key| {
            [key.table_path.as_slice(), &[key.name]].concat().join(".").starts_with(prefix)
        });
        assert!(!keys.is_empty(), "{prefix}");
        without_defaults(resolved, &keys).expect("it is a scenario")
    }

    #[test]
    fn a_later_key_at_its_default_leaves_no_trace() {
        let mut resolved = partnership(&[]);
        for default in ["diligence = \"80%\"\n", "diligence = \"0%\"\n"] {
            resolved = resolved.replace(default, "");
        }
        let table = resolved
            .split("\n[")
            .find(|table| table.starts_with("vigilance]"))
            .expect("defaults are written out");
        for (prefix, written) in [
            ("warm_up", "warm_up = \"0 days\"\n"),
            ("vigilance.reaction", "reaction = 1\n"),
            ("vigilance", &format!("\n[{table}")),
            ("cells.*.pull_back", "pull_back = \"15%\"\n"),
            ("decisions.*.route.*.vote.rounding", ", rounding = \"exact\""),
        ] {
            assert!(resolved.contains(written), "{written} in {resolved}");
            assert_eq!(as_if_later(prefix, &resolved), resolved.replace(written, ""), "{prefix}");
        }
    }

    #[test]
    fn a_later_key_that_is_used_counts() {
        let text = as_if_later("vigilance", &partnership(&[("vigilance.reaction", "2")]));
        assert!(text.contains("\n[vigilance]\nreaction = 2\n\n"), "{text}");
    }
}
