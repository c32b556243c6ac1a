//! Audits the table of who decides what: single edits of ten organisations must mark what they
//! change and nothing else, and its figures must be those of the traces.

use super::reading::line_faults;
use super::shapes::SHAPES;
use super::{assert_silent, edits};
use crate::support::Place;
use serde_json::Value;
use toml::Table;

/// Two members' organisations, each with the kind of decision that is edited.
const MEMBERS_ORGANISATIONS: [(&str, &str, &str); 2] = [
    ("condominium", include_str!("../../../../../scenarios/parts/condominium.toml"), "repair"),
    ("choir", include_str!("shapes/choir.toml"), "purchase"),
];

pub fn organisations() -> Vec<(&'static str, Table, &'static str)> {
    let shapes = SHAPES.iter().map(|shape| {
        let [present, _] = shape.rule_sets();
        (shape.name, present, shape.kind)
    });
    let parse = |(name, text, kind)| (name, str::parse(text).expect("it is TOML"), kind);
    shapes.chain(MEMBERS_ORGANISATIONS.map(parse)).collect()
}

pub fn items(list: &Value) -> &[Value] {
    list.as_array().expect("it is a list")
}

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap_or(0.0)
}

pub fn place_with(rule_sets: [&Table; 2]) -> Place {
    let place = Place::new();
    place.write("now.toml", rule_sets[0].to_string());
    place.write("new.toml", rule_sets[1].to_string());
    place
}

/// Returns whether any of the cells on either side is marked, and whether their texts differ.
fn compare_cells(sides: &Value) -> [bool; 2] {
    let texts = |side: usize| items(&sides[side]).iter().map(|cell| &cell["text"]);
    let is_marked = items(sides).iter().flat_map(items).any(|cell| cell["is_changed"] == true);
    [is_marked, !texts(0).eq(texts(1))]
}

/// Checks that an edit marks something that reads differently, and nothing that it left alone.
fn mark_faults(table: &Value, target: &edits::Target) -> Vec<String> {
    let mut faults = Vec::new();
    let mut n_marks = items(&table["differences"][1]).len();

    for row in items(&table["rows"]) {
        let [is_marked, differs] = compare_cells(&row["ways"]);
        n_marks += usize::from(is_marked);
        if is_marked != differs {
            faults.push(format!("marks and texts disagree: {}", row["ways"]));
        }
        if is_marked && !target.is_kind(&row["kind"]) {
            faults.push(format!("another row is marked: {}", row["kind"]));
        }
        if is_marked && row["is_changed"][1] != true {
            faults.push(format!("a row with a marked cell is unchanged: {}", row["kind"]));
        }
    }

    for body in items(&table["bodies"]).iter().filter(|body| body["is_changed"][1] == true) {
        n_marks += 1;
        if compare_cells(&body["parts"]) != [true, true] {
            faults.push(format!("a changed body reads the same: {}", body["parts"]));
        }
        if matches!(target, edits::Target::Route(_)) {
            faults.push(format!("a body is marked: {}", body["parts"]));
        }
    }

    if matches!(target, edits::Target::Route(_)) && !items(&table["differences"][1]).is_empty() {
        faults.push(format!("something else is listed: {}", table["differences"][1]));
    }
    if n_marks == 0 {
        faults.push("nothing is marked".to_owned());
    }
    faults
}

#[test]
#[ignore = "slow"]
fn an_edit_marks_what_it_changes_and_nothing_else() {
    let mut cases = Vec::new();
    let mut n_applied = [0; edits::ALL.len()];
    for (name, rules, kind) in organisations() {
        for (at, (what, edit)) in edits::ALL.iter().enumerate() {
            // Each organisation has a second stage to move or remove.
            let present = edits::with_second_stage(&rules, kind);
            let mut edited = present.clone();
            let Some(target) = edit(&mut edited, kind) else { continue };

            let report = place_with([&present, &edited]).json(&["explain", "now.toml", "new.toml"]);
            n_applied[at] += 1;
            cases.push((format!("{name}, {what}"), mark_faults(&report["authority"], &target)));
        }
    }

    assert!(n_applied.iter().all(|n| *n >= 2), "{n_applied:?}");
    assert_silent(cases.into_iter());
}

#[test]
fn titles_and_names_are_no_differences() {
    let (_, rules, _) = organisations().pop().expect("there is one");
    let mut relabelled = rules.clone();
    let labels = "title = 'Other'\nsummary = 'New.'\nquestion = 'Why?'\nnames.committee = 'board'";
    relabelled.extend(labels.parse::<Table>().expect("it is TOML"));

    let report = place_with([&rules, &relabelled]).json(&["explain", "now.toml", "new.toml"]);
    let faults = mark_faults(&report["authority"], &edits::Target::Route("none".to_owned()));
    assert_eq!(faults, ["nothing is marked"]);
}

/// Returns the requests, the days waited, the refusals and the decisions of a row in some traces.
/// Only requests that were made before the day `until` count.
fn count_in(
    traces: &[Vec<Value>],
    row: &crate::support::Row,
    until: f64,
    last_day: f64,
) -> [f64; 4] {
    let limit = |column: &str, none: f64| row[column].parse().unwrap_or(none);
    let is_in_row = |event: &&Value| {
        let cost = number(&event["cost"]);
        event["event"] == "submitted"
            && event["kind"] == row["kind"].as_str()
            && number(&event["day"]) < until
            && cost > limit("cost_above", -1.0)
            && cost <= limit("cost_at_most", f64::MAX)
    };

    let mut sums = [0.0; 4];
    for events in traces {
        for request in events.iter().filter(is_in_row) {
            let is_end =
                |it: &&Value| it["event"] == "decided" && it["proposal"] == request["proposal"];
            let end = events.iter().find(is_end);
            let is_refused =
                |it: &Value| it["outcome"] != "executed" && it["outcome"] != "unfunded";
            sums[0] += 1.0;
            sums[1] += end.map_or(last_day, |it| number(&it["day"])) - number(&request["day"]);
            sums[2] += f64::from(end.is_some_and(is_refused));
            sums[3] += f64::from(end.is_some());
        }
    }
    sums
}

fn figure_faults(traces: &[Vec<Value>], row: &crate::support::Row, last_day: f64) -> Vec<String> {
    let until = row["counted_days"].parse().unwrap_or(last_day);
    let [n_all, ..] = count_in(traces, row, last_day, last_day);
    let [n, days, n_refused, n_decided] = count_in(traces, row, until, last_day);
    let counted = [
        ("n_requests", n_all),
        ("requests_per_year", n / traces.len() as f64 * 365.0 / until),
        ("wait_days", days / n),
        ("refused_share", n_refused / n_decided),
    ];
    let fault = |(column, value): (&str, f64)| {
        let stated: f64 = row[column].parse().ok()?;
        ((stated - value).abs() > 1e-6)
            .then(|| format!("{column} is {stated}, and counted {value}"))
    };
    counted.into_iter().filter_map(fault).collect()
}

/// Runs an organisation twice, and returns its rows, its traces and its last day.
fn rows_and_traces(rules: &Table) -> (Vec<crate::support::Row>, Vec<Vec<Value>>, f64) {
    let place = place_with([rules, rules]);
    place.printed(&["run", "now.toml", "--replicates", "2", "--plots", "none", "--out", "ran"]);

    let trace = |run: &str| {
        let lines = place.printed(&["trace", "now.toml", "--honest", "--json", "--replicate", run]);
        lines.lines().map(|line| serde_json::from_str(line).expect("it is JSON")).collect()
    };
    let days = place.rows("ran/series.csv").into_iter().filter_map(|row| row["day"].parse().ok());
    (place.rows("ran/authority.csv"), ["0", "1"].map(trace).to_vec(), days.fold(0.0, f64::max))
}

#[test]
#[ignore = "slow"]
fn the_figures_of_a_row_are_those_of_the_traces() {
    assert_silent(organisations().into_iter().map(|(name, rules, _)| {
        let (rows, traces, last_day) = rows_and_traces(&rules);
        assert!(rows.iter().any(|row| !row["wait_days"].is_empty()), "{name} has no figures");
        (
            name.to_owned(),
            rows.iter().flat_map(|row| figure_faults(&traces, row, last_day)).collect(),
        )
    }));
}

fn unmarked_faults(table: &Value) -> Vec<String> {
    let rows = items(&table["rows"]).iter().zip(items(&table["figures"]));
    let unmarked = rows.filter(|(row, _)| row["is_changed"][1] == false);
    let differing = unmarked.filter(|(_, it)| it[0]["n_requests"] != it[1]["n_requests"]);
    differing.map(|(row, it)| format!("{} has other requests: {it}", row["kind"])).collect()
}

/// The choir is short of neither money nor attention, and has two kinds of decision.
#[test]
#[ignore = "gate"]
fn a_row_that_is_not_marked_has_the_same_requests() {
    let (_, rules, kind) = organisations().pop().expect("there is one");
    let present = edits::with_second_stage(&rules, kind);
    assert_silent(edits::ALL.iter().filter_map(|(what, edit)| {
        let mut edited = present.clone();
        edit(&mut edited, kind).filter(|target| matches!(target, edits::Target::Route(_)))?;

        let line = ["compare", "now.toml", "new.toml", "--replicates", "4"];
        let table = &place_with([&present, &edited]).json(&line)["authority"];
        assert!(items(&table["rows"]).iter().any(|row| row["is_changed"][1] == false), "{what}");
        Some(((*what).to_owned(), unmarked_faults(table)))
    }));
}

/// Returns the say of each seat, by name.
fn voting_power_of(rules: &Table) -> Vec<(String, String)> {
    let line = ["run", "now.toml", "--replicates", "4", "--plots", "none"];
    let report = place_with([rules, rules]).json(&line);
    let seats = items(&report["authority"]["say"]).iter().filter(|it| number(&it["say"][0]) > 0.0);
    seats.map(|it| (it["name"].to_string(), format!("{:.3}", number(&it["say"][0])))).collect()
}

#[test]
fn splitting_or_renaming_a_group_leaves_the_voting_power_of_each_body() {
    let (_, rules, _) = organisations().pop().expect("there is one");
    let mut split = rules.clone();
    let people = split["people"].as_table_mut().expect("it is a table");
    let mut half = people.remove("singers").expect("it has singers");
    half["count"] = toml::Value::from(20);
    people.extend(["altos", "tenors"].map(|name| (name.to_owned(), half.clone())));

    let [whole, halves] = [&rules, &split].map(voting_power_of);
    assert_eq!(whole.len(), 3, "the treasurer, the committee and the meeting: {whole:?}");
    let shares =
        |seats: &[(String, String)]| seats.iter().map(|it| it.1.clone()).collect::<Vec<_>>();
    assert_eq!(shares(&whole), shares(&halves));
    assert_eq!(whole[..2], halves[..2]);
}

#[test]
fn a_long_name_with_markup_stays_text_and_fits() {
    let name = format!("<img src=x> & {}", "w".repeat(46));
    let (_, mut rules, kind) = organisations().pop().expect("there is one");
    let names =
        ["committee", "meeting", "singers", kind].map(|key| (key.into(), name.clone().into()));
    rules.insert("names".into(), toml::Value::Table(names.into_iter().collect()));
    let mut edited = edits::with_second_stage(&rules, kind);
    edited.insert("title".into(), "Other".into());
    edited.insert("summary".into(), name.into());

    let place = place_with([&rules, &edited]);
    let screen = |line: &str| place.printed(&line.split(' ').collect::<Vec<_>>());
    assert_eq!(line_faults(&screen("run now.toml --replicates 4")), [""; 0]);
    assert_eq!(line_faults(&screen("compare now.toml new.toml --replicates 4")), [""; 0]);

    screen("brief now.toml new.toml --quick --replicates 4 --out page");
    let page = place.read("page/brief.html");
    assert!(page.contains("&#60;img src=x&#62;") && !page.contains("<img"));
}

#[test]
fn the_auditor_speaks_of_a_lost_mark_a_wrong_figure_and_a_moved_request() {
    let (_, rules, kind) = organisations().pop().expect("there is one");
    let edited = edits::with_second_stage(&rules, kind);
    let line = ["compare", "now.toml", "new.toml", "--replicates", "2"];
    let table = place_with([&rules, &edited]).json(&line)["authority"].clone();
    let target = edits::Target::Route(kind.to_owned());
    assert_eq!([mark_faults(&table, &target), unmarked_faults(&table)].concat(), [""; 0]);

    let unmarked = table.to_string().replace(r#""is_changed":true"#, r#""is_changed":false"#);
    let unmarked = serde_json::from_str(&unmarked).expect("it is JSON");
    assert!(mark_faults(&unmarked, &target).contains(&"nothing is marked".to_owned()));

    let mut moved = table;
    moved["figures"][0][1]["n_requests"] = Value::from(0);
    assert_eq!(unmarked_faults(&moved).len(), 1);

    let (mut rows, traces, last_day) = rows_and_traces(&rules);
    rows[0].insert("wait_days".to_owned(), "99".to_owned());
    assert_eq!(figure_faults(&traces, &rows[0], last_day).len(), 1);
}
