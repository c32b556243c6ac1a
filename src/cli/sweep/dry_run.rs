//! `sweep --dry-run`: estimates the runs, their duration and the size of the output.

use super::text::settings;
use crate::cli::number_format::aligned;
use crate::cli::{Failure, Output};
use crate::experiment::sweep::{ENOUGH, Probe, probe};
use crate::plan::Plan;
use crate::scenario::in_bytes;
use serde_json::json;
use std::process::ExitCode;

/// Points that are listed.
const LISTED: usize = 20;

/// Probes the plan and tells.
///
/// # Errors
/// When standard output does not take it.
pub fn tell(plan: &Plan, threads: usize, as_json: bool) -> Result<ExitCode, Failure> {
    let probe = probe(plan, threads);
    let Probe { runs, seconds, cut, bytes, .. } = probe;
    let points = plan.points.len();
    let object =
        json!({ "experiment": plan.name, "points": points, "runs": runs, "seconds": seconds, "longer": cut, "bytes": bytes });
    Output::of(as_json, || in_words(plan, threads, &probe), || object).print()
}

fn in_words(plan: &Plan, threads: usize, probe: &Probe) -> String {
    let header = std::iter::once("point".to_owned()).chain(plan.axes.iter().map(|axis| axis.short.clone()));
    let listed = plan.points.iter().take(LISTED).map(|point| std::iter::once(point.id.clone()).chain(point.values.clone()));
    let rows = std::iter::once(header.collect::<Vec<String>>()).chain(listed.map(Iterator::collect));
    let mut text = format!("{}\n{}\n\n{}", plan.name, plan.question, aligned(rows));
    if plan.points.len() > LISTED {
        text += &format!("and {} more\n", plan.points.len() - LISTED);
    }
    let (points, most) = (plan.points.len(), plan.replicates.most());
    let at_most = if plan.is_adaptive() { "at most " } else { "" };
    text += &format!("\n{}: {points} points, {at_most}{most} replicates each, {at_most}{} runs\n", settings(plan), probe.runs);
    if plan.n_too_large() > 0 {
        text += &format!(
            "{} of the points exceed the size limit of a run: their rows will have the status `too_large`\n",
            plan.n_too_large()
        );
    }
    let (each, time, size) = (probe.seconds_each * 1e3, in_time(probe.seconds), in_bytes(probe.bytes as f64));
    if probe.cut {
        let enough = ENOUGH.as_secs();
        return text + &format!("a pilot run had not finished after {enough} s: more than {time} on {threads} threads\n");
    }
    text + &format!("{} pilot runs: {each:.1} ms each; about {time} on {threads} threads, {size} of tables\n", probe.tried)
}

fn in_time(seconds: f64) -> String {
    match seconds {
        s if s < 90.0 => format!("{s:.0} s"),
        s if s < 5400.0 => format!("{:.0} min", s / 60.0),
        s => format!("{:.1} h", s / 3600.0),
    }
}
