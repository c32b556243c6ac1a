//! `power` on motions, recusal of beneficiaries, casting votes, offices and spending controls.

use crate::engine::control_warnings::{CHARITY, edits};
use folkmoot::report::power::PowerReport;
use folkmoot::report::power::routes::RoutePower;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::metrics::Weights;
use folkmoot_engine::scenario::Scenario;

fn scenario(case: &str) -> Scenario {
    Scenario::parse_with("charity", CHARITY, &edits(case))
        .unwrap_or_else(|problems| panic!("{case}\n{problems}"))
        .0
}

fn report(case: &str) -> PowerReport {
    PowerReport::new(&scenario(case))
}

/// The members with a say, the fewest who carry, and the fewest who stop.
fn sizes(route: &RoutePower) -> Option<[usize; 3]> {
    route
        .power
        .as_ref()
        .map(|power| [power.parties.len(), power.carry.smallest.len(), power.stop.smallest.len()])
}

#[test]
fn a_motion_is_decided_at_no_cost_and_without_the_accused() {
    let removal = "bodies.board.removal={ body = 'board', kind = 'operational' }";
    let office = "DISMISS & decisions.conduct.route=[{ executive.body = 'board' }]";
    for (case, name, expected) in [
        (
            "DISMISS".to_owned(),
            "dismissal",
            &[(None, Some([6, 4, 3])), (Some("chair"), Some([5, 3, 3]))][..],
        ),
        (
            format!("ROUTE=[{{ VOTE }}, {{ VETO, when.cost_above = 5 }}] & {removal}"),
            "board_removal",
            &[(Some("chair"), Some([5, 3, 3]))],
        ),
        // Only a suspension lets the next member decide in place of the accused.
        (office.to_owned(), "dismissal", &[(None, Some([1, 1, 1])), (Some("chair"), None)]),
        (
            format!("{office} & sanctions.suspend=9 days"),
            "dismissal",
            &[(None, Some([1, 1, 1])), (Some("chair"), Some([1, 1, 1]))],
        ),
    ] {
        let routes = report(&case).whole_way;
        let motions = routes
            .iter()
            .filter_map(|route| Some((route.motion.as_ref().filter(|it| it.name == name)?, route)));
        let found: Vec<_> =
            motions.map(|(motion, route)| (motion.accused.as_deref(), sizes(route))).collect();
        assert_eq!(found, expected, "{case}");
    }
    assert!(
        report("sanctions.dismiss=at_once").dismissal.is_some()
            && report("DISMISS").dismissal.is_none()
    );
}

#[test]
fn beneficiaries_have_no_power_over_what_they_benefit_from() {
    let routes =
        report("STAGE.recuse=beneficiaries & people.trustees.own_benefit=1 & BUY").whole_way;
    let found: Vec<_> = routes
        .iter()
        .map(|route| (route.team.as_deref(), route.recused.join(" "), sizes(route)))
        .collect();
    assert_eq!(
        found[..2],
        [
            (None, String::new(), Some([6, 4, 3])),
            (Some("board"), "trustees".to_owned(), Some([1, 1, 1]))
        ]
    );
    let routes =
        report("STAGE.recuse=beneficiaries & people.chair.own_benefit=1 & people.chair.GAIN")
            .whole_way;
    assert_eq!(routes.iter().map(sizes).collect::<Vec<_>>(), [Some([5, 3, 3])]);
}

#[test]
fn a_casting_vote_is_one_vote_and_the_tie_in_power_and_in_a_run() {
    // Of six, the chair is pivotal in the third and the fourth place. Five never tie.
    for (trustees, rule, shapley) in [
        (5, "carried by 4 or more of 6 votes, or by 3 with the casting vote", 1.0 / 3.0),
        (4, "carried by 3 or more of 5 votes", 0.2),
    ] {
        let scenario =
            scenario(&format!("STAGE.vote.casting_vote=chair & people.trustees.count={trustees}"));
        let report = PowerReport::new(&scenario);
        let mut run = Weights::new(&scenario);
        run.take_stock(&scenario, Simulation::new(&scenario, 0).world());
        let sheet = report.stages[0].found.as_ref().expect("a vote is a game");
        assert_eq!(
            (
                sheet.rule().as_str(),
                sheet.votes(sheet.weights[0].into()).as_str(),
                sheet.casting_vote
            ),
            (rule, "1", Some(0))
        );
        assert_eq!(sheet.concentration, run.concentration);
        let route =
            &report.whole_way[0].power.as_ref().expect("so is its route").parties[0].indices;
        for (found, expected) in [
            (sheet.concentration.as_ref().map(|held| held.gini), Some(0.0)),
            (Some(sheet.power.shapley.index[0].value), Some(shapley)),
            (Some(route.shapley_shubik.value), Some(shapley)),
            (run.by_group[0].shapley, Some(shapley)),
            (run.by_group[0].banzhaf, sheet.banzhaf(0)),
            (run.by_group[0].share, sheet.share(0)),
        ] {
            assert!(
                found
                    .zip(expected)
                    .is_some_and(|(found, expected)| (found - expected).abs() < 1e-12),
                "{found:?} {expected:?}"
            );
        }
    }
}

#[test]
fn power_through_elections_is_left_out_where_its_game_would_be_wrong() {
    for (edit, reason) in [
        ("bodies.board.elected.weight=per_seat", None),
        ("bodies.board.elected.staggered=3", None),
        (
            "bodies.board.elected.staggered=3 & bodies.board.elected.ballot=single",
            Some("staggered"),
        ),
        ("bodies.board.elected.weight=tokens & cells.team.people.tokens=1", Some("weighted")),
        ("bodies.board.ex_officio=['chair']", Some("ex officio")),
        ("STAGE.vote.casting_vote=chair", Some("casting vote")),
    ] {
        let routes = report(&format!("ELECT & {edit}")).whole_way;
        let election = routes[0].election.as_ref().expect("the board is elected");
        assert_eq!(
            election.power.as_ref().map(|power| power.carry.smallest.len()),
            reason.is_none().then_some(2),
            "{edit}"
        );
        assert!(
            reason
                .is_none_or(|why| election.in_words.contains("not computed")
                    && election.in_words.contains(why)),
            "{edit}"
        );
    }
}

#[test]
fn nobody_can_carry_a_payment_above_a_limit() {
    let two_steps = "ROUTE=[{ SIGN }, { VOTE, when.cost_above = 20000 }]";
    let appeal = "ROUTE=[{ VOTE, on_block.escalate = 'council' }, { SIGN, only = 'escalated' }]";
    for (case, expected, words) in [
        (
            format!("{two_steps} & KIND.limit.request=20000"),
            &[(None, true), (Some(20_000), false)][..],
            "this kind of decision",
        ),
        (
            format!("{two_steps} & KIND.limit.request=20001"),
            &[(None, true), (Some(20_001), true)],
            "No request above 20 001",
        ),
        (
            format!("{two_steps} & bodies.board.limit={{ amount = 5, MONTHLY }}"),
            &[(None, true), (Some(5), false)],
            "limit of board",
        ),
        (
            format!("{appeal} & bodies.board.limit.request=5"),
            &[(None, true)],
            "5 a request, if it approves last",
        ),
        (
            "cells.team.limit={ amount = 5, MONTHLY }".to_owned(),
            &[(Some(5), true)],
            "5 in each period of 30 days",
        ),
        (
            "cells.team.wallet.amount=5".to_owned(),
            &[(Some(5), true)],
            "Only the wallet of team pays",
        ),
        (
            "cells.team.wallet.amount=5 & REFILL".to_owned(),
            &[(None, true), (None, true)],
            "a decision can add to it",
        ),
        ("treasury.reserve=5".to_owned(), &[(None, true)], "The reserve of 5 cannot be spent"),
        (
            "treasury.reserve=5 & KIND.uses_reserve=true".to_owned(),
            &[(None, true)],
            "The reserve of 5 can be spent",
        ),
    ] {
        let routes = report(&case).whole_way;
        let found = routes
            .iter()
            .map(|route| (route.largest_payment.map(|most| most.0 / 100), route.power.is_some()));
        assert_eq!(found.collect::<Vec<_>>(), expected, "{case}");
        let bounds = routes.last().expect("there is a route").bounds.join(" ");
        assert!(bounds.contains(words), "{case}: {bounds}");
    }
}

#[test]
fn a_wallet_that_budgets_fill_caps_no_payment() {
    let scenario = Scenario::load("scenarios/partnership_budgets.toml").expect("it is shipped");
    let routes = PowerReport::new(&scenario).whole_way;
    assert_eq!(routes.iter().find_map(|route| route.largest_payment), None);
}
