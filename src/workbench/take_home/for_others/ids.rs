//! Chooses new ids for the parts whose id says more than their display name.
//!
//! `quillfeather_trust`, shown as "Funder A", becomes `funder_a`. An id such as `core`, shown as
//! "Steering committee", names nobody. It stays, and with it the part's random numbers.

use super::RuleSet;
use crate::edit::{Tree, part_names};
use crate::editor::free_key;
use folkmoot_base::text::snake_case;
use folkmoot_engine::scenario::json_schema;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The tables whose keys are ids. The parts of the first `N_SHOWN_SECTIONS` are on the map.
pub(super) const SECTIONS: [&str; 7] =
    ["people", "bodies", "cells", "decisions", "proposals", "changes", "blocs"];
const N_SHOWN_SECTIONS: usize = 4;

/// Words that give a role in an organisation, and no name.
const ROLE_WORDS: &str = "all allocation and approval assembly board body budget chair committee \
    community core cost council decision director donor expense for fund funder general grant group \
    is large largest lead meeting member of operational other owner part partner payment purchase \
    representative request review seat small spending stakeholder steering step team the to veto \
    vote voter";

/// Splits a name or an id into its words, in lower case and without the `s` of a plural.
pub(super) fn words(text: &str) -> Vec<String> {
    let words = text.split(|it: char| !it.is_alphanumeric()).filter(|word| !word.is_empty());
    words.map(|word| word.to_lowercase().trim_end_matches('s').to_owned()).collect()
}

/// Returns whether one of the [`words`] could tell who is meant.
pub(super) fn could_be_name(word: &str) -> bool {
    let is_mark = word.len() <= 1 || word.bytes().all(|it| it.is_ascii_digit());
    !is_mark && !ROLE_WORDS.split(' ').any(|role| role.trim_end_matches('s') == word)
}

/// The new ids of a meeting, which are the same in all its rule sets.
pub(super) struct NewIds {
    by_old_id: BTreeMap<String, String>,
    /// The words that only the old ids have, each with the display name of its part.
    hidden_words: BTreeMap<String, String>,
}

impl NewIds {
    pub(super) fn of(sets: &[RuleSet]) -> NewIds {
        let sections = SECTIONS.map(|section| ids_in(sets, section));
        let mut all: BTreeSet<String> = sections.iter().flatten().cloned().collect();
        all.extend(sets.iter().flat_map(|set| part_names(&set.side.authored)));

        // A key of the file format is no name, and could not be told from that key in a text.
        let mut keywords = BTreeSet::from(["organisation".to_owned(), "all".to_owned()]);
        collect_keywords(&json_schema(), &mut keywords);

        let mut names = BTreeMap::new();
        let mut hidden_words = BTreeMap::new();
        for id in all.difference(&keywords) {
            let Some(name) = display_name(sets, id) else { continue };
            let shown = [words(name), words(&snake_case(name))].concat();
            for word in words(id).into_iter().filter(|it| could_be_name(it) && !shown.contains(it))
            {
                hidden_words.insert(word, name.to_owned());
                names.insert(id.clone(), name.to_owned());
            }
        }

        // Steps, streams, changes and blocs are often named after a part.
        for id in all.difference(&keywords) {
            let is_on_map = sections[..N_SHOWN_SECTIONS].iter().any(|ids| ids.contains(id));
            if !is_on_map
                && display_name(sets, id).is_none()
                && let Some(name) = with_display_names(id, &hidden_words)
            {
                names.insert(id.clone(), name);
            }
        }

        let mut taken = keywords;
        taken.extend(all.iter().filter(|id| !names.contains_key(*id)).map(|id| snake_case(id)));
        let mut by_old_id = BTreeMap::new();
        for (id, name) in &names {
            let peers = || sections.iter().filter(|ids| ids.contains(id)).flatten();
            let earlier = peers().filter(|it| *it < id).map(|it| by_old_id.get(it).unwrap_or(it));
            let later = peers().filter(|it| *it > id && !names.contains_key(*it));
            let new = id_between(name, earlier.max(), later.min(), &taken);
            taken.insert(new.clone());
            by_old_id.insert(id.clone(), new);
        }
        NewIds { by_old_id, hidden_words }
    }

    /// Returns the id that replaces `old`; `None` if it stays.
    pub(super) fn get(&self, old: &str) -> Option<String> {
        self.by_old_id.get(old).cloned()
    }

    pub(super) fn hidden_words(&self) -> impl Iterator<Item = &str> {
        self.hidden_words.keys().map(String::as_str)
    }
}

fn ids_in(sets: &[RuleSet], section: &str) -> BTreeSet<String> {
    let tables = sets.iter().filter_map(|set| set.side.authored.child(section));
    tables.flat_map(Tree::entries).map(|(id, _)| id.clone()).collect()
}

/// Returns the display name of an id in the first rule set that gives one.
fn display_name<'s>(sets: &'s [RuleSet], id: &str) -> Option<&'s str> {
    sets.iter().find_map(|set| set.side.scenario.names.get(id)).map(String::as_str)
}

/// Adds the keys and the fixed values that a JSON Schema allows.
fn collect_keywords(schema: &Value, keywords: &mut BTreeSet<String>) {
    if let Some(properties) = schema["properties"].as_object() {
        keywords.extend(properties.keys().cloned());
    }
    let values = schema["enum"].as_array().into_iter().flatten().chain([&schema["const"]]);
    keywords.extend(values.filter_map(Value::as_str).map(str::to_owned));

    match schema {
        Value::Object(parts) => parts.values().for_each(|it| collect_keywords(it, keywords)),
        Value::Array(parts) => parts.iter().for_each(|it| collect_keywords(it, keywords)),
        _ => {}
    }
}

/// Returns the words of an id, with the display names in the place of its hidden words; `None` if
/// it has none.
fn with_display_names(id: &str, hidden_words: &BTreeMap<String, String>) -> Option<String> {
    let name_of = |piece: &str| words(piece).iter().find_map(|word| hidden_words.get(word));
    let pieces = || id.split(|it: char| !it.is_alphanumeric());
    pieces().find_map(name_of)?;

    let mut shown: Vec<&str> =
        pieces().map(|piece| name_of(piece).map_or(piece, String::as_str)).collect();
    shown.dedup();
    Some(shown.join(" "))
}

/// Returns a free id that follows from a display name. Parts are in the order of their ids, and
/// that order decides who has the first seat of a body. So the id gets a prefix if it needs one to
/// stand between the ids `earlier` and `later`.
fn id_between(
    name: &str,
    earlier: Option<&String>,
    later: Option<&String>,
    taken: &BTreeSet<String>,
) -> String {
    let free = |name: &str| free_key(name, "part", &|id| taken.contains(id));
    let plain = free(name);
    let earlier = earlier.map_or("", String::as_str);
    let fits = |id: &String| id.as_str() > earlier && later.is_none_or(|later| id < later);
    if fits(&plain) {
        return plain;
    }

    let starts = (0..=earlier.len()).filter_map(|length| earlier.get(..length));
    let prefixes = starts.flat_map(|start| ('a'..='z').map(move |last| format!("{start}{last}")));
    let prefixed = prefixes.map(|prefix| free(&format!("{prefix} {plain}"))).find(fits);
    prefixed.unwrap_or(plain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_id_follows_from_the_name_and_keeps_its_place() {
        for (name, earlier, later, expected) in [
            ("Funder A", None, None, "funder_a"),
            ("Funder A", Some("city"), Some("trust"), "funder_a"),
            ("Funder A", None, Some("alpha"), "a_funder_a"),
            ("Funder A", Some("partners"), None, "q_funder_a"),
            ("Funder A", Some("city"), Some("company"), "cj_funder_a"),
            ("Taken", None, None, "taken_2"),
            ("市政府", None, None, "part"),
        ] {
            let [earlier, later] = [earlier, later].map(|id: Option<&str>| id.map(str::to_owned));
            let taken = BTreeSet::from(["taken".to_owned()]);
            assert_eq!(id_between(name, earlier.as_ref(), later.as_ref(), &taken), expected);
        }
    }
}
