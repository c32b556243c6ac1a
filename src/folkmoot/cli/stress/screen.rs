//! The report of `stress`: one screen, and the same as a page and a plot.

use super::tables::{self, FAILED_PLAN, PAGE, REMEDY};
use super::text::{Renderer, paragraph};
use crate::cli::command_line::Line;
use crate::cli::reports::authority_text::render_rows;
use crate::cli::reports::form_text::render_grids;
use crate::cli::{Output, habits_text};
use crate::report::stress::{Attacks, StressReport};
use folkmoot_analysis::stress::stress_html;
use folkmoot_analysis::stress::words::{Section, ShownAttack, Summary, leading_line};
use folkmoot_analysis::stress::{LeftOut, Remedies, Vulnerabilities};
use folkmoot_base::format::{count, count_of};
use folkmoot_base::text::capital;
use folkmoot_plots::{Chart, LossRow, Picture};

impl<'a> Renderer<'a> {
    /// Returns the finished report with its files.
    pub(super) fn search_output(&self, report: &StressReport<Attacks>) -> Output<'a> {
        let Attacks { attacks, remedies, .. } = &report.findings;
        let summary = || self.summary(attacks, remedies.as_ref());

        let mut text =
            self.render_screen(&summary(), attacks) + &self.render_failures(&report.failed_plans);
        if self.all {
            text += &self.render_attack_details(attacks);
            text.extend(remedies.iter().map(|it| self.render_rule_changes(attacks, it)));
            text += &self.render_caveats(report);
        }

        let mut output = self.report_output(report, text);
        output = tables::with_left_out(output, report, self.all);
        self.with_files(output, &summary(), attacks, remedies.as_ref())
    }

    pub(super) fn summary(&self, found: &Vulnerabilities, remedies: Option<&Remedies>) -> Summary {
        Summary {
            habits: self.habits.describe_for_board(),
            ..self.words().summary(found, remedies, self.all)
        }
    }

    /// Adds the tables, the scenarios, the page and the plot.
    pub(super) fn with_files(
        &self,
        output: Output<'a>,
        summary: &Summary,
        found: &Vulnerabilities,
        remedies: Option<&Remedies>,
    ) -> Output<'a> {
        let basis = format!(
            "Averages of up to {} runs. A simulation, not a forecast.",
            count(self.terms.replicates)
        );
        let page = stress_html(summary, &basis, self.plot_command);
        let mut output = tables::attach(output, found, remedies).file(PAGE, page.into_bytes());

        let best = remedies.and_then(Remedies::recommended);
        if let Some(text) = best.and_then(|it| it.change.scenario_text(self.scenario)) {
            output = output.file(REMEDY, text.into_bytes());
        }
        let Some(last) = summary.sections.last() else { return output };

        // The comparison with a remedy comes last, and is then the whole picture.
        let headings = last.headings();
        let rows = summary.rows().filter(|row| row.losses.len() == headings.len());

        let row = |row: &ShownAttack| LossRow {
            people: capital(&row.name()),
            losses: row.losses.clone(),
        };
        let remedy = if summary.changes.is_empty() {
            String::new()
        } else {
            format!("The remedy: {} ", summary.changes.join(" "))
        };
        output.picture(
            "loss",
            Picture {
                title: summary.marked(summary.answer[0].trim_end_matches('.')),
                question: summary.title.clone(),
                note: format!("{remedy}{basis} A better attack may exist."),
                command: self.plot_command,
                drawn: Chart::Losses(headings.clone(), rows.map(row).collect()),
            },
        )
    }

    /// Renders the screen: the grids, or with `--all` or without any, the sentences and every
    /// attack.
    pub(super) fn render_screen(&self, summary: &Summary, found: &Vulnerabilities) -> String {
        let mut text = paragraph(&summary.marked(&summary.title), "");
        if self.all || summary.grids.is_empty() {
            text += &render_attacks(summary);
            text += &render_remedy(summary);
        } else if summary.changes.is_empty() {
            text += &render_grids(&summary.grids);
            text += &render_remedy(summary);
        } else {
            let remedy = format!("{}: {}", summary.remedy_heading, summary.changes.join(" "));
            text += &paragraph(&remedy, "");
            text += &render_grids(&summary.grids);
        }
        text + &self.render_notes(summary, found)
    }

    fn render_notes(&self, summary: &Summary, found: &Vulnerabilities) -> String {
        let mut text = format!("\n{}", paragraph(&summary.limits, ""));
        text += &habits_text::render(&self.habits.describe());

        let leading =
            leading_line(found).and_then(|line| line.attack.as_ref()).or(found.holes.first());
        let mut files = tables::line_attacks(&found.lines, "line")
            .into_iter()
            .chain(tables::named_attacks(found));
        if let Some((stem, first)) =
            files.find(|(_, it)| leading.is_some_and(|own| std::ptr::eq(own, *it)))
        {
            let trace =
                Line::new("trace").words([self.folder.join(format!("{stem}.toml")).display()]);
            text += &format!(
                "Watch it: {}\n",
                trace.option("--replicate", [first.typical_replicate]).0
            );
        }

        text + &paragraph(&self.describe_next_steps(summary), "")
    }

    /// Names the files and the options that show more.
    fn describe_next_steps(&self, summary: &Summary) -> String {
        let mut next = if summary.is_unfinished {
            format!("The page so far is {PAGE}.")
        } else {
            format!("Hand over {PAGE}.")
        };
        if !summary.changes.is_empty() {
            next += &format!(" Rules: {REMEDY}.");
        }
        if !self.all {
            next += " More: --force --all.";
        }
        if self.terms.runs == 0 {
            next += " Search: --force --search-runs 4000";
        }
        next
    }

    /// Tells of plans whose runs failed; empty if there are none.
    pub(super) fn render_failures(&self, failed: &LeftOut) -> String {
        if failed.count == 0 {
            return String::new();
        }

        let replay = Line::new("run").words([self.folder.join(FAILED_PLAN).display()]);
        format!(
            "Left out because a run failed: {}. To see why: {}\n",
            count_of(failed.count, "plan"),
            replay.0
        )
    }
}

fn render_attacks(summary: &Summary) -> String {
    let grids: Vec<_> = summary.sections.iter().map(Section::grid).collect();
    let mut text =
        format!("\n{}{}", paragraph(&summary.answer.join(" "), ""), render_grids(&grids));
    if !summary.aftermath.is_empty() && !grids.is_empty() {
        text += &paragraph(&summary.aftermath, "");
    }
    text
}

fn render_remedy(summary: &Summary) -> String {
    if summary.assessment.is_empty() {
        return String::new();
    }

    let heading = summary.remedy_heading;
    let indented = |all: &[String]| all.iter().map(|it| paragraph(it, "  ")).collect::<String>();
    let table = render_rows(&summary.changed_rows);
    let rows: String = table.split_inclusive('\n').skip(1).collect();
    format!("\n{heading}\n{}{rows}{}", indented(&summary.changes), indented(&summary.assessment))
}
