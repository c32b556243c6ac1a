//! The pair of files that a result folder keeps so that its sweep can be reproduced anywhere.

use super::design::Design;
use super::file::{Experiment, seed_as_toml};
use super::replicates::Replicates;
use super::section::Section;
use crate::command_line::honest_edits;
use folkmoot_engine::scenario::{Problems, Scenario, portable};
use toml_edit::{DocumentMut, Item, Value, value};

/// The file name of the experiment in a result folder.
pub const EXPERIMENT: &str = "experiment.toml";
/// The file name of the scenario in a result folder.
pub const SCENARIO: &str = "scenario.toml";

/// Returns self-contained texts of the experiment and the scenario, which include what they take
/// from other files and from the command line.
///
/// `sources` are the texts of `scenarios`. If the experiment lists several scenarios, all are
/// embedded in it, and the first is also returned as the scenario.
pub(crate) fn portable_copies(
    text: &str,
    sources: &[String],
    scenarios: &[Scenario],
    experiment: &Experiment,
) -> Result<[String; 2], Problems> {
    // The first reader leaves a number as text until it is used, so it accepts more than this one.
    let mut document = text.parse::<DocumentMut>().map_err(|error| {
        let message = format!("expected valid TOML: {}", error.message());
        experiment.document.problem(error.span(), message).hint("write a smaller number")
    })?;

    let mut copies: Vec<String> =
        sources.iter().zip(scenarios).map(|(text, read)| portable(text, &read.resolved)).collect();
    let base = &scenarios[0];
    if experiment.levers.lists_scenarios {
        let written_out = |(scenario, text): (&Scenario, &String)| {
            Value::from_iter([("name", scenario.name.as_str()), ("text", text.as_str())])
                .decorated("\n", "")
        };
        let mut list = toml_edit::Array::new();
        scenarios.iter().zip(&copies).map(written_out).for_each(|entry| list.push_formatted(entry));
        list.set_trailing("\n");
        replace_keeping_comments(&mut document, "scenario", list.into());
    } else {
        replace_keeping_comments(&mut document, "scenario", SCENARIO.into());
    }

    // If the seed is varied, the scenario's own seed determines how the design is drawn.
    let varied = experiment.axes().any(|axis| axis.path == "seed");
    if let Some(seed) = seed_as_toml(base.seed).parse::<Value>().ok().filter(|_| !varied) {
        replace_keeping_comments(&mut document, "seed", seed);
    }
    if let Replicates::Fixed(n) = experiment.top.replicates {
        replace_keeping_comments(
            &mut document,
            "replicates",
            i64::try_from(n).unwrap_or(i64::MAX).into(),
        );
    }

    if experiment.is_honest {
        for (part, none) in honest_edits() {
            document["set"][&part] = value(none);
        }
    }

    for (name, section) in [("levers", &experiment.levers), ("worlds", &experiment.worlds)] {
        if matches!(section.design, Design::Table(_)) {
            document.insert(name, zipped_axes_table(section));
        }
    }

    Ok([document.to_string(), copies.swap_remove(0)])
}

/// Sets the value of `key`, and keeps the comments around the old value.
fn replace_keeping_comments(document: &mut DocumentMut, key: &str, mut new: Value) {
    if let Some(old) = document.get(key).and_then(Item::as_value) {
        *new.decor_mut() = old.decor().clone();
    }
    document[key] = Item::Value(new);
}

/// Converts the rows of a CSV design to a TOML table of zipped axes.
fn zipped_axes_table(section: &Section) -> Item {
    let mut table = toml_edit::Table::new();
    table.insert("design", value("zip"));
    for (idx, axis) in section.designed_axes().iter().enumerate() {
        let cells =
            section.rows.iter().flatten().filter_map(|row| row[idx].text.parse::<Value>().ok());
        table.insert(&axis.path, value(cells.collect::<toml_edit::Array>()));
    }
    Item::Table(table)
}
