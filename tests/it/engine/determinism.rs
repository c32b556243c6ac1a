//! Same scenario, seed and version: same bytes, whatever ran before and whoever observes.

use super::golden::{in_turn, shipped};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::metrics::{Columns, Recorder};
use folkmoot_engine::scenario::Scenario;

/// A buffer that carries anything from one run into the next shows here: which replicates a thread
/// has lived before depends on how many threads there are.
#[test]
#[ignore = "gate"]
fn a_replicate_is_the_same_alone_and_after_others() {
    for (path, scenario) in shipped() {
        // Fewer of those that take long. The full gate compares 14 replicates on several threads.
        let is_large = scenario.groups.iter().map(|group| group.count).sum::<u32>() > 1_000;
        let n = if is_large { 2 } else { 3 };
        let after_others = in_turn(&scenario, (0..n).rev());
        for (replicate, story) in (0..n).rev().zip(after_others).skip(1) {
            assert_eq!(in_turn(&scenario, [replicate]), [story], "{path}, replicate {replicate}");
        }
    }
}

#[test]
fn observing_changes_nothing() {
    let scenario = Scenario::load("scenarios/partnership.toml").expect("a shipped scenario");
    let mut unseen = Simulation::new(&scenario, 1);
    while unseen.step() {}
    let mut seen = Simulation::new(&scenario, 1);
    let mut record = Recorder::new(&scenario);
    let columns = Columns::of(&scenario);
    while seen.step() {
        record.observe(seen.world(), seen.events());
        for column in columns.all() {
            std::hint::black_box((column.value(&record), column.at_date(&record)));
        }
    }
    assert_eq!(unseen.world().course().map(f64::to_bits), seen.world().course().map(f64::to_bits));
    assert_eq!(unseen.world().proposals().outcome(), seen.world().proposals().outcome());
    assert_eq!(unseen.world().proposals().decided(), seen.world().proposals().decided());
}

/// No shipped scenario has independent readers who lose a seat and regain it while a conspicuous
/// proposal is open. The value is that of model version 0.5.0, which these settings leave as it was.
#[test]
fn independent_readers_who_regain_a_seat_read_as_in_the_released_model() {
    let text = r#"
        schema = 1
        question = "Who takes part?"
        horizon = "2 years"
        seed = 7
        space.purpose_drift = 0
        leverage.accommodation = 0
        vigilance.second_look = 0
        people.watch = { archetype = "core_team_member", count = 8, seats = ["watch"], leaves_over = "anything" }
        people.members = { archetype = "community_member", count = 60, seats = ["members"], alone = true, attention = "1 item per 60 days", leaves_over = "anything" }
        bodies.watch = { kind = "council" }
        bodies.members = { kind = "stakeholder_group", inactive = { after = "20 days", asks = "1 per 20 days", returns = "1 per 10 days" } }
        cells.team = { members = 5, day_rate = 150, people.leaves_over = "anything", pull_back = 0, work = { arrivals = "1 per month", size = 1000, selective = false } }
        decisions.operational.route = [
            { name = "watch", optimistic = { body = "watch", window = "7 days", objections = { seats = 8 } } },
            { name = "first", optimistic = { body = "members", window = "30 days", objections = { seats = 50 } } },
            { name = "second", vote = { body = "members", period = "30 days" } },
        ]"#;
    let scenario =
        Scenario::parse("regained", text).unwrap_or_else(|problems| panic!("{problems}"));
    let mut sim = Simulation::new(&scenario, 0);
    let mut record = Recorder::new(&scenario);
    while sim.step() {
        record.observe(sim.world(), sim.events());
    }
    assert_eq!(
        record.society.participation().map(|share| share.to_string()).as_deref(),
        Some("0.8890750084870923")
    );
}
