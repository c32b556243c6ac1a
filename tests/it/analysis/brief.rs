//! The page that funders get: what it says is true of what came out, and a browser shows nothing
//! but that.

use crate::support::{Place, form};
use serde_json::{Value, json};
use std::fs;
use std::process::Output;

/// One large funder and four small ones, who vote on the work of one team.
const MEMBERS: &str = r#"
schema = 1
title = "Equal votes"
question = "Who should decide?"
horizon = "120 days"
seed = 7
[people.patron]
archetype = "strategic_partner"
count = 1
seats = ["members"]
pledge = 90_000
turnout = "100%"
[people.members]
archetype = "strategic_partner"
count = 4
seats = ["members"]
pledge = 2_000
[bodies.members]
kind = "community"
[cells.workshop]
members = 4
work = { arrivals = "4 per month", size = 400 }
[[decisions.operational.route]]
vote = { body = "members", period = "14 days", quorum = { participation = "20%" } }
"#;

/// A rule set that is faster, and in which the large funder decides alone.
const PATRON: [&str; 4] = [
    "--with",
    "Patron:decisions.operational.route.vote.vote.weight=\"contribution\"",
    "--with",
    "Patron:decisions.operational.route.vote.vote.period=\"2 days\"",
];

/// A rule set that differs only in its name.
const TWIN: [&str; 2] = ["--with", "Twin:title=\"Twin\""];

const RESEARCHERS: [&str; 2] = ["--for", "researchers"];

const QUICK: [&str; 3] = ["--quick", "--replicates", "20"];

/// Runs `brief` on [`MEMBERS`] without a browser, and returns its output and the page, if it wrote
/// one.
fn brief(args: &[&[&str]]) -> (Output, String) {
    let place = Place::new();
    place.write("members.toml", MEMBERS);
    let done = place.folkmoot(&[vec!["brief", "members.toml"], args.concat()].concat());
    let page = fs::read_to_string(place.path("output/brief/brief.html")).unwrap_or_default();
    (done, page.replace('\u{a0}', " "))
}

/// What the terminal says, and the page.
fn written(args: &[&[&str]]) -> (String, String) {
    let (done, page) = brief(args);
    assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
    (String::from_utf8(done.stdout).expect("it prints text"), page)
}

fn report(args: &[&[&str]]) -> (Value, String) {
    let (json, page) = written(&[args, &[&["--json"]]].concat());
    (serde_json::from_str(&json).expect("it prints JSON"), page)
}

fn items(list: &Value) -> &[Value] {
    list.as_array().expect("a list")
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a string")
}

/// Returns the part of a page between two pieces of its markup.
fn between<'p>(page: &'p str, start: &str, end: &str) -> &'p str {
    page.split_once(start)
        .and_then(|(_, rest)| rest.split_once(end))
        .unwrap_or_else(|| panic!("no {start}"))
        .0
}

#[test]
#[ignore = "gate"]
fn the_page_says_what_is_traded_and_chooses_only_by_a_given_priority() {
    let (said, page) = written(&[&PATRON, &QUICK]);
    assert!(said.starts_with("‘Equal votes’ or ‘Patron’?\n"), "{said}");
    assert!(!page.contains("Choose") && !said.contains("Choose"));

    let (json, _) = report(&[&PATRON, &QUICK]);
    assert_eq!(form::texts(form::line(&json, "mean_wait")), ["14 days", "2 days"]);
    let lines = form::lines(&json);
    let patron = lines.iter().find(|it| it["label"] == "Spending that the patron can stop");
    assert_eq!(form::texts(patron.expect("the patron is a side"))[1], "100 %");

    let (said, _) = written(&[&PATRON, &QUICK, &["--priority", "power"]]);
    assert!(said.contains("Choose ‘Equal votes’, by your priorities."), "{said}");
    assert!(said.contains("speed comes first, choose ‘Patron’."), "{said}");

    let (said, _) = written(&[&PATRON, &QUICK, &["--priority", "speed"]]);
    assert!(said.contains("Choose ‘Patron’, by your priorities."), "{said}");
    assert!(said.contains("The priorities, in order: speed, power, delivery, safety."), "{said}");
}

#[test]
fn the_authors_summary_stands_above_the_table() {
    let (_, page) = written(&[&["--with", "Twin:summary=\"Nothing changes.\""], &QUICK]);
    assert!(between(&page, "</h1>", "<table").contains("Nothing changes."));
}

#[test]
#[ignore = "slow"]
fn other_assumptions_are_judged_by_the_same_priority() {
    let options = ["--replicates", "20", "--priority", "speed"];
    let (_, page) = written(&[&PATRON, &options, &RESEARCHERS]);
    assert!(page.contains("Of 160 plausible sets of assumptions, the choice is ‘Patron’ in 160"));
}

#[test]
fn speed_is_decided_by_the_wait_that_screens_show() {
    let (json, _) = report(&[&PATRON, &QUICK, &["--priority", "speed"]]);
    assert_eq!(json["recommendation"]["decided_by"], "request_wait_days");
}

#[test]
fn the_json_has_the_recommendation_and_the_numbers_of_the_page() {
    let (json, page) = report(&[&PATRON, &QUICK]);
    assert_eq!(json["recommendation"]["rule_set"], "Equal votes");
    assert_eq!(json["recommendation"]["decided_by"], "formal_power_top");
    assert_eq!(json["priority"], json!(["power", "delivery", "safety", "speed"]));
    let speed_first =
        items(&json["other_orders"]).iter().filter(|order| order["priority"][0] == "speed");
    assert_eq!(
        speed_first.map(|order| text(&order["rule_set"])).collect::<Vec<_>>(),
        ["Patron"; 6]
    );
    assert_eq!(form::page_faults(&json, &page), [""; 0]);

    // Five equal votes, and a member with 90 of 98 votes.
    let top = items(&json["power_balance"])
        .iter()
        .map(|balance| format!("{:.2}", balance["top_member"].as_f64().unwrap_or(0.0)));
    assert_eq!(top.collect::<Vec<_>>(), ["0.20", "1.00"]);
}

#[test]
fn rules_that_are_the_same_make_no_difference() {
    let (json, _) = report(&[&TWIN, &QUICK]);
    assert_eq!(form::lines(&json).iter().find(|line| line["differs"] == true), None);
    assert_eq!(form::remark(form::line(&json, "followed_work")), "little");
}

#[test]
fn an_attack_is_presented_as_a_test_and_honest_removes_every_word_of_it() {
    let plan = r#"[{ self_deal = { share_of_pool = "5%", diverted = "50%", every = "30 days" } }]"#;
    let attack =
        format!(r#"adversary={{ insiders = {{ group = "members", seats = 2 }}, plan = {plan} }}"#);
    let (_, page) = written(&[&PATRON, &QUICK, &["--set", &attack]]);
    let stolen = between(&page, "class=\"grid grid-theft\"", "data-line=\"money_stolen\"");
    assert!(stolen.contains("How much is stolen if two of the members overcharge?"), "{stolen}");

    let (_, page) = written(&[&PATRON, &QUICK, &["--set", &attack, "--honest"]]);
    let page = between(&page, "<main>", "<footer");
    assert!(page.contains("Everybody is honest"));
    assert_eq!(["attack", "steal", "stole"].into_iter().find(|word| page.contains(word)), None);
}

#[test]
fn an_unknown_or_repeated_priority_is_refused_with_a_hint() {
    for (list, hint) in [
        ("power,sped", "did you mean `speed`?"),
        ("speed,speed", "remove one"),
        ("", "separate them with commas"),
    ] {
        let (done, page) = brief(&[&TWIN, &["--priority", list, "--json"]]);
        let said = String::from_utf8_lossy(&[done.stdout, done.stderr].concat()).into_owned();
        assert!(
            done.status.code() == Some(2)
                && page.is_empty()
                && said.contains(&format!("\"hint\":\"{hint}")),
            "{said}"
        );
    }
}

#[test]
fn a_few_trials_are_too_few_to_choose() {
    let (said, _) = written(&[&PATRON, &["--quick", "--replicates", "19", "--priority", "power"]]);
    assert!(said.contains("Too few runs to choose") && !said.contains("Choose"), "{said}");
}

#[test]
fn a_rule_set_that_decides_nothing_is_out() {
    let stalled = [
        ["--set", "decisions.operational.route.vote.vote.weight=\"contribution\""],
        ["--with", "Stalled:decisions.operational.route.vote.vote.weight=\"per_seat\""],
        ["--with", "Stalled:decisions.operational.route.vote.vote.period=\"600 days\""],
    ];
    let (json, page) = report(&[&stalled.concat(), &QUICK, &["--priority", "power"]]);
    assert_eq!(json["recommendation"]["rule_set"], "Equal votes");
    assert_eq!(json["recommendation"]["unworkable"], json!(["Stalled"]));
    assert!(page.contains("‘Stalled’ is out: it "));
}

#[test]
#[ignore = "gate"]
fn the_flagship_agrees_with_compare() {
    let place = Place::new();
    let files = ["funder_control", "partnership"]
        .map(|name| format!("{}/scenarios/{name}.toml", env!("CARGO_MANIFEST_DIR")));
    let json =
        |verb: &str, args: &[&str]| place.json(&[&[verb, &files[0], &files[1]], args].concat());
    let brief = json("brief", &["--quick", "--replicates", "4"]);
    let compared = json("compare", &["--honest", "--replicates", "4"]);
    assert_eq!(brief["rights"]["voting_power"], compared["rights"]["voting_power"]);
    for id in ["mean_wait", "followed_work"] {
        assert_eq!(form::texts(form::line(&brief, id)), form::texts(form::line(&compared, id)));
    }
}

#[test]
fn rules_that_differ_are_never_described_as_the_same() {
    let cases = [
        ("on_lapse={ revise = { at_most = 1, takes = \"1 day\" } }", "revise"),
        ("vote.rounding=\"floor\"", "rounded down"),
    ];
    for (edit, told) in cases {
        let with = format!("Other:decisions.operational.route.vote.{edit}");
        let (_, page) = written(&[&["--with", &with, "--quick", "--replicates", "2"]]);
        assert!(page.contains(told) && !page.contains("The same rules"), "{edit}: {told}");
    }
}

#[test]
fn the_page_asks_nobody_and_runs_nothing() {
    let with = [
        "--with",
        "<script>alert(1)</script>:decisions.operational.route.vote.vote.period=\"2 days\"",
    ];
    let (_, page) = written(&[&with, &["--quick", "--replicates", "30"]]);
    assert!(
        page.contains("&#60;script&#62;alert(1)&#60;/script&#62;"),
        "the name stands there as it was typed"
    );
    assert!(!page.contains("<script") && !page.contains("http") && page.len() < 1_000_000);
    let (_, one) = written(&[&with, &["--quick", "--replicates", "30", "--threads", "1"]]);
    assert!(page == one, "threads change nothing");
}

#[test]
fn the_default_folder_keeps_its_brief_unless_the_rule_sets_are_the_same() {
    let place = Place::new();
    let rules = place.read("small.toml");
    fs::create_dir(place.path("other")).unwrap();
    place.write("other/small.toml", &rules);
    let brief = |words: &str, code| {
        place.exits(
            &format!("brief {words} --with five:people.core.count=5 --quick --replicates 2"),
            code,
        );
        place.read("output/brief/brief.html")
    };

    let first = brief("small.toml", 0);
    assert!(brief("other/small.toml", 2) == first);
    assert!(brief("small.toml --set people.core.count=3", 2) == first);

    place.write("small.toml", format!("starts_on = '1 April'\n{rules}"));
    assert!(brief("./small.toml --seed 9", 0) != first);
    assert!(brief("other/small.toml --out output/brief", 0).contains("other/small.toml"));
}
