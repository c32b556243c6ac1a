//! In bodies of many thousands, each single run comes close to the exact value.

use super::{People, parse, text};
use folkmoot_analysis::compare::measure_power;
use folkmoot_base::math::{exp, ln_gamma};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::metrics::Recorder;
use folkmoot_engine::scenario::Scenario;
use std::sync::atomic::AtomicBool;

const VOTE: &str = "vote = { body = 'a', period = '2 days', weight = 'tokens' }";
const N_SEEDS: u64 = 8;

fn scenario(people: &[People], route: &[&str], rest: &str, days: u32) -> Scenario {
    let text = text(people, route, rest)
        .replace("'domain_expert'", "'community_member'")
        .replace("'7 days'", &format!("'{days} days'"))
        .replace("1 per week", "1 per year");
    parse(&text)
}

/// Returns the formal power of each group in one run.
fn formal_power(scenario: &Scenario) -> Vec<f64> {
    let balance = measure_power(scenario, 1, 1, &AtomicBool::new(false)).expect("it runs").0;
    balance.groups.iter().map(|group| group.formal_power.expect("it has a value")).collect()
}

/// Asserts the formal power of the first groups, in a single run of each seed.
#[track_caller]
fn assert_each_run(people: &[People], route: &[&str], expected: &[f64], tolerance: f64) {
    let mut worst = 0.0_f64;
    for seed in 0..N_SEEDS {
        let found = formal_power(&scenario(people, route, &format!("seed = {seed}"), 7));
        assert!((found.iter().sum::<f64>() - 1.0).abs() < 1e-8, "{found:?}");
        let errors = found.iter().zip(expected).map(|(found, exact)| (found - exact).abs());
        worst = errors.fold(worst, f64::max);
    }
    println!("largest error {worst:.4} against {expected:.4?} in {route:?}");
    assert!(worst < tolerance, "an error of {worst} against {expected:?} in {route:?}");
}

/// Returns the exact Shapley value of each of a few players among many equal ones.
///
/// * `wins`: whether these of the few, as bits, win with so many of the others.
fn exact(n_few: usize, n_many: usize, wins: impl Fn(usize, usize) -> bool) -> Vec<f64> {
    let ln_factorial = |n: usize| ln_gamma(n as f64 + 1.0);
    let n = n_few + n_many;
    let chance_to_precede = |few: usize, many: usize| {
        let n_before = few.count_ones() as usize + many;
        let ways = ln_factorial(n_many) - ln_factorial(many) - ln_factorial(n_many - many);
        exp(ways + ln_factorial(n_before) + ln_factorial(n - 1 - n_before) - ln_factorial(n))
    };
    let value = |player: usize| {
        let coalitions = (0..1 << n_few).flat_map(|few| (0..=n_many).map(move |many| (few, many)));
        coalitions
            .filter(|(few, many)| !wins(*few, *many) && wins(few | 1 << player, *many))
            .map(|(few, many)| chance_to_precede(few, many))
            .sum()
    };
    (0..n_few).map(value).collect()
}

/// Returns the tokens of these of the holders, as bits.
fn tokens_of(few: usize, tokens: &[usize]) -> usize {
    tokens.iter().enumerate().map(|(holder, tokens)| (few >> holder & 1) * tokens).sum()
}

#[test]
fn a_holder_of_2500_tokens_among_20000_has_an_eighth_of_the_power() {
    let holder = ("holder", 1, "a", "tokens = 2500");
    assert_each_run(&[holder, ("crowd", 20_000, "a", "tokens = 1")], &[VOTE], &[0.125], 1e-4);
    let unequal = [
        holder,
        ("ones", 10_000, "a", "tokens = 1"),
        ("twos", 3_000, "a", "tokens = 2"),
        ("tens", 400, "a", "tokens = 10"),
    ];
    assert_each_run(&unequal, &[VOTE], &[0.125], 0.01);
}

#[test]
#[ignore = "gate"]
fn several_large_holders_have_their_exact_values_under_any_quorum() {
    let people = [
        ("first", 1, "a", "tokens = 9000"),
        ("second", 1, "a", "tokens = 6000"),
        ("third", 1, "a", "tokens = 2500"),
        ("crowd", 20_000, "a", "tokens = 1"),
    ];
    // At 80 %, the first has a veto.
    for (quorum, needed) in [("10%", 18_751), ("66%", 24_750), ("80%", 30_000)] {
        let vote = VOTE.replace(" }", &format!(", quorum = {{ for = '{quorum}' }} }}"));
        let wins = |few, many| tokens_of(few, &[9000, 6000, 2500]) + many >= needed;
        assert_each_run(&people, &[&vote], &exact(3, 20_000, wins), 0.01);
    }
}

#[test]
fn a_council_and_a_veto_share_the_power_with_a_large_vote() {
    let people = [
        ("holder", 1, "ab", "tokens = 5000"),
        ("second", 1, "b", ""),
        ("third", 1, "b", ""),
        ("guardian", 1, "c", ""),
        ("crowd", 20_000, "a", "tokens = 1"),
    ];
    let route = ["council = { body = 'b', approvals = 2 }", VOTE, "consent = { body = 'c' }"];
    let wins = |few: usize, many| {
        (few & 0b111).count_ones() >= 2 && tokens_of(few, &[5000]) + many > 12_500 && few >= 0b1000
    };
    assert_each_run(&people, &route, &exact(4, 20_000, wins), 0.01);
}

#[test]
fn two_large_houses_with_one_threshold_have_half_each() {
    let people = [("upper", 5_000, "b", "tokens = 1"), ("lower", 15_000, "a", "tokens = 1")];
    assert_each_run(&people, &[VOTE, &VOTE.replace("'a'", "'b'")], &[0.5], 0.03);
}

#[test]
fn a_body_of_a_thousand_is_within_five_points() {
    let people = [
        ("first", 1, "a", "tokens = 450"),
        ("second", 1, "a", "tokens = 300"),
        ("third", 1, "a", "tokens = 125"),
        ("crowd", 1_000, "a", "tokens = 1"),
    ];
    let wins = |few, many| tokens_of(few, &[450, 300, 125]) + many > 937;
    assert_each_run(&people, &[VOTE], &exact(3, 1_000, wins), 0.05);
}

const LEAVES_SOON: &str = "turnover = '1 per 20 days'";

#[test]
fn a_large_body_is_measured_again_once_a_hundredth_has_moved() {
    // A hundredth is about 141 tokens, or 121 members.
    for (n_leavers, tokens, is_measured) in
        [(1, 140, false), (1, 143, true), (110, 1, false), (130, 1, true)]
    {
        let keys = format!("tokens = {tokens}, {LEAVES_SOON}");
        let people = [
            ("leavers", n_leavers, "a", &keys[..]),
            ("holder", 1, "a", "tokens = 2000"),
            ("crowd", 12_000, "a", "tokens = 1"),
        ];
        let scenario = scenario(&people, &[VOTE], "report_every = '1 day'", 150);
        let mut sim = Simulation::new(&scenario, 0);
        let mut record = Recorder::new(&scenario);
        let mut ginis = Vec::new();
        while sim.step() {
            record.observe(sim.world(), sim.events());
            ginis.extend(record.weights.concentration.map(|it| it.gini));
        }
        let context = format!("{n_leavers} with {tokens} tokens");
        assert_eq!(ginis.first() != ginis.last(), is_measured, "{context}");
        assert!(record.weights.by_group.iter().any(|it| it.share < Some(1e-3)), "{context}");
        let on_first_day = formal_power(&self::scenario(&people, &[VOTE], "", 7));
        assert_eq!(formal_power(&scenario) != on_first_day, is_measured, "{context}");
    }
}

#[test]
fn a_small_body_beside_a_large_one_is_measured_again_after_any_exit() {
    let people = [
        ("leaver", 1, "b", LEAVES_SOON),
        ("guardian", 1, "b", ""),
        ("crowd", 12_000, "a", "tokens = 1"),
    ];
    let power = formal_power(&scenario(&people, &[VOTE, "consent = { body = 'b' }"], "", 300));
    assert!(power[0] < 0.5 * power[1], "{power:?}");
}

#[test]
fn a_few_tokens_count_where_they_buy_a_majority_or_the_right_to_propose() {
    let plan = "adversary = { kind = 'spending', insiders = { group = 'holder', seats = 1 }, \
        plan = [{ buy_weight = { tokens = 60, price = 1, at = '10 days' } }] }";
    // The holder's tokens, the tokens that a proposal needs, and its least power after 300 days.
    for (tokens, holding, least) in [(11_970, None, 1.0), (50, Some("100"), 0.5)] {
        let keys = format!("tokens = {tokens}");
        let people = [("holder", 1, "a", &keys[..]), ("crowd", 12_000, "a", "tokens = 1")];
        let plain = scenario(&people, &[VOTE], plan, 300);
        let edit =
            |least: &str| (format!("decisions.{}.holding", plain.kinds[0].name), least.to_owned());
        let edits = Vec::from_iter(holding.map(edit));
        let (scenario, _) = Scenario::parse_with("bought", &plain.resolved, &edits).unwrap();
        let power = formal_power(&scenario)[0];
        let before = formal_power(&self::scenario(&people, &[VOTE], "", 7))[0];
        assert!(power > before && power > 0.99 * least, "{tokens}: {power} after {before}");
    }
}
