//! `run` counts habits in the runs that it makes anyway.

use crate::support::{Place, load};
use folkmoot_analysis::fit::{Counter, Habits, WatchedRuns};
use folkmoot_engine::scenario::Scenario;
use folkmoot_plots::Plots;
use folkmoot_runs::folder::Mode;
use folkmoot_sweep::execution::{Completion, RunOptions, RunRequest, run_scenario};
use std::sync::atomic::AtomicBool;

/// Its facts ask for 37 replicates, however many the user wants.
const WITH_FACTS: &str = "tests/releases/1a26fae0/small.toml";

/// Runs a scenario into the place's folder, which may hold its first replicates already.
fn run(place: &Place, scenario: &Scenario, replicates: u64) -> WatchedRuns {
    let out = place.path("out");
    let how = RunOptions {
        threads: 2,
        mode: Mode::Resume,
        plots: Plots::None,
        ..RunOptions::new("", &out)
    };
    let request = RunRequest { scenario, replicates, how };

    match run_scenario(&request, &AtomicBool::new(false), &mut |_| {}) {
        Ok(Completion::Finished(results) | Completion::Already(results)) => results.watched,
        _ => panic!("it did not finish"),
    }
}

/// Returns all that the habits hold; `None` if they need a further run, and may make none.
fn habits(scenario: &Scenario, watched: &WatchedRuns, may_simulate: bool) -> Option<String> {
    let counter = Counter { threads: 1, stop: &AtomicBool::new(!may_simulate) };
    let habits = Habits::with_watched_runs(&[scenario], &mut watched.clone(), 2, counter).ok()?;
    Some(format!("{habits:?}"))
}

#[test]
fn enough_watched_runs_give_the_habits_without_a_further_run() {
    let scenario = load(WITH_FACTS, &[]);
    let expected = habits(&scenario, &WatchedRuns::default(), true).expect("it may simulate");

    assert_eq!(habits(&scenario, &run(&Place::new(), &scenario, 37), false), Some(expected));
    assert_eq!(habits(&scenario, &run(&Place::new(), &scenario, 36), false), None);
}

#[test]
fn a_short_a_resumed_and_a_finished_folder_give_the_same_habits() {
    let scenario = load(WITH_FACTS, &[]);
    let expected = habits(&scenario, &WatchedRuns::default(), true);

    let place = Place::new();
    for replicates in [3, 6, 6] {
        assert_eq!(habits(&scenario, &run(&place, &scenario, replicates), true), expected);
    }
}

#[test]
fn runs_under_attack_do_not_count() {
    let scenario = load("scenarios/partnership.toml", &[]);
    assert_eq!(habits(&scenario, &run(&Place::new(), &scenario, 2), false), None);
}
