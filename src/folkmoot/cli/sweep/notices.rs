//! What a sweep says beside its findings: warnings above them, and notes below.

use crate::cli::reports::sweep_findings::render_paragraph;
use crate::cli::run_options::STOP;
use crate::cli::{Failure, habits_text, messages};
use crate::experiment::sweep::{SweepRequest, SweepResults};
use crate::plan::{Caveat, Plan};
use crate::runs::MODEL_VERSION;
use crate::text::visible;
use folkmoot_base::text::capital;
use folkmoot_study::experiment::idle_axes::describe_idle_axes;
use folkmoot_study::experiment::sweep_notices::{
    describe_rare_steps, missing_sides, unshared_values,
};
use folkmoot_study::rights::{DisputeRunner, describe_full_turnout};
use std::num::NonZeroUsize;

/// Warns of settings that do not mean what they say. That is known before the first run. A warning belongs in the
/// report, which may be passed on; without one, it is a message.
pub(crate) fn report_caveats(plan: &Plan, has_report: bool) -> Result<(), Failure> {
    for Caveat { problem, fix } in
        plan.caveats.iter().chain(&unshared_values(plan)).chain(&missing_sides(plan))
    {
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

/// Names the facts that differ, and the axes that changed no result: above the report, or beside JSON as a warning.
pub(crate) fn report_doubts(
    request: &SweepRequest,
    finished: &SweepResults,
    json: bool,
) -> Result<(), Failure> {
    let SweepRequest { plan, how, .. } = request;
    let Some(summary) = &finished.told else { return Ok(()) };

    if plan.model_version == MODEL_VERSION {
        habits_text::report_disagreement(&plan.base, NonZeroUsize::new(how.threads), json)?;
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
pub(super) fn notes(request: &SweepRequest) -> Vec<String> {
    let plan = request.plan;
    let mut notes = Vec::new();

    // Trials with this model say nothing about the runs of another.
    if plan.model_version == MODEL_VERSION {
        notes = describe_rare_steps(plan, request.how.limit, &STOP);

        let ids: Vec<&str> = plan.reported.iter().map(|at| plan.columns[*at].id.as_str()).collect();
        let runner = DisputeRunner {
            max_replicates: plan.replicates.most(),
            threads: request.how.threads,
            stop: &STOP,
        };
        notes.extend(describe_full_turnout(&plan.base, &ids, &runner));
    }
    notes
}
