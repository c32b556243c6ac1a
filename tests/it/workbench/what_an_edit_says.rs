//! An edit does what it says, and says what else it does.

use super::map::{described, post, session_of};
use super::only_the_edit::{Screen, answers_on_screen};
use super::tables::{Page, WORKSHOP, list};
use crate::support::parse;
use base64::Engine;
use folkmoot_workbench::editor::{Selection, view};
use folkmoot_workbench::start::Answers;
use serde_json::json;

const SPENDING: &str = "decisions.operational";

#[test]
fn a_new_funder_sits_in_the_body_that_its_cell_names() {
    let mut page = Page::of(session_of(""));
    page.edit(json!({ "edit": "add_people", "name": "Trust" })).unwrap();
    page.set("bodies.trust", "pays", "90 000 once").unwrap();
    page.set("bodies.trust", "decides", "as Funders’ meeting").unwrap();

    assert_eq!(page.value("people.trust", "decides"), "as Funders’ meeting");
    assert_eq!(page.at(0, "people.trust.archetype"), page.at(0, "people.city.archetype"));
}

#[test]
fn a_new_body_votes_last_after_a_row_was_split() {
    let mut page = Page::of(session_of(""));
    page.edit(json!({ "edit": "split_band", "row": SPENDING, "value": "50 000" })).unwrap();
    let row = json!({ "path": SPENDING, "above": 5_000_000 });
    page.set_cell(&row, &json!("Funders’ meeting"), "majority").unwrap();
    page.operate(json!({ "op": "add_part", "kind": "body", "name": "Auditors" })).unwrap();

    assert_eq!(parse(&page.session.texts[0]).kinds[0].route.last().unwrap().name, "auditors");
    assert_eq!(list(&page.tables()["columns"]).last().unwrap(), "Auditors");
}

#[test]
fn a_new_body_that_must_vote_first_says_so() {
    let mut page = Page::pasted(WORKSHOP);
    page.operate(json!({ "op": "add_part", "kind": "body", "name": "Auditors" })).unwrap();

    let scenario = parse(&page.session.texts[0]);
    assert!(scenario.kinds.iter().any(|kind| kind.route[0].name == "auditors"));
    assert!(page.notice.starts_with("It votes first"), "{}", page.notice);
}

#[test]
fn a_limit_that_passes_another_names_the_range_that_is_gone() {
    let mut page = Page::of(session_of(""));
    let above = page.tables()["decisions"][1]["above"].take();
    page.edit(json!({ "edit": "set_limit", "row": SPENDING, "above": above, "value": "15 000" }))
        .unwrap();
    assert!(page.notice.contains("moved past that of €10"), "{}", page.notice);
}

#[test]
fn no_requests_a_year_are_refused_and_half_a_request_stays_half() {
    let mut worker = described("");
    let fact = |value| json!({ "kind": "operational", "path": "decided", "value": value });
    assert!(post(&mut worker, "fact", fact("0")).unwrap_err().contains("from 0.1"));

    post(&mut worker, "fact", fact("0.5")).unwrap();
    assert_eq!(Screen { worker }.page().value(SPENDING, "a_year"), "0.5");
}

#[test]
fn a_group_cannot_become_smaller_than_the_board_that_is_chosen_from_it() {
    let mut page = Page::pasted("");
    let refusal = page.set("bodies.members", "people", "3").unwrap_err();
    assert!(refusal.contains("‘Board’") && refusal.contains("at most the 3"), "{refusal}");
}

#[test]
fn the_form_shows_the_own_requests_and_keeps_them() {
    let mut screen = Screen::opened(json!({ "answers": Answers::first() }));
    let rows: String = (1..=12).map(|month| format!("2026-{month:02}-15\t700\n")).collect();
    let table = base64::engine::general_purpose::STANDARD.encode(format!("Date\tAmount\n{rows}"));
    post(&mut screen.worker, "requests", json!({ "row": SPENDING, "table": table })).unwrap();

    let mut answers = answers_on_screen();
    assert_eq!([&answers["requests"], &answers["cost"]], ["1", "700"]);

    answers["team_name_4"] = "Events".into();
    post(&mut screen.worker, "open", json!({ "revised_answers": answers })).unwrap();
    assert_eq!(screen.page().value(SPENDING, "a_year"), "12, from your table");

    let mut answers = answers_on_screen();
    answers["requests"] = "7".into();
    let refusal = post(&mut screen.worker, "open", json!({ "revised_answers": answers }));
    assert!(refusal.unwrap_err().contains("come from your table"));
}

#[test]
fn saving_the_rules_names_a_ballot_that_they_cannot_hold() {
    let mut page = Page::pasted(WORKSHOP);
    let notice =
        |page: &Page| view(&page.session, &mut Selection::default())["unsaved_terms"].take();
    assert_eq!(notice(&page), "");

    let rows = list(&page.tables()["people"]);
    let row = rows.iter().find(|row| row["name"] == "Other members").unwrap();
    page.set(row["path"].as_str().unwrap(), "decides", "ballot of 9 days").unwrap();
    assert!(notice(&page).to_string().contains("‘Other members’"));
}
