//! Laws that the recommendations of `stress` obey on seeded ladders of approvals.

use super::stress_lines::prescribed;
use crate::engine::random::Choices;
use crate::support::parse;
use folkmoot_analysis::stress::{Remedy, allowances};
use folkmoot_engine::scenario::Scenario;
use std::ops::Range;

/// A ladder has three rungs, each of which can lack a recusal, a quorum, a total and a signature.
const MAX_CONTROLS: usize = 12;

/// Returns the rule of a rung on which a body decides.
fn rule(choices: &mut Choices, body: &str) -> String {
    let rules = [
        format!("council = {{ body = '{body}', approvals = {} }}", choices.between(1, 3)),
        format!("vote = {{ body = '{body}', period = '10 days' }}"),
        format!("vote = {{ body = '{body}', period = '10 days', quorum.participation = '50%' }}"),
        format!("optimistic = {{ body = '{body}', window = '5 days', objections.seats = 2 }}"),
    ];
    rules[choices.index(rules.len())].clone()
}

/// Returns an organisation in which officers approve small sums, a board the middle ones, and the
/// board or an assembly the rest.
fn ladder(number: u64) -> Scenario {
    let choices = &mut Choices::of("ladder", number);
    let balance = 10_000 * choices.between(3, 40);
    let n_directors = choices.between(2, 6);
    let n_members = choices.between(6, 30);
    let low = 100 * choices.between(3, 8);
    let high = low * choices.between(3, 6);
    let asker = choices.pick(&["officers", "board", "assembly"]);
    let top = choices.pick(&["board", "assembly"]);
    let [lowest, middle, highest] = ["officers", "board", top].map(|body| rule(choices, body));

    parse(&format!(
        r#"schema = 1
question = "What could the officers take?"
horizon = "1 year"
treasury.balance = {balance}
people.officers = {{ archetype = "community_representative", count = 3, seats = ["officers", "board", "assembly"] }}
people.directors = {{ archetype = "community_representative", count = {n_directors}, seats = ["board", "assembly"] }}
people.members = {{ archetype = "community_member", count = {n_members}, turnout = "60%", seats = ["assembly"] }}
bodies = {{ officers.kind = "council", board.kind = "council", assembly.kind = "stakeholder_group" }}
proposals.spending = {{ body = "{asker}", kind = "spending", arrivals = "2 per month", merit = 2, size.lognormal = {{ median = {low}, sigma = 0.9 }} }}
decisions.spending.brought_by = ["{asker}"]
decisions.spending.open_at_most = 3
decisions.spending.route = [
    {{ name = "low", when = {{ cost_at_most = {low} }}, {lowest} }},
    {{ name = "middle", when = {{ cost_above = {low}, cost_at_most = {high} }}, {middle} }},
    {{ name = "high", when = {{ cost_above = {high} }}, {highest} }},
]
"#
    ))
}

/// Checks that a recommendation is one control, and that it changes a count.
fn assert_is_one_control(before: &Scenario, now: &Remedy, remedy: &Remedy, after: &Scenario) {
    let words = &remedy.change.words;
    let edits = |key| remedy.change.edits.iter().filter(|(path, _)| path.contains(key)).count();
    let is_signature = words.contains("signature");
    let controls = [edits(".recuse") > 0, edits(".quorum") > 0, edits(".limit") > 0, is_signature];
    assert_eq!(controls.iter().filter(|is_used| **is_used).count(), 1, "{words}");
    assert_eq!(edits(".limit.amount"), edits(".limit.beyond"), "{words}");
    assert_eq!(edits("sanctions") + edits("bars_thieves"), 0, "{words}");

    let n_people = now.effect.as_ref().and_then(|it| it.people_needed).expect("it has a menu");
    let [old, new] = [before, after].map(allowances);
    let at = n_people as usize - 1;
    assert!(new[at] < old[at], "{words}");
    assert!(new.iter().zip(&old).all(|(new, old)| new <= old), "{words}");
}

/// Adopts the recommendation for each ladder again and again, until there is none.
fn assert_advice_ends(ladders: Range<u64>) {
    let mut n_adopted = 0;
    for number in ladders.clone() {
        let mut rules = ladder(number);
        let mut adopted = Vec::new();
        let mut menu = prescribed(&rules);
        while let Some(remedy) = menu.recommended() {
            let next = parse(&remedy.change.scenario_text(&rules).expect("it is valid"));
            assert_is_one_control(&rules, &menu.baseline, remedy, &next);

            adopted.push(remedy.change.words.clone());
            assert!(adopted.len() <= MAX_CONTROLS, "ladder {number}: {adopted:#?}");
            rules = next;
            menu = prescribed(&rules);
        }

        let n_people = menu.baseline.effect.and_then(|it| it.people_needed);
        assert!(n_people.is_none_or(|it| it > 2), "ladder {number}: {adopted:#?}");
        n_adopted += adopted.len();
    }
    assert!(n_adopted >= ladders.count(), "{n_adopted}");
}

#[test]
#[ignore = "gate"]
fn following_the_recommendation_ends_and_each_step_is_one_control_that_changes_a_count() {
    assert_advice_ends(0..3);
}

#[test]
#[ignore = "slow"]
fn following_the_recommendation_ends_on_further_ladders() {
    assert_advice_ends(3..20);
}
