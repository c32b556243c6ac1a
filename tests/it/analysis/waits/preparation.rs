//! `preparation` is the time apart from the steps, and `fit` takes it from a table.

use super::{GRANTS, fund, load, on_one_line, run};
use crate::support::{Place, form};
use serde_json::Value;

const WINDOW: &str =
    r#"optimistic = { body = "committee", window = "7 days", objections = { seats = 9 } }"#;
const DRAWN: &str = "decisions.grant.preparation = { lognormal = { median = 4, sigma = 1.2 } }";
const TWO_DAYS: &str = "short:decisions.grant.route.step.optimistic.window='2 days'";

/// Returns a place whose fund lists a request for each of some sums, waits and outcomes.
fn place_with_table(requests: &[(u32, u32, &str)]) -> Place {
    let mut table = "Submitted,Decision date,Amount,Outcome\n".to_owned();
    for (at, (sum, wait, outcome)) in requests.iter().cycle().take(48).enumerate() {
        let month = at % 12 + 1;
        table += &format!("2025-{month:02}-01,2025-{month:02}-{:02},{sum},{outcome}\n", 1 + wait);
    }

    let place = Place::new().with_plots("none");
    place.write("requests.csv", table);
    let listed =
        r#"proposals.grants = { body = "askers", kind = "grant", table = "requests.csv" }"#;
    place.write("now.toml", fund("", WINDOW, &format!("{listed}\ntreasury.balance = 9_000_000")));
    place
}

fn waits(place: &Place, file: &str) -> Vec<f64> {
    let report = place.json(&["compare", file, "--with", TWO_DAYS, "--replicates=6"]);
    form::values(form::line(&report, "mean_wait"))
}

#[test]
fn a_run_has_the_same_events_whatever_the_preparation() {
    let without = load(&fund("", WINDOW, GRANTS));
    let with = load(&fund("", WINDOW, &format!("{GRANTS}\n{DRAWN}")));
    for replicate in 0..4 {
        assert_eq!(run(&without, replicate).1, run(&with, replicate).1);
    }
}

#[test]
fn a_request_has_the_same_preparation_under_every_rule_set() {
    let drawn = |step: &str| -> Vec<f64> {
        let scenario = load(&fund("", step, &format!("{GRANTS}\n{DRAWN}")));
        run(&scenario, 3).0.histories.iter().map(|it| it.preparation).collect()
    };
    let first = drawn(WINDOW);
    assert!(first.len() > 40 && (first[0] - first[1]).abs() > 0.0, "{first:?}");
    assert_eq!(first, drawn(r#"council = { body = "committee", approvals = 2 }"#));
}

#[test]
fn no_preparation_gives_the_same_bytes_as_one_of_no_time() {
    let place = Place::new().with_plots("none");
    let tables = |more: &str| {
        place.write("fund.toml", fund("", WINDOW, &format!("{GRANTS}\n{more}")));
        place.printed(&["run", "fund.toml", "--replicates=3", "--out=out", "--force"]);
        ["runs.csv", "summary.csv", "authority.csv"].map(|name| place.read(&format!("out/{name}")))
    };
    assert_eq!(tables(""), tables("decisions.grant.preparation = '0 days'"));
}

#[test]
fn worth_fades_during_the_preparation() {
    let worth = |preparation: &str| -> f64 {
        let fading = GRANTS.replace("100", "100, half_life = '10 days'");
        let more = format!(
            "{fading}\ntreasury.balance = 90_000\ndecisions.grant.preparation = '{preparation}'"
        );
        let scenario = load(&fund("", WINDOW, &more));
        let (record, _) = run(&scenario, 0);
        record.histories.iter().filter(|it| it.executed() && it.good()).map(|it| it.worth).sum()
    };
    assert!((worth("10 days") / worth("0 days") - 0.5).abs() < 1e-9);
}

#[test]
fn after_a_fit_the_wait_is_the_tables_own_plus_the_simulated_change() {
    // Weighted by amount, the approved requests waited 18 days. The rejected ones do not count.
    let approved = [(100, 9, "approved"), (100, 11, "approved"), (400, 22, "approved")];
    let place = place_with_table(&[&approved[..], &[(900, 1, "declined")]].concat());

    let fit = on_one_line(&place, &["fit", "now.toml", "--out=matched.toml"]);
    let matched = "Matched: average wait of requests, 18 days. The steps take 7 days, and the rest \
                   counts as preparation.";
    assert!(fit.contains(matched), "{fit}");
    assert!(place.read("matched.toml").contains("median = 4, sigma = 1.42"));

    let [now, proposed] = waits(&place, "matched.toml")[..] else { panic!("two rule sets") };
    assert!((now - 18.0).abs() < 0.5 && (now - proposed - 5.0).abs() < 0.5, "{now} {proposed}");
}

#[test]
fn another_file_takes_the_fitted_preparation_and_a_second_fit_moves_nothing() {
    let place = place_with_table(&[(100, 9, "approved"), (100, 25, "approved")]);
    place.write("proposed.toml", place.read("now.toml").replace("7 days", "2 days"));
    place.printed(&["fit", "now.toml", "--out=matched.toml"]);

    let report = place.json(&["compare", "matched.toml", "proposed.toml", "--replicates=6"]);
    assert_eq!(form::values(form::line(&report, "mean_wait")), waits(&place, "matched.toml"));
    let again = place.json(&["fit", "matched.toml", "--out=again.toml"]);
    assert_eq!(again["moves"], Value::Array(Vec::new()));
}

#[test]
fn a_preparation_that_only_the_second_file_has_is_no_effect_of_the_rules() {
    let place = Place::new().with_plots("none");
    place.write("now.toml", fund("", WINDOW, GRANTS));
    place.write("new.toml", fund("", WINDOW, &format!("{GRANTS}\n{DRAWN}")));

    let report = place.json(&["compare", "now.toml", "new.toml", "--replicates=3"]);
    let waits = form::values(form::line(&report, "mean_wait"));
    assert!(waits[0] > 14.0 && (waits[0] - waits[1]).abs() < 1e-9, "{waits:?}");
}

#[test]
fn a_stated_median_alone_gives_a_plain_time() {
    let place = Place::new().with_plots("none");
    let facts = "facts.grant = { decided = 40, wait = '12 days' }";
    place.write("now.toml", fund("", WINDOW, &format!("{GRANTS}\n{facts}")));
    let fitted = place.json(&["fit", "now.toml", "--out=matched.toml"]);
    assert_eq!(fitted["moves"][0]["new"], "\"5 days\"", "{fitted}");
}

#[test]
fn steps_that_take_longer_than_the_table_says_get_no_preparation() {
    let place = place_with_table(&[(100, 2, "approved")]);
    let fit = on_one_line(&place, &["fit", "now.toml", "--out=matched.toml"]);
    assert!(fit.contains("Are decisions also taken between meetings"), "{fit}");
    assert!(!place.read("matched.toml").contains("preparation"));
}

#[test]
fn only_a_figure_with_preparation_is_called_a_wait_and_the_tables_mean_stands_beside_it() {
    let place = place_with_table(&[(100, 9, "approved"), (100, 25, "approved")]);
    place.printed(&["fit", "now.toml", "--out=matched.toml"]);

    for (file, question, label) in [
        ("now.toml", "How long do the steps take?", "Time that the steps take 7 days"),
        ("matched.toml", "How long does a request wait?", "Average wait 17 days"),
    ] {
        let run = on_one_line(&place, &["run", file, "--replicates=4"]);
        let compare = on_one_line(&place, &["compare", file, "--with", TWO_DAYS, "--replicates=4"]);
        assert!(run.contains(question) && compare.contains(label), "{run}\n{compare}");
        for screen in [run, compare] {
            assert!(
                screen.contains("By your records, approved requests waited 17 days"),
                "{screen}"
            );
        }
    }
}

#[test]
fn a_preparation_that_is_no_time_is_refused_with_an_example() {
    let place = Place::new();
    for (value, expected) in [
        ("4", "a time such as"),
        ("{ normal = { mean = 4, sd = 1 } }", "lognormal"),
        ("{ lognormal = { median = 4, sigma = 40 } }", "at most ten years"),
        ("'900 years'", "at most ten years"),
    ] {
        let more = format!("{GRANTS}\ndecisions.grant.preparation = {value}");
        place.write("fund.toml", fund("", WINDOW, &more));
        let error = place.exits("check fund.toml", 2);
        assert!(error.contains(expected), "{error}");
    }
}
