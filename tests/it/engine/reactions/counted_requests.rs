//! The start and the end of a run move no count, and a budget's money counts once.

use super::{Edit, assert_near, mean};
use crate::support::{edited, load};
use folkmoot_engine::metrics::CountedPeriod;

const YEARLY: &str = include_str!("../../analysis/advice/auditor/shapes/yearly_round.toml");
const MEETS: &str = "bodies.board.meets";

#[test]
fn a_yearly_meeting_decides_a_years_requests_after_half_a_year_in_any_month() {
    for meets in
        [r#"{ months = ["March"] }"#, r#"{ months = ["November"] }"#, r#"{ every = "1 year" }"#]
    {
        let scenario = edited(YEARLY, &[(MEETS, meets)]);
        assert_near(mean(&scenario, "requests_decided_per_year", 40), 40.0, 3.0);
        assert_near(mean(&scenario, "request_wait_days", 40), 182.0, 10.0);
        assert_near(mean(&scenario, "overdue_share", 40), 0.0, 0.02);
    }
}

#[test]
fn the_columns_of_the_whole_run_still_see_its_end() {
    let scenario = edited(YEARLY, &[]);
    assert_near(mean(&scenario, "open_at_horizon_share", 40), 0.4, 0.04);
    assert_near(mean(&scenario, "wait_by_money_days", 40), 152.0, 10.0);
}

#[test]
fn a_request_that_stays_open_beyond_its_route_counts_as_waiting() {
    let scenario = edited(YEARLY, &[("bodies.board.meets.slots", "1")]);
    assert!(mean(&scenario, "overdue_share", 4) > 0.9);
    assert!(mean(&scenario, "request_wait_days", 4) > 450.0);
}

#[test]
fn only_whole_cycles_are_counted_if_any_fits() {
    let rows: [(Edit, Option<f64>); 5] = [
        (("horizon", "2 years"), Some(365.0)),
        (("horizon", "5 years"), Some(1_460.0)),
        (("horizon", "1 year"), None),
        ((MEETS, r#"{ every = "100 days" }"#), Some(700.0)),
        ((MEETS, r#"{ months = ["March", "April"] }"#), Some(365.0)),
    ];
    for (edit, days) in rows {
        let scenario = edited(YEARLY, &[edit]);
        let period = CountedPeriod::of(&scenario, 0);
        assert_eq!(
            period.is_whole.then(|| (365.0 * period.years(&scenario)).round()),
            days,
            "{edit:?}"
        );
    }
}

#[test]
fn the_wait_for_a_budget_is_not_added_to_that_for_the_work() {
    let scenario = load("scenarios/partnership_lifecycle.toml", &[]);
    assert!(
        mean(&scenario, "wait_by_money_days", 4) > 2.0 * mean(&scenario, "request_wait_days", 4)
    );
}
