//! A number of replicates that the user gives holds for the disputes too.

use super::{FUND, measure_in, swept_in};
use crate::support::Place;
use folkmoot_analysis::power::{ReplicateCount, SideRole};
use serde_json::Value;

const SHORT: (&str, &str) = ("horizon", "90 days");

fn place_with_fund() -> Place {
    let place = Place::new().with_plots("none");
    let text = FUND.replace("horizon  = \"1 year\"", "horizon = \"90 days\"\nreplicates = 22");
    place.write("fund.toml", text);
    place
}

/// Returns the numbers of runs behind what the funders can stop and withdraw.
fn n_runs_in(report: &Value) -> [u64; 2] {
    let sides = report["rights"]["sides"].as_array().expect("it has sides");
    let funders = sides.iter().find(|it| it["role"] == "funders").expect("it has funders");
    ["n_runs", "n_withdraw_runs"]
        .map(|key| funders["by_rule_set"][0][key].as_u64().expect("the report has it"))
}

#[test]
fn a_report_has_the_means_of_a_sweep_for_any_given_number() {
    for n in [1, 6, 23] {
        let rights = measure_in(FUND, &[&[SHORT]], ReplicateCount::new(Some(n), 0));
        let figures = &rights.side(SideRole::Funders).unwrap().by_rule_set[0];

        for (id, reported) in [
            ("stop_share_funders", figures.stop_share),
            ("withdraw_share_funders", figures.withdraw_share),
        ] {
            let swept = swept_in(id, FUND, &[SHORT], 0..n);
            assert!((swept.unwrap() - reported.unwrap()).abs() < 1e-9, "{id} in {n} runs");
        }
    }
}

#[test]
#[ignore = "gate"]
fn every_command_stages_disputes_as_often_as_it_is_told_and_otherwise_20_times() {
    let with = "slow:exit.notice.length=9d";
    for command in [
        &["run", "fund.toml", "--force"][..],
        &["power", "fund.toml"],
        &["compare", "fund.toml", "--with", with],
        &["brief", "fund.toml", "--with", with, "--quick"],
    ] {
        let place = place_with_fund();
        let given = place.json(&[command, &["--replicates", "22"]].concat());

        assert_eq!(n_runs_in(&given), [22, 22], "{command:?}");
        assert_eq!(n_runs_in(&place.json(command)), [20, 20], "{command:?}");
    }
}

#[test]
fn the_page_on_one_rule_set_stages_disputes_as_often_as_it_is_told() {
    let place = place_with_fund();
    let report = place.json(&["brief", "fund.toml", "--quick", "--replicates", "22"]);

    assert!(report["form"].to_string().contains("leaves; 22 runs"), "{report}");
}

#[test]
fn the_command_to_reproduce_has_the_number_only_if_it_was_given() {
    let place = place_with_fund();
    for (options, expected) in [
        (&[][..], "folkmoot run fund.toml --seed 1"),
        (&["--set", "replicates=3"], "folkmoot run fund.toml --set replicates=3 --seed 1"),
        (&["--replicates", "3"], "folkmoot run fund.toml --seed 1 --replicates 3"),
    ] {
        place.printed(&[&["run", "fund.toml", "--force", "--out", "out"], options].concat());
        assert_eq!(place.manifest("out")["command"], expected);
    }
}

#[test]
fn a_finished_folder_is_resumed_if_more_disputes_are_asked_for() {
    let place = place_with_fund();
    place.printed(&["run", "fund.toml"]);

    let report = place.json(&["run", "fund.toml", "--replicates", "22", "--resume"]);
    assert_eq!(n_runs_in(&report), [22, 22]);
}
