//! Simulates the replicates of a scenario with nobody dishonest.

use super::counterfactual::BESIDE;
use super::run_loop::{Progress, RunContext, RunRequest};
use folkmoot_analysis::power::authority::honest_runs::HonestRuns;
use folkmoot_engine::metrics::{Column, Columns};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::Counts;
use folkmoot_runs::variants::Halt;
use folkmoot_runs::{Dates, Run, Status, Worker, in_order};

/// The most runs whose time series are kept for the plots, which bounds the memory.
const MAX_RUNS_WITH_SERIES: u64 = 1_000;

/// Simulates a scenario and collects `metrics`, with a time series of each metric in `dated`.
pub(super) fn simulate(
    request: &RunRequest,
    scenario: Scenario,
    metrics: Vec<Column>,
    dated: Vec<String>,
    context: &mut RunContext,
) -> Result<HonestRuns, Halt> {
    let ids: Vec<_> = metrics.iter().map(|column| column.id.clone()).collect();
    let columns = Columns::of(&scenario);
    let place = |id: &String| columns.all().position(|column| column.id == *id);
    let places: Vec<_> = dated.iter().map(place).collect();

    let stop = context.stop;
    let workers = || {
        let mut worker = Worker::for_metrics(&scenario, &ids, stop)
            .with_series(places.clone())
            .with_stages(scenario.scope.is_some())
            .with_limit(request.how.limit);
        move |replicate| worker.run(replicate)
    };

    let mut values = vec![Vec::new(); ids.len()];
    let mut series = vec![Vec::new(); dated.len() * Dates::of(&scenario).len()];
    let mut sums = Vec::new();
    let mut counts = Counts::default();
    let replicates = request.replicates.min(BESIDE);
    let n_done = in_order(0..replicates, context.pool, workers, |run: Run| {
        (context.report)(Progress::Without);
        counts.ok += u64::from(run.status == Status::Ok);
        push_each(&mut values, &run.metrics);
        if run.replicate < MAX_RUNS_WITH_SERIES {
            push_each(&mut series, &run.series);
        }
        sums.resize(sums.len().max(run.stages.len()), 0.0);
        sums.iter_mut().zip(run.stages).for_each(|(sum, it)| *sum += it.unwrap_or(0.0));
        Ok::<(), Error>(())
    })?;

    if n_done < replicates {
        return Err(Halt::Interruption);
    }
    Ok(HonestRuns { scenario, metrics, values, counts, dated, series, sums })
}

fn push_each(columns: &mut [Vec<f64>], values: &[Option<f64>]) {
    columns.iter_mut().zip(values).for_each(|(column, it)| column.push(it.unwrap_or(f64::NAN)));
}
