//! The power balance: every lever moves its measure, and every amendment has its line.

mod findings;
mod levers;
mod lines;
mod offices;
mod subjects;

use crate::support::edited;
use folkmoot::scenario::Scenario;
use folkmoot_study::rights::{DisputeRunner, Rights};
use std::sync::atomic::AtomicBool;

type Edits<'a> = &'a [(&'a str, &'a str)];

const PARTNERSHIP: &str = include_str!("../../../../scenarios/partnership.toml");
const CLUB: &str = include_str!("club.toml");
const FUND: &str = include_str!("fund.toml");

const ROUTE: &str = "decisions.operational.route";
const WINDOW: &str = "decisions.operational.route.review.optimistic.window";
const OBJECTIONS: &str = "decisions.operational.route.review.optimistic.objections.seats";

/// Measures one rule set for each list of edits.
fn measure(text: &str, rule_sets: &[Edits], max_replicates: u64) -> Rights {
    let scenarios: Vec<Scenario> = rule_sets.iter().map(|edits| edited(text, edits)).collect();
    let runner = DisputeRunner { max_replicates, threads: 1, stop: &AtomicBool::new(false) };
    Rights::measure(&Vec::from_iter(&scenarios), &runner).expect("nothing stops it")
}
