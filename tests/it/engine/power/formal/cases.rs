//! Games whose values are known in closed form.

use super::{People, assert_near, balance, figures, text};
use folkmoot_analysis::compare::measure_power;
use folkmoot_engine::control::procedures;
use folkmoot_engine::scenario::Scenario;
use std::sync::atomic::AtomicBool;

const SIGNATURE: &str = "executive = { body = 'a' }";
const ONLY_A: &str = "decisions.spending.brought_by = ['a']";

/// Asserts the formal power, the indirect power and the veto share of each group, and the top
/// member's share.
#[track_caller]
fn assert_power<const N: usize>(
    people: [People; N],
    route: &[&str],
    rest: &str,
    expected: [[f64; N]; 3],
    top: f64,
) {
    let text = text(&people, route, rest);
    assert_near(&figures(&balance(&text)), &[&expected.concat()[..], &[top]].concat(), &text);
}

#[test]
fn an_objection_rule_and_its_approval_rule_are_one_weighted_vote() {
    let people = [
        ("clerk", 1, "a", ""),
        ("first", 1, "b", "tokens = 40"),
        ("second", 1, "b", "tokens = 30"),
        ("third", 1, "b", "tokens = 15"),
        ("fourth", 1, "b", "tokens = 10"),
        ("fifth", 1, "b", "tokens = 5"),
    ];
    let shares = [0.0, 0.55, 0.3, 0.05, 0.05, 0.05];
    for stage in [
        "optimistic = { body = 'b', window = '2 days', weight = 'tokens', objections = { weight = '35%' } }",
        "vote = { body = 'b', period = '2 days', weight = 'tokens', quorum = { for = '66%' } }",
    ] {
        assert_power(people, &[stage], "", [shares, shares, [0.0, 1.0, 0.0, 0.0, 0.0, 0.0]], 0.55);
    }
}

#[test]
fn a_recused_chair_has_only_its_monopoly_on_proposing() {
    let vote = "vote = { body = 'b', period = '2 days', weight = 'tokens' }, recuse = 'proposer'";
    let shares = [5.0 / 12.0, 5.0 / 12.0, 2.0 / 12.0];
    for seats in ["ab", "a"] {
        let people = [
            ("chair", 1, seats, "tokens = 60"),
            ("partner", 1, "b", "tokens = 20"),
            ("others", 2, "b", "tokens = 10"),
        ];
        assert_power(people, &[vote], ONLY_A, [shares, shares, [1.0, 1.0, 0.0]], 5.0 / 12.0);
    }
}

#[test]
fn judges_are_players() {
    let people = [("director", 1, "a", ""), ("funder", 1, "b", ""), ("judges", 3, "c", "")];
    let veto = "optimistic = { body = 'b', window = '2 days', objections = { seats = 1 }, judged_by = 'c' }";
    let shares = [0.65, 0.15, 0.2];
    for stage in [veto, "consent = { body = 'b', judged_by = 'c' }"] {
        assert_power(people, &[SIGNATURE, stage], "", [shares, shares, [1.0, 0.0, 0.0]], 0.65);
    }
}

#[test]
fn two_objections_that_the_other_four_judge_take_four_opponents() {
    let review = "optimistic = { body = 'b', window = '2 days', objections = { seats = 2 }, judged_by = 'other_members' }";
    for (pool, drawn, fewest) in [(6, "", [3, 4]), (7, "bodies.b.drawn.seats = 6", [4, 5])] {
        let scenario = super::parse(&text(
            &[("clerk", 1, "a", ""), ("partners", pool, "b", "")],
            &[review],
            drawn,
        ));
        let control = procedures(&scenario).remove(0).control.expect("a game");
        assert_eq!([control.carry.smallest.len(), control.stop.smallest.len()], fewest);
    }
}

#[test]
fn only_the_round_is_approximated() {
    let people = [
        ("director", 1, "a", ""),
        ("large", 1, "b", "tokens = 3"),
        ("small", 1, "b", "tokens = 1"),
    ];
    let round = "round = { body = 'b', every = '10 days', budget = 5_000, weight = 'tokens' }";
    let shares = [0.5, 0.375, 0.125];
    for route in [&[round, SIGNATURE][..], &[round, SIGNATURE, SIGNATURE]] {
        assert_power(people, route, "", [shares, shares, [1.0, 0.0, 0.0]], 0.5);
    }
}

#[test]
fn delegates_hold_the_votes_that_reach_them() {
    let people = [
        ("holders", 2, "a", "tokens = 20, trusts = [{ to = 'delegate' }]"),
        ("delegate", 1, "a", "tokens = 20"),
        ("fund", 1, "a", "tokens = 40"),
    ];
    let indirect = [1.0 / 3.0, 1.0 / 6.0, 0.5];
    for (delegation, quorum, formal, vetoes) in [
        ("{}", "", [0.0, 1.0, 0.0], [0.0, 1.0, 0.0]),
        // 30 against 40.
        ("{ keeps = '25%' }", "", [0.0, 0.0, 1.0], [0.0, 0.0, 1.0]),
        ("{ cap = '30%' }", "", [0.0, 0.0, 1.0], [0.0, 0.0, 1.0]),
        // The fund alone has more than half of the votes cast, but not of all.
        ("{ cap = '30%' }", ", quorum = { for = '51%' }", [0.0, 0.5, 0.5], [0.0, 1.0, 1.0]),
        // Only 70 votes would be left, so the holders have to vote themselves.
        ("{ cap = '30%' }", ", quorum = { participation = '80%' }", indirect, [0.0; 3]),
    ] {
        let vote = format!(
            "vote = {{ body = 'a', period = '2 days', weight = 'tokens', delegation = {delegation}{quorum} }}"
        );
        assert_power(
            people,
            &[&vote],
            "",
            [formal, indirect, vetoes],
            formal.into_iter().fold(0.0, f64::max),
        );
    }
}

#[test]
fn a_funder_who_fills_the_board_holds_all_indirect_power_however_many_tiers_lie_between() {
    let people = [
        ("trustees", 3, "a", ""),
        ("funder", 1, "b", "pledge = 700"),
        ("partners", 3, "b", "pledge = 100"),
        ("college", 3, "c", ""),
    ];
    let elected = |body, by, weight| {
        format!(
            "bodies.{body}.elected = {{ by = '{by}', seats = 3, term = '1 year', ballot = 'block'{weight} }}\n"
        )
    };
    let by_money = ", weight = 'contribution'";
    for rest in [elected('a', 'b', by_money), elected('a', 'c', "") + &elected('c', 'b', by_money)]
    {
        let funder = [0.0, 1.0, 0.0, 0.0];
        assert_power(
            people,
            &["council = { body = 'a', approvals = 2 }"],
            &rest,
            [[1.0, 0.0, 0.0, 0.0], funder, funder],
            1.0,
        );
    }
}

#[test]
fn ex_officio_members_play_for_themselves() {
    let people = [("trustees", 2, "a", ""), ("director", 1, "a", ""), ("owner", 1, "b", "")];
    let rest = "bodies.a.elected = { by = 'b', seats = 2, term = '1 year', ballot = 'block' }\nbodies.a.ex_officio = ['director']";
    let expected = [[2.0 / 3.0, 1.0 / 3.0, 0.0], [0.0, 0.5, 0.5], [1.0; 3]];
    assert_power(people, &["council = { body = 'a', approvals = 3 }"], rest, expected, 0.5);
}

#[test]
fn with_one_vote_each_the_largest_elector_wins_only_one_seat() {
    let people = [
        ("trustees", 5, "a", ""),
        ("funder", 1, "b", "pledge = 700"),
        ("partners", 2, "b", "pledge = 100"),
    ];
    let rest = "bodies.a.elected = { by = 'b', seats = 3, term = '1 year', ballot = 'single', weight = 'contribution' }";
    let balance = balance(&text(&people, &["vote = { body = 'a', period = '2 days' }"], rest));
    assert_near(&figures(&balance)[3..6], &[0.0, 1.0 / 3.0, 2.0 / 3.0], "");
}

#[test]
fn a_majority_holder_wins_every_seat_that_is_filled_by_itself() {
    let people = [
        ("trustees", 5, "a", ""),
        ("funder", 1, "b", "pledge = 700"),
        ("partners", 2, "b", "pledge = 100"),
    ];
    let rest = "bodies.a.elected = { by = 'b', seats = 3, term = '3 years', staggered = 3, weight = 'contribution' }";
    let balance = balance(&text(&people, &["vote = { body = 'a', period = '2 days' }"], rest));
    assert_near(&figures(&balance)[3..6], &[0.0, 1.0, 0.0], "");
}

#[test]
fn a_large_holder_among_many_equal_ones_is_counted_exactly() {
    let people = [("whale", 1, "a", "tokens = 251"), ("crowd", 1999, "a", "tokens = 1")];
    // It is pivotal after 875 to 1 125 of the others.
    let shares = [0.1255, 0.8745];
    assert_power(
        people,
        &["vote = { body = 'a', period = '2 days', weight = 'tokens' }"],
        "",
        [shares, shares, [0.0; 2]],
        0.1255,
    );
}

#[test]
fn samples_give_those_who_only_propose_their_share() {
    // Sixteen unequal weights are too many to count.
    let people = [
        ("clerks", 3, "a", ""),
        ("voters", 4, "b", "tokens = 1"),
        ("crowd", 16, "c", "tokens = { uniform = [1, 900] }"),
    ];
    let route = [
        "consent = { body = 'b' }",
        "round = { body = 'c', every = '10 days', budget = 5_000, weight = 'tokens' }",
    ];
    let scenario = super::parse(&text(&people, &route, ONLY_A));
    let balance = measure_power(&scenario, 200, 1, &AtomicBool::new(false)).expect("it runs").0;
    // Owen's diagonal: the value is (1 - (1 - t)^3) t^5, so the clerks have the integral of 3 (1 -
    // t)^2 t^5.
    let clerks = balance.groups[0].formal_power.expect("it has a value");
    assert!((clerks - 1.0 / 56.0).abs() < 0.005, "{clerks}");
}

#[test]
fn the_flagship_has_its_known_figures_on_the_first_day() {
    for (name, expected) in [
        ("funder_control", [0.952, 0.010, 0.952, 1.0]),
        ("funder_approval", [0.109, 0.880, 0.220, 0.54]),
        ("partnership", [0.006, 0.950, 0.238, 0.0]),
    ] {
        let edits = [("horizon".to_owned(), "'7 days'".to_owned())];
        let scenario =
            Scenario::load_with(format!("scenarios/{name}.toml"), &edits).expect("it is shipped").0;
        let balance = measure_power(&scenario, 1, 1, &AtomicBool::new(false)).expect("it runs").0;
        let funder = &balance.groups[0];
        let core = &balance.groups[5];
        let found = [funder.formal_power, core.formal_power, balance.top_member, funder.veto_share]
            .map(Option::unwrap_or_default);
        let errors = [0, 1, 2, 3].map(|at| (found[at] - expected[at]).abs());
        assert!(
            errors[..3].iter().all(|error| *error <= 0.002) && errors[3] <= 0.005,
            "{name}: {found:?}"
        );
    }
}
