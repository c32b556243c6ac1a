//! Members who talk, adapt and learn. Each expected direction is tested beside a control in which it
//! vanishes, and each equation against its closed form.

mod capability;
mod discussion;
mod identities;
mod influence;
mod nested_money;

use crate::engine::accountability::{Edit, Estimate, values};
use crate::support::edited;
use folkmoot_engine::scenario::Scenario;

const HARM: &str = "harm_passed_share";
const ALL_KNOW: [Edit; 2] = [("people.funders.context", "1"), ("people.experts.context", "1")];
const SILENCE: Edit = ("vigilance.listening", "0");
const ROUTE: &str = "decisions.operational.route";

fn board(edits: &[Edit]) -> Scenario {
    edited(include_str!("board.toml"), edits)
}

/// How a metric of the board changes with some edits, under common random numbers.
fn effect(common: &[Edit], edits: &[Edit], metric: &str) -> Estimate {
    let [before, after] =
        [&[], edits].map(|edits| values(&board(&[common, edits].concat()), metric, 40));
    let change = Estimate::of_change(&before, &after);
    println!("{metric}: {:?} changes by {change:?}", Estimate::of(&before));
    change
}

#[track_caller]
fn assert_close(found: f64, expected: f64) {
    assert!((found - expected).abs() < 1e-9, "{found} is not {expected}");
}
