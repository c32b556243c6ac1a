//! The lever table: its figures, its rows and its assumption.

use super::tables::{Page, WORKSHOP};
use super::what_ifs::{edit, meeting, open, run_texts};
use crate::support::Place;
use folkmoot_analysis::power::Backstop;
use folkmoot_engine::scenario::Scenario;
use folkmoot_workbench::results::Runner;
use folkmoot_workbench::session::Session;
use folkmoot_workbench::take_home::{Presenter, Setup};
use serde_json::{Value, json};
use std::sync::atomic::AtomicBool;

const PARTNERSHIP: &str = "scenarios/partnership.toml";

/// Above 10 000, the advisers and the board join in, and the staff no longer sign.
const ADVISED_BOARD: &str = "in the bank\t900000\nname\tpeople\tdecides\n\
    Staff\t3\ton any day\nAdvisers\t4\tmonthly\nBoard\t5\tmonthly\n\
    decision\tabove\tasked by\ta year\ttypically\tStaff\tAdvisers\tBoard\n\
    Contract\t\tStaff\tabout 24\t10000\ttwo sign\n\
    Contract\t10000\t\t\t\t\tadvises\tmajority";

static NEVER: AtomicBool = AtomicBool::new(false);

fn table(session: &Session, n_runs: usize) -> Value {
    let task = session.staged().expect("the draft is valid");
    json!(Runner::new(2).lever(task, n_runs, &NEVER).expect("it runs"))
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("it is a list")
}

fn column(table: &Value, at: usize) -> Vec<f64> {
    let rows = list(&table["rows"]).iter();
    rows.map(|row| row["cells"][at]["value"].as_f64().expect("it is measured")).collect()
}

/// Returns the label and the role of each row.
fn rows(session: &Session) -> String {
    let words = |row: &Value| {
        ["label", "role"].map(|key| row[key].as_str().expect("it is a text")).join(" ")
    };
    let rows: Vec<_> =
        list(&table(session, 0)["rows"]).iter().map(|row| words(row).trim().to_owned()).collect();
    rows.join(", ")
}

fn choose(session: &mut Session, id: &str, value: Option<&str>) {
    edit(session, json!({ "op": "lever", "id": id, "value": value })).expect("it is offered");
}

fn assume(session: &mut Session, id: &str, value: &str) {
    edit(session, json!({ "op": "assume", "id": id, "value": value })).expect("it is offered");
}

fn tick(session: &mut Session, id: &str) {
    edit(session, json!({ "op": "what_if", "id": id, "values": [] })).expect("it is offered");
}

#[track_caller]
fn assert_near(found: &[f64], expected: &[f64], margin: f64) {
    let is_near = found.iter().zip(expected).all(|(one, other)| (one - other).abs() <= margin);
    assert!(is_near && found.len() == expected.len(), "{found:?} is not near {expected:?}");
}

#[test]
#[ignore = "gate"]
fn a_longer_time_to_object_lets_funders_stop_more_and_requests_wait_longer() {
    let table = table(&open(PARTNERSHIP), 20);

    assert_near(&column(&table, 0), &[0.55; 5], 0.05);
    assert_near(&column(&table, 1), &[0.17, 0.40, 0.52, 0.53, 0.53], 0.05);
    assert_near(&column(&table, 2), &[4.0, 5.0, 7.0, 11.0, 19.0], 2.0);
}

#[test]
#[ignore = "gate"]
fn a_low_limit_helps_funders_only_as_far_as_they_read() {
    let mut session = open(PARTNERSHIP);
    choose(&mut session, "row_limit", None);
    let usual = table(&session, 20);
    assert_near(&column(&usual, 0), &[0.98, 0.86, 0.55, 0.20, 0.04], 0.05);
    assert_near(&column(&usual, 1), &[0.46, 0.48, 0.40, 0.17, 0.04], 0.05);

    assume(&mut session, "row_limit", "1 per day");
    assert_near(&column(&table(&session, 20), 1), &[0.97, 0.85, 0.54, 0.19, 0.04], 0.05);
}

#[test]
#[ignore = "gate"]
fn each_row_equals_a_sweep_of_the_same_edit() {
    let mut session = open(PARTNERSHIP);
    let place = Place::new().with_plots("none");
    place.write("ours.toml", &session.texts[0]);

    for (id, path, metrics) in [
        (
            "time_to_object",
            crate::support::WINDOW,
            [(1, "stop_share_funders"), (2, "request_wait_days")],
        ),
        (
            "notice_period",
            "exit.notice.length",
            [(0, "withdraw_share_funders"), (1, "withdraw_share_lead")],
        ),
    ] {
        choose(&mut session, id, None);
        let table = table(&session, 4);
        let values: Value = list(&table["rows"]).iter().map(|row| row["value"].clone()).collect();
        let axis = format!("{path}={values}");
        let mut command = vec!["sweep", "ours.toml", "--vary", &axis, "--out", id];
        command.extend(["--replicates", "4", "--seed", "7"]);
        if id == "notice_period" {
            command.extend(["--vary", "exit", "--vary", "exit.takes=[\"own_uncommitted\"]"]);
        }
        place.printed(&command);

        let runs = place.rows(&format!("{id}/runs.csv"));
        for (at, metric) in metrics {
            // The table of runs takes the five points in turn.
            let mut means = [0.0; 5];
            for (place, run) in runs.iter().enumerate() {
                means[place % 5] += run[metric].parse::<f64>().unwrap() / 4.0;
            }
            assert_near(&column(&table, at), &means, 1e-4);
        }
    }
}

#[test]
#[ignore = "gate"]
fn the_rows_now_and_proposed_agree_with_the_form() {
    let in_form = |session: &Session, name: &str| -> Vec<f64> {
        let (summary, _) = Runner::new(2).meeting(session.staged().unwrap(), 3, &NEVER).unwrap();
        let mut lines = summary.form.sections.iter().flat_map(|it| &it.lines);
        let line = lines.find(|it| it.id == name || it.label == name).unwrap();
        line.cells.iter().filter_map(|it| it.value).collect()
    };
    let mut session = open(PARTNERSHIP);
    let wait_today = in_form(&session, "mean_wait");

    choose(&mut session, "time_to_object", Some("7 days"));
    let table = table(&session, 3);
    assert_near(
        &column(&table, 1)[1..3],
        &in_form(&session, "Spending that the funders can stop"),
        1e-9,
    );
    assert_near(&column(&table, 2)[1..2], &wait_today, 1e-9);
}

#[test]
#[ignore = "gate"]
fn the_rows_stay_while_each_is_tried_and_the_present_one_restores_the_text() {
    let pasted = [WORKSHOP, ADVISED_BOARD].map(|it| Page::pasted(it).session);
    for mut session in
        [open(PARTNERSHIP), open("scenarios/board_approval.toml")].into_iter().chain(pasted)
    {
        for entry in list(&table(&session, 0)["menu"]) {
            let id = entry[0].as_str().unwrap();
            choose(&mut session, id, None);
            let before = table(&session, 0);
            let rows = list(&before["rows"]);
            let present = rows.iter().position(|row| row["role"] == "now").unwrap();

            for at in [rows.len() - 1, 0, present] {
                choose(&mut session, id, rows[at]["value"].as_str());
                let after = table(&session, 0);
                assert_eq!(after["key"], before["key"], "{id}: {after}");
                assert_eq!(after["rows"][at]["is_chosen"], true, "{id}");
            }
            assert!(!session.is_unsaved(), "{id}");
        }
    }
}

#[test]
fn a_limit_moves_its_whole_row() {
    let mut session = Page::pasted(ADVISED_BOARD).session;
    choose(&mut session, "row_limit", Some("20000"));

    let by_table =
        Page::pasted(&ADVISED_BOARD.replace("Contract\t10000", "Contract\t20000")).session;
    let route = |it: &Session| it.valid_pair().unwrap().scenarios()[1].kinds[0].route.clone();
    assert_eq!(route(&session), route(&by_table));
    assert_eq!(json!(meeting(&session).settings), json!({ "row_limit": ["20000"] }));
}

#[test]
fn a_right_that_only_the_draft_has_is_a_lever_below_a_row_for_the_present_rules() {
    let mut session = open("scenarios/board_approval.toml");
    choose(&mut session, "quorum", None);
    tick(&mut session, "funders_only_object");
    assert_eq!(rows(&session), "The rules now, 1 day, 3 days, 7 days proposed, 14 days, 30 days");

    choose(&mut session, "time_to_object", Some("14 days"));
    assert!(meeting(&session).settings.contains_key("funders_only_object"));
    choose(&mut session, "time_to_object", Some("present_rules"));
    assert!(!session.is_unsaved());
}

#[test]
fn an_event_leaves_the_rows_alone() {
    let mut session = open(PARTNERSHIP);
    let calm = table(&session, 0);
    tick(&mut session, "twice_the_requests");
    assert_eq!(table(&session, 0)["key"], calm["key"]);
}

#[test]
fn a_quorum_counts_absentees_and_a_club_has_no_column_on_funders() {
    let mut session = Page::pasted(ADVISED_BOARD).session;
    choose(&mut session, "quorum", None);
    let table = table(&session, 1);

    assert!(!table["columns"].to_string().contains("funders"), "{table}");
    assert!(column(&table, 0).ends_with(&[5.0, 4.0, 3.0, 2.0, 1.0]), "{table}");
}

#[test]
fn an_assumption_corrects_both_rule_sets_until_undo_or_the_menu_takes_it_back() {
    for (id, value) in [("time_to_object", "1 per day"), ("quorum", "100%")] {
        let mut session = open(PARTNERSHIP);
        let before = run_texts(&session);
        assume(&mut session, id, value);
        let [baseline, draft] = run_texts(&session);
        assert!(baseline == draft && baseline != before[0], "{id}");

        session.undo();
        assert!(!session.is_unsaved() && !session.can_undo(), "{id}");

        assume(&mut session, id, value);
        assume(&mut session, id, "as_in_file");
        assert_eq!(run_texts(&session), before, "{id}");
    }
}

#[test]
fn a_value_that_is_not_offered_is_refused() {
    let mut session = open(PARTNERSHIP);
    for (op, id) in
        [("lever", "x"), ("lever", "quorum"), ("assume", "quorum"), ("assume", "refund")]
    {
        let message = edit(&mut session, json!({ "op": op, "id": id, "value": "x" })).unwrap_err();
        assert!(message.contains("found \u{2018}x\u{2019}"), "{message}");
    }
}

#[test]
fn a_saved_meeting_keeps_its_lever_for_the_slide() {
    let mut session = open(PARTNERSHIP);
    choose(&mut session, "quorum", None);
    let saved = serde_json::from_value(Setup::of(&session).unwrap().packed()).unwrap();

    let slide = json!(Presenter::new(&saved, 2).unwrap().slide(2, 2, false, &NEVER).unwrap());
    assert_eq!([&slide["outline"][2], &slide["lever"]["id"]], ["One rule", "quorum"]);
}

#[test]
fn funders_who_must_approve_leave_no_step_unreached_and_a_limit_moves_beside_that() {
    let mut session = open(PARTNERSHIP);
    tick(&mut session, "funders_approve");
    let (_, warnings) = Scenario::load_text(&session.path, &session.texts[1], &[]).unwrap();
    assert!(warnings.is_empty(), "{warnings:?}");

    choose(&mut session, "row_limit", Some("20000"));
    assert!(!meeting(&session).has_other_changes);
    edit(&mut session, json!({ "op": "what_if", "id": "funders_approve", "values": null }))
        .unwrap();
    assert_eq!(rows(&session), "€2 500, €5 000, €10 000 now, €20 000 proposed, €40 000");
}

/// A committee of nine decides at its meetings.
const COMMITTEE: &str = r#"
schema = 1
question = "How many must come?"
horizon = "1 year"
people.members = { archetype = "strategic_partner", count = 9, pledge = 90_000, seats = ["committee"] }
bodies.committee = { kind = "council", meets = { every = "30 days", attendance = "70%", quorum = "50%" } }
proposals.grants = { body = "committee", kind = "grant", pays = "at_once", arrivals = "2 per month", size = 9_000 }
decisions.grant.route = [{ name = "vote", vote = { body = "committee" } }]
"#;

fn open_committee(place: &Place, [old, new]: [&str; 2]) -> Session {
    place.write("committee.toml", COMMITTEE.replace(old, new));
    open(place.path("committee.toml").to_str().expect("it is UTF-8"))
}

#[test]
fn the_present_quorum_has_its_own_words_and_its_place_among_the_others() {
    let place = Place::new();
    for (quorum, expected) in [
        (r#""> 50%""#, "10 %, 25 %, 50 %, more than half now, 75 %, 100 %"),
        (r#""2/3""#, "10 %, 25 %, 50 %, two thirds now, 75 %, 100 %"),
        ("{ members = 3 }", "10 %, 25 %, three members now, 50 %, 75 %, 100 %"),
        (r#"{ share = "50%" }"#, "10 %, 25 %, 50 % now, 75 %, 100 %"),
    ] {
        let mut session = open_committee(&place, [r#""50%""#, quorum]);
        choose(&mut session, "quorum", None);
        assert_eq!(rows(&session), expected);
    }
}

#[test]
fn the_lever_of_the_quorum_moves_the_one_that_binds_its_step() {
    let place = Place::new();
    for own in ["", r#"meeting_quorum = "50%", "#] {
        let mut session =
            open_committee(&place, [r#"name = "vote", "#, &format!(r#"name = "vote", {own}"#)]);
        choose(&mut session, "quorum", Some("100%"));

        let draft = Scenario::parse("draft", &session.texts[1]).expect("it is valid");
        let meets = draft.bodies[0].meets.as_ref().expect("it meets");
        let quorum = meets.first_quorum_for(&draft.kinds[0].route[0]).expect("it has one");
        assert_eq!(quorum.n_needed(9), 9, "{own}");

        choose(&mut session, "quorum", Some("50%"));
        assert_eq!(session.texts[0], session.texts[1]);
    }
}

#[test]
fn the_term_of_office_is_a_lever_of_the_spending_that_cannot_be_prevented() {
    let mut session = open("scenarios/partnership_recall.toml");
    let recall = json!({ "op": "set", "path": "bodies.core.elected.recall", "value": "none" });
    edit(&mut session, recall).expect("the key exists");
    choose(&mut session, "term_of_office", None);

    let table = table(&session, 2);
    let is_sum =
        |column: &Value| column["label"].as_str().unwrap().starts_with("Spent without the funders");
    let sums = column(&table, list(&table["columns"]).iter().position(is_sum).unwrap());
    assert!(sums.is_sorted() && sums[0] < sums[sums.len() - 1], "{sums:?}");
}

#[test]
fn the_what_if_on_a_recall_shows_on_the_form() {
    let mut session = open(PARTNERSHIP);
    edit(&mut session, json!({ "op": "what_if", "id": "recall", "values": [] })).unwrap();

    let chosen = meeting(&session).what_ifs.into_iter().find(|it| it.is_chosen).unwrap();
    assert_eq!(chosen.label, "The funders can recall the core team");

    let backstop = Backstop::of(&session.staged().unwrap().pair.scenarios()).unwrap();
    assert_eq!(backstop.describe_replacement(1), "within 15 days, by removal");
}
