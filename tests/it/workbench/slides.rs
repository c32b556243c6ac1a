//! The slides of a presentation.

use super::tables::{Page, WORKSHOP};
use super::what_ifs::edit;
use folkmoot_workbench::take_home::{Presenter, Setup};
use serde_json::{Value, json};
use std::sync::atomic::AtomicBool;

/// Returns a presenter of the workshop with a kept amendment and two events.
fn presenter() -> Presenter {
    let mut page = Page::pasted(WORKSHOP).proposing();
    page.amend_contracts();
    for operation in [
        json!({ "op": "keep_proposal", "name": "Members decide" }),
        json!({ "op": "settings", "settings": { "members_leave": [], "twice_the_requests": [] } }),
    ] {
        edit(&mut page.session, operation).expect("it fits");
    }
    Presenter::new(&Setup::of(&page.session).expect("it is valid"), 2).expect("it is valid")
}

pub(super) fn slide(presenter: &mut Presenter, at: usize) -> Value {
    json!(presenter.slide(at, (50, false), &AtomicBool::new(false)).expect("it can be made"))
}

#[test]
#[ignore = "slow"]
fn the_deck_follows_the_hour_and_each_slide_has_at_most_three_figures() {
    let mut presenter = presenter();
    let outline = slide(&mut presenter, 0)["outline"].take();
    assert_eq!(
        outline,
        json!([
            "Who decides what",
            "Today",
            "Members decide",
            "A tenth of the members leave",
            "Twice the requests",
            "Side by side"
        ])
    );

    for at in 0..6 {
        let slide = slide(&mut presenter, at);
        assert!(slide["figures"].as_array().unwrap().len() <= 3, "{slide}");
        assert!(!slide["sentence"].as_str().unwrap().contains(". "), "{slide}");
    }
}

#[test]
#[ignore = "slow"]
fn the_slide_of_a_proposal_is_without_the_events_whatever_came_before() {
    let first = slide(&mut presenter(), 2);
    let mut presenter = presenter();
    slide(&mut presenter, 4);

    assert_eq!(slide(&mut presenter, 2), first);
    assert!(
        first["sentence"].as_str().unwrap().starts_with("The Board would have 22 %"),
        "{first}"
    );
    assert!(first["changes"][0].as_str().unwrap().starts_with("Contract, above $3 000"), "{first}");
}
