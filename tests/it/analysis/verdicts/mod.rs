//! Verdicts across plausible assumptions, and the search for better rule sets, on organisations
//! whose answers are planted.

mod agreement;
mod front;
mod last_day;
mod pages;
mod ranges;

use crate::support::{Place, assert_same};
use serde_json::Value;
use std::fs;

const PANEL: &str = "panel:decisions.operational.route.vote.vote.body=\"panel\"";
const SLOW: &str =
    "slow:decisions.operational.route.+={name=\"wait\",timelock={delay=\"60 days\"}}";
const CONTEXT: &str = "people.experts.context";
const HARM: &str = "harm_passed_share";
/// Only how much the panel understands is unknown.
const ONE_UNKNOWN: &str = "[ranges]\n\"*\" = \"known\"\n\"people.experts.context\" = [0.15, 0.9]\n";

/// Returns a place with `board.toml`, which ends with these lines.
fn board_with(lines: &str) -> Place {
    let place = Place::new();
    place.write("board.toml", format!("{}\n{lines}", include_str!("board.toml")));
    place
}

/// Returns the text on one line.
fn unwrapped(text: &str) -> String {
    text.split_ascii_whitespace().collect::<Vec<_>>().join(" ")
}

fn verdicts(report: &Value) -> Vec<&str> {
    let metrics = report["pairs"][0]["metrics"].as_object().expect("an object");
    metrics.values().filter_map(|row| row["robustness"]["verdict"].as_str()).collect()
}

#[test]
#[ignore = "slow"]
fn a_lead_that_a_sweep_reverses_depends_and_tips_where_the_sweep_says() {
    let place = board_with(ONE_UNKNOWN);
    let experiment = format!(
        "schema = 1\nquestion = \"Where?\"\nscenario = \"board.toml\"\nreplicates = 200\n[levers]\n\
         \"decisions.operational.route.vote.vote.body\" = [\"board\", \"panel\"]\n\
         \"{CONTEXT}\" = {{ from = 0.25, to = 0.75, step = 0.05 }}\n"
    );
    place.write("sweep.toml", experiment);
    let swept = place.json(&["sweep", "sweep.toml", "--plots", "none"]);
    let harm = |body: &str| {
        let points = swept["points"].as_array().unwrap().iter();
        let own =
            points.filter(|it| it["axes"]["decisions.operational.route.vote.vote.body"] == body);
        own.map(|it| it["metrics"][HARM]["mean"].as_f64().unwrap()).collect::<Vec<_>>()
    };
    let gaps: Vec<_> = harm("panel").iter().zip(harm("board")).map(|(b, a)| b - a).collect();
    assert!(gaps[0] > 0.1 && gaps[10] < -0.1, "the lead reverses: {gaps:?}");
    let first_without_lead = 0.25 + 0.05 * gaps.iter().position(|gap| *gap <= 0.05).unwrap() as f64;

    let report = place.json(&["compare", "board.toml", "--with", PANEL, "--metrics", HARM]);
    let found = &report["pairs"][0]["metrics"][HARM]["robustness"];
    assert_eq!(found["verdict"], "depends");
    assert!(found["low"].as_f64() < Some(-0.05) && found["high"].as_f64() > Some(0.05), "{found}");
    let cause = &found["depends_on"][0];
    assert_eq!((&cause["paths"][0], &cause["stated"]), (&CONTEXT.into(), &0.25.into()));
    let tipping_point = cause["tipping_point"].as_f64().unwrap();
    let near = first_without_lead - 0.08..=first_without_lead + 0.03;
    assert!(near.contains(&tipping_point), "{tipping_point} is not in {near:?}");
    assert!(report["pairs"][0]["find_out_first"].is_null(), "no record says what they understand");
}

#[test]
#[ignore = "slow"]
fn a_file_compared_with_its_copy_has_no_finding() {
    let place = board_with("");
    fs::copy(place.path("board.toml"), place.path("copy.toml")).unwrap();
    let args = ["compare", "board.toml", "copy.toml", "--replicates", "100"];
    let report = place.json(&args);
    let found = verdicts(&report);
    assert!(found.len() > 40 && found.iter().all(|it| *it == "too_small"), "{found:?}");
    assert!(crate::support::form::lines(&report).iter().all(|line| line["differs"] == false));
    let text = place.printed(&[&args[..], &["--all"]].concat());
    assert!(!text.contains("Find out first"), "{text}");
}

#[test]
#[ignore = "gate"]
fn nothing_is_unsettled_if_every_assumption_is_known() {
    let place = board_with("[ranges]\n\"*\" = \"known\"\n");
    let report = place.json(&["compare", "board.toml", "--with", PANEL]);
    let found = verdicts(&report);
    assert!(found.len() > 40 && found.contains(&"holds"), "{found:?}");
    assert!(found.iter().all(|it| ["holds", "too_small"].contains(it)), "{found:?}");
    assert_eq!(report["robustness"]["n_assumptions"], 0);
}

#[test]
#[ignore = "gate"]
fn a_timelock_is_slower_whatever_is_assumed_and_the_check_changes_no_other_number() {
    let place = board_with("");
    let args = ["compare", "board.toml", "--with", SLOW, "--replicates", "100"];
    let mut checked = place.json(&args);
    let plain = place.json(&[&args[..], &["--no-verdicts"]].concat());
    let wait = &checked["pairs"][0]["metrics"]["delay_median_days"]["robustness"];
    assert_eq!((&wait["verdict"], &wait["reversed"]), (&"holds".into(), &0.0.into()));
    assert!(verdicts(&plain).is_empty());
    for row in checked["pairs"][0]["metrics"].as_object_mut().unwrap().values_mut() {
        row["robustness"] = Value::Null;
    }
    assert_eq!(checked["pairs"][0]["metrics"], plain["pairs"][0]["metrics"]);
}

#[test]
fn a_skipped_check_is_said() {
    let place = board_with("");
    for (options, why) in [
        (["--replicates", "99"], "that takes 100 replicates"),
        (["--replicates=100", "--no-verdicts"], "--no-verdicts skips that"),
    ] {
        let text =
            place.printed(&[&["compare", "board.toml", "--with", SLOW], &options[..]].concat());
        let expected = format!("Other assumptions were not tried, because {why}.");
        assert!(unwrapped(&text).contains(&expected), "{text}");
    }
}

#[test]
#[ignore = "gate"]
fn verdicts_are_the_same_bytes_on_any_number_of_threads() {
    let place = board_with("");
    let [one, three] = ["1", "3"].map(|threads| {
        let args = ["compare", "board.toml", "--with", PANEL, "--replicates", "100", "--all"];
        let text = place.printed(&[&args[..], &["--threads", threads, "--out", threads]].concat());
        (text, place.results(threads))
    });
    assert_eq!(one.0, three.0);
    assert!(one.0.contains(" of 160"), "{}", one.0);
    assert_same(&one.1, &three.1);
    let table = String::from_utf8_lossy(&one.1["contrasts.csv"]);
    assert!(table.lines().next().unwrap().ends_with(",verdict,kept,reversed"), "{table}");
    #[cfg(feature = "plots")]
    assert!(one.1.contains_key("plots/verdicts_board_panel.svg"), "{:?}", one.1.keys());
}
