//! The map and the what-ifs of the meeting view, on every shipped scenario, and the page to take
//! home. `tests/browser` tests the page itself.

use crate::support::{Place, code, stderr, stdout};
use folkmoot_analysis::report::form::{ComparisonForm, FormLine};
use folkmoot_engine::scenario::Scenario;
use folkmoot_workbench::editor::{Meeting, Operation, Selection};
use folkmoot_workbench::results::Summary;
use folkmoot_workbench::session::Session;
use folkmoot_workbench::take_home::{Presenter, Setup};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicBool;

pub(super) fn open(path: &str) -> Session {
    Session::open(Path::new(path), 0).expect("a shipped scenario")
}

pub(super) fn edit(session: &mut Session, operation: Value) -> Result<(), String> {
    let operation: Operation = serde_json::from_value(operation).expect("a known operation");
    operation.apply(session, &mut Selection::default()).map(drop).map_err(|rejection| rejection.1)
}

pub(super) fn meeting(session: &Session) -> Meeting {
    Meeting::of(session, session.valid_pair().expect("the draft is valid"))
}

/// Returns the resolved texts of the baseline and the draft, as they are run.
pub(super) fn run_texts(session: &Session) -> [String; 2] {
    session.staged().expect("the draft is valid").pair.scenarios().map(|it| it.resolved.clone())
}

/// Returns the meeting view with these what-ifs, from so many runs.
pub(super) fn summary(presenter: &mut Presenter, settings: Value, n: usize) -> Summary {
    let settings = serde_json::from_value(settings).expect("settings");
    let summary = presenter
        .state(Some(&settings), n, false, &AtomicBool::new(false))
        .expect("they fit")
        .summary;
    assert_eq!(summary.n_failed, 0, "{settings:?}");
    summary
}

/// Returns the first line of a form with this id.
pub(super) fn line<'f>(form: &'f ComparisonForm, id: &str) -> &'f FormLine {
    let mut lines = form.sections.iter().flat_map(|section| &section.lines);
    lines.find(|line| line.id == id).unwrap_or_else(|| panic!("no `{id}` in {form:?}"))
}

pub(super) fn scenarios_below(folder: &Path) -> Vec<PathBuf> {
    let paths = folder.read_dir().expect("it is a folder").flatten().map(|entry| entry.path());
    let files =
        paths.flat_map(|path| if path.is_dir() { scenarios_below(&path) } else { vec![path] });
    files
        .filter(|path| {
            path.extension().is_some_and(|it| it == "toml")
                && !folkmoot_runs::plan::is_experiment(path)
        })
        // The file for `stress --gate` is no scenario.
        .filter(|path| !path.ends_with("limits.toml"))
        .collect()
}

/// Ticks each what-if that a scenario offers and takes it back, and returns their ids.
fn tick_each(path: &str) -> Vec<&'static str> {
    let mut session = open(path);
    let before = run_texts(&session);
    let offered = meeting(&session).what_ifs;
    for choice in &offered {
        let stop = choice.fields.first().filter(|_| choice.id == "team_limit");
        let values = stop.map_or(choice.values.clone(), |it| vec![it.options[3][0].clone()]);
        let place = format!("{path}: {}", choice.id);
        edit(&mut session, json!({ "op": "what_if", "id": choice.id, "values": values }))
            .expect(&place);
        let after = run_texts(&session);
        assert_eq!(
            [0, 1].map(|side| after[side] != before[side]),
            [choice.is_event, true],
            "{place}"
        );
        assert_eq!(session.is_unsaved(), !choice.is_event, "{place}");
        assert_eq!(meeting(&session).settings, [(choice.id.to_owned(), values)].into(), "{place}");
        edit(&mut session, json!({ "op": "what_if", "id": choice.id, "values": null }))
            .expect(&place);
        assert!(run_texts(&session) == before && !session.is_unsaved(), "{place}");
    }
    offered.iter().map(|choice| choice.id).collect()
}

#[test]
#[ignore = "gate"]
fn a_what_if_is_offered_only_where_it_applies() {
    let events = "funder_leaves funder_pays_half group_stays_away twice_the_requests half_stay_away overcharging";
    for (name, expected) in [
        (
            "partnership",
            format!(
                "team_limit community_seat funders_approve meet_twice facilitator upper_limit quorum time_to_object recall notice_period refund {events} assumed_attack"
            ),
        ),
        (
            "board_approval",
            format!(
                "community_seat votes_follow_money funders_only_object meet_twice facilitator quorum notice_period refund {events} assumed_attack"
            ),
        ),
    ] {
        assert_eq!(tick_each(&format!("scenarios/{name}.toml")).join(" "), expected);
    }
    assert_eq!(
        meeting(&open("scenarios/all_honest.toml")).what_ifs.last().map(|it| it.id),
        Some("overcharging")
    );
}

#[test]
#[ignore = "slow"]
fn every_shipped_scenario_has_a_map_and_results_with_each_what_if_that_it_offers() {
    let paths = scenarios_below(Path::new("scenarios"));
    assert!(paths.len() > 100);
    for path in paths {
        let name = path.display().to_string();
        tick_each(&name);
        let session = open(&name);
        let Meeting { map, what_ifs, .. } = meeting(&session);
        assert!(!map.steps.is_empty() || !map.teams.parts.is_empty(), "{name}");
        let setup = Setup::of(&session).unwrap();
        let mut presenter = Presenter::new(&setup, 1).expect(&name);
        for choice in what_ifs {
            let shown = summary(&mut presenter, json!({ choice.id: choice.values }), 1);
            assert!(!shown.grids.is_empty(), "{name}");
        }
    }
}

#[test]
#[ignore = "gate"]
fn a_part_is_added_renamed_and_removed_on_both_sides_and_the_proposal_stays() {
    for (kind, table) in [("funder", "people"), ("team", "cells"), ("body", "bodies")] {
        let mut session = open("scenarios/partnership.toml");
        edit(&mut session, json!({ "op": "what_if", "id": "meet_twice", "values": [] })).unwrap();
        let before = run_texts(&session);
        let path = format!("{table}.new_one");
        edit(
            &mut session,
            json!({ "op": "add_part", "kind": kind, "name": "New one", "amount": "80k" }),
        )
        .unwrap();
        edit(&mut session, json!({ "op": "rename", "path": path, "name": "Other \"one\"" }))
            .unwrap();
        for text in run_texts(&session) {
            assert!(text.contains(&format!("[{path}]")), "{kind}");
            assert_eq!(Scenario::parse("", &text).unwrap().called("new_one"), "Other \"one\"");
        }
        assert_eq!(meeting(&session).changes.len(), 1, "{kind}");
        edit(&mut session, json!({ "op": "remove_part", "path": path })).unwrap();
        assert_eq!(run_texts(&session), before, "{kind}");
        session.undo();
        assert!(session.texts.iter().all(|text| text.contains("new_one")), "{kind}");
    }
}

#[test]
fn an_edit_of_the_map_that_cannot_be_made_changes_nothing() {
    let mut session = open("scenarios/partnership.toml");
    for (operation, message) in [
        (json!({ "op": "remove_part", "path": "people.core" }), "The rules need this part."),
        (json!({ "op": "remove_part", "path": "bodies.core" }), "The rules need this part."),
        (json!({ "op": "remove_part", "path": "exit" }), "There is no part `exit`."),
        (json!({ "op": "rename", "path": "people.core", "name": " " }), "Name: expected 1 to 60"),
        (
            json!({ "op": "add_part", "kind": "funder", "name": "A", "amount": "-5" }),
            "Amount: expected",
        ),
        (json!({ "op": "set_fact", "path": "people.core.count", "value": "0" }), "Members:"),
        (
            json!({ "op": "what_if", "id": "funder_leaves", "values": ["core", "365"] }),
            "These rules offer no",
        ),
        (
            json!({ "op": "settings", "settings": { "meet_twice": [], "unknown": [] } }),
            "These rules offer no",
        ),
        (json!({ "op": "keep_proposal", "name": "A" }), "There is no amendment yet."),
    ] {
        let found = edit(&mut session, operation).unwrap_err();
        assert!(found.starts_with(message), "{found}");
        assert!(
            !session.is_unsaved() && !session.can_undo() && session.events.is_empty(),
            "{message}"
        );
    }
}

#[test]
#[ignore = "gate"]
fn a_correction_keeps_the_proposal_and_reaches_the_kept_ones() {
    let mut session = open("scenarios/partnership.toml");
    let route = "decisions.operational.route";
    edit(&mut session, json!({ "op": "what_if", "id": "funders_approve", "values": [] })).unwrap();
    edit(&mut session, json!({ "op": "keep_proposal", "name": "Approve" })).unwrap();
    edit(&mut session, json!({ "op": "settings", "settings": { "team_limit": ["6000"] } }))
        .unwrap();
    for (stage, value) in [("review", "60k"), ("core", "3 000")] {
        let path = format!("{route}.{stage}.when.cost_above");
        edit(&mut session, json!({ "op": "set_fact", "path": path, "value": value })).unwrap();
    }
    assert_eq!(meeting(&session).settings["team_limit"], ["6000"]);
    assert!(run_texts(&session)[0].contains("cost_at_most = 3000"));
    edit(&mut session, json!({ "op": "recall_proposal", "name": "Approve" })).unwrap();
    assert!(run_texts(&session).iter().all(|text| text.contains("cost_above = 60000")));
    assert_eq!(meeting(&session).settings.into_keys().collect::<Vec<_>>(), ["funders_approve"]);
}

#[test]
#[ignore = "slow"]
fn the_form_answers_the_question_of_the_what_if() {
    let session = open("scenarios/all_honest.toml");
    let mut presenter = Presenter::new(&Setup::of(&session).unwrap(), 2).unwrap();
    for (settings, title, id) in [
        (json!({}), "The rules today", "stop_share"),
        (json!({ "overcharging": [] }), "The rules today, if one of", "money_stolen"),
        (
            json!({ "funder_pays_half": ["lead_funder"] }),
            "The rules today, if the lead funder pays half",
            "money_runs_out",
        ),
        (json!({ "team_limit": ["8000"] }), "The amendment", "stop_share"),
    ] {
        let found = summary(&mut presenter, settings.clone(), 10);
        assert!(found.title.starts_with(title), "{settings}: {}", found.title);
        assert!(line(&found.form, id).cells.iter().all(|it| it.value > Some(0.0)), "{settings}");
    }
}

#[test]
#[ignore = "gate"]
fn an_event_goes_with_its_funder_and_says_what_the_exit_terms_do() {
    let mut session = open("scenarios/partnership.toml");
    edit(&mut session, json!({ "op": "set", "path": "exit.lock_up", "value": "2 years" })).unwrap();
    let events = json!({ "funder_leaves": ["lead_funder", "182"], "half_stay_away": [] });
    edit(&mut session, json!({ "op": "settings", "settings": events })).unwrap();
    let notes: Vec<_> = meeting(&session).what_ifs.into_iter().filter_map(|it| it.note).collect();
    assert_eq!(notes, ["These rules allow no exit for two years."]);
    edit(&mut session, json!({ "op": "remove_part", "path": "people.lead_funder" })).unwrap();
    assert_eq!(session.staged().unwrap().events, ["half stay away from meetings"]);
}

#[test]
#[ignore = "slow"]
fn brief_writes_the_meeting_view_of_one_rule_set_and_refuses_five() {
    let place = Place::new();
    let brief = |more: &[&str]| {
        place.folkmoot(
            &[&["brief", "small.toml", "--replicates", "4", "--quick", "--json"], more].concat(),
        )
    };
    let page = || place.read("output/brief/brief.html");
    let summary: Value = serde_json::from_str(&stdout(&brief(&[]))).unwrap();
    let sections = summary["form"]["sections"].as_array().unwrap();
    assert_eq!(sections[0]["title"], "Who decides?");
    let simulated = sections.iter().find(|section| section["id"] == "dispute").unwrap();
    for line in simulated["lines"].as_array().unwrap() {
        assert!(page().contains(&format!("data-line={}", line["id"])), "{line}");
    }
    for grid in ["steps", "throughput", "dispute", "backstop", "leaving", "rings"] {
        assert!(page().contains(&format!("class=\"grid grid-{grid}\"")), "{grid}");
    }
    assert!(!page().contains("<script"));

    assert_eq!(code(&brief(&["--interactive", "--threads", "1"])), 0);
    let first = page();
    assert!(
        first.contains("<script type=\"module\">") && first.contains("These controls need scripts")
    );
    assert!(code(&brief(&["--interactive", "--threads", "3"])) == 0 && page() == first);
    let variants = ["a", "b", "c", "d"].map(|name| format!("--with={name}:seed=1"));
    let refused = brief(
        &[&["--interactive", "--out=output/brief"], &variants.each_ref().map(String::as_str)[..]]
            .concat(),
    );
    assert!(code(&refused) == 2 && page() == first, "{}", stderr(&refused));
}

#[test]
fn every_id_that_a_saved_meeting_can_hold_names_a_what_if() {
    let ids = "team_limit community_seat votes_follow_money funders_only_object funders_approve \
        meet_twice more_meetings facilitator upper_limit quorum delegation body_limit \
        time_to_object notice_period refund row_limit funder_leaves funder_pays_half members_leave \
        group_stays_away twice_the_requests half_stay_away overcharging assumed_attack attack";
    for id in ids.split(' ') {
        assert!(folkmoot_workbench::session::what_ifs::find(id).is_some(), "{id}");
    }
}
