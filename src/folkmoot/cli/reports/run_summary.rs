//! The first screen of `run`: who decides, how long that takes, and who could stop or take the
//! money.

use super::form_text::render_grids;
use super::timeline_text::{render_recovery, render_uncertain_timeline};
use crate::cli::trace_text::wrapped;
use crate::report::RunReport;
use crate::report::run::metric_mean;
use folkmoot_analysis::report::first_answer::{Effects, FirstAnswer};
use folkmoot_base::text::{message_line, visible};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::folder::README;
use std::path::Path;

/// Renders the first screen up to its lines with paths.
///
/// * `habits`: the sentences on the rates that no fact states.
pub(crate) fn render(report: &RunReport, scenario: &Scenario, habits: &str) -> String {
    render_answer(report, scenario, habits, false)
        + &render_uncertain_timeline(scenario, report)
        + &render_recovery(scenario, report.recovery)
}

/// Renders the last lines of the screen. `stress` is the command that tests the same rules.
pub(crate) fn render_ending(
    scenario: &Scenario,
    out: &Path,
    has_readme: bool,
    stress: &str,
) -> String {
    let start = if has_readme { format!(" (start with {README})") } else { String::new() };
    let folder = message_line(&out.to_string_lossy());
    let mut text = format!("\nResults: {folder}{start}\nMore figures: --resume --all\n");

    if Simulation::new(scenario, 0).world().treasury().is_limited() {
        text += &format!("For the worst thefts, and a remedy: {stress}\n");
    }
    text
}

/// Renders the title, the alerts and the grids.
pub(super) fn render_answer(
    report: &RunReport,
    scenario: &Scenario,
    habits: &str,
    shows_all: bool,
) -> String {
    let results = report.results;
    let effects = Effects {
        scenario,
        stated_mean: &|id| metric_mean(&results.findings, id),
        differences: &results.differences,
        honest_differences: &results.honest_differences,
    };
    let mean = |id: &str| match &results.honest_means {
        Some(means) => Some(means.get(id)?.mean),
        None => metric_mean(&results.findings, id),
    };
    let answer = FirstAnswer {
        scenario,
        mean: &mean,
        are_honest: results.honest_means.is_some() || scenario.organisation.adversary.is_none(),
        authority: report.authority,
        rights: report.rights,
        effects: effects.grid(),
        habits,
    };

    let mut title = quoted_name(scenario);
    if results.runs.failed() > 0 {
        title += &format!("\n{} of the runs failed and are not counted.", results.runs.failed());
    }
    let title: String = title.lines().map(|line| wrapped(line, "")).collect();
    title + &render_alerts(&answer) + &render_grids(&answer.grids(shows_all))
}

/// Returns the name of a rule set in quotation marks.
pub(crate) fn quoted_name(scenario: &Scenario) -> String {
    format!("\u{2018}{}\u{2019}", message_line(&scenario.display_name()))
}

/// Renders the alerts as one paragraph; nothing without any.
pub(crate) fn render_alerts(answer: &FirstAnswer) -> String {
    let alerts = answer.alerts();
    if alerts.is_empty() {
        return String::new();
    }
    wrapped(&visible(&alerts.join(" ")), "")
}
