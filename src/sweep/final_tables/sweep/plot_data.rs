//! Collects the data for the screen and the plots of a sweep that has just been run.

use super::summaries::SweepSummary;
use folkmoot_base::format::distinct;
use folkmoot_plots::Head;
use folkmoot_plots::survey::{Response, Survey};
use folkmoot_runs::folder::Counts;
use folkmoot_runs::plan::Plan;
use folkmoot_runs::tables::Measure;

/// Builds the data for the screen and the plots from the summary of a sweep that has just been
/// run.
pub fn survey_of(plan: &Plan, sweep_summary: &SweepSummary, command: &str, runs: Counts) -> Survey {
    let context = sweep_summary.context(plan).clone();

    let mut metrics = Vec::new();
    for (column, sights) in distinct(plan.reported.iter().zip(&sweep_summary.sights)) {
        metrics.push(Response::new(
            Measure::from(&plan.columns[*column]),
            sights.clone(),
            &context,
        ));
    }

    let days = plan.base.clock.days(plan.base.horizon);
    let failed =
        if runs.failed() > 0 { format!(", {} more failed", runs.failed()) } else { String::new() };
    let worlds = match sweep_summary.settings.n_worlds {
        0 | 1 => String::new(),
        n => format!(" in {n} worlds"),
    };
    let head = Head {
        name: plan.name.clone(),
        question: plan.question.clone(),
        basis: format!("{} runs of {days} days{worlds}{failed}, seed {}.", runs.ok, plan.base.seed),
        command: command.to_owned(),
    };

    let levers = plan.levers().into_iter().map(|axis| &plan.axes[axis]);
    let axes: Vec<[&str; 2]> = levers.map(|axis| [axis.path.as_str(), &axis.name]).collect();
    Survey {
        head,
        index_intervals: sweep_summary.index_intervals.clone(),
        ..Survey::new(&axes, &sweep_summary.settings, metrics, context)
    }
}
