//! A caller's own voting behaviour.

use crate::engine::golden::shipped;
use folkmoot_analysis::power::DisputeMetrics;
use folkmoot_base::rules::Asks;
use folkmoot_base::units::{GroupId, Tick};
use folkmoot_engine::agents::{Reading, Response, Voter};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Ballot, Event};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::Worker;
use std::sync::atomic::AtomicBool;

const RESPONSES: [Response; 5] =
    [Response::Yes, Response::No, Response::Object, Response::Abstain, Response::Nothing];

/// Answers for everybody, and keeps what it was asked.
struct Everybody {
    answer: fn(&Reading) -> Response,
    asked: Vec<Reading>,
}

impl Voter for Everybody {
    fn claims(&self, _: GroupId) -> bool {
        true
    }

    fn respond(&mut self, _: Tick, readings: &[Reading], responses: &mut [Response]) {
        self.asked.extend(readings);
        responses.iter_mut().zip(readings).for_each(|(to, reading)| *to = (self.answer)(reading));
    }
}

fn by_lot(reading: &Reading) -> Response {
    RESPONSES[(reading.random * 5.0) as usize]
}

#[test]
fn a_voter_that_keeps_the_built_in_responses_changes_no_event() {
    let mut voter = Everybody { answer: |reading| reading.response, asked: Vec::new() };
    for (name, scenario) in shipped() {
        let [mut plain, mut own] = [0, 0].map(|replicate| Simulation::new(&scenario, replicate));
        while plain.step() {
            assert!(own.step_with(&mut voter));
            assert_eq!(own.events(), plain.events(), "{name}");
        }
    }
    assert!(voter.asked.len() > 10_000);
}

#[test]
fn a_voter_sees_the_delegated_weight_from_whichever_day_it_takes_over() {
    let scenario = Scenario::load("scenarios/mechanisms/delegation.toml").expect("it is shipped");
    let tallies_from = |first_day: u32| {
        let mut voter = Everybody { answer: |reading| reading.response, asked: Vec::new() };
        let mut simulation = Simulation::new(&scenario, 0);
        for _ in 0..first_day {
            simulation.step();
        }
        while simulation.step_with(&mut voter) {}
        voter.asked.iter().map(|it| it.seen.weight_for.0 / it.seen.weight.0).collect::<Vec<u64>>()
    };

    // Fewer than 20 of the 125 members read a request, but those speak for most of the others.
    let all = tallies_from(0);
    assert!(all.iter().filter(|n_votes| **n_votes > 30).count() > 50, "{all:?}");
    for first_day in 100..107 {
        assert!(all.ends_with(&tallies_from(first_day)), "{first_day}");
    }
}

#[test]
fn no_response_breaks_an_invariant() {
    let mut voter = Everybody { answer: by_lot, asked: Vec::new() };
    for (_, scenario) in shipped() {
        let mut simulation = Simulation::new(&scenario, 0);
        while simulation.step_with(&mut voter) {}
    }
    for response in RESPONSES {
        let n = voter.asked.iter().filter(|reading| by_lot(reading) == response).count();
        assert!((0.19..0.21).contains(&(n as f64 / voter.asked.len() as f64)), "{response:?}");
    }
}

#[test]
fn each_response_has_the_effect_that_the_guide_states() {
    for (file, asks, effects) in [
        ("token_vote", Asks::Ballot, ["yes", "no", "no", "abstain", ""]),
        ("mechanisms/no_with_veto", Asks::Ballot, ["yes", "no", "veto", "abstain", ""]),
        ("partnership", Asks::Consent, ["yes", "objects", "objects", "", ""]),
        ("partnership", Asks::Objection, ["", "objects", "objects", "", ""]),
    ] {
        let scenario = Scenario::load(format!("scenarios/{file}.toml")).expect("it is shipped");
        let mut voter = Everybody { answer: by_lot, asked: Vec::new() };
        let mut n_checked = [0; 5];
        for replicate in 0..3 {
            let mut simulation = Simulation::new(&scenario, replicate);
            while simulation.step_with(&mut voter) {
                for reading in voter.asked.drain(..).filter(|reading| reading.asks == asks) {
                    let at = (reading.random * 5.0) as usize;
                    assert_eq!(effect(&reading, simulation.events()), effects[at], "{reading:?}");
                    n_checked[at] += 1;
                }
            }
        }
        assert!(!n_checked.contains(&0), "{file}, {asks:?}: {n_checked:?}");
    }
}

/// Returns the first thing that the reader did about the proposal.
fn effect(reading: &Reading, events: &[Event]) -> &'static str {
    let own = (reading.member, reading.proposal);
    let word = |event: &Event| match *event {
        Event::Objected(member, proposal, _) if (member, proposal) == own => Some("objects"),
        Event::Voted(member, proposal, ballot) if (member, proposal) == own => Some(match ballot {
            Ballot::Yes => "yes",
            Ballot::No => "no",
            Ballot::Abstain => "abstain",
            Ballot::Veto => "veto",
        }),
        _ => None,
    };
    events.iter().find_map(word).unwrap_or_default()
}

/// Six funders who read at once, of whom two must object.
const SIX_FUNDERS: &str = r#"
schema = 1
question = "What can funders stop who look now and then?"
horizon = "2 years"
people.funders = { archetype = "hands_off_funder", count = 6, pledge = 9_000_000, attention = 100, seats = ["funders"] }
people.staff = { archetype = "core_team_member", count = 2, seats = ["staff"] }
bodies.funders = { kind = "stakeholder_group" }
bodies.staff = { kind = "council" }
proposals.purchases = { body = "staff", kind = "spending", pays = "at_once", arrivals = "10 per month", size = 1_000 }
decisions.spending.route = [
    { name = "veto", optimistic = { body = "funders", window = "3 days", objections = { seats = 2 } } },
]
"#;

/// Responds as built in, on each day with a chance.
struct Inbox(f64);

impl Voter for Inbox {
    fn claims(&self, _: GroupId) -> bool {
        true
    }

    fn respond(&mut self, _: Tick, readings: &[Reading], responses: &mut [Response]) {
        for (response, reading) in responses.iter_mut().zip(readings) {
            if reading.random_today >= self.0 {
                *response = Response::Later;
            }
        }
    }
}

/// Returns some measures of power in each of ten replicates, with voters if there is a `chance`.
fn power(scenario: &Scenario, ids: &[&str], chance: Option<f64>) -> Vec<Vec<Option<f64>>> {
    let ids: Vec<String> = ids.iter().map(|id| (*id).to_owned()).collect();
    let stop = AtomicBool::new(false);
    let disputes = DisputeMetrics::new(scenario, &ids, &stop);
    let mut worker = Worker::new(scenario, &stop).without_series().with_metrics(&ids);

    let measure = |replicate| {
        let run = worker.run(replicate).expect("nobody stops it");
        let run = match chance {
            Some(chance) => disputes.complete_with(run, &|_| Box::new(Inbox(chance))),
            None => disputes.complete(run),
        };
        run.expect("nobody stops it").metrics
    };
    (0..10).map(measure).collect()
}

#[test]
fn funders_who_put_off_their_answer_stop_what_the_closed_form_says() {
    for (chance, n_days) in [(0.1, 3), (0.3, 1), (0.02, 10)] {
        let text = SIX_FUNDERS.replace("3 days", &format!("{n_days} days"));
        let scenario = Scenario::parse("six", &text).unwrap();
        let runs = power(&scenario, &["stop_share_funders"], Some(chance));
        let found = runs.iter().map(|run| run[0].unwrap()).sum::<f64>() / 10.0;

        let to_the = |base: f64, n| (0..n).map(|_| base).product::<f64>();
        let misses = to_the(1.0 - chance, n_days);
        let expected = 1.0 - to_the(misses, 6) - 6.0 * (1.0 - misses) * to_the(misses, 5);
        assert!((found - expected).abs() < 0.04, "{chance}, {n_days}: {found} for {expected}");
    }
}

#[test]
fn a_voter_that_never_puts_off_its_answer_changes_no_measure_of_power() {
    let edits = [("horizon".to_owned(), "\"180 days\"".to_owned())];
    let (scenario, _) = Scenario::load_with("scenarios/partnership.toml", &edits).unwrap();
    let ids = ["stop_share_funders", "withdraw_share_lead"];

    let built_in = power(&scenario, &ids, None);
    assert!(built_in.iter().flatten().all(Option::is_some));
    assert_eq!(power(&scenario, &ids, Some(1.0)), built_in);
    assert_ne!(power(&scenario, &ids, Some(0.1)), built_in);
}

#[test]
fn answers_that_are_put_off_break_no_invariant() {
    for (_, scenario) in shipped() {
        let mut simulation = Simulation::new(&scenario, 0);
        while simulation.step_with(&mut Inbox(0.5)) {}
    }
}
