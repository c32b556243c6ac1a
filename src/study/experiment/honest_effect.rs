//! Repeats a scenario that has an adversary with nobody dishonest. An attack can be most of what the
//! figures show, and readers first want to know what the rules do on an ordinary day.

use super::compare::{Comparison, compare_columns, differences_table, read_differences};
use super::counterfactual::{BESIDE, wait_metrics_of_rule};
use super::execution::{Progress, RunContext, RunRequest};
use crate::command_line::without_attack;
use crate::error::Error;
use crate::folder::{Folder, Rows, WITHOUT_ATTACK, WITHOUT_HONEST};
use crate::quantity::headline_metrics;
use crate::runs::variants::Halt;
use crate::runs::{Worker, in_order};
use folkmoot_base::stats::Paired;
use folkmoot_model::metrics::{
    Column, Columns, MONEY_RUNS_OUT_MONTH, PowerBalance, WAIT_OF_KIND, control_metrics,
};
use folkmoot_model::scenario::Scenario;

/// What is measured, besides the headline metrics and the costs of controls. Fewer metrics make the
/// runs cheaper.
const FURTHER_METRICS: [&str; 5] = [
    "delay_median_days",
    "good_blocked_share",
    "decisions_per_month",
    "ended_locked",
    MONEY_RUNS_OUT_MONTH,
];

/// Simulates the scenario without its adversary, and writes how the runs in `rows` differ. If `other`
/// lacks a rule, also writes what that rule does with nobody dishonest.
pub(super) fn measure(
    request: &RunRequest,
    other: Option<&Scenario>,
    (folder, rows, columns): (&Folder, &Rows, &[Column]),
    context: &mut RunContext,
) -> Result<(), Halt> {
    let attacked = Some(request.scenario).filter(|it| it.organisation.adversary.is_some());
    let Some(with) = attacked.and_then(without_attack) else { return Ok(()) };
    let mut ids = headline_metrics(&[&with]);
    let controls = control_metrics([&with]);
    ids.extend(FURTHER_METRICS.map(str::to_owned).into_iter().chain(PowerBalance::ids(&with)));
    // The table also keeps the rows on honest members that summaries replace by those on the innocent.
    let is_control = |id: &str| controls.contains(&id.replace("_honest", "_innocent").as_str());
    let known = Columns::of(&with);
    let measured: Vec<_> =
        known.all().filter(|it| ids.contains(&it.id) || is_control(&it.id)).collect();
    let values = simulate(request, &with, &measured, context)?;

    let mut scored = Vec::new();
    for (metric, honest) in measured.iter().zip(&values) {
        let Some(place) = columns.iter().position(|column| column.id == metric.id) else {
            continue;
        };
        rows.each_column(place..place + 1, |attacked| {
            scored.push(compare_columns(metric, [honest, &attacked[0][..honest.len()]]))
        })?;
    }
    folder.write(
        WITHOUT_ATTACK,
        &differences_table(&Comparison::of_one_pair(scored), &["without", "with"]),
    )?;

    let other = other.filter(|_| request.scenario.studies_rule_under_attack());
    let Some(without) = other.and_then(without_attack) else { return Ok(()) };
    let waits = wait_metrics_of_rule(&with, &without);
    let is_compared = |it: &Column| {
        if it.id.starts_with(WAIT_OF_KIND) { waits.contains(&it.id) } else { it.is_plain() }
    };
    let (compared, values): (Vec<_>, Vec<_>) =
        measured.into_iter().zip(values).filter(|(it, _)| is_compared(it)).unzip();
    let others = simulate(request, &without, &compared, context)?;
    let scored =
        (0..compared.len()).map(|at| compare_columns(compared[at], [&others[at], &values[at]]));
    Ok(folder.write(
        WITHOUT_HONEST,
        &differences_table(&Comparison::of_one_pair(scored.collect()), &["without", "with"]),
    )?)
}

/// Returns the values of each metric by replicate; NaN stands for no value.
fn simulate(
    request: &RunRequest,
    scenario: &Scenario,
    metrics: &[&Column],
    context: &mut RunContext,
) -> Result<Vec<Vec<f64>>, Halt> {
    let ids: Vec<_> = metrics.iter().map(|column| column.id.clone()).collect();
    let stop = context.stop;
    let replicates = request.replicates.min(BESIDE);
    let workers = || {
        let mut worker = Worker::for_metrics(scenario, &ids, stop).with_limit(request.how.limit);
        move |replicate| Some(worker.run(replicate)?.metrics)
    };
    let mut columns = vec![Vec::new(); ids.len()];
    let n_done = in_order(0..replicates, context.pool, workers, |run| {
        (context.report)(Progress::Without);
        columns
            .iter_mut()
            .zip(run)
            .for_each(|(column, value)| column.push(value.unwrap_or(f64::NAN)));
        Ok::<(), Error>(())
    })?;
    if n_done < replicates { Err(Halt::Interruption) } else { Ok(columns) }
}

/// Reads one of the two tables of a finished folder; no differences if it lacks that.
pub(super) fn read(
    folder: &Folder,
    table: &str,
    scenario: &Scenario,
) -> Result<Vec<(String, Paired)>, Error> {
    let path = folder.path().join(table);
    if scenario.organisation.adversary.is_some() && path.is_file() {
        read_differences(&path)
    } else {
        Ok(Vec::new())
    }
}
