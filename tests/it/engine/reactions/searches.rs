//! The searches find the thefts that the rules allow, and no others.

use super::{OFFICE, TRUSTEES};
use crate::support::Place;
use serde_json::Value;

/// Returns the attacks that pay, the best first.
fn attacks(scenario: &str, sets: &[&str]) -> Vec<Value> {
    let place = Place::new();
    place.write("rules.toml", scenario);
    let mut args = vec![
        "stress",
        "rules.toml",
        "--search-runs",
        "400",
        "--replicates",
        "10",
        "--no-mitigations",
        "--plots",
        "none",
    ];
    args.extend(sets.iter().flat_map(|set| ["--set", set]));
    place.json(&args)["attacks"]["holes"].as_array().expect("a list").clone()
}

/// Only managers may ask, and the director is recused.
const RECUSAL: [&str; 4] = [
    "decisions.operational.route.director.recuse='proposer'",
    "decisions.operational.brought_by=['office']",
    "cells.team.work=none",
    "decisions.work=none",
];

#[test]
fn stress_finds_the_accomplice_of_a_recused_signer() {
    assert!(!attacks(OFFICE, &RECUSAL).is_empty());
}

#[test]
fn stress_finds_nothing_where_a_recused_signer_has_no_accomplice() {
    let alone = [&RECUSAL[..], &["people.managers.count=1", "adversary.insiders.seats=1"]].concat();
    assert_eq!(attacks(OFFICE, &alone), Vec::<Value>::new());
}

#[test]
#[ignore = "slow"]
fn stress_steals_through_an_admission_only_if_that_moves_money() {
    let admissions = "[proposals.applications]\nbody = 'staff'\nkind = 'admission'\nadmits = 'staff'\narrivals = 0.01\nsize = 0\n\
                      [decisions.admission]\nroute = [{ executive = { body = 'staff' } }]\n";
    let uses_admission = |sets: &[&str]| {
        let found =
            attacks(&format!("{TRUSTEES}{admissions}"), &[&["horizon='120 days'"], sets].concat());
        found.iter().any(|attack| attack["adversary"]["kind"] == "admission")
    };
    assert!(!uses_admission(&[]));
    assert!(uses_admission(&["decisions.admission.moves_money=true"]));
}
