//! A paste gives the scenario that typing its changed cells would give.

use super::map::{described, post, session_of};
use super::only_the_edit::Screen;
use super::random_edits::{N_ORGANISATIONS, pick, start, text, type_cells};
use super::tables::{Page, WORKSHOP};
use base64::Engine;
use rand::RngExt;
use serde_json::json;

const SPENDING: &str = "decisions.operational";

fn partnership() -> Page {
    Page::of(session_of(""))
}

/// Returns copied tables in which each first text is replaced once by the second.
fn changed(page: &mut Page, changes: &[[&str; 2]]) -> String {
    let mut tables = page.copied().replace('\u{a0}', " ");
    for [old, new] in changes {
        assert!(tables.contains(old), "{old} in {tables}");
        tables = tables.replacen(old, new, 1);
    }
    tables
}

fn check_law(seed: u64) {
    let (mut typed, mut random) = start(seed);
    let mut pasted = start(seed).0;
    typed.is_proposed = random.random_bool(0.4);
    pasted.is_proposed = typed.is_proposed;

    let (table, field) =
        if random.random() { ("people", "name") } else { ("decisions", "decision") };
    let row = pick(&typed.tables()[table], &mut random);
    typed.set(&text(&row["path"]), field, "Renamed").expect("the name is free");
    let edits = type_cells(&mut typed, &mut random);

    let outcome = pasted.paste(&typed.copied(), &[&text(&row["values"][0]["text"])]);
    assert_eq!(outcome, Ok(()), "{edits:#?}");
    assert_eq!(pasted.rules(), typed.rules(), "{edits:#?}");
}

#[test]
#[ignore = "gate"]
fn pasting_the_tables_that_were_typed_gives_the_same_rules() {
    (0..N_ORGANISATIONS).for_each(check_law);
}

#[test]
#[ignore = "slow"]
fn the_law_of_pastes_holds_on_further_sequences() {
    (N_ORGANISATIONS..8 * N_ORGANISATIONS).for_each(check_law);
}

#[test]
fn a_decision_is_renamed_in_its_first_row_and_gets_another_limit() {
    let [mut typed, mut pasted] = [partnership(), partnership()];
    typed.set(SPENDING, "decision", "Grants").unwrap();
    let limit = json!({ "edit": "set_limit", "row": SPENDING, "above": 1_000_000, "value": "20k" });
    typed.edit(limit).unwrap();

    let tables = changed(&mut pasted, &[["Spending\t", "Grants\t"], ["€10 000", "€20 000"]]);
    pasted.paste(&tables, &["Spending"]).unwrap();
    assert_eq!(pasted.rules(), typed.rules());
}

#[test]
fn a_team_or_a_body_is_renamed_in_its_own_cell_and_gets_more_people() {
    for (path, name, n) in
        [("cells.research", "Research", 5), ("bodies.core", "Steering committee", 4)]
    {
        let [mut typed, mut pasted] = [partnership(), partnership()];
        typed.set(path, "name", "Board").unwrap();
        typed.set(path, "people", "6").unwrap();

        let tables = changed(&mut pasted, &[[&format!("\n{name}\t{n}"), "\nBoard\t6"]]);
        pasted.paste(&tables, &[name]).unwrap();
        assert_eq!(pasted.rules(), typed.rules(), "{name}");
    }
}

#[test]
fn a_new_row_that_asks_beside_teams_is_the_team_that_the_map_adds() {
    let [mut clicked, mut pasted] = [partnership(), partnership()];
    clicked.operate(json!({ "op": "add_part", "kind": "team", "name": "Events" })).unwrap();

    let row = ["\nResearch\t", "\nEvents\t5\t\t\t\t\ton any day\nResearch\t"];
    let tables = changed(&mut pasted, &[row, [" and Outreach", ", Events and Outreach"]]);
    pasted.paste(&tables, &[]).unwrap();
    assert_eq!(pasted.rules(), clicked.rules());
}

#[test]
fn a_renamed_decision_keeps_its_records_and_its_own_requests() {
    let table = base64::engine::general_purpose::STANDARD
        .encode("Date\tAmount\n2026-01-05\t900\n2026-06-01\t4000\n2026-12-20\t15000\n");
    for (action, body, key) in [
        ("fact", json!({ "kind": "operational", "path": "decided", "value": "40" }), "facts"),
        ("requests", json!({ "row": SPENDING, "table": table }), "cells"),
    ] {
        let mut screen = Screen { worker: described("") };
        post(&mut screen.worker, action, body).unwrap();
        let mut page = screen.page();
        let before = page.rules()[0][key].clone();

        let tables = changed(&mut page, &[["€10 000", "€20 000"]]).replace("Spending", "Grants");
        page.paste(&tables, &["Spending"]).unwrap();
        assert_eq!(page.rules()[0][key], before);
    }
}

#[test]
fn a_corrected_fact_can_be_pasted_on_either_side_of_an_amendment() {
    for is_proposed in [false, true] {
        let mut page = Page::pasted(WORKSHOP).proposing();
        page.amend_contracts();
        page.is_proposed = is_proposed;

        let tables = changed(&mut page, &[["$12 000", "$99 000"]]);
        page.paste(&tables, &[]).unwrap();
        assert_eq!([0, 1].map(|side| page.at(side, "treasury.balance").unwrap()), ["99_000"; 2]);

        let stage = "decisions.contract.route.full_members";
        assert_eq!([0, 1].map(|side| page.at(side, stage).is_some()), [false, true]);
    }
}

#[test]
fn a_paste_asks_whether_a_new_row_is_a_missing_one_and_never_guesses() {
    let mut page = partnership();
    let before = page.rules();
    let tables = page.copied().replace("Research", "Science");

    let asked =
        post(&mut described(""), "renames", json!({ "text": tables, "is_proposed": false }));
    assert_eq!(
        asked.unwrap(),
        json!([{ "field": "name", "name": "Science", "missing": ["Research"] }])
    );

    assert!(page.paste(&tables, &[]).unwrap_err().contains("Say whether ‘Science’ is new"));
    assert_eq!(page.rules(), before);
}

#[test]
#[ignore = "gate"]
fn bylaws_that_are_pasted_over_the_starter_give_the_rules_of_those_that_are_opened() {
    for file in std::fs::read_dir("tests/it/workbench/bylaws").unwrap().flatten() {
        let tables = std::fs::read_to_string(file.path()).unwrap();
        let mut page = Page::opened("");
        assert_eq!(page.paste(&tables, &[]), Ok(()), "{tables}");
        assert_eq!(page.rules(), Page::opened(&tables).rules());
    }
}

#[test]
fn a_paste_that_corrects_a_fact_adds_its_rules_to_the_what_ifs() {
    let mut page = partnership();
    page.operate(json!({ "op": "what_if", "id": "meet_twice", "values": [] })).unwrap();
    page.is_proposed = true;

    let tables =
        changed(&mut page, &[["in the bank\t", "in the bank\t5000"], ["€10 000", "€20 000"]]);
    page.paste(&tables, &[]).unwrap();
    assert!(
        page.session.texts[1].contains("20_000")
            && !page.session.texts[0].contains("cost_above = 20_000")
    );
    assert!(page.copied().replace('\u{a0}', " ").contains("Spending\t€20 000"));
}

#[test]
fn other_capitals_in_a_name_leave_the_amendment_alone() {
    let [mut typed, mut pasted] = [partnership(), partnership()];
    for page in [&mut typed, &mut pasted] {
        page.operate(json!({ "op": "what_if", "id": "funders_approve", "values": [] })).unwrap();
        page.operate(json!({ "op": "keep_proposal", "name": "Approval" })).unwrap();
    }
    typed.set("bodies.core", "name", "Steering Committee").unwrap();

    let tables = pasted.copied().replace("Steering committee", "Steering Committee");
    pasted.paste(&tables, &[]).unwrap();
    assert_eq!(pasted.session.texts, typed.session.texts);
}
