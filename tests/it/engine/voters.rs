//! A caller's own voting behaviour.

use crate::engine::golden::shipped;
use folkmoot::agents::{Reading, Response, Voter};
use folkmoot::engine::Simulation;
use folkmoot::event::{Ballot, Event};
use folkmoot::rules::Asks;
use folkmoot::scenario::Scenario;
use folkmoot::units::{GroupId, Tick};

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
