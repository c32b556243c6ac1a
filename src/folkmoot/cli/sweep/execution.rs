//! Runs a sweep or a merge, then the final analysis that its design and experiment file require.
//!
//! ```text
//!   walks or blocks      what outcomes depend on          as `folkmoot sensitivity DIR`
//!   `cases`              where they happen                as `folkmoot discover DIR --where CASES`
//!   `baseline`           what differs from it             as `folkmoot summarize DIR`
//!   none of these        which settings are best          the tables of the sweep itself
//! ```

use super::text;
use crate::cli::trace_text::wrapped;
use crate::cli::{
    Failure, Output, default_args, discover, messages, plot, plot_option, run_options, sensitivity,
    summarize,
};
use crate::experiment::sweep::{SweepRequest, SweepResults};
use crate::export::survey::SAMPLED;
use crate::export::sweep::SweepSummary;
use crate::export::{Plots, RuleSetSummary};
use crate::folder::{Kind, Mode};
use crate::metrics::Unit;
use crate::plan::Plan;
use crate::report::{SweepReport, discovery::condition::Condition};
use crate::text::visible;
use folkmoot_study::experiment::idle_axes::describe_idle_axes;
use std::path::Path;
use std::process::ExitCode;

/// The most settings that get a panel each.
const MAX_PANELS: usize = 12;

/// Validates the experiment's `cases` before anything is run.
///
/// # Errors
/// When the cases of the experiment cannot be read.
pub(crate) fn check_cases(plan: &Plan, experiment: &Path) -> Result<(), Failure> {
    let Some(cases) = &plan.asked.cases else { return Ok(()) };
    let metrics: Vec<(&str, Option<Unit>)> =
        plan.columns.iter().map(|column| (column.id.as_str(), Some(column.unit))).collect();
    Ok(Condition::parse(cases, &format!("{}, `cases`", experiment.display()), &metrics)
        .map(drop)?)
}

/// Rejects `--series raw` for an experiment without reporting dates.
pub(crate) fn ensure_series(plan: &Plan, raw: bool) -> Result<(), Failure> {
    if raw && plan.dated.is_empty() {
        let hint =
            "set `report_every = \"30 days\"` at the top of the experiment, or omit `--series`";
        return Err(Failure::wrong(
            "--series raw",
            "an experiment without reporting dates",
            "one with `report_every`",
            hint,
        ));
    }
    Ok(())
}

/// Runs a sweep to its end and prints its report; `again` is the command that reproduces it.
pub(crate) fn execute(
    request: &SweepRequest,
    json: bool,
    again: &str,
) -> Result<ExitCode, Failure> {
    ensure_series(request.plan, request.how.raw)?;
    let hint = run_options::resume_hint(request.how.mode == Mode::Force);
    let (mut finished, already) = run_options::run_sweep(request, &hint)?;
    // A shard has no summary; `merge` reports it.
    let text = finished
        .told
        .as_ref()
        .map(|summary| analyse(request.plan, summary, &finished, request.how.out, again));
    let text = text.transpose()?.unwrap_or_default();
    report_idle_axes(request, &finished, json)?;
    let model = request
        .parts
        .map_or_else(|| request.plan.model_version.clone(), |parts| parts.manifest().model_label());
    Output::new(json, || text, || SweepReport::new(request.plan, &finished, &model)).print()?;
    let undrawn = finished.told.as_mut().and_then(|told| told.undrawn.take());
    let code = run_options::report_completion(request.how.out, already, &finished.runs, undrawn)?;
    if request.shard.is_some() {
        messages::say("hint: `folkmoot merge` combines the shards once all have finished");
    }
    Ok(code)
}

/// Names the axes that changed no result: above the report, or beside JSON as a warning.
pub(crate) fn report_idle_axes(
    request: &SweepRequest,
    finished: &SweepResults,
    json: bool,
) -> Result<(), Failure> {
    let Some(summary) = &finished.told else { return Ok(()) };
    let Some(text) = describe_idle_axes(request.plan, summary, &request.how, &run_options::STOP)
    else {
        return Ok(());
    };

    if json {
        messages::say(&format!("warning: {}", visible(&text)));
    } else {
        messages::print(&(wrapped(&visible(&text), "") + "\n"))?;
    }
    Ok(())
}

/// Runs the analyses, writes their tables and plots into the folder, and returns the text.
///
/// # Errors
/// When the tables cannot be read. An analysis that does not apply to these runs only gives a
/// warning.
fn analyse(
    plan: &Plan,
    summary: &SweepSummary,
    finished: &SweepResults,
    folder: &Path,
    again: &str,
) -> Result<String, Failure> {
    let asked = &plan.asked;
    let mut answers = Vec::new();
    if asked.depends {
        answers.push(sensitivity::analyse_sweep(folder));
    }
    if let Some(cases) = &asked.cases {
        answers.push(discover::analyse(&default_args([format!("--where={cases}")], folder)));
    }
    if !asked.baseline.is_empty() {
        answers.push(summarize::analyse(&default_args(["--force"], folder)));
    }
    let picture = match summary.settings.len() {
        1 if !asked.depends => Some(Kind::Intervals),
        n if n > SAMPLED => Some(Kind::Multiples),
        _ => None,
    };
    let over_time =
        (!plan.dated.is_empty() && summary.settings.len() <= MAX_PANELS).then_some(Kind::Time);
    let reports = |id: &&str| plan.column(id).is_some_and(|column| plan.reported.contains(&column));
    let has_front = [RuleSetSummary::BALANCE, RuleSetSummary::THROUGHPUT].iter().all(reports);
    let front =
        (has_front && (2..=SAMPLED).contains(&summary.settings.len())).then_some(Kind::Front);
    for kind in picture
        .into_iter()
        .chain(front)
        .chain(over_time)
        .filter(|_| plot_option::chosen_plots() != Plots::None)
    {
        plot::run(&default_args(["--kind", kind.word()], folder))
            .map(drop)
            .or_else(warn_if_invalid_input)?;
    }
    let mut texts = Vec::new();
    for answer in answers {
        answer.map(|text| texts.push(text)).or_else(warn_if_invalid_input)?;
    }
    Ok(text::render(plan, summary, finished, &texts, again))
}

/// Turns invalid input into a warning, because the sweep itself is complete. Other failures are
/// passed on.
fn warn_if_invalid_input(failure: Failure) -> Result<(), Failure> {
    if failure.is_wrong_request() {
        messages::say_rendered(&failure.as_warning());
        return Ok(());
    }
    Err(failure)
}
