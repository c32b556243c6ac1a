//! Figures that are very small, or rest on few requests, read alike in every report.

use crate::support::{Place, form};

/// Returns a folder with `quick.toml` and `slow.toml`, each with about eight requests a run.
fn with_few_requests() -> Place {
    let place = Place::new();
    for (name, period) in [("quick.toml", "7 days"), ("slow.toml", "30 days")] {
        let scenario = format!(
            r#"schema = 1
question = "How long do few requests wait?"
horizon = "1 year"
people.members = {{ archetype = "community_member", count = 5, pledge = 100000, seats = ["assembly"] }}
bodies.assembly = {{ kind = "council" }}
cells.workshop = {{ members = 5, work = {{ arrivals = "0.5 per month", size = 6 }} }}
decisions.operational.route = [{{ vote = {{ body = "assembly", period = "{period}" }} }}]
"#
        );
        place.write(name, scenario);
    }
    place
}

#[test]
fn compare_shows_the_wait_of_a_row_only_if_it_has_enough_requests() {
    let place = with_few_requests();
    for (replicates, waits) in [("2", ["too few to tell"; 2]), ("10", ["7 days", "30 days"])] {
        let args = ["compare", "quick.toml", "slow.toml", "--quick", "--replicates", replicates];
        assert_eq!(form::texts(form::line(&place.json(&args), "mean_wait")), waits);
    }
}

#[test]
fn summarize_states_value_for_money_as_its_table_does() {
    let place = with_few_requests();
    place.printed(&["run", "quick.toml", "--replicates", "2", "--plots", "none", "--out", "out"]);
    let text = place.printed(&["summarize", "out", "--metrics", "value_for_money"]);

    let row = text.lines().find(|line| line.starts_with("2  ")).unwrap();
    let mean = row.split_whitespace().nth(1).unwrap();
    assert!(mean.parse::<f64>().unwrap() > 0.0);
    assert!(text.starts_with(&format!("Value for money: {mean}.")), "{text}");
}

#[test]
fn compare_states_value_for_money_only_as_an_index() {
    let place = Place::new();
    place.write(
        "fund.toml",
        r#"schema = 1
question = "Is anything worth its money?"
horizon = "1 year"
people.members = { archetype = "domain_expert", count = 5, pledge = 100000, seats = ["assembly"] }
bodies.assembly = { kind = "council" }
proposals.repairs = { body = "assembly", kind = "operational", pays = "at_once", arrivals = "2 per month", size = 1000 }
decisions.operational.route = [{ vote = { body = "assembly", period = "7 days" } }]
"#,
    );

    for (merit, expected) in [
        ("2", "Value for money (now = 100) 100 100"),
        ("-0.2", "Value for money \u{2013} \u{2013}"),
    ] {
        let merit = format!("--set=proposals.repairs.merit={merit}");
        let longer = "--with=Longer:decisions.operational.route.0.vote.period=14 days";
        let args = ["compare", "fund.toml", &merit, longer, "--quick", "--replicates=10", "--all"];
        let screen = place.printed(&args);

        let line = screen.lines().find(|line| line.starts_with(" Value for money")).unwrap();
        assert_eq!(line.split_whitespace().collect::<Vec<_>>().join(" "), expected, "{screen}");
    }
}
