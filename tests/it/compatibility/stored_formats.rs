//! Every format that commit 4d92d106 stores still opens, as do the voting records of version 0.2.0.
//! `crate::compatibility::stored` has the result folders of every release.

use crate::compatibility::stored::{is_current, release};
use crate::support::{Place, assert_same};
use folkmoot::engine::Simulation;
use folkmoot::plan::{Overrides, Plan};
use folkmoot::runs::Identity;
use folkmoot::scenario::Scenario;

pub const RELEASE: &str = "4d92d106";

/// The samples that are TOML but no scenario, by the end of their paths.
const OTHER_TOML: [&str; 8] = [
    "w.toml",
    "sampled.toml",
    "rule_sets.toml",
    "experiment.toml",
    "limits.toml",
    "minutes.toml",
    "rule.toml",
    "stricter.toml",
];

#[test]
fn every_stored_scenario_and_attack_plan_runs() {
    let place = release(RELEASE);
    let is_scenario = |name: &String| {
        name.ends_with(".toml") && !OTHER_TOML.iter().any(|end| name.ends_with(end))
    };
    let names = Vec::from_iter(place.results("").into_keys().filter(is_scenario));
    assert_eq!(names.len(), 33);
    for name in names {
        let scenario =
            Scenario::load(place.path(&name)).unwrap_or_else(|problems| panic!("{problems}"));
        let (mut simulation, mut n_events) = (Simulation::new(&scenario, 0), 0);
        while simulation.step() {
            n_events += simulation.events().len();
        }
        assert!(n_events > 0, "{name}");
    }
}

#[test]
fn stored_inputs_keep_their_ids() {
    let place = release(RELEASE);
    let plan = |file: &str| {
        Plan::load(&place.path(file), Overrides::default())
            .unwrap_or_else(|problems| panic!("{problems}"))
    };
    for folder in ["run", "shock"] {
        let scenario =
            Scenario::load(place.path(folder).join("scenario.toml")).expect("it is valid");
        assert_eq!(
            place.manifest(folder)["scenario_hash"],
            Identity::of(&scenario.resolved).scenario,
            "{folder}"
        );
    }
    for (experiment, folder) in
        [("w.toml", "sweep"), ("w.toml", "interrupted"), ("sampled.toml", "sampled")]
    {
        for file in [experiment, &format!("{folder}/experiment.toml")] {
            assert_eq!(place.manifest(folder)["scenario_hash"], plan(file).hash, "{file}");
        }
    }
    let rule_sets = plan("rule_sets.toml");
    assert!(
        rule_sets.is_adaptive() && rule_sets.points.len() == 2 * place.rows("points.csv").len()
    );
}

/// Checks that a new table has the rows of a stored one, with the same cells. It may have more
/// columns.
#[track_caller]
fn assert_keeps(place: &Place, stored: &str, new: &str) {
    let [old, new] = [stored, new].map(|table| place.rows(table));
    assert_eq!(old.len(), new.len(), "{stored}");
    for (old, new) in old.iter().zip(&new) {
        old.iter().for_each(|(column, cell)| {
            assert_eq!(new.get(column), Some(cell), "{stored}: {column}")
        });
    }
}

/// Recounts with each list of arguments, compares with the stored folder, and fits a scenario.
#[track_caller]
fn assert_recounts_and_fits(commit: &str, recounts: &[(&str, &str)]) {
    let place = release(commit);
    for (at, (arguments, stored)) in recounts.iter().enumerate() {
        place.exits(&format!("recount {arguments} --plots none --out {at}"), 0);
        for table in place.results(stored).into_keys().filter(|name| name.ends_with(".csv")) {
            assert_keeps(&place, &format!("{stored}/{table}"), &format!("{at}/{table}"));
        }
    }
    place.exits("fit records/record --draws 200 --out fitted.toml", 0);
    Scenario::load(place.path("fitted.toml")).expect("the fit is a scenario");
}

#[test]
fn stored_records_are_recounted_to_the_same_tables_and_fitted() {
    let recounts = [
        ("records/record records/stricter.toml", "records/recount"),
        ("records/polls", "records/polls_recount"),
        ("workbench/our-record records/stricter.toml", "records/recount"),
        ("records/minutes", "records/minutes_recount"),
        ("records/governor", "records/governor_recount"),
    ];
    assert_recounts_and_fits(RELEASE, &recounts);
    assert_recounts_and_fits("c1e13eb9", &recounts[..2]);
}

#[test]
fn a_stored_mapping_gives_the_same_record_under_both_flags() {
    let place = release(RELEASE);
    for flag in ["map", "mapping"] {
        let files = "records/minutes.csv records/motions.csv records/register.csv";
        place.exits(&format!("import {files} --{flag} records/minutes.toml --out {flag}"), 0);
        for table in ["ballots.csv", "proposals.csv", "holders.csv"] {
            assert_keeps(&place, &format!("records/minutes/{table}"), &format!("{flag}/{table}"));
        }
    }
}

#[test]
fn a_stored_list_of_written_files_tells_ours_from_edited_ones() {
    let place = release(RELEASE);
    place.write("records/recount/decisive.csv", "edited\n");
    // Another rule, so that both tables change.
    let said = place.exits("recount records/record --plots none --out records/recount", 0);
    let kept = Vec::from_iter(said.lines().filter(|line| line.starts_with("kept: ")));
    assert!(kept.len() == 1 && kept[0].contains("decisive"), "{said}");
}

#[test]
#[ignore = "slow: finishes a comparison and an attack search, twice each"]
fn stored_checkpoints_are_resumed_only_by_their_own_model() {
    let place = release(RELEASE);
    for (command, folder, table) in [
        (
            "compare partnership.toml board_approval.toml --replicates 60",
            "compare_interrupted",
            "contrasts.csv",
        ),
        (
            "stress small.toml --runs 600 --replicates 20 --moves self_deal --no-changes",
            "stress_interrupted",
            "attacks.csv",
        ),
    ] {
        let (resume, before) =
            (format!("{command} --plots none --resume --out {folder}"), place.results(folder));
        if is_current(&place) {
            place.exits(&resume, 0);
            place.exits(&format!("{command} --plots none --out whole_{folder}"), 0);
            assert_eq!(
                place.read(&format!("{folder}/{table}")),
                place.read(&format!("whole_{folder}/{table}"))
            );
        } else {
            assert!(place.exits(&resume, 2).contains("found runs of another"));
            assert_same(&place.results(folder), &before);
        }
    }
}
