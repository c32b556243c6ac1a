//! The power balance: every lever moves its measure, and every amendment has its line.

mod changed_votes;
mod findings;
mod holders;
mod levers;
mod names;
mod offices;
mod replicates;
mod rows;
mod sides;
mod staging;
mod table_rows;
mod voting_power;
mod withdrawal;

use crate::support::{Place, edited, stderr, succeeded};
use folkmoot_analysis::power::{
    DisputeMetrics, DisputeRunner, ReplicateCount, Rights, Side, SideFigures, SideRole,
};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::Worker;
use std::ops::Range;
use std::sync::atomic::AtomicBool;

type Edits<'a> = &'a [(&'a str, &'a str)];

const PARTNERSHIP: &str = include_str!("../../../../scenarios/partnership.toml");
const BOARD: &str = include_str!("board.toml");
const CLUB: &str = include_str!("club.toml");
const FUND: &str = include_str!("fund.toml");

const ROUTE: &str = "decisions.operational.route";
const WINDOW: &str = "decisions.operational.route.review.optimistic.window";
const OBJECTIONS: &str = "decisions.operational.route.review.optimistic.objections.seats";

/// Measures one rule set for each list of edits.
fn measure(text: &str, rule_sets: &[Edits], n_replicates: u64) -> Rights {
    measure_in(text, rule_sets, ReplicateCount::new(None, n_replicates))
}

fn measure_in(text: &str, rule_sets: &[Edits], replicates: ReplicateCount) -> Rights {
    let scenarios: Vec<Scenario> = rule_sets.iter().map(|edits| edited(text, edits)).collect();
    let runner = DisputeRunner { replicates, threads: 1, stop: &AtomicBool::new(false) };
    Rights::measure(&Vec::from_iter(&scenarios), &runner).expect("nothing stops it")
}

/// Returns the figures of a side under one rule set.
fn figures_of(role: SideRole, text: &str, edits: Edits, n_replicates: u64) -> SideFigures {
    let rights = measure(text, &[edits], n_replicates);
    rights.side(role).expect("it has that side").by_rule_set[0].clone()
}

/// Returns the mean of a metric over four replicates, as a sweep measures it.
fn swept(id: &str, text: &str, edits: Edits) -> Option<f64> {
    swept_in(id, text, edits, 0..4)
}

fn swept_in(id: &str, text: &str, edits: Edits, replicates: Range<u64>) -> Option<f64> {
    let scenario = edited(text, edits);
    let ids = [id.to_owned()];
    let stop = AtomicBool::new(false);
    let disputes = DisputeMetrics::new(&scenario, &ids, &stop);
    let mut worker = Worker::new(&scenario, &stop).with_metrics(&ids);

    let n_runs = replicates.end - replicates.start;
    let values = replicates.map(|replicate| disputes.complete(worker.run(replicate)?)?.metrics[0]);
    Some(values.sum::<Option<f64>>()? / n_runs as f64)
}

/// Returns what a command with its options prints for a rule set, on one line.
fn screen(command: &str, text: &str, edits: Edits) -> String {
    let place = Place::new().with_plots("none");
    place.write("rules.toml", edited(text, edits).resolved);
    let line: Vec<&str> = command.split(' ').chain(["rules.toml", "--replicates", "4"]).collect();
    let printed = place.printed(&line);
    printed.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns what a sweep of a rule set prints, on one line.
fn sweep_screen(text: &str, edits: Edits, vary: &str) -> String {
    let place = Place::new().with_plots("none");
    place.write("rules.toml", edited(text, edits).resolved);
    let done = place.folkmoot(&["sweep", "rules.toml", "--vary", vary, "--replicates", "2"]);
    (succeeded(&done) + &stderr(&done)).split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns the sides of which a comparison shows what they can stop because their right differs.
fn changed_sides(text: &str, rule_sets: [Edits; 2]) -> Vec<Side> {
    let scenarios = rule_sets.map(|edits| edited(text, edits));
    let mut sides = Side::all_of(&scenarios.each_ref());
    sides.retain(|side| side.shows_stopping && side.has_changed_right);
    sides
}
