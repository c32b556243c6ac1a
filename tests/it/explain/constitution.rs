//! `explain`: the text says every setting of the law, and its times are those of the engine.

use crate::engine::golden::shipped;
use crate::support::{Place, code, stderr, stdout};
use folkmoot_base::units::{BodyId, Money, Ratio, Ticks};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Outcome;
use folkmoot_engine::scenario::{Scenario, Timing, knobs};
use folkmoot_explain::constitution::chapters;
use std::collections::{BTreeMap, BTreeSet};

fn random(n: u64) -> impl Iterator<Item = (String, Scenario)> {
    (0..n).map(|number| {
        (
            format!("random {number}"),
            Scenario::parse("random", &crate::engine::random::scenario(number))
                .expect("it is valid"),
        )
    })
}

/// Everything that happens in a run.
fn events(scenario: &Scenario) -> Vec<String> {
    let mut sim = Simulation::new(scenario, 0);
    std::iter::from_fn(|| sim.step().then(|| format!("{:?}", sim.events()))).collect()
}

/// A setting may stay unsaid only where the engine ignores it. Each is tried once for every value
/// and rule that it is shipped with.
#[test]
#[ignore = "slow"]
fn every_setting_of_the_law_shows_in_the_text() {
    const LAW: [&str; 8] =
        ["bodies", "decisions", "exit", "protest", "reputation", "judging", "meets", "tranches"];
    const BEHAVIOUR: [&str; 3] = ["attendance", "margin", "kind"];
    let mut tried = BTreeSet::new();
    let mut unsaid = Vec::new();
    let mut n_said = 0;
    for (path, scenario) in shipped() {
        let text = chapters(&scenario);
        let run = std::cell::LazyCell::new(|| events(&scenario));
        let rules: BTreeSet<&str> = scenario
            .kinds
            .iter()
            .flat_map(|kind| &kind.route)
            .map(|stage| stage.mechanism.key())
            .collect();
        for knob in knobs(&scenario.resolved, true) {
            let is_among = |keys: &[&str]| knob.path.split('.').any(|key| keys.contains(&key));
            let case = (
                knob.places.clone(),
                knob.found.clone(),
                is_among(&["route"]).then(|| rules.clone()),
            );
            if !is_among(&LAW) || is_among(&BEHAVIOUR) || !tried.insert(case) {
                continue;
            }
            for value in &knob.others {
                let Ok((other, _)) = Scenario::parse_with(
                    "other",
                    &scenario.resolved,
                    &[(knob.path.clone(), value.clone())],
                ) else {
                    continue;
                };
                if chapters(&other) != text {
                    n_said += 1;
                } else if other.resolved != scenario.resolved && events(&other) != *run {
                    unsaid.push(format!("{path}: {} = {value}", knob.path));
                }
            }
        }
    }
    println!("{n_said} changes show");
    assert!(unsaid.is_empty() && n_said > 500, "{unsaid:#?}");
}

/// For each request of a run, while nobody has left: its bounds, its age, and whether it was
/// accepted.
fn ages(scenario: &Scenario) -> Vec<(Timing, Ticks, bool)> {
    let mut sim = Simulation::new(scenario, 0);
    let mut last = sim.world().now();
    while sim.step() && sim.world().parties().active().iter().all(|active| *active) {
        last = sim.world().now();
    }
    let table = sim.world().proposals();
    let mut known = BTreeMap::new();
    let age = |at: usize| {
        let source = &scenario.sources[table.source()[at].idx()];
        let kind = &scenario.kinds[source.kind.idx()];
        let cost = table.cost()[at];
        let way: Vec<bool> = kind.route.iter().map(|stage| stage.guard.holds(cost)).collect();
        let timing = known
            .entry((table.source()[at].idx(), way))
            .or_insert_with(|| scenario.timing(kind, cost, &[source.body]));
        let is_accepted =
            matches!(table.outcome()[at], Some(Outcome::Executed | Outcome::Unfunded));
        (
            timing.clone(),
            table.decided()[at].min(last).since(table.submitted()[at]),
            is_accepted && table.decided()[at] < last,
        )
    };
    (0..table.count()).map(age).collect()
}

/// The same rules where every meeting is held and gets through its agenda, and nobody queues to
/// ask or is suspended.
fn punctual(mut scenario: Scenario) -> Scenario {
    for meets in scenario.bodies.iter_mut().filter_map(|body| body.meets.as_mut()) {
        (meets.attendance, meets.slots) = (Ratio::percent(100), None);
    }
    if let Some(sanctions) = &mut scenario.organisation.sanctions {
        sanctions.suspend = None;
    }
    for kind in &mut scenario.kinds {
        (kind.admission.open_at_most, kind.admission.again_after) = (None, None);
    }
    scenario
}

#[test]
#[ignore = "gate"]
fn no_request_is_faster_than_the_best_time_or_slower_than_the_worst() {
    let mut faults = BTreeMap::new();
    let mut n_requests = 0;
    for (path, scenario) in shipped().chain(random(60)) {
        assert!(!chapters(&scenario).is_empty());
        for (timing, age, is_accepted) in ages(&punctual(scenario)) {
            let binds = timing.unless.iter().all(|delay| *delay == Timing::ADJOURNMENT);
            if is_accepted && timing.best.is_none_or(|best| age < best)
                || binds && timing.worst.is_ok_and(|worst| age > worst)
            {
                faults.insert(path.clone(), format!("{age:?} under {timing:?}"));
            }
            n_requests += 1;
        }
    }
    println!("{n_requests} requests");
    assert!(faults.is_empty() && n_requests > 5_000, "{faults:#?}");
}

/// Meetings every four and every six days never fall on neighbouring days, which a sum of the
/// shortest waits would miss.
#[test]
fn the_engine_reaches_both_times_where_two_calendars_interlock() {
    let text = r#"
        schema = 1
        question = "How long?"
        horizon = "1 year"
        people.members = { archetype = "core_team_member", count = 3, seats = ["first", "second"], exit_threshold = -100 }
        bodies.first = { kind = "council", meets = { every = "4 days" } }
        bodies.second = { kind = "council", meets = { every = "6 days" } }
        proposals.ideas = { body = "first", kind = "any", arrivals = "1 per day", size = 10 }
        decisions.any.route = [{ vote = { body = "first" } }, { consent = { body = "second" } }, { timelock = { delay = "2 days" } }]
    "#;
    let scenario =
        Scenario::parse("calendars", text).unwrap_or_else(|problems| panic!("{problems}"));
    let ages: BTreeSet<Ticks> =
        ages(&scenario).into_iter().filter(|request| request.2).map(|request| request.1).collect();
    let timing = scenario.timing(&scenario.kinds[0], Money(10), &[BodyId(0)]);
    assert_eq!((timing.best, timing.worst.ok()), (ages.first().copied(), ages.last().copied()));
}

#[test]
#[ignore = "gate"]
fn names_are_no_markup_and_results_are_no_place_for_texts() {
    let place = Place::new();
    place.folkmoot(&["new", "partnership"]);
    let output = place.folkmoot(&[
        "explain",
        "partnership.toml",
        "--markdown",
        "--set",
        "names.core=<b>*core*",
        "--out",
        "rules",
    ]);
    assert!(stdout(&output).contains(r"\<b\>\*core\*"), "{}", stderr(&output));
    assert_eq!(place.read("rules/constitution.md"), stdout(&output));
    place.write("rules/manifest.json", "{}");
    let output = place.folkmoot(&["explain", "partnership.toml", "--out", "rules"]);
    assert_eq!((code(&output), stdout(&output).as_str()), (2, ""));
}

/// What a command prints, on one line; `@` stands for the folder of the shipped scenarios.
fn said(line: &str) -> String {
    let words: Vec<String> = line
        .split(' ')
        .map(|word| word.replace('@', concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/")))
        .collect();
    let output = Place::new().folkmoot(&words.iter().map(String::as_str).collect::<Vec<_>>());
    (stdout(&output) + &stderr(&output)).split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn the_diagram_says_what_the_articles_say() {
    for (name, words) in [
        (
            "mechanisms/stakeholder_veto",
            r#"It waits 21 days; then it is rejected."] k0_4 -->|"after the wait"|"#,
        ),
        ("mechanisms/stakeholder_veto", "if 23 % in each of two groups or"),
        ("mechanisms/escalating_bonds", "stakes 200 against it"),
        ("mechanisms/which_ballots", "15 % of all must say no"),
        ("mechanisms/veto_becomes_vote", "if more than 10 %"),
        ("mechanisms/elected_council", "the elected council of three"),
        ("history/compound", "400 000 votes must be in favour"),
        ("history/autonolas", "3 % of all must say yes or abstain"),
    ] {
        let text = said(&format!("explain @{name}.toml --mermaid"));
        assert!(text.contains(words), "{words}: {text}");
    }
}

#[test]
#[ignore = "gate"]
fn a_figure_comes_with_what_it_rests_on() {
    for (line, words) in [
        (
            "explain @history/beanstalk.toml",
            "if everybody votes and no votes are bought or borrowed",
        ),
        ("explain @mechanisms/appeals.toml", "Fewer may be enough"),
        ("explain @mechanisms/capped_veto.toml", "the three largest of the nine partners"),
        ("explain @mechanisms/guild_kick.toml", "who then leaves with a proportional share"),
        ("power @partnership.toml --honest", "% if requests are split)"),
    ] {
        let text = said(line);
        assert!(text.contains(words), "{words}: {text}");
    }
}

#[test]
#[ignore = "slow"]
fn sampled_power_is_reported_no_more_finely_than_it_is_known() {
    assert!(
        said("explain @partnership.toml @token_vote.toml")
            .contains("holders, from 0 % to about 100 %")
    );
    assert!(said("power @token_vote.toml").contains("too uncertain"));
}

#[test]
fn judges_put_off_a_ruling_until_the_request_lapses_and_no_longer() {
    let text = r#"
        schema = 1
        question = "How long?"
        horizon = "1 year"
        people.members = { archetype = "core_team_member", count = 3, seats = ["all"] }
        bodies.all = { kind = "council", meets = { every = "4 days" } }
        proposals.ideas = { body = "all", kind = "any", arrivals = "1 per day", size = 10 }
        [[decisions.any.route]]
        optimistic = { body = "all", window = "2 days", objections = { seats = 1 }, judged_by = "other_members" }
        lapses_after = "20 days"
    "#;
    let mut scenario =
        Scenario::parse("judges", text).unwrap_or_else(|problems| panic!("{problems}"));
    scenario.kinds[0].route[0].judging = None;
    let timing = scenario.timing(&scenario.kinds[0], Money(10), &[BodyId(0)]);
    assert_eq!((timing.worst, timing.unless), (Ok(Ticks(20)), BTreeSet::new()));
}

#[test]
fn a_step_that_is_only_renamed_is_no_change() {
    let text = said("explain @partnership.toml @board_approval.toml");
    assert!(
        text.contains(" Strategy decisions Now The core team must consent")
            && text.contains("Nothing changes for budget decisions and dismissal decisions."),
        "{text}"
    );
}

#[test]
fn articles_are_of_one_rule_set() {
    assert!(
        said("explain @partnership.toml @board_approval.toml --markdown")
            .contains("expected one scenario, found two")
    );
}

/// Read `explain.txt` aloud when it changes.
#[test]
fn a_rule_set_and_an_amendment_read_as_people_would_say_them() {
    let place = Place::new();
    place.folkmoot(&["new", "partnership"]);
    let veto = "decisions.operational.route.review.on_block=reject";
    let line = ["explain", "partnership.toml", "partnership.toml", "--set", veto];
    let texts = [2, 3, 5].map(|n_words| stdout(&place.folkmoot(&line[..n_words])));
    expect_test::expect_file!["explain.txt"].assert_eq(&texts.join("\n"));
}
