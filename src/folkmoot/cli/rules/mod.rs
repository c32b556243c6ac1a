//! `folkmoot rules`: looks up and searches the scenario keys, from the catalogue that the scenario
//! reader defines, and the keys of an experiment.

mod archetype_rates;
mod experiment;
mod search;
mod text;

use super::key_examples::{self, KeyExample};
use super::{Failure, Output, number_format};
use folkmoot_engine::scenario::{CATALOGUE, Term, nearest_or_all};
use folkmoot_explain::words::joined;
use serde::Serialize;

const EXAMPLES: &str = "\
Examples:
  folkmoot rules                 an overview of members, bodies, work, steps, exit and protest
  folkmoot rules vote            every key of a vote, with its syntax and default
  folkmoot rules quorum          all quorums: of a meeting, a vote and a choice
  folkmoot rules meets.quorum    only the quorum of a meeting
  folkmoot rules sortition       the rule that this example scenario demonstrates
  folkmoot rules multisig        the keys that model an everyday word
  folkmoot rules experiment      the keys of an experiment file, such as `levers`
  folkmoot rules vote --json     [{term: {path, meaning, default, forms, ...}, examples}, ...]";

/// Look up or search the rules and keys of a scenario or an experiment, with examples
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// A rule, key, dotted path or example scenario, or words to search for [default: an overview]
    name: Vec<String>,
    /// Print one JSON array instead of text
    #[arg(long)]
    pub json: bool,
}

/// Alternative names under which a key can be looked up, each with the key's path.
const KEY_ALIASES: [(&str, &str); 11] = [
    ("stage", "decisions.*.route"),
    ("step", "decisions.*.route"),
    ("body", "bodies"),
    ("decision", "decisions"),
    ("group", "people"),
    ("team", "cells"),
    ("move", "adversary.plan"),
    ("law", "cells.*.work.size"),
    ("meeting", "bodies.*.meets"),
    ("election", "bodies.*.elected"),
    ("distribution", "cells.*.work.size"),
];

/// A term, and where shipped scenarios use it.
#[derive(Serialize)]
struct TermEntry {
    term: &'static Term,
    examples: Vec<KeyExample>,
    /// Present if the thing asked for cannot be modelled and this term is only the nearest.
    #[serde(skip_serializing_if = "Option::is_none")]
    limitation: Option<&'static str>,
}

/// Prints the overview, the pages of the keys with a given name, or the results of a search.
///
/// # Errors
/// When nothing matches.
pub(crate) fn run(args: &Args) -> Result<(), Failure> {
    if args.name.is_empty() {
        return Output::new(args.json, text::overview, || {
            json_entries(&text::overview_terms(), None)
        })
        .print();
    }

    let name = args.name.join(" ");
    let named = look_up_terms(&name);
    let found = search::search(&name);
    if !named.is_empty() {
        let others: Vec<&Term> =
            found.related.iter().copied().filter(|term| !named.contains(term)).collect();
        let text = || text::render_pages(&named) + &text::key_list("See also", &others);
        return Output::new(args.json, text, || json_entries(&named, None)).print();
    }

    let of_experiment = experiment::look_up(&name);
    if found.related.is_empty() && !of_experiment.is_empty() {
        let text = || {
            experiment::render(&of_experiment)
                + &text::key_list("Scenario keys that mention it", &found.mentions)
        };
        return Output::new(args.json, text, || {
            json_entries(&[&of_experiment[..], &found.mentions].concat(), None)
        })
        .print();
    }

    let terms = [found.related.as_slice(), found.mentions.as_slice()].concat();
    if terms.is_empty() {
        return Err(unknown_term_error(&name));
    }
    Output::new(
        args.json,
        || text::search_results(&name, &found),
        || json_entries(&terms, found.limitation),
    )
    .print()
}

fn json_entries(terms: &[&'static Term], limitation: Option<&'static str>) -> Vec<TermEntry> {
    terms
        .iter()
        .map(|&term| TermEntry { term, examples: key_examples::for_term(term), limitation })
        .collect()
}

fn look_up_terms(name: &str) -> Vec<&'static Term> {
    let path = KEY_ALIASES.iter().find(|(word, _)| *word == name).map_or(name, |(_, path)| path);
    if let Some(term) =
        Term::at(path).filter(|term| path.contains('.') || !term.settings.is_empty())
    {
        return vec![term];
    }
    let found = terms_ending_in(name);
    let is_used =
        |term: &&Term| key_examples::for_term(term).iter().any(|used| used.scenario == name);
    match key_examples::source_presets()
        .find(|preset| preset.name == name)
        .and_then(|preset| preset.tag("key"))
    {
        Some(key) if found.is_empty() => terms_ending_in(key).into_iter().filter(is_used).collect(),
        _ => found,
    }
}

/// Returns the terms whose name is the last part of a dotted `name`, and whose path has the other
/// parts in order.
fn terms_ending_in(name: &str) -> Vec<&'static Term> {
    let fits = |term: &&Term| {
        let mut path = term.path.split('.');
        name.rsplit('.').next() == Some(&term.name)
            && name.split('.').all(|word| path.any(|own| own == word))
    };
    CATALOGUE.descendants().into_iter().filter(fits).collect()
}

fn unknown_term_error(name: &str) -> Failure {
    let terms = CATALOGUE.descendants();
    let word = name.rsplit('.').next().unwrap_or(name).to_lowercase();
    let examples = || key_examples::source_presets().filter(|preset| preset.tag("key").is_some());
    let keys = terms.iter().map(|term| term.name.as_str()).chain(KEY_ALIASES.map(|(word, _)| word));
    let keys = keys.chain(search::everyday_words()).chain(experiment::top_level_keys());

    // Among so many words, one that merely ends alike is a rhyme and no slip.
    let is_alike = |key: &&str| {
        key.chars().next() == word.chars().next()
            || key.contains(&word)
            || strsim::damerau_levenshtein(key, &word) <= 1
    };
    let near = nearest_or_all(
        &word,
        &number_format::distinct(keys.chain(examples().map(|preset| preset.name)).filter(is_alike)),
    );

    let texts = examples()
        .map(|preset| (preset.name, preset.text.split("\n\n").next().unwrap_or_default()));
    let texts = texts.chain(terms.iter().map(|term| (term.name.as_str(), term.meaning.as_str())));
    let mentions = texts.filter(|(_, text)| word.len() > 2 && text.to_lowercase().contains(&word));
    let mentions = number_format::distinct(mentions.map(|(name, _)| format!("`{name}`")).take(6));
    let further = if mentions.is_empty() {
        "`folkmoot rules` lists all rules and keys".to_owned()
    } else {
        format!("the word appears in the description of {}", joined(&mentions, "and"))
    };

    let hint = near
        .filter(|hint| hint.ends_with('?'))
        .map_or(further.clone(), |near| format!("{near} {further}"));
    Failure::wrong("the command line", &format!("`{name}`"), "a rule or a key of a scenario", &hint)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_of_the_catalogue_can_be_looked_up() {
        for term in CATALOGUE.descendants() {
            assert_eq!(
                look_up_terms(&term.path).first().map(|found| &found.path),
                Some(&term.path)
            );
        }
        let examples = crate::cli::shipped::in_folder("mechanisms/").map(|preset| preset.name);
        let lost: Vec<&str> = examples
            .chain(KEY_ALIASES.map(|(word, _)| word))
            .filter(|name| look_up_terms(name).is_empty())
            .collect();
        assert!(lost.is_empty(), "{lost:?}");
    }
}
