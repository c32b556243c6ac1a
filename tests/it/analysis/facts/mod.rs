//! Known facts: what reports say is assumed, and `fit` of a scenario.

mod fitting;
mod stated;
mod verdicts;
mod watched_runs;

use crate::compatibility::json_keys::words;
use crate::support::{Place, code, stderr};
use serde_json::Value;

const JURY: &str = include_str!("jury.toml");
const SOCIETY: &str = include_str!("society.toml");

const MEMBERS_DECIDE: &str = "decisions.purchase.route.vote.vote.body=members";

/// Returns a place whose `now.toml` is a scenario with some further lines.
fn place_with(scenario: &str, lines: &str) -> Place {
    let place = Place::new();
    place.write("now.toml", format!("{scenario}\n{lines}"));
    place
}

/// Returns a shipped organisation without its facts, which come last.
fn library_text(name: &str) -> String {
    let text = std::fs::read_to_string(format!("scenarios/library/organisations/{name}.toml"))
        .expect("it is there");
    text.split("\n[facts.").next().expect("it is there").to_owned()
}

fn printed(place: &Place, line: &str) -> String {
    place.printed(&words(line)).split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns the entry of a fact in a list of checks.
fn check<'v>(checks: &'v Value, fact: &str) -> &'v Value {
    checks
        .as_array()
        .expect("it is there")
        .iter()
        .find(|it| it["fact"] == fact)
        .expect("it is there")
}

fn simulated(checks: &Value, fact: &str) -> f64 {
    check(checks, fact)["simulated"].as_f64().expect("it is there")
}

#[test]
#[ignore = "gate"]
fn every_report_says_how_often_the_simulated_donors_object() {
    let place = place_with(JURY, "");
    let slower =
        "--with slow:decisions.prize.route.donors.optimistic.window=20days --replicates 40";
    for line in [
        "run now.toml --replicates 40 --plots none".to_owned(),
        format!("compare now.toml {slower}"),
        format!("brief now.toml {slower} --quick"),
        "stress now.toml --search-runs 100 --replicates 40 --moves self_deal --no-mitigations --plots none".to_owned(),
    ] {
        let text = printed(&place, &line);
        assert!(text.contains("Check against your minutes.") && text.contains("that reach the donors, "), "{text}");
    }

    for page in ["output/brief/brief.html", "output/now-stress/stress.html"] {
        assert!(place.read(page).contains("that reach the donors, "), "{page}");
    }
}

#[test]
#[ignore = "gate"]
fn special_meetings_are_reported_only_where_they_outnumber_the_regular_ones() {
    let place = place_with(SOCIETY, "");
    let run = |sets: &str| {
        printed(&place, &format!("run now.toml --replicates 20 --plots none --force --set {sets}"))
    };

    assert!(run(MEMBERS_DECIDE).contains("special meetings a year"));
    assert!(
        !run(&format!("{MEMBERS_DECIDE} --set bodies.members.meets.special.called=5%"))
            .contains("special meetings")
    );
}

#[test]
fn facts_change_no_run_and_add_their_metrics() {
    let [plain, stated] = ["", "[facts.prize]\ndecided = 99\nobjected = \"1%\""].map(|lines| {
        place_with(JURY, lines).json(&words("run now.toml --replicates 8 --plots none"))
    });

    let metrics = plain["metrics"].as_object().unwrap();
    assert!(metrics.iter().all(|(id, summary)| stated["metrics"][id] == *summary));
    assert_eq!(plain["stages"], stated["stages"]);
    assert!(!metrics.contains_key("objected_share_prize"));
    assert!(stated["metrics"]["objected_share_prize"]["mean"].as_f64().unwrap() > 0.5);
}

#[test]
fn the_simulated_facts_are_those_of_the_table_of_stages() {
    let facts = "[facts.prize]\ndecided = 5\nobjected = \"10%\"\nturnout = \"50%\"";
    let report = place_with(JURY, facts).json(&words("run now.toml --replicates 60 --plots none"));
    let count = |column: &str| report["stages"][1][column].as_f64().unwrap();
    let checks = &report["habits"]["facts"];

    let objected = count("stopped") / (count("stopped") + count("passed"));
    let of_all = report["metrics"]["objected_share_prize"]["mean"].as_f64().unwrap();
    // The facts leave out the last weeks of a run.
    for share in [simulated(checks, "objected"), of_all] {
        assert!((share - objected).abs() < 0.015, "{objected} {share}");
    }
    assert!((simulated(checks, "turnout") - 0.8).abs() < 0.05, "{checks}");
}

#[test]
fn an_objection_counts_even_if_it_stops_nothing() {
    let scenario = JURY.replace("seats = 1 }", "seats = 10 }, judged_by = \"other_members\"");
    let place = place_with(&scenario, "[facts.prize]\ndecided = 50\nobjected = \"10%\"");
    let report = place.json(&words("run now.toml --replicates 12 --plots none"));

    assert!(report["stages"][1]["stopped"].as_u64().unwrap() < 10);
    assert!(simulated(&report["habits"]["facts"], "objected") > 0.5);
}

#[test]
fn a_comparison_warns_of_a_fact_that_differs() {
    let place = place_with(JURY, "[facts.prize]\ndecided = 10\nobjected = \"5%\"");
    let text = printed(&place, "compare now.toml --with four:people.jurors.count=4 --replicates 4");
    let warning = "differs from your minutes in requests that met an objection (";
    let (_, figures) = text.split_once(warning).expect(&text);
    assert!(figures.split(')').next().unwrap().ends_with(" instead of 5 %"), "{text}");
}

#[test]
fn an_amendment_may_remove_the_step_that_a_fact_is_about() {
    let place = place_with(JURY, "[facts.prize]\ndecided = 10\nobjected = \"70%\"");
    let route = "vote:decisions.prize.route=[{name=\"jury\",vote={body=\"jury\"}}]";
    place.printed(&["compare", "now.toml", "--with", route, "--replicates", "4"]);
}

#[test]
fn a_bad_fact_is_refused_before_anything_is_written() {
    for (facts, expected) in [
        ("[facts.purchase]\npassed = \"50%\"", "decided"),
        ("[facts.purchase]\ndecided = 0", "at least one decided request"),
        ("[facts.purchase]\ndecided = 5\nover = \"0 days\"", "over"),
        ("[facts.purchase]\ndecided = 5\npassed = \"120%\"", "120"),
        ("[facts.purchase]\ndecided = 5\nturnout = \"0%\"", "a turnout above 0"),
        ("[facts.purchase]\ndecided = 5\npassed = \"80%\"\nlapsed = \"30%\"", "add up to at most"),
        ("[facts.purchase]\ndecided = 5\nobjected = \"5%\"", "an objection window"),
        ("[facts.purchase]\ndecided = 5\npased = \"5%\"", "`passed`"),
        ("[facts.purchases]\ndecided = 5", "did you mean `purchase`"),
        (
            "[facts.purchase]\ndecided = 5\nspecial_meetings = { committee = \"1 per year\" }",
            "can hold special",
        ),
        ("[facts.purchase]\ndecided = 5\nfitted = { \"seed\" = 1 }", "the old and the new value"),
    ] {
        let place = place_with(SOCIETY, facts);
        for line in
            ["check now.toml", "run now.toml --out out", "fit now.toml --out out/matched.toml"]
        {
            let output = place.folkmoot(&words(line));
            assert!(
                code(&output) == 2 && stderr(&output).contains(expected),
                "{facts}: {}",
                stderr(&output)
            );
            assert!(!place.path("out").exists());
        }
    }
}
