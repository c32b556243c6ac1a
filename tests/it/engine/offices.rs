//! Offices: one member decides alone, on any day, and whoever comes after takes over what lies on
//! the desk.

use folkmoot_base::units::PartyId;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::Scenario;
use std::collections::BTreeMap;

/// A board that meets every quarter, and whose first seat signs what a team asks for.
const BOARD: &str = r#"
schema = 1
question = "How long does a small expense wait for a signature?"
horizon = "2 years"
[people.chair]
archetype = "core_team_member"
count = 1
seats = ["board"]
exit_threshold = -99
[people.members]
archetype = "core_team_member"
count = 2
seats = ["board"]
exit_threshold = -99
pledge = 1_000_000
[bodies.board]
kind = "council"
meets = { every = "90 days", attendance = 1 }
[cells.team]
members = 5
people = { exit_threshold = -99 }
work = { arrivals = "1 per week", size = 1_000 }
[[decisions.operational.route]]
executive = { body = "board" }
"#;

fn board(edits: &[(&str, &str)]) -> Scenario {
    let text = edits.iter().fold(BOARD.to_owned(), |text, (from, to)| {
        assert_eq!(text.matches(from).count(), 1, "`{from}` stands once in the scenario");
        text.replace(from, to)
    });
    Scenario::parse("board", &text).unwrap_or_else(|problems| panic!("{problems}"))
}

/// Mean days from submission to decision.
fn delay(scenario: &Scenario) -> f64 {
    let mut sim = Simulation::new(scenario, 0);
    let mut delays = Vec::new();
    while sim.step() {
        let now = sim.world().now();
        for event in sim.events() {
            if let Event::Decided(p, _) = event {
                delays.push(f64::from(now.since(sim.world().proposals().submitted()[p.idx()]).0));
            }
        }
    }
    assert!(delays.len() > 50, "{} decisions", delays.len());
    delays.iter().sum::<f64>() / delays.len() as f64
}

#[test]
fn only_what_is_talked_over_waits_for_a_meeting() {
    let rule = "executive = { body = \"board\" }";
    for (stage, waits) in [
        (rule, false),
        ("executive = { body = \"board\" }\nat = \"meeting\"", true),
        ("consent = { body = \"board\" }", true),
        ("consent = { body = \"board\" }\nat = \"any_day\"", false),
        ("council = { body = \"board\", approvals = 2 }\nat = \"any_day\"", false),
    ] {
        let scenario = board(&[(rule, stage)]);
        let again = Scenario::parse("board", &scenario.resolved)
            .unwrap_or_else(|problems| panic!("{problems}"));
        assert_eq!(again.resolved, scenario.resolved, "{stage}");
        for scenario in [scenario, again] {
            assert_eq!(scenario.kinds[0].route[0].at_meeting, waits, "{stage}");
            let mean = delay(&scenario);
            assert!(if waits { mean > 30.0 } else { mean < 10.0 }, "{stage}: {mean} days");
        }
    }
}

#[test]
fn a_successor_reads_what_lies_on_the_desk() {
    // Who reads next to nothing, and wants to leave from the beginning.
    let slow = "count = 1\nseats = [\"board\"]\nexit_threshold = 9\nattention = 0.02";
    let scenario = board(&[
        ("count = 1\nseats = [\"board\"]\nexit_threshold = -99", slow),
        (
            "[cells.team]",
            "[vigilance]\nsigns_within = \"1 year\"\n[exit]\ntakes = \"own_uncommitted\"\nlock_up = \"100 days\"\nnotice = { length = \"1 day\" }\n[cells.team]",
        ),
    ]);
    let mut sim = Simulation::new(&scenario, 0);
    let mut decided_by = BTreeMap::new();
    let mut waiting = Vec::new();
    let mut inherited = 0;
    let mut has_left = false;
    while sim.step() {
        for event in sim.events() {
            match *event {
                Event::Submitted(p) if !has_left => waiting.push(p),
                Event::Voted(party, p, _) => drop(decided_by.insert(p.idx(), party)),
                Event::StageEnded(p, _, _) => {
                    let by = decided_by.get(&p.idx());
                    assert!(by.is_some(), "somebody has decided, and it did not lapse unread");
                    inherited += u32::from(waiting.contains(&p) && by == Some(&PartyId(1)));
                }
                Event::Left(party, ..) => {
                    assert_eq!(party, PartyId(0));
                    has_left = true;
                }
                _ => {}
            }
        }
    }
    assert!(has_left && inherited > 3, "{inherited} were taken over");
}

#[test]
fn whose_term_is_over_signs_nothing_more() {
    let elected =
        "kind = \"council\"\nelected = { by = \"team\", seats = 1, term = \"60 days\", terms = 1 }";
    let scenario = board(&[
        ("kind = \"council\"", elected),
        ("count = 1\n", "count = 1\nattention = 0.1\n"),
        ("count = 2\n", "count = 2\nattention = 0.1\n"),
    ]);
    let mut sim = Simulation::new(&scenario, 0);
    let mut holder = None;
    let mut terms = 0;
    let mut signed = 0;
    while sim.step() {
        for event in sim.events() {
            match *event {
                Event::Elected(party, _) => {
                    terms += u32::from(holder != Some(party));
                    holder = Some(party);
                }
                Event::Voted(party, ..) if holder.is_some() => {
                    assert_eq!(Some(party), holder, "day {}", sim.world().now().0);
                    signed += 1;
                }
                _ => {}
            }
        }
    }
    assert!(terms > 5 && signed > 10, "{terms} terms, {signed} signatures");
}

#[test]
fn only_those_in_office_come_to_a_meeting_whatever_the_turnout_of_all() {
    let elected =
        "kind = 'council'\nelected = { by = 'team', seats = 3, term = '1 year', ballot = 'block' }";
    for members in ["count = 20", "count = 20\nturnout = '10%'"] {
        let scenario = board(&[("count = 2", members), ("kind = \"council\"", elected)]);
        let mut sim = Simulation::new(&scenario, 0);
        let mut present = Vec::new();
        while sim.step() {
            present.extend(
                sim.events().iter().filter_map(|event| {
                    if let Event::Met(_, n, _) = event { Some(*n) } else { None }
                }),
            );
        }
        assert_eq!(present, [3; 8], "{members}");
    }
}
