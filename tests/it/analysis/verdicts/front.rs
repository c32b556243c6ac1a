//! The search for rule sets that no other beats.

use super::board_with;
use crate::support::{assert_same, code, stderr};
use serde_json::Value;

const SEARCH: [&str; 4] = ["sensitivity", "board.toml", "--rules", "--front"];
const USELESS_STAGE: &str =
    "[[decisions.operational.route]]\nname = \"wait\"\ntimelock = { delay = \"120 days\" }\n";

fn members(report: &Value) -> &[Value] {
    report["front"].as_array().expect("a list")
}

#[test]
#[ignore = "slow"]
fn a_useless_stage_is_shortened_by_an_edit_that_can_be_applied() {
    let place = board_with(USELESS_STAGE);
    let [(report, one), (again, three)] = ["1", "3"].map(|threads| {
        let report = place.json(&[&SEARCH[..], &["--threads", threads, "--out", "out"]].concat());
        let files = place.results("out");
        std::fs::remove_dir_all(place.path("out")).expect("it can be removed");
        (report, files)
    });
    assert_eq!(report, again);
    assert_same(&one, &three);

    let best = &members(&report)[0];
    assert_eq!(
        (&best["is_confirmed"], &report["is_present_on_front"]),
        (&true.into(), &false.into())
    );
    assert_eq!(best["goals"]["request_wait_days"]["robustness"]["verdict"], "holds");

    let edits = best["change"]["edits"].as_array().expect("a list").iter();
    let edits: Vec<_> = edits
        .map(|it| format!("--set={}={}", it[0].as_str().unwrap(), it[1].as_str().unwrap()))
        .collect();
    let args =
        ["check", "board.toml", "--resolved"].into_iter().chain(edits.iter().map(String::as_str));
    assert!(place.printed(&args.collect::<Vec<_>>()).contains("delay = \"12 days\""), "{edits:?}");
}

#[test]
#[ignore = "slow"]
fn a_loophole_below_a_limit_is_never_on_the_front() {
    // The plan asks for more than the limit, and so never finds the loophole.
    let place = board_with(
        "when = { cost_above = 20_000 }\n[[decisions.operational.route]]\nname = \"cell\"\n\
         when = { cost_at_most = 20_000 }\nconsent = { body = \"own_cell\" }\n\
         [adversary]\ninsiders = { group = \"field\", seats = 4 }\n\
         plan = [{ self_deal = { sum = 50_000, diverted = 0.5, every = \"90 days\" } }]\n\
         [captured]\ndrained_above = 0.1\n",
    );
    let report = place.json(&SEARCH);
    let loss = |set: &Value| set["goals"]["net_loss_share"]["value"].as_f64().unwrap();
    let attack = report["present"]["worst_attack"].as_str().unwrap();
    assert!(
        attack.starts_with("weekly requests of 20") && loss(&report["present"]) > 0.3,
        "{report:#}"
    );
    assert_eq!(report["is_present_on_front"], false);
    assert!(!members(&report).is_empty());
    for member in members(&report) {
        assert!(loss(member) < loss(&report["present"]) - 0.1, "{member:#}");
    }
}

#[test]
fn nothing_is_confirmed_if_only_inert_rules_are_open_to_change() {
    let place = board_with(USELESS_STAGE);
    let inert =
        ["--keep", "decisions", "--set", "bodies.panel.meets={every=\"30 days\",quorum=0.5}"];
    let report = place.json(&[&SEARCH[..], &inert].concat());
    assert!(report["n_screened"].as_u64() > Some(3), "{report:#}");
    assert_eq!(report["is_present_on_front"], true);
    assert!(members(&report).iter().all(|member| member["is_confirmed"] == false), "{report:#}");
}

#[test]
fn a_kept_rule_must_exist() {
    let done = board_with("").folkmoot(&[&SEARCH[..], &["--keep", "decisons"]].concat());
    assert_eq!(code(&done), 2);
    assert!(stderr(&done).starts_with("error: expected the path of a rule, found `decisons`"));
}

#[test]
fn keeping_every_rule_is_refused() {
    let keep = ["--keep", "decisions", "--keep", "bodies"];
    let args = [&["sensitivity", "board.toml", "--rules", "--front"], &keep[..]].concat();
    let done = board_with("").folkmoot(&args);
    assert_eq!(code(&done), 2);
    assert!(stderr(&done).contains("leave some rule open to change"), "{}", stderr(&done));
}
