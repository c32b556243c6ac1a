//! A turnout that is set is the turnout of runs.

use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::{Problem, Scenario};

const ASSOCIATION: &str = r#"
schema = 1
question = "Who takes part?"
horizon = "140 days"
people.members = { archetype = "community_member", count = 100, seats = ["assembly"], turnout = "40%" }
people.staff = { archetype = "core_team_member", count = 2, seats = ["office"], pledge = 1_000_000 }
bodies.assembly = { kind = "community", meets = { every = "7 days", attendance = "90%" } }
bodies.office = { kind = "council" }
proposals.ideas = { body = "office", kind = "grants", arrivals = "3 per week", size = 20_000, selective = false }
"#;

/// A hundred members decide on what their staff proposes, in these stages.
pub fn association(stages: &[&str]) -> String {
    let stage = |(at, rule): (usize, &&str)| {
        format!("[[decisions.grants.route]]\nname = 's{at}'\n{rule}\n")
    };
    ASSOCIATION.to_owned() + &stages.iter().enumerate().map(stage).collect::<String>()
}

fn with(stages: &[&str], path: &str, value: &str) -> (Scenario, Vec<Problem>) {
    let sets = [(path.to_owned(), value.to_owned())];
    Scenario::parse_with("association", &association(stages), &sets)
        .unwrap_or_else(|problems| panic!("{problems}"))
}

/// Seats that took part over seats entitled, in the last stage.
fn measured(scenario: &Scenario) -> f64 {
    let mut latest = (0, 0);
    let mut sums = (0, 0);
    for replicate in 0..4 {
        let mut sim = Simulation::new(scenario, replicate);
        while sim.step() {
            for event in sim.events() {
                match *event {
                    Event::TookPart(_, part, all) => latest = (part, all),
                    Event::StageEnded(_, stage, _)
                        if stage.idx() + 1 == scenario.kinds[0].route.len() =>
                    {
                        sums = (sums.0 + latest.0, sums.1 + latest.1);
                    }
                    _ => {}
                }
            }
        }
    }
    f64::from(sums.0) / f64::from(sums.1)
}

const WEEK: &str = "vote = { body = 'assembly', period = '7 days' }";
const MEETING: &str = "vote = { body = 'assembly' }";

#[test]
fn as_many_take_part_as_is_set_whatever_the_window_and_whatever_came_before() {
    let review =
        "optimistic = { body = 'assembly', window = '3 days', objections = { seats = 100 } }";
    for stages in [
        &["vote = { body = 'assembly', period = '1 day' }"] as &[&str],
        &["vote = { body = 'assembly', period = '60 days' }"],
        &[review],
        &[MEETING],
        &[review, WEEK],
        &[&format!("{MEETING}\non_block = 'continue'"), WEEK],
    ] {
        for turnout in [0.05, 0.4, 1.0] {
            let found = measured(&with(stages, "people.members.turnout", &turnout.to_string()).0);
            assert!((found - turnout).abs() < 0.02, "{found} for {turnout} in {stages:?}");
        }
    }
    assert!(measured(&with(&[WEEK], "people.members.turnout", "0").0) <= 0.0);
}

#[test]
fn in_rounds_it_is_the_share_that_hands_in_a_ballot() {
    for name in ["approval_choice", "quadratic_funding"] {
        let plain = Scenario::load(format!("scenarios/mechanisms/{name}.toml"))
            .expect("a shipped scenario");
        let sets: Vec<_> = plain
            .groups
            .iter()
            .map(|group| (format!("people.{}.turnout", group.name), "0.4".to_owned()))
            .collect();
        let found =
            measured(&Scenario::parse_with(name, &plain.resolved, &sets).expect("it may be set").0);
        // Proposers come in any case.
        assert!((0.35..0.55).contains(&found), "{found} in {name}");
    }
}

#[test]
fn a_setting_that_cannot_tell_is_warned_of() {
    let warns = |stages: &[&str], path, words| {
        with(stages, path, "0.5").1.iter().any(|found| found.message.contains(words))
    };
    assert!(warns(&[WEEK], "people.staff.turnout", "neither meets, elects, signs nor"));
    assert!(!warns(&[WEEK], "people.members.turnout", "neither meets, elects, signs nor"));
    assert!(warns(&[MEETING], "bodies.assembly.meets.attendance", "every member has a `turnout`"));
}

#[test]
fn the_turnout_of_signers_is_not_said_to_have_no_effect() {
    let signature = "council = { body = 'office', approvals = 1 }";
    let (_, warnings) = with(&[signature], "people.staff.turnout", "0.1");
    assert!(!warnings.iter().any(|it| it.message.contains("has no effect")), "{warnings:?}");
}

#[test]
fn elected_signers_answer_whatever_the_turnout_of_their_group() {
    let n_open_at_the_end = |signers: &str| {
        let text = association(&[&format!("executive = {{ body = '{signers}' }}")])
            + "[bodies.treasurer]
               kind = 'council'
               elected = { by = 'assembly', seats = 1, term = '1 year' }
               [bodies.signer]
               kind = 'council'
               among = ['treasurer']";
        let text = text.replace(r#"["assembly"]"#, r#"["assembly", "treasurer", "signer"]"#);
        let (scenario, _) = Scenario::parse_with("association", &text, &[]).unwrap();

        let mut n_open = 0;
        let mut sim = Simulation::new(&scenario, 0);
        while sim.step() {
            for event in sim.events() {
                match event {
                    Event::StageOpened(..) => n_open += 1,
                    Event::StageEnded(..) => n_open -= 1,
                    _ => {}
                }
            }
        }
        n_open
    };

    // Of sixty requests, only those of the last days may be open.
    assert!(n_open_at_the_end("treasurer") <= 5, "{}", n_open_at_the_end("treasurer"));
    assert!(n_open_at_the_end("signer") <= 5, "{}", n_open_at_the_end("signer"));
}

#[test]
fn the_attendance_of_an_elected_body_is_not_said_to_have_no_effect() {
    let sets = [
        ("bodies.assembly.elected", "{ by = 'office', seats = 5, term = '1 year' }"),
        ("bodies.assembly.meets.attendance", "0.5"),
    ]
    .map(|(path, value)| (path.to_owned(), value.to_owned()));

    let (_, warnings) = Scenario::parse_with("association", &association(&[MEETING]), &sets)
        .unwrap_or_else(|problems| panic!("{problems}"));
    assert!(!warnings.iter().any(|found| found.message.contains("every member has a `turnout`")));
}

#[test]
fn a_group_with_a_given_turnout_still_reads_in_stages_that_the_turnout_does_not_govern() {
    let waiting = "timelock = { delay = '30 days' }";
    let open_ended = "council = { body = 'assembly', approvals = 60 }";
    for stages in [[WEEK, waiting], [WEEK, open_ended]] {
        let scenario = with(&stages, "people.members.attention", "5").0;
        let mut sim = Simulation::new(&scenario, 0);
        let mut n_reads = 0;
        let mut n_proposals = 0;
        while sim.step() {
            n_reads += sim.events().iter().filter(|event| matches!(event, Event::Read(..))).count();
            n_proposals +=
                sim.events().iter().filter(|event| matches!(event, Event::Submitted(_))).count();
        }
        // The vote alone would bring 40 readers for each proposal.
        assert!(
            n_reads > 50 * n_proposals,
            "{stages:?}: {n_reads} reads of {n_proposals} proposals"
        );
    }
}

#[test]
fn a_timelock_takes_no_hours() {
    let vote = "vote = { body = 'assembly', period = '5 days' }";
    let hours = |stages: &[&str]| {
        let (scenario, _) = with(stages, "people.members.turnout", "'10%'");
        let metric = "governance_hours_per_decision";
        let stop = std::sync::atomic::AtomicBool::new(false);
        let ids = [metric.to_owned()];
        let run = folkmoot_runs::Worker::for_metrics(&scenario, &ids, &stop).run(0).unwrap();
        run.metrics[0].unwrap()
    };

    // More requests are still open at the end, and their hours count too.
    let ratio = hours(&[vote, "timelock = { delay = '7 days' }"]) / hours(&[vote]);
    assert!((0.9..1.15).contains(&ratio), "{ratio}");
}

#[test]
fn keenness_is_the_exponent_of_the_chance_to_stay_away() {
    for (keenness, expected) in [(0.0, 0.0), (0.5, 1.0 - 0.6_f64.sqrt()), (1.0, 0.4), (2.0, 0.64)] {
        let rows = (0..100).map(|at| format!("{{ name = 'm{at}', keenness = {keenness} }},"));
        let rows = format!("[{}]", rows.collect::<String>());
        let found = measured(&with(&[WEEK], "people.members.members", &rows).0);
        assert!((found - expected).abs() < 0.02, "{found} at a keenness of {keenness}");
    }
}

#[test]
fn keenness_without_a_turnout_gets_a_warning() {
    let rows = "[{ name = 'Ada', keenness = 2 }, { name = 'Bo' }]";
    let warnings = with(&[WEEK], "people.staff.members", rows).1;
    let is_warned = |it: &Problem| it.message.contains("`keenness` has no effect: `staff`");
    assert!(warnings.iter().any(is_warned), "{warnings:?}");
}
