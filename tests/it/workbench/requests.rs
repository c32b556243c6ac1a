//! The picture of where requests go agrees with the engine's events, and with the form.

use super::tables::{Page, list};
use super::what_ifs::{edit, open, scenarios_below};
use crate::support::form;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_workbench::results::Runner;
use folkmoot_workbench::session::Session;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::atomic::AtomicBool;

const SIGNED: &str = "currency\t$
in the bank\t500 000
name\tpeople\tdecides
Board\t5\tevery month
Treasurer\t1\ton any day
decision\tasked by\ta year\ttypically\tBoard\tTreasurer
Repair\tBoard\tabout 12\t900\tmajority\tone signs
Event\tBoard\tabout 12\t100\tmajority
";

/// Returns the summary and the picture.
fn results(session: &Session) -> (Value, Value) {
    let task = session.staged().expect("it is valid");
    let (summary, picture) =
        Runner::new(1).meeting(task, 2, &AtomicBool::new(false)).expect("it ends");
    (json!(summary), json!(picture))
}

fn number(value: &Value) -> f64 {
    value.as_f64().expect("it is a number")
}

/// Checks each drawn request against a run of the engine alone, and that the parts of the wait add
/// up.
fn check(session: &Session) -> Value {
    let (_, picture) = results(session);
    let scenarios = session.staged().expect("it is valid").pair.scenarios();

    for (side, scenario) in list(&picture["sides"]).iter().zip(scenarios) {
        let mut sim = Simulation::new(scenario, number(&picture["replicate"]) as u64);
        let mut submitted = BTreeMap::new();
        let mut decided = BTreeMap::new();
        while sim.step() {
            let day = f64::from(sim.world().now().0 - 1) * scenario.clock.days_per_tick();
            let table = sim.world().proposals();
            let name = |at: usize| {
                format!(
                    "{}-{}",
                    scenario.sources[table.source()[at].idx()].name,
                    u64::from(table.arrival()[at]) + 1
                )
            };
            for event in sim.events() {
                match *event {
                    Event::Submitted(id) => _ = submitted.insert(name(id.idx()), day),
                    Event::Decided(id, outcome) => {
                        _ = decided.insert(name(id.idx()), (day, outcome));
                    }
                    _ => {}
                }
            }
        }

        for mark in list(&side["marks"]).iter().filter(|it| it["name"] != "") {
            let name = mark["name"].as_str().expect("it is a text");
            let ends = match decided.get(name).map(|it| it.1) {
                None => "open",
                Some(Outcome::Executed) => "paid",
                Some(Outcome::Lapsed) => "unanswered",
                Some(Outcome::Unfunded) => "no_money",
                Some(_) => "rejected no_money",
            };
            assert!(ends.split(' ').any(|end| mark["end"] == end), "{}: {mark}", scenario.name);

            // So it is in exactly one box or pile on every day since it was made.
            let days: Vec<f64> = list(&mark["steps"])
                .iter()
                .map(|it| number(&it[1]))
                .chain(mark["decided"].as_f64())
                .collect();
            assert!(
                days.is_sorted() && (days[0] - submitted[name]).abs() < 1e-6,
                "{}: {mark}",
                scenario.name
            );
            assert!(
                decided.get(name).is_none_or(|it| (it.0 - number(&mark["decided"])).abs() < 1e-6)
            );
        }

        let parts: f64 = list(&side["boxes"]).iter().map(|it| number(&it["part_days"])).sum();
        assert!(
            (parts - side["wait_days"].as_f64().unwrap_or(0.0)).abs() < 1e-6,
            "{}",
            scenario.name
        );
    }
    picture
}

fn amended() -> Page {
    let mut page = Page::pasted(SIGNED).proposing();
    page.edit(json!({ "edit": "set_cell", "row": "decisions.event", "column": "Board", "value": "two sign" })).expect("it fits");
    page
}

#[test]
#[ignore = "slow"]
fn the_picture_of_every_shipped_scenario_agrees_with_its_run() {
    for path in scenarios_below(Path::new("scenarios")) {
        check(&open(path.to_str().unwrap()));
    }
}

#[test]
fn the_parts_add_up_to_the_wait_of_the_changed_rows_which_is_named() {
    let page = amended();
    let picture = check(&page.session);
    let (summary, _) = results(&page.session);

    let waits = [0, 1].map(|side| number(&picture["sides"][side]["wait_days"]));
    assert_eq!(form::values(form::line(&summary, "mean_wait")), waits);
    assert!(picture["title"].to_string().contains("take for Event requests"), "{picture}");
    assert_eq!(picture["columns"], json!(["Board"]));
}

#[test]
fn a_signer_who_reads_nothing_has_the_requests_that_are_never_answered() {
    let mut page = Page::pasted(SIGNED);
    edit(
        &mut page.session,
        json!({ "op": "set_fact", "path": "people.treasurer.attention", "value": "0" }),
    )
    .unwrap();
    let deadline = "decisions.repair.route.treasurer.lapses_after";
    edit(&mut page.session, json!({ "op": "set_fact", "path": deadline, "value": "30 days" }))
        .unwrap();
    let (_, picture) = results(&page.session);

    let boxes = &picture["sides"][0]["boxes"];
    assert!(boxes[0]["n_unanswered"] == 0 && number(&boxes[1]["n_unanswered"]) > 10.0, "{boxes}");
    assert!(
        picture["lead"]
            .as_str()
            .unwrap()
            .ends_with("lapse unanswered, most often at the Treasurer.")
    );
}

#[test]
#[ignore = "gate"]
fn the_money_falls_on_the_day_of_an_exit_by_what_the_funder_takes() {
    let mut session = open("scenarios/funder_control.toml");
    edit(
        &mut session,
        json!({ "op": "what_if", "id": "funder_leaves", "values": ["lead_funder", "182"] }),
    )
    .unwrap();
    let side = check(&session)["sides"][0].take();

    let exit = list(&side["exits"]).into_iter().find(|it| number(&it["size"]) > 0.3).unwrap();
    let money = list(&side["money_left"]);
    let at = money.iter().position(|it| it["day"] == exit["day"]).unwrap();
    let fall = number(&money[at - 1]["size"]) - number(&money[at]["size"]);
    assert!((fall - number(&exit["size"])).abs() < 0.03, "{fall} {exit}");
}
