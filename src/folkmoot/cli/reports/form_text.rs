//! Lays out a comparison form for the terminal. Short cells stand in columns, and longer ones one
//! below another, so that no sentence is interleaved with its neighbour.

use crate::cli::trace_text::{wrapped, wrapped_after};
use crate::text::{visible, width};
use folkmoot_study::form::{ComparisonForm, FormCell, FormLine, FormSection};

const LINE_WIDTH: usize = 100;

/// The width of the labels beside two rule sets, and beside more.
const WIDE_LABELS: usize = 44;
const NARROW_LABELS: usize = 36;

/// The width of the first rule set's column of simulated figures. It has no verdict, so it needs
/// less room than the others.
const FIGURE_WIDTH: usize = 14;

/// Renders the names of the rule sets, with their authors' summaries.
pub(crate) fn render_columns(form: &ComparisonForm) -> String {
    let mut text = String::new();
    for column in &form.columns {
        let line = format!("{}: \u{2018}{}\u{2019}. {}", column.side, column.name, column.summary);
        text += &wrapped_after("", &visible(line.trim_end()), "  ");
    }
    text
}

/// Renders the sections with these ids in the given order, skipping any that the form lacks.
pub(crate) fn render_sections(form: &ComparisonForm, ids: &[&str]) -> String {
    let sections = ids.iter().filter_map(|id| form.section(id));
    sections.map(|section| Layout::new(form, section).render(section)).collect()
}

struct Layout {
    /// What each rule set is called in a heading.
    sides: Vec<String>,
    /// The place on the line at which each column begins.
    starts: Vec<usize>,
}

impl Layout {
    fn new(form: &ComparisonForm, section: &FormSection) -> Layout {
        let n_sets = form.columns.len();
        let labels = if n_sets > 2 { NARROW_LABELS } else { WIDE_LABELS };
        let first =
            if section.is_from_rules() { (LINE_WIDTH - labels) / n_sets } else { FIGURE_WIDTH };
        let others = (LINE_WIDTH - labels - first) / (n_sets - 1).max(1);

        let further = (0..n_sets - 1).map(|at| labels + first + at * others);
        Layout {
            sides: form.columns.iter().map(|column| column.side.to_lowercase()).collect(),
            starts: [labels].into_iter().chain(further).collect(),
        }
    }

    fn render(&self, section: &FormSection) -> String {
        let basis =
            if section.basis.is_empty() { String::new() } else { format!(" ({})", section.basis) };
        let title = visible(&format!("{}{basis}", section.title)).into_owned();
        let has_columns = section.lines.iter().any(|line| line.cells[0].clauses.is_empty());

        let mut text = "\n".to_owned();
        if has_columns && self.fit(&self.sides) {
            text += &self.row("", &title, &self.sides);
        } else {
            text += &wrapped(&title, "");
        }

        for lines in section.shown_lines().chunk_by(|one, other| one.heading == other.heading) {
            text += &paragraph(&lines[0].heading, " ");
            text.extend(lines.iter().map(|line| self.render_line(line)));
        }
        text.extend(section.notes.iter().map(|note| paragraph(note, "  ")));
        text
    }

    fn render_line(&self, line: &FormLine) -> String {
        let part = |of: &dyn Fn(&FormCell) -> String| -> Vec<String> {
            line.cells.iter().map(|cell| visible(of(cell).trim_end()).into_owned()).collect()
        };
        let verdict =
            |cell: &FormCell| cell.verdict.as_ref().map(|it| it.text.clone()).unwrap_or_default();
        let with_verdict = |cell: &FormCell| format!("{}  {}", cell.text, verdict(cell));
        let whole = part(&with_verdict);
        let [texts, verdicts, notes] =
            [part(&|it| it.text.clone()), part(&verdict), part(&|it| it.note.clone())];

        let label = visible(&line.label);
        let small_print = paragraph(&line.note, "      ");
        let mut text = if !line.cells[0].clauses.is_empty() {
            paragraph(&label, "  ") + &self.render_clauses(line)
        } else if self.fit(&whole) {
            self.row("  ", &label, &whole)
        } else if self.fit(&texts) && self.fit(&verdicts) {
            self.row("  ", &label, &texts) + &self.row("", "", &verdicts)
        } else {
            // Each note follows its own text, so that a rule set is named only once.
            let texts = part(&|cell| match cell.note.as_str() {
                "" => with_verdict(cell),
                note => format!("{} ({note})", with_verdict(cell).trim_end()),
            });
            return paragraph(&label, "  ") + &self.stacked(&texts) + &small_print;
        };

        if notes.iter().any(|note| !note.is_empty()) {
            let are_in_columns = self.fit(&texts) && self.fit(&notes);
            text += &if are_in_columns { self.row("", "", &notes) } else { self.stacked(&notes) };
        }
        text + &small_print
    }

    /// Renders each sentence on a line of its own, with a star before those that differ.
    fn render_clauses(&self, line: &FormLine) -> String {
        let mut text = String::new();
        for (side, cell) in self.sides.iter().zip(&line.cells) {
            for (at, clause) in cell.clauses.iter().enumerate() {
                let mark = if clause.is_changed { '*' } else { ' ' };
                text += &beside(if at == 0 { side } else { "" }, mark, &visible(&clause.text));
            }
        }
        text
    }

    fn stacked(&self, texts: &[String]) -> String {
        if texts.iter().all(|text| *text == texts[0]) {
            return beside(if texts.len() == 2 { "both" } else { "all" }, ' ', &texts[0]);
        }

        let named = self.sides.iter().zip(texts).filter(|(_, text)| !text.is_empty());
        named.map(|(side, text)| beside(side, ' ', text)).collect()
    }

    fn fit(&self, texts: &[String]) -> bool {
        let ends = self.starts[1..].iter().map(|next| next - 2).chain([LINE_WIDTH]);
        self.starts
            .iter()
            .zip(ends)
            .zip(texts)
            .all(|((start, end), text)| start + width(text) <= end)
    }

    /// Renders texts that fit their columns. A longer label gets a line above them.
    fn row(&self, margin: &str, label: &str, texts: &[String]) -> String {
        let mut above = String::new();
        let mut line = format!("{margin}{label}");
        if width(&line) + 2 > self.starts[0] {
            above = wrapped(label, margin);
            line.clear();
        }

        for (start, text) in self.starts.iter().zip(texts) {
            line += &(" ".repeat(start - width(&line)) + text);
        }
        above + line.trim_end() + "\n"
    }
}

fn beside(side: &str, mark: char, text: &str) -> String {
    let start = format!("      {side:<9}{mark} ");
    wrapped_after(&start, text, &" ".repeat(width(&start)))
}

fn paragraph(text: &str, margin: &str) -> String {
    if text.is_empty() { String::new() } else { wrapped(&visible(text), margin) }
}
