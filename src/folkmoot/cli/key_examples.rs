//! Finds where the shipped scenarios use a term of the catalogue, as examples for `folkmoot rules`.

use super::shipped;
use folkmoot_engine::scenario::{Node, PRESETS, Preset, Term, entries, inline};
use serde::Serialize;
use std::sync::LazyLock;
use toml::de::{DeTable, DeValue};

/// A place where a shipped scenario uses a term.
#[derive(Serialize)]
pub(crate) struct KeyExample {
    /// The scenario, as `folkmoot new` takes it.
    pub scenario: &'static str,
    /// The dotted path of the key in that scenario, as `--set` takes it.
    pub path: String,
    /// The example as one line of TOML: `key = value`.
    pub line: String,
    /// What the scenario shows, if it was written for this term or a part of it.
    pub shows: Option<&'static str>,
    /// The organisation or source after whose rule the scenario is modelled.
    pub after: Option<&'static str>,
}

/// Returns the scenarios that examples are taken from: whole organisations, and small ones that
/// show one thing.
pub(crate) fn source_presets() -> impl Iterator<Item = &'static Preset> {
    PRESETS.iter().chain(["mechanisms/", "parts/", ""].into_iter().flat_map(shipped::in_folder))
}

/// Returns one example from each shipped scenario that uses a term. Scenarios written to show the
/// term come first, then the shortest examples.
pub(crate) fn for_term(term: &Term) -> Vec<KeyExample> {
    static PARSED_SCENARIOS: LazyLock<Vec<Node>> = LazyLock::new(|| {
        let read = |preset: &Preset| {
            DeTable::parse(preset.text).expect("shipped scenarios are TOML").into_inner()
        };
        source_presets().map(|preset| Node::new(0..0, DeValue::Table(read(preset)))).collect()
    });

    let words: Vec<&str> = term.path.split('.').collect();
    let parts = term.descendants();
    let specimen = |(preset, file): (&'static Preset, &Node)| {
        let (path, node) = find_at_path(file, &words)?;
        let value = inline(node, preset.text);

        // An option is written as the value of its key.
        let line = if term
            .forms
            .first()
            .is_some_and(|form| form.starts_with(&format!("{{ {} =", term.name)))
        {
            if path[1].parse::<usize>().is_ok() {
                format!("{} = [{{ {} = {value} }}]", path[2], path[0])
            } else {
                format!("{} = {{ {} = {value} }}", path[1], path[0])
            }
        } else if path[0].parse::<usize>().is_ok() {
            format!("{} = [{value}]", path[1])
        } else {
            format!("{} = {value}", path[0])
        };
        let from_key = path.into_iter().skip_while(|word| !line.starts_with(&format!("{word} =")));
        let path = from_key.reduce(|below, word| format!("{word}.{below}"))?;

        let key = preset.tag("key").unwrap_or_default();
        let is_used = |part: &&Term| {
            part.name == key
                && find_at_path(file, &part.path.split('.').collect::<Vec<_>>()).is_some()
        };
        let is_its_own =
            key == term.name || preset.tag("rule") == Some(&term.name) || parts.iter().any(is_used);
        let [shows, after] = ["# Shows", "after"].map(|tag| preset.tag(tag).filter(|_| is_its_own));
        let is_nothing = line.trim_end_matches(" }").ends_with("= 0");
        let rank = (key != term.name, !is_its_own, is_nothing, line.len());
        Some((rank, KeyExample { scenario: preset.name, path, line, shows, after }))
    };

    let mut found: Vec<_> =
        source_presets().zip(PARSED_SCENARIOS.iter()).filter_map(specimen).collect();
    found.sort_by_key(|(rank, _)| *rank);
    found.into_iter().map(|(_, specimen)| specimen).collect()
}

/// Finds the first value at a path in which `*` matches any key or index. Returns the actual path,
/// innermost key first, and the value.
fn find_at_path<'n, 't>(node: &'n Node<'t>, path: &[&str]) -> Option<(Vec<String>, &'n Node<'t>)> {
    let Some((word, rest)) = path.split_first() else { return Some((Vec::new(), node)) };
    let below = |key: String, node| {
        find_at_path(node, rest).map(|(way, found)| ([way, vec![key]].concat(), found))
    };
    match node.get_ref() {
        DeValue::String(option) => (option == word && rest.is_empty()).then(|| (Vec::new(), node)),
        DeValue::Array(_) if *word != "*" => None,
        DeValue::Array(list) => {
            list.iter().enumerate().find_map(|(idx, node)| below(idx.to_string(), node))
        }
        _ => entries(node)
            .filter(|(key, _)| *word == "*" || key.get_ref() == word)
            .find_map(|(key, node)| below(key.get_ref().to_string(), node)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_engine::scenario::{CATALOGUE, MECHANISMS, Scenario};
    use folkmoot_scenario_file::attack::MOVES;

    #[test]
    #[ignore = "gate"]
    fn every_line_of_the_catalogue_may_stand_where_it_is_shown() {
        let mut shown = Vec::new();
        for (term, specimen) in CATALOGUE
            .descendants()
            .into_iter()
            .filter_map(|term| Some((term, for_term(term).into_iter().next()?)))
        {
            let preset = source_presets()
                .find(|preset| preset.name == specimen.scenario)
                .expect("it is shipped");
            let (_, value) = specimen.line.split_once(" = ").expect("a line has a key");
            let read =
                Scenario::parse_with("proof", preset.text, &[(specimen.path, value.to_owned())]);
            let (scenario, _) = read.unwrap_or_else(|problems| panic!("{}: {problems}", term.path));
            assert!(
                specimen.line.contains(&term.name) && scenario.too_large.is_none(),
                "{}",
                term.path
            );
            shown.push(term.name.as_str());
        }
        assert_eq!(MECHANISMS.iter().chain(MOVES).find(|key| !shown.contains(key)), None);
    }
}
