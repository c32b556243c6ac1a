//! Runs the examples of a page, in a folder of its own that has a copy of `scenarios`.
//!
//! A code block with `file=NAME` after its language is saved as that file. In a `console` block,
//! each line that starts with `$ ` is run by the shell, with the lines that a final backslash joins
//! to it, and is followed by what it prints. A block that ends in the line `…` shows only the start.
//! So that commands stand as users type them, `<!-- cut N: FILTER -->` above a block pipes the output of its
//! `N`th command through a shell filter, and `…` marks the lines that this leaves out.
#![cfg(all(unix, feature = "plots", feature = "parquet"))]

use super::{files, read};
use crate::support::{copy, shell};
use expect_test::expect_file;
use std::fs;
use std::path::Path;

const GUIDES: &str = "docs/guides";
const STUDY: &str = "docs/partnership-or-funder-control.md";

#[test]
#[ignore = "gate"]
fn the_readme_shows_what_the_program_prints() {
    assert!(check(Path::new("README.md")) > 0, "it has an example");
}

#[test]
#[ignore = "slow"]
fn the_tutorial_and_the_other_chapters_show_what_the_program_prints() {
    let mut pages = files(Path::new("docs"), "md");
    pages.retain(|page| !page.starts_with(GUIDES) && page != Path::new(STUDY));
    assert!(pages.iter().map(|page| check(page)).sum::<usize>() > 0);
}

#[test]
#[ignore = "slow"]
fn the_guides_show_what_the_program_prints() {
    assert!(files(Path::new(GUIDES), "md").iter().map(|page| check(page)).sum::<usize>() > 0);
}

#[test]
#[ignore = "slow"]
fn the_study_of_the_partnership_shows_what_the_program_prints() {
    assert!(check(Path::new(STUDY)) > 0);
}

/// The manual quotes figures of these transcripts without showing them. If one changes, mend the
/// page that it names.
#[test]
#[ignore = "slow"]
fn the_quoted_transcripts_show_what_the_program_prints() {
    let pages = files(Path::new("tests/it/project/manual/transcripts"), "md");
    assert!(pages.iter().map(|page| check(page)).sum::<usize>() > 0);
}

/// Compares a page with its examples' output, and returns the number of commands.
fn check(page: &Path) -> usize {
    let folder = tempfile::tempdir().expect("a folder can be made");
    copy(Path::new("scenarios"), &folder.path().join("scenarios"));
    let text = read(page);
    let mut expected = String::new();
    let mut n_commands = 0;
    let mut lines = text.lines();
    let mut cuts = Vec::new();
    while let Some(line) = lines.next() {
        expected += &format!("{line}\n");
        let cut =
            line.strip_prefix("<!-- cut ").and_then(|it| it.strip_suffix(" -->")?.split_once(": "));
        cuts.extend(cut);
        let Some(info) = line.strip_prefix("```") else { continue };
        let mut block: String = lines
            .by_ref()
            .take_while(|line| *line != "```")
            .flat_map(|line| [line, "\n"])
            .collect();
        if let Some((_, name)) = info.split_once(" file=") {
            fs::write(folder.path().join(name), &block).expect("the file can be written");
        } else if info == "console" {
            let commands = commands(&block);
            n_commands += commands.len();
            let n_shown =
                (cuts.is_empty() && block.ends_with("\n…\n")).then(|| block.lines().count() - 1);
            let with_output = |(command, number): (&String, usize)| {
                let output = run(command, folder.path());
                let filter = cuts.iter().find(|(own, _)| own.parse() == Ok(number));
                format!(
                    "$ {command}\n{}",
                    filter.map_or(output.clone(), |(_, filter)| cut_by(
                        filter,
                        &output,
                        folder.path()
                    ))
                )
            };
            block = commands.iter().zip(1..).map(with_output).collect();
            cuts.clear();
            if let Some(n) = n_shown {
                block = block.split_inclusive('\n').take(n).chain(["…\n"]).collect();
            }
        }
        expected += &format!("{block}```\n");
    }
    expect_file![format!("../../../../{}", page.display())].assert_eq(&expected);
    n_commands
}

/// Returns the lines of an output that a filter keeps, with `…` for any text between them.
fn cut_by(filter: &str, output: &str, folder: &Path) -> String {
    fs::write(folder.join(".output"), output).expect("the file can be written");
    let kept = run(&format!("cat .output | {filter}"), folder);
    let mut shown = String::new();
    let mut rest = output.lines();
    for line in kept.trim_end().lines().map(Some).chain([None]) {
        if rest.by_ref().take_while(|it| Some(*it) != line).filter(|it| !it.is_empty()).count() > 0
        {
            shown += "…\n";
        }
        shown.extend(line.map(|line| format!("{line}\n")));
    }
    shown
}

fn commands(block: &str) -> Vec<String> {
    let mut commands: Vec<String> = Vec::new();
    for line in block.lines() {
        match commands.last_mut() {
            Some(last) if last.ends_with('\\') => *last = format!("{last}\n{line}"),
            _ => commands.extend(line.strip_prefix("$ ").map(str::to_owned)),
        }
    }
    commands
}

fn run(command: &str, folder: &Path) -> String {
    // A pipe would hide the program's exit code, so a failure leaves a file.
    let script =
        format!("folkmoot() {{ command folkmoot \"$@\" || echo $? >.failed; }}\n{command}");
    let output = shell(&script, folder);
    assert!(
        output.status.success() && !folder.join(".failed").exists(),
        "{command}: {}",
        String::from_utf8_lossy(&output.stderr)
    );
    String::from_utf8(output.stdout)
        .expect("it prints text")
        .lines()
        .flat_map(|line| [line.trim_end(), "\n"])
        .collect()
}
