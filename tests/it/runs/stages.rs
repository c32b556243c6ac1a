//! What each rule did: against a count of events, and with causes that were planted.

use crate::engine::turnout::association;
use crate::support::{Place, code, stderr, stdout};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::metrics::{StageLedger, StageTotals};
use folkmoot_engine::scenario::Scenario;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;

/// By kind, stage and column.
type Counts = BTreeMap<(String, String, String), u64>;

/// Adds what the life of each proposal of a run says, read by itself when all is over; gives what
/// the ledger says of that run.
fn count(scenario: &Scenario, replicate: u64, counts: &mut Counts) -> Vec<StageTotals> {
    let mut sim = Simulation::new(scenario, replicate);
    let mut ledger = StageLedger::new(scenario);
    let mut lives: BTreeMap<_, Vec<(u32, Event, f64)>> = BTreeMap::new();
    let mut revised_worths = BTreeMap::new();
    for tick in 0..scenario.horizon.0 {
        sim.step();
        ledger.observe(sim.world());
        let table = sim.world().proposals();
        let mut closings = sim.world().closings().iter();
        for event in sim.events() {
            let event = &match *event {
                Event::StageEnded(id, stage, _) if closings.next().is_some_and(|it| it.is_lost) => {
                    Event::StageEnded(id, stage, folkmoot_base::rules::Ending::Block)
                }
                other => other,
            };
            if let Event::Revised(id) = event {
                revised_worths.insert(*id, table.worth()[id.idx()]);
            }
            if let Event::StageOpened(id, _)
            | Event::StageEnded(id, ..)
            | Event::Decisive(_, id)
            | Event::GroupDecisive(_, id) = event
                && tick >= scenario.warm_up.0
            {
                let worth =
                    revised_worths.get(id).copied().unwrap_or(table.first_worth()[id.idx()]);
                lives.entry(*id).or_default().push((tick, *event, worth));
            }
        }
    }
    for (id, life) in lives {
        let kind = &scenario.kinds[sim.world().kind_of(id).idx()];
        let table = sim.world().proposals();
        let proposer = table.proposer()[id.idx()];
        for stay in life.split_inclusive(|(_, event, _)| matches!(event, Event::StageEnded(..))) {
            let (from, Event::StageOpened(_, stage), worth) = stay[0] else { continue };
            let mut add = |column: &str, n: u32| {
                *counts
                    .entry((
                        kind.name.clone(),
                        kind.route[stage.idx()].name.clone(),
                        column.to_owned(),
                    ))
                    .or_default() += u64::from(n);
            };
            let (to, end) = match stay[stay.len() - 1] {
                (to, Event::StageEnded(_, _, ending), _) => {
                    (to, ["passed", "stopped", "lapsed"][ending as usize])
                }
                _ => (from, "open"),
            };
            add("ticks", to - from);
            for column in ["came_in", end] {
                add(column, 1);
                add(&format!("{column}_harmful"), (worth < 0.0).into());
                add(&format!("{column}_good"), (worth > 0.0).into());
            }
            add("by_one", stay.iter().any(|(_, event, _)| matches!(event, Event::Decisive(who, _) if *who != proposer)).into());
            for (_, event, _) in stay {
                if let Event::GroupDecisive(group, _) = event {
                    add(&scenario.groups[group.idx()].name, 1);
                }
            }
        }
    }
    StageTotals::of(scenario, 1, &ledger.values(sim.world()))
}

fn check(scenario: &Scenario, rows: &Value, counts: &Counts) {
    let rows = rows.as_array().expect("a list");
    assert_eq!(rows.len(), scenario.kinds.iter().map(|kind| kind.route.len()).sum::<usize>());
    for row in rows {
        let [kind, stage] =
            ["kind", "stage"].map(|key| row[key].as_str().expect("a name").to_owned());
        let counted = |column: &str| {
            counts.get(&(kind.clone(), stage.clone(), column.to_owned())).copied().unwrap_or(0)
        };
        let told = |column: &str| row[column].as_u64().expect("a count");
        let place = format!("{}: {row}", scenario.name);
        for stem in ["came_in", "passed", "stopped", "lapsed"] {
            for column in ["", "_harmful", "_good"].map(|end| format!("{stem}{end}")) {
                assert_eq!(told(&column), counted(&column), "{column} in {place}");
            }
        }
        let ended = told("passed") + told("stopped") + told("lapsed");
        assert_eq!(told("came_in"), ended + told("open"), "{place}");
        assert!(
            told("missed_quorum") + told("expired") <= told("lapsed")
                && told("missed_majority") <= told("stopped")
        );
        let days = row["days_mean"].as_f64().unwrap_or(0.0) * ended as f64;
        assert!(
            (days - counted("ticks") as f64 * scenario.clock.days_per_tick()).abs() < 1e-3,
            "{place}"
        );
        assert!(row["turned_by_one"].as_u64().is_none_or(|n| n == counted("by_one")), "{place}");
        if let Some(top) = row["top_group"].as_str() {
            assert_eq!(told("turned_by_top_group"), counted(top), "{place}");
            assert!(
                scenario.groups.iter().all(|group| counted(&group.name) <= counted(top)),
                "{place}"
            );
        }
    }
}

#[test]
fn under_every_rule_the_rows_balance_and_are_what_the_events_say() {
    let files = fs::read_dir("scenarios/mechanisms")
        .expect("there are scenarios")
        .map(|entry| entry.expect("readable").path());
    for path in files.filter(|path| path.extension().is_some_and(|extension| extension == "toml")) {
        let mut scenario = Scenario::load(&path).expect("a shipped scenario");
        let mut counts = Counts::new();
        scenario.warm_up.0 = [0, 30][scenario.name.len() % 2];
        let rows = json!(count(&scenario, 0, &mut counts));
        check(&scenario, &rows, &counts);
    }
}

#[test]
fn a_folder_sums_up_its_runs_and_answers_for_the_table() {
    let place = Place::new();
    let run = |more: &[&str]| {
        place
            .folkmoot(&[&["run", "small.toml", "--out", "out", "--replicates", "3"], more].concat())
    };
    let object: Value = serde_json::from_str(&stdout(&run(&["--json"]))).expect("one object");
    let scenario = Scenario::load(place.path("small.toml")).expect("it is sound");
    let mut counts = Counts::new();
    (0..3).for_each(|replicate| drop(count(&scenario, replicate, &mut counts)));
    check(&scenario, &object["stages"], &counts);
    let [table, columns] = ["out/stages.csv", "out/columns.csv"].map(|file| place.read(file));
    for column in table.lines().next().expect("a header").split(',') {
        assert!(
            columns.contains(&format!("stages.csv,{column},"))
                && object["stages"][0].get(column).is_some(),
            "{column}"
        );
    }
    place.write("out/stages.csv", table.replace(",3,", ",4,"));
    assert!(code(&place.folkmoot(&["verify", "out"])) != 0 && code(&run(&["--resume"])) != 0);
}

#[test]
fn what_stands_out_names_the_cause_that_was_planted() {
    let vote = |more: &str| format!("vote = {{ body = 'assembly', period = '7 days'{more} }}");
    let at_meeting = "vote = { body = 'assembly', quorum = { participation = '10%' } }\nlapses_after = '20 days'";
    for (stage, set, words) in [
        (
            vote(", quorum = { participation = '75%' }"),
            "seed=1",
            "for want of the quorum of 75 %, and none passed",
        ),
        (
            vote(", majority = { at_least_of_all = '75%' }"),
            "seed=1",
            "but not the required majority",
        ),
        (vote(", quorum = { participation = '2/3' }"), "seed=1", "the quorum of two thirds"),
        (vote("") + "\nat_a_time = 1", "seed=1", "waiting for their turn"),
        (
            at_meeting.to_owned(),
            "bodies.assembly.meets.quorum=80%",
            "meetings missed the quorum of 80 %, and all ",
        ),
    ] {
        let place = Place::new();
        place.write("ours.toml", association(&[&stage]));
        let done =
            place.folkmoot(&["run", "ours.toml", "--replicates", "1", "--set", set, "--json"]);
        let object: Value = serde_json::from_str(&stdout(&done)).expect("one object");
        assert!(
            object["stands_out"].as_str().is_some_and(|text| text.contains(words)),
            "{}{}",
            object["stands_out"],
            stderr(&done)
        );
    }
}

#[test]
fn an_ending_is_described_by_what_follows_from_it() {
    for (name, phrases) in [
        ("sociocratic_rounds", &["good drafts were sent back", "some member,"] as &[&str]),
        (
            "stakeholder_veto",
            &[
                "were referred to the rest step",
                "A request that passes the rest step is rejected",
                "- - 21.0",
            ],
        ),
    ] {
        let path = fs::canonicalize(format!("scenarios/mechanisms/{name}.toml"))
            .expect("a shipped scenario");
        let said = stdout(&Place::new().folkmoot(&[
            "run",
            &path.to_string_lossy(),
            "--replicates",
            "1",
            "--all",
        ]));
        let said = said.split_whitespace().collect::<Vec<&str>>().join(" ");
        assert!(phrases.iter().all(|phrase| said.contains(phrase)), "{said}");
    }
}
