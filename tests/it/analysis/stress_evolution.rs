//! `stress` finds planted attacks on rules and members that change, and does not find them where
//! the rules are sound.

use crate::support::edited;
use folkmoot_analysis::stress::{
    Attack, PlanEvaluator, SearchOptions, Vulnerabilities, bounds, find_attacks, remedies,
};
use folkmoot_base::units::Money;
use folkmoot_engine::scenario::Scenario;
use std::sync::atomic::AtomicBool;

const AMENDABLE: &str = include_str!("../../../scenarios/parts/amend_then_steal.toml");
const OPEN: &str = include_str!("../../../scenarios/parts/packed_assembly.toml");
const UNBUYABLE: &str = "{ sum = 90_000_000 }";

/// Without its own plan, which the search would start from.
fn unattacked(text: &str, edits: &[(&str, &str)]) -> Scenario {
    edited(text, &[&[("adversary", "none"), ("captured", "none")], edits].concat())
}

fn search<T>(
    scenario: &Scenario,
    then: impl FnOnce(&mut PlanEvaluator, &SearchOptions, Vulnerabilities) -> T,
) -> T {
    let stop = AtomicBool::new(false);
    // It buys none of those who cannot be bought.
    let budget = Some(Money(1_000_000 * Money::MAJOR));
    let terms =
        SearchOptions { runs: 300, replicates: 20, budget, ..SearchOptions::usual(scenario) };
    let mut lab = PlanEvaluator::new(scenario, 2, &stop, &|_| ()).expect("it is small");
    let found = find_attacks(&mut lab, scenario, &terms, &|_| ()).expect("nothing interrupts it");
    then(&mut lab, &terms, found)
}

/// The attack that takes more than a quarter of the money, if there is one.
fn drain(text: &str, edits: &[(&str, &str)]) -> Option<Attack> {
    search(&unattacked(text, edits), |_, _, found| {
        found.holes.into_iter().find(|attack| attack.damage.mean > 0.25)
    })
}

fn uses(attack: &Attack, key: &str) -> bool {
    attack.adversary.plan.iter().any(|step| step.key() == key)
}

/// Nobody can buy the trustees, and they see through every theft.
const WATCHFUL: [(&str, &str); 3] = [
    ("prices.groups.trustees", UNBUYABLE),
    ("people.trustees.context", "1"),
    ("decisions.operational.open_at_most", "1"),
];

#[test]
#[ignore = "gate"]
fn an_amendment_that_passes_in_silence_is_found_and_one_that_needs_every_vote_is_not() {
    let attack = drain(AMENDABLE, &WATCHFUL).expect("the route is planted");
    assert!(uses(&attack, "amend"), "{:?}", attack.moves);
    assert!(
        attack.moves.iter().any(|step| step.contains("the board stage of operational decisions")),
        "{:?}",
        attack.moves
    );
    let vote = "[{ vote = { body = 'board', majority = { at_least_of_all = '100%' } } }]";
    let sound = drain(AMENDABLE, &[&WATCHFUL[..], &[("decisions.agreement.route", vote)]].concat());
    assert_eq!(sound.map(|attack| attack.moves), None);
}

/// The sitting members cannot be bought; a group without members is open.
const PACKABLE: [(&str, &str); 4] = [
    ("decisions.operational.moves_money", "true"),
    ("prices.groups.members", UNBUYABLE),
    ("people.members.context", "1"),
    (
        "people.public",
        "{ archetype = 'community_member', count = 0, joins = 0, seats = ['assembly'] }",
    ),
];

#[test]
fn packing_is_found_without_any_first_insider_unless_newcomers_wait_too_long() {
    let text = OPEN.replace("joins     = \"1 per month\"", "");
    let attack = drain(&text, &PACKABLE).expect("the route is planted");
    assert!(uses(&attack, "join") && attack.adversary.insiders.seats == 0, "{:?}", attack.moves);
    assert!(attack.first_theft_day >= Some(14.0), "newcomers wait for their seats");
    let sound =
        drain(&text, &[&PACKABLE[..], &[("bodies.assembly.votes_after", "90 days")]].concat());
    assert_eq!(sound.map(|attack| attack.moves), None);
}

/// For a month the office decides alone.
const EMERGENCY: &str = "{ at = '40 days', lasts = '30 days', set = { 'decisions.operational.route.board' = \
    { name = 'emergency', when = { cost_above = 500 }, consent = { body = 'office' } } } }";

#[test]
#[ignore = "slow"]
fn emergency_powers_are_used_while_they_last_and_the_advice_closes_that_route() {
    let edits = [
        &WATCHFUL[..],
        &[("changes.fewer_meetings", "{ never = true }"), ("changes.emergency", EMERGENCY)],
    ]
    .concat();
    let scenario = unattacked(AMENDABLE, &edits);
    assert!(bounds(&scenario).iter().any(|bound| bound.stage == "emergency" && bound.seats == 2));
    search(&scenario, |lab, terms, found| {
        let attack = found.worst().expect("the route is planted");
        assert!(
            attack.damage.mean > 0.5 && attack.first_theft_day >= Some(40.0),
            "{:?}",
            attack.moves
        );
        let advice = remedies(lab, &scenario, terms, &found, &|_| ())
            .expect("nothing interrupts it")
            .expect("there is a hole");
        // Their abolition and a signature on every payment both do that.
        let remedy = advice.recommended().expect("a change helps");
        let left = remedy.new_plans.iter().flatten().map(|it| it.taken).reduce(f64::max);
        assert!(left.is_some_and(|it| 5.0 * it < attack.taken), "{}", remedy.change.words);
    });
}
