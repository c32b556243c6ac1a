//! Keeping a what-if and then correcting the present rules gives the same as correcting first.

use super::map::session_of;
use super::random_edits::{N_ORGANISATIONS, start, text, type_cells};
use super::slides::slide;
use super::tables::{Page, list};
use super::what_ifs::{meeting, open};
use folkmoot_analysis::report::form::{ComparisonForm, describe_changes};
use folkmoot_workbench::editor::Choice;
use folkmoot_workbench::take_home::{Presenter, Setup};
use rand::RngExt;
use rand::seq::SliceRandom;
use serde_json::{Value, json};

const EVERY: &str = "bodies.core.meets.every";

pub(super) fn keep(page: &mut Page, id: &str, values: &[&str]) {
    page.operate(json!({ "op": "what_if", "id": id, "values": values })).expect("it is offered");
    page.operate(json!({ "op": "keep_proposal", "name": id })).expect("there is room");
}

pub(super) fn take_all_back(page: &mut Page) {
    page.operate(json!({ "op": "try", "edits": [] })).expect("the rules are valid");
}

pub(super) fn presenter(page: &Page) -> Presenter {
    Presenter::new(&Setup::of(&page.session).expect("it is valid"), 2).expect("it is valid")
}

/// Keeps as many changes of the rules as there is room for, first those on meetings.
pub(super) fn keep_some(page: &mut Page, random: &mut impl rand::Rng) -> Vec<Choice> {
    let mut offered = meeting(&page.session).what_ifs;
    offered.retain(|it| !it.is_event && it.id != "team_limit");
    offered.shuffle(random);
    offered.sort_by_key(|it| !it.id.contains("meet"));
    offered.truncate(3);
    for choice in &offered {
        keep(page, choice.id, &Vec::from_iter(choice.values.iter().map(String::as_str)));
        take_all_back(page);
    }
    offered
}

fn set_fact(page: &mut Page, path: &str, value: &str) {
    page.operate(json!({ "op": "set_fact", "path": path, "value": value })).expect("it fits");
}

/// Returns the number of what-ifs that could still be chosen after the corrections.
fn check_law(seed: u64) -> usize {
    let (mut page, mut random) = start(seed);
    let kept = keep_some(&mut page, &mut random);
    let edits = type_cells(&mut page, &mut random);
    for row in list(&page.tables()["people"]) {
        let path = text(&row["path"]);
        if page.value(&path, "decides").starts_with("every") {
            let every = format!("every {} days", random.random_range(10..60));
            page.set(&path, "decides", &every).expect("the body meets");
        }
    }

    let mut n_compared = 0;
    for Choice { id, values, texts, .. } in kept {
        let is_offered =
            meeting(&page.session).what_ifs.iter().any(|it| it.id == id && it.texts == texts);
        if is_offered
            && page.operate(json!({ "op": "what_if", "id": id, "values": values })).is_ok()
        {
            let chosen_last = page.rules();
            page.operate(json!({ "op": "recall_proposal", "name": id })).expect("it still fits");
            assert_eq!(page.rules(), chosen_last, "{id} after {edits:#?}");
            take_all_back(&mut page);
            n_compared += 1;
        }
    }
    n_compared
}

#[test]
#[ignore = "gate"]
fn a_what_if_is_the_same_before_and_after_corrections() {
    assert!((0..N_ORGANISATIONS).map(check_law).sum::<usize>() >= 4);
}

#[test]
#[ignore = "slow"]
fn the_law_of_what_ifs_holds_on_further_sequences() {
    assert!((N_ORGANISATIONS..5 * N_ORGANISATIONS).map(check_law).sum::<usize>() >= 16);
}

#[test]
fn twice_as_often_is_half_of_the_corrected_time_in_the_draft_and_when_kept() {
    let mut page = Page::of(session_of(""));
    keep(&mut page, "meet_twice", &[]);
    set_fact(&mut page, EVERY, "14 days");
    assert_eq!(page.at(1, EVERY).unwrap(), "\"7 days\"");

    take_all_back(&mut page);
    page.set("bodies.core", "decides", "every 20 days").unwrap();
    page.operate(json!({ "op": "recall_proposal", "name": "meet_twice" })).unwrap();
    assert_eq!(page.at(1, EVERY).unwrap(), "\"10 days\"");
}

#[test]
fn an_amendment_that_changes_nothing_has_a_notice_and_no_slide_until_it_does_again() {
    let window = "decisions.operational.route.review.optimistic.window";
    let mut page = Page::of(open("scenarios/partnership.toml"));
    keep(&mut page, "time_to_object", &["7 days"]);
    let has_slide = |page: &Page| {
        list(&slide(&mut presenter(page), 0)["outline"]).contains(&Value::from("time_to_object"))
    };

    set_fact(&mut page, window, "7 days");
    let notice = json!(meeting(&page.session))["misfits"].to_string();
    assert!(notice.contains("changes nothing") && !has_slide(&page), "{notice}");

    set_fact(&mut page, window, "2 days");
    assert!(has_slide(&page));
}

#[test]
fn the_recall_of_an_unelected_committee_is_one_clause_whatever_its_corrected_size() {
    let mut page = Page::of(open("scenarios/partnership.toml"));
    keep(&mut page, "recall", &[]);
    page.set("bodies.core", "people", "6").unwrap();

    let sides = page.session.named_sides(&page.session.named[0]).unwrap();
    let sets = sides.each_ref().map(|side| &side.scenario);
    let changes = describe_changes(sets);
    assert!(changes.len() == 1 && changes[0].contains("remove"), "{changes:?}");

    // Nobody's say in a request changes.
    let form = ComparisonForm::of_rules(&sets, &[String::new(), String::new()]);
    let mut lines = form.sections.iter().flat_map(|section| &section.lines);
    assert!(!lines.any(|line| line.cells[1].text.contains("no vote") && line.differs));
}

#[test]
fn an_amendment_cannot_be_called_now() {
    let mut page = Page::of(session_of(""));
    keep(&mut page, "meet_twice", &[]);
    assert!(page.operate(json!({ "op": "keep_proposal", "name": "now" })).is_err());
}

#[test]
fn a_typed_interval_is_not_taken_for_twice_as_often() {
    let mut page = Page::of(session_of(""));
    page.set("bodies.core", "decides", "every 14 days").unwrap();
    page.is_proposed = true;
    page.set("bodies.core", "decides", "every 7 days").unwrap();

    page.is_proposed = false;
    page.set("bodies.core", "decides", "every 30 days").unwrap();
    assert_eq!(page.at(1, EVERY).unwrap(), "\"7 days\"");
}

#[test]
fn a_saved_meeting_remembers_what_was_picked() {
    let mut page = Page::of(session_of(""));
    keep(&mut page, "meet_twice", &[]);
    let packed = Setup::of(&page.session).unwrap().packed();
    let setup: Setup = serde_json::from_value(packed).unwrap();

    let mut page = Page::of(setup.session("rules.toml", 0).unwrap());
    set_fact(&mut page, EVERY, "20 days");
    assert_eq!(page.at(1, EVERY).unwrap(), "\"10 days\"");
    assert_eq!(
        page.session.named_sides(&page.session.named[0]).unwrap()[1].text,
        page.session.texts[1]
    );
}
