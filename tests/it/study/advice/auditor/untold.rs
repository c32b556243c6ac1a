//! No amendment goes untold: each brief states a single edit, and none denies that anything differs.

use super::authority::{items, organisations, place_with};
use super::reading::screen_faults;
use super::{assert_silent, edits};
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

fn page_faults(page: &str, brief: &Value) -> Vec<String> {
    let body = page.split_once("<main>").map_or(page, |(_, body)| body);
    let unwanted = DENIALS.iter().chain(&NOTES_TO_THE_AUTHOR).filter(|it| body.contains(*it));
    let mut faults: Vec<String> = unwanted.map(|it| format!("the page says `{it}`")).collect();

    if !["step differs", "<mark>", "changed term"].iter().any(|mark| body.contains(mark)) {
        faults.push("the change is not stated".to_owned());
    }

    let is_other_count = |line: &Value| {
        line["measure"].as_str().is_some_and(|it| it.starts_with("fewest"))
            && line["by_rule_set"][0]["value"] != line["by_rule_set"][1]["value"]
    };
    let is_judged = body.contains("no drawback shows") || body.contains("Choose ");
    if items(&brief["rights"]["lines"]).iter().any(is_other_count)
        && (is_judged || !body.contains("Power balance"))
    {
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

            let faults =
                [page_faults(&place.read("page/brief.html"), &brief), screen_faults(&screen)];
            cases.push((format!("{name}, {what}"), faults.concat()));
        }
        assert!(cases.len() > n_before, "no organisation has {what}");
    }
    assert_silent(cases.into_iter());
}

#[test]
#[ignore = "gate"]
fn each_kind_of_amendment_is_told() {
    audit(1);
}

#[test]
#[ignore = "slow"]
fn every_amendment_of_every_organisation_is_told() {
    audit(usize::MAX);
}

#[test]
fn the_auditor_speaks_of_a_denial_a_missing_mark_and_an_ignored_veto() {
    let line =
        json!({ "measure": "fewest_to_stop", "by_rule_set": [{ "value": 1 }, { "value": 7 }] });
    let brief = json!({ "rights": { "lines": [line] } });

    assert_eq!(page_faults("<mark>17 sign</mark> Power balance", &brief), [""; 0]);
    assert_eq!(page_faults("It makes hardly any difference.", &brief).len(), 3);
}
