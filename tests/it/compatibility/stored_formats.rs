//! Every format that earlier releases store still opens. Result folders, checkpoints and pages
//! have modules of their own.

use super::json_keys::words;
use super::stored::{V0_2, V0_3, V0_4, V0_5, V0_6, V0_7, V0_8, V0_9, V0_10, release};
use crate::support::Place;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::{Scenario, former_defaults};
use folkmoot_runs::Identity;
use folkmoot_runs::plan::{Overrides, Plan};
use std::path::Path;

/// The last release of version 0.1.0. It alone has samples of some formats.
pub const EARLIER: &str = "4d92d106";

/// The samples that are TOML but no scenario, by their file names.
const OTHER_TOML: [&str; 16] = [
    "axes.toml",
    "linked.toml",
    "w.toml",
    "sampled.toml",
    "rule_sets.toml",
    "experiment.toml",
    "limits.toml",
    "manifest.toml",
    "minutes.toml",
    "rule.toml",
    "records/stricter.toml",
    "ranks.toml",
    "scores.toml",
    "ticks.toml",
    "borda.toml",
    "equal.toml",
];

#[track_caller]
fn assert_scenarios_run(commit: &str, n_scenarios: usize) {
    let place = release(commit);
    let is_scenario = |name: &String| {
        name.ends_with(".toml") && !OTHER_TOML.iter().any(|other| Path::new(name).ends_with(other))
    };
    let names: Vec<_> = place.results("").into_keys().filter(is_scenario).collect();
    assert_eq!(names.len(), n_scenarios);
    for name in names {
        let scenario =
            Scenario::load(place.path(&name)).unwrap_or_else(|problems| panic!("{problems}"));
        let mut simulation = Simulation::new(&scenario, 0);
        let mut n_events = 0;
        while simulation.step() {
            n_events += simulation.events().len();
        }
        assert!(n_events > 0, "{name}");
    }
}

#[test]
fn every_stored_scenario_and_attack_plan_runs() {
    assert_scenarios_run(EARLIER, 33);
    assert_scenarios_run(V0_2, 28);
    assert_scenarios_run(V0_3, 29);
    assert_scenarios_run(V0_4, 18);
    assert_scenarios_run(V0_5, 27);
    assert_scenarios_run(V0_6, 30);
    assert_scenarios_run(V0_7, 36);
    assert_scenarios_run(V0_8, 11);
    assert_scenarios_run(V0_9, 8);
    assert_scenarios_run(V0_10, 4);
}

fn plan(place: &Place, file: &str) -> Plan {
    Plan::load(&place.path(file), Overrides::default())
        .unwrap_or_else(|problems| panic!("{problems}"))
}

/// Takes the upgrade steps of the changed defaults in the scenario files at the top of a release.
fn state_former_defaults(place: &Place) {
    for entry in std::fs::read_dir(place.path("")).expect("it is a folder") {
        let name = entry.expect("it can be read").file_name().to_string_lossy().into_owned();
        if name.ends_with(".toml") {
            place.write(&name, former_defaults::in_scenario(&place.read(&name), None));
        }
    }
}

/// Takes the folders of runs, and those of sweeps, each after its experiment.
#[track_caller]
fn assert_keep_their_ids(place: &Place, runs: &[&str], sweeps: &[(&str, &str)]) {
    state_former_defaults(place);
    for folder in runs {
        let scenario =
            Scenario::load(place.path(folder).join("scenario.toml")).expect("it is valid");
        assert_eq!(
            place.manifest(folder)["scenario_hash"],
            Identity::of(&scenario.resolved).scenario,
            "{folder}"
        );
    }
    for &(experiment, folder) in sweeps {
        for file in [experiment, &format!("{folder}/experiment.toml")] {
            assert_eq!(place.manifest(folder)["scenario_hash"], plan(place, file).hash, "{file}");
        }
    }
}

#[test]
fn stored_inputs_keep_their_ids() {
    let sweeps = [("w.toml", "sweep"), ("w.toml", "interrupted"), ("sampled.toml", "sampled")];
    assert_keep_their_ids(&release(V0_2), &["run"], &sweeps[..2]);
    assert_keep_their_ids(&release(V0_3), &["run"], &[]);
    assert_keep_their_ids(&release(V0_4), &["run"], &[sweeps[0], ("w.toml", "sweep_interrupted")]);
    assert_keep_their_ids(&release(V0_5), &["run"], &[]);
    assert_keep_their_ids(&release(V0_6), &["run"], &[("sweep/experiment.toml", "sweep")]);
    assert_keep_their_ids(&release(V0_7), &["run"], &[("linked.toml", "sweep")]);
    let place = release(EARLIER);
    assert_keep_their_ids(&place, &["run", "shock"], &sweeps);
    let rule_sets = plan(&place, "rule_sets.toml");
    assert!(
        rule_sets.is_adaptive() && rule_sets.points.len() == 2 * place.rows("points.csv").len()
    );
}

#[test]
fn the_keys_and_tables_that_are_new_in_0_4_are_read_as_they_were() {
    let place = release(V0_4);
    state_former_defaults(&place);
    let earlier_archetype = [
        ("people.funders.theta", "0.1"),
        ("people.funders.alpha", "1"),
        ("people.funders.rho", "1"),
    ];
    let scenario = crate::support::load(place.path("new_keys.toml"), &earlier_archetype);
    assert_eq!(place.manifest("run")["scenario_hash"], Identity::of(&scenario.resolved).scenario);
}

#[test]
fn an_amendment_takes_the_fitted_values_of_a_stored_scenario() {
    let place = release(V0_4);
    let compare = "compare matched.toml amended.toml --replicates 40 --no-verdicts";
    place.exits(&format!("{compare} --plots none --out new"), 0);

    // Without them, it would have a third fewer requests.
    let rows = place.rows("new/authority.csv");
    let requests = |at: usize| rows[at]["requests_per_year"].parse::<f64>().expect("a number");
    assert!(requests(1) > 0.85 * requests(0), "{rows:?}");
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
#[ignore = "gate"]
fn stored_records_are_recounted_to_the_same_tables_and_fitted() {
    let recounts = [
        ("records/record records/stricter.toml", "records/recount"),
        ("records/polls", "records/polls_recount"),
        ("workbench/our-record records/stricter.toml", "records/recount"),
        ("records/minutes", "records/minutes_recount"),
        ("records/governor", "records/governor_recount"),
    ];
    assert_recounts_and_fits(EARLIER, &recounts);
    assert_recounts_and_fits("c1e13eb9", &recounts[..2]);
    let recounts = [
        ("records/record records/stricter.toml", "records/record_recount"),
        ("records/polls", "records/polls_recount"),
        ("records/minutes", "records/minutes_recount"),
        ("records/election", "records/election_recount"),
        ("records/budget", "records/budget_recount"),
    ];
    assert_recounts_and_fits(V0_2, &recounts);
}

/// Checks that a folder has the tables of the stored record `minutes`.
#[track_caller]
fn assert_has_the_minutes(place: &Place, folder: &str) {
    for table in ["ballots.csv", "proposals.csv", "holders.csv"] {
        assert_keeps(place, &format!("records/minutes/{table}"), &format!("{folder}/{table}"));
    }
}

#[test]
fn a_stored_mapping_gives_the_same_record() {
    for place in [EARLIER, V0_2].map(release) {
        let files = "records/minutes.csv records/motions.csv records/register.csv";
        place.exits(&format!("import {files} --map records/minutes.toml --out again"), 0);
        assert_has_the_minutes(&place, "again");
    }
}

#[test]
fn a_stored_election_and_a_budget_give_the_same_ballots() {
    let place = release(V0_2);
    for (name, extension) in [("election", "blt"), ("budget", "pb")] {
        place.exits(&format!("import records/{name}.{extension} --out {name}"), 0);
        let table = format!("{name}/ballots.csv");
        assert_keeps(&place, &format!("records/{table}"), &table);
    }
}

/// Imports a stored record again from its `source`, and recounts the stored one with the arguments
/// `recount`.
#[track_caller]
fn assert_same_record_and_recount(place: &Place, name: &str, source: &str, recount: &str) {
    place.exits(&format!("import {source} --out {name}"), 0);
    for table in ["ballots.csv", "proposals.csv"] {
        assert_keeps(place, &format!("records/{name}/{table}"), &format!("{name}/{table}"));
    }

    place.exits(&format!("recount {recount} --plots none --out {name}_recount"), 0);
    for table in ["decisions.csv", "decisive.csv", "polls.csv"] {
        let new = format!("{name}_recount/{table}");
        assert_keeps(place, &format!("records/{new}"), &new);
    }
}

#[test]
fn stored_ballots_in_several_columns_give_the_same_record_and_recount() {
    let place = release(V0_3);
    for name in ["ranks", "scores", "ticks"] {
        let source = format!("records/{name}.csv --map records/{name}.toml");
        assert_same_record_and_recount(&place, name, &source, &format!("records/{name}"));
    }
}

#[test]
fn stored_ballots_with_equal_ranks_give_the_same_record_and_recount() {
    let place = release(V0_4);
    for (name, source) in
        [("equal", "records/equal.csv --map records/equal.toml"), ("tree", "records/tree.blt")]
    {
        let recount = format!("records/{name} records/borda.toml");
        assert_same_record_and_recount(&place, name, source, &recount);
    }
}

#[test]
fn a_stored_write_that_was_killed_is_not_read_and_the_next_writer_undoes_it() {
    let place = release(V0_2);
    place.exits("recount records/killed --plots none --out again", 2);
    // The earlier record is back, and is not replaced without `--force`.
    place.exits("import records/votes.csv --out records/killed", 2);
    assert_has_the_minutes(&place, "records/killed");
}

#[test]
fn a_stored_list_of_written_files_tells_ours_from_edited_ones() {
    let place = release(EARLIER);
    place.write("records/recount/decisive.csv", "edited\n");
    // Another rule, so that both tables change.
    let said = place.exits("recount records/record --plots none --out records/recount", 0);
    let kept: Vec<_> = said.lines().filter(|line| line.starts_with("kept: ")).collect();
    assert!(kept.len() == 1 && kept[0].contains("decisive"), "{said}");
}

#[test]
fn the_keys_that_are_new_in_0_5_are_read_as_they_were() {
    let place = release(V0_5);
    let scenario = Scenario::load(place.path("fund.toml")).expect("it is valid");
    let [old, new] = [&place.read("run/scenario.toml"), &scenario.resolved]
        .map(|text| toml::from_str::<serde_json::Value>(text).expect("it is TOML"));

    for path in ["/vigilance/signs_within", "/facts/purchase/decided_is_guess"] {
        assert_eq!(new.pointer(path), Some(old.pointer(path).expect("it is stored")), "{path}");
    }
}

#[test]
fn the_keys_and_tables_that_are_new_in_0_6_are_read_as_they_were() {
    let place = release(V0_6);
    let parse = |text: &str| toml::from_str::<serde_json::Value>(text).expect("it is TOML");
    let resolved = |file| parse(&Scenario::load(place.path(file)).expect("it is valid").resolved);

    let [old, new] = [parse(&place.read("run/scenario.toml")), resolved("fund.toml")];
    for path in [
        "/vigilance/second_look",
        "/feelings/misfit",
        "/exit/tranches_stay_due",
        "/people/staff/diligence",
        "/people/donors/members",
    ] {
        assert_eq!(new.pointer(path), Some(old.pointer(path).expect("it is stored")), "{path}");
    }

    let adversary = &resolved("attacked.toml")["adversary"];
    assert_eq!(adversary["loyal"], true);
    assert_eq!(adversary["plan"][0]["self_deal"]["kind"], "purchase");
}

#[test]
fn two_anonymous_rows_of_a_stored_table_stay_two_members() {
    let scenario = Scenario::load(release(V0_7).path("fund.toml")).expect("it is valid");
    let donors = scenario.groups.iter().find(|it| it.name == "donors").expect("they exist");

    let pledges: Vec<_> = donors.members.iter().map(|member| member.pledge).collect();
    assert_eq!(pledges, [22_000.0, 9_000.0, 7_000.0].map(Some));
}

/// Checks that an experiment has the points of a stored table.
#[track_caller]
fn assert_keeps_points(place: &Place, experiment: &str, stored: &str) {
    place.exits(&format!("sweep {experiment} --replicates 1 --plots none --force --out new"), 0);

    let [mut old, mut new] = [stored, "new/points.csv"].map(|table| place.rows(table));
    // The id of a point hashes the defaults too, which another model may correct.
    for row in old.iter_mut().chain(&mut new) {
        row.remove("point");
    }
    assert_eq!(new, old, "{experiment}");
}

#[test]
fn axes_with_no_insider_and_sampled_sums_keep_their_points() {
    assert_keeps_points(&release(V0_5), "axes.toml", "axes/points.csv");
}

#[test]
#[ignore = "gate"]
fn a_stored_draft_keeps_its_points_and_its_rule_is_still_drafted_into_the_same_folder() {
    let place = release(V0_6);
    for rule in ["veto", "quorum", "exit", "capture"] {
        let [experiment, points] =
            ["experiment.toml", "points.csv"].map(|file| format!("drafts/{rule}/{file}"));
        assert_keeps_points(&place, &experiment, &points);

        place.exits(&format!("sweep fund.toml --vary {rule} --replicates 1 --plots none"), 0);
        assert!(place.path(&format!("output/fund-{rule}/experiment.toml")).exists(), "{rule}");
    }
}

#[test]
#[ignore = "gate"]
fn a_stored_draft_with_a_linked_lever_keeps_its_points() {
    let place = release(V0_7);
    for rule in ["veto", "quorum", "exit", "capture"] {
        let [experiment, points] =
            ["experiment.toml", "points.csv"].map(|file| format!("drafts/{rule}/{file}"));
        assert_keeps_points(&place, &experiment, &points);
    }
}

/// Returns the id that a sweep gives to the fund with some edits.
fn point_of_fund(place: &Place, edits: &[(&str, &str)]) -> String {
    Identity::of(&crate::support::load(place.path("fund.toml"), edits).resolved).point
}

fn point_ids(place: &Place, folder: &str) -> Vec<String> {
    place.rows(&format!("{folder}/points.csv")).iter().map(|row| row["point"].clone()).collect()
}

#[test]
fn a_linked_lever_moves_all_its_paths() {
    let place = release(V0_7);
    place.exits("sweep linked.toml --replicates 1 --plots none --out new", 0);

    let both = [
        ("decisions.purchase.route.small.optimistic.window", "3 days"),
        ("decisions.purchase.route.large.optimistic.window", "3 days"),
    ];
    assert_eq!(point_ids(&place, "new"), [&both[..], &[]].map(|it| point_of_fund(&place, it)));
}

#[test]
fn a_sweep_edits_its_scenario_before_it_varies_a_rule() {
    let place = release(V0_7);
    let line = "sweep fund.toml --vary 'exit.notice.length=[\"30 days\"]' \
        --set people.foundation.pledge=70_000 --replicates 1 --plots none --out new";
    place.printed(&words(line));

    let edited = point_of_fund(&place, &[("people.foundation.pledge", "70_000")]);
    assert!(point_ids(&place, "new").contains(&edited));
}

#[test]
fn a_varied_path_names_its_column_and_gains_the_present_value() {
    let place = release(V0_6);
    let axis = "exit.notice.length=[\"30 days\"]";
    place.printed(&["sweep", "fund.toml", "--vary", axis, "--replicates", "1", "--out", "new"]);

    let points = place.rows("new/points.csv");
    let lengths: Vec<&str> = points.iter().map(|row| row["exit.notice.length"].as_str()).collect();
    assert_eq!(lengths, ["30 days", "60 days"]);
}

/// Merges the stored shards of a release, and checks the means of some metrics at the first point.
#[track_caller]
fn assert_merged_and_summarised(commit: &str, metrics: &[&str]) {
    let place = release(commit);
    let parts = [0, 1].map(|at| place.rows(&format!("sharded/shards/{at}-of-2/runs.csv"))).concat();
    place.exits("merge sharded --plots none", 0);
    let mut rows = place.rows("sharded/runs.csv");
    assert!(rows.len() == 6 && parts.iter().all(|row| rows.contains(row)));

    let first = &place.rows("sharded/points.csv")[0];
    rows.retain(|row| row["point"] == first["point"]);
    let summary = place.json(&["summarize", "sharded"]);
    for &metric in metrics {
        let sum: f64 = rows.iter().map(|row| row[metric].parse::<f64>().expect("a number")).sum();
        let mean = summary["settings"][0]["metrics"][metric]["mean"].as_f64().expect("a number");
        assert!((mean - sum / 3.0).abs() < 1e-9, "{metric}");
    }
    if cfg!(feature = "plots") {
        place.exits("plot sharded", 0);
    }
}

#[test]
fn stored_measures_of_a_dispute_are_merged_and_summarised_by_any_model() {
    let metrics = [
        "stop_share_funders",
        "stop_share_lead",
        "stop_share_staff",
        "leave_share_funders",
        "leave_share_lead",
    ];
    assert_merged_and_summarised(V0_5, &metrics);
}

#[test]
fn stored_measures_of_exit_are_merged_and_summarised_by_any_model() {
    let metrics = ["withdraw_share_funders", "withdraw_share_lead", "work_after_exit_share"];
    assert_merged_and_summarised(V0_6, &metrics);
}

/// The metrics of the experiment `linked.toml` of 0.7.0.
const METRICS_OF_0_7: [&str; 7] = [
    "stop_share_of_chair+treasurer",
    "stop_share_one_of_donors",
    "withdraw_share_of_donors",
    "withdraw_share_one_of_donors",
    "followed_value_per_month",
    "value_for_money",
    "unspent_share",
];

#[test]
fn stored_measures_of_named_sides_are_merged_and_summarised_by_any_model() {
    assert_merged_and_summarised(V0_7, &METRICS_OF_0_7);
}

#[test]
fn an_experiment_can_still_name_a_side_by_its_groups() {
    let place = release(V0_7);
    place.exits("sweep linked.toml --replicates 1 --plots none --out new", 0);

    let rows = place.rows("new/runs.csv");
    for metric in METRICS_OF_0_7 {
        assert!(rows.len() == 2 && rows.iter().all(|row| !row[metric].is_empty()), "{metric}");
    }
}
