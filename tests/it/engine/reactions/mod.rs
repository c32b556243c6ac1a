//! Reactions to theft, what counts as work, calendars and limits. Each effect has a control, in
//! which it vanishes.

mod aims;
mod binding_rights;
mod calendars;
mod camps;
mod clauses;
mod counted_requests;
mod currency;
mod defaults;
mod direction;
mod duty_to_vote;
mod elected_seats;
mod funders;
mod large_elections;
mod leaving;
mod limits;
mod lost_votes;
mod plain_thefts;
mod searches;
mod second_look;
mod signing;
mod theft;
mod value;

use crate::engine::accountability::{Edit, Estimate, runs, values};
use crate::support::{edited, owned};
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::drafting;

pub const OFFICE: &str = include_str!("office.toml");
pub const TRUSTEES: &str = include_str!("trustees.toml");
const FUND: &str = include_str!("../../../rates/guards/veto.toml");
const HONEST: [Edit; 2] = [("adversary", "none"), ("captured", "none")];
const VALUE: &str = "delivered_value_per_month";
const NO_LIMIT: Edit = ("bodies.treasurer.limit", "none");

fn office(edits: &[Edit]) -> Scenario {
    edited(OFFICE, edits)
}

fn trustees(edits: &[Edit]) -> Scenario {
    edited(TRUSTEES, edits)
}

/// Returns the messages and hints of the warnings that `check` gives.
fn warnings(text: &str, edits: &[Edit]) -> String {
    let (_, warnings, _) = drafting::review_text(std::path::Path::new("test"), text, &owned(edits))
        .expect("it is valid");
    warnings.iter().map(|it| format!("{} {:?}\n", it.message, it.hint)).collect()
}

/// Returns the share of the decided proposals that were rejected, over so many runs.
fn rejected_share(scenario: &Scenario, n: u64) -> f64 {
    let mut n_rejected = 0;
    let mut n_decided = 0;
    for run in runs(scenario, n) {
        n_rejected += run.decided(Outcome::Rejected).len();
        n_decided += run.days(|event| matches!(event, Event::Decided(..))).len();
    }

    println!("rejected: {n_rejected} of {n_decided}");
    n_rejected as f64 / n_decided as f64
}

/// Returns the mean of a metric over so many runs.
fn mean(scenario: &Scenario, metric: &str, n: u64) -> f64 {
    let mean = Estimate::of(&values(scenario, metric, n)).mean;
    println!("{metric}: {mean}");
    mean
}

#[track_caller]
fn assert_near(found: f64, expected: f64, tolerance: f64) {
    assert!((found - expected).abs() <= tolerance, "{found} is not {expected}");
}
