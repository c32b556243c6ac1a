//! The generated pages use the words of the screens: request, step, team and voting power.

use super::read;

const GENERATED_PAGES: [&str; 9] = [
    "docs/model.md",
    "docs/reference/attacks.md",
    "docs/reference/commands.md",
    "docs/reference/experiment-keys.md",
    "docs/reference/gallery.md",
    "docs/reference/metrics.md",
    "docs/reference/result-files.md",
    "docs/reference/rules.md",
    "docs/reference/scenario-keys.md",
];

/// The words that only names in files and code use. `docs/concepts.md` maps them.
const WORDS_OF_THE_CODE: [&str; 7] =
    ["proposal", "proposals", "stage", "stages", "cell", "cells", "formal power"];

/// The phrases in which such a word is right, in lower case.
const ALLOWED_PHRASES: [&str; 5] = [
    // The cell of a table.
    "empty cell",
    // A scenario's title is part of its id, so a new wording would change the ids of its runs.
    "### top-down cells",
    // Published figures keep the word of their source.
    "proposals in the fifth one-year term",
    "includes social proposals",
    "cast, on most proposals",
];

/// Precedes the question of a real organisation's scenario, which is part of its id too.
const START_OF_QUESTION: &str = "`: *Under rules like ";

/// The sections on voting records, whose screens say "proposal" as their sources do.
const SECTIONS_ON_RECORDS: [&str; 2] = ["## Written by `import`", "## Written by `recount`"];

/// Returns whether a line uses one of the code's words outside backticks and allowed phrases.
fn has_word_of_the_code(line: &str) -> bool {
    let outside_backticks: Vec<&str> = line.split('`').step_by(2).collect();
    let mut prose = outside_backticks.join(" ").to_lowercase();
    for phrase in ALLOWED_PHRASES {
        prose = prose.replace(phrase, " ");
    }

    let spaced = prose.replace(|letter: char| !letter.is_alphanumeric() && letter != '_', " ");
    let padded = format!(" {spaced} ");
    WORDS_OF_THE_CODE.iter().any(|word| padded.contains(&format!(" {word} ")))
}

#[test]
fn only_a_whole_word_in_prose_counts_as_a_word_of_the_code() {
    for (line, expected) in [
        ("Proposals wait.", true),
        ("The `when` of a stage", true),
        ("| the cell's budget |", true),
        ("Their formal power.", true),
        ("An empty cell, and a cell that splits.", true),
        ("An empty cell has no value.", false),
        ("| `cell` | See [`cells.*.work`](#cellswork). |", false),
        ("A staged dispute, and its proposer.", false),
    ] {
        assert_eq!(has_word_of_the_code(line), expected, "{line}");
    }
}

#[test]
fn the_generated_pages_use_the_words_of_the_screens() {
    let mut faults = Vec::new();
    for page in GENERATED_PAGES {
        let text = read(page);
        let mut is_about_records = false;
        for (at, line) in text.lines().enumerate() {
            if line.starts_with("## ") {
                is_about_records = SECTIONS_ON_RECORDS.contains(&line);
            }

            let is_exempt = is_about_records || line.contains(START_OF_QUESTION);
            if !is_exempt && has_word_of_the_code(line) {
                faults.push(format!("{page}:{}", at + 1));
            }
        }
    }
    assert!(faults.is_empty(), "write request, step, team or voting power: {faults:#?}");
}
