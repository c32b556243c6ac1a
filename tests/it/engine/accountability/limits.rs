//! A limit caps what is committed: on every path, in every form of period, and through changes of
//! the limit.

use super::*;
use crate::support::owned;
use folkmoot_base::rules::Flaw;
use folkmoot_explain::drafting;

const LIMIT: &str = "decisions.operational.limit";
/// A proposal of 5 000 is accepted practically every day.
const EAGER: [Edit; 2] = [UNCHECKED, ("cells.staff.work.arrivals", "'12 per day'")];

fn commitment_days(scenario: &Scenario) -> Vec<u32> {
    Run::of(scenario, 0).decided(Outcome::Executed).into_iter().map(|(day, _)| day).collect()
}

/// The warnings of `check` about a rule that is bypassed.
pub fn bypasses(edits: &[Edit]) -> Vec<String> {
    let edits = owned(edits);
    let warnings = drafting::review_text("charity.toml".as_ref(), CHARITY, &edits)
        .unwrap_or_else(|problems| panic!("{problems}"))
        .1;
    warnings
        .into_iter()
        .filter(|warning| warning.flaw == Some(Flaw::BypassedRule))
        .map(|warning| warning.message)
        .collect()
}

#[test]
fn each_form_of_period_begins_anew_on_its_own_days() {
    for (period, starts_on, days) in [
        ("per = 'month'", "'1 January'", &[0, 31, 59, 90, 120, 151, 181][..]),
        ("per = 'quarter'", "'1 March'", &[0, 31, 122]),
        ("per = 'quarter', year_starts = 'February'", "'1 January'", &[0, 31, 120]),
        ("per = 'year', year_starts = '6 April'", "'1 January'", &[0, 95]),
        ("per = 'half_year'", "'1 January'", &[0, 181]),
        ("within = '70 days'", "'1 March'", &[0, 70, 140]),
    ] {
        let limit = format!("{{ amount = 5_000, {period} }}");
        let scenario = charity(
            &EAGER,
            &[(LIMIT, &limit), ("starts_on", starts_on), ("horizon", "'200 days'")],
        );
        assert_eq!(commitment_days(&scenario), days, "{period}");
    }
}

#[test]
fn a_rolling_limit_holds_in_every_window_and_a_fixed_one_does_not() {
    let shortest_span = |period: &str| {
        let days = commitment_days(&charity(
            &[UNCHECKED],
            &[(LIMIT, &format!("{{ amount = 10_000, {period} = '60 days' }}"))],
        ));
        days.windows(3)
            .map(|three| three[2] - three[0])
            .min()
            .expect("several proposals are funded")
    };
    assert!(shortest_span("within") >= 60 && shortest_span("every") < 60);
}

#[test]
fn each_member_has_a_total_of_its_own_within_the_common_one() {
    for (limit, n_funded) in [
        ("per_member = 10_000", 8),
        ("per_member = 9_999", 4),
        ("per_member = 10_000, amount = 35_000", 7),
    ] {
        let scenario = charity(
            &EAGER,
            &[(LIMIT, &format!("{{ {limit}, per = 'year' }}")), ("horizon", "'30 days'")],
        );
        let run = Run::of(&scenario, 0);
        let proposers: Vec<_> = run
            .decided(Outcome::Executed)
            .into_iter()
            .map(|(_, proposal)| run.proposer(proposal))
            .collect();
        assert_eq!(proposers.len(), n_funded, "{limit}");
        assert!(
            proposers.iter().all(|one| proposers.iter().filter(|other| *other == one).count() <= 2),
            "{limit}"
        );
    }
}

#[test]
fn insiders_use_the_total_of_each_in_turn() {
    let split = (
        "adversary.plan",
        "[{ split = { asks = '2%', parts = 2, diverted = 1, every = '1 year' } }]",
    );
    for (plan, stolen) in [(&[][..], 8_000), (&[split], 16_000)] {
        let common = [&[UNCHECKED, NO_HONEST_WORK, THIEF, TWO_INSIDERS], plan].concat();
        let scenario = charity(&common, &[(LIMIT, "{ per_member = 8_000, within = '1 year' }")]);
        assert_eq!(Run::of(&scenario, 0).world().treasury().diverted(), money(stolen));
    }
}

#[test]
fn what_was_committed_counts_under_a_limit_that_is_changed_or_introduced() {
    let change = |limit: &str, lasts: &str| {
        format!("{{ at = '20 days', {lasts} set = {{ '{LIMIT}' = {limit} }} }}")
    };
    let yearly = (LIMIT, "{ amount = 10_000, per = 'year' }");
    let horizon = ("horizon", "'100 days'");
    let freeze = change("{ amount = 5_000, every = '10 days' }", "lasts = '20 days',");
    assert_eq!(
        commitment_days(&charity(&EAGER, &[horizon, yearly, ("changes.x", &freeze)])),
        [0, 0, 20, 30]
    );
    let rolling = change("{ amount = 10_000, within = '60 days' }", "");
    assert_eq!(
        commitment_days(&charity(&EAGER, &[horizon, yearly, ("changes.x", &rolling)])),
        [0, 0, 60, 60]
    );
    let new = change("{ amount = 5_000, per = 'quarter' }", "");
    let days = commitment_days(&charity(
        &[UNCHECKED, ("cells.staff.work.arrivals", "3")],
        &[horizon, ("changes.x", &new)],
    ));
    assert_eq!(days.iter().filter(|day| **day >= 20).count(), 1);
    assert!(days.last() >= Some(&90), "{days:?}");
}

#[test]
fn the_limit_of_a_cell_covers_its_purchases() {
    let purchases = "{ body = 'staff', kind = 'operational', pays = 'at_once', arrivals = 1, size = 4_000, selective = false }";
    for (limit, spent) in [("{ amount = 10_000, per = 'year' }", 8_000), ("{ request = 3_999 }", 0)]
    {
        let scenario = charity(
            &[UNCHECKED, NO_HONEST_WORK],
            &[("proposals.purchases", purchases), ("cells.staff.limit", limit)],
        );
        assert_eq!(Run::of(&scenario, 0).world().treasury().spent(), money(spent), "{limit}");
    }
}

#[test]
fn the_limit_of_a_body_covers_what_goes_on_without_its_approval() {
    let common = [
        ("bodies.board.meets", "{ every = '14 days', attendance = '1%', quorum = 1 }"),
        ("bodies.board.limit", "{ amount = 10_000, per = 'year' }"),
        ("cells.staff.people.theta", "99"),
    ];
    let silent = "{ vote = { body = 'board' }, lapses_after = '20 days', on_lapse = 'accept' }";
    for route in
        [format!("[{silent}]"), format!("[{{ consent = {{ body = 'staff' }} }}, {silent}]")]
    {
        assert_eq!(
            commitment_days(&charity(&common, &[("decisions.operational.route", &route)])).len(),
            2,
            "{route}"
        );
    }
}

#[test]
fn check_warns_of_a_limit_that_covers_only_some_ways_through_a_route() {
    let limit = ("bodies.board.limit", "{ request = 9_000 }");
    let urgent = ("decisions.operational.urgent", "{ share = '10%', skips = ['board'] }");
    assert!(bypasses(&[limit]).is_empty());
    assert!(bypasses(&[limit, urgent])[0].contains("skips the step of `board`"));
    let route = "[{ consent = { body = 'staff' }, when = { cost_at_most = 900 } }, \
                 { optimistic = { body = 'board', window = '9 days', objections = { seats = 1 } } }]";
    assert!(
        bypasses(&[limit, ("decisions.operational.route", route)])[0]
            .contains("`board` does not object")
    );
    assert!(bypasses(&[limit, urgent, (LIMIT, "{ request = 9_000 }")]).is_empty());
}

#[test]
fn a_limit_has_one_period_and_a_new_one_replaces_the_old() {
    for (limit, message) in [
        (
            "{ amount = 5, per = 'year', within = '9 days' }",
            "expected `per` or `within`, found both",
        ),
        ("{ per_member = 5 }", "beside `per_member`"),
        ("{ per = 'month' }", "expected `amount` beside `per`"),
        (
            "{ amount = 5, every = '1 year', year_starts = 'April' }",
            "expected `per` beside `year_starts`",
        ),
        ("{ amount = 5, per = 'year', year_starts = 'Spring' }", "found `Spring`"),
    ] {
        let problems = try_edited(CHARITY, &[(LIMIT, limit)]).expect_err(limit);
        assert!(problems.contains(message), "{problems}");
    }
    let edits = [
        (LIMIT, "{ amount = 5, per = 'year', year_starts = 'May' }"),
        ("decisions.operational.limit.within", "'9 days'"),
    ];
    assert_eq!(
        charity(&edits, &[]).kinds[0].limit.map(|limit| (limit.per, limit.year_starts)),
        Some((None, None))
    );
}
