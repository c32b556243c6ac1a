//! Prose beside a transcript works out no figure of its own.
//!
//! `UPDATE_EXPECT=1` rewrites a transcript and leaves the sentence beside it. So in a section with
//! a `console` block, each amount in the prose must also stand in a code block of that page, or of
//! the page of the same name in `transcripts`.

use super::{files, read};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

const NUMBER_WORDS: [&str; 12] = [
    "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven",
    "twelve",
];
const CURRENCIES: [char; 3] = ['€', '$', '£'];
const UNITS: [&str; 7] = ["%", "point", "hour", "day", "week", "month", "year"];

/// A number in digits, with its currency or its unit in the singular.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Amount {
    number: String,
    unit: &'static str,
}

/// Splits a text into words in lower case. A sign is a word, and so is a number with its thousands.
fn words(text: &str) -> Vec<String> {
    let spaced = text.to_lowercase().replace('%', " % ").replace(CURRENCIES, " € ");
    let is_separator = |letter: char| !letter.is_alphanumeric() && !"%€.".contains(letter);
    let is_digits = |word: &str| word.bytes().all(|byte| byte.is_ascii_digit());

    let mut words: Vec<String> = Vec::new();
    for word in spaced.split(is_separator).map(|word| word.trim_matches('.')) {
        match words.last_mut() {
            Some(last) if word.len() == 3 && is_digits(word) && is_digits(last) => *last += word,
            _ => words.push(word.to_owned()),
        }
    }
    words.retain(|word| !word.is_empty());
    words
}

/// Returns a number in digits, without zeros at the end of its decimals.
fn number(word: &str) -> Option<String> {
    if let Some(at) = NUMBER_WORDS.iter().position(|known| *known == word) {
        return Some((at + 1).to_string());
    }
    word.parse::<f64>().ok().filter(|number| number.is_finite()).map(|number| number.to_string())
}

fn amounts(text: &str) -> BTreeSet<Amount> {
    let mut found = BTreeSet::new();
    for [word, next] in words(text).array_windows() {
        if word == "€" {
            found.extend(number(next).map(|number| Amount { number, unit: "€" }));
        } else if let Some(unit) = UNITS.into_iter().find(|unit| *unit == next.trim_suffix('s')) {
            found.extend(number(word).map(|number| Amount { number, unit }));
        }
    }
    found
}

/// The text of a page under one heading.
#[derive(Default)]
struct Section {
    prose: String,
    code: String,
    has_transcript: bool,
}

fn sections(page: &str) -> Vec<Section> {
    let mut sections = vec![Section::default()];
    let mut is_code = false;
    for line in page.lines().filter(|line| !line.starts_with("<!--")) {
        if !is_code && line.starts_with('#') {
            sections.push(Section::default());
        }

        let section = sections.last_mut().unwrap();
        section.has_transcript |= line == "```console";
        is_code ^= line.starts_with("```");
        let text = if is_code { &mut section.code } else { &mut section.prose };
        *text += &format!("{line}\n");
    }
    sections
}

/// Returns the amounts beside the transcripts of a page that neither it nor `quoted` has in code.
fn unsupported_amounts(page: &str, quoted: &str) -> Vec<Amount> {
    let own = sections(page);
    let code: String = own.iter().chain(&sections(quoted)).map(|it| it.code.as_str()).collect();
    let mut shown = amounts(&code);
    // A scenario or a table writes its sums without the currency.
    let numbers = words(&code).into_iter().filter_map(|word| number(&word));
    shown.extend(numbers.map(|number| Amount { number, unit: "€" }));

    let beside = own.iter().filter(|section| section.has_transcript);
    beside.flat_map(|section| amounts(&section.prose)).filter(|it| !shown.contains(it)).collect()
}

#[test]
fn an_amount_is_found_in_digits_or_words_and_only_with_its_unit() {
    let transcript = "```console\n$ run --set cost=10_000\n14 days, 42.0 %, 3 runs\n```\n";
    for (prose, expected) in [
        ("It stops 42 % above €10 000, in 14 days.", None),
        ("It takes three days.", Some(("3", "day"))),
        ("It falls by 14 points.", Some(("14", "point"))),
        ("They take €1 000.", Some(("1000", "€"))),
        ("## Elsewhere\nIt takes three days.", None),
    ] {
        let expected = expected.map(|(number, unit)| Amount { number: number.to_owned(), unit });
        let found = unsupported_amounts(&format!("{transcript}{prose}"), "");
        assert_eq!(found, Vec::from_iter(expected), "{prose}");
    }
}

#[test]
fn every_amount_beside_a_transcript_is_in_a_code_block() {
    let mut faults = Vec::new();
    for page in files(Path::new("docs"), "md").into_iter().chain([PathBuf::from("README.md")]) {
        let quoted =
            Path::new("tests/it/project/manual/transcripts").join(page.file_name().unwrap());
        let quoted = if quoted.exists() { read(quoted) } else { String::new() };
        for Amount { number, unit } in unsupported_amounts(&read(&page), &quoted) {
            faults.push(format!("{}: {number} {unit}", page.display()));
        }
    }
    assert!(faults.is_empty(), "name the line and the direction instead: {faults:#?}");
}
