//! The questions and the map, on a fund and a co-operative that are unlike the partnership.

use super::what_ifs::{edit, line, meeting, open, run_texts, summary};
use folkmoot_workbench::browser::Worker;
use folkmoot_workbench::editor::{Selection, view};
use folkmoot_workbench::results::Summary;
use folkmoot_workbench::session::Session;
use folkmoot_workbench::start::Answers;
use folkmoot_workbench::take_home::{Presenter, Setup};
use serde_json::{Value, json};

const LIMITS: [&str; 3] =
    ["small.when.cost_at_most", "core.when.cost_above", "large.when.cost_above"];

/// Returns a worker that has opened the first answers with these changed.
pub(super) fn described(changed: &str) -> Worker {
    let mut answers = Answers::first();
    let pairs = changed.split(';').filter_map(|it| it.trim().split_once('='));
    answers.0.extend(pairs.map(|(id, value)| (id.to_owned(), value.to_owned())));
    let mut worker = Worker::new(|_, _| ());
    post(&mut worker, "open", json!({ "answers": answers })).expect("the answers are valid");
    worker
}

pub(super) fn post(worker: &mut Worker, action: &str, body: Value) -> Result<Value, String> {
    let request = json!({ "post": { "action": action, "body": body } }).to_string();
    let mut answer: Value =
        serde_json::from_str(&worker.answer(request.as_bytes())).expect("it is JSON");
    answer["error"].as_str().map(str::to_owned).map_or_else(|| Ok(answer["answer"].take()), Err)
}

pub(super) fn session_of(changed: &str) -> Session {
    let setup: Setup = serde_json::from_value(
        post(&mut described(changed), "meeting", json!({})).expect("it is a meeting"),
    )
    .expect("it can be read");
    Session::of_texts("rules.toml", setup.texts, 0)
}

fn cooperative(more: &str) -> Session {
    session_of(&format!(
        "funder_count_1=60; funder_name_1=Households; funder_amount_1=9000; funder_name_2=; funder_amount_2=; funder_name_3=; \
         funder_amount_3=; currency=£; years=3; committee=Management committee; core=7; meets=30; requests=4; cost=2500; small=500; \
         large=5000; say=1; exit=2; {more}"
    ))
}

fn fund(more: &str) -> Session {
    session_of(&format!(
        "funder_name_1=Northland; funder_amount_1=12m; funder_amount_2=8m; funder_amount_3=5m; funder_name_4=Union; funder_amount_4=3m; \
         funder_name_5=Harbour; funder_amount_5=2m; currency=$; years=3; requests=3; cost=250k; small=0; large=500k; exit=2; {more}"
    ))
}

fn summary_of(session: &Session, settings: Value) -> Summary {
    summary(
        &mut Presenter::new(&Setup::of(session).expect("the rules are valid"), 2)
            .expect("the rules are valid"),
        settings,
        30,
    )
}

fn steps(session: &Session) -> Vec<String> {
    meeting(session)
        .map
        .steps
        .iter()
        .map(|it| format!("{}: {}", it.part.name, it.part.detail))
        .collect()
}

fn card(session: &Session, path: &str) -> Value {
    let mut selection: Selection =
        serde_json::from_value(json!({ "part": path })).expect("it is a selection");
    view(session, &mut selection)["card"].take()
}

#[test]
fn the_map_names_its_kind_of_decision_if_there_are_others() {
    let one_kind = include_str!("../support/council.toml");
    let two_kinds = format!("{one_kind}\n[decisions.rules]\nroute = []\n");

    let first_arrow = |text: &str| {
        let session = Session::of_texts("rules.toml", [text, text].map(str::to_owned), 0);
        meeting(&session).map.steps[0].condition.clone()
    };
    assert_eq!([one_kind, &two_kinds].map(first_arrow), ["every request", "“Grants”"]);
}

#[test]
fn the_map_says_how_and_when_a_body_decides() {
    let step = &steps(&cooperative("rule=1"))[1];
    assert!(step.ends_with("must approve by majority vote. Meetings every 30 days."), "{step}");
}

#[test]
#[ignore = "gate"]
fn overcharging_names_the_worst_of_its_plans() {
    let found = summary_of(&cooperative(""), json!({ "overcharging": [] }));
    let plan =
        " every week, just below the limit of the step ‘funders’ meeting’, and keeps a quarter";
    assert!(found.title.ends_with(plan), "{}", found.title);
    assert!(line(&found.form, "money_stolen").cells[0].value > Some(0.0));
}

#[test]
#[ignore = "gate"]
fn a_funder_who_leaves_costs_something_only_before_it_has_paid() {
    let notice = json!({ "funder_leaves": ["northland", "182"] });
    let [paid, owing] = ["", "pays=1"].map(|answers| {
        let form = summary_of(&fund(answers), notice.clone()).form;
        line(&form, "money_runs_out").cells[0].clone()
    });
    assert_eq!(paid.note, format!("({})", paid.text));
    assert!(owing.value > paid.value, "{owing:?}");
}

#[test]
fn the_map_adds_a_body_and_its_seats_on_both_sides() {
    let mut session = fund("");
    let path = "bodies.advisers";
    for operation in [
        json!({ "op": "add_part", "kind": "body", "name": "Advisers" }),
        json!({ "op": "seat", "path": path, "group": "northland", "sits": true }),
    ] {
        edit(&mut session, operation).unwrap();
    }
    let step = "Advisers: The Advisers must approve by majority vote. Meetings every 30 days.";
    assert!(steps(&session).contains(&step.to_owned()), "{:?}", steps(&session));
    assert!(meeting(&session).changes.is_empty());
}

#[test]
fn a_control_without_effect_is_left_out_and_one_that_moves_another_says_so() {
    let has_quorum =
        |session| card(session, "bodies.funders")["controls"].to_string().contains("meets.quorum");
    let at_meetings = cooperative("");
    let online = cooperative("say=2");
    assert!(has_quorum(&at_meetings) && !has_quorum(&online));
    assert!(
        card(&online, "bodies.funders")["notes"]
            .to_string()
            .contains("No request is decided at its meetings")
    );
    assert!(card(&online, "bodies.core")["notes"].to_string().contains("both move together"));
    let offered: Vec<_> = meeting(&at_meetings).what_ifs.into_iter().map(|it| it.id).collect();
    assert!(
        offered.contains(&"quorum")
            && offered.contains(&"upper_limit")
            && !offered.contains(&"votes_follow_money")
    );
}

#[test]
fn a_line_of_settings_may_choose_a_what_if_that_has_no_effect() {
    let mut session = cooperative("");
    edit(&mut session, json!({ "op": "settings", "settings": { "votes_follow_money": [] } }))
        .unwrap();
    assert!(
        meeting(&session).what_ifs.iter().any(|it| it.id == "votes_follow_money" && it.is_chosen)
    );
}

#[test]
fn the_attack_of_a_file_is_an_event_that_starts_unticked() {
    let mut session = open("scenarios/partnership.toml");
    let has_attack =
        |session: &Session| run_texts(session).map(|text| text.contains("[adversary]"));
    assert_eq!(has_attack(&session), [false; 2]);
    edit(&mut session, json!({ "op": "set", "path": "adversary.insiders.seats", "value": "2" }))
        .unwrap();
    assert!(
        has_attack(&session) == [true; 2]
            && meeting(&session).settings.contains_key("assumed_attack")
    );
}

#[test]
fn a_pasted_name_loses_the_invisible_characters_around_it() {
    let mut session = fund("");
    let mut rename =
        |name| edit(&mut session, json!({ "op": "rename", "path": "people.city", "name": name }));
    assert!(rename("Har\u{200b}bour").unwrap_err().contains("Har\\u200bbour"));
    rename("\u{202a}Harbour Trust\u{202c} ").unwrap();
    assert_eq!(meeting(&session).map.funders.parts[1].name, "Harbour Trust");
}

#[test]
#[ignore = "slow"]
fn setting_any_value_and_setting_it_back_restores_the_text() {
    const VALUES: [&str; 7] = ["5000", "0", "3", "500", "9000", "20%", "9 days"];
    let mut session = cooperative("");
    let cards = ["bodies.funders", "bodies.core", "people.households", "cells.projects"]
        .map(|path| card(&session, path));
    let controls = cards.iter().flat_map(|card| card["controls"].as_array().unwrap());
    let limits = LIMITS
        .iter()
        .zip(["500", "500", "5000"])
        .map(|(path, value)| (json!(format!("decisions.operational.route.{path}")), json!(value)));
    let all: Vec<_> =
        controls.map(|it| (it["path"].clone(), it["text"].clone())).chain(limits).collect();
    let before = session.texts.clone();
    for (path, own) in &all {
        for (op, values) in ["set", "set_fact"].into_iter().flat_map(|op| {
            [&VALUES[..1], &VALUES[1..2], &VALUES[2..]].into_iter().map(move |it| (op, it))
        }) {
            for value in values {
                // A value of another kind is refused, or gives an invalid draft.
                _ = edit(&mut session, json!({ "op": op, "path": path, "value": value }));
            }
            edit(&mut session, json!({ "op": op, "path": path, "value": own })).unwrap();
            assert_eq!(session.texts, before, "{op} {path} to {values:?}");
        }
    }
}

#[test]
fn the_map_and_the_what_ifs_fit_other_shapes() {
    let shape = |name: &str| open(&format!("tests/it/analysis/advice/auditor/shapes/{name}.toml"));
    let offers = |session: &Session, id| meeting(session).what_ifs.iter().any(|it| it.id == id);
    let step = &steps(&shape("token_community"))[1];
    assert!(step.ends_with("; elected by the community."), "{step}");
    assert!(offers(&shape("pooled_fund"), "more_meetings"));
    assert!(!offers(&shape("charity"), "more_meetings"));
    let without_money = open("scenarios/library/organisations/apache.toml");
    let other_kinds = meeting(&without_money).map.other_kinds;
    assert!(other_kinds[0].contains("committee must approve by majority vote"), "{other_kinds:?}");
    assert!(!offers(&without_money, "funder_pays_half"));
    assert!(offers(&shape("charity"), "funder_pays_half"));
}

#[test]
fn the_last_body_that_decides_cannot_be_removed() {
    let text = r#"
        schema = 1
        question = "Who decides without the board?"
        horizon = "1 year"
        people.members = { archetype = "community_member", count = 40, pledge = 3_000 }
        people.trustees = { archetype = "domain_expert", count = 5, seats = ["board"] }
        bodies.board = { kind = "council", meets = { every = "30 days" } }
        proposals.grants = { body = "board", kind = "operational", pays = "at_once", arrivals = "1 per month", size = 4_000 }
        decisions.operational.route = [{ vote = { body = "board" } }]
    "#;
    let attack = "adversary = { insiders = { group = 'trustees', seats = 1 }, plan = [{ self_deal = { every = '14 days', sum = 500 } }] }";

    for text in [text.to_owned(), format!("{text}{attack}")] {
        let mut session = Session::of_texts("rules.toml", [text.clone(), text.clone()], 0);
        let refusal = edit(&mut session, json!({ "op": "remove_part", "path": "bodies.board" }));

        assert!(refusal.unwrap_err().starts_with("The rules need this part."));
        assert_eq!(session.texts[1], text);
    }
}

#[test]
fn an_election_that_is_switched_on_keeps_the_size_of_the_body() {
    let section = json!({ "section": { "path": "bodies.core", "scope": "all" } });
    let mut selection = serde_json::from_value(section).unwrap();
    let controls = view(&cooperative(""), &mut selection)["rules"]["controls"].take();

    let switch = controls.as_array().unwrap().iter().find(|it| it["path"] == "bodies.core.elected");
    assert!(switch.unwrap()["choices"].to_string().contains("seats = 7"), "{switch:?}");
}

#[test]
fn the_map_gives_the_quorum_and_lists_a_guess_until_it_is_corrected() {
    let mut session = cooperative("");
    let guesses = |session: &Session| {
        meeting(session).map.guesses.into_iter().map(|it| it.text).collect::<Vec<_>>().join(" ")
    };
    assert!(steps(&session)[0].ends_with("half must come."), "{:?}", steps(&session));
    assert_eq!(guesses(&session).matches("% come").count(), 2);

    let path = "bodies.funders.meets.attendance";
    edit(&mut session, json!({ "op": "set_fact", "path": path, "value": "25%" })).unwrap();
    assert_eq!(guesses(&session), "The Management committee: 80 % come.");
}
