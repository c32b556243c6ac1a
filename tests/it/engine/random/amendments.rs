//! Amendments of a random scenario that move votes, and leave the steps of its routes as they are.

use super::Choices;
use crate::support::try_edited;
use folkmoot_engine::scenario::Scenario;

/// Returns the valid amendments of the scenario with this number and text, each with its edit: for
/// each group other tokens and another pledge, and for each body that meets another quorum.
pub fn of_votes(number: u64, text: &str) -> Vec<(String, Scenario)> {
    let mut choices = Choices::of("random amendments", number);
    let rules: toml::Table = text.parse().expect("it is TOML");
    let parts =
        |section: &str| rules.get(section).and_then(|it| it.as_table()).into_iter().flatten();

    let mut edits = Vec::new();
    for (group, _) in parts("people") {
        edits.push((format!("people.{group}.tokens"), choices.pick(&["1", "30", "1_000"])));
        edits.push((format!("people.{group}.pledge"), choices.pick(&["100", "2_000_000"])));
    }
    for section in ["bodies", "cells"] {
        for (body, _) in parts(section).filter(|(_, it)| it.get("meets").is_some()) {
            edits.push((format!("{section}.{body}.meets.quorum"), choices.pick(&["75%", "100%"])));
        }
    }

    let mut amendments = Vec::new();
    for (path, value) in edits {
        if let Ok(amended) = try_edited(text, &[(&path, value)]) {
            amendments.push((format!("{path} = {value}"), amended));
        }
    }
    amendments
}
