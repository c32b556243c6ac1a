//! The slides of a presentation.

use super::tables::{Page, WORKSHOP};
use super::what_ifs::{edit, line, summary};
use folkmoot_analysis::report::form::FormLine;
use folkmoot_workbench::results::Runner;
use folkmoot_workbench::take_home::{Presenter, Setup};
use serde_json::{Value, json};
use std::cell::RefCell;
use std::sync::atomic::{AtomicBool, Ordering};

const SUMMARY: &str = "Large contracts concern <everybody>.";
const N_RUNS: usize = 6;

/// Returns a presenter of the workshop with a kept amendment and two events.
fn presenter() -> Presenter {
    let mut page = Page::pasted(WORKSHOP).proposing();
    page.amend_contracts();
    for operation in [
        json!({ "op": "keep_proposal", "name": "Members decide", "summary": SUMMARY }),
        json!({ "op": "settings", "settings": { "members_leave": [], "twice_the_requests": [] } }),
    ] {
        edit(&mut page.session, operation).expect("it fits");
    }
    Presenter::new(&Setup::of(&page.session).expect("it is valid"), 2).expect("it is valid")
}

pub(super) fn slide(presenter: &mut Presenter, at: usize) -> Value {
    json!(presenter.slide(at, N_RUNS, false, &AtomicBool::new(false)).expect("it can be made"))
}

/// Returns the lines of the form in a slide or a message.
fn lines(owner: &Value) -> Vec<&Value> {
    let sections = owner["form"]["sections"].as_array().expect("it has a form");
    sections.iter().flat_map(|it| it["lines"].as_array().expect("it is a list")).collect()
}

/// Returns the labels and the cells of the lines with this id.
pub(super) fn row(owner: &Value, id: &str) -> String {
    let mut text = String::new();
    for line in lines(owner).into_iter().filter(|line| line["id"] == id) {
        let cells = line["cells"].as_array().expect("it is a list").iter();
        text += &format!(
            "{}: {}\n",
            line["label"],
            cells.map(|it| it["text"].clone()).collect::<Value>()
        );
    }
    assert!(!text.is_empty(), "no line has the id `{id}`");
    text
}

#[test]
fn the_deck_follows_the_hour() {
    let mut presenter = presenter();
    let outline = slide(&mut presenter, 0)["outline"].take();
    assert_eq!(
        outline,
        json!([
            "Who decides what",
            "Today",
            "One rule",
            "Members decide",
            "A tenth of the members leave",
            "Twice the requests",
            "Side by side"
        ])
    );
}

#[test]
#[ignore = "slow"]
fn the_slide_of_a_proposal_is_without_the_events_whatever_came_before() {
    let first = slide(&mut presenter(), 3);
    let mut presenter = presenter();
    slide(&mut presenter, 5);

    assert_eq!(slide(&mut presenter, 3), first);
    assert!(
        first["changes"][0].as_str().unwrap().starts_with("Contract requests above $3 000"),
        "{first}"
    );
}

#[test]
fn the_first_slide_says_who_the_bodies_are_and_on_what_terms_members_leave() {
    let table = slide(&mut presenter(), 0)["chart"]["table"].take();
    let rows = table.as_array().unwrap();

    assert!(rows.iter().any(|row| row[0] == "Board"), "{table}");
    assert!(rows.last().unwrap().to_string().contains("notice"), "{table}");
}

#[test]
#[ignore = "gate"]
fn every_figure_of_the_bars_is_a_cell_of_the_form_in_the_meeting_view() {
    let mut presenter = presenter();
    let view = summary(&mut presenter, json!({}), N_RUNS).form;
    let lines: Vec<_> = view.sections.iter().flat_map(|section| &section.lines).collect();

    let bars = slide(&mut presenter, 6)["bars"].take();
    let columns = bars["columns"].as_array().unwrap();
    assert!(columns.len() >= 2, "{bars}");

    for (column, heading) in columns.iter().enumerate() {
        let line = lines.iter().find(|it| *heading == it.short_label || *heading == it.label);
        let cells = &line.unwrap_or_else(|| panic!("the form lacks {heading}")).cells;
        for (row, cell) in cells.iter().enumerate() {
            assert_eq!(bars["rows"][row]["cells"][column]["text"], cell.text, "{heading}");
        }
    }
}

#[test]
#[ignore = "gate"]
fn every_answer_on_an_amendment_begins_with_a_cell_of_the_form_in_the_meeting_view() {
    let mut presenter = presenter();
    let view = summary(&mut presenter, json!({}), N_RUNS).form;
    let lines: Vec<_> = view.sections.iter().flat_map(|section| &section.lines).collect();

    let effects = slide(&mut presenter, 3)["answers"]["effects"].take();
    let effects = effects.as_array().unwrap();
    assert!(effects.len() >= 3, "{effects:?}");

    for answer in effects {
        let text = |set: usize| answer["cells"][set]["text"].as_str().unwrap();
        // The sum of a backstop is the note of its cell.
        let is_source = |line: &FormLine| {
            (0..2).all(|set| {
                let cell = &line.cells[set];
                text(set).starts_with(&cell.text) || text(set) == cell.note
            })
        };
        assert!(lines.iter().copied().any(is_source), "the form lacks {answer}");
    }
}

#[test]
#[ignore = "gate"]
fn the_summary_of_a_kept_amendment_is_saved_and_stands_on_its_first_slide() {
    let mut page = Page::pasted(WORKSHOP).proposing();
    page.amend_contracts();
    let keep = |summary: &str| json!({ "op": "keep_proposal", "name": "A", "summary": summary });
    assert!(edit(&mut page.session, keep(&"x".repeat(301))).unwrap_err().contains("at most 300"));
    edit(&mut page.session, keep(SUMMARY)).unwrap();

    let saved: Setup = serde_json::from_value(Setup::of(&page.session).unwrap().packed()).unwrap();
    assert_eq!(slide(&mut Presenter::new(&saved, 2).unwrap(), 3)["summary"], SUMMARY);
}

#[test]
#[ignore = "gate"]
fn useful_work_under_an_event_has_the_base_of_the_present_rules_without_it() {
    let mut presenter = presenter();
    let calm = summary(&mut presenter, json!({}), N_RUNS).form;
    let base = line(&calm, "followed_work").cells[0].value.unwrap();

    let event = presenter.slide(5, N_RUNS, false, &AtomicBool::new(false)).unwrap().form.unwrap();
    let cells = &line(&event, "followed_work").cells;
    assert_eq!(cells[0].note, "(100)");
    for cell in cells {
        assert_eq!(cell.text, format!("{:.0}", 100.0 * cell.value.unwrap() / base));
    }
}

#[test]
#[ignore = "gate"]
fn the_form_comes_before_any_result_and_already_has_all_its_lines() {
    let mut page = Page::pasted(WORKSHOP).proposing();
    page.amend_contracts();
    let task = page.session.staged().unwrap();

    let first = RefCell::new(Value::Null);
    let stop = AtomicBool::new(false);
    Runner::new(2).run(task, &stop, &|topic, message| {
        assert_eq!(topic, "form");
        first.replace(message);
        stop.store(true, Ordering::Relaxed);
    });
    let (last, _) = Runner::new(2).meeting(task, N_RUNS, &AtomicBool::new(false)).unwrap();

    let [early, late] = [first.take(), json!(last)].map(|message| {
        lines(&message).iter().map(|it| json!([it["id"], it["label"]])).collect::<Vec<_>>()
    });
    assert_eq!(early, late);
}

#[test]
fn a_shorter_wait_keeps_its_verdict_if_only_other_rows_lack_their_quorum() {
    let mut page = Page::pasted(
        "in the bank\t900000\nname\tpeople\tdecides\tquorum\tusually take part\n\
         Staff\t3\ton any day\nBoard\t9\tevery 2 weeks\t6\t40 %\n\
         decision\tasked by\ta year\ttypically\tStaff\tBoard\n\
         Grant\tStaff\tabout 12\t1000\tone signs\tmajority\n\
         Contract\tStaff\tabout 12\t1000\t\tmajority",
    )
    .proposing();
    page.edit(
        json!({ "edit": "set_cell", "row": "decisions.grant", "column": "Board", "value": "" }),
    )
    .unwrap();

    let mut presenter = Presenter::new(&Setup::of(&page.session).unwrap(), 2).unwrap();
    let form = summary(&mut presenter, json!({}), 30).form;
    let verdict = line(&form, "mean_wait").cells[1].verdict.as_ref();
    assert_eq!(verdict.map(|it| it.text.as_str()), Some("not tested"));
}
