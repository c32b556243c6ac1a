//! Where each value of a scenario comes from: from its author, or from a default, and then on what
//! evidence.

use super::catalogue::{Term, inline};
use super::parameter::RUN_CONTROL_KEYS;
use crate::problem::Problems;
use crate::settings::Prices;
use crate::syntax::document::{Document, Node, entries, in_order, name_of};
use serde::Serialize;
use toml::de::DeValue;

/// One value of a scenario.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SourcedValue {
    /// Dotted path, as in `--set`.
    pub path: String,
    /// The value as TOML, or the number of rows for a table of members.
    pub value: String,
    /// Description of the key, with unit and range.
    pub meaning: &'static str,
    /// Where the value comes from.
    pub warrant: Basis,
    /// Published figures that bear on the default; empty for none.
    pub evidence: &'static str,
    /// Whether the scenario has anything for the key to act on. Only a sensitivity analysis can
    /// show whether a value that applies also changes a result.
    pub applies: bool,
    /// Its key in the catalogue.
    #[serde(skip)]
    pub term: &'static Term,
}

/// The origin of a value: the author, or one of three kinds of default.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Basis {
    /// The scenario sets the value.
    Author,
    /// A default that claims nothing of the world: no quorum, no pledge.
    Convention,
    /// A default that nobody has measured.
    Assumption,
    /// A default that follows published figures.
    Literature,
}

/// Top-level keys that only affect how the scenario is presented, and do not describe the
/// organisation.
const LABEL_KEYS: [&str; 6] = ["question", "title", "summary", "currency", "without", "names"];

impl Term {
    /// Returns the basis of the default of this key.
    pub fn warrant(&'static self) -> Basis {
        basis_of(self).0
    }
}

impl SourcedValue {
    /// Groups values that have the same key and basis, in order of first appearance.
    pub fn by_key<'p>(all: impl Iterator<Item = &'p SourcedValue>) -> Vec<Vec<&'p SourcedValue>> {
        group_alike(all, |one, other| one.has_same_key(other) && one.warrant == other.warrant)
    }

    /// Returns the path to show for a group from `by_key`: the full path of a single value, or else
    /// the catalogue's path with `*` for names.
    pub fn key<'p>(alike: &[&'p SourcedValue]) -> &'p str {
        if alike.len() == 1 { &alike[0].path } else { &alike[0].term.path }
    }

    /// Lists the distinct values in the group `alike`, each with its owners:
    /// `` `0.3` (board, staff); `0.5` (members) ``.
    /// The owners are omitted if every entry of `all` with that key has the same value.
    pub fn values(alike: &[&SourcedValue], all: &[SourcedValue]) -> String {
        SourcedValue::format_values_with(alike, all, |value| format!("`{value}`"), str::to_owned)
    }

    /// As [`SourcedValue::values`], with the given formatting of each value and of each list of
    /// owners.
    pub fn format_values_with(
        alike: &[&SourcedValue],
        all: &[SourcedValue],
        value: fn(&str) -> String,
        owners: fn(&str) -> String,
    ) -> String {
        let n_with_key = all.iter().filter(|other| other.has_same_key(alike[0])).count();
        let owner = |stipulation: &&SourcedValue| {
            let names = stipulation
                .path
                .split('.')
                .zip(stipulation.term.path.split('.'))
                .filter(|(_, word)| *word == "*");
            names.map(|(name, _)| name).collect::<Vec<_>>().join(".")
        };

        let describe = |same: &Vec<&SourcedValue>| {
            if alike.len() == 1 || same.len() == n_with_key {
                value(&same[0].value)
            } else {
                format!(
                    "{} ({})",
                    value(&same[0].value),
                    owners(&same.iter().map(owner).collect::<Vec<_>>().join(", "))
                )
            }
        };

        group_alike(alike.iter().copied(), |one, other| one.value == other.value)
            .iter()
            .map(describe)
            .collect::<Vec<_>>()
            .join("; ")
    }

    /// Returns whether two values have the same key. A trait of a cell's members counts as the same
    /// key as that trait of a group.
    fn has_same_key(&self, other: &SourcedValue) -> bool {
        let [own, others] = [self, other].map(|stipulation| stipulation.term.path.as_str());
        let of_people = |path: &'static str| {
            path.strip_prefix("cells.*.people.").or(path.strip_prefix("people.*."))
        };
        own == others || of_people(own).is_some_and(|key| of_people(others) == Some(key))
    }
}

fn group_alike<'p>(
    all: impl Iterator<Item = &'p SourcedValue>,
    are_alike: fn(&SourcedValue, &SourcedValue) -> bool,
) -> Vec<Vec<&'p SourcedValue>> {
    let mut groups: Vec<Vec<&SourcedValue>> = Vec::new();
    for stipulation in all {
        match groups.iter_mut().find(|group| are_alike(group[0], stipulation)) {
            Some(group) => group.push(stipulation),
            None => groups.push(vec![stipulation]),
        }
    }
    groups
}

/// A resolved scenario, with the facts about its values that only the engine can supply.
pub struct ResolvedScenario<'s> {
    /// Name of the scenario, for messages.
    pub name: &'s str,
    /// The whole file with every default written out.
    pub text: &'s str,
    /// The prices, if it has an adversary.
    pub prices: Option<&'s Prices>,
    /// Whether a change sets the key at a path.
    pub is_set_by_a_change: &'s dyn Fn(&str) -> bool,
    /// Whether the key at a path has something to act on.
    pub is_in_use: &'s dyn Fn(&Term, &str) -> bool,
}

impl ResolvedScenario<'_> {
    /// Returns every value with its basis. `author` is the file as it was written.
    pub fn values(&self, author: &Document) -> Result<Vec<SourcedValue>, Problems> {
        let mut text = self.text.to_owned();
        // An adversary pays prices that no file need mention.
        if let Some(prices) = self.prices
            && !Document::parse(self.name, &text)?.says("prices")
        {
            let prices =
                toml_edit::ser::to_document(prices).expect("prices have a form in the file format");
            text += &format!("\n[prices]\n{prices}");
        }
        let resolved = Document::parse(self.name, &text)?;

        let mut found = Vec::new();
        let is_of_the_model =
            |key: &str| !RUN_CONTROL_KEYS.contains(&key) && !LABEL_KEYS.contains(&key);
        for (key, node) in
            in_order(&resolved.root).filter(|(key, _)| is_of_the_model(key.get_ref()))
        {
            add_leaves(key.get_ref().to_string(), node, &mut found);
        }

        let stipulation = |(path, term, node): (String, &'static Term, &Node)| {
            let rows = node.get_ref().as_array().filter(|_| is_list_of_rows(term));
            let is_edited = author.says("under") && (self.is_set_by_a_change)(&path);
            // What a table of requests gives is the author's too.
            let is_counted = rows.is_some() || term.name == "years" || path.starts_with("facts.");
            let (warrant, evidence) =
                if author.says(&path) || is_edited || is_counted || term.default.is_empty() {
                    (Basis::Author, "")
                } else {
                    basis_of(term)
                };
            let value =
                rows.map_or_else(|| inline(node, &text), |rows| format!("{} rows", rows.len()));
            SourcedValue {
                applies: (self.is_in_use)(term, &path),
                path,
                value,
                meaning: &term.meaning,
                warrant,
                evidence,
                term,
            }
        };

        Ok(found.into_iter().map(stipulation).collect())
    }
}

fn is_list_of_rows(term: &Term) -> bool {
    term.name == "members" || term.name == "requests"
}

/// Adds the values under `node` that are reported as a whole to `found`: values that contain no key
/// with a default, and lists of members or requests.
fn add_leaves<'n, 't>(
    path: String,
    node: &'n Node<'t>,
    found: &mut Vec<(String, &'static Term, &'n Node<'t>)>,
) {
    let is_whole = |term: &Term| {
        is_list_of_rows(term) || term.descendants().iter().all(|part| part.default.is_empty())
    };

    match (Term::at(&path), node.get_ref()) {
        (Some(term), _) if term.name == "name" => {}
        (Some(term), value) if is_whole(term) || value.is_str() => found.push((path, term, node)),
        (_, DeValue::Array(elements)) => {
            for (idx, element) in elements.iter().enumerate() {
                add_leaves(
                    format!(
                        "{path}.{}",
                        name_of(element).map_or_else(|| idx.to_string(), str::to_owned)
                    ),
                    element,
                    found,
                );
            }
        }
        _ => entries(node)
            .for_each(|(key, node)| add_leaves(format!("{path}.{}", key.get_ref()), node, found)),
    }
}

/// Reads the basis of a default, and the evidence for it, from the key's documentation. Evidence is
/// a sentence of its own, or a clause that ends in its source.
fn basis_of(term: &'static Term) -> (Basis, &'static str) {
    let default = term.default.as_str();
    let cited = default.split_once("; ").filter(|(_, clause)| clause.ends_with(")."));
    let evidence = cited.or(default.split_once(". ")).map_or("", |(_, evidence)| evidence);
    match (term.is_assumed, evidence) {
        (true, _) => (Basis::Assumption, evidence),
        (false, "") => (Basis::Convention, evidence),
        (false, _) => (Basis::Literature, evidence),
    }
}
