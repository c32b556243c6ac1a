//! Measures the effect of the rule under study: repeats a result folder's runs without it, using
//! common random numbers, and writes the differences as a table.

use super::run_loop::{Progress, RunContext, RunRequest};
use folkmoot_analysis::compare::comparison::{
    Changes, CompareRequest, Comparison, PairedReplicate, compare_columns, differences_table,
};
use folkmoot_engine::metrics::{Column, Columns, waits_by_kind};
use folkmoot_engine::scenario::{NONE, Scenario};
use folkmoot_runs::error::{Error, refusal};
use folkmoot_runs::folder::{Folder, Rows, WITHOUT};
use folkmoot_runs::variants::{Halt, Variant};
use folkmoot_runs::{Status, Worker, in_order};
use std::path::Path;

/// The most runs without the rule: intervals hardly narrow after some thousands, and their values
/// are held in memory.
pub const BESIDE: u64 = 10_000;

/// Returns the scenario without the rule that its question is about; `None` if it names no such
/// rule.
///
/// # Errors
/// When the scenario is invalid without the rule.
pub fn counterfactual(scenario: &Scenario) -> Result<Option<Scenario>, Error> {
    if scenario.without.is_empty() {
        return Ok(None);
    }

    let sets: Vec<(String, String)> =
        scenario.without.iter().map(|path| (path.clone(), NONE.to_owned())).collect();
    Variant::try_new(scenario, &sets).map(|variant| Some(variant.scenario)).map_err(|problems| {
        let why = problems.0.first().map_or("", |problem| problem.message.as_str());
        let found = format!("`{}`, without which the scenario is invalid: {why}", scenario.without.join("`, `"));
        let hint = "name a whole part, such as a stage of a route: `without = \"decisions.operational.route.review\"`";
        refusal(Path::new("without"), found, "a rule that can be removed", hint)
    })
}

/// Returns the ids of the waits for the kinds of decision that the rule belongs to, or for every
/// kind if it belongs to none.
pub(super) fn wait_metrics_of_rule(with: &Scenario, without: &Scenario) -> Vec<String> {
    let owners: Option<Vec<&str>> = with
        .without
        .iter()
        .map(|path| path.strip_prefix("decisions.")?.split('.').next())
        .collect();
    let waits = waits_by_kind(&[with, without]).into_iter();
    waits
        .filter(|(kind, _)| owners.as_ref().is_none_or(|owners| owners.contains(kind)))
        .map(|(_, id)| id)
        .collect()
}

/// Simulates the missing runs of the scenario without the rule, and writes the table of
/// differences.
pub(super) fn run_counterfactual(
    request: &RunRequest,
    other: &Scenario,
    folder: &Folder,
    rows: &Rows,
    columns: &[Column],
    watch: &mut RunContext,
) -> Result<(), Halt> {
    let waits = wait_metrics_of_rule(request.scenario, other);
    let plain = columns.iter().filter(|column| column.is_plain() || waits.contains(&column.id));
    let metrics: Vec<String> = plain.map(|column| column.id.clone()).collect();
    let scenarios = [other.clone(), request.scenario.clone()];
    let replicates = request.replicates.min(BESIDE);
    let contest = CompareRequest {
        scenarios: &scenarios,
        metrics: &metrics,
        replicates,
        threads: request.how.threads,
    };
    let ids = contest.kept_metrics();
    let (mut kept, before) = contest.checkpoint(folder.path(), true)?;

    // By metric, with NaN for no value. The runs with the rule stay on disk, and their place in the
    // checkpoint stays empty.
    let mut without: Vec<Vec<f64>> =
        metrics.iter().map(|_| Vec::with_capacity(replicates as usize)).collect();
    let mut take_in = |round: &PairedReplicate| {
        (watch.report)(Progress::Without);
        without
            .iter_mut()
            .zip(&round.runs[0].1)
            .for_each(|(values, value)| values.push(value.unwrap_or(f64::NAN)));
    };
    let first = before.into_iter().map(|round| take_in(&round)).count() as u64;

    let stop = watch.stop;
    let ids = &ids;
    let worker = || {
        let mut worker = Worker::for_metrics(other, ids, stop).with_limit(request.how.limit);
        move |replicate| {
            let run = worker.run(replicate)?;
            let runs = vec![(run.status, run.metrics), (Status::Ok, vec![None; ids.len()])];
            Some(PairedReplicate { replicate, runs, changes: vec![Changes::default()] })
        }
    };
    if first
        + in_order(first..replicates, watch.pool, worker, |round| {
            kept.keep(&round).map(|()| take_in(&round))
        })?
        < replicates
    {
        return Err(Halt::Interruption);
    }

    let known = Columns::of(other);
    let mut scored = Vec::new();
    for (id, without) in metrics.iter().zip(&without) {
        let place = columns.iter().position(|column| column.id == *id);
        if let Some((metric, place)) = known.all().find(|column| column.id == *id).zip(place) {
            rows.each_column(place..place + 1, |with| {
                scored.push(compare_columns(metric, [without, &with[0][..without.len()]]))
            })?;
        }
    }

    Ok(folder.write(
        WITHOUT,
        &differences_table(&Comparison::of_one_pair(scored), &["without", "with"]),
    )?)
}
