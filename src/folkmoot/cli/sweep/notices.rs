//! What a sweep says beside its findings: warnings above them, and notes below.

use crate::cli::reports::sweep_findings::render_paragraph;
use crate::cli::run_options::STOP;
use crate::cli::{Failure, habits_text, messages};
use folkmoot_analysis::fit::Habits;
use folkmoot_analysis::power::{DisputeRunner, ReplicateCount, describe_splitting};
use folkmoot_base::text::{capital, visible};
use folkmoot_plots::survey::Survey;
use folkmoot_runs::MODEL_VERSION;
use folkmoot_runs::plan::{Caveat, Plan};
use folkmoot_sweep::idle_axes::describe_idle_axes;
use folkmoot_sweep::notices::{
    describe_rare_steps, invalid_disputes, missing_sides, unshared_values,
};
use folkmoot_sweep::{SweepRequest, SweepResults};
use std::num::NonZeroUsize;

/// Warns of settings that do not mean what they say, which is known before the first run. With
/// `has_report` the warnings are part of the report, which may be passed on; otherwise they go to
/// standard error.
pub(crate) fn report_caveats(plan: &Plan, has_report: bool) -> Result<(), Failure> {
    let further = [unshared_values(plan), missing_sides(plan)];
    for Caveat { problem, fix } in plan.caveats.iter().chain(further.iter().flatten()) {
        let warning = format!("warning: {problem}.");
        // The fix stays on one line, so that it can be copied.
        let fix = capital(&visible(fix));
        if has_report {
            messages::print(&format!("{}{fix}.\n\n", render_paragraph(&[warning])))?;
        } else {
            messages::say(&format!("{} {fix}.", visible(&warning)));
        }
    }
    Ok(())
}

/// Counts the habits under the present rules, if facts are stated or the report shows the assumed
/// habits.
pub(crate) fn count_habits(
    request: &SweepRequest,
    finished: &SweepResults,
    shows_assumed: bool,
) -> Result<Habits, Failure> {
    // These runs have no time limit, so they might never end where the sweep's own have failed.
    let shows_assumed = shows_assumed && finished.runs.failed() == 0;
    if finished.told.is_none() || !shows_assumed && request.plan.base.facts.is_empty() {
        return Ok(Habits::default());
    }
    habits_text::count_for_sweep(request.plan, NonZeroUsize::new(request.how.threads))
}

/// Names the facts that the simulation contradicts, the disputes that could not be staged, and the
/// axes that changed no result: above the report or, with `json`, on standard error.
pub(crate) fn report_doubts(
    request: &SweepRequest,
    finished: &SweepResults,
    habits: &Habits,
    json: bool,
) -> Result<(), Failure> {
    let SweepRequest { plan, how, .. } = request;
    let Some(summary) = &finished.told else { return Ok(()) };

    habits_text::warn_of_disagreement(habits, json)?;
    for gap in invalid_disputes(plan, summary) {
        if json {
            messages::warn_of_gaps(&[gap]);
        } else {
            messages::print(&(render_paragraph(&[format!("warning: {gap}.")]) + "\n"))?;
        }
    }
    if let Some(text) = describe_idle_axes(plan, summary, how, &STOP) {
        if json {
            messages::say(&format!("warning: {}", visible(&text)));
        } else {
            messages::print(&(render_paragraph(&[text]) + "\n"))?;
        }
    }
    Ok(())
}

/// Returns why a lever may seem to do less than it would.
pub(super) fn notes(request: &SweepRequest, survey: &Survey) -> Vec<String> {
    let plan = request.plan;
    let mut notes = Vec::new();

    // Trials with this model say nothing about the runs of another.
    if plan.model_version == MODEL_VERSION {
        notes = describe_rare_steps(plan, request.how.limit, &STOP);

        let ids: Vec<&str> =
            survey.tabled_metrics().iter().map(|it| it.measure.id.as_str()).collect();
        notes.extend(describe_splitting(plan.present_rules(), &ids, &dispute_runner(request)));
    }
    notes
}

/// Says that the levers change no side's power to stop; nothing if they do change it.
pub(super) fn explain_fixed_power(request: &SweepRequest, survey: &Survey) -> Vec<String> {
    if !survey.is_power_fixed() || request.plan.model_version != MODEL_VERSION {
        return Vec::new();
    }

    let finding = match survey.shown_absentees() {
        None if survey.lacks_holders() => &survey.context.unmeasured,
        // Those who gain, such as one member of an elected board, are then no side.
        Some(_) if !survey.has_contested_side() => return Vec::new(),
        Some(_) => "A stricter quorum adds less than five points to what each side can stop.",
        None if survey.has_distorted_power() => {
            "What each side can stop changes by less than five points, wherever requests pass."
        }
        None => "What each side can stop changes by less than five points.",
    };
    vec![finding.to_owned()]
}

fn dispute_runner(request: &SweepRequest) -> DisputeRunner<'static> {
    DisputeRunner {
        replicates: ReplicateCount {
            n: request.plan.replicates.most(),
            is_given: request.how.has_given_replicates,
        },
        threads: request.how.threads,
        stop: &STOP,
    }
}
