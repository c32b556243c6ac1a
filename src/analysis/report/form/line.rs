//! The parts of a form: sections, lines and cells.

use super::Grid;
use super::question::Question;
use super::verdict::FormVerdict;
use crate::compare::finding::Remark;
use crate::grid::Subject;
use crate::power::standing::Standing;
use folkmoot_base::units::Money;
use folkmoot_explain::authority::Row;
use serde::Serialize;

/// The lines and notes under one title.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FormSection {
    /// `overall`, `changes`, `rules`, `dispute`, `throughput` or `assumptions`.
    pub id: &'static str,
    /// The heading that is shown.
    pub title: String,
    /// Where the cells come from: `from the rules`, or what was simulated.
    pub basis: String,
    /// The lines, from the top.
    pub lines: Vec<FormLine>,
    /// Sentences in small print below the lines.
    pub notes: Vec<String>,
    /// Sentences that a reader must know before the figures.
    pub alerts: Vec<String>,
    /// Sentences on the method, which only `--all` shows.
    pub details: Vec<String>,
    /// The grids that only `--all` shows, and that the lines do not hold.
    #[serde(skip)]
    pub grids: Vec<Grid>,
}

/// One fact or figure under each rule set.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FormLine {
    /// What the cells measure, such as `votes_to_block`. With `about`, it identifies the line.
    pub id: String,
    /// The rows, steps or groups that the line is about; empty for the whole organisation.
    pub about: Vec<Subject>,
    /// The heading that the line shares with its neighbours; may be empty.
    pub heading: String,
    /// The words at the start of the line.
    pub label: String,
    /// Small print below the label; may be empty.
    pub note: String,
    /// The line's cell under each rule set.
    pub cells: Vec<FormCell>,
    /// Whether the rule sets differ here.
    pub differs: bool,
    /// The question under which reports show the line; `None` if they leave it to `--all`.
    #[serde(skip)]
    pub question: Option<Question>,
    /// The label below that question; empty if `label` serves.
    #[serde(skip)]
    pub grid_label: String,
    /// What the line is about, for a slide or a sweep that words a label of its own.
    #[serde(skip)]
    pub short_label: String,
    /// The name of the side whose share the line has; empty for any other line.
    #[serde(skip)]
    pub side_name: String,
    /// Whether the notes of the cells are figures to show beside them, such as those without an
    /// event.
    #[serde(skip)]
    pub has_figures_in_notes: bool,
}

/// The content of one line of the form under one rule set.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FormCell {
    /// The number in the text, if there is exactly one to compare.
    pub value: Option<f64>,
    /// All that the cell says, apart from its note and its verdict.
    pub text: String,
    /// The text as sentences that each get a line; empty for a short text.
    pub clauses: Vec<Clause>,
    /// Small print below the text; may be empty.
    pub note: String,
    /// Set if the text is a group's standing.
    pub standing: Option<Standing>,
    /// The length of a bar, from 0 to 1.
    pub bar: Option<f64>,
    /// How a simulated figure differs from that of the first rule set.
    pub verdict: Option<FormVerdict>,
    /// Why a lead gets no verdict; empty for any other cell.
    #[serde(skip)]
    pub missing_credit: String,
}

/// One sentence of a rule.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Clause {
    /// The words of the sentence.
    pub text: String,
    /// Whether another rule set lacks the sentence.
    pub is_changed: bool,
}

impl Subject {
    pub(super) fn of_row(row: &Row) -> Subject {
        Subject::Row {
            kind: row.kind.clone(),
            cost_above: row.band.above.map(Money::major),
            cost_at_most: row.band.at_most.map(Money::major),
        }
    }
}

impl FormLine {
    /// Returns the label that stands below the line's question.
    pub fn whole_label(&self) -> &str {
        if self.grid_label.is_empty() { &self.label } else { &self.grid_label }
    }

    /// Puts the line on the first screen, under a question and with the label that it has there.
    pub(super) fn under(self, question: &Question, label: impl Into<String>) -> FormLine {
        FormLine { question: Some(question.clone()), grid_label: label.into(), ..self }
    }

    /// Returns a line that differs if the texts or the notes of its cells do.
    pub(super) fn new(id: &str, label: impl Into<String>, cells: Vec<FormCell>) -> FormLine {
        let differs = cells.iter().any(|it| it.text != cells[0].text || it.note != cells[0].note);
        FormLine { id: id.to_owned(), label: label.into(), cells, differs, ..FormLine::default() }
    }
}

impl FormCell {
    /// Answers whether the figure differs reliably from that of the first rule set.
    pub fn answer(&self) -> &str {
        match &self.verdict {
            Some(verdict) => &verdict.text,
            None if self.missing_credit.is_empty() => Remark::NotChecked.answer(),
            None => &self.missing_credit,
        }
    }

    pub(super) fn of_text(text: impl Into<String>) -> FormCell {
        FormCell { text: text.into(), ..FormCell::default() }
    }

    pub(super) fn of_value(value: f64, text: impl Into<String>) -> FormCell {
        FormCell { value: Some(value), ..FormCell::of_text(text) }
    }

    pub(super) fn of_clauses(clauses: Vec<Clause>) -> FormCell {
        let sentences: Vec<&str> = clauses.iter().map(|it| it.text.as_str()).collect();
        FormCell { text: sentences.join(" "), clauses, ..FormCell::default() }
    }

    /// Returns the cell of something unknown, which must not read as "the same".
    pub(super) fn not_computed() -> FormCell {
        FormCell::of_text("not computed")
    }
}
