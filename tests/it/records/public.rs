//! The public records, against facts that were computed without Folkmoot. `FOLKMOOT_RECORDS` names
//! their folder, which has one folder for each, with its `expected.json`. These tests fail without
//! it, so they are ignored by default.

use super::{json, passing_only_under, rows};
use crate::support::Place;
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

#[expect(clippy::disallowed_methods, reason = "the records are not part of the project")]
fn folder() -> PathBuf {
    let path = std::env::var_os("FOLKMOOT_RECORDS")
        .expect("FOLKMOOT_RECORDS names the folder of the public records");
    Path::new(&path).canonicalize().expect("FOLKMOOT_RECORDS is a folder")
}

fn expected_in(folder: &Path) -> Value {
    serde_json::from_slice(&std::fs::read(folder.join("expected.json")).expect("a file"))
        .expect("JSON")
}

/// Imports a record as `r`, checks its counts, and returns the summary and the expected facts.
fn import(folder: &Path, name: &str) -> (Place, Value, Value) {
    let place = Place::new();
    let mapping =
        Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/records/mappings/{name}.toml"));
    let has_mapping = std::fs::copy(mapping, place.path("m.toml")).is_ok();
    let summary = json(
        &place,
        &format!(
            "import {} --out r{}",
            folder.join(name).display(),
            if has_mapping { " --map m.toml" } else { "" }
        ),
    );
    let expected = expected_in(&folder.join(name));
    // That folder has each ballot twice, as CSV and as JSON.
    let ballots = if name == "snapshot-reports" { "ballots" } else { "ballots_read" };
    let same = ["proposals", "voters", "cancelled", "open", "decided", "holders", "zero_weight"]
        .map(|key| (key, key));
    let renamed = [
        ("ballots", ballots),
        ("members", "voters"),
        ("ballots_without_proposal", "without_proposal"),
        ("proposals_without_ballots", "without_ballots"),
        ("proposals_with_votes_stated_but_no_ballots", "ballots_missing"),
    ];
    for (theirs, ours) in
        same.into_iter().chain(renamed).filter(|(key, _)| !expected[key].is_null())
    {
        assert_eq!(summary[ours], expected[theirs], "{name}: {theirs}");
    }
    (place, summary, expected)
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn ids(value: &Value) -> BTreeSet<&str> {
    list(value).iter().filter_map(|item| item.as_str().or(item["proposal"].as_str())).collect()
}

/// Checks an amount against one that has six decimals, or is in a token's smallest unit.
fn assert_amount(found: &Value, expected: &Value, place: &str) {
    let found = found.as_str().expect("an amount");
    let expected = expected.to_string().replace('"', "");
    if expected.contains('.') || expected.len() < 15 {
        let [found, expected] =
            [found, &expected].map(|text| text.parse::<f64>().expect("a number"));
        assert!((found - expected).abs() < 2e-6, "{place}: {found} for {expected}");
    } else {
        let (whole, fraction) = found.split_once('.').unwrap_or((found, ""));
        assert_eq!(format!("{whole}{fraction:0<18}").trim_start_matches('0'), expected, "{place}");
    }
}

fn recount(place: &Place, rule: &str, option: &str) -> Value {
    place.write("new.toml", rule);
    json(place, &format!("recount r new.toml{option}"))
}

#[test]
#[ignore = "needs records"]
fn the_public_records_of_decisions_agree_with_their_expected_facts() {
    let folder = folder();
    let roots = "threshold.counts = 'for'\ncurve = 'square_root'\nquorum_on = 'recorded'";
    for (name, replays) in [
        ("aave", &["quorum.for_weight = 400_000\nmajority.margin = 80_000"][..]),
        ("asyncapi-tsc", &["majority.at_least_of_all = '2/3'"]),
        ("boe-mpc", &["majority.at_least_of_cast = '2/3'"]),
        ("decentraland", &["threshold = { counts = 'for', times = 0.5 }", roots]),
        (
            "dxdao",
            &["approval = '50%'\nkinds.boosted.approval = '0%'\nquorum.for_and_against = '5%'"],
        ),
        ("uniswap-governor", &["quorum.for_weight = 40_000_000\nmajority.at_least = '90%'"]),
    ] {
        let (place, summary, expected) = import(&folder, name);
        // Aave's proposal 6 has repeated rows. Without them it adds up, so it is counted beside the
        // expected ones.
        let extra = if name == "aave" { BTreeSet::from(["6"]) } else { BTreeSet::new() };
        let differing = &ids(&expected["ballots_differ_from_forVotes"])
            | &ids(&expected["ballots_differ_from_totals"]);
        assert_eq!(ids(&summary["discrepancies"]), &differing - &extra, "{name}");
        assert!(
            list(&expected["replays"]).len() >= replays.len(),
            "{name}: a rule has no expected facts"
        );
        for (rule, replay) in replays.iter().zip(list(&expected["replays"])) {
            let recount = recount(&place, rule, if name == "dxdao" { " --incomplete" } else { "" });
            let decisions: Vec<_> = list(&recount["decisions"])
                .iter()
                .filter(|it| extra.iter().all(|id| it["proposal"] != *id))
                .collect();
            assert_eq!(
                decisions.len(),
                *expected.get("replayed").unwrap_or(&expected["proposals"]),
                "{name}"
            );
            assert_eq!(
                decisions.iter().filter(|it| it["counts"][0]["passes"] == true).count(),
                expected["passed"],
                "{name}"
            );
            let n_ballots: u64 = decisions
                .iter()
                .flat_map(|it| list(&it["ballots"]))
                .filter_map(Value::as_u64)
                .sum();
            assert_eq!(
                n_ballots,
                *expected.get("ballots_replayed").unwrap_or(&expected["ballots"]),
                "{name}"
            );
            assert_eq!(
                ids(&recount["reproduction"]["differing"]),
                ids(&expected["outcome_differs_from_record"]),
                "{name}"
            );
            for (rule, key) in ["passed_now_fails", "failed_now_passes"].into_iter().enumerate() {
                assert_eq!(
                    &BTreeSet::from_iter(passing_only_under(&recount, rule)) - &extra,
                    ids(&replay[key]),
                    "{name}: {key}"
                );
            }
            for (id, tally) in expected["tallies"].as_object().unwrap() {
                let counted =
                    &decisions.iter().find(|it| it["proposal"] == *id).unwrap()["counts"][0];
                ["yes", "no", "abstain"]
                    .iter()
                    .for_each(|side| assert_amount(&counted[side], &tally[side], id));
                let row = rows(&place, "r/proposals.csv")
                    .into_iter()
                    .find(|row| row.starts_with(&format!("{id},")))
                    .unwrap();
                assert!(
                    tally["entitled"].is_null()
                        || row.ends_with(&format!(",{},,,", tally["entitled"])),
                    "{row}"
                );
            }
        }
    }
}

#[test]
#[ignore = "needs records"]
fn the_public_records_of_polls_agree_with_their_expected_facts() {
    let folder = folder();
    for name in ["snapshot-reports", "snapshot-spaces"] {
        let (place, _, expected) = import(&folder, name);
        // The expected scores are first preferences, and shares before any square root.
        place.write("r/rule.toml", "method = 'sum'");
        let recount = recount(&place, "method = 'sum'\nweight = 'per_seat'", "");
        let closed: Vec<_> = expected["by_proposal"]
            .as_object()
            .unwrap()
            .iter()
            .filter(|(_, it)| it["state"] != "active")
            .collect();
        assert!(!closed.is_empty(), "{name}");
        for (id, facts) in closed {
            let poll = list(&recount["polls"]).iter().find(|poll| poll["proposal"] == *id).unwrap();
            assert_eq!(poll["ballots"], facts["votes_stated"], "{id}");
            assert!(
                facts["leader_changes_by_heads"].is_null()
                    || facts["leader_changes_by_heads"] == poll["is_changed"],
                "{id}"
            );
            let leaders: Vec<_> = list(&poll["leaders"][1]).iter().map(Value::to_string).collect();
            assert!(
                facts["leader_by_heads"].is_null()
                    || facts["leader_by_heads"] == Value::from(leaders),
                "{id}"
            );
            for (option, score) in
                facts.as_object().unwrap().values().filter_map(Value::as_object).flatten()
            {
                let found = list(&poll["scores"][0])
                    .iter()
                    .find(|pair| pair[0].as_u64() == option.parse().ok())
                    .unwrap();
                assert_amount(&found[1], score, id);
            }
        }
    }
}

#[test]
#[ignore = "needs records"]
fn real_polls_get_the_scores_of_snapshots_own_code() {
    let recount = json(&import(&folder(), "snapshot-reports").0, "recount r");
    // The exports state no scores. These are the highest that snapshot.js 0.17.5 gives their
    // ballots.
    let quadratic = ("0x07387077", [(1, "2059.391258"), (2, "17.506685"), (3, "1.724976")]);
    let run_off = ("0xafe3a042", [(3, "219.3"), (11, "97"), (9, "63")]);
    for (id, scores) in [quadratic, run_off] {
        let poll = list(&recount["polls"])
            .iter()
            .find(|poll| poll["proposal"].as_str().unwrap().starts_with(id))
            .unwrap();
        for (place, (option, score)) in scores.into_iter().enumerate() {
            assert_eq!(poll["scores"][0][place][0], option, "{id}");
            assert_amount(&poll["scores"][0][place][1], &score.into(), id);
        }
    }
}

#[test]
#[ignore = "needs records"]
fn the_backtests_of_the_public_records_do_about_as_well_as_resampling() {
    let folder = folder();
    let backtests =
        ["aave", "decentraland", "dxdao"].map(|name| json(&import(&folder, name).0, "backtest r"));
    let all = |path: &str| {
        backtests.iter().filter_map(|backtest| backtest.pointer(path)?.as_f64()).collect::<Vec<_>>()
    };
    let mean = |values: Vec<f64>| values.iter().sum::<f64>() / values.len() as f64;
    for score in 0..4 {
        let ratios = all(&format!("/scores/{score}/resampling/ratio"));
        assert!(
            score > 1 || ratios.len() == 3 && ratios.iter().all(|ratio| *ratio <= 1.2),
            "{ratios:?}"
        );
        assert!(mean(ratios) <= 1.05, "score {score}");
    }
    let aave = 0;
    let weight_cast = 1;
    assert!(
        all(&format!("/coverage/{weight_cast}/model"))[aave] >= 0.65,
        "Aave's intervals for the weight cast"
    );
    assert!(
        all(&format!("/scores/{weight_cast}/resampling/ratio"))[aave] <= 1.0,
        "Aave's score for the weight cast"
    );
    for measure in 0..2 {
        assert!(
            (0.6..=0.9).contains(&mean(all(&format!("/coverage/{measure}/model")))),
            "coverage {measure}"
        );
    }
}

#[test]
#[ignore = "needs records"]
fn real_elections_have_their_published_winners() {
    let folder = folder().join("blt-foundations");
    for (file, facts) in expected_in(&folder).as_object().unwrap() {
        let place = Place::new();
        place.write(file, std::fs::read(folder.join(file)).unwrap());
        assert_eq!(
            json(&place, &format!("import {file} --out r"))["ballots"],
            facts["ballots"],
            "{file}"
        );
        let numbers =
            |value: &Value| list(value).iter().map(Value::as_u64).collect::<BTreeSet<_>>();
        assert_eq!(
            numbers(&json(&place, "recount r")["polls"][0]["leaders"][0]),
            numbers(&facts["winners"]),
            "{file}"
        );
    }
}

#[test]
#[ignore = "needs records"]
fn the_transactions_of_safes_have_their_signatures_and_confirm_no_rule() {
    let folder = folder().join("safe-transactions");
    let place = Place::new();
    place.write("page.json", std::fs::read(folder.join("page.json")).unwrap());
    place.write("m.toml", include_str!("../../records/mappings/safe.toml"));
    let summary = json(&place, "import page.json --map m.toml --out r");
    let facts = &expected_in(&folder)["page.json"];
    for (ours, theirs) in
        [("proposals", "transactions"), ("decided", "executed"), ("ballots", "confirmations")]
    {
        assert_eq!(summary[ours], facts[theirs], "{theirs}");
    }
    let recount = json(&place, "recount r");
    assert!(
        recount["passed"][0] == facts["executed_with_enough_confirmations"]
            && recount["caution"].is_string()
    );
}
