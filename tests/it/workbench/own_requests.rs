//! "Use our own requests", and the rates of meetings that an earlier model saved.

use super::map::post;
use super::tables::WORKSHOP;
use crate::support::parse;
use base64::Engine;
use folkmoot_workbench::browser::Worker;
use folkmoot_workbench::take_home::Setup;
use serde_json::{Value, json};

const TABLE: &str = "Day\tAmount\tApplicant\tType\n2024-12-01\t70\tQuercus\tdebit\n\
                     2026-02-01\t100\tZelkova\tdebit\n2026-03-01\t900\tQuercus\tdebit\n\
                     2026-04-01\t300\tZelkova\tdebit\n2026-05-01\t5000\tCity\tcredit\n";

/// Opens the workshop's tables, and returns the path of their first kind of decision with requests.
fn workshop() -> (Worker, String) {
    let mut worker = Worker::new(|_, _| ());
    post(&mut worker, "open", json!({ "tables": WORKSHOP })).expect("the tables are valid");
    let scenario = parse(&texts(&mut worker)[0]);
    (worker, format!("decisions.{}", scenario.kinds[scenario.sources[0].kind.idx()].name))
}

fn texts(worker: &mut Worker) -> [String; 2] {
    let mut setup = post(worker, "setup", json!({})).expect("a scenario is open");
    serde_json::from_value(setup["texts"].take()).expect("it has two texts")
}

fn send(worker: &mut Worker, row: &str, answers: &Value) -> Value {
    let table = base64::engine::general_purpose::STANDARD.encode(TABLE);
    let body = json!({ "row": row, "table": table, "answers": answers });
    post(worker, "requests", body).expect("the table is read")
}

fn answers() -> Value {
    json!({ "only": { "Type": ["debit"] }, "years": [2026] })
}

fn with_table() -> (Worker, String) {
    let (mut worker, row) = workshop();
    send(&mut worker, &row, &answers());
    (worker, row)
}

#[test]
fn the_reader_asks_all_its_questions_at_once_and_changes_nothing() {
    let (mut worker, row) = workshop();
    let before = texts(&mut worker);

    let questions = send(&mut worker, &row, &json!({}))["questions"].take();
    let keys: Vec<&Value> = questions.as_array().unwrap().iter().map(|it| &it["key"]).collect();
    assert_eq!(keys, [&json!(["only", "Type"]), &json!(["years"])]);
    assert_eq!(texts(&mut worker), before);
}

#[test]
fn the_notice_is_the_receipt() {
    let (mut worker, row) = workshop();
    let notice = send(&mut worker, &row, &answers())["notice"].to_string();
    assert!(notice.contains("Using your 3 requests of 2026"), "{notice}");
    assert!(notice.contains("Left out: 1 row by ‘only’, 1 row by ‘years’."), "{notice}");
}

#[test]
fn adding_or_removing_a_team_shares_out_the_same_rows_anew() {
    let rules = "schema = 1\nquestion = '?'\nhorizon = '1 year'\ntreasury.balance = 9_000\n\
                 cells.team = { members = 3, work = { arrivals = '5 per year', size = 5 } }\n\
                 decisions.operational.route = [{ vote = { body = 'own_cell', period = '7 days' } }]\n";
    let mut worker = Worker::new(|_, _| ());
    let meeting = json!({ "stem": "rules", "setup": Setup::new([rules, rules], Vec::new()) });
    post(&mut worker, "open", json!({ "meeting": meeting })).unwrap();
    send(&mut worker, "decisions.operational", &answers());

    for (edit, n_teams) in [
        (json!({ "op": "add_part", "kind": "team", "name": "Other", "amount": "" }), 2),
        (json!({ "op": "remove_part", "path": "cells.team" }), 1),
    ] {
        post(&mut worker, "edit", edit).unwrap();
        let scenario = parse(&texts(&mut worker)[0]);
        let money = scenario.sources.iter().map(|source| source.list().unwrap().money().0);
        assert_eq!((scenario.cells.len(), money.sum::<u64>()), (n_teams, 130_000));
    }
}

#[test]
fn a_table_enters_both_rule_sets_without_its_names_in_one_step_of_undo() {
    let (mut worker, _) = with_table();
    for text in texts(&mut worker) {
        assert_eq!(parse(&text).sources[0].list().unwrap().money().0, 130_000);
        assert!(!text.contains("Zelkova"));
    }

    post(&mut worker, "edit", json!({ "op": "undo" })).unwrap();
    assert_eq!(texts(&mut worker), texts(&mut workshop().0));
}

#[test]
fn a_removed_table_leaves_its_rate_and_its_median() {
    let (mut worker, row) = with_table();
    post(&mut worker, "requests", json!({ "row": row })).unwrap();

    let scenario = parse(&texts(&mut worker)[1]);
    let source = &scenario.sources[0];
    assert!(source.list().is_none());
    assert!((source.per_year() - 3.0).abs() < 1e-9 && (source.cost.median() - 300.0).abs() < 1e-6);
}

#[test]
fn a_saved_meeting_and_a_link_keep_the_list_and_store_it_once() {
    let (mut worker, _) = with_table();
    let setup: Setup =
        serde_json::from_value(post(&mut worker, "meeting", json!({})).unwrap()).unwrap();
    let packed = setup.packed();
    assert_eq!(packed.to_string().matches("2026-03-01").count(), 1);

    let opened: Setup = serde_json::from_value(packed).unwrap();
    assert_eq!(parse(&opened.texts[1]).sources[0].list().unwrap().requests().len(), 3);
}

#[test]
fn a_meeting_of_an_earlier_model_opens_with_the_number_that_its_table_showed() {
    let rules = "schema = 1\nquestion = '?'\nhorizon = '1 year'\n\
                 cells.team = { members = 3, work = { arrivals = '17.14 per year', size = 5 } }\n\
                 decisions.operational.route = []\n";
    for (model, per_year) in [("0.13.0", 12.0), ("0.14.0", 12.0), ("0.15.0", 17.14)] {
        let kept = json!({ "name": "Kept", "texts": [rules, rules] });
        let stored = json!({
            "texts": [rules, rules], "events": {}, "named": [kept], "format": 1, "model_version": model,
        });

        // A page passes its meeting on to its workers, and stores it again.
        let opened: Setup = serde_json::from_value(stored).unwrap();
        let passed_on: Setup = serde_json::from_value(json!(opened)).unwrap();
        let reopened: Setup = serde_json::from_value(passed_on.packed()).unwrap();
        for text in reopened.texts.iter().chain(&reopened.named[0].texts) {
            assert!((parse(text).sources[0].per_year() - per_year).abs() < 1e-9, "{model}: {text}");
        }
    }
}

#[test]
fn a_table_with_both_dates_gives_both_rule_sets_its_preparation() {
    let (mut worker, row) = workshop();
    let mut load = |decided_in: u32| {
        let mut table = "Submitted,Decision date,Amount\n".to_owned();
        for day in 1..=20 {
            table += &format!("2026-01-{day:02},2026-{decided_in:02}-{:02},100\n", day + day % 7);
        }
        let table = base64::engine::general_purpose::STANDARD.encode(table);
        let body = json!({ "row": row, "table": table, "answers": { "covers": "1 year" } });
        let answer = post(&mut worker, "requests", body).expect("the table is read");
        assert!(answer["notice"].to_string().contains("counts as preparation"), "{answer}");

        texts(&mut worker).map(|text| {
            let scenario = parse(&text);
            scenario.kinds[scenario.sources[0].kind.idx()].mean_preparation()
        })
    };

    // The requests of the second table wait 61 days longer.
    let [first, second] = [4, 6].map(&mut load);
    for side in 0..2 {
        assert!(first[side] > 30.0, "{first:?}");
        assert!((second[side] - first[side] - 61.0).abs() < 2.0, "{first:?} {second:?}");
    }
}
