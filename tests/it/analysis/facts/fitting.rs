//! `fit` of a scenario, and the rule sets that take its values.

use super::{JURY, MEMBERS_DECIDE, SOCIETY, check, library_text, place_with, printed, simulated};
use crate::compatibility::json_keys::words;
use crate::support::parse;
use folkmoot_engine::scenario::Scenario;
use serde_json::Value;

const FIT: &str = "fit now.toml --out matched.toml --force";

/// Returns the mean wait of the changed requests under both rule sets of a comparison.
fn waits(report: &Value) -> [f64; 2] {
    let findings = report["pairs"][0]["findings"].as_array().expect("it is there");
    let wait = findings.iter().find(|it| it["id"] == "scope_wait_days").expect("it is there");
    ["a", "b"].map(|side| wait[side].as_f64().expect("it is there"))
}

/// States a scenario's own results as facts, spoils its assumptions, and fits them again.
fn assert_recovers(scenario: &str, kind: &str, spoiling: &[&str]) {
    let unknown = format!("[facts.{kind}]\ndecided = 20\npassed = \"50%\"\nturnout = \"50%\"");
    let own =
        place_with(scenario, &unknown).json(&words("run now.toml --replicates 2 --plots none"));
    let [decided, passed, turnout] =
        ["decided", "passed", "turnout"].map(|it| simulated(&own["habits"]["facts"], it));
    let facts = format!(
        "[facts.{kind}]\nover = \"10 years\"\ndecided = {:.0}\npassed = {passed:.3}\nturnout = {turnout:.3}",
        10.0 * decided
    );

    let place = place_with(scenario, &facts);
    let sets = spoiling.iter().flat_map(|edit| ["--set", edit]);
    place.printed(&["edit", "now.toml"].into_iter().chain(sets).collect::<Vec<_>>());
    let agreements = |file: &str| {
        // Two runs can leave a count far off by chance, and its verdict open.
        let report = place.json(&["run", file, "--replicates", "2", "--plots", "none"]);
        ["decided", "passed", "turnout"]
            .map(|it| check(&report["habits"]["facts"], it)["agrees"] != false)
    };

    assert!(agreements("now.toml").iter().filter(|it| !**it).count() >= 2, "nothing was spoilt");
    let said = printed(&place, FIT);
    assert_eq!(agreements("matched.toml"), [true; 3], "{said}");
}

const WORSE: &str = "{ normal = { mean = 0, sd = 1 } }";

#[test]
#[ignore = "gate"]
fn the_facts_of_a_board_come_back() {
    let merit = format!("proposals.prizes.merit={WORSE}");
    assert_recovers(
        JURY,
        "prize",
        &["proposals.prizes.arrivals=3 per month", &merit, "bodies.jury.meets.attendance=50%"],
    );
}

#[test]
#[ignore = "gate"]
fn the_facts_of_a_token_vote_come_back() {
    let merit = format!("proposals.requests.merit={WORSE}");
    let spoiling = [
        "proposals.requests.arrivals=0.7 per week",
        &merit,
        "people.large_holders.turnout=60%",
        "people.medium_holders.turnout=55%",
    ];
    assert_recovers(&library_text("nouns"), "spending", &spoiling);
}

#[test]
#[ignore = "gate"]
fn the_facts_of_a_grant_round_come_back() {
    let round = "round = { body = \"jury\", every = \"90 days\", budget = 200_000, by = { best_scores = { least = \"50%\" } } }";
    let (people, _) = JURY.split_once("[[decisions").unwrap();
    let people = people.replace("count     = 5", "count = 15\nturnout = \"70%\"");
    let people = people.replace(
        "[bodies.jury]\nkind  = \"council\"\nmeets",
        "[bodies.jury]\nkind = \"council\"\n# meets",
    );
    let scenario = format!("{people}[[decisions.prize.route]]\nname = \"round\"\n{round}\n");

    let merit = format!("proposals.prizes.merit={WORSE}");
    assert_recovers(
        &scenario,
        "prize",
        &["proposals.prizes.arrivals=3 per month", &merit, "people.jurors.turnout=40%"],
    );
}

#[test]
fn a_wait_that_the_steps_cannot_give_counts_as_preparation_and_moves_no_rule() {
    let text = library_text("python_council");
    let place = place_with(&text, "[facts.pep]\ndecided = 60\nwait = \"139 days\"");
    let report = place.json(&words(FIT));

    assert_eq!(check(&report["facts"], "wait")["agrees"], true);
    assert_eq!(check(&report["facts"], "decided")["agrees"], true);
    let paths: Vec<&Value> =
        report["moves"].as_array().unwrap().iter().map(|it| &it["path"]).collect();
    assert_eq!(paths, ["proposals.peps.arrivals", "decisions.pep.preparation"]);
    assert!(report["sentences"][1].as_str().unwrap().starts_with("Matched: median wait"));
}

#[test]
#[ignore = "gate"]
fn an_amendment_takes_the_matched_values_and_then_costs_more_days() {
    let place = place_with(JURY, "[facts.prize]\ndecided = 10\nobjected = \"10%\"");
    let (common, _) = JURY.split_once("optimistic").unwrap();
    place.write(
        "vote.toml",
        format!("{}vote = {{ body = \"donors\" }}", common.replace("may object", "vote")),
    );
    place.printed(&words(FIT));

    let compare = |file: &str| place.json(&["compare", file, "vote.toml", "--replicates", "60"]);
    let rise = |report: &Value| waits(report)[1] - waits(report)[0];
    let matched = compare("matched.toml");
    assert!(rise(&compare("now.toml")) < 7.0);
    assert!((13.0..20.0).contains(&rise(&matched)), "{:?}", waits(&matched));
    assert!(matched["scenarios"][1]["command"].as_str().unwrap().contains("people.donors.theta="));
}

#[test]
#[ignore = "gate"]
fn a_value_that_the_amendment_changes_stays() {
    let place = place_with(JURY, "[facts.prize]\ndecided = 10\nobjected = \"10%\"");
    place.write("strict.toml", JURY.replace("theta     = 0.1", "theta = 0.37"));
    place.printed(&words(FIT));

    let report = place.json(&words("compare matched.toml strict.toml --replicates 4"));
    assert!(!report["scenarios"][1]["command"].as_str().unwrap().contains("theta"));
}

#[test]
#[ignore = "gate"]
fn rare_special_meetings_make_an_amendment_wait_for_months() {
    let wait = |facts: &str| {
        let line = format!("compare now.toml --with members:{MEMBERS_DECIDE} --replicates 40");
        waits(&place_with(SOCIETY, facts).json(&words(&line)))[1]
    };
    assert!(wait("") < 60.0);
    assert!(
        wait("[facts.purchase]\ndecided = 5\nspecial_meetings = { members = \"1 per 9 years\" }")
            > 120.0
    );
}

#[test]
fn the_copy_is_the_same_on_any_threads_and_marks_what_moved() {
    let place = place_with(JURY, "[facts.prize]\ndecided = 40\npassed = \"60%\"");
    let [one, three] = [1, 3].map(|threads| {
        place.printed(&words(&format!("{FIT} --threads {threads}")));
        place.read("matched.toml")
    });

    assert_eq!(one, three);
    assert!(
        one.lines().any(|line| line.starts_with("arrivals") && line.ends_with("# fitted")),
        "{one}"
    );
    assert!(one.contains(JURY.split_once("[[decisions").unwrap().1), "a rule has changed");
}

#[test]
fn a_second_match_keeps_the_first_old_value() {
    let place = place_with(JURY, "[facts.prize]\ndecided = 30");
    place.printed(&words(FIT));
    place.printed(&words("edit matched.toml --set facts.prize.decided=60"));
    place.printed(&words("fit matched.toml --out again.toml"));

    let file: toml::Table = place.read("again.toml").parse().unwrap();
    assert_eq!(
        file["facts"]["prize"]["fitted"]["proposals.prizes.arrivals"][0].as_str(),
        Some("1 per 30 days")
    );
}

#[test]
fn a_scenario_without_facts_is_refused() {
    assert!(place_with(JURY, "").exits(FIT, 2).contains("[facts.prize]"));
}

#[test]
fn a_fact_that_cannot_be_matched_leaves_its_assumption_as_it_was() {
    let place = place_with(SOCIETY, "[facts.purchase]\ndecided = 5000");
    let report = place.json(&words(FIT));
    assert_eq!(check(&report["facts"], "decided")["agrees"], false);
    assert_eq!(place.read("matched.toml"), place.read("now.toml"));
}

#[test]
#[ignore = "gate"]
fn a_copy_of_an_earlier_match_takes_the_values_of_a_later_one() {
    let place = place_with(JURY, "[facts.prize]\ndecided = 30");
    place.printed(&words(FIT));
    place.write("copy.toml", place.read("matched.toml"));
    place.printed(&words("edit matched.toml --set facts.prize.decided=60"));
    place.printed(&words("fit matched.toml --out again.toml"));

    let report = place.json(&words("compare again.toml copy.toml --replicates 4"));
    assert_eq!(report["pairs"][0]["metrics"]["decisions_per_month"]["difference"], 0.0);
}

#[test]
#[ignore = "gate"]
fn a_comparison_warns_where_the_matched_values_do_not_reach_a_rule_set() {
    let place = place_with(JURY, "[facts.prize]\ndecided = 30");
    place.write("plain.toml", JURY);
    place.write("renamed.toml", JURY.replace("proposals.prizes", "proposals.awards"));
    place.printed(&words(FIT));

    let compare = |files: &str| printed(&place, &format!("compare {files} --replicates 4"));
    assert!(compare("plain.toml matched.toml").contains("Put that file first"));
    assert!(compare("matched.toml renamed.toml").contains("has no proposals.prizes."));
    assert!(!compare("matched.toml plain.toml").contains("Warning"));
}

/// Fits a scenario to facts that it must then agree with, and returns the matched scenario.
fn matched(scenario: &str, facts: &str) -> Scenario {
    let place = place_with(scenario, &format!("[facts.request]\nover = \"10 years\"\n{facts}"));
    let said = printed(&place, FIT);
    assert!(!said.contains("Cannot match"), "{said}");
    parse(&place.read("matched.toml"))
}

const FUND: &str = include_str!("../../../rates/guards/veto.toml");

#[test]
fn too_many_objections_are_matched_by_the_members_and_not_by_better_ideas() {
    let wary = FUND.replace("count = 8", "count = 12, theta = 0.1, alpha = 1, rho = 1")
        + "vigilance.second_look = 0";
    let fitted = matched(&wary, "decided = 300\npassed = \"95%\"\nobjected = \"5%\"");

    assert!(fitted.groups[0].theta.median() > 0.5);
    assert!(fitted.sources[0].merit.median() < 1.0);
}

#[test]
fn frequent_objections_are_matched_by_members_who_do_not_ask_first() {
    let fitted = matched(FUND, "decided = 300\nobjected = \"40%\"");

    assert!(fitted.groups[0].theta.median() >= 0.0);
    assert_eq!(fitted.organisation.vigilance.second_look.num, 0);
}

#[test]
fn a_low_turnout_lowers_a_stated_diligence() {
    let board = include_str!("../../../rates/guards/batch.toml")
        .replace("count = 9", "count = 9, diligence = 0.8");
    let fitted = matched(&board, "decided = 220\nturnout = \"50%\"");
    assert!((0.4..0.6).contains(&fitted.groups[0].diligence));
}
