//! Undo takes back one step of the whole meeting: rules, kept amendments and events.

use super::tables::{Page, WORKSHOP};
use super::what_ifs::{edit, open};
use folkmoot_workbench::session::Session;
use serde_json::{Value, json};

fn undo(session: &mut Session) {
    edit(session, json!({ "op": "undo" })).expect("Undo is always possible");
}

fn content(session: &Session) -> Value {
    json!(session.content())
}

#[test]
#[ignore = "gate"]
fn each_edit_of_a_meeting_is_one_step() {
    let mut session = open("scenarios/partnership.toml");
    let mut earlier = Vec::new();
    for operation in [
        json!({ "op": "what_if", "id": "time_to_object", "values": ["7 days"] }),
        json!({ "op": "keep_proposal", "name": "A week", "summary": "Funders are busy." }),
        json!({ "op": "keep_proposal", "name": "A week", "summary": "Funders travel." }),
        json!({ "op": "try", "edits": [] }),
        json!({ "op": "what_if", "id": "twice_the_requests", "values": [] }),
        json!({ "op": "settings", "settings": { "half_stay_away": [] } }),
        json!({ "op": "set", "path": "adversary.insiders.seats", "value": "2" }),
        json!({ "op": "forget_proposal", "name": "A week" }),
    ] {
        earlier.push(content(&session));
        edit(&mut session, operation.clone()).expect("it fits");
        assert_ne!(earlier.last(), Some(&content(&session)), "{operation}");
    }

    while let Some(expected) = earlier.pop() {
        undo(&mut session);
        assert!(content(&session) == expected, "step {}", earlier.len());
    }
    assert!(!session.can_undo());
}

#[test]
fn a_correction_in_the_tables_is_taken_back_in_the_kept_amendments_too() {
    let mut page = Page::pasted(WORKSHOP).proposing();
    page.amend_contracts();
    edit(&mut page.session, json!({ "op": "keep_proposal", "name": "A" })).expect("it fits");
    let before = content(&page.session);

    page.set("", "balance", "77 000").expect("it fits");
    assert_ne!(content(&page.session)["named"], before["named"]);
    undo(&mut page.session);
    assert!(content(&page.session) == before);
}
