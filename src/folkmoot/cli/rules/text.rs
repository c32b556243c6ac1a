//! Text output of `rules`: an overview in the order in which a scenario is written, and a page for
//! each term.
//!
//! Sentences are wrapped at the margin; TOML lines never are, so that they can be copied.

use super::search::Matches;
use crate::cli::key_examples::{self, KeyExample};
use crate::cli::number_format::{distinct, prefixed};
use crate::cli::trace_text::{wrapped, wrapped_after};
use folkmoot_engine::scenario::{CATALOGUE, MECHANISMS, PLACEHOLDERS, Term};

/// The path of a route's stages in the catalogue of keys.
const STAGES_PATH: &str = "decisions.*.route";

/// Headings of the overview, and the tables that they are about.
const OVERVIEW_SECTIONS: [(&str, &str); 16] = [
    ("Members", "people"),
    ("Decision-making bodies", "bodies"),
    ("Teams", "cells"),
    ("Other requests", "proposals"),
    ("Kinds of decision", "decisions"),
    ("The steps of a decision", STAGES_PATH),
    ("Salience and rally", "participation"),
    ("Reserve and income", "treasury"),
    ("Sanctions", "sanctions"),
    ("Audits", "audit"),
    ("Leaving", "exit"),
    ("Protest", "protest"),
    ("Changes of the rules and the membership", "changes"),
    ("Groups that act together", "blocs"),
    ("The adversary", "adversary"),
    ("The moves of an attack", "adversary.plan"),
];

/// Maximum length of an example line, in bytes.
const MAX_EXAMPLE_LEN: usize = 150;

/// Returns the keys that the overview lists: those at the top of a file, and those of each section.
pub(crate) fn overview_terms() -> Vec<&'static Term> {
    CATALOGUE
        .parts()
        .chain(
            OVERVIEW_SECTIONS.iter().filter_map(|(_, path)| Term::at(path)).flat_map(Term::parts),
        )
        .collect()
}

/// Renders the overview of scenario keys by section, with example lines of TOML.
pub(crate) fn overview() -> String {
    let mut text = wrapped(
        "The keys of a scenario file. `folkmoot rules NAME` describes any key below in full, and `folkmoot rules WORD` searches \
         for an everyday word such as `chair`. The comment after each example names the scenario that it comes from, which \
         `folkmoot new NAME` writes. A star marks a required key.",
        "",
    );

    let top = CATALOGUE
        .parts()
        .filter(|term| OVERVIEW_SECTIONS.iter().all(|(_, path)| *path != term.path));
    text += &format!("\nAt the top of the file\n\n{}", render_summaries(top, |term| term.required));
    for (heading, term) in
        OVERVIEW_SECTIONS.iter().filter_map(|(heading, path)| Some((heading, Term::at(path)?)))
    {
        text += &format!(
            "\n{heading}: {}\n{}\n",
            table_header(term),
            wrapped(&format!("{} {}", term.meaning, term.default), "")
        );

        let rules: Vec<&Term> = MECHANISMS
            .iter()
            .filter_map(|key| Term::at(&format!("{}.*.{key}", term.path)))
            .collect();
        if term.path == STAGES_PATH {
            let summaries = render_summaries(rules.iter().copied(), |_| true);
            text += &format!(
                "A step has one of these rules:\n\n{summaries}\nA step may also have these keys:\n\n"
            );
        }

        // What people are like is no part of a constitution.
        let is_described =
            |part: &Term| !part.is_assumed || !part.settings.is_empty() || part.forms[0] == "RATE";
        text += &render_summaries(term.parts().filter(|part| !rules.contains(part)), is_described);
    }

    append_legend(text)
}

/// Renders the full page of each term. Terms that are alike in several places share a page.
pub(crate) fn render_pages(terms: &[&Term]) -> String {
    let gist = |term: &Term| {
        (
            term.forms.clone(),
            if term.parts().count() == 0 { term.meaning.clone() } else { String::new() },
        )
    };
    let page = |same| {
        render_term_page(
            &terms.iter().copied().filter(|term| gist(term) == same).collect::<Vec<_>>(),
        )
    };
    append_legend(
        distinct(terms.iter().map(|term| gist(term)))
            .into_iter()
            .map(page)
            .collect::<Vec<_>>()
            .join("\n\n"),
    )
}

/// Lists the keys that a search found, after the explanation if the thing asked for cannot be
/// modelled.
pub(crate) fn search_results(query: &str, found: &Matches) -> String {
    let heading = if found.limitation.is_some() {
        "Nearest keys".to_owned()
    } else {
        format!("Keys that model `{query}`")
    };
    let parts = [
        found.limitation.map(|text| wrapped(text, "")).unwrap_or_default(),
        key_list(&heading, &found.related),
        key_list(&format!("Keys whose description mentions `{query}`"), &found.mentions),
    ];
    format!(
        "{}\n`folkmoot rules PATH` describes one of these keys in full.\n",
        parts.concat().trim_start()
    )
}

/// Lists paths and descriptions under a heading; empty if there are no terms.
pub(crate) fn key_list(heading: &str, terms: &[&Term]) -> String {
    let entry = |term: &&Term| {
        format!("  {}\n{}", term.path.replace('*', "NAME"), wrapped(&term.meaning, "      "))
    };
    prefixed(&format!("\n{heading}\n"), &terms.iter().map(entry).collect::<String>())
}

fn render_term_page(alike: &[&Term]) -> String {
    let term = alike[0];
    let mut text = String::new();
    for prose in distinct(alike.iter().map(|term| describe_term(term))) {
        text.extend(
            alike
                .iter()
                .filter(|term| describe_term(term) == prose)
                .map(|term| table_header(term) + "\n"),
        );
        text += &wrapped(&prose, "  ");
    }
    if !term.details.is_empty() && term.details != term.meaning {
        text += &wrapped(&term.details, "  ");
    }

    let used: Vec<KeyExample> =
        alike.iter().flat_map(|term| key_examples::for_term(term)).collect();
    if let Some(line) = example_line(term, &used) {
        text += &format!("\n  {line}\n");
    }

    if !term.options.is_empty() {
        text += &format!("\nOptions\n{}", render_options(term, "  ", true));
    }
    if term.name == "archetype" {
        text += &super::archetype_rates::render(term);
    }
    if !term.settings.is_empty() {
        text += "\nKeys\n";
        text.extend(term.settings.iter().map(render_setting));
    }

    let shown = |used: &KeyExample| {
        let what = format!(
            "{}{}",
            used.shows?,
            prefixed(", modelled on ", used.after.unwrap_or_default())
        );
        Some(indent(&format!("  {}", used.scenario), 22, &what))
    };
    text + &prefixed(
        "\nExample scenarios (`folkmoot new NAME`)\n",
        &distinct(used.iter().filter_map(shown)).concat(),
    )
}

fn render_setting(term: &Term) -> String {
    let is_choice = !term.options.is_empty() && !term.is_random();
    let line = if !is_choice {
        syntax_line(term)
    } else if term.forms[0].starts_with('[') {
        format!("{} = a list of these", term.name)
    } else if term.forms[0].starts_with("{ NAME") {
        format!("{} = {{ NAME = one of these }}", term.name)
    } else {
        format!("{} = one of these", term.name)
    };
    let options = if is_choice { render_options(term, "        ", false) } else { String::new() };
    format!(
        "  {line}\n{}{options}",
        wrapped(&(describe_term(term) + &optional_keys(term)), "      ")
    )
}

fn render_options(term: &Term, margin: &str, in_full: bool) -> String {
    let option = |option: &Term| {
        let details = if in_full && option.settings.is_empty() {
            prefixed(" ", &option.details)
        } else {
            String::new()
        };
        let prose = format!("{}{details}{}", option.meaning, optional_keys(option));
        indent(&format!("{margin}{}", option.forms.join(" or ")), margin.len() + 32, &prose)
    };
    term.options.iter().map(option).collect()
}

/// Returns a sentence that lists a table's optional keys, which its syntax line does not show.
fn optional_keys(term: &Term) -> String {
    let keys: Vec<&str> =
        term.settings.iter().filter(|part| !part.required).map(|part| part.name.as_str()).collect();
    if keys.is_empty() { String::new() } else { format!(" Optional keys: {}.", keys.join(", ")) }
}

fn describe_term(term: &Term) -> String {
    format!(
        "{}{}",
        term.meaning,
        prefixed(" ", if term.required { "Required." } else { &term.default })
    )
}

/// Lists the terms that `is_described` selects, each with its example, and the names of the others.
fn render_summaries<'t>(
    terms: impl Iterator<Item = &'t Term>,
    is_described: impl Fn(&Term) -> bool,
) -> String {
    let (described, others): (Vec<&Term>, Vec<&Term>) = terms.partition(|term| is_described(term));
    let summary = |term: &&Term| {
        let used = if term.path == STAGES_PATH { Vec::new() } else { key_examples::for_term(term) };
        let whose =
            distinct(used.iter().filter_map(|used| used.after).flat_map(|after| after.split(", ")))
                .join(", ");
        let words: Vec<&str> = term
            .options
            .iter()
            .filter(|_| !term.is_random())
            .map(|option| option.name.as_str())
            .collect();
        let lists = [
            ("Options", if words.len() > 1 { words.join(", ") } else { String::new() }),
            ("Modelled on", whose),
        ];
        let lists: String = lists
            .iter()
            .filter(|(_, all)| !all.is_empty())
            .map(|(what, all)| format!(" {what}: {all}."))
            .collect();

        let name = format!("  {}{}", term.name, if term.required { " *" } else { "" });
        // A mere form is left to the term's own page, where its legend is in sight.
        let line = example_line(term, &used)
            .filter(|line| PLACEHOLDERS.iter().all(|(name, ..)| !line.contains(name)));
        let line = line.map_or_else(String::new, |line| format!("{:18}{line}\n", ""));
        indent(&name, 16, &format!("{}{lists}", term.meaning)) + &line
    };

    let others: Vec<&str> = others.iter().map(|term| term.name.as_str()).collect();
    described
        .iter()
        .map(summary)
        .chain((!others.is_empty()).then(|| indent("  Other keys:", 16, &others.join(", "))))
        .collect()
}

/// Returns an example of a term from a shipped scenario, or else its syntax; `None` for a table
/// that has a header of its own.
fn example_line(term: &Term, used: &[KeyExample]) -> Option<String> {
    let shipped = used
        .iter()
        .find(|used| used.line.len() <= MAX_EXAMPLE_LEN)
        .map(|used| format!("{}  # {}", used.line, used.scenario));
    (!table_header(term).starts_with('[')).then(|| shipped.unwrap_or_else(|| syntax_line(term)))
}

fn syntax_line(term: &Term) -> String {
    let within =
        term.path.rsplit_once('.').and_then(|(path, _)| Term::at(path.trim_end_matches(".*")));
    match within.filter(|key| key.options.contains(term)) {
        Some(key) => {
            format!(
                "{} = {}",
                key.name,
                key.forms
                    .iter()
                    .find(|form| form.contains(&term.forms[0]))
                    .unwrap_or(&term.forms[0])
            )
        }
        None if table_header(term).starts_with('[') => table_header(term),
        None if !term.options.is_empty() && !term.is_random() => {
            format!("{} = {}", term.name, term.forms[0])
        }
        None => format!("{} = {}", term.name, term.forms.join(" or ")),
    }
}

/// Returns the TOML header of a term's table, such as `[people.NAME]`, or else the term's path.
fn table_header(term: &Term) -> String {
    let path = term
        .path
        .replace("route.*", "route.STAGE")
        .replace("plan.*", "plan.0")
        .replace('*', "NAME");
    match term.settings.first() {
        Some(_) if term.path == STAGES_PATH => format!("[[{path}]]"),
        Some(key) if term.path == term.name => {
            format!("[{path}{}]", if key.path.contains('*') { ".NAME" } else { "" })
        }
        _ => path,
    }
}

/// Wraps `prose` from `column` on, beside `head` or, if that is too long, below it.
fn indent(head: &str, column: usize, prose: &str) -> String {
    let margin = " ".repeat(column);
    if head.len() < column {
        wrapped_after(&format!("{head:column$}"), prose, &margin)
    } else {
        format!("{head}\n{}", wrapped(prose, &margin))
    }
}

fn append_legend(text: String) -> String {
    let used = PLACEHOLDERS.iter().filter(|(name, ..)| text.contains(name));
    let legend: String = used
        .map(|(name, value, more)| indent(&format!("  {name}"), 10, &format!("{value}, {more}")))
        .collect();
    text.replace(" \n", "\n") + &prefixed("\nPlaceholders\n", &legend)
}
