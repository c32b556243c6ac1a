//! Listed requests under limits: who counts as one person, and a walk in which all approve.

use crate::support::edited;
use folkmoot_engine::engine::{Passage, Simulation, walk_lists};
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::scenario::Scenario;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;

/// Its requests are so good that everybody approves, and within a week.
const FUND: &str = r#"
schema   = 1
question = "Which requests go to the board?"
horizon  = "13 months"

treasury.balance  = 1_000_000
people.applicants = { archetype = "community_member", count = 3, seats = ["applicants"] }
people.treasurer  = { archetype = "core_team_member", count = 1, seats = ["treasurer"], theta = 99 }
people.chair      = { archetype = "core_team_member", count = 1, seats = ["board"], theta = 99 }
bodies.applicants = { kind = "stakeholder_group" }
bodies.treasurer  = { kind = "council" }
bodies.board      = { kind = "council" }
proposals.grants  = { body = "applicants", kind = "grant", merit = 9, risk = 0, requests = [{ date = 2026-01-01, amount = 1 }] }

decisions.grant.route = [
    { name = "treasurer", when = { cost_at_most = 500 }, executive = { body = "treasurer" } },
    { name = "board", when = { cost_above = 500 }, executive = { body = "board" } },
]
"#;

/// Returns the fund with a request on the 2nd and the 16th of each month, and an edit.
fn fund(amount_and_asker: &mut dyn FnMut(u32) -> (u32, u32), edit: (&str, &str)) -> Scenario {
    let mut rows = Vec::new();
    for at in 0..24 {
        let (amount, asker) = amount_and_asker(at);
        let date = format!("2026-{:02}-{:02}", at / 2 + 1, 2 + 14 * (at % 2));
        rows.push(format!("{{ date = {date}, amount = {amount}, asker = {asker} }}"));
    }
    edited(FUND, &[("proposals.grants.requests", &format!("[{}]", rows.join(", "))), edit])
}

/// Returns what becomes of the listed requests in a run.
fn passages_of_run(scenario: &Scenario) -> Vec<Passage> {
    let mut passages = vec![Passage::default(); 30];
    let mut simulation = Simulation::new(scenario, 0);
    while simulation.step() {
        for event in simulation.events() {
            match *event {
                Event::StageEnded(id, stage, _) => passages[id.idx()].stages.push(stage),
                Event::Decided(id, outcome) => {
                    passages[id.idx()].is_carried_out = outcome == Outcome::Executed;
                }
                _ => {}
            }
        }
    }
    passages.truncate(24);
    passages
}

#[test]
fn a_walk_gives_each_request_the_steps_and_the_payment_of_a_run_in_which_all_approve() {
    let controls = [
        ("bodies.treasurer.limit", "{ amount = 1_000, per = 'year', beyond = 'board' }"),
        ("bodies.treasurer.limit", "{ amount = 600, per = 'quarter' }"),
        ("bodies.treasurer.limit", "{ per_member = 600, per = 'year', beyond = 'board' }"),
        ("decisions.grant.limit", "{ request = 700 }"),
        ("decisions.grant.limit", "{ amount = 800, per = 'month' }"),
        ("bodies.applicants.wallet", "{ amount = 5_000 }"),
        ("treasury.reserve", "994_000"),
    ];
    for seed in 0..4 {
        for control in controls {
            let draws = || {
                let mut random = ChaCha8Rng::seed_from_u64(seed);
                move |_| (random.random_range(100..900), random.random_range(1..6))
            };
            let scenario = fund(&mut draws(), control);
            let walked = walk_lists(&scenario).remove(0);
            assert_eq!(walked, passages_of_run(&scenario), "{control:?}, seed {seed}");

            let free = fund(&mut draws(), ("seed", "1"));
            assert_ne!(walked, walk_lists(&free)[0], "{control:?} binds with seed {seed}");
        }
    }
}

#[test]
fn askers_who_ask_once_meet_no_limit_on_each_person_however_small_the_body() {
    let once = |edit| passages_of_run(&fund(&mut |at| (400, at + 1), edit));
    let limit = ("decisions.grant.limit", "{ per_member = 500, per = 'year' }");
    assert_eq!(once(limit), once(("seed", "1")));

    let twice = passages_of_run(&fund(&mut |at| (400, at % 12 + 1), limit));
    assert_eq!(twice.iter().filter(|passage| passage.is_carried_out).count(), 12);
}

#[test]
fn a_pause_after_a_refusal_holds_back_only_the_asker_who_was_refused() {
    let n_decided = |n_askers: u32| {
        let scenario =
            fund(&mut |at| (400, at % n_askers + 1), ("decisions.grant.again_after", "'2 years'"));
        let refusing = [("proposals.grants.merit", "-9")];
        let passages = passages_of_run(&edited(&scenario.resolved, &refusing));
        passages.iter().filter(|passage| !passage.stages.is_empty()).count()
    };
    assert_eq!([n_decided(24), n_decided(7)], [24, 7]);
}

#[test]
fn a_walk_counts_a_payment_in_the_month_that_the_table_records() {
    let rows = (1..=6).map(|month| format!("{{ decided = 2026-{month:02}-02, amount = 400 }}"));
    let rows = format!("[{}]", rows.collect::<Vec<_>>().join(", "));
    let limit = ("decisions.grant.limit", "{ amount = 400, per = 'month' }");
    let walked = walk_lists(&edited(FUND, &[("proposals.grants.requests", &rows), limit]));
    assert!(walked[0].iter().all(|passage| passage.is_carried_out), "{walked:?}");
}
