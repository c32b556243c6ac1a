//! A request's wait: whom it counts, its preparation, and the days for which it is put off.

mod preparation;
mod put_off;

use crate::support::Place;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::metrics::Recorder;
use folkmoot_engine::scenario::Scenario;

/// Returns a committee of nine that decides on grants. `more` completes the file.
fn fund(meets: &str, step: &str, more: &str) -> String {
    format!(
        r#"schema = 1
question = "How long does it take?"
horizon = "2 years"
people.askers = {{ archetype = "community_member", count = 30, seats = ["askers"] }}
people.committee = {{ archetype = "community_representative", count = 9, seats = ["committee"] }}
bodies.askers = {{ kind = "stakeholder_group" }}
bodies.committee = {{ kind = "council"{meets} }}
decisions.grant.brought_by = ["askers"]
decisions.grant.route = [{{ name = "step", {step} }}]
{more}
"#
    )
}

const GRANTS: &str = r#"proposals.grants = { body = "askers", kind = "grant", arrivals = "40 per year", size = 100 }"#;

fn load(text: &str) -> Scenario {
    Scenario::load_text("fund.toml".as_ref(), text, &[]).expect("the scenario is valid").0
}

/// Returns the record and the events of one run.
fn run(scenario: &Scenario, replicate: u64) -> (Recorder<'_>, Vec<Event>) {
    let mut simulation = Simulation::new(scenario, replicate);
    let mut record = Recorder::new(scenario).without_formal_power();
    let mut events = Vec::new();
    for _ in 0..scenario.horizon.0 {
        simulation.step();
        record.observe(simulation.world(), simulation.events());
        events.extend(simulation.events());
    }
    (record, events)
}

fn on_one_line(place: &Place, args: &[&str]) -> String {
    place.printed(args).split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn a_rejected_request_has_no_wait_and_every_other_has_one() {
    let step = r#"vote = { body = "committee", period = "3 days", quorum.participation = "50%" }"#;
    let scenario =
        load(&fund("", step, &GRANTS.replace("100", "100, merit = 0, selective = false")));
    let mut outcomes = Vec::new();

    for replicate in 0..5 {
        let (record, _) = run(&scenario, replicate);
        for history in &record.histories {
            let outcome = format!("{:?}", history.outcome);
            assert_eq!(record.wait_of(history).is_none(), outcome == "Some(Rejected)");
            outcomes.push(outcome);
        }
    }
    for outcome in ["Some(Executed)", "Some(Rejected)", "Some(Lapsed)"] {
        assert!(outcomes.iter().any(|it| it == outcome), "no request is {outcome}");
    }
}

#[test]
fn more_signatures_never_look_faster() {
    let place = Place::new().with_plots("none");
    let step = r#"council = { body = "committee", approvals = 2 }"#;
    let weak = GRANTS.replace("100", "100, merit = -0.3, selective = false");
    place
        .write("fund.toml", fund("", step, &format!("{weak}\nvigilance.signs_within = '30 days'")));

    let five = "five:decisions.grant.route.step.council.approvals=5";
    let eight = "eight:decisions.grant.route.step.council.approvals=8";
    let report =
        place.json(&["compare", "fund.toml", "--with", five, "--with", eight, "--replicates=10"]);
    let figures = report["authority"]["figures"][0].as_array().expect("the row has figures");
    let waits: Vec<f64> = figures.iter().filter_map(|it| it["wait_days"].as_f64()).collect();
    assert!(waits.len() == 3 && waits.is_sorted(), "{waits:?}");
}

#[test]
fn a_comparison_of_exit_terms_says_what_work_is_left_if_the_lead_funder_leaves() {
    let place = Place::new().with_plots("none");
    let partnership = concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/partnership.toml");
    let no_refund = "locked:exit.takes='nothing'";
    let args = ["compare", partnership, "--with", no_refund, "--honest", "--replicates=4"];

    let report = place.json(&args);
    let work =
        crate::support::form::values(crate::support::form::line(&report, "work_after_exit_share"));
    assert!(work[0] < 0.85 && work[1] > 0.95, "{work:?}");
    assert!(on_one_line(&place, &args).contains("then done in two years (if it stays = 100)"));
}
