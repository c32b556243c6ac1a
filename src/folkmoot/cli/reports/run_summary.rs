//! The first screen of `run`: the answer, the power table, throughput and loss, within a fixed
//! number of lines.

use super::balance_text;
use super::rule_effect::{describe_loss, describe_rule_effect, labelled};
use super::run_text::{caveats, describe_runs, format_interval, metric_mean, opening};
use super::timeline_text::{render_recovery, render_timeline};
use crate::cli::number_format::{aligned_table, value, with_unit};
use crate::cli::trace_text::wrapped;
use crate::metrics::{NET_LOSS, Unit, control_metrics, name};
use crate::report::RunReport;
use crate::scenario::Scenario;
use crate::text::message_line;
use std::path::Path;

/// With the message that names the result folder, a screen has 45.
const MAX_LINES: usize = 44;

/// The power table has at least this many groups, however long the rest is.
const MIN_GROUPS: usize = 4;

const THROUGHPUT: [&str; 4] =
    ["delivered_value_per_month", "decisions_per_month", "delay_median_days", "delay_p90_days"];

/// Renders the summary. `out` is the result folder, and `again` the command that reproduces it.
pub(crate) fn render(report: &RunReport, scenario: &Scenario, out: &Path, again: &str) -> String {
    let answer = opening(report, scenario)
        + &caveats(&report.results.findings, scenario)
        + &rule_effect(report, scenario);
    let notes = balance_text::render_notes(&report.power_notes, "  ");
    let mut results = section("How much gets done?", &THROUGHPUT, report);
    if metric_mean(&report.results.findings, THROUGHPUT[0]).is_some() {
        results += &wrapped(&message_line(&scenario.describe_value_unit()), "  ");
    }
    if scenario.organisation.adversary.is_some() {
        let recovers = control_metrics([scenario]).contains(&NET_LOSS);
        // An attack that steals nothing may still take control.
        let capture = (metric_mean(&report.results.findings, "drained_share") <= Some(0.0))
            .then_some("captured");
        let ids = Vec::from_iter(
            ["drained_share"].into_iter().chain(recovers.then_some(NET_LOSS)).chain(capture),
        );
        results += &section("What does the attack cost?", &ids, report);
    }
    let plots = out.join("plots");
    let (what, folder) = if plots.is_dir() { ("Plots", plots.as_path()) } else { ("Tables", out) };
    let closing = format!(
        "\n{}{what}: {}\nTo reproduce: {again}\nAdd --resume --all to print every metric and stage without simulating again.\n",
        describe_runs(report, scenario),
        message_line(&folder.to_string_lossy()),
    );
    let table = |n_groups| {
        "\nWho holds power?\n".to_owned()
            + &balance_text::render_table(&report.power_balance, false, n_groups)
    };
    let n_lines = |parts: &[&str]| parts.iter().map(|part| part.lines().count()).sum::<usize>();
    let room = MAX_LINES.saturating_sub(n_lines(&[&answer, &notes, &results, &closing]));
    let mut tables = (MIN_GROUPS..=balance_text::MAX_GROUPS).rev().map(table);
    let table = tables.find(|table| n_lines(&[table]) <= room).unwrap_or_else(|| table(MIN_GROUPS));
    let mut room = room.saturating_sub(n_lines(&[&table]));
    let legend = wrapped(&balance_text::legend(&report.power_balance, false), "  ");
    let [recovery, legend, timeline] =
        [render_recovery(scenario, report.recovery), legend, render_timeline(scenario, report)]
            .map(|part| {
                let Some(left) = room.checked_sub(n_lines(&[&part])) else { return String::new() };
                room = left;
                part
            });
    [answer, table, legend, notes, results, timeline, recovery, closing].concat()
}

/// States the effect of the rule under study with nobody dishonest, and then on the attack.
fn rule_effect(report: &RunReport, scenario: &Scenario) -> String {
    if scenario.without.is_empty() {
        return String::new();
    }
    let (results, controls) = (report.results, control_metrics([scenario]));
    let effect = |differences| {
        describe_rule_effect(&scenario.without, differences, &controls, &scenario.currency)
    };
    if results.honest_differences.is_empty() {
        return format!("\n{}", wrapped(&effect(&results.differences), ""));
    }
    let honest = labelled("With nobody dishonest", &effect(&results.honest_differences));
    let attacked = describe_loss(&scenario.without, &results.differences, &controls)
        .map(|loss| labelled("Under attack", &loss));
    format!("\n{honest}{}", attacked.unwrap_or_default())
}

/// Renders the metrics that have a value under a heading, each with its interval.
fn section(heading: &str, ids: &[&str], report: &RunReport) -> String {
    let row = |id: &&str| {
        let finding = report.results.findings.iter().find(|finding| finding.metric.id == *id)?;
        let (unit, summary) = (finding.metric.unit, finding.summary.as_ref()?);
        // The names of rates say their period.
        let is_rate = matches!(unit, Unit::PerMonth | Unit::MeritPerMonth);
        let mean = if is_rate { value(unit, summary.mean) } else { with_unit(unit, summary.mean) };
        let n_missing = report.results.runs.ok.saturating_sub(summary.n as u64);
        let missing = if n_missing > 0 {
            format!("no value in {n_missing} of the runs")
        } else {
            String::new()
        };
        Some([format!("  {}", name(id)), mean, format_interval(unit, summary), missing])
    };
    let rows = Vec::from_iter(ids.iter().filter_map(row));
    if rows.is_empty() { String::new() } else { format!("\n{heading}\n{}", aligned_table(rows)) }
}
