//! The rule that a question is about, beside its absence.

use crate::support::{Place, assert_same, code, load, stderr, stdout};
use folkmoot_engine::scenario::Scenario;
use folkmoot_sweep::execution::{Completion, Progress, RunOptions, RunRequest, run_scenario};
use serde_json::Value;
use std::fs;
use std::sync::atomic::{AtomicBool, Ordering};

const REVIEW: &str = "decisions.operational.route.review";

/// The cells of a row of `without.csv` that tell n, both means and the difference with its
/// interval.
fn row(place: &Place, folder: &str, metric: &str) -> Vec<Option<f64>> {
    let table = fs::read_to_string(place.path(folder).join("without.csv")).expect("it is there");
    let row =
        table.lines().find(|line| line.split(',').nth(2) == Some(metric)).expect("it is compared");
    row.split(',').skip(4).take(6).map(|cell| cell.parse().ok()).collect()
}

#[test]
#[ignore = "gate"]
fn a_run_states_what_compare_says_of_the_rule() {
    let place = Place::new();
    let done = place.folkmoot(&["run", "small.toml", "--out", "run"]);
    let text = stdout(&done);
    let lost = row(&place, "run", "drained_share")[1];
    let theft = text.lines().find(|line| line.starts_with(" Money stolen, if")).unwrap();
    let told = theft.split_whitespace().filter_map(|word| word.parse::<f64>().ok()).nth(1);
    assert!(
        told.zip(lost).is_some_and(|(told, lost)| (told - 100.0 * lost).abs() <= 0.5),
        "{text}"
    );
    let without = format!("gone:{REVIEW}=none");
    let compared = place.folkmoot(&["compare", "small.toml", "--with", &without, "--json"]);
    let object: Value = serde_json::from_str(&stdout(&compared)).expect("one object");
    for metric in [
        "harm_passed_share_adversary",
        "drained_share",
        "delay_median_days",
        "good_blocked_share",
        "exits",
    ] {
        let told = &object["pairs"][0]["metrics"][metric];
        let [n, a, b, difference, low, high] =
            ["n", "a", "b", "difference", "low", "high"].map(|key| told[key].as_f64());
        // There it is the second less the first, and the first has the rule.
        let less = |number: Option<f64>| number.map(|number| 0.0 - number);
        let expected = [n, b, a, less(difference), less(high), less(low)];
        for (found, expected) in row(&place, "run", metric).into_iter().zip(expected) {
            let close = found
                .zip(expected)
                .map_or(found == expected, |(found, expected)| (found - expected).abs() < 1e-9);
            assert!(close, "{metric}: {found:?} and {expected:?}");
        }
    }
    let again = place.folkmoot(&["run", "small.toml", "--out", "run", "--resume"]);
    assert_eq!((code(&again), stdout(&again)), (0, text));
}

#[test]
fn without_the_key_or_the_rule_nothing_is_compared() {
    let place = Place::new();
    let gone = format!("{REVIEW}=none");
    for set in ["without=[]", &gone] {
        let done = place.folkmoot(&["run", "small.toml", "--set", set, "--force"]);
        assert_eq!(code(&done), 0, "{}", stderr(&done));
        assert!(
            !place.path("output/small/without.csv").exists()
                && !["Without `", "Removing `"].iter().any(|start| stdout(&done).contains(start)),
            "{set}"
        );
    }
}

#[test]
fn a_resolved_scenario_keeps_its_rule() {
    let scenario = load("scenarios/partnership.toml", &[]);
    assert_eq!(scenario.without, [REVIEW]);
    let again = Scenario::parse("partnership", &scenario.resolved)
        .unwrap_or_else(|problems| panic!("{problems}"));
    assert_eq!((again.without, again.resolved), (scenario.without, scenario.resolved));
}

#[test]
fn where_nobody_attacks_there_is_no_word_of_theft() {
    let place = Place::new();
    let text = stdout(&place.folkmoot(&["run", "small.toml", "--set", "adversary=none"]));
    assert!(text.contains("\nWhat does the right to object change? (simulated)\n"), "{text}");
    for word in ["attack", "stolen", "captured", "drained_share", "dishonest"] {
        assert!(!text.contains(word), "`{word}` in\n{text}");
    }
}

#[test]
#[ignore = "gate"]
fn runs_without_the_rule_go_on_where_they_were_stopped() {
    let place = Place::new();
    let scenario = load(place.path("small.toml"), &[]);
    // More than may run ahead of what is kept.
    let stop = AtomicBool::new(false);
    let out = place.path("cut");
    let how = RunOptions::new("folkmoot run small.toml --seed 7 --replicates 150", &out);
    let request = RunRequest { scenario: &scenario, replicates: 150, how };
    let mut seen = 0;
    let ended = run_scenario(&request, &stop, &mut |progress| {
        seen += u64::from(matches!(progress, Progress::Without));
        stop.store(seen >= 5, Ordering::Relaxed);
    });
    assert!(
        matches!(ended, Ok(Completion::Stopped(runs)) if runs.total() == 150)
            && (5..150).contains(&seen)
    );
    let kept = fs::read_to_string(out.join("compare.partial")).expect("they are kept");
    assert_eq!(kept.lines().count() as u64, 1 + seen);
    for args in [&["--out", "cut", "--resume"][..], &["--out", "whole"]] {
        assert_eq!(
            code(&place.folkmoot(&[&["run", "small.toml", "--replicates", "150"], args].concat())),
            0,
            "{args:?}"
        );
    }
    assert_same(&place.results("cut"), &place.results("whole"));
}
