//! Repeats a scenario that has an adversary with nobody dishonest. An attack can be most of what
//! the figures show, and readers first want to know what the rules do on an ordinary day.

use super::counterfactual::wait_metrics_of_rule;
use super::run_loop::{RunContext, RunRequest};
use folkmoot_analysis::compare::comparison::{
    Comparison, compare_columns, differences_table, read_differences,
};
use folkmoot_analysis::power::authority::honest_runs::HonestRuns;
use folkmoot_plots::Plots;
use folkmoot_runs::command_line::without_attack;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::{Folder, Rows, WITHOUT_ATTACK, WITHOUT_HONEST};
use folkmoot_runs::quantity::headline_metrics;
use folkmoot_runs::variants::Halt;

use folkmoot_base::stats::Paired;
use folkmoot_engine::metrics::{
    Column, Columns, DECIDED_PER_YEAR, MONEY_GAP_SHARE, MONEY_RUNS_OUT_MONTH, NO_MONEY_SHARE,
    PowerBalance, WAIT_OF_KIND, control_metrics, id,
};
use folkmoot_engine::scenario::Scenario;

/// What the tables of differences have, besides the headline metrics and the costs of controls.
const FURTHER_METRICS: [&str; 9] = [
    DECIDED_PER_YEAR,
    NO_MONEY_SHARE,
    id::DELAY_MEDIAN_DAYS,
    id::GOOD_BLOCKED_SHARE,
    id::DECISIONS_PER_MONTH,
    id::ENDED_LOCKED,
    id::LOCKED_OUT_SHARE,
    MONEY_RUNS_OUT_MONTH,
    MONEY_GAP_SHARE,
];

/// Simulates the scenario without its adversary, and writes how the runs in `rows` differ. If
/// `other` lacks a rule, also writes what that rule does with nobody dishonest. Returns the honest
/// runs.
pub(super) fn measure(
    request: &RunRequest,
    other: Option<&Scenario>,
    folder: &Folder,
    rows: &Rows,
    columns: &[Column],
    context: &mut RunContext,
) -> Result<Option<HonestRuns>, Halt> {
    if request.scenario.organisation.adversary.is_none() {
        return Ok(None);
    }
    let with = without_attack(request.scenario)?;

    let mut ids = headline_metrics(&[&with]);
    let controls = control_metrics([&with]);
    ids.extend(FURTHER_METRICS.map(str::to_owned).into_iter().chain(PowerBalance::ids(&with)));
    // The table also keeps the metrics on honest members, which summaries replace by the metrics on
    // the innocent.
    let is_control = |id: &str| controls.contains(&id.replace("_honest", "_innocent").as_str());
    let known = Columns::of(&with);
    let dated = if request.how.plots == Plots::None { Vec::new() } else { plotted_series(&known) };
    let runs = super::honest_runs::simulate(
        request,
        with,
        known.all().cloned().collect(),
        dated,
        context,
    )?;

    let mut main: Vec<(&Column, &Vec<f64>)> = known.all().zip(&runs.values).collect();
    main.retain(|(it, _)| ids.contains(&it.id) || is_control(&it.id));

    let mut scored = Vec::new();
    for &(metric, honest) in &main {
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
    let Some(without) = other.map(without_attack).transpose()? else { return Ok(Some(runs)) };
    let waits = wait_metrics_of_rule(&runs.scenario, &without);
    let is_compared = |it: &Column| {
        if it.id.starts_with(WAIT_OF_KIND) { waits.contains(&it.id) } else { it.is_plain() }
    };
    let (compared, values): (Vec<_>, Vec<_>) =
        main.into_iter().filter(|(it, _)| is_compared(it)).unzip();
    let metrics = compared.iter().copied().cloned().collect();
    let without = Scenario { scope: None, ..without };
    let others =
        super::honest_runs::simulate(request, without, metrics, Vec::new(), context)?.values;
    let scored =
        (0..compared.len()).map(|at| compare_columns(compared[at], [&others[at], values[at]]));
    folder.write(
        WITHOUT_HONEST,
        &differences_table(&Comparison::of_one_pair(scored.collect()), &["without", "with"]),
    )?;
    Ok(Some(runs))
}

/// Returns the ids of the metrics whose time series the plots need.
fn plotted_series(columns: &Columns) -> Vec<String> {
    const STARTS: [&str; 5] =
        ["money_", id::COSTS_PAID, "formal_power_", id::CONTROL_COST, id::DECISIONS_PER_MONTH];
    let is_plotted =
        |it: &&Column| it.has_series() && STARTS.iter().any(|start| it.id.starts_with(start));
    columns.all().filter(is_plotted).map(|it| it.id.clone()).collect()
}

/// Reads the differences in `table` (`WITHOUT_ATTACK` or `WITHOUT_HONEST`) from a finished folder.
/// The list is empty if the file is missing or the scenario has no adversary.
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
