//! The page that funders get: what it says is true of what came out, and a browser shows nothing but that.

use std::fs;
use std::path::Path;
use std::process::Command;

const PARTNERSHIP: &str = "scenarios/partnership.toml";
const FREE: &str = "scenarios/all_honest.toml";

/// What the terminal says, and the page. No browser is looked for.
fn written(folder: &Path, args: &[&str]) -> (String, String) {
    let out = folder.to_str().expect("a path in letters");
    let mut command = Command::new(env!("CARGO_BIN_EXE_folkmoot"));
    let done = command
        .arg("brief")
        .args(args)
        .args(["--out", out])
        .env("FOLKMOOT_BROWSER", "none")
        .output()
        .expect("the program starts");
    assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
    let page = fs::read_to_string(folder.join("brief.html")).expect("it writes a page");
    (String::from_utf8(done.stdout).expect("it prints text"), page)
}

/// Two rule sets that differ in their names.
const SAME: [&str; 2] = ["--with", "Twin:title=\"Twin\""];

#[test]
fn rules_that_are_the_same_make_no_difference() {
    let folder = tempfile::tempdir().expect("there is room");
    let (said, page) = written(folder.path(), &[&[PARTNERSHIP, "--quick", "--trials", "20"][..], &SAME].concat());
    assert!(said.starts_with("These rules make no difference here\n"), "{said}");
    assert!(!page.contains("One attempt"), "no request ends differently");
}

#[test]
fn where_nobody_steals_no_row_is_about_theft() {
    let folder = tempfile::tempdir().expect("there is room");
    let (_, page) = written(folder.path(), &[&[FREE, "--quick", "--trials", "20"][..], &SAME].concat());
    assert!(page.contains("Assumed: everybody is honest.") && page.contains("Wait for a decision"));
    assert!(!page.contains("Money stolen") && !page.contains("Dishonest requests"));
}

#[test]
fn a_few_trials_are_too_few_to_tell() {
    let folder = tempfile::tempdir().expect("there is room");
    let seldom = "Seldom:bodies.core.meets.every=\"14 days\"";
    let (said, _) = written(folder.path(), &[PARTNERSHIP, "--quick", "--trials", "2", "--with", seldom]);
    assert!(said.contains("too close to call"), "{said}");
}

/// Members who hardly ever fill a quorum.
const MEMBERS: &str = r#"
schema = 1
title = "A third must vote"
question = "Does a quorum stop good work?"
horizon = "1 year"
seed = 7
[people.members]
archetype = "community_member"
count = 30
seats = ["members"]
pledge = 1_800
[bodies.members]
kind = "community"
[cells.workshop]
members = 4
work = { arrivals = "4 per month", size = 400 }
[[decisions.operational.route]]
vote = { body = "members", period = "7 days", quorum = { participation = "30%" } }
"#;

#[test]
fn good_work_that_is_stopped_decides_where_no_money_is_lost() {
    let folder = tempfile::tempdir().expect("there is room");
    let file = folder.path().join("members.toml");
    fs::write(&file, MEMBERS).expect("the file can be written");
    let few = "Few must vote:decisions.operational.route.vote.vote.quorum.participation=\"5%\"";
    let file = file.to_str().expect("a path in letters");
    let (said, _) = written(&folder.path().join("page"), &[file, "--with", few, "--quick", "--trials", "40"]);
    assert!(said.starts_with("\u{2018}Few must vote\u{2019} is better: it stops "), "{said}");
    assert!(said.contains(" of 100 good requests, not "), "{said}");
}

#[test]
fn rules_that_differ_are_never_told_as_the_same() {
    let folder = tempfile::tempdir().expect("there is room");
    let file = folder.path().join("members.toml");
    fs::write(&file, MEMBERS).expect("the file can be written");
    let file = file.to_str().expect("a path in letters");
    let cases = [
        ("on_lapse={ revise = { at_most = 1, takes = \"1 day\" } }", "if too few vote, it goes back to be changed"),
        ("vote.rounding=\"floor\"", "The same, but rounding: floor."),
    ];
    for (edit, told) in cases {
        let with = format!("Other:decisions.operational.route.vote.{edit}");
        let (_, page) = written(&folder.path().join("page"), &[file, "--with", &with, "--quick", "--trials", "2"]);
        assert!(page.contains(told) && !page.contains("The same rules"), "{edit}: {told}");
    }
}

#[test]
fn the_page_asks_nobody_and_runs_nothing() {
    let folder = tempfile::tempdir().expect("there is room");
    let with = "<script>alert(1)</script>:bodies.core.meets.every=\"14 days\"";
    let (_, page) = written(folder.path(), &[PARTNERSHIP, "--quick", "--trials", "20", "--with", with]);
    assert!(page.contains("&#60;script&#62;alert(1)&#60;/script&#62;"), "the name stands there as it was typed");
    assert!(!page.contains("<script") && !page.contains("http") && page.len() < 1_000_000);
    let again = tempfile::tempdir().expect("there is room");
    let (_, one) = written(again.path(), &[PARTNERSHIP, "--quick", "--trials", "20", "--with", with, "--threads", "1"]);
    assert!(page == one, "threads change nothing");
}
