//! Text output of `run --all` and `replay`: every metric, grouped by the question that it answers.

use super::timeline_text::{render_recovery, render_timeline};
use super::{balance_text, rights_text, rule_effect, run_summary};
use crate::cli::number_format::{
    aligned_table, in_currency, is_percent, unit_suffix, value, with_unit,
};
use crate::cli::stage_table;
use crate::cli::trace_text::wrapped;
use folkmoot_sweep::execution::RunResults;

use crate::report::RunReport;
use crate::report::run::metric_mean;
use folkmoot_base::format::count_of;
use folkmoot_base::stats::{Interval, Method, Summary};
use folkmoot_base::text::message_line;
use folkmoot_engine::metrics::{Column, Topic, Unit, id, is_formal_power};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::words::length;
use folkmoot_runs::folder::Finding;

/// Metrics that are broken down by cause: the id, the opening words, and the metric and name of
/// each cause.
const CAUSE_BREAKDOWNS: [(&str, &str, [(&str, &str); 3]); 2] = [
    (
        id::CAPTURED,
        "By",
        [
            (id::CAPTURED_BY_HARM, "harm"),
            (id::CAPTURED_BY_CONTROL, "control"),
            (id::CAPTURED_BY_DRAIN, "drain"),
        ],
    ),
    (
        id::SURVIVED,
        "Missing at the end:",
        [
            (id::ENDED_WITHOUT_MONEY, "money"),
            (id::ENDED_WITHOUT_MEMBERS, "members"),
            (id::ENDED_WITHOUT_DECISIONS, "decisions"),
        ],
    ),
];

/// Renders all organisation-wide metrics, and what each stage did. `again` is the command that
/// reproduces them.
pub(crate) fn render(report: &RunReport, scenario: &Scenario, habits: &str, again: &str) -> String {
    let finished = report.results;
    let mut text = run_summary::render_answer(report, scenario, habits, true);
    text += &rule_effect::render_rule(report, scenario);
    text += &rule_effect::render_attack(report, scenario);
    text += &format!(
        "\n{}{}{}",
        wrapped(&message_line(&scenario.question), ""),
        balance_text::render_attack_notice(scenario),
        describe_runs(report, scenario)
    );
    text += &wrapped(&message_line(&scenario.describe_value_unit()), "");

    let plain = finished.findings.iter().filter(|finding| finding.metric.is_plain());
    let rows = plain.map(|finding| (finding.metric.topic, metric_row(finding, finished, scenario)));
    let balance = balance_text::render_table(&report.power_balance, true, balance_text::MAX_GROUPS)
        + &wrapped(&balance_text::legend(&report.power_balance, true), "  ")
        + &balance_text::render_notes(&report.power_notes, "  ")
        + &rights_text::render_full_turnout(report.rights);
    text += &group_by_question(
        rows.collect(),
        &if has_power(finished) { balance + "\n" } else { String::new() },
    );

    text += &render_timeline(scenario, report);
    text += &render_recovery(scenario, report.recovery);
    text += &stage_table::render(scenario, report);
    text + &format!(
        "\nsummary.csv also has metrics for each group and kind of decision.\nTo reproduce: {again}\n"
    )
}

fn has_power(results: &RunResults) -> bool {
    results.findings.iter().any(|finding| is_formal_power(&finding.metric.id))
}

/// States how many runs the figures rest on.
fn describe_runs(report: &RunReport, scenario: &Scenario) -> String {
    let counts = report.results.runs;
    let days = length(scenario.clock, scenario.horizon);
    let runs = count_of(counts.total(), "run");
    format!(
        "{runs} of {days}, seed {}. In brackets: 95 % intervals of the mean over runs.\n",
        scenario.seed
    )
}

/// Renders the metrics of one run with their definitions. `values` has one entry for each column.
pub(crate) fn render_single_run(columns: &[Column], values: &[Option<f64>]) -> String {
    let row = |(column, value): (&Column, &Option<f64>)| {
        let shown = value.map(|value| match column.unit {
            Unit::YesNo => if value > 0.0 { "yes" } else { "no" }.to_owned(),
            unit => with_unit(unit, value),
        });
        [
            format!("  {}", column.id),
            shown.unwrap_or_else(|| "no value".to_owned()),
            column.definition.clone(),
        ]
    };
    let plain = columns.iter().zip(values).filter(|(column, _)| column.is_plain());
    group_by_question(plain.map(|one| (one.0.topic, row(one))).collect(), "")
}

/// Renders rows of metrics under the questions that they answer. `balance` opens the section on
/// power.
fn group_by_question<const N: usize>(mut rows: Vec<(Topic, [String; N])>, balance: &str) -> String {
    rows.sort_by_key(|(topic, _)| topic.rank());
    let section = |rows: &[(Topic, [String; N])]| {
        let opening = if rows[0].0 == Topic::Power { balance } else { "" };
        format!(
            "\n{}\n{opening}{}",
            rows[0].0.question(),
            aligned_table(rows.iter().map(|(_, row)| row))
        )
    };
    rows.chunk_by(|one, next| one.0 == next.0).map(section).collect()
}

/// Returns a metric's row: its id, mean, interval and definition.
fn metric_row(finding: &Finding, finished: &RunResults, scenario: &Scenario) -> [String; 4] {
    let metric = &finding.metric;
    let name = format!("  {}", metric.id);
    let definition = metric.definition.clone();
    let Some(summary) = &finding.summary else {
        return [name, "no value".to_owned(), "(undefined here)".to_owned(), definition];
    };
    let missing = finished.runs.ok.saturating_sub(summary.n as u64);
    let note = if missing > 0 {
        format!(" (No value in {}.)", count_of(missing, "run"))
    } else {
        String::new()
    };
    let note = note
        + &describe_causes(&metric.id, &finished.findings)
        + &name_stage(&metric.id, scenario).unwrap_or_default();
    let mean = in_currency(&scenario.currency, metric.unit, &with_unit(metric.unit, summary.mean));
    [name, mean, format_interval(metric.unit, summary), definition + &note]
}

/// Names the stage in which a metric measures the inequality of votes; `None` for other metrics.
fn name_stage(id: &str, scenario: &Scenario) -> Option<String> {
    let (source, stage) = scenario
        .weighed_stage()
        .filter(|_| [id::GINI_WEIGHT, id::HHI_WEIGHT, id::THEIL_WEIGHT].contains(&id))?;
    let kind = &scenario.kinds[scenario.sources[source.idx()].kind.idx()];
    let when = if scenario.live_changes().is_empty() { "Here" } else { "On day 0" };
    Some(format!(" {when}: step `{}` of `{}`.", kind.route[stage.idx()].name, kind.name))
}

/// Lists the causes of a metric with their shares of runs; empty if it has none.
fn describe_causes(id: &str, findings: &[Finding]) -> String {
    let Some((_, start, parts)) = CAUSE_BREAKDOWNS.iter().find(|(of, ..)| *of == id) else {
        return String::new();
    };
    let part = |(id, name): &(&str, &str)| {
        let share = metric_mean(findings, id).filter(|share| *share > 0.0)?;
        Some(format!("{name} in {}", with_unit(Unit::Share, share)))
    };
    let parts: Vec<String> = parts.iter().filter_map(part).collect();
    if parts.is_empty() { String::new() } else { format!(" {start} {} of runs.", parts.join(", ")) }
}

/// Formats the interval, or the one-sided bound if all runs agree.
fn format_interval(unit: Unit, summary: &Summary) -> String {
    let Some(Interval { low, high, method }) = summary.interval else {
        return if summary.n == 1 { "(one run)" } else { "(same in all runs)" }.to_owned();
    };
    let percent = if is_percent(unit) { unit_suffix(Unit::Share) } else { "" };
    if method == Method::ExactBound {
        if low <= 0.0 {
            format!("(up to {}{percent})", value(unit, high))
        } else {
            format!("(at least {}{percent})", value(unit, low))
        }
    } else if high <= low {
        "(in every run)".to_owned()
    } else {
        format!("({} to {})", value(unit, low), value(unit, high))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_engine::metrics::Columns;
    use folkmoot_runs::folder::Statistics;

    #[test]
    fn what_made_it_so_is_reported_by_the_runs_in_which_it_did() {
        let columns =
            Columns::of(&Scenario::load("scenarios/partnership.toml").expect("a shipped scenario"));
        let describe = |id: &str, runs: &[(&str, [f64; 4])]| {
            let finding = |(id, values): &(&str, [f64; 4])| {
                let column = columns.all().find(|column| column.id == *id).expect("it is measured");
                Statistics::of(&mut values.clone(), column.unit.kind()).about(column)
            };
            describe_causes(id, &runs.iter().map(finding).collect::<Vec<Finding>>())
        };

        let never = [0.0; 4];
        let once = [0.0, 1.0, 0.0, 0.0];
        let always = [1.0; 4];
        let by = [
            ("captured_by_harm", always),
            ("captured_by_control", never),
            ("captured_by_drain", once),
        ];
        assert_eq!(describe("captured", &by), " By harm in 100 %, drain in 25.0 % of runs.");

        let missing = [
            ("ended_without_money", once),
            ("ended_without_members", never),
            ("ended_without_decisions", always),
        ];
        assert_eq!(
            describe("survived", &missing),
            " Missing at the end: money in 25.0 %, decisions in 100 % of runs."
        );
        assert_eq!(describe("survived", &[("ended_without_money", never)]), "");
        assert_eq!(describe("exits", &by), "");
    }
}
