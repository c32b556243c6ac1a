//! An event is the same under every rule set, and one label has one value in a meeting.

use super::kept_what_ifs::{keep, keep_some, presenter, take_all_back};
use super::map::{described, post, session_of};
use super::random_edits::{N_ORGANISATIONS, start, text, type_cells};
use super::slides::slide;
use super::tables::{Page, list};
use super::what_ifs::{meeting, open, run_texts};
use folkmoot_workbench::browser::Worker;
use folkmoot_workbench::jobs::{JobKind, first_status};
use folkmoot_workbench::results::Runner;
use folkmoot_workbench::take_home::Setup;
use serde_json::{Value, json};
use std::sync::atomic::AtomicBool;

/// Returns what the events have put into the present rules and into the draft.
fn events_as_run(page: &Page) -> [[Option<toml::Value>; 2]; 2] {
    run_texts(&page.session).map(|text| {
        let rules: toml::Table = text.parse().expect("it is TOML");
        ["adversary", "changes"].map(|key| rules.get(key).cloned())
    })
}

fn tick(page: &mut Page, id: &str) -> Result<(), String> {
    let choice = meeting(&page.session).what_ifs.into_iter().find(|it| it.id == id);
    let values = choice.ok_or("it is not offered")?.values;
    page.operate(json!({ "op": "what_if", "id": id, "values": values }))
}

fn slide_called(page: &Page, title: &str) -> Value {
    let mut presenter = presenter(page);
    let outline = list(&slide(&mut presenter, 0)["outline"]);
    slide(&mut presenter, outline.iter().position(|it| it == title).expect("it has the slide"))
}

/// Returns the figure of each row in the column of the wait.
fn waits(bars: &Value) -> Vec<Value> {
    let column = bars["wait"]["column"].as_u64().expect("it has a wait") as usize;
    list(&bars["rows"]).iter().map(|row| row["cells"][column].clone()).collect()
}

#[test]
#[ignore = "gate"]
fn an_event_has_the_same_people_and_plan_whatever_is_amended() {
    for seed in 0..N_ORGANISATIONS {
        let (mut page, mut random) = start(seed);
        page.is_proposed = true;
        let edits = type_cells(&mut page, &mut random);

        tick(&mut page, "overcharging").unwrap();
        let has_leavers = ["funder_leaves", "members_leave"].map(|id| tick(&mut page, id).is_ok());
        let [now, proposed] = events_as_run(&page);
        assert_eq!(now, proposed, "{edits:#?}");
        assert!(now[0].is_some() && now[1].is_some() == has_leavers.contains(&true));
    }
}

#[test]
#[ignore = "slow"]
fn the_slide_of_an_event_starts_from_the_wait_of_today_whatever_is_kept() {
    for seed in 0..N_ORGANISATIONS {
        let (mut page, mut random) = start(seed);
        type_cells(&mut page, &mut random);
        keep_some(&mut page, &mut random);
        tick(&mut page, "twice_the_requests").unwrap();

        let calm = text(&waits(&slide_called(&page, "Twice the requests")["bars"])[0]["text"]);
        let today = slide_called(&page, "Today")["bars"].to_string();
        assert!(today.contains(&calm), "{calm} in {today}");
    }
}

#[test]
fn the_thief_is_the_same_if_funders_must_approve() {
    let mut page = Page::of(open("scenarios/partnership.toml"));
    for id in ["funders_approve", "overcharging"] {
        tick(&mut page, id).unwrap();
    }
    let [now, proposed] = events_as_run(&page);
    assert!(now == proposed && now[0].is_some());
}

#[test]
#[ignore = "gate"]
fn each_amendment_has_its_own_wait_without_the_event_beside_that_with_it() {
    let mut page = Page::of(session_of(""));
    for id in ["meet_twice", "funders_approve"] {
        keep(&mut page, id, &[]);
        take_all_back(&mut page);
    }
    tick(&mut page, "twice_the_requests").unwrap();

    let waits = waits(&slide_called(&page, "Twice the requests")["bars"]);
    let today = slide_called(&page, "Today")["bars"]["lines"].to_string();
    assert!(today.contains(&text(&waits[0]["text"])), "{waits:?} {today}");
    assert!(waits[2..].iter().all(|cell| text(&cell["verdict"]).starts_with("without it: ")));
}

#[test]
#[ignore = "gate"]
fn side_by_side_has_each_answer_that_differs_on_the_slide_of_a_recall() {
    let mut page = Page::of(open("scenarios/partnership.toml"));
    keep(&mut page, "recall", &[]);

    let effects = list(&slide_called(&page, "recall")["answers"]["effects"]);
    let differing: Vec<&Value> =
        effects.iter().filter(|it| it["cells"][0]["text"] != it["cells"][1]["text"]).collect();
    assert!(!differing.is_empty(), "{effects:?}");

    let bars = slide_called(&page, "Side by side")["bars"].to_string();
    for answer in differing {
        assert!(bars.contains(&text(&answer["cells"][1]["text"])), "{answer} in {bars}");
    }
}

#[test]
fn a_member_is_not_named_beside_the_group_that_has_the_same_habits() {
    let mut page = Page::of(open("scenarios/partnership.toml"));
    page.is_proposed = true;
    let row = json!({ "path": "decisions.operational", "above": 200_000 });
    page.set_cell(&row, &json!("Core team"), "majority").unwrap();

    let note = text(&slide_called(&page, "The amendment")["answers"]["note"]);
    assert!(note.contains("the core team") && !note.contains("one member"), "{note}");
}

#[test]
fn a_job_names_the_amendment_that_it_is_about() {
    let mut page = Page::of(session_of(""));
    keep(&mut page, "meet_twice", &[]);

    let status = first_status(1, JobKind::Stress, &page.session).unwrap();
    assert_eq!(status["subject"], "The amendment ‘meet_twice’");
}

#[test]
fn a_reader_first_sees_a_meeting_without_its_events_which_keep_their_slides() {
    let mut worker = described("");
    let events = json!({ "half_stay_away": [], "twice_the_requests": [] });
    post(&mut worker, "edit", json!({ "op": "settings", "settings": events })).unwrap();
    let saved = post(&mut worker, "meeting", json!({})).unwrap();

    let mut reader = Worker::new(|_, _| ());
    let source = json!({ "stem": "meeting", "setup": saved, "is_for_reader": true });
    post(&mut reader, "open", json!({ "meeting": source })).unwrap();
    assert_eq!(post(&mut reader, "setup", json!({})).unwrap()["events"], json!({}));

    let outline =
        post(&mut reader, "slide", json!({ "at": 0, "is_quick": true })).unwrap()["outline"].take();
    assert!(list(&outline).contains(&json!("Half stay away")), "{outline}");
    assert_eq!(post(&mut reader, "meeting", json!({})).unwrap()["events"], events);
}

/// Opens the default partnership with some what-ifs, and returns the picture of its requests.
fn pictured(settings: Value) -> (Worker, Value) {
    let mut worker = described("");
    post(&mut worker, "edit", json!({ "op": "settings", "settings": settings })).unwrap();
    let setup: Setup =
        serde_json::from_value(post(&mut worker, "setup", json!({})).unwrap()).unwrap();
    let session = setup.session("rules.toml", 0).unwrap();
    let found = Runner::new(2).meeting(session.staged().unwrap(), 4, &AtomicBool::new(false));
    (worker, json!(found.unwrap().1))
}

fn story_of(worker: &mut Worker, picture: &Value, side: usize, mark: &Value) -> Value {
    let subject = json!({ "replicate": picture["replicate"], "proposal": mark["name"], "is_proposed": side == 1 });
    post(worker, "story", subject).unwrap()
}

#[test]
#[ignore = "gate"]
fn a_mark_opens_the_request_of_its_own_rule_set() {
    // A share of what is left is another sum under other rules.
    let plan = "{ insiders = { group = 'core', seats = 1 }, kind = 'operational', \
                plan = [{ self_deal = { share_of_pool = '5%', every = '30 days' } }] }";
    let (mut worker, picture) = pictured(json!({ "funders_approve": [], "attack": [plan] }));

    let mut n_other_sums = 0;
    let marks = list(&picture["sides"][1]["marks"]);
    for mark in
        marks.iter().filter(|it| it["is_dishonest"] == true && it["name"] != "").rev().take(6)
    {
        let story = story_of(&mut worker, &picture, 1, mark);
        let request = text(&story["request"]);
        let sum = request.split("a request for ").nth(1).unwrap().split(',').next().unwrap();
        assert!(text(&mark["sentence"]).contains(sum), "{mark} {request}");
        n_other_sums += usize::from(text(&story["lanes"][0]["detail"]).contains("it asks for"));
    }
    assert!(n_other_sums > 0, "{marks:?}");
}

#[test]
#[ignore = "gate"]
fn a_mark_that_found_no_money_opens_as_such() {
    let (mut worker, picture) = pictured(json!({ "funder_leaves": ["foundation", "91"] }));
    let marks = list(&picture["sides"][0]["marks"]);
    let mark = marks.iter().find(|it| it["end"] == "no_money" && it["name"] != "").unwrap();

    let outcome = text(&story_of(&mut worker, &picture, 0, mark)["lanes"][0]["outcome"]);
    assert!(outcome.starts_with("Found no money"), "{outcome}");
}
