//! A right to leave or to object counts only as far as it binds.

use super::{Edit, assert_near, mean};
use crate::support::edited;

const FUND: &str = r#"
schema   = 1
question = "What can a funder do?"
horizon  = "2 years"
exit     = { takes = "own_uncommitted" }

people.funder = { archetype = "domain_expert", count = 1, pledge = 500_000, seats = ["funder"], turnout = 1, ideal = [0, 2], exit_threshold = -99 }
people.donor = { archetype = "hands_off_funder", count = 1, pledge = 100_000, exit_threshold = -99 }
people.trustees = { archetype = "domain_expert", count = 5, seats = ["board"] }
bodies.funder = { kind = "council" }
bodies.board = { kind = "council", meets = { every = "30 days" } }
cells.team = { members = 9, work = { arrivals = "4 per month", size = 6_000 } }
decisions.operational.route = [{ vote = { body = "board" } }]
"#;

fn with_notice(length: &str, metric: &str) -> f64 {
    mean(&edited(FUND, &[("exit.notice.length", length)]), metric, 8)
}

#[test]
fn a_longer_notice_lowers_the_shortfall_until_none_is_left() {
    let [short, long, endless] =
        ["30 days", "1 year", "3 years"].map(|it| with_notice(it, "funder_shortfall"));
    assert!(short > 0.5 && 0.1 < long && long < short - 0.2, "{short} {long}");
    assert_near(endless, 0.0, 1e-9);
}

#[test]
fn nobody_defers_to_a_funder_who_cannot_be_paid_out() {
    for metric in ["influence_funder", "funder_dependence"] {
        assert!(with_notice("30 days", metric) > 0.02, "{metric}");
        assert_near(with_notice("3 years", metric), 0.0, 1e-9);
    }
}

#[test]
fn a_rare_exit_window_delays_a_refund_like_a_notice() {
    let window = ("exit.window", r#"{ every = "5 years", lasts = "1 day" }"#);
    assert_near(mean(&edited(FUND, &[window]), "influence_funder", 8), 0.0, 1e-9);
}

/// Returns the influence of the funder and of the trustees, if this body hears an appeal from its veto.
fn influence_with_appeal_to(body: Option<&str>) -> [f64; 2] {
    let veto = r#"optimistic = { body = "funder", window = "7 days", objections = { seats = 1 } }"#;
    let route = body.map_or(format!("[{{ {veto} }}]"), |body| {
        format!(
            r#"[{{ {veto}, on_block = {{ escalate = "appeal" }} }}, {{ name = "appeal", only = "escalated", vote = {{ body = "{body}", period = "3 days" }} }}]"#
        )
    });
    let edits: [Edit; 2] = [("decisions.operational.route", &route), ("exit", "none")];
    ["influence_funder", "influence_trustees"].map(|id| mean(&edited(FUND, &edits), id, 4))
}

#[test]
fn a_veto_shares_its_influence_with_those_who_can_overrule_it() {
    for (appeal, expected) in
        [(None, [0.5, 0.0]), (Some("board"), [0.25, 0.25]), (Some("own_cell"), [0.0, 0.0])]
    {
        for (found, expected) in influence_with_appeal_to(appeal).into_iter().zip(expected) {
            assert_near(found, expected, 1e-6);
        }
    }
}
