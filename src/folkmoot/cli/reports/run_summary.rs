//! The first screen of `run`: power, throughput, who can pay themselves, and what an attack takes.

use super::form_text::render_grids;
use super::habits_text;
use super::timeline_text::{render_recovery, render_uncertain_timeline};
use crate::cli::trace_text::wrapped;
use crate::report::RunReport;
use crate::report::run::metric_mean;
use folkmoot_analysis::report::first_answer::{Effects, FirstAnswer};
use folkmoot_analysis::report::form::Grid;
use folkmoot_base::format::count_of;
use folkmoot_base::text::{message_line, visible};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::folder::README;
use folkmoot_runs::quantity::duration_words;
use std::path::Path;

/// The most rows of who decides what on the first screen.
pub(crate) const MAX_ROWS: usize = 6;

/// The words that follow the name of the rule set.
pub(crate) const NO_FORECAST: &str = "A simulation, not a forecast.";

/// The first screen, without the parts that name a file.
pub(crate) struct Summary {
    /// The title, the alerts and the grids.
    answer: String,
    /// The paragraph on the rates that the simulation assumes; may be empty.
    assumed: String,
    /// Whether the scenario has money that somebody could steal.
    has_money: bool,
}

impl Summary {
    /// Lays out a report. `assumed` has the sentences on the rates that no fact states.
    pub(crate) fn new(report: &RunReport, scenario: &Scenario, assumed: &str) -> Summary {
        let results = report.results;
        let effects = Effects {
            scenario,
            stated_mean: &|id| metric_mean(&results.findings, id),
            differences: &results.differences,
            honest_differences: &results.honest_differences,
        };

        let (heading, mut grids) = opening(report, scenario, MAX_ROWS);
        let has_money = Simulation::new(scenario, 0).world().treasury().is_limited();
        grids.extend(effects.grid());

        let mut answer = heading + &render_grids(&grids);
        answer += &render_uncertain_timeline(scenario, report);
        answer += &render_recovery(scenario, report.recovery);
        Summary { answer, assumed: habits_text::render(assumed), has_money }
    }

    /// Renders the summary up to its lines with paths. `facts` is the table of known facts.
    pub(crate) fn render(&self, facts: &str) -> String {
        let gap = if self.assumed.is_empty() { "" } else { "\n" };
        format!("{}{facts}{gap}{}", self.answer, self.assumed)
    }

    /// Renders the last lines of the screen. `stress` is the command that tests the same rules.
    pub(crate) fn render_ending(&self, out: &Path, has_readme: bool, stress: &str) -> String {
        let start = if has_readme { format!(" (start with {README})") } else { String::new() };
        let mut text = format!("\nResults: {}{start}\n", message_line(&out.to_string_lossy()));
        if self.has_money {
            text += &format!("For the worst thefts, and a remedy: {stress}\n");
        }
        text
    }
}

/// Renders the title, the alerts, and the grids of the honest runs with up to `max_rows` rows.
pub(super) fn render_opening(report: &RunReport, scenario: &Scenario, max_rows: usize) -> String {
    let (heading, grids) = opening(report, scenario, max_rows);
    heading + &render_grids(&grids)
}

/// Returns the title with the alerts, and the grids of the honest runs.
fn opening(report: &RunReport, scenario: &Scenario, max_rows: usize) -> (String, Vec<Grid>) {
    let results = report.results;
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
    };

    let runs = count_of(results.runs.total(), "run");
    let length = duration_words(scenario.clock.days(scenario.horizon));
    let mut title = format!("{}: {runs} of {length}. {NO_FORECAST}", quoted_name(scenario));
    if results.runs.failed() > 0 {
        title += &format!(" {} of the runs failed and are not counted.", results.runs.failed());
    }
    (wrapped(&title, "") + &render_alerts(&answer), answer.grids(max_rows))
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
