//! One quantity has one value wherever it is shown, and its runs are made once.

use super::tables::Page;
use super::what_ifs::{edit, open};
use crate::support::{Place, form};
use folkmoot_workbench::results::Runner;
use folkmoot_workbench::session::Session;
use folkmoot_workbench::take_home::{Presenter, Setup};
use serde_json::{Value, json};
use std::sync::atomic::AtomicBool;

const N_RUNS: usize = 4;

/// Owners whose board decides the only kind of request. Their amounts and waits vary, so a
/// mean by amount differs from a plain one.
const ASSOCIATION: &str = r#"
schema = 1
title = "An association"
question = "How long should owners have to object?"
horizon = "1 year"
[people.owners]
archetype = "community_member"
count = 12
pledge = 4_000
seats = ["owners"]
[people.directors]
archetype = "community_member"
count = 3
seats = ["board"]
[bodies.owners]
kind = "stakeholder_group"
[bodies.board]
kind = "council"
[proposals.bills]
body = "board"
kind = "expense"
pays = "at_once"
arrivals = "30 per year"
size = { lognormal = { median = 400, sigma = 1.0 } }
[[decisions.expense.route]]
name = "board"
vote = { body = "board", period = "10 days" }
[[decisions.expense.route]]
name = "review"
optimistic = { body = "owners", window = "7 days", objections = { seats = 2 } }
"#;

static NEVER: AtomicBool = AtomicBool::new(false);

fn association() -> Session {
    let place = Place::new();
    place.write("association.toml", ASSOCIATION);
    open(place.path("association.toml").to_str().expect("it is text"))
}

fn organisations() -> [Session; 3] {
    let fund = Page::pasted(include_str!("bylaws/fund.tsv")).session;
    [association(), open("scenarios/partnership.toml"), fund]
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("it is a list")
}

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap_or_else(|| panic!("{value} is no number"))
}

fn lever_table(runner: &Runner, session: &Session, n_runs: usize) -> Value {
    json!(runner.lever(session.staged().expect("it is valid"), n_runs, &NEVER).expect("it runs"))
}

/// Makes the `nth` row from the end of the lever table, without the present rules, the amendment.
fn amend(session: &mut Session, nth: usize) {
    let table = lever_table(&Runner::new(1), session, 0);
    let mut others = list(&table["rows"]).iter().filter(|row| row["role"] != "now");
    let row = others.nth_back(nth).expect("the table has that row");
    edit(session, json!({ "op": "lever", "id": table["id"], "value": row["value"] }))
        .expect("it is offered");
}

/// Returns what a command prints for the present rules and the amendment of a session.
fn report(session: &Session, command: &str, options: &[&str]) -> Value {
    let place = Place::new().with_plots("none");
    let mut args = vec![command];
    for (name, text) in ["baseline.toml", "draft.toml"].into_iter().zip(&session.texts) {
        // A brief needs two names. Without titles, it takes those of the files.
        let lines: Vec<&str> = text.lines().filter(|line| !line.starts_with("title")).collect();
        place.write(name, lines.join("\n"));
        args.push(name);
    }
    place.json(&[&args, options].concat())
}

/// Returns the sections of a form. The note on the habits, which each front end words for its own
/// readers, is left out.
fn sections(report: &Value) -> Vec<Value> {
    let mut sections = list(&report["form"]["sections"]).to_vec();
    for section in sections.iter_mut().filter(|it| it["id"] == "assumptions") {
        let is_kept = |note: &&Value| *note != "" && !note.to_string().contains("your minutes");
        let notes: Value = list(&section["notes"]).iter().filter(is_kept).cloned().collect();
        *section = json!({ "notes": notes });
    }
    sections
}

#[track_caller]
fn assert_same_form(found: &Value, expected: &Value) {
    let [found, expected] = [found, expected].map(sections);
    assert_eq!(found.len(), expected.len());
    for (found, expected) in found.iter().zip(&expected) {
        assert_eq!(rounded(found.clone()), rounded(expected.clone()));
    }
}

/// Keeps ten digits of every number, which may lose its last bit on the way through JSON.
fn rounded(value: Value) -> Value {
    match value {
        Value::Number(number) => json!(number.as_f64().map(|it| format!("{it:.9e}"))),
        Value::Array(items) => items.into_iter().map(rounded).collect(),
        Value::Object(fields) => fields.into_iter().map(|(key, it)| (key, rounded(it))).collect(),
        other => other,
    }
}

#[track_caller]
fn assert_same_values(found: &[f64], expected: &[f64]) {
    assert_eq!(rounded(json!(found)), rounded(json!(expected)));
}

/// Returns a column of the lever table in the rows of the present rules and the amendment.
fn now_and_proposed(table: &Value, column: usize) -> [f64; 2] {
    ["now", "proposed"].map(|role| {
        let row = list(&table["rows"]).iter().find(|row| row["role"] == role);
        number(&row.expect("both have a row")["cells"][column]["value"])
    })
}

#[test]
#[ignore = "gate"]
fn compare_the_brief_and_the_workbench_fill_in_the_same_form() {
    for mut session in organisations() {
        amend(&mut session, 0);
        let runs = ["--honest", "--quick", "--replicates", &N_RUNS.to_string()];
        let compared = report(&session, "compare", &runs);
        let task = session.staged().unwrap();
        let (summary, _) = Runner::new(1).meeting(task, N_RUNS, &NEVER).unwrap();

        assert_same_form(&report(&session, "brief", &runs), &compared);
        assert_same_form(&json!(summary), &compared);
    }
}

#[test]
#[ignore = "slow"]
fn the_form_is_the_same_with_its_verdicts() {
    let mut session = association();
    amend(&mut session, 0);
    let compared = report(&session, "compare", &["--replicates", "100"]);
    assert_eq!(form::remark(form::line(&compared, "mean_wait")), "firm");

    assert_same_form(&report(&session, "brief", &["--replicates", "100"]), &compared);
    let meeting = report(&session, "brief", &["--replicates", "100", "--interactive"]);
    assert_same_form(&meeting, &compared);
}

#[test]
#[ignore = "gate"]
fn a_row_of_the_lever_table_has_the_figures_that_it_has_as_an_amendment() {
    let mut n_disputes = 0;
    for mut session in organisations() {
        amend(&mut session, 0);
        let runs = ["--honest", "--replicates", &N_RUNS.to_string()];
        let compared = report(&session, "compare", &runs);
        let table = lever_table(&Runner::new(1), &session, N_RUNS);

        for (at, column) in list(&table["columns"]).iter().enumerate() {
            let label = column["label"].as_str().unwrap().replace(" together", "");
            let has_label = |line: &&Value| {
                let of_line = line["label"].as_str().unwrap();
                of_line.replace(" that", "") == label.replace(" that", "")
            };
            let figures = now_and_proposed(&table, at);
            if label.ends_with(", weighted by amount") {
                let wait = &compared["pairs"][0]["metrics"]["request_wait_days"];
                assert_same_values(&figures, &[number(&wait["a"]), number(&wait["b"])]);
            } else if let Some(line) = form::lines(&compared).into_iter().find(has_label) {
                assert_same_values(&figures, &form::values(line));
                n_disputes += 1;
            }
        }
    }
    assert!(n_disputes >= 3, "only {n_disputes} columns have a line in the form");
}

#[test]
#[ignore = "gate"]
fn the_picture_and_the_slides_have_the_wait_of_the_report() {
    for mut session in organisations() {
        amend(&mut session, 0);
        let runner = Runner::new(1);
        let (summary, picture) = runner.meeting(session.staged().unwrap(), N_RUNS, &NEVER).unwrap();
        let waits_in = |owner: &Value| form::values(form::line(owner, "mean_wait"));
        let drawn_in = |picture: &Value| -> Vec<f64> {
            list(&picture["sides"]).iter().map(|side| number(&side["wait_days"])).collect()
        };
        let of_affected = waits_in(&json!(summary));
        assert_same_values(&drawn_in(&json!(picture)), &of_affected);

        let mut presenter = Presenter::new(&Setup::of(&session).unwrap(), 1).unwrap();
        let [today, lever, amendment, side_by_side] =
            [1, 2, 3, 4].map(|at| json!(presenter.slide(at, N_RUNS, false, &NEVER).unwrap()));
        for slide in [&amendment, &side_by_side] {
            assert_same_values(&waits_in(slide), &of_affected);
        }
        assert_same_values(&drawn_in(&amendment["requests"]), &of_affected);

        let last_column = list(&lever["lever"]["columns"]).len() - 1;
        let [of_all, _] = now_and_proposed(&lever["lever"], last_column);
        assert_same_values(&waits_in(&today), &[of_all]);
        assert_same_values(&drawn_in(&today["requests"]), &[of_all]);
    }
}

#[test]
fn the_wait_of_the_affected_requests_is_that_of_all_if_all_are_affected() {
    let mut session = association();
    amend(&mut session, 0);
    let runner = Runner::new(1);
    let (summary, _) = runner.meeting(session.staged().unwrap(), N_RUNS, &NEVER).unwrap();

    // A runner of its own makes the runs of the table anew.
    let table = lever_table(&Runner::new(1), &session, N_RUNS);
    let of_all = now_and_proposed(&table, list(&table["columns"]).len() - 1);
    assert_same_values(&form::values(form::line(&json!(summary), "mean_wait")), &of_all);
}

#[test]
fn a_second_amendment_of_a_step_makes_no_run_of_the_present_rules() {
    for mut session in [association(), open("scenarios/partnership.toml")] {
        let runner = Runner::new(1);
        let mut n_runs_after = |nth: usize| {
            amend(&mut session, nth);
            let task = session.staged().unwrap();
            runner.meeting(task, N_RUNS, &NEVER).unwrap();
            runner.lever(task, N_RUNS, &NEVER).unwrap();
            runner.n_runs_made(task.pair.scenarios()[0])
        };

        let after_first = n_runs_after(0);
        assert!(after_first > N_RUNS);
        assert_eq!(n_runs_after(1), after_first);
    }
}
