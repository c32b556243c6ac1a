//! Text output of `sweep`: the finding for each reported metric, then a row per setting.

use crate::cli::number_format::{
    aligned_table, more_line, n_listed, standing_mark, value, with_unit,
};
use crate::cli::trace_text::{wrapped, wrapped_after};
use crate::experiment::sweep::SweepResults;
use crate::export::brief::alerts::describe_suppositions;
use crate::export::survey::shown_settings;
use crate::export::sweep::SweepSummary;
use crate::folder::Statistics;
use crate::metrics::{Better, Column, Unit, name};
use crate::plan::{Plan, Point};
use crate::report::evidence::{Evidence, finding_lines, is_testable};
use crate::stats::RankedSetting;
use crate::tables::Measure;
use crate::text::visible;
use folkmoot_base::format::{self, count_of};
use folkmoot_study::experiment::finding::attack_clause;
use std::collections::BTreeSet;

/// Renders the requested analyses, or else a finding per metric; then the design, and the table
/// unless an analysis has its own.
pub(crate) fn render(
    plan: &Plan,
    swept: &SweepSummary,
    finished: &SweepResults,
    answers: &[String],
    again: &str,
) -> String {
    let is_plain = answers.is_empty();
    let question = wrapped(&visible(&plan.question), "");
    let answer =
        if is_plain { question + "\n" + &render_findings(plan, swept) } else { answers.join("\n") };
    let mut text =
        answer + &render_alerts(plan, swept) + "\n" + &describe_runs(plan, swept, finished);
    if is_plain || !plan.asked.depends && plan.asked.baseline.is_empty() {
        text += &format!("\n{}", settings_table(plan, swept));
    }
    if is_plain
        && has_testable_metric(swept)
        && reported_columns(plan).any(|column| column.better != Better::Neither)
    {
        text += "\n* best mean; ~ not significantly worse. Unmarked settings are worse than the best (95 % simultaneous \
             confidence).\n";
    }
    text + &format!("\nAll points and metrics are in summary.csv.\nTo reproduce: {again}\n")
}

/// Says at how many points the money runs out or quorums are missed, and who attacks.
fn render_alerts(plan: &Plan, swept: &SweepSummary) -> String {
    let attack = attack_clause(&[&plan.base]).map(|attack| {
        format!("The runs include an attack, in which {attack}, unless a setting changes that.")
    });

    let mut sentences: Vec<String> = attack.into_iter().collect();
    sentences.extend(swept.describe_failures(plan));
    sentences.extend(describe_suppositions(&[&plan.base], &[]));
    if sentences.is_empty() { String::new() } else { wrapped(&visible(&sentences.join(" ")), "") }
}

fn reported_columns(plan: &Plan) -> impl Iterator<Item = &Column> {
    plan.reported.iter().map(|&place| &plan.columns[place])
}

/// Whether differences between settings can be tested for any metric.
fn has_testable_metric(swept: &SweepSummary) -> bool {
    swept.sights.iter().any(|sights| is_testable(sights))
}

/// One sentence for each reported metric, and any warning.
fn render_findings(plan: &Plan, swept: &SweepSummary) -> String {
    let levers: Vec<&str> =
        plan.levers().into_iter().map(|axis| plan.axes[axis].short.as_str()).collect();
    let settings = &swept.settings.cells;
    let one = |(&column, sights): (&usize, &Vec<RankedSetting>)| {
        let runs: Vec<[usize; 2]> =
            (0..settings.len()).map(|setting| run_counts(swept, setting, column)).collect();
        let measure =
            &Measure { id: name(&plan.columns[column].id), ..Measure::from(&plan.columns[column]) };
        finding_lines(&Evidence { measure, sights, runs: &runs, levers: levers.clone(), settings })
    };
    plan.reported
        .iter()
        .zip(&swept.sights)
        .map(one)
        .collect::<String>()
        .lines()
        .map(|line| wrapped_after("", line, "  "))
        .collect()
}

/// Runs of a setting: those with a value in a column, and those with one in any, which are all that
/// did not fail.
fn run_counts(swept: &SweepSummary, setting: usize, column: usize) -> [usize; 2] {
    let n = |answer: &Statistics| answer.summary.map_or(0, |summary| summary.n);
    let of = |count: &dyn Fn(&Vec<Statistics>) -> usize| {
        swept.settings.points(setting).map(|(_, point)| count(&swept.points[point])).sum()
    };
    [of(&|answers| n(&answers[column])), of(&|answers| answers.iter().map(n).max().unwrap_or(0))]
}

/// Describes the design and the runs.
fn describe_runs(plan: &Plan, swept: &SweepSummary, finished: &SweepResults) -> String {
    let runs = finished.runs.total();
    let seed = plan.base.seed;
    let days = plan.base.clock.days(plan.base.horizon);
    let mut text = format!(
        "{}: {}, {} runs of {days} days, seed {seed}.",
        plan.name,
        describe_design(plan),
        format::count(runs)
    );
    if swept
        .sights
        .iter()
        .flatten()
        .any(|sight| sight.summary.is_some_and(|summary| summary.interval.is_some()))
    {
        text += &format!(
            " In brackets: 95 % intervals of the mean over {}.",
            swept.settings.over.word()
        );
    }
    text += "\n";
    if plan.value_unit().is_some()
        && reported_columns(plan).any(|column| column.unit == Unit::MeritPerMonth)
    {
        text += &format!("{}\n", plan.base.describe_value_unit());
    }
    if finished.runs.failed() > 0 {
        text += &format!("{} runs failed and are not counted below.\n", finished.runs.failed());
    }
    if let n @ 1.. = finished.not_reached {
        text += &format!(
            "{n} points reached the maximum number of replicates before their interval was narrow enough.\n"
        );
    }
    text
}

/// A row per setting of the levers, a column per reported metric.
fn settings_table(plan: &Plan, swept: &SweepSummary) -> String {
    let columns: Vec<&Column> = reported_columns(plan).collect();
    let marked = has_testable_metric(swept);
    let names = plan.levers().into_iter().map(|axis| plan.axes[axis].short.clone());
    let header = names.chain(columns.iter().map(|column| name(&column.id)));
    let mut rows: Vec<Vec<String>> = vec![header.collect()];
    let n = n_listed(swept.settings.len());
    for (setting, values) in shown_settings(&swept.settings.cells[..n]).into_iter().enumerate() {
        let sights = swept
            .sights
            .iter()
            .zip(&columns)
            .map(|(sights, column)| mean_cell(&sights[setting], column.unit, marked));
        rows.push(values.into_iter().chain(sights).collect());
    }
    aligned_table(rows) + &more_line(swept.settings.len(), n, "more settings in summary.csv")
}

fn mean_cell(sight: &RankedSetting, unit: Unit, marked: bool) -> String {
    let Some(summary) = sight.summary else { return "no value".to_owned() };
    let mark = if marked { standing_mark(sight) } else { "" };
    let interval = summary.interval.map(|interval| {
        format!(" ({} to {})", value(unit, interval.low), value(unit, interval.high))
    });
    format!("{}{}{mark}", with_unit(unit, summary.mean), interval.unwrap_or_default())
}

/// How many settings of how many levers there are, and of how many worlds.
pub(crate) fn describe_design(plan: &Plan) -> String {
    let distinct =
        |of: fn(&Point) -> usize| plan.points.iter().map(of).collect::<BTreeSet<usize>>().len();
    let settings = count_of(distinct(|point| point.lever), "setting");
    let n_worlds = distinct(|point| point.world);
    let worlds = if n_worlds > 1 { format!(" in {n_worlds} worlds") } else { String::new() };
    format!("{settings} of {}{worlds}", count_of(plan.levers().len(), "lever"))
}
