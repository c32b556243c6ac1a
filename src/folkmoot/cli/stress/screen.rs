//! The report of `stress`: one screen, and the same as a page and a plot.

use super::tables::{self, FAILED_PLAN, PAGE, REMEDY};
use super::text::{Renderer, paragraph};
use crate::cli::command_line::Line;
use crate::cli::reports::authority_text::render_rows;
use crate::cli::{Output, habits_text};
use crate::export::brief::stress_html;
use crate::export::{Chart, LossRow, Picture};
use crate::report::stress::{Attacks, StressReport};
use crate::stress::words::{ShownAttack, Summary, verb};
use crate::stress::{LeftOut, Remedies, Vulnerabilities};
use crate::text::{capital, visible, width};
use folkmoot_base::format::{count, count_of};

/// The lines of the screen, without the command that reproduces it.
const MAX_LINES: usize = 38;

/// The columns of the people, and of each loss.
const PEOPLE_WIDTH: usize = 62;
const LOSS_WIDTH: usize = 17;

impl<'a> Renderer<'a> {
    /// Returns the finished report with its files.
    pub(super) fn search_output(&self, report: &StressReport<Attacks>) -> Output<'a> {
        let Attacks { attacks, remedies, .. } = &report.findings;
        let summary = || self.summary(attacks, remedies.as_ref());

        let mut text =
            self.render_screen(summary(), attacks) + &self.render_failures(&report.failed_plans);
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
        Summary { habits: self.habits.to_owned(), ..self.words().summary(found, remedies) }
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
        if summary.rows.is_empty() {
            return output;
        }

        let row = |row: &ShownAttack| LossRow {
            people: capital(&people(row)),
            losses: row.losses.clone(),
        };
        let remedy = summary.changes.iter().map(|change| format!("The remedy: {change} "));
        output.picture(
            "loss",
            Picture {
                title: summary.answer[0].trim_end_matches('.').to_owned(),
                question: summary.title.clone(),
                note: format!("{}{basis} A better attack may exist.", remedy.collect::<String>()),
                command: self.plot_command,
                drawn: Chart::Losses(
                    summary.headings.clone(),
                    summary.rows.iter().map(row).collect(),
                ),
            },
        )
    }

    /// Renders the screen, with as many changed rows of the table of who decides what as fit.
    pub(super) fn render_screen(&self, mut summary: Summary, found: &Vulnerabilities) -> String {
        loop {
            let screen = self.render_attacks(&summary)
                + &render_remedy(&summary)
                + &self.render_notes(&summary, found);
            if self.all
                || screen.lines().count() <= MAX_LINES
                || summary.changed_rows.rows.pop().is_none()
            {
                return screen;
            }
        }
    }

    fn render_attacks(&self, summary: &Summary) -> String {
        let mut text =
            paragraph(&summary.title, "") + "\n" + &paragraph(&summary.answer.join(" "), "");
        if summary.rows.is_empty() {
            return text;
        }

        let mut headings: Vec<String> =
            summary.headings.iter().map(|it| (*it).to_owned()).collect();
        headings[0] = format!("{} {}", verb(self.terms.goal), headings[0]);
        text += &format!("\n{}", render_line("who is dishonest", &headings));
        for row in &summary.rows {
            let losses: Vec<String> = row.losses.iter().map(|(words, _)| words.clone()).collect();
            let people = people(row);
            if width(&people) <= PEOPLE_WIDTH {
                text += &render_line(&people, &losses);
                text += &paragraph(&row.way, "      ");
            } else {
                text += &render_line(row.label, &losses);
                text += &paragraph(&format!("{}: {}", row.people, row.way), "      ");
            }
        }

        if !summary.aftermath.is_empty() {
            text += &paragraph(&summary.aftermath, "");
        }
        text
    }

    fn render_notes(&self, summary: &Summary, found: &Vulnerabilities) -> String {
        let mut text = format!("\n{}", paragraph(&summary.limits, ""));
        text += &habits_text::render(&summary.habits);
        if let Some(first) = found.holes.first() {
            let trace = Line::new("trace").words([self.folder.join("attack-1.toml").display()]);
            text += &format!(
                "Watch it: {}\n",
                trace.option("--replicate", [first.typical_replicate]).0
            );
        }

        let remedy = if summary.changes.is_empty() {
            String::new()
        } else {
            format!(", and the rules in {REMEDY}")
        };
        let more = if self.all { "" } else { " More: --all" };
        text + &format!("The page to hand over is {PAGE}{remedy}.{more}\n")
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

fn people(row: &ShownAttack) -> String {
    if row.people.is_empty() {
        row.label.to_owned()
    } else {
        format!("{}: {}", row.label, row.people)
    }
}

fn render_line(people: &str, losses: &[String]) -> String {
    let spaces = |text: &str, room: usize| " ".repeat(room.saturating_sub(width(text)).max(1));
    let people = visible(people);
    let losses: String = losses.iter().map(|it| spaces(it, LOSS_WIDTH) + &visible(it)).collect();
    format!("  {people}{}{losses}\n", spaces(&people, PEOPLE_WIDTH + 1))
}

fn render_remedy(summary: &Summary) -> String {
    if summary.assessment.is_empty() {
        return String::new();
    }

    let heading = if summary.changes.is_empty() { "No remedy was found" } else { "Recommended" };
    let indented = |all: &[String]| all.iter().map(|it| paragraph(it, "  ")).collect::<String>();
    let table = render_rows(&summary.changed_rows);
    let rows: String = table.split_inclusive('\n').skip(1).collect();
    format!("\n{heading}\n{}{rows}{}", indented(&summary.changes), indented(&summary.assessment))
}
