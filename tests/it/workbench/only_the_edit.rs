//! An edit changes only what was edited. `law_of_edits` tests the same on random sequences.

use super::map::post;
use super::tables::{Page, WORKSHOP, list};
use super::what_ifs::{edit, meeting, open};
use crate::support::Place;
use folkmoot_workbench::browser::Worker;
use folkmoot_workbench::session::Session;
use folkmoot_workbench::start::Answers;
use folkmoot_workbench::take_home::Setup;
use serde_json::{Value, json};
use std::cell::RefCell;
use std::process::Command;

pub(super) const COOPERATIVE: &str = "scenarios/parts/housing_cooperative.toml";

thread_local! {
    /// The last view of the editor that a worker has published.
    static VIEW: RefCell<Value> = const { RefCell::new(Value::Null) };
}

/// A worker with an open meeting.
pub(super) struct Screen {
    pub worker: Worker,
}

impl Screen {
    pub(super) fn opened(source: Value) -> Screen {
        let mut worker = Worker::new(|topic, data| {
            if topic == "editor" {
                VIEW.set(data.clone());
            }
        });
        post(&mut worker, "open", source).expect("it opens");
        Screen { worker }
    }

    fn with_two_teams() -> Screen {
        let mut answers = Answers::first();
        answers.0.insert("team_name_2".to_owned(), String::new());
        Screen::opened(json!({ "answers": answers }))
    }

    pub(super) fn edit(&mut self, operation: Value) {
        post(&mut self.worker, "edit", operation).expect("it fits");
    }

    fn revise(&mut self, field: &str, value: &str) {
        let mut answers = answers_on_screen();
        answers[field] = value.into();
        post(&mut self.worker, "open", json!({ "revised_answers": answers })).expect("they fit");
    }

    pub(super) fn page(&mut self) -> Page {
        let setup = post(&mut self.worker, "setup", json!({})).expect("it is valid");
        Page::of(reopened(setup))
    }
}

pub(super) fn answers_on_screen() -> Value {
    VIEW.with_borrow(|view| view["answers"].clone())
}

fn reopened(setup: Value) -> Session {
    let setup: Setup = serde_json::from_value(setup).expect("it is a meeting");
    setup.session("rules.toml", 0).expect("it is valid")
}

/// Copies both tables, changes their text, and pastes them with the answers on renamed rows.
fn paste(page: &mut Page, earlier_names: &[&str], change: impl Fn(&str) -> String) {
    let text = change(&page.copied());
    page.paste(&text, earlier_names).expect("the tables fit");
}

/// Returns the present rules without their names.
fn unnamed(page: &Page) -> toml::Table {
    let mut rules: toml::Table = page.session.texts[0].parse().expect("it is TOML");
    rules.remove("names");
    rules
}

#[test]
fn a_row_that_differs_only_in_its_name_is_renamed() {
    let mut page = Page::of(open(COOPERATIVE));
    let facts = "{ over = \"1 year\", decided = 36, passed = \"60%\" }";
    let text = format!("facts.repair = {facts}\n{}", page.session.texts[0]);
    page.session = Session::of_texts("rules.toml", [text.clone(), text], 0);
    let before = unnamed(&page);

    for [old, new] in [["Repair", "Repairs"], ["Committee", "Stewards"]] {
        paste(&mut page, &[old], |text| text.replace(old, new));
        assert_eq!(page.notice, format!("‘{old}’ is now called ‘{new}’."));
        assert_eq!(unnamed(&page), before);
    }
}

/// Returns tab-separated text after LibreOffice has read it into cells and saved it again.
fn through_a_spreadsheet(place: &Place, text: &str) -> String {
    // Tabs between cells, double quotes around text, and UTF-8.
    let filter = "Text - txt - csv (StarCalc):9,34,76";
    place.write("tables.csv", text);
    let status = Command::new("soffice")
        .current_dir(place.path(""))
        .arg(format!("-env:UserInstallation=file://{}", place.path("profile").display()))
        .args(["--headless", &format!("--infilter={filter}")])
        .args(["--convert-to", &format!("csv:{filter}"), "--outdir", "saved", "tables.csv"])
        .status();
    assert!(status.expect("LibreOffice is installed").success());
    place.read("saved/tables.csv")
}

#[test]
#[ignore = "needs libreoffice"]
fn tables_that_a_spreadsheet_has_saved_change_nothing_but_a_renamed_row() {
    let place = Place::new();
    let mut page = Page::of(open(COOPERATIVE));
    let [texts, before] = [json!(page.session.texts), json!(unnamed(&page))];

    paste(&mut page, &[], |text| through_a_spreadsheet(&place, text));
    assert!(json!(page.session.texts) == texts && page.notice.is_empty(), "{}", page.notice);

    paste(&mut page, &["Repair"], |text| {
        through_a_spreadsheet(&place, &text.replace("Repair", "Upkeep"))
    });
    assert_eq!(page.notice, "‘Repair’ is now called ‘Upkeep’.");
    assert_eq!(json!(unnamed(&page)), before);
}

#[test]
fn a_paste_lists_the_rows_that_it_adds_and_removes() {
    let mut page = Page::pasted(WORKSHOP);
    paste(&mut page, &[""], |text| {
        let kept: Vec<&str> = text.lines().filter(|it| !it.starts_with("Policy")).collect();
        kept.join("\n") + "\nEvent\t\tFull members\t2\t300\t\tmajority\t"
    });
    let notice = &page.notice;
    assert!(
        ["Added", "Event", "Removed", "Policy"].iter().all(|it| notice.contains(it)),
        "{notice}"
    );
}

#[test]
fn a_paste_may_rename_a_team_or_change_only_the_currency() {
    let mut page = Screen::with_two_teams().page();
    let before = unnamed(&page);

    paste(&mut page, &["Outreach"], |text| text.replacen("Outreach", "Events", 1));
    paste(&mut page, &["Events"], |text| text.replace("Events", "Visits"));
    assert_eq!(unnamed(&page), before);
    assert_eq!(meeting(&page.session).map.teams.parts[1].name, "Visits");

    paste(&mut page, &[], |text| text.replace("currency\t€", "currency\t£"));
    assert_eq!(page.at(0, "currency").as_deref(), Some("\"£\""));
}

#[test]
fn a_kept_amendment_follows_a_correction_of_another_part_of_its_cell() {
    let mut page = Page::of(open("scenarios/partnership.toml"));
    page.operate(json!({ "op": "what_if", "id": "time_to_object", "values": ["7 days"] })).unwrap();
    page.operate(json!({ "op": "keep_proposal", "name": "A week" })).unwrap();

    let rows = list(&page.tables()["decisions"]);
    let row = rows.iter().find(|row| row["above"] == 1_000_000).unwrap();
    page.set_cell(row, &json!("Funders"), "three can object within 72 hours").unwrap();
    page.operate(json!({ "op": "recall_proposal", "name": "A week" })).unwrap();

    // A cell leaves out the usual 7 days.
    let proposed = page.tables_of(true)["text"].take();
    assert!(proposed.as_str().unwrap().contains("\tthree can object\n"), "{proposed}");
}

#[test]
fn the_form_reads_the_present_rules_and_changes_only_the_revised_answer() {
    let mut screen = Screen::with_two_teams();
    screen.edit(json!({ "op": "set_fact", "path": "people.city.pledge", "value": "250 000" }));
    assert_eq!(answers_on_screen()["funder_amount_2"], "250 000");

    let before = unnamed(&screen.page());
    screen.revise("funder_name_2", "Town");
    assert_eq!(unnamed(&screen.page()), before);

    screen.edit(json!({ "op": "remove_part", "path": "people.company" }));
    screen.edit(json!({ "op": "add_part", "kind": "funder", "name": "Trust", "amount": "90k" }));
    screen.revise("pays", "1");
    assert!(screen.page().at(0, "people.trust.tranches").is_some());
}

#[test]
fn the_cross_of_the_lowest_range_removes_only_that_range() {
    let mut page = Page::pasted(WORKSHOP);
    page.edit(json!({ "edit": "remove_band", "row": "decisions.purchase", "above": null }))
        .unwrap();

    let row = page.tables()["decisions"][0].take();
    assert!(row["label"] == "Purchase" && row["way"] == "Two of the Board must sign.", "{row}");
}

#[test]
fn the_map_keeps_its_bodies_and_buttons_without_a_team() {
    let mut session = Screen::with_two_teams().page().session;
    let n_steps = meeting(&session).map.steps.len();
    for team in ["cells.outreach", "cells.projects"] {
        edit(&mut session, json!({ "op": "remove_part", "path": team })).unwrap();
    }

    let map = json!(meeting(&session).map);
    assert!(list(&map["steps"]).len() + 1 >= n_steps && map["teams"]["can_add"] == true, "{map}");
    edit(&mut session, json!({ "op": "add_part", "kind": "team", "name": "Events" })).unwrap();
}

/// Sets a field of the workshop's other members, who have no vote.
fn set_of_others(page: &mut Page, field: &str, value: &str) -> Result<(), String> {
    let rows = list(&page.tables()["people"]);
    let row = rows.iter().find(|row| row["name"] == "Other members").expect("it has the row");
    page.set(row["path"].as_str().expect("it is a text"), field, value)
}

#[test]
fn each_edit_is_one_step_of_undo_and_of_redo() {
    let mut page = Page::pasted(WORKSHOP);
    let contract = json!({ "path": "decisions.contract", "above": null });
    let mut seen = vec![page.tables()];
    for step in 0..5 {
        match step {
            0 | 1 => page.set("", "balance", ["20 000", "30 000"][step]),
            2 => {
                page.edit(json!({ "edit": "split_band", "row": contract["path"], "value": "900" }))
            }
            3 => set_of_others(&mut page, "decides", "ballot of 9 days"),
            _ => page.set_cell(&contract, &json!("Other members"), "majority"),
        }
        .unwrap();
        seen.push(page.tables());
    }

    for (op, order) in [("undo", [4, 3, 2, 1, 0]), ("redo", [1, 2, 3, 4, 5])] {
        for at in order {
            page.operate(json!({ "op": op })).unwrap();
            assert_eq!(page.tables()["text"], seen[at]["text"], "{op} to {at}");
        }
    }
}

#[test]
fn a_pledge_is_a_fact_under_proposed_too() {
    let mut page = Page::of(open("scenarios/partnership.toml")).proposing();
    page.set("people.lead_funder", "pays", "777 000 once").unwrap();
    let [now, proposed] = [0, 1].map(|side| page.at(side, "people.lead_funder.pledge"));
    assert!(now == proposed && now.unwrap().starts_with("777"));
}

#[test]
fn the_ballot_of_a_body_without_a_vote_is_saved() {
    let mut page = Page::pasted(WORKSHOP);
    set_of_others(&mut page, "decides", "ballot of 9 days").unwrap();
    set_of_others(&mut page, "quorum", "30 %").unwrap();

    let mut again = Page::of(reopened(Setup::of(&page.session).unwrap().packed()));
    assert_eq!(again.tables()["text"], page.tables()["text"]);
    assert!(again.tables()["text"].to_string().contains("ballot of 9 days"));
}

#[test]
fn a_name_or_a_sum_that_cannot_be_meant_is_refused_in_plain_words() {
    let mut session = Screen::with_two_teams().page().session;
    let rename = json!({ "op": "rename", "path": "people.city", "name": "Company" });
    assert!(edit(&mut session, rename).is_err());

    let pledge = json!({ "op": "set_fact", "path": "people.city.pledge", "value": "abc" });
    assert!(edit(&mut session, pledge).unwrap_err().contains("expected a sum"));
}

#[test]
fn only_a_file_for_others_loses_its_comments() {
    let text = std::fs::read_to_string(COOPERATIVE).unwrap();
    let mut screen = Screen::opened(json!({ "text": { "stem": "ours", "text": text } }));
    let [own, for_others] = ["setup", "meeting"]
        .map(|action| post(&mut screen.worker, action, json!({})).unwrap()["texts"][0].take());

    assert_eq!(own, text);
    assert!(text.contains('#') && !for_others.to_string().contains('#'));
}
