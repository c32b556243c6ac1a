//! Audits the shipped scenarios, and seeded random ones.

use super::audit;
use super::report::{PROMISES, Promise, Report};
use super::run::Run;
use crate::engine::golden::shipped;
use crate::engine::random::{self, combined};
use folkmoot_engine::scenario::Scenario;
use rayon::prelude::*;
use std::collections::BTreeMap;
use std::ops::Range;

/// Four in five combine the mechanisms of a constitution densely; the fifth draws on every rule and
/// move.
fn random_scenario(number: u64) -> (String, Scenario) {
    if number % 5 == 4 {
        let text = random::scenario(number / 5);
        let scenario = Scenario::parse("random", &text).expect("it is valid");
        (text, scenario)
    } else {
        combined::scenario(number)
    }
}

/// Fails on any finding, with the first of each kind in each run and the text of the first scenario
/// that has any.
fn assert_silent(reports: &[(String, Report)], text_of: impl Fn(usize) -> String) {
    let mut totals: BTreeMap<Promise, (usize, usize)> = BTreeMap::new();
    for (name, report) in reports {
        for promise in PROMISES {
            let mut findings = report.findings.iter().filter(|finding| finding.promise == *promise);
            let Some(first) = findings.next() else { continue };
            println!("{name}, tick {}: {promise:?}: {}", first.tick, first.detail);
            let (n_runs, n_findings) = totals.entry(*promise).or_default();
            (*n_runs, *n_findings) = (*n_runs + 1, *n_findings + 1 + findings.count());
        }
    }
    if let Some(at) = reports.iter().position(|(_, report)| !report.findings.is_empty()) {
        panic!(
            "# {}\n{}\nruns and findings, of {} runs: {totals:?}",
            reports[at].0,
            text_of(at),
            reports.len()
        );
    }
}

fn audit_random(numbers: Range<u64>) {
    let audit_one = |number: u64| {
        let (text, scenario) = random_scenario(number);
        let report = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
            audit(&scenario, &Run::of(&scenario, 0))
        }));
        (
            format!("scenario {number}"),
            report.unwrap_or_else(|_| panic!("scenario {number} panicked:\n{text}")),
        )
    };
    let reports: Vec<(String, Report)> = numbers.clone().into_par_iter().map(audit_one).collect();
    assert_silent(&reports, |at| random_scenario(numbers.start + at as u64).0);
    for promise in PROMISES {
        let n_applied: u64 =
            reports.iter().filter_map(|(_, report)| report.n_applied.get(promise)).sum();
        println!("{promise:?} applied {n_applied} times");
        assert!(n_applied > 0, "no scenario puts {promise:?} to the test");
    }
}

#[test]
#[ignore = "gate"]
fn random_scenarios_keep_their_promises() {
    audit_random(0..160);
}

/// In the first, several by-elections fail in a row. In the others, a boycotter loses its seat during a vote.
#[test]
fn rare_scenarios_keep_their_promises() {
    let rare = [1_803, 2_912, 3_230, 4_517, 4_913].map(combined::plain_scenario);
    let report = |scenario| ("a rare scenario".to_owned(), audit(scenario, &Run::of(scenario, 0)));
    assert_silent(&rare.each_ref().map(|(_, scenario)| report(scenario)), |at| rare[at].0.clone());
}

#[test]
fn a_seat_forfeited_on_the_morning_after_a_window_still_counts_in_it() {
    let (text, scenario) = combined::scenario(4_295);
    let report = audit(&scenario, &Run::of(&scenario, 0));
    assert_silent(&[("a forfeited seat".to_owned(), report)], |_| text.clone());
}

#[test]
#[ignore = "slow"]
fn five_thousand_random_scenarios_keep_their_promises() {
    audit_random(0..5_000);
}

#[test]
#[ignore = "slow"]
fn shipped_scenarios_keep_their_promises() {
    let folders = [
        "history",
        "library/models",
        "library/organisations",
        "library/settings",
        "experiments/patterns/organisations",
    ];
    let entries = folders.iter().flat_map(|folder| {
        std::fs::read_dir(format!("scenarios/{folder}")).expect("there are scenarios")
    });
    let paths = entries
        .map(|entry| entry.expect("readable").path())
        .filter(|path| path.extension().is_some_and(|end| end == "toml"));
    let others = paths.map(|path| {
        (path.display().to_string(), Scenario::load(&path).expect("a shipped scenario"))
    });
    let scenarios: Vec<(String, Scenario)> = shipped().chain(others).collect();
    let audit_one = |(path, scenario): &(String, Scenario)| {
        (path.clone(), audit(scenario, &Run::of(scenario, 0)))
    };
    let reports: Vec<(String, Report)> = scenarios.par_iter().map(audit_one).collect();
    assert_silent(&reports, |at| scenarios[at].1.resolved.clone());
    assert!(reports.iter().all(|(_, report)| !report.n_applied.is_empty()));
}
