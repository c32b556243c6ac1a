//! No amendment goes untold: each brief states a single edit, and none denies that anything
//! differs.

use super::authority::{items, organisations, place_with};
use super::reading::line_faults;
use super::{assert_silent, edits};
use crate::support::form;
use serde_json::{Value, json};

const DENIALS: [&str; 6] = [
    "hardly any difference",
    "too small to count",
    "None of these",
    "No other difference",
    "These results stay",
    "Nothing else differs",
];
const NOTES_TO_THE_AUTHOR: [&str; 3] = ["[facts", "folkmoot fit", "`"];

/// Returns the lines of a brief on the votes that approve or block, if the rule sets differ there.
fn other_counts(brief: &Value) -> Vec<&Value> {
    let mut lines = form::lines(brief);
    lines.retain(|line| line["id"] == "votes_to_approve" || line["id"] == "votes_to_block");
    lines.retain(|line| line["cells"][0]["value"] != line["cells"][1]["value"]);
    lines
}

/// Checks that `explain` has every count in which the brief finds a difference.
fn explain_faults(brief: &Value, explained: &Value) -> Vec<String> {
    let shown = other_counts(explained);
    let missing = other_counts(brief).into_iter().filter(|line| !shown.contains(line));
    missing.map(|line| format!("`explain` shows no change of {}", line["label"])).collect()
}

/// Checks that the same people can stop and withdraw as much in the brief as in a run of the
/// amended rules.
fn run_faults(brief: &Value, run: &Value) -> Vec<String> {
    let mut faults = Vec::new();
    for side in items(&run["rights"]["sides"]) {
        // One member of a group can be a side too.
        let is_same = |it: &&Value| ["groups", "members"].iter().all(|key| it[key] == side[key]);
        for other in items(&brief["rights"]["sides"]).iter().filter(is_same) {
            for key in ["stop_share", "leave_share"] {
                let shares =
                    side["by_rule_set"][0][key].as_f64().zip(other["by_rule_set"][1][key].as_f64());
                if let Some((alone, compared)) = shares
                    && (alone - compared).abs() > 1e-9
                {
                    faults.push(format!(
                        "{key} of {}: {alone} in `run`, {compared} in the brief",
                        side["name"]
                    ));
                }
            }
        }
    }
    faults
}

fn page_faults(page: &str, brief: &Value) -> Vec<String> {
    let body = page.split_once("<main>").map_or(page, |(_, body)| body);
    let unwanted = DENIALS.iter().chain(&NOTES_TO_THE_AUTHOR).filter(|it| body.contains(*it));
    let mut faults: Vec<String> = unwanted.map(|it| format!("the page says `{it}`")).collect();

    let mut changes =
        body.split("class=\"grid ").filter(|it| it.contains("<h2>What changes?</h2>"));
    if !changes.any(|grid| grid.contains(" differing\"")) {
        faults.push("the change is not stated".to_owned());
    }

    let is_judged = body.contains("Choose ");
    if !other_counts(brief).is_empty() && (is_judged || !body.contains("<h2>How many ")) {
        faults.push("a shift of power is passed over".to_owned());
    }
    faults
}

/// Audits each edit on up to so many organisations, beginning with another one each time.
fn audit(n_organisations: usize) {
    let mut all = organisations();
    let mut cases = Vec::new();
    for (what, edit) in edits::ALL.iter().chain(&edits::OF_RIGHTS) {
        all.rotate_left(1);
        let pairs = all.iter().filter_map(|(name, rules, kind)| {
            let present = edits::with_second_stage(rules, kind);
            let mut edited = present.clone();
            edit(&mut edited, kind)?;
            edited.insert("title".into(), "Amended".into());
            Some((name, place_with([&present, &edited])))
        });

        let n_before = cases.len();
        for (name, place) in pairs.take(n_organisations) {
            let files = ["now.toml", "new.toml", "--honest", "--replicates", "3"];
            let brief = place.json(&[&["brief", "--quick", "--out", "page"][..], &files].concat());
            let screen = place.printed(&[&["compare"][..], &files].concat());

            let run = place.json(&[&["run", "--plots", "none"], &files[1..]].concat());
            let faults = [
                page_faults(&place.read("page/brief.html"), &brief),
                line_faults(&screen),
                explain_faults(&brief, &place.json(&["explain", "now.toml", "new.toml"])),
                run_faults(&brief, &run),
            ];
            cases.push((format!("{name}, {what}"), faults.concat()));
        }
        assert!(cases.len() > n_before, "no organisation has {what}");
    }
    assert_silent(cases.into_iter());
}

#[test]
#[ignore = "slow"]
fn each_kind_of_amendment_is_reported() {
    audit(1);
}

#[test]
#[ignore = "slow"]
fn every_amendment_of_every_organisation_is_reported() {
    audit(usize::MAX);
}

#[test]
fn the_auditor_speaks_of_a_denial_a_missing_mark_and_an_ignored_veto() {
    let line = json!({ "id": "votes_to_block", "cells": [{ "value": 1 }, { "value": 7 }] });
    let brief = json!({ "form": { "sections": [{ "lines": [line] }] } });

    let page =
        r#"<h2>What changes?</h2> <td class="set1 differing">17 sign</td> <h2>How many must"#;
    assert_eq!(page_faults(page, &brief), [""; 0]);
    assert_eq!(page_faults(&page.replace(" differing", ""), &brief).len(), 1);
    assert_eq!(page_faults("It makes hardly any difference.", &brief).len(), 3);
    assert_eq!(explain_faults(&brief, &json!({ "form": { "sections": [] } })).len(), 1);
}

#[test]
fn the_auditor_speaks_of_a_share_that_differs_from_that_of_run() {
    let shares = json!([{ "stop_share": 0.4 }, { "stop_share": 0.02 }]);
    let report =
        json!({ "rights": { "sides": [{ "groups": ["funders"], "by_rule_set": shares }] } });
    assert_eq!(run_faults(&report, &report).len(), 1);
}
