//! The backstop is counted without a run, and agrees with runs.

use super::{ELECTED, FUND, association, figures};
use crate::support::{edited, parse};
use folkmoot_analysis::power::{DisputeRunner, ReplicateCount, Rights, SideRole};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::Scenario;
use std::sync::atomic::AtomicBool;

/// Returns the day of each event of one kind in a run.
fn days_of(scenario: &Scenario, is_wanted: impl Fn(&Event) -> bool) -> Vec<f64> {
    let mut simulation = Simulation::new(scenario, 0).without_pivots();
    let mut days = Vec::new();
    let mut day = 0.0;
    while simulation.step() {
        days.extend(simulation.events().iter().filter(|it| is_wanted(it)).map(|_| day));
        day += 1.0;
    }
    days
}

/// Returns the day on which each seat is filled, after the election that opens a run.
fn election_days(scenario: &Scenario) -> Vec<f64> {
    let mut days = days_of(scenario, |event| matches!(event, Event::Elected(..)));
    days.retain(|day| *day > 0.0);
    days
}

#[test]
fn most_seats_are_elected_anew_on_the_day_of_the_line() {
    for number in (0..20_u64).filter(|it| !it.is_multiple_of(3)) {
        let text = association(number);
        let scenario = edited(&text, &[("horizon", "4 years")]);
        let n_seats = scenario.bodies.iter().find_map(|it| it.elected).unwrap().seats as usize;
        let days = election_days(&scenario);

        // A dispute can begin just after any election.
        let wait = |start: &f64| {
            let mut later = days.iter().filter(|day| *day > start);
            later.nth(n_seats / 2).map(|day| day - start)
        };
        let longest = [0.0].iter().chain(&days).filter_map(wait).reduce(f64::max);
        assert_eq!(figures(&text, &[]).days_to_replace, longest, "{days:?}\n{text}");
    }
}

#[test]
fn an_early_election_is_held_on_the_day_of_the_line() {
    let early = "{ at = '10 days', proposed = { body = 'funders', kind = 'motion', merit = 5 }, \
        does = [{ election = 'board' }] }";
    let more = [("changes.early", early), ("people.funders.attention", "1 per day")];
    let edits = [ELECTED, &more].concat();

    let held = election_days(&edited(FUND, &edits))[0];
    assert_eq!(figures(FUND, &edits).days_to_replace, Some(held - 10.0));
}

#[test]
fn without_a_replacement_the_sum_is_what_a_dispute_leaves() {
    let stop = AtomicBool::new(false);
    let runner =
        DisputeRunner { replicates: ReplicateCount::new(None, 8), threads: 1, stop: &stop };
    let board_alone =
        ("decisions.grant.route", "[{ vote = { body = 'board', period = '7 days' } }]");

    let mut n_compared = 0;
    for number in 0..8 {
        let text = edited(&association(3 * number), &[("people.funders.pledge", "1e6")]).resolved;
        let rights = Rights::measure(&[&parse(&text)], &runner).unwrap();
        let funders = rights.side(SideRole::Funders);
        let Some(stopped) = funders.and_then(|it| it.by_rule_set[0].stop_share) else { continue };

        let sum = |edits| figures(&text, edits).unpreventable_spending.unwrap();
        let edits = [board_alone];
        let left = sum(&[]) / sum(&edits);
        assert!((left + stopped - 1.0).abs() <= 0.06, "{left} and {stopped}\n{text}");
        n_compared += 1;
    }
    assert!(n_compared >= 4, "{n_compared}");
}
