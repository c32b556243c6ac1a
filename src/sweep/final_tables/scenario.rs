//! Builds the final tables and plots from the runs of one scenario.

use super::sweep::{FinishedSweep, finish_raw, summarise_points};
use folkmoot_analysis::power::Rights;
use folkmoot_analysis::power::authority::Authority;
use folkmoot_analysis::power::authority::honest_runs::{HonestRuns, authority_of, mean_of_known};
use folkmoot_engine::metrics::StageLedger;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::{Finding, Rows, STAGES, series, stages, summary};

/// Writes `summary.csv`, `stages.csv`, `series.csv`, every run's time series if wanted, and the
/// plots of a finished experiment whose plan has one point. `order` holds the point of each row.
/// Returns each metric's summary, and the error of any plot that failed: that does not hold up the
/// tables.
///
/// The table of who decides what and the plots show the `honest` runs, if there are any. `rules`
/// is the power balance without its sides.
///
/// # Errors
/// When the sidecar cannot be read or a table cannot be written. Each file is then either unchanged
/// or complete.
pub(crate) fn finish(
    ending: &FinishedSweep,
    rows: &Rows,
    order: &[u32],
    honest: Option<&HonestRuns>,
    rules: &Rights,
) -> Result<(Vec<Finding>, Option<Error>), Error> {
    let FinishedSweep { folder, plan, command, threads, plots, .. } = *ending;
    let sweep_summary = summarise_points(plan, rows, order, threads)?;
    let answers = || plan.columns.iter().zip(&sweep_summary.points[0]);
    let findings: Vec<Finding> = answers().map(|(column, answer)| answer.about(column)).collect();
    let honest_means = honest.map(HonestRuns::means);
    folder.write("summary.csv", &summary::to_csv(answers(), honest_means.as_ref()))?;
    folder.write(STAGES, &stages::to_csv(&plan.base, rows)?)?;
    let spreads = series::series(rows, threads)?;
    folder.write("series.csv", &series::to_csv(&spreads))?;

    let authority = match honest {
        Some(runs) => runs.authority(),
        None => authority_of_rows(&plan.base, rows)?,
    };
    for (name, content) in authority.files(&[&plan.base.name]) {
        folder.write(name, &content)?;
    }

    #[cfg(feature = "plots")]
    let undrawn = {
        let story = folkmoot_plots::draw::Story::new(
            &plan.base,
            command,
            rows.counts(),
            &findings,
            &spreads,
        );

        let mut story = match honest {
            Some(runs) => story.behind(runs),
            None => story,
        };
        if plots != folkmoot_plots::Plots::None {
            // The threads still have the memory of the runs.
            story.waits = threads.install(|| waits_of(&story));
        }
        let rights = rules.with_stored_sides(folder, &plan.base, &authority)?;
        folkmoot_plots::draw::write_all(
            folder,
            &story.with_rules(&authority, &rights),
            threads,
            plots,
        )
        .err()
    };
    #[cfg(not(feature = "plots"))]
    let undrawn = {
        let _ = (command, plots, rules);
        None
    };
    finish_raw(ending, rows, order)?;
    Ok((findings, undrawn))
}

/// Measures the waits of the requests in the first runs, by simulating them again. The folder is
/// all but finished, so a signal does not stop this.
#[cfg(feature = "plots")]
fn waits_of(story: &folkmoot_plots::draw::Story) -> folkmoot_runs::requests::Waits {
    use folkmoot_runs::requests::{Selection, Waits};

    let wait = story.summary(folkmoot_engine::metrics::REQUEST_WAIT).map(|it| it.mean);
    // A run that failed would do so again, and without its time limit.
    let n_runs = if story.runs.failed() > 0 || wait.is_none() { 0 } else { story.runs.ok };

    let scenarios = &[story.scenario];
    let never = std::sync::atomic::AtomicBool::new(false);
    Waits::measure(scenarios, &Selection::of_all(scenarios), &[wait], n_runs, &never)
        .unwrap_or_default()
}

fn authority_of_rows(scenario: &Scenario, rows: &Rows) -> Result<Authority, Error> {
    let n_values = rows.layout().n_values();
    let first = rows.layout().series().end + StageLedger::n_values(scenario);

    let mut means = Vec::new();
    rows.each_column(first.min(n_values)..n_values, |group| {
        means.extend(group.iter().map(|values| mean_of_known(values)))
    })?;
    Ok(authority_of(scenario, rows.counts().ok, &means))
}
