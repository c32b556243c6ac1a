//! Proposals that come on dates, such as a yearly budget.

use super::*;

const PLAN: Edit = (
    "proposals.plan",
    "{ body = 'board', kind = 'operational', months = ['January'], size = 1_000, merit = -9 }",
);
const TWO_YEARS: Edit = ("horizon", "'728 days'");

fn submissions(edits: &[Edit]) -> Vec<u32> {
    Run::of(&charity(&[NO_HONEST_WORK, PLAN, TWO_YEARS], edits), 0)
        .days(|event| matches!(event, Event::Submitted(_)))
}

#[test]
fn exactly_one_proposal_comes_on_each_date_however_bad_it_is() {
    assert_eq!(submissions(&[]), [0, 365]);
    assert_eq!(submissions(&[("starts_on", "'2 January'")]), [364]);
    assert_eq!(
        submissions(&[
            ("proposals.plan.months", "['July', 'February']"),
            ("proposals.plan.day", "31")
        ]),
        [58, 211, 423, 576]
    );
    assert_eq!(submissions(&[("tick", "'12 hours'")]), [1, 731]);
}

#[test]
fn a_change_moves_stops_or_starts_the_dates() {
    let change =
        |edit: &str| format!("{{ at = '40 days', lasts = '360 days', set = {{ {edit} }} }}");
    assert_eq!(
        submissions(&[("changes.x", &change("'proposals.plan.months' = ['March']"))]),
        [0, 59]
    );
    assert_eq!(submissions(&[("changes.x", &change("'proposals.plan.arrivals' = 0"))]), [0]);
    assert_eq!(submissions(&[("changes.x", &change("'treasury.reserve' = 1"))]), [0, 365]);
    let started = change("'proposals.plan.months' = ['March']");
    assert_eq!(submissions(&[("proposals.plan.arrivals", "0"), ("changes.x", &started)]), [59]);
}

#[test]
fn a_good_plan_for_most_of_the_money_passes_as_a_refill_but_not_as_a_purchase() {
    let n_passed = |use_of_money: Edit| {
        let plan = [
            ("proposals.plan.size", "990_000"),
            ("proposals.plan.merit", "2"),
            ("cells.staff.wallet", "{ amount = 0 }"),
        ];
        let scenario = charity(
            &[&[NO_HONEST_WORK, PLAN, ("horizon", "'60 days'")], &plan[..]].concat(),
            &[use_of_money],
        );
        runs(&scenario, 20).map(|run| run.decided(Outcome::Executed).len()).sum::<usize>()
    };
    let refills = n_passed(("proposals.plan.refills", "'staff'"));
    let purchases = n_passed(("proposals.plan.pays", "'at_once'"));
    assert!(refills >= 16 && purchases <= 8, "{refills} {purchases}");
}

#[test]
fn a_stream_has_either_a_rate_or_dates() {
    for (keys, message) in [
        ("", "missing key `arrivals`"),
        (", arrivals = 1, months = ['May']", "expected `arrivals` or `months`, found both"),
        (", arrivals = 1, day = 3", "expected `months` beside `day`"),
        (", months = ['Mai']", "expected the name of a month"),
    ] {
        let stream = format!("{{ body = 'board', kind = 'operational', size = 1{keys} }}");
        let problems = try_edited(CHARITY, &[("proposals.plan", &stream)]).expect_err(keys);
        assert!(problems.contains(message), "{problems}");
    }
}
