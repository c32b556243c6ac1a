//! The sections of a run's summary on change: the timeline, and the recovery from a change.

use crate::cli::number_format::{aligned_table, header_row};
use crate::cli::trace_text::wrapped;
use crate::report::RunReport;
use folkmoot_base::format::{self, count_of, count_with};
use folkmoot_engine::metrics::Milestone;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::words::joined;
use folkmoot_sweep::execution::{Recovery, RecoveryStatus};

/// Renders the timeline; it is empty without changes, and if no run finished.
pub(crate) fn render_timeline(scenario: &Scenario, report: &RunReport) -> String {
    render_milestones(scenario, report, &report.timeline.iter().collect::<Vec<_>>())
}

/// Renders the timeline without the changes whose day the file itself sets.
pub(crate) fn render_uncertain_timeline(scenario: &Scenario, report: &RunReport) -> String {
    let is_scheduled = |milestone: &Milestone| {
        let change = scenario.changes.iter().find(|it| it.name == milestone.change);
        let is_unconditional = change
            .is_some_and(|it| it.when.is_empty() && it.chance.is_none() && it.proposed.is_none());
        let has_one_day = milestone.day_range.is_none_or(|[early, late]| early >= late);
        is_unconditional && has_one_day && milestone.share_of_runs >= 1.0
    };
    let uncertain: Vec<_> = report.timeline.iter().filter(|it| !is_scheduled(it)).collect();
    render_milestones(scenario, report, &uncertain)
}

fn render_milestones(scenario: &Scenario, report: &RunReport, shown: &[&Milestone]) -> String {
    if shown.is_empty() || report.results.runs.ok == 0 {
        return String::new();
    }
    let day = |day: f64| format::trimmed(day, 0);
    let row = |milestone: &Milestone| {
        let range =
            milestone.day_range.map(|range| range.map(day)).filter(|[early, late]| early != late);
        vec![
            format!("  {}", scenario.called(&milestone.change)),
            format::whole_percent(milestone.share_of_runs),
            milestone.median_day.map_or("never".to_owned(), |it| format!("day {}", day(it))),
            range.map_or("that day".to_owned(), |[early, late]| format!("days {early} to {late}")),
        ]
    };
    let head =
        header_row("  Change,Chance that it happens,Typical start,Start in nine runs of ten");
    format!(
        "\nWhen do the planned changes begin? (simulated)\n{}",
        aligned_table(std::iter::once(head).chain(shown.iter().copied().map(row)))
    )
}

/// Renders the recovery from the changes that `without` names; it is empty if that names anything
/// else.
pub(crate) fn render_recovery(scenario: &Scenario, recovery: &[Recovery]) -> String {
    let Some(first) = recovery.first() else { return String::new() };
    let names = scenario
        .changes_under_study()
        .into_iter()
        .map(|id| format!("`{}`", scenario.changes[id.idx()].name));
    let heading = format!(
        "\nHow long does it take to recover from {}?\n",
        joined(&names.collect::<Vec<String>>(), "and")
    );
    if first.status == RecoveryStatus::NeverBegan {
        return heading + "  It began in no run.\n";
    }

    let definition = format!(
        "recovery_days is the time from the beginning of the change until the mean gap between runs with and without it stays \
         below a tenth of its peak; {}.",
        count_with(first.n, "pair of runs", "pairs of runs")
    );
    heading
        + &recovery
            .iter()
            .map(describe_recovery)
            .chain([definition])
            .map(|line| wrapped(&line, "  "))
            .collect::<String>()
}

fn describe_recovery(found: &Recovery) -> String {
    let days = |days: Option<f64>| count_of(days.unwrap_or(0.0).round() as usize, "day");
    let [peak, last] = [found.peak_gap, found.final_gap]
        .map(|gap| format::signed(&format::significant(gap.unwrap_or(0.0))));
    let gaps = format!("The gap peaks at {peak} and is {last} after {}", days(found.followed_days));
    let finding = match found.status {
        RecoveryStatus::Recovered => {
            format!("recovers after {}. {gaps}.", days(found.recovery_days))
        }
        RecoveryStatus::NotRecovered => format!("does not recover within the run. {gaps}."),
        RecoveryStatus::Unclear => {
            format!("more or longer runs are needed to tell whether it recovers. {gaps}.")
        }
        RecoveryStatus::WithinNoise | RecoveryStatus::NeverBegan => {
            "the gap is within noise, so there is no recovery to measure.".to_owned()
        }
    };
    format!("{}: {finding}", found.metric)
}
