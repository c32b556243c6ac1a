//! The page shows only what is current, and claims only what has happened.

use super::map::{post, session_of};
use super::only_the_edit::{COOPERATIVE, Screen};
use super::slides::slide;
use super::tables::{Page, WORKSHOP, list};
use super::what_ifs::{edit, meeting, open, run_texts, summary};
use crate::support::Place;
use folkmoot_workbench::brief::Brief;
use folkmoot_workbench::keys::Keys;
use folkmoot_workbench::results::Runner;
use folkmoot_workbench::session::{Session, TRIALS_BEFORE_CHECK};
use folkmoot_workbench::take_home::{Presenter, Setup, read_page};
use serde_json::{Value, json};
use std::sync::atomic::AtomicBool;

const LONG_NAME: &str = "The members decide on every contract that is large";

fn edit_all(session: &mut Session, operations: &Value) {
    for operation in list(operations) {
        edit(session, operation).expect("it fits");
    }
}

fn presenter(session: &Session) -> Presenter {
    Presenter::new(&Setup::of(session).expect("it is valid"), 2).expect("it is valid")
}

/// Returns the workshop with two kept amendments that affect different requests.
fn with_two_amendments() -> Session {
    let mut page = Page::pasted(WORKSHOP).proposing();
    let purchase = json!({ "path": "decisions.purchase", "above": 25_000 });
    page.set_cell(&purchase, &json!("Board"), "majority").expect("it fits");
    let keep = json!([{ "op": "keep_proposal", "name": "Slow" }, { "op": "try", "edits": [] }]);
    edit_all(&mut page.session, &keep);

    page.amend_contracts();
    edit_all(&mut page.session, &json!([{ "op": "keep_proposal", "name": LONG_NAME }]));
    page.session
}

#[test]
fn a_key_changes_with_each_of_its_inputs_and_no_other() {
    let mut session = with_two_amendments();
    for (operation, expected) in [
        (json!({ "op": "what_if", "id": "twice_the_requests", "values": [] }), "deck view"),
        (json!({ "op": "forget_proposal", "name": "Slow" }), "comparison deck view"),
        (
            json!({ "op": "keep_proposal", "name": LONG_NAME, "summary": "Why." }),
            "brief comparison deck view",
        ),
        (
            json!({ "op": "set_fact", "path": "people.full_members.count", "value": "90" }),
            "brief comparison deck search view",
        ),
    ] {
        let before = json!(Keys::of(&session).unwrap());
        edit(&mut session, operation).unwrap();
        let after = json!(Keys::of(&session).unwrap());

        let names = ["brief", "comparison", "deck", "search", "view"].into_iter();
        let changed: Vec<_> = names.filter(|name| before[name] != after[name]).collect();
        assert_eq!(changed.join(" "), expected);
    }
}

#[test]
#[ignore = "gate"]
fn the_records_have_a_row_for_each_kind_and_a_field_can_be_emptied() {
    let text = std::fs::read_to_string(COOPERATIVE).unwrap();
    let mut screen = Screen::opened(json!({ "text": { "stem": "ours", "text": text } }));
    let mut state = |value: &str| {
        let fact = json!({ "kind": "repair", "path": "decided", "value": value });
        post(&mut screen.worker, "fact", fact).unwrap();
        screen.page()
    };
    let kinds = |page: &Page| {
        let rates = json!(summary(&mut presenter(&page.session), json!({}), 2))["rates"].take();
        list(&rates).iter().map(|rate| rate["kind"].clone()).collect::<Vec<_>>()
    };

    // Each fit starts from the rules as they were written.
    let many = state("72");
    let few = state("2");
    assert_eq!(state("72").session.texts, many.session.texts);

    assert_eq!(kinds(&few), kinds(&many));
    assert!(["repair", "improvement"].iter().all(|kind| kinds(&few).contains(&json!(kind))));

    let arrivals = |page: &Page| page.at(0, "proposals.repairs.arrivals");
    assert_eq!(arrivals(&state("")), arrivals(&Page::of(open(COOPERATIVE))));
}

#[test]
fn one_attack_unticks_the_other() {
    let mut session = open("scenarios/partnership.toml");
    for id in ["overcharging", "assumed_attack", "overcharging"] {
        edit(&mut session, json!({ "op": "what_if", "id": id, "values": [] })).unwrap();
        assert_eq!(meeting(&session).settings.keys().collect::<Vec<_>>(), [id]);
    }
}

#[test]
fn who_pays_half_halves_the_pledge_and_the_dues() {
    let text =
        std::fs::read_to_string(COOPERATIVE).unwrap().replace("dues  ", "pledge = 900\ndues");
    let mut session = Session::of_texts("rules.toml", [text.clone(), text], 0);
    let event = json!({ "op": "what_if", "id": "funder_pays_half", "values": ["households"] });
    edit(&mut session, event).unwrap();

    let rules: toml::Table = run_texts(&session)[0].parse().unwrap();
    let group = &json!(rules)["people"]["households"];
    let sums = [&group["pledge"], &group["dues"]["amount"]].map(Value::as_f64);
    assert_eq!(sums, [Some(450.0), Some(75.0)], "{group}");
}

#[test]
fn leaving_is_offered_only_where_somebody_may_leave_or_it_is_ticked() {
    let mut session = Page::pasted(WORKSHOP).session;
    let is_offered =
        |session: &Session| meeting(session).what_ifs.iter().any(|it| it.id == "members_leave");
    assert!(is_offered(&session));

    let exit = r#"exit = { takes = "nothing", lock_up = "20 years" }"#;
    let text = format!("{exit}\n{}", session.texts[0]);
    session = Session::of_texts("rules.toml", [text.clone(), text], 0);
    assert!(!is_offered(&session));

    edit(&mut session, json!({ "op": "settings", "settings": { "members_leave": [] } })).unwrap();
    assert!(is_offered(&session));
}

#[test]
fn the_map_says_then_only_between_steps_of_one_request() {
    // The last step comes first.
    let chain = meeting(&session_of("")).map.steps;
    assert!(!chain[0].is_alternative && chain[0].condition.starts_with("then"));

    let choice = meeting(&Page::pasted(WORKSHOP).session).map.steps;
    assert!(choice[0].is_alternative && choice[0].condition.starts_with("requests above"));
}

#[test]
fn a_community_seat_adds_no_second_group_of_one_name() {
    let mut page = Page::of(open("scenarios/partnership.toml"));
    page.operate(json!({ "op": "what_if", "id": "community_seat", "values": [] })).unwrap();

    let text = page.tables_of(true)["text"].take();
    assert_eq!(text.as_str().unwrap().matches("\nCommunity\t").count(), 1, "{text}");
}

#[test]
#[ignore = "gate"]
fn side_by_side_has_each_amendment_as_its_own_slide_has_it() {
    let mut presenter = presenter(&with_two_amendments());
    let all = slide(&mut presenter, 5)["bars"].take();
    let column = all["wait"]["column"].as_u64().unwrap() as usize;

    for (at, row) in [(3, 1), (4, 2)] {
        // The first effect of an amendment is its wait.
        let own = slide(&mut presenter, at)["answers"]["effects"][0]["cells"][1]["text"].take();
        assert!(own.is_string());
        assert_eq!(own, all["rows"][row]["cells"][column]["text"]);
    }
}

#[test]
#[ignore = "slow"]
fn the_brief_is_on_the_amendment_that_is_shown_with_the_figures_of_the_screen() {
    let session = with_two_amendments();
    let runner = Runner::new(2);
    let stop = AtomicBool::new(false);
    let brief = Brief::make(&Setup::of(&session).unwrap(), &runner, "1 May", &stop).unwrap();
    assert!(brief.html.contains(LONG_NAME) && !brief.html.contains("Slow"));

    let (screen, _) =
        runner.meeting(session.staged().unwrap(), TRIALS_BEFORE_CHECK, &stop).unwrap();
    let lines = screen.form.sections.iter().flat_map(|section| &section.lines);
    for line in lines.filter(|line| line.id == "mean_wait") {
        assert!(line.cells.iter().all(|cell| brief.html.contains(&cell.text)), "{line:?}");
    }
}

#[test]
#[ignore = "slow"]
fn a_saved_meeting_keeps_the_long_name_of_its_only_amendment() {
    let place = Place::new().with_plots("none");
    let rules = std::fs::read_to_string(COOPERATIVE).unwrap();
    place.write("now.toml", &rules);
    place.write(
        "new.toml",
        rules.replace("Two fifths must attend", LONG_NAME).replace("40%", "20%"),
    );

    let line = "brief now.toml new.toml --interactive --quick --replicates 2 --out home";
    place.json(&line.split(' ').collect::<Vec<_>>());
    let saved = read_page("brief.html", &place.read("home/brief.html")).unwrap();
    assert_eq!(json!(saved)["named"][0]["name"], LONG_NAME);
}
