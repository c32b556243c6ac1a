//! The report of `stress`: one screen, and the same as a page and a plot.

use super::tables::{self, FAILED_PLAN, PAGE, REMEDY};
use super::text::{Renderer, paragraph};
use crate::cli::command_line::Line;
use crate::cli::reports::authority_text::render_rows;
use crate::cli::{Output, habits_text};
use crate::export::brief::stress_html;
use crate::export::{Chart, LossRow, Picture};
use crate::report::stress::{Attacks, StressReport};
use crate::stress::words::{Section, ShownAttack, Summary, leading_line};
use crate::stress::{LeftOut, Remedies, Vulnerabilities};
use crate::text::{capital, visible, width};
use folkmoot_base::format::{count, count_of, words};

/// The most lines of the screen, not counting the command that reproduces it.
const MAX_LINES: usize = 38;

/// The width of a row of the table in characters, without its margin.
const TABLE_WIDTH: usize = 98;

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

    /// Renders the screen, and leaves to the page what does not fit.
    pub(super) fn render_screen(&self, mut summary: Summary, found: &Vulnerabilities) -> String {
        let mut is_cut = false;
        loop {
            let screen = self.render_attacks(&summary)
                + &render_remedy(&summary)
                + &self.render_notes(&summary, found, is_cut);
            if self.all || screen.lines().count() <= MAX_LINES || !shorten(&mut summary) {
                return screen;
            }
            is_cut = true;
        }
    }

    fn render_attacks(&self, summary: &Summary) -> String {
        let mut text = paragraph(&summary.marked(&summary.title), "")
            + "\n"
            + &paragraph(&summary.answer.join(" "), "");
        if summary.sections.is_empty() {
            return text;
        }

        text += &render_table(summary);

        if !summary.aftermath.is_empty() {
            text += &paragraph(&summary.aftermath, "");
        }
        text
    }

    fn render_notes(&self, summary: &Summary, found: &Vulnerabilities, is_cut: bool) -> String {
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

        text + &paragraph(&self.describe_next_steps(summary, is_cut), "")
    }

    /// Names the files and the options that show more. A full screen has one line for them.
    fn describe_next_steps(&self, summary: &Summary, is_cut: bool) -> String {
        let mut next = if is_cut {
            format!("Details: {PAGE}, or --force --all.")
        } else if summary.is_unfinished {
            format!("The page so far is {PAGE}.")
        } else {
            format!("The page to hand over is {PAGE}.")
        };
        if !summary.changes.is_empty() {
            next += &format!(" Rules: {REMEDY}.");
        }
        if !is_cut && !self.all {
            next += " More: --force --all.";
        }
        if self.terms.runs == 0 {
            next += " Search more: --force --search-runs 4000";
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

/// Drops the least needed detail from the summary, and returns whether there was one. The changed
/// rows are dropped together, because a few would be taken for all.
fn shorten(summary: &mut Summary) -> bool {
    if !std::mem::take(&mut summary.changed_rows).rows.is_empty() {
        return true;
    }

    // An assumed sum means little without the size of its requests, so only rings lose theirs.
    let mut rows = summary.sections.iter_mut().flat_map(|section| &mut section.rows);
    if let Some(ring) = rows.rfind(|row| !row.allowed.is_empty() && !row.way.is_empty()) {
        ring.way.clear();
        return true;
    }
    if !std::mem::take(&mut summary.aftermath).is_empty() {
        return true;
    }

    let mut rows = summary.sections.iter_mut().flat_map(|section| &mut section.rows);
    let compared = rows.rfind(|row| row.losses.len() > 1 && !row.way.is_empty());
    compared.map(|row| row.way.clear()).is_some()
}

/// Renders the sections. Those with the same columns share their headings and widths.
fn render_table(summary: &Summary) -> String {
    let mut text = String::new();
    for alike in summary.sections.chunk_by(|one, other| one.headings() == other.headings()) {
        let rows = || alike.iter().flat_map(|section| &section.rows);
        let has_limits = rows().any(|row| !row.allowed.is_empty());
        let mut headings = vec![if has_limits { "limits allow" } else { "" }.to_owned()];
        headings.extend(alike[0].headings().into_iter().map(str::to_owned));

        let mut widths: Vec<usize> = headings.iter().map(|it| width(it)).collect();
        for row in rows() {
            for (most, cell) in widths.iter_mut().zip(cells(row)) {
                *most = width(&cell).max(*most);
            }
        }

        text += "\n";
        for section in alike {
            text += &render_section(section, &std::mem::take(&mut headings), &widths);
        }
    }
    text
}

fn render_section(section: &Section, headings: &[String], widths: &[usize]) -> String {
    let mut text = render_line(&capital(section.heading), "", headings, widths);
    for row in &section.rows {
        text += &render_line(&row.name(), "  ", &cells(row), widths);
        if !row.way.is_empty() {
            text += &paragraph(&row.way, "      ");
        }
    }
    if !section.note.is_empty() {
        text += &paragraph(&section.note, "  ");
    }
    text
}

fn cells(row: &ShownAttack) -> Vec<String> {
    [&row.allowed].into_iter().chain(row.losses.iter().map(|(words, _)| words)).cloned().collect()
}

/// Renders a name with its figures. What does not fit beside them goes on in the next line.
fn render_line(name: &str, margin: &str, cells: &[String], widths: &[usize]) -> String {
    let mut figures = String::new();
    for (cell, room) in cells.iter().zip(widths) {
        figures += &(" ".repeat(room + 2 - width(cell)) + &visible(cell));
    }

    let figures = figures.trim_start();
    let room = TABLE_WIDTH.saturating_sub(width(figures));
    let name = visible(name);
    let mut words = words(&name).into_iter().peekable();
    let mut first = format!("{margin}{}", words.next().unwrap_or_default());
    while let Some(word) = words.next_if(|word| width(&first) + width(word) < room) {
        first += &format!(" {word}");
    }

    let gap = " ".repeat(room.saturating_sub(width(&first)) + 2);
    let line = format!("{first}{gap}{figures}").trim_end().to_owned() + "\n";
    let rest: Vec<&str> = words.collect();
    if rest.is_empty() { line } else { line + &paragraph(&rest.join(" "), "    ") }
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
