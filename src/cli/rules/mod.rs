//! `folkmoot rules`: what a scenario can say, from the lists that the program runs. No rule is known here by name.

mod words;

use super::specimens::{self, Specimen};
use super::{Failure, Output, figures};
use crate::scenario::{CATALOGUE, Term, nearest_or_all};
use crate::story::words::joined;
use serde::Serialize;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot rules                 what people, bodies, work, stages, exit and protest can be
  folkmoot rules vote            every setting of a vote, its forms and its default
  folkmoot rules quorum          every quorum there is: of a meeting, of a vote, of a choice
  folkmoot rules meets.quorum    only that of a meeting
  folkmoot rules sortition       the rule that a small scenario shows
  folkmoot rules vote --json     [{term: {path, meaning, default, forms, ...}, examples}, ...]";

/// Look up what a scenario can say: every rule, its settings, an example
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// A rule, a key, a dotted path or a small scenario [default: an overview]
    name: Option<String>,
    /// Print one JSON array instead of words
    #[arg(long)]
    pub json: bool,
}

/// What people ask for, and where a file has it.
const SYNONYMS: [(&str, &str); 11] = [
    ("stage", "decisions.*.route"),
    ("body", "bodies"),
    ("decision", "decisions"),
    ("group", "people"),
    ("team", "cells"),
    ("move", "adversary.plan"),
    ("law", "cells.*.work.size"),
    ("meeting", "bodies.*.meets"),
    ("election", "bodies.*.elected"),
    ("dues", "people.*.tranches"),
    ("proxy", "people.*.trusts"),
];

/// A term, and where shipped scenarios use it.
#[derive(Serialize)]
struct Lemma {
    term: &'static Term,
    examples: Vec<Specimen>,
}

/// Prints the overview, or all that there is of one name.
///
/// # Errors
/// When nothing has that name.
pub fn run(args: &Args) -> Result<ExitCode, Failure> {
    let terms = match &args.name {
        Some(name) => Some(look_up(name)).filter(|terms| !terms.is_empty()).ok_or_else(|| unknown(name))?,
        None => words::outline(),
    };
    let lemmas = || terms.iter().map(|term| Lemma { term, examples: specimens::of(term) }).collect::<Vec<_>>();
    Output::of(args.json, || if args.name.is_some() { words::pages(&terms) } else { words::overview() }, lemmas).print()
}

fn look_up(name: &str) -> Vec<&'static Term> {
    let path = SYNONYMS.iter().find(|(word, _)| *word == name).map_or(name, |(_, path)| path);
    if let Some(term) = Term::at(path).filter(|term| path.contains('.') || !term.settings.is_empty()) {
        return vec![term];
    }
    let found = ending_in(name);
    match specimens::all().find(|preset| preset.name == name).and_then(|preset| preset.tag("key")) {
        Some(key) if found.is_empty() => {
            ending_in(key).into_iter().filter(|term| specimens::of(term).iter().any(|used| used.scenario == name)).collect()
        }
        _ => found,
    }
}

/// Terms that are called like the last word, and have the others on their path.
fn ending_in(name: &str) -> Vec<&'static Term> {
    let fits = |term: &&Term| {
        let mut path = term.path.split('.');
        name.rsplit('.').next() == Some(&term.name) && name.split('.').all(|word| path.any(|own| own == word))
    };
    CATALOGUE.descendants().into_iter().filter(fits).collect()
}

fn unknown(name: &str) -> Failure {
    let (terms, word) = (CATALOGUE.descendants(), name.rsplit('.').next().unwrap_or(name).to_lowercase());
    let small = || specimens::all().filter(|preset| preset.tag("key").is_some());
    let keys = terms.iter().map(|term| term.name.as_str()).chain(SYNONYMS.map(|(word, _)| word));
    let near = nearest_or_all(&word, &figures::once(keys.chain(small().map(|preset| preset.name))));
    let texts = small().map(|preset| (preset.name, preset.text.split("\n\n").next().unwrap_or_default()));
    let texts = texts.chain(terms.iter().map(|term| (term.name.as_str(), term.meaning.as_str())));
    let mentions = texts.filter(|(_, text)| word.len() > 2 && text.to_lowercase().contains(&word));
    let mentions = figures::once(mentions.map(|(name, _)| format!("`{name}`")).take(6));
    let further = match mentions.is_empty() {
        true => "`folkmoot rules` lists what there is".to_owned(),
        false => format!("the word comes up under {}", joined(&mentions, "and")),
    };
    let hint = near.filter(|hint| hint.ends_with('?')).map_or(further.clone(), |near| format!("{near} {further}"));
    Failure::wrong("the command line", &format!("`{name}`"), "a rule or a key of a scenario", &hint)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_of_the_catalogue_can_be_looked_up() {
        for term in CATALOGUE.descendants() {
            assert_eq!(look_up(&term.path).first().map(|found| &found.path), Some(&term.path));
        }
        let small = crate::cli::shipped::in_folder("mechanisms/").map(|preset| preset.name);
        let lost: Vec<&str> = small.chain(SYNONYMS.map(|(word, _)| word)).filter(|name| look_up(name).is_empty()).collect();
        assert!(lost.is_empty(), "{lost:?}");
    }
}
