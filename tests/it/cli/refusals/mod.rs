//! Wrong requests and their messages, as transcripts. `UPDATE_EXPECT=1` rewrites the messages.
//!
//! A step is one line, and the indented lines below it are its text:
//!
//! ```text
//! # A claim               starts a case in a fresh `Place`
//! write FILE              writes the text
//! append FILE             appends the text
//! mkdir FOLDER            makes an empty folder
//! copy SOURCE FILE        copies a file of the repository
//! replace FILE OLD NEW    replaces the first OLD; `\n` is a line break
//! given folkmoot ARGS     must succeed
//! $ folkmoot ARGS         must exit with 2, print the text to stderr and nothing to stdout,
//!                         and leave the folder unchanged
//! ```
//!
//! Steps above the first claim prepare every case. Single quotes keep words together.

use crate::support::{Place, code, stderr, stdout};
use expect_test::expect_file;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/cli/refusals");
const INDENT: &str = "    ";

macro_rules! transcripts {
    ($($name:ident),*) => {
        $(#[test]
        fn $name() {
            check(stringify!($name));
        })*

        #[test]
        fn every_transcript_has_a_test() {
            let tested = ["mod.rs", $(concat!(stringify!($name), ".txt")),*];
            for entry in fs::read_dir(FOLDER).unwrap() {
                let name = entry.unwrap().file_name();
                assert!(tested.iter().any(|known| name == *known), "{name:?} has no test");
            }
        }
    };
}

transcripts! {
    check_adversary, check_clauses, check_scenario, check_requests, check_size, compare, discover, member_tables,
    merge, new, plot, power, replay, run, sensitivity, summarize, sweep, sweep_answers,
    sweep_resume, sweep_series, sweep_vary, trace, validate
}

struct Step<'a> {
    /// The file and the line number, for failures.
    at: String,
    line: &'a str,
    /// The lines below it, without their indentation.
    text: String,
}

/// Runs a transcript, and compares it with the one that the program's messages give.
fn check(name: &str) {
    let path = Path::new(FOLDER).join(format!("{name}.txt"));
    let transcript = fs::read_to_string(&path).expect("the transcript can be read");
    let steps = parse(name, &transcript);
    let first_claim = steps.iter().position(|step| step.line.starts_with("# "));
    let (shared, cases) = steps.split_at(first_claim.expect("a transcript has a claim"));
    let mut found: String = shared.iter().map(|step| render(step.line, &step.text)).collect();
    for case in cases.chunk_by(|_, next| !next.line.starts_with("# ")) {
        let claim = &case[0];
        let steps = &case[1..];
        let ends_in_refusal = steps.last().is_some_and(|step| step.line.starts_with("$ "));
        assert!(ends_in_refusal, "{}: a case ends in a refusal", claim.at);
        let place = Place::new();
        shared.iter().for_each(|step| prepare(&place, step));
        found += if found.is_empty() { "" } else { "\n" };
        found += &render(claim.line, "");
        for step in steps {
            if let Some(command) = step.line.strip_prefix("$ folkmoot ") {
                found += &render(step.line, &refusal(&place, command, &step.at));
            } else {
                prepare(&place, step);
                found += &render(step.line, &step.text);
            }
        }
    }
    expect_file![path].assert_eq(&found);
}

fn parse<'a>(name: &str, transcript: &'a str) -> Vec<Step<'a>> {
    let mut steps: Vec<Step> = Vec::new();
    for (number, line) in (1..).zip(transcript.lines()) {
        if let Some(text) = line.strip_prefix(INDENT).or(line.is_empty().then_some("")) {
            steps.last_mut().expect("a transcript begins with a step").text += &format!("{text}\n");
        } else {
            steps.push(Step { at: format!("{name}.txt:{number}"), line, text: String::new() });
        }
    }
    // The empty line above a claim belongs to no text.
    for step in &mut steps {
        while step.text == "\n" || step.text.ends_with("\n\n") {
            step.text.pop();
        }
    }
    steps
}

fn render(line: &str, text: &str) -> String {
    let indented = |line: &str| if line == "\n" { line.into() } else { format!("{INDENT}{line}") };
    format!("{line}\n{}", text.split_inclusive('\n').map(indented).collect::<String>())
}

/// Splits a line at spaces, except between single quotes.
fn words<'a>(line: &'a str, at: &str) -> Vec<&'a str> {
    assert!(line.matches('\'').count().is_multiple_of(2), "{at}: a quote is not closed");
    let split = |(idx, part): (usize, &'a str)| {
        if idx.is_multiple_of(2) { part.split_whitespace().collect() } else { vec![part] }
    };
    line.split('\'').enumerate().flat_map(split).collect()
}

fn prepare(place: &Place, Step { at, line, text }: &Step) {
    match words(line, at)[..] {
        ["write", file] => {
            fs::create_dir_all(place.path(file).with_file_name("")).expect(at);
            place.write(file, text);
        }
        ["append", file] => place.write(file, place.read(file) + text),
        _ if !text.is_empty() => panic!("{at}: `{line}` takes no text"),
        ["mkdir", folder] => fs::create_dir(place.path(folder)).expect(at),
        ["copy", source, file] => place.write(file, fs::read(source).expect(at)),
        ["replace", file, old, new] => {
            let content = place.read(file);
            let old = old.replace("\\n", "\n");
            assert!(content.contains(&old), "{at}: {file} has no `{old}`");
            place.write(file, content.replacen(&old, &new.replace("\\n", "\n"), 1));
        }
        ["given", "folkmoot", ref args @ ..] => {
            let done = place.folkmoot(args);
            assert_eq!(code(&done), 0, "{at}: {}", stderr(&done));
        }
        _ => panic!("{at}: `{line}` is not a step that prepares a case"),
    }
}

/// Runs a command that must be refused, and returns its message.
fn refusal(place: &Place, command: &str, at: &str) -> String {
    let before = contents(&place.path(""));
    let done = place.folkmoot(&words(command, at));
    assert_eq!((code(&done), stdout(&done).as_str()), (2, ""), "{at}: {}", stderr(&done));
    assert!(contents(&place.path("")) == before, "{at}: the folder has changed");
    stderr(&done)
}

/// Returns every path below a folder, with the bytes of those that are files.
fn contents(folder: &Path) -> BTreeMap<PathBuf, Option<Vec<u8>>> {
    let mut found = BTreeMap::new();
    for entry in fs::read_dir(folder).expect("the folder can be read") {
        let path = entry.expect("the entry can be read").path();
        if path.is_dir() {
            found.extend(contents(&path));
        }
        found.insert(path.clone(), fs::read(path).ok());
    }
    found
}
