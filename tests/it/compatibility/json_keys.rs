//! Commands still print every key that they printed with `--json` in versions 0.2.0 to 0.7.0.

use super::keys::Keys;
use super::stored::{V0_2, V0_3, V0_4, V0_5, V0_6, V0_7, release};
use std::collections::BTreeMap;

/// The commands that make many runs. Each has a test of its own, so that they run side by side.
const LONGER: [&str; 3] = ["brief", "compare", "stress"];

/// Splits a command line at the spaces that are not between single quotes.
pub fn words(line: &str) -> Vec<&str> {
    let mut words = Vec::new();
    for (at, piece) in line.split('\'').enumerate() {
        if at % 2 == 1 {
            words.push(piece);
        } else {
            words.extend(piece.split_whitespace());
        }
    }
    words
}

/// Runs the stored command lines of some subcommands, of which there must be so many.
#[track_caller]
fn assert_keys_are_kept(commit: &str, is_chosen: &dyn Fn(&str) -> bool, n_lines: usize) {
    let place = release(commit);
    let mut stored: BTreeMap<String, String> =
        serde_json::from_str(&place.read("json_keys.json")).expect("it has paths by command line");
    stored.retain(|line, _| is_chosen(words(line)[0]));
    assert_eq!(stored.len(), n_lines);

    // `summarize` reads the folder that another line writes.
    let mut stored = Vec::from_iter(stored);
    stored.sort_by_key(|(line, _)| line.starts_with("summarize"));
    for (line, paths) in stored {
        Keys::of(&place.json(&words(&line))).assert_keeps(commit, &paths, &line);
    }
}

#[test]
#[ignore = "gate"]
fn short_commands_keep_their_keys() {
    assert_keys_are_kept(V0_2, &|subcommand| !LONGER.contains(&subcommand), 9);
    assert_keys_are_kept(V0_3, &|subcommand| !LONGER.contains(&subcommand), 5);
}

#[test]
#[ignore = "gate"]
fn briefs_keep_their_keys() {
    assert_keys_are_kept(V0_2, &|subcommand| subcommand == "brief", 2);
    assert_keys_are_kept(V0_3, &|subcommand| subcommand == "brief", 1);
}

#[test]
#[ignore = "gate"]
fn comparisons_keep_their_keys() {
    assert_keys_are_kept(V0_2, &|subcommand| subcommand == "compare", 1);
    assert_keys_are_kept(V0_3, &|subcommand| subcommand == "compare", 1);
}

#[test]
#[ignore = "gate"]
fn attack_searches_keep_their_keys() {
    assert_keys_are_kept(V0_2, &|subcommand| subcommand == "stress", 1);
    assert_keys_are_kept(V0_3, &|subcommand| subcommand == "stress", 2);
}

#[test]
fn short_commands_keep_the_keys_of_0_4() {
    assert_keys_are_kept(V0_4, &|subcommand| !LONGER.contains(&subcommand), 9);
}

#[test]
#[ignore = "gate"]
fn longer_commands_keep_the_keys_of_0_4() {
    assert_keys_are_kept(V0_4, &|subcommand| LONGER.contains(&subcommand), 3);
}

#[test]
#[ignore = "gate"]
fn commands_keep_the_keys_of_0_5() {
    assert_keys_are_kept(V0_5, &|_| true, 11);
}

#[test]
#[ignore = "gate"]
fn commands_keep_the_keys_of_0_6_with_their_types() {
    assert_keys_are_kept(V0_6, &|_| true, 8);
}

#[test]
#[ignore = "gate"]
fn commands_keep_the_keys_of_0_7_with_their_types() {
    assert_keys_are_kept(V0_7, &|_| true, 4);
}
