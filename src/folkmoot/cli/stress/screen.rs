//! The report of `stress`: one screen, and the same as a page and a plot.

use super::tables::{self, FAILED_PLAN, PAGE, REMEDY};
use super::text::{Renderer, paragraph};
use crate::cli::command_line::Line;
use crate::cli::reports::form_text::render_grids;
use crate::cli::{Output, habits_text};
use crate::report::stress::{Attacks, StressReport};
use folkmoot_analysis::stress::stress_html;
use folkmoot_analysis::stress::words::{
    APPROVALS_ONLY, Section, ShownAttack, Summary, leading_line,
};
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

        let headings = last.headings();
        let row = |row: &ShownAttack| LossRow {
            people: capital(&row.name()),
            losses: row.losses.clone(),
        };
        let remedy = match &summary.recommendation {
            Some(change) if headings.len() > 1 => format!("The remedy: {change} "),
            _ => String::new(),
        };

        // The bars are simulated sums, so their title is not what the rules allow.
        let title = match leading_line(found) {
            Some(line) => format!("In the simulation, {}", self.words().describe_line(line)),
            None => summary.answer[0].trim_end_matches('.').to_owned(),
        };
        output.picture(
            "loss",
            Picture {
                title: summary.marked(&title),
                question: summary.title.clone(),
                note: format!("{remedy}{basis} A better attack may exist."),
                command: self.plot_command,
                drawn: Chart::Losses(headings.clone(), summary.rows().map(row).collect()),
            },
        )
    }

    /// Renders the screen: the grids of a report with lines, and with `--all` or without any grids
    /// every attack.
    pub(super) fn render_screen(&self, summary: &Summary, found: &Vulnerabilities) -> String {
        let mut text = paragraph(&summary.marked(&summary.title), "");
        if summary.grids.is_empty() {
            text += &format!("\n{}", paragraph(&summary.answer.join(" "), ""));
        } else {
            text.extend(summary.answer.iter().map(|sentence| paragraph(sentence, "")));
            text += &render_grids(&summary.grids);
        }

        let habits = habits_text::render(&self.habits.describe_for_screen(self.all));
        if self.all || summary.grids.is_empty() {
            text += &render_attacks(summary);
            text += &render_remedy(summary);
            text += &format!("\n{}{habits}", paragraph(&summary.limits, ""));
            text += &self.render_trace_command(found);
        } else {
            text += &format!("\n{APPROVALS_ONLY}\n{habits}");
        }
        text + &paragraph(&self.describe_next_steps(summary), "")
    }

    /// Renders the command that shows the leading attack; empty if there is none.
    fn render_trace_command(&self, found: &Vulnerabilities) -> String {
        let leading =
            leading_line(found).and_then(|line| line.attack.as_ref()).or(found.holes.first());
        let mut files = tables::line_attacks(&found.lines, "line")
            .into_iter()
            .chain(tables::named_attacks(found));
        let Some((stem, attack)) =
            files.find(|(_, it)| leading.is_some_and(|own| std::ptr::eq(own, *it)))
        else {
            return String::new();
        };

        let trace = Line::new("trace").words([self.folder.join(format!("{stem}.toml")).display()]);
        format!("Watch it: {}\n", trace.option("--replicate", [attack.typical_replicate]).0)
    }

    /// Names the files and the options that show more.
    fn describe_next_steps(&self, summary: &Summary) -> String {
        let mut next = if summary.is_unfinished {
            format!("The page so far is {PAGE}.")
        } else {
            format!("Hand over {PAGE}.")
        };
        if summary.recommendation.is_some() {
            next += &format!(" Rules: {REMEDY}.");
        }
        if self.all && self.terms.runs == 0 {
            next += " Wider search: --force --search-runs 4000";
        } else if !self.all && summary.grids.is_empty() {
            next += " More: --force --all";
        } else if !self.all {
            next += " Simulated thefts of each ring: --force --all";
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
    let mut text = render_grids(&grids);
    if !summary.aftermath.is_empty() && !grids.is_empty() {
        text += &paragraph(&summary.aftermath, "");
    }
    text
}

fn render_remedy(summary: &Summary) -> String {
    if summary.recommendation.is_none() && summary.assessment.is_empty() {
        return String::new();
    }

    let mut text = format!("\n{}\n", summary.remedy_heading());
    text.extend(summary.recommendation.iter().map(|change| paragraph(change, "  ")));
    text.extend(summary.assessment.iter().map(|it| paragraph(it, "  ")));

    let mut grids: Vec<_> = summary.changed_steps.iter().cloned().collect();
    grids.extend(summary.sections_under_remedy.iter().map(Section::grid));
    text + &render_grids(&grids)
}
