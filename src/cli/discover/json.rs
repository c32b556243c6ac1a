//! JSON output of `discover`.

use super::Report;
use super::inputs::{bounds, ends, let_in};
use super::text::short;
use crate::cli::run_text::with;
use crate::discovery::{FinalBox, Limit, Node, Restriction};
use serde_json::{Value, json};

/// The object.
pub fn of(report: &Report) -> Value {
    let p = report.found.last.as_ref().map(|ending| ending.p).or_else(|| report.found.boxes.last().map(|found| found.p));
    let boxes: Vec<Value> = report.found.boxes.iter().map(|found| one(report, found)).collect();
    json!({
        "name": report.tables.about.name,
        "where": report.condition.shown,
        "runs": report.all.runs,
        "cases": report.all.hits,
        "points": report.all.points,
        "points_held_back": report.n_back,
        "p": p,
        "boxes": boxes,
        "tree": node(report, report.tree),
    })
}

fn one(report: &Report, found: &FinalBox) -> Value {
    let held = found.held.as_ref().map(|held| {
        let interval = held.interval(&report.searched.cases, 0.95);
        json!({
            "points": held.inside.points,
            "runs": held.inside.runs,
            "cases": held.inside.hits,
            "density": held.inside.density(),
            "low": interval.map(|interval| interval.low),
            "high": interval.map(|interval| interval.high),
            "coverage": held.coverage(),
        })
    });
    let limits: Vec<Value> = found.restrictions.iter().map(|limit| restriction(report, found, limit)).collect();
    json!({
        "words": bounds(report.tables, &report.searched.axes, &found.bounds, short),
        "coverage": found.step.coverage,
        "density": found.step.density,
        "mass": found.step.mass,
        "runs": found.step.tally.runs,
        "cases": found.step.tally.hits,
        "p": found.p,
        "held_back": held,
        "limits": limits,
    })
}

fn restriction(report: &Report, found: &FinalBox, restriction: &Restriction) -> Value {
    let more = json!({ "p": restriction.p, "density_without": restriction.density_without });
    with(limit(report, restriction.input, &found.bounds.0[restriction.input]), more)
}

/// Path and ends of a limit; the values that it lets in where it goes by values.
fn limit(report: &Report, input: usize, limit: &Limit) -> Value {
    let axis = &report.tables.axes[report.searched.axes[input]];
    let [low, high] = ends(limit);
    let values = matches!(limit, Limit::Among(_)).then(|| let_in(axis, limit));
    json!({ "path": axis.path, "low": low, "high": high, "values": values })
}

fn node(report: &Report, node_here: &Node) -> Value {
    let tally = json!({ "runs": node_here.tally.runs, "cases": node_here.tally.hits });
    let Some(parting) = &node_here.parting else { return tally };
    let way = |(part, way): (&Limit, &Node)| with(limit(report, parting.input, part), json!({ "node": node(report, way) }));
    let ways: Vec<Value> = parting.limits.iter().zip(&parting.ways).map(way).collect();
    with(tally, json!({ "p": parting.p, "ways": ways }))
}
