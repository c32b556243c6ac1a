//! What the reports say of an organisation's own requests.

use crate::support::Place;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::requests::demand::HonestDemand;
use std::fs;
use std::path::Path;

const FUND: &str = r#"
schema   = 1
question = "Should the officer approve more?"
currency = "€"
horizon  = "1 year"

treasury.balance  = 100_000
people.applicants = { archetype = "community_member", count = 9, seats = ["applicants"] }
people.trustees   = { archetype = "community_representative", count = 5, seats = ["trustees"] }
people.officer    = { archetype = "core_team_member", count = 1, seats = ["officer"] }
bodies.applicants = { kind = "stakeholder_group" }
bodies.trustees   = { kind = "council" }
bodies.officer    = { kind = "council" }
proposals.grants  = { body = "applicants", kind = "grant", table = "grants.csv" }

decisions.grant.route = [
    { name = "officer", executive = { body = "officer" } },
    { name = "trustees", when = { cost_above = 500 }, vote = { body = "trustees", period = "10 days" } },
]
"#;

/// The last request comes too late to be decided in a run of one year.
const GRANTS: &str = "Date,Amount,Applicant,Status\n2026-01-10,500,Quercus,paid\n\
                      2026-03-01,500.01,Zelkova,paid\n2026-07-01,2000,Quercus,paid\n\
                      2026-07-02,2000.01,Zelkova,paid\n2026-12-30,4000,Quercus,paid\n";

const HIGHER_LIMIT: &str = "decisions.grant.route.trustees.when.cost_above=2000";

fn fund() -> Place {
    let place = Place::new().with_plots("none");
    place.write("fund.toml", FUND);
    place.write("higher.toml", FUND.replace("cost_above = 500", "cost_above = 2000"));
    place.write("grants.csv", GRANTS);
    place
}

fn in_one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn the_requests_and_the_money_of_a_year_are_counted_in_the_table() {
    let place = fund();
    let printed =
        place.exits(&format!("run fund.toml --set {HIGHER_LIMIT} --replicates 2 --out out"), 0);

    let rows = place.rows("out/authority.csv");
    let figures: Vec<[&str; 2]> = rows
        .iter()
        .map(|row| ["requests_per_year", "money_per_year"].map(|it| row[it].as_str()))
        .collect();
    assert_eq!(figures, [["3", "3000.01"], ["2", "6000.01"]]);
    assert!(in_one_line(&printed).contains("The table lists no refused request"), "{printed}");
}

#[test]
fn a_comparison_counts_the_requests_that_would_have_taken_other_steps() {
    let printed = fund().exits("compare fund.toml higher.toml --replicates 2 --quick", 0);
    let line = "Your 5 requests of 2026 (€9 000), from 10 January to 30 December, are simulated \
                as they came: 2 of them (€2 500) would have taken other steps.";
    assert!(in_one_line(&printed).contains(line), "{printed}");
}

#[test]
fn a_comparison_counts_the_requests_that_a_total_or_a_cap_would_have_touched() {
    for (edit, expected) in [
        (
            "bodies.officer.limit={amount=100,per='year',beyond='trustees'}",
            "1 of them (€500) would have taken other steps.",
        ),
        (
            "decisions.grant.limit={amount=4_000,per='year'}",
            "2 of them (€6 000) would have taken other steps, with 2 left unpaid.",
        ),
    ] {
        let command = format!("compare fund.toml --with Limit:{edit} --replicates 2 --quick");
        let printed = fund().exits(&command, 0);
        assert!(in_one_line(&printed).contains(expected), "{printed}");
    }
}

#[test]
fn fit_checks_no_count_of_a_table_and_moves_nothing_if_its_facts_agree() {
    let place = fund();
    let status =
        |at: u32| ["paid", "withdrawn", "declined"][usize::from(at < 16) + usize::from(at < 4)];
    let rows = (0..52)
        .map(|at| format!("2026-{:02}-{:02},900,{}\n", at % 12 + 1, at % 28 + 1, status(at)));
    place.write("grants.csv", "Date,Amount,Status\n".to_owned() + &rows.collect::<String>());

    let printed = place.exits("fit fund.toml --json --out matched.toml", 0);
    let fitted: serde_json::Value = serde_json::from_str(printed.lines().next().unwrap()).unwrap();
    let facts: Vec<_> = fitted["facts"].as_array().unwrap().iter().map(|it| &it["fact"]).collect();
    assert_eq!(facts, ["passed"]);
    assert_eq!(fitted["moves"], serde_json::json!([]), "{printed}");
}

#[test]
fn a_total_is_sized_by_the_busiest_period_round_the_end_of_the_table() {
    let scenario = Scenario::load(fund().path("fund.toml")).unwrap();
    let demand = HonestDemand::of_money(&scenario, |_| true).unwrap();
    for (days, margin, total) in
        [(2.0, 0.0, 4_000.01), (12.0, 0.0, 4_500.0), (12.0, 2.0, 6_750.0), (730.0, 0.0, 18_000.04)]
    {
        assert!((demand.within(days, margin) - total).abs() < 1e-6, "{days} days");
    }
}

#[test]
fn fit_sets_a_rate_from_the_number_decided() {
    let place = fund();
    let drawn = FUND.replace("table = \"grants.csv\"", "arrivals = \"10 per year\", size = 300");
    place.write("drawn.toml", drawn + "facts.grant = { decided = 72 }\n");
    place.exits("fit drawn.toml --out matched.toml", 0);

    let matched = Scenario::load(place.path("matched.toml")).unwrap();
    assert!((matched.sources[0].per_year() - 72.0).abs() < 1e-9);
}

/// Returns the text of all files in a folder, at any depth.
fn all_text(folder: &Path) -> String {
    let mut text = String::new();
    for entry in fs::read_dir(folder).expect("the folder exists") {
        let path = entry.expect("the folder can be listed").path();
        if path.is_dir() {
            text += &all_text(&path);
        } else {
            text += &String::from_utf8_lossy(&fs::read(path).expect("the file can be read"));
        }
    }
    text
}

#[test]
#[ignore = "gate"]
fn no_command_shows_or_stores_the_name_of_an_asker() {
    let place = fund();
    let veto =
        "optimistic = { body = \"trustees\", window = \"7 days\", objections = { seats = 1 } }";
    let vote = "vote = { body = \"trustees\", period = \"10 days\" }";
    place.write("veto.toml", FUND.replace(vote, veto));

    let mut said = String::new();
    for command in [
        "check fund.toml --resolved",
        "explain fund.toml --defaults",
        "trace fund.toml",
        "power fund.toml --replicates 2",
        "run fund.toml --replicates 2 --out out/run",
        "verify out/run",
        "brief fund.toml higher.toml --replicates 2 --quick --out out/brief",
        "sweep veto.toml --vary veto --replicates 2 --out out/sweep",
        "verify out/sweep",
        "stress fund.toml --replicates 10 --no-mitigations --out out/stress",
        "fit fund.toml --out out/matched.toml",
        "check out/matched.toml",
    ] {
        said += &place.exits(command, 0);
    }

    said += &all_text(&place.path("out"));
    assert!(said.contains("asker = 2") && !said.to_lowercase().contains("zelkova"));
}
