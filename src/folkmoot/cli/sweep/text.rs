//! Text output of `sweep`: the finding for each reported metric, then a row per setting.

use crate::cli::habits_text;
use crate::cli::number_format::{aligned_table, more_line, n_listed, with_unit};
use crate::cli::reports::form_text::render_grids;
use crate::cli::reports::sweep_findings::{render_effect, render_paragraph, render_refusals};
use crate::cli::trace_text::wrapped_after;
use crate::report::evidence::{Evidence, interval_text};
use folkmoot_analysis::fit::Habits;
use folkmoot_analysis::report::brief::page::alerts::describe_suppositions;
use folkmoot_base::format::{self, count_of};
use folkmoot_base::text::{visible, width};
use folkmoot_engine::metrics::Unit;
use folkmoot_plots::survey::{Response, Survey, THEFTS};
use folkmoot_runs::folder::Statistics;
use folkmoot_runs::plan::Plan;
use folkmoot_sweep::SweepResults;
use folkmoot_sweep::final_tables::sweep::SweepSummary;
use std::collections::BTreeSet;
use std::path::Path;

/// A heading is broken into lines no wider than its column, or than this.
const MIN_HEADING_WIDTH: usize = 12;

/// The most rows of a table in which a reader finds the lowest and the highest figure unaided.
const MAX_ROWS_AT_A_GLANCE: usize = 24;

/// What stands in the place of a figure that failing requests distort.
const OMITTED: &str = "-";

/// A finished sweep, with all that its screen tells.
pub(super) struct SweepScreen<'a> {
    pub plan: &'a Plan,
    pub summary: &'a SweepSummary,
    pub finished: &'a SweepResults,
    pub survey: &'a Survey,
    /// The texts of the analyses that the experiment asks for.
    pub answers: Vec<String>,
    /// Sentences that explain the findings.
    pub notes: Vec<String>,
    /// Sentences on why no side's power moves, if none does.
    pub fixed_power: Vec<String>,
    pub habits: &'a Habits,
    /// The result folder.
    pub folder: &'a Path,
}

impl SweepScreen<'_> {
    /// Renders the requested analyses, or else a finding per metric; then the table of settings,
    /// unless an analysis has its own; and then the design.
    pub(super) fn render(&self, again: &str) -> String {
        let SweepScreen { plan, survey, answers, habits, .. } = self;
        let mut text = if answers.is_empty() { self.render_findings() } else { answers.join("\n") };

        if !answers.is_empty() && plan.asked.baseline.is_empty() {
            text.insert_str(0, &render_refusals(survey));
        }

        // The analysis of a baseline has its own conditions and table.
        let mut notes = Vec::new();
        if answers.is_empty() || plan.asked.baseline.is_empty() {
            if answers.is_empty() || !plan.asked.depends {
                text += &format!("\n{}", settings_table(survey));
                text += &render_paragraph(&[survey.describe_still(&survey.still_metrics())]);
                text += &render_grids(&survey.grids_of_counts());
                notes.extend(survey.describe_replaced());
            }
            notes.push(survey.context.attack.clone());
            if plan.omits_attack {
                let hint = "`--vary capture` adds the attack.";
                notes.push(hint.to_owned());
            }
            notes.extend(survey.context.alerts.clone());
        }

        notes.extend(survey.describe_assumptions());
        notes.extend(self.notes.clone());
        notes.extend(describe_suppositions(&[&plan.base], &[]));

        // Facts that differ stand above the report.
        let habits =
            if habits.has_disagreement() { habits.assumed.clone() } else { habits.describe() };
        text += &format!(
            "\n{}{}{}",
            render_paragraph(&format::distinct(notes)),
            habits_text::render(format!("{habits} {}", survey.context.spending).trim()),
            describe_runs(plan, self.summary, self.finished)
        );

        let plot = self.folder.join("plots/levers.svg");
        let (what, file) = if plot.exists() {
            ("Plot", plot)
        } else {
            ("All points and metrics", self.folder.join("summary.csv"))
        };
        text + &format!("{what}: {}\nTo reproduce: {again}\n", visible(&file.to_string_lossy()))
    }

    fn render_findings(&self) -> String {
        let SweepScreen { plan, summary, survey, .. } = *self;
        let levers: Vec<&str> =
            plan.levers().into_iter().map(|axis| plan.axes[axis].name.as_str()).collect();
        let settings = &summary.settings.cells;

        let mut text = render_paragraph(std::slice::from_ref(&plan.question)) + "\n";
        text += &render_refusals(survey);
        text += &render_paragraph(&self.fixed_power);
        if let Some(absentees) = survey.shown_absentees() {
            text += &wrapped_after("", &visible(&self.describe_effect(absentees)), "  ");
        }

        for seen in survey.metrics_by_effect().into_iter().filter(|seen| !survey.is_still(seen)) {
            let Some(column) = plan.column(&seen.measure.id) else { continue };
            // The alert on undecided requests says why some runs have no wait.
            let is_explained =
                survey.context.has_undecided && seen.measure.unit == Some(Unit::Days);
            let counted = if is_explained { 0..0 } else { 0..settings.len() };
            let runs: Vec<[usize; 2]> = counted.map(|at| run_counts(summary, at, column)).collect();
            let evidence =
                Evidence { name: &seen.label, runs: &runs, levers: levers.clone(), settings };
            let sentence = self.describe_effect(seen);
            text += &render_effect(&sentence, &evidence);
        }
        text.trim_end().to_owned() + "\n"
    }

    /// Says how far a metric moves, and where it is lowest and highest unless a short table shows
    /// that.
    fn describe_effect(&self, seen: &Response) -> String {
        if self.survey.settings.len() <= MAX_ROWS_AT_A_GLANCE {
            return self.survey.describe_range(seen) + ".";
        }
        self.survey.describe_effect(seen)
    }
}

/// Counts a setting's runs that have a value in `column`, and those that have a value in any
/// column, which are all that did not fail.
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
        text += &match swept.settings.over.word() {
            "runs" => " Brackets: 95 % intervals.".to_owned(),
            units => format!(" Brackets: 95 % intervals over {units}."),
        };
    }

    text = render_paragraph(&[text]);

    if finished.runs.failed() > 0 {
        text += &format!("{} runs failed and are not counted.\n", finished.runs.failed());
    }
    if let n @ 1.. = finished.not_reached {
        text += &format!(
            "{n} points reached the maximum number of replicates before their interval was narrow enough.\n"
        );
    }
    text
}

/// Renders a row per setting of the levers, and a column per reported metric.
fn settings_table(survey: &Survey) -> String {
    let n = n_listed(survey.settings.len());
    let metrics = survey.tabled_metrics();
    let mut rows = survey.settings[..n].to_vec();
    for (setting, row) in rows.iter_mut().enumerate() {
        // A part that was taken out is named once.
        for at in (1..row.len()).rev() {
            if survey.absences.contains(&row[at]) && row[..at].contains(&row[at]) {
                row[at].clear();
            }
        }
        row.extend(metrics.iter().map(|seen| mean_cell(survey, seen, setting)));
    }

    let names = survey.levers.iter().map(|it| &it.name).chain(metrics.iter().map(|it| &it.label));
    let mut headings = Vec::new();
    for (column, name) in names.enumerate() {
        let widest = rows.iter().map(|row| width(&row[column])).fold(MIN_HEADING_WIDTH, usize::max);
        headings.push(heading_lines(&visible(name), widest));
    }

    // The last lines of all headings stand side by side.
    let height = headings.iter().map(Vec::len).max().unwrap_or(0);
    for _ in 0..height {
        rows.insert(0, headings.iter_mut().map(|lines| lines.pop().unwrap_or_default()).collect());
    }

    let mut below = more_line(survey.settings.len(), n, "more settings in summary.csv");
    if let Some(present) = survey.present.filter(|at| *at < n) {
        rows[height + present].push("<".to_owned());
        below += &format!("< The rules {}.\n", survey.context.present_word);
    }
    if metrics.iter().any(|seen| seen.omitted.iter().any(|at| *at < n)) {
        below += &format!("{OMITTED} Left out, because failing requests would distort it.\n");
    }
    aligned_table(rows) + &below
}

fn heading_lines(name: &str, widest: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in name.split(' ') {
        match lines.last_mut() {
            Some(line) if width(line) + 1 + width(word) <= widest && !word.starts_with('(') => {
                *line += &format!(" {word}")
            }
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

fn mean_cell(survey: &Survey, seen: &Response, setting: usize) -> String {
    if seen.omitted.contains(&setting) {
        return OMITTED.to_owned();
    }
    let Some(summary) = seen.sights[setting].summary else { return "no value".to_owned() };
    if THEFTS.contains(&seen.measure.id.as_str())
        && summary.mean == 0.0
        && summary.interval.is_some()
    {
        return format!("none in {}", count_of(summary.n, "run"));
    }
    if seen.is_exact {
        return survey.level(seen, summary.mean);
    }
    if seen.measure.unit == Some(Unit::Share) && summary.mean == 0.0 && summary.interval.is_none() {
        return format::whole_percent(0.0);
    }
    if seen.is_index() {
        let whole = |value: f64| format::trimmed(value, 0);
        let mean = whole(summary.mean);
        return match summary.interval.map(|it| [whole(it.low), whole(it.high)]) {
            Some([low, high]) if low != high => format!("{mean} ({low} to {high})"),
            _ => mean,
        };
    }
    with_unit(seen.measure.unit, summary.mean) + &interval_text(seen.measure.unit, summary.interval)
}

/// Says how many distinct settings of how many levers there are, and how many worlds.
pub(crate) fn describe_design(plan: &Plan) -> String {
    let n_levers = plan.levers().len();
    let settings: BTreeSet<&[String]> =
        plan.points.iter().map(|point| &point.values[..n_levers]).collect();
    let worlds: BTreeSet<usize> = plan.points.iter().map(|point| point.world).collect();

    let worlds =
        if worlds.len() > 1 { format!(" in {} worlds", worlds.len()) } else { String::new() };
    format!("{} of {}{worlds}", count_of(settings.len(), "setting"), count_of(n_levers, "lever"))
}
