//! Generates the reference of experiment keys from `folkmoot rules experiment`, and compares that
//! with what the reader accepts.
#![cfg(all(feature = "plots", feature = "parquet"))]

use super::reference::{page, table};
use crate::support::{Place, stdout};
use serde_json::Value;
use std::collections::BTreeSet;

struct Key {
    /// The table that it belongs to: empty at the top level.
    parent: String,
    name: String,
    example: String,
    meaning: String,
    is_required: bool,
}

fn keys(place: &Place, query: &str) -> Vec<Key> {
    let entries: Vec<Value> =
        serde_json::from_str(&stdout(&place.folkmoot(&["rules", query, "--json"])))
            .expect("a JSON list");
    let key = |entry: &Value| {
        let term = &entry["term"];
        let text = |value: &Value| value.as_str().expect("a text").to_owned();
        let path = term["path"].as_str()?.strip_prefix("experiment.")?;
        Some(Key {
            parent: path.rsplit_once('.').map_or("", |(parent, _)| parent).to_owned(),
            name: text(&term["name"]),
            example: text(&term["forms"][0]),
            meaning: text(&term["meaning"]),
            is_required: term["required"] == true,
        })
    };
    entries.iter().filter_map(key).collect()
}

/// Loads an experiment with these lines, and with the required keys that they lack. Returns the
/// hints and messages of its errors.
fn load(place: &Place, lines: &str) -> Result<(), String> {
    let required = ["schema = 1\n", "question = '?'\n", "scenario = 'partnership.toml'\n"];
    let head: String = required.into_iter().filter(|line| !lines.starts_with(&line[..8])).collect();
    std::fs::copy(place.path("small.toml"), place.path("partnership.toml"))
        .expect("it can be copied");
    place.write("experiment.toml", head + lines);
    let plan = folkmoot_runs::plan::Plan::load(&place.path("experiment.toml"), Default::default());
    plan.map(drop).map_err(|problems| {
        problems.0[0].hint.clone().unwrap_or_default() + "\n" + &problems.0[0].message
    })
}

#[test]
fn the_reference_lists_every_key_of_an_experiment() {
    let keys = keys(&Place::new(), "experiment");
    let sections = [
        ("", "Top level", "Key"),
        ("replicates", "`replicates` as a stopping rule", "Key"),
        ("replicates.until", "`replicates.until`", "Key"),
        ("axes", "Axes of `[levers]` and `[worlds]`", "Form"),
        ("design", "Designs of `[levers]` and `[worlds]`", "Design"),
    ];
    assert!(keys.iter().all(|key| sections.iter().any(|(parent, ..)| key.parent == *parent)));
    let section = |(parent, heading, first)| {
        let row = |key: &Key| {
            let required = if key.is_required { " (required)" } else { "" };
            let name = if parent == "axes" {
                key.name.clone()
            } else {
                format!("`{}`{required}", key.name)
            };
            [name, format!("`{}`", key.example), key.meaning.clone()]
        };
        format!(
            "\n## {heading}\n{}",
            table(
                [first, "Example", "Meaning"],
                keys.iter().filter(|key| key.parent == parent).map(row)
            )
        )
    };
    let introduction = "Every key of an experiment file; `folkmoot rules experiment` prints the same. [Sweeps](../guides/sweeps.md) \
                        shows how to use them, and [Size limits](environment.md#size-limits) bounds the number of axes and design points.";
    page("experiment-keys", "Experiment keys", introduction, &sections.map(section).concat());
}

#[test]
fn the_listed_keys_are_those_that_the_reader_accepts() {
    let place = Place::new();
    let keys = keys(&place, "experiment");
    let accepted = |line: &str| {
        let error = load(&place, line).expect_err("the key is unknown");
        let hint = error.lines().next().unwrap_or_default();
        hint.split('`').skip(1).step_by(2).map(str::to_owned).collect::<BTreeSet<_>>()
    };
    for (parent, unknown) in [
        ("", "zzz = 1"),
        ("replicates", "replicates.zzz = 1"),
        ("replicates.until", "replicates.until.zzz = 1"),
        ("design", "levers.design = 'zzzzzz'"),
    ] {
        let listed: BTreeSet<_> =
            keys.iter().filter(|key| key.parent == parent).map(|key| key.name.clone()).collect();
        assert_eq!(listed, accepted(unknown), "{unknown}");
    }
    let axes: String =
        keys.iter().filter(|key| key.parent == "axes").map(|key| key.meaning.as_str()).collect();
    for unknown in ["levers.horizon = { zzz = 1 }", "levers.horizon = { from = 1, zzz = 1 }"] {
        let words = accepted(unknown);
        assert!(
            words.len() > 2 && words.iter().all(|word| axes.contains(&format!("`{word}`"))),
            "{words:?}"
        );
    }
}

#[test]
#[ignore = "gate"]
fn every_example_loads() {
    let place = Place::new();
    let window =
        "'decisions.operational.route.review.optimistic.window' = ['24 hours', '72 hours']";
    place.write("points.csv", "people.core.count\n4\n");
    for Key { parent, name, example, .. } in keys(&place, "experiment") {
        let others = |lines: &[&str]| {
            lines
                .iter()
                .filter(|line| !line.starts_with(&name))
                .flat_map(|line| [line, "\n"])
                .collect()
        };
        let lines = match (parent.as_str(), name.as_str()) {
            ("", "levers") => example,
            ("", "linked") => {
                let veto = "optimistic = { body = 'stakeholders', window = '3 days', objections.seats = 1 }";
                let route = format!("'decisions.strategy.route' = [{{ name = 'review', {veto} }}]");
                format!("{example}\nset = {{ {route} }}\n[levers]\n{window}")
            }
            ("", _) => format!("{example}\n[levers]\n{window}"),
            ("replicates", _) => {
                let rest: String = others(&[
                    "min = 40",
                    "max = 50",
                    "until = { metric = 'captured', half_width = 1 }",
                ]);
                format!("[replicates]\n{rest}{example}")
            }
            ("replicates.until", _) => {
                let rest: String = others(&["metric = 'captured'", "half_width = 1"]);
                format!("[replicates]\nmin = 2\nmax = 3\n[replicates.until]\n{rest}{example}")
            }
            ("design", "table") => format!("[levers]\n{example}"),
            ("design", _) => format!(
                "[worlds]\n{}\n{window}",
                example.replace("256", "4").replace("64", "4").replace("20", "2")
            ),
            (_, "bound") => format!("[levers]\n'people.core.count' = [4]\n{example}"),
            _ => format!("[levers]\ndesign.random.samples = 2\n{example}"),
        };
        assert_eq!(load(&place, &lines), Ok(()), "{lines}");
    }
}

#[test]
fn rules_leads_to_the_keys_of_an_experiment_but_prefers_those_of_a_scenario() {
    let place = Place::new();
    for (query, expected) in
        [("levers", "levers"), ("lever", "levers"), ("sobol", "sobol"), ("experiment.seed", "seed")]
    {
        assert_eq!(
            keys(&place, query).into_iter().map(|key| key.name).collect::<Vec<_>>(),
            [expected]
        );
    }
    assert!(keys(&place, "seed").is_empty());
    assert!(
        stdout(&place.folkmoot(&["rules", "levers"]))
            .contains("\nexperiment.levers\n  The axes that")
    );
}
