//! What changes are made of, for scenarios and for the moves of an attack alike: edits of the
//! rules, and sets of changes.

use folkmoot_base::units::ChangeId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Top-level tables whose keys are names given by the author.
pub const SECTIONS: [&str; 6] = ["people", "bodies", "cells", "proposals", "decisions", "changes"];

/// The value with which an edit removes a key, a table or an element of a list.
pub const NONE: &str = "none";

/// Splits a dotted path into its parts, each with its offset. A part in quotes may contain dots.
pub fn split_path(path: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut next = Some(0);
    std::iter::from_fn(move || {
        let (start, rest) = next.map(|start| (start, &path[start..]))?;
        let quoted = rest.strip_prefix('"').and_then(|inner| inner.split_once('"'));
        let (at, part, length) =
            match quoted.filter(|(_, after)| after.is_empty() || after.starts_with('.')) {
                Some((part, _)) => (start + 1, part, part.len() + 2),
                None => rest.split('.').next().map(|part| (start, part, part.len()))?,
            };
        next = (length < rest.len()).then_some(start + length + 1);
        Some((at, part))
    })
}

/// A set of a scenario's changes, with one bit for each `ChangeId`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ChangeSet(pub u64);

impl ChangeSet {
    /// Returns whether a change is in the set.
    #[inline]
    pub fn contains(self, change: ChangeId) -> bool {
        self.0 >> change.0 & 1 == 1
    }

    /// Returns the set with or without a change.
    #[must_use]
    #[inline]
    pub fn with(self, change: ChangeId, is_in: bool) -> ChangeSet {
        ChangeSet(self.0 & !(1 << change.0) | u64::from(is_in) << change.0)
    }

    /// Returns the changes in the set, in the order of the file.
    #[inline]
    pub fn iter(self) -> impl Iterator<Item = ChangeId> + Clone {
        let rests = std::iter::successors(Some(self.0), |bits| Some(bits & bits.wrapping_sub(1)));
        rests.take_while(|bits| *bits != 0).map(|bits| ChangeId::at(bits.trailing_zeros() as usize))
    }
}

/// Edits of a scenario: values by their dotted paths.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(transparent)]
#[schemars(inline)]
pub struct Edits(
    #[schemars(with = "BTreeMap<String, serde_json::Value>")] pub BTreeMap<String, toml::Value>,
);

impl Edits {
    /// Returns whether there are no edits.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns each path and value as `--set` takes them, a table before the keys in it.
    pub fn pairs(&self) -> Vec<(String, String)> {
        let mut pairs = Vec::new();
        for (path, value) in &self.0 {
            // TOML reads a path without quotes as nested tables.
            if SECTIONS.contains(&path.as_str()) {
                flatten(path, value, &mut pairs)
            } else {
                pairs.push((path.clone(), value.to_string()))
            }
        }
        pairs
    }
}

fn flatten(path: &str, value: &toml::Value, pairs: &mut Vec<(String, String)>) {
    match value.as_table().filter(|table| !table.is_empty()) {
        Some(table) => {
            table.iter().for_each(|(key, value)| flatten(&format!("{path}.{key}"), value, pairs))
        }
        None => pairs.push((path.to_owned(), value.to_string())),
    }
}
