//! What each side can stop or withdraw, as metrics.

use super::{assert_has, experiment, report};
use crate::support::{Place, WINDOW};

const FIVE: [&str; 5] = [
    "stop_share_funders",
    "stop_share_lead",
    "stop_share_staff",
    "leave_share_funders",
    "leave_share_lead",
];

fn windows_of_the_club(metrics: &[&str]) -> Place {
    experiment(
        "'club.toml'",
        &format!("metrics = {metrics:?}\n[levers]\n'{WINDOW}' = ['1 day', '7 days']"),
    )
}

#[test]
fn a_point_agrees_with_a_run_of_its_scenario() {
    let place = experiment("'small.toml'", &format!("metrics = {FIVE:?}"));
    let swept = place.json(&["sweep", "e.toml", "--replicates", "20"]);
    let run = place.json(&["run", "small.toml", "--replicates", "20", "--honest"]);

    for id in FIVE {
        let (key, role) = id.rsplit_once('_').unwrap();
        let side = run["rights"]["sides"]
            .as_array()
            .unwrap()
            .iter()
            .find(|it| it["role"] == role)
            .unwrap();
        let expected = side["by_rule_set"][0][key].as_f64().unwrap();
        let found = swept["points"][0]["metrics"][id]["mean"].as_f64().unwrap();
        assert!((found - expected).abs() < 1e-9, "{id}: {found} against {expected}");
    }
}

#[test]
fn only_those_named_are_appended_and_no_other_cell_changes() {
    let [plain, staged] =
        [&["exits"][..], &["leave_share_funders", "stop_share_lead"]].map(|metrics| {
            let place = windows_of_the_club(metrics);
            place.exits("sweep e.toml --out out", 0);
            place.read("out/runs.csv")
        });

    let added: Vec<&str> = staged
        .lines()
        .zip(plain.lines())
        .map(|(new, old)| new.strip_prefix(old).unwrap())
        .collect();
    assert_eq!(added[0], ",stop_share_lead,leave_share_funders");
    assert!(
        added[1..].iter().all(|cells| cells.starts_with(",,") && cells.len() > 2),
        "a club has no lead funder: {added:?}"
    );
}

#[test]
fn without_staff_they_stop_nothing() {
    let place = experiment(
        "'club.toml'",
        "metrics = ['stop_share_staff']\nset = { 'people.manager.pledge' = 100_000 }",
    );
    place.exits("sweep e.toml --out out", 0);
    assert!(place.rows("out/runs.csv").iter().all(|row| row["stop_share_staff"] == "0"));
}

#[test]
fn threads_shards_and_an_extension_give_the_same_rows_which_can_be_made_again() {
    let place = windows_of_the_club(&["stop_share_funders"]);
    for line in [
        "sweep e.toml --out whole --threads 1",
        "sweep e.toml --out parts --shard 0/2",
        "sweep e.toml --out parts --shard 1/2",
        "merge parts",
        "sweep e.toml --out extended --replicates 1",
        "sweep e.toml --out extended --threads 3 --resume",
        "verify parts",
    ] {
        place.exits(line, 0);
    }

    for table in ["runs.csv", "summary.csv"] {
        for folder in ["parts", "extended"] {
            assert_eq!(
                place.read(&format!("{folder}/{table}")),
                place.read(&format!("whole/{table}"))
            );
        }
    }
}

#[test]
fn rows_without_a_measure_are_not_resumed_with_it() {
    let place = windows_of_the_club(&["exits"]);
    place.exits("sweep e.toml --out out", 0);
    let before = place.results("out");

    place.write("e.toml", place.read("e.toml").replace("exits", "stop_share_staff"));
    assert_has(
        &place.exits("sweep e.toml --out out --resume", 2),
        "results without `stop_share_staff`",
    );
    assert_eq!(place.results("out"), before);
}

#[test]
fn a_dry_run_counts_the_staged_runs() {
    let place =
        windows_of_the_club(&["stop_share_funders", "leave_share_funders", "leave_share_lead"]);
    let found = place.json(&["sweep", "e.toml", "--dry-run"]);

    // The calm run, two ways to refuse and one to leave.
    assert_eq!([&found["runs"], &found["dispute_runs"]], [6, 6 * 4]);
}

#[test]
fn a_sampled_axis_that_matters_only_in_a_dispute_is_not_called_idle() {
    let axes = "set = { 'people.members.exit_threshold' = -99 }\n[levers]\ndesign.latin_hypercube.samples = 3\n\
                'exit.penalty' = { uniform = [0, 0.9] }";
    let place = experiment("'club.toml'", &format!("metrics = ['leave_share_funders']\n{axes}"));
    let text = report(&place, "sweep e.toml");
    assert!(!text.contains("No result changes"), "{text}");
}

#[test]
fn a_command_that_cannot_measure_them_says_so() {
    let place = windows_of_the_club(&["exits"]);
    place.exits("sweep e.toml --out out", 0);
    for command in [
        "compare club.toml --with b:exit=none",
        "sensitivity club.toml",
        "summarize out",
        "plot out",
    ] {
        assert_has(
            &place.exits(&format!("{command} --metrics stop_share_staff"), 2),
            "only a sweep measures it",
        );
    }
}

#[test]
fn a_missing_lead_funder_is_reported_before_any_run() {
    let place = windows_of_the_club(&["stop_share_lead"]);
    assert_has(
        &place.exits("sweep e.toml --dry-run", 0),
        "`stop_share_lead` has no value, because no single member",
    );
}

#[test]
fn a_measure_that_is_named_twice_is_reported_once() {
    let place = windows_of_the_club(&["leave_share_funders"; 4]).with_plots("svg");
    assert_eq!(
        report(&place, "sweep e.toml").matches("that the funders can withdraw on day 1, ").count(),
        1
    );
}
