//! Reactions to theft, what counts as work, calendars and limits. Each effect has a control, in
//! which it vanishes.

mod binding_rights;
mod calendars;
mod clauses;
mod counted_requests;
mod direction;
mod large_elections;
mod limits;
mod searches;
mod signing;
mod theft;
mod value;

use crate::engine::accountability::{Edit, Estimate, values};
use crate::support::edited;
use folkmoot::scenario::Scenario;

pub const OFFICE: &str = include_str!("office.toml");
pub const TRUSTEES: &str = include_str!("trustees.toml");
const HONEST: [Edit; 2] = [("adversary", "none"), ("captured", "none")];
const VALUE: &str = "delivered_value_per_month";
const NO_LIMIT: Edit = ("bodies.treasurer.limit", "none");

fn office(edits: &[Edit]) -> Scenario {
    edited(OFFICE, edits)
}

fn trustees(edits: &[Edit]) -> Scenario {
    edited(TRUSTEES, edits)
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
