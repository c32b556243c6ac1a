//! A lead in value holds only if it outlasts the start of the run.

use crate::engine::reactions::TRUSTEES;
use crate::support::Place;
use serde_json::Value;

const VALUE: &str = "delivered_value_per_month";

/// Returns the verdict on the value that a board delivers with this edit, which only its own merit
/// can vary.
fn verdict_on(edit: &str, horizon: &str) -> Value {
    let place = Place::new();
    place.write(
        "trustees.toml",
        format!(
            "{TRUSTEES}[ranges]\n'*' = 'known'\n'proposals.large.merit.normal.mean' = [0.4, 0.6]\n"
        ),
    );
    let sets = [
        "proposals.small=none",
        "proposals.large.arrivals='8 per month'",
        "treasury.income.amount=9e6",
        horizon,
    ];
    let mut args =
        vec!["compare", "trustees.toml", "--with", edit, "--metrics", VALUE, "--replicates", "100"];
    args.extend(sets.into_iter().flat_map(|set| ["--set", set]));
    place.json(&args)["pairs"][0]["metrics"][VALUE]["robustness"].clone()
}

#[test]
#[ignore = "gate"]
fn a_pure_wait_gets_no_holds() {
    let found = verdict_on(
        "slow:decisions.purchase.route.+={timelock={delay='90 days'}}",
        "horizon='1 year'",
    );
    assert_eq!(found["verdict"], "may_vanish");
    assert!(found["kept"].as_f64().unwrap() > 0.9, "over the whole run it would hold");
    assert!(found["second_half"]["change"].as_f64().unwrap().abs() < 0.05);
}

#[test]
#[ignore = "gate"]
fn a_wait_that_makes_proposals_lapse_gets_one() {
    let found = verdict_on(
        "short:decisions.purchase.route.board.lapses_after='15 days'",
        "horizon='1 year'",
    );
    assert_eq!(found["verdict"], "holds");
}

#[test]
#[ignore = "slow"]
fn requests_that_wait_for_a_yearly_meeting_at_the_end_are_not_lost() {
    let found = verdict_on("yearly:bodies.board.meets={months=['February']}", "horizon='3 years'");
    assert_eq!(found["verdict"], "may_vanish");
    assert!(found["kept"].as_f64().unwrap() > 0.9, "over the whole run it would hold");
}
