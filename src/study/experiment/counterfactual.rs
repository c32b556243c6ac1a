//! Measures the effect of the rule under study: repeats a result folder's runs without it, using common random numbers, and
//! writes the differences as a table.

use super::compare::{Changes, Contest, Heat, contrasts, run_and_compare};
use super::execution::{Progress, RunContext, RunRequest};
use crate::error::{Error, refusal};
use crate::folder::{Folder, Rows, WITHOUT};
use crate::runs::variants::Halt;
use crate::runs::{Status, Worker};
use folkmoot_model::metrics::{Column, waits_by_kind};
use folkmoot_model::scenario::{NONE, Scenario};
use std::path::Path;

/// Runs that are lived without the rule, at most: intervals hardly get shorter after some thousands, and all values are in memory.
pub const BESIDE: u64 = 10_000;

/// The scenario without the rule that its question is about; `None` where it names none.
///
/// # Errors
/// When the rest is no scenario.
pub fn counterfactual(scenario: &Scenario) -> Result<Option<Scenario>, Error> {
    if scenario.without.is_empty() {
        return Ok(None);
    }
    let sets: Vec<(String, String)> = scenario.without.iter().map(|path| (path.clone(), NONE.to_owned())).collect();
    let parsed = Scenario::parse_with(&scenario.name, &scenario.resolved, &sets);
    parsed.map(|(other, _)| Some(other)).map_err(|problems| {
        let why = problems.0.first().map_or("", |problem| problem.message.as_str());
        let found = format!("`{}`, without which the scenario is invalid: {why}", scenario.without.join("`, `"));
        let hint = "name a whole part, such as a stage of a route: `without = \"decisions.operational.route.review\"`";
        refusal(Path::new("without"), found, "a rule that can be removed", hint)
    })
}

/// Returns the ids of the waits for the kinds of decision that the rule belongs to, or for every kind if it belongs to none.
fn wait_metrics_of_rule(with: &Scenario, without: &Scenario) -> Vec<String> {
    let owners: Option<Vec<&str>> = with.without.iter().map(|path| path.strip_prefix("decisions.")?.split('.').next()).collect();
    let waits = waits_by_kind(&[with, without]).into_iter();
    waits.filter(|(kind, _)| owners.as_ref().is_none_or(|owners| owners.contains(kind))).map(|(_, id)| id).collect()
}

/// Simulates the missing runs of the scenario without the rule, and writes the table of differences.
pub(super) fn run_counterfactual(
    request: &RunRequest,
    other: &Scenario,
    (folder, rows, columns): (&Folder, &Rows, &[Column]),
    watch: &mut RunContext,
) -> Result<(), Halt> {
    let waits = wait_metrics_of_rule(request.scenario, other);
    let plain = columns.iter().filter(|column| column.is_plain() || waits.contains(&column.id));
    let metrics: Vec<String> = plain.map(|column| column.id.clone()).collect();
    let scenarios = [other.clone(), request.scenario.clone()];
    let replicates = request.replicates.min(BESIDE);
    let contest = Contest { scenarios: &scenarios, metrics: &metrics, replicates, threads: request.how.threads };
    let ids = contest.kept_metrics();
    let places: Vec<Option<usize>> = ids.iter().map(|id| columns.iter().position(|column| column.id == *id)).collect();
    let mut stored_values: Vec<Vec<Option<f64>>> = Vec::new();
    rows.each_row_of(&(0..columns.len()), |row, cells| {
        if (row as u64) < replicates {
            stored_values.push(places.iter().map(|place| Some(cells[(*place)?]).filter(|value| !value.is_nan())).collect());
        }
    })?;
    let (mut kept, before) = contest.checkpoint(folder.path(), true)?;
    before.iter().for_each(|_| (watch.report)(Progress::Without));
    let (stop, stored_values) = (watch.stop, &stored_values);
    let worker = || {
        let mut worker = Worker::new(other, stop).without_series().with_metrics(&ids).with_limit(request.how.limit);
        move |replicate| {
            let run = worker.run(replicate)?;
            let runs = vec![(run.status, run.metrics), (Status::Ok, stored_values[replicate as usize].clone())];
            Some(Heat { replicate, runs, changes: vec![Changes::default()] })
        }
    };
    let comparison = run_and_compare(&contest, before, watch.pool, worker, &mut |round| {
        (watch.report)(Progress::Without);
        kept.keep(round)
    })?;
    Ok(folder.write(WITHOUT, &contrasts(&comparison, &["without", "with"]))?)
}
