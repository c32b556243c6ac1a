//! Runs a sweep or a merge, then the final analysis that its design and experiment file require.
//!
//! ```text
//!   walks or blocks   what outcomes depend on   as `folkmoot sensitivity DIR`
//!   `cases`           where they happen         as `folkmoot discover DIR --where CASES`
//!   `baseline`        what differs from it      as `folkmoot summarize DIR`
//!   none of these     what the levers do        the tables of the sweep itself
//! ```

use super::notices;
use super::text::SweepScreen;
use crate::cli::{
    Failure, Output, default_args, discover, messages, plot, plot_option, run_options, sensitivity,
    summarize,
};
use crate::report::SweepReport;
use crate::report::discovery::condition::Condition;
use crate::report::trade_off::reported_power;
use folkmoot_analysis::fit::Habits;
use folkmoot_engine::metrics::Unit;
use folkmoot_plots::Plots;
use folkmoot_plots::survey::SAMPLED;
use folkmoot_runs::folder::{Kind, Mode};
use folkmoot_runs::plan::Plan;
use folkmoot_sweep::final_tables::sweep::SweepSummary;
use folkmoot_sweep::final_tables::sweep::survey_of;
use folkmoot_sweep::{SweepRequest, SweepResults};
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
    notices::report_caveats(request.plan, !json && request.shard.is_none())?;

    let hint = run_options::resume_hint(request.how.mode == Mode::Force);
    let (mut finished, already) = run_options::run_sweep(request, &hint)?;
    let habits = notices::count_habits(request, &finished, !json)?;

    // A shard has no summary; `merge` reports it.
    let text =
        finished.told.as_ref().map(|summary| analyse(request, summary, &finished, &habits, again));
    let text = text.transpose()?.unwrap_or_default();
    notices::report_doubts(request, &finished, &habits, json)?;
    let model = request
        .parts
        .map_or_else(|| request.plan.model_version.clone(), |parts| parts.manifest().model_label());
    Output::new(json, || text, || SweepReport::new(request.plan, &finished, &model)).print()?;
    let undrawn = finished.told.as_mut().and_then(|sweep_summary| sweep_summary.undrawn.take());
    let code = run_options::report_completion(request.how.out, already, &finished.runs, undrawn)?;
    if request.shard.is_some() {
        messages::say("hint: `folkmoot merge` combines the shards once all have finished");
    }
    Ok(code)
}

/// Runs the analyses, writes their tables and plots into the folder, and returns the text.
///
/// # Errors
/// When the tables cannot be read. An analysis that does not apply to these runs only gives a
/// warning.
fn analyse(
    request: &SweepRequest,
    summary: &SweepSummary,
    finished: &SweepResults,
    habits: &Habits,
    again: &str,
) -> Result<String, Failure> {
    let plan = request.plan;
    let folder = request.how.out;
    let survey = &survey_of(plan, summary, again, finished.runs).for_readers();
    let context = || Some(survey.context.clone());

    let asked = &plan.asked;
    let mut answers = Vec::new();
    if asked.depends {
        answers.push(sensitivity::analyse_sweep(folder));
    }
    if let Some(cases) = &asked.cases {
        answers.push(discover::analyse(&default_args([format!("--where={cases}")], folder)));
    }
    if !asked.baseline.is_empty() {
        answers.push(summarize::analyse(&default_args(["--force"], folder), context()));
    }

    let picture = match summary.settings.len() {
        1 if !asked.depends => Some(Kind::Intervals),
        n if n > SAMPLED => Some(Kind::Multiples),
        _ => None,
    };
    let over_time =
        (!plan.dated.is_empty() && summary.settings.len() <= MAX_PANELS).then_some(Kind::Time);
    let ids: Vec<&str> = survey.metrics.iter().map(|seen| seen.measure.id.as_str()).collect();
    let power = survey.metrics.iter().find(|seen| reported_power(&ids) == Some(&seen.measure.id));
    // In a drafted sweep, the plot of the levers shows the same.
    let has_front = !plan.is_drafted
        && power.is_some_and(|seen| seen.sights.iter().any(|sight| sight.summary.is_some()));
    let front =
        (has_front && (2..=SAMPLED).contains(&summary.settings.len())).then_some(Kind::Front);
    for kind in picture
        .into_iter()
        .chain(front)
        .chain(over_time)
        .filter(|_| plot_option::chosen_plots() != Plots::None)
    {
        plot::draw_folder(&default_args(["--kind", kind.word()], folder), context())
            .or_else(warn_if_invalid_input)?;
    }

    let mut texts = Vec::new();
    for answer in answers {
        answer.map(|text| texts.push(text)).or_else(warn_if_invalid_input)?;
    }
    Ok(SweepScreen {
        plan,
        summary,
        finished,
        survey,
        answers: texts,
        notes: notices::notes(request, survey),
        fixed_power: notices::explain_fixed_power(request, survey),
        habits,
        folder,
    }
    .render(again))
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
