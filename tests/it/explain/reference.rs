//! The reference, the diagram, the defaults and the description for a journal, against what the
//! engine does.

use crate::support::{Place, code, stderr, stdout};
use folkmoot_base::rules::Ending;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::scenario::{Basis, Scenario, knobs};
use folkmoot_explain::constitution::{Destination, flowcharts};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

fn shipped() -> impl Iterator<Item = (PathBuf, Scenario)> {
    let files = ["scenarios/mechanisms", "scenarios/parts"]
        .into_iter()
        .flat_map(|folder| std::fs::read_dir(folder).expect("it is shipped"));
    let paths =
        files.flatten().map(|file| file.path()).chain(["scenarios/partnership.toml".into()]);
    paths.map(|path| (path.clone(), Scenario::load(path).expect("it is sound")))
}

fn events(scenario: &Scenario) -> Vec<Event> {
    let mut sim = Simulation::new(scenario, 0);
    let mut events = Vec::new();
    while sim.step() {
        events.extend(sim.events());
    }
    events
}

#[test]
fn every_way_that_a_proposal_takes_is_an_arrow() {
    let mut n_ways = 0;
    for (_, scenario) in shipped() {
        let charts = flowcharts(&scenario);
        let mut sim = Simulation::new(&scenario, 0);
        let mut last = BTreeMap::new();
        while sim.step() {
            for event in sim.events() {
                let (Event::StageEnded(proposal, ..) | Event::Decided(proposal, _)) = *event else {
                    continue;
                };
                let kind = sim.world().kind_of(proposal).idx();
                let stations = &charts[kind].stations;
                let (from, ending) = *last.entry(proposal).or_insert((0, Ending::Pass));
                let to = match *event {
                    Event::StageEnded(_, stage, ending) => {
                        last.insert(proposal, (stage.idx() + 1, ending));
                        // Appeals stay within their box.
                        if scenario.kinds[kind].route[stage.idx()].mechanism.draws(0).is_some()
                            && from == stage.idx() + 1
                        {
                            continue;
                        }
                        Destination::Station(stage.idx() + 1)
                    }
                    _ if sim.events().contains(&Event::Voided(proposal)) => continue,
                    Event::Decided(_, Outcome::Executed | Outcome::Unfunded) => {
                        Destination::Station(stations.len() - 1)
                    }
                    // Above a spending limit, a proposal never enters its route.
                    _ if sim.events().iter().any(
                        |event| matches!(event, Event::OverLimit(over, _) if *over == proposal),
                    ) =>
                    {
                        continue;
                    }
                    Event::Decided(_, Outcome::Withdrawn) => Destination::End("withdrawn"),
                    _ => Destination::End("fails"),
                };
                let is_drawn = stations[from]
                    .arrows
                    .iter()
                    .any(|arrow| arrow.to == to && arrow.passes == (ending == Ending::Pass));
                assert!(is_drawn, "{}: {ending:?} from {from} to {to:?}", scenario.name);
                n_ways += 1;
            }
        }
    }
    assert!(n_ways > 1_000, "{n_ways}");
}

#[test]
#[ignore = "gate"]
fn a_value_that_is_said_not_to_apply_changes_no_event() {
    let mut tried: BTreeMap<&str, u32> = BTreeMap::new();
    for (path, scenario) in shipped().collect::<BTreeMap<_, _>>().into_iter().rev() {
        let knobs = knobs(&scenario.resolved, false);
        for idle in scenario
            .stipulations(&path, &[])
            .expect("it is sound")
            .iter()
            .filter(|one| !one.applies)
        {
            let times = tried.entry(&idle.term.path).or_default();
            let Some(knob) = knobs.iter().find(|knob| knob.path == idle.path && *times < 4) else {
                continue;
            };
            let edit = [(knob.path.clone(), knob.others[0].clone())];
            let Ok((other, _)) = Scenario::parse_with("other", &scenario.resolved, &edit) else {
                continue;
            };
            assert!(events(&other) == events(&scenario), "{}: {}", scenario.name, idle.path);
            *times += 1;
        }
    }
    assert!(tried.values().sum::<u32>() > 30, "{tried:?}");
}

#[test]
#[ignore = "gate"]
fn every_number_of_a_scenario_has_a_warrant() {
    for (path, scenario) in shipped() {
        let all = scenario.stipulations(&path, &[]).expect("it is sound");
        for number in Scenario::load_with_parameters(&path, &[]).expect("it is sound").1 {
            let told = all
                .iter()
                .find(|one| format!("{}.", number.path).starts_with(&format!("{}.", one.path)));
            assert_eq!(
                told.map(|one| one.warrant == Basis::Author),
                Some(number.by_author),
                "{}: {}",
                scenario.name,
                number.path
            );
        }
    }
    let path = Path::new("scenarios/partnership.toml");
    let all = Scenario::load(path)
        .and_then(|scenario| scenario.stipulations(path, &[]))
        .expect("it is sound");
    for (path, warrant, has_evidence) in [
        ("people.core.theta", Basis::Assumption, false),
        ("vigilance.candour", Basis::Assumption, true),
        ("adversary.discovery", Basis::Literature, true),
        ("exit.penalty", Basis::Convention, false),
    ] {
        let told = all
            .iter()
            .find(|one| one.path == path)
            .map(|one| (one.warrant, !one.evidence.is_empty()));
        assert_eq!(told, Some((warrant, has_evidence)), "{path}");
    }
}

#[test]
fn the_description_has_seven_elements_eleven_concepts_and_the_submodels_in_use() {
    let text = stdout(&Place::new().folkmoot(&["explain", "small.toml", "--odd"]));
    let elements: Vec<&str> = text.split("\n## ").collect();
    assert!(
        elements[7].starts_with("7. Submodels")
            && elements[7].contains(" Meetings\n")
            && !elements[7].contains(" Protest\n")
    );
    assert_eq!(elements[4].matches("\n\n**").count(), 11);
    // A parameter that is renamed is renamed in the equations too.
    let equations = text
        .split("```")
        .skip(1)
        .step_by(2)
        .flat_map(|block| block.split(|c: char| !c.is_alphabetic() && c != '_'));
    let is_parameter = |word: &&str| word.len() > 6 && word.contains('_') && !word.ends_with("_i");
    for name in equations.filter(is_parameter) {
        assert!(elements[8].contains(&format!(".{name}`")), "{name}");
    }
}

#[test]
fn the_description_gives_only_the_number_of_listed_members() {
    let place = Place::new();
    place.write("donors.csv", "name,pledge\nAda Marlowe,731\nBo Quennell,947\n");
    place.write(
        "fund.toml",
        "schema = 1\nquestion = 'Who gives?'\nhorizon = '1 year'\nbodies.board.kind = 'council'\n\
         people.donors = { archetype = 'institutional_funder', table = 'donors.csv', seats = ['board'] }\n\
         cells.team = { members = 2, work = { arrivals = '1 per month', size = 50 } }\n\
         decisions.operational.route = [{ executive.body = 'board' }]\n",
    );

    let [constitution, description] =
        ["--markdown", "--odd"].map(|option| place.printed(&["explain", "fund.toml", option]));
    for private in ["Marlowe", "Quennell", "731", "947"] {
        assert!(constitution.contains(private) && !description.contains(private), "{private}");
    }
    assert!(description.contains("| donors | 2 | board |"));
}

#[test]
fn the_diagram_names_the_costs_at_which_ways_part() {
    let text = stdout(&Place::new().folkmoot(&["explain", "small.toml", "--mermaid"]));
    let arrows: Vec<&str> = text
        .lines()
        .filter(|line| line.starts_with("  k0") && line.contains("->"))
        .map(str::trim)
        .collect();
    expect_test::expect![[r#"
        k0_0 -->|"up to €2 000"| k0_1
        k0_0 -->|"above €2 000"| k0_2
        k0_1 -->|"passes"| k0_5
        k0_1 -.->|"blocked or lapses"| k0_1_fails(["Fails"])
        k0_2 -->|"passes, above €10 000"| k0_3
        k0_2 -->|"passes, up to €10 000"| k0_5
        k0_2 -.->|"blocked or lapses"| k0_2_fails(["Fails"])
        k0_3 -->|"passes"| k0_5
        k0_3 -.->|"blocked"| k0_4
        k0_4 -->|"passes"| k0_5
        k0_4 -.->|"blocked or lapses"| k0_4_fails(["Fails"])"#]]
    .assert_eq(&arrows.join("\n"));
}

#[test]
fn a_rule_is_found_after_a_slip_and_its_scenario_is_written_anywhere() {
    let place = Place::new();
    let slip = place.folkmoot(&["rules", "electd"]);
    assert!(code(&slip) == 2 && stderr(&slip).contains("did you mean `elected`?"));
    assert!(stdout(&place.folkmoot(&["rules", "elected"])).contains("\n  elected_council "));
    assert!(stdout(&place.folkmoot(&["new", "--list"])).contains("\n  elected_council "));
    for line in [["new", "elected_council"], ["check", "elected_council.toml"], ["rules", "--json"]]
    {
        assert_eq!(code(&place.folkmoot(&line)), 0, "{line:?}");
    }
}
