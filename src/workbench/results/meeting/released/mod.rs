//! Builds values that only the released JSON keys of the server and of `brief --json` need. Pages
//! show the form instead.

pub(super) mod figures;
pub(super) mod voting_power;
pub(super) mod year;

use super::Look;
use super::picture::{PROPOSAL_SIDES, describe_lapses};
use folkmoot_study::form::{ComparisonForm, FormLine};
use serde::Serialize;

/// The key `rights`: the form's lines on the power balance, if there is an amendment.
#[derive(Default, Serialize)]
pub struct PowerBlock {
    lines: Vec<PowerBlockLine>,
    note: String,
}

/// One measure of the power balance, with a text, a note and a bar for each rule set.
#[derive(Serialize)]
struct PowerBlockLine {
    label: String,
    texts: Vec<String>,
    notes: Vec<String>,
    bars: Vec<Option<f64>>,
}

/// A line of the comparison form, reduced to texts for a slide's JSON key `figures`.
#[derive(Serialize)]
pub struct SlideFigure {
    label: String,
    /// The level under each rule set: `15 days → 6 days`.
    text: String,
    /// Whether the change is a gain or a drawback; `None` if it does not count.
    is_gain: Option<bool>,
    verdict: String,
    note: String,
}

impl PowerBlock {
    pub(super) fn of(form: &ComparisonForm) -> PowerBlock {
        let mut block = PowerBlock::default();
        if form.columns.len() < 2 {
            return block;
        }

        for section in ["dispute", "rules"].iter().filter_map(|id| form.section(id)) {
            block.note += &section.notes.join(" ");
            block.lines.extend(section.lines.iter().map(PowerBlockLine::of));
        }
        block
    }
}

impl PowerBlockLine {
    fn of(line: &FormLine) -> PowerBlockLine {
        let separator = if line.heading.is_empty() { "" } else { ": " };
        PowerBlockLine {
            label: format!("{}{separator}{}", line.heading, line.label),
            texts: texts(line),
            notes: line.cells.iter().map(|cell| cell.note.clone()).collect(),
            bars: line.cells.iter().map(|cell| cell.bar).collect(),
        }
    }
}

impl SlideFigure {
    pub(super) fn of(line: &FormLine) -> SlideFigure {
        let verdict = line.cells.last().and_then(|cell| cell.verdict.as_ref());
        SlideFigure {
            label: line.label.clone(),
            text: texts(line).join(" \u{2192} "),
            is_gain: verdict.and_then(|it| it.is_gain),
            verdict: verdict.map(|it| it.text.clone()).unwrap_or_default(),
            note: line.note.clone(),
        }
    }
}

fn texts(line: &FormLine) -> Vec<String> {
    line.cells.iter().map(|cell| cell.text.clone()).collect()
}

/// Builds the JSON key `headline`: a summary, an empty string, and a note on unanswered requests.
/// The summary lists the form's lines that differ, or its main lines if there is only one rule set.
pub(super) fn headline(look: &Look) -> [String; 3] {
    let text = if look.proposal.differs {
        look.form.list_differences([0, 1])
    } else {
        let lines = look.form.overall().lines;
        let sentences = lines.iter().map(|line| format!("{}: {}.", line.label, line.cells[0].text));
        sentences.collect::<Vec<_>>().join(" ")
    };

    let lapses = look.proposal.waits().map(|(_, waits)| describe_lapses(&waits, &PROPOSAL_SIDES));
    [text.trim_end_matches('.').to_owned(), String::new(), lapses.unwrap_or_default()]
}

/// Returns a form as rows of texts, of which the first has the headings.
pub(super) fn table(form: &ComparisonForm) -> Vec<Vec<String>> {
    let mut headings = vec!["Rule set".to_owned()];
    headings.extend(form.columns.iter().map(|column| column.side.clone()));

    let mut rows = vec![headings];
    for line in form.sections.iter().flat_map(|section| &section.lines) {
        rows.push([vec![line.label.clone()], texts(line)].concat());
    }
    rows
}
