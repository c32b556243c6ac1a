//! Voting records. All are invented, but for those of `public`.

mod fit;
mod formats;
mod import;
mod public;
mod recount;

use crate::support::Place;
use serde_json::Value;

/// Returns a folder with these files in it.
fn with_files(files: &[(&str, &str)]) -> Place {
    let place = Place::new();
    files.iter().for_each(|(name, text)| place.write(name, text));
    place
}

/// Runs a command that must succeed, and returns its JSON.
fn json(place: &Place, command: &str) -> Value {
    let plots = if command.starts_with("recount") { " --plots none" } else { "" };
    let output = place.folkmoot(&format!("{command} --json{plots}").split(' ').collect::<Vec<_>>());
    assert!(output.status.success(), "{command}: {}", String::from_utf8_lossy(&output.stdout));
    serde_json::from_slice(&output.stdout).expect("it prints JSON")
}

/// Runs a command that must be refused, and returns its message.
fn refusal(place: &Place, command: &str) -> String {
    let output = place.folkmoot(&command.split(' ').collect::<Vec<_>>());
    let message = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(output.status.code() == Some(2) && message.contains("hint: "), "{command}: {message}");
    message
}

/// Returns the rows of a table without its header.
fn rows(place: &Place, name: &str) -> Vec<String> {
    place.read(name).lines().skip(1).map(str::to_owned).collect()
}

/// Returns the ids of the decisions that pass under only one rule: 0 for that in force, 1 for the
/// other.
fn passing_only_under(recount: &Value, rule: usize) -> Vec<&str> {
    let passes = |decision: &Value, rule: usize| decision["counts"][rule]["passes"] == true;
    let decisions = recount["decisions"].as_array().expect("a list").iter();
    decisions
        .filter(|it| passes(it, rule) && !passes(it, 1 - rule))
        .filter_map(|it| it["proposal"].as_str())
        .collect()
}
