//! The lines of the backstop: its two figures, and the sentences that state both.

use crate::power::Backstop;
use crate::report::form::{FormCell, FormLine, Question, Subject, Topic};
use folkmoot_engine::metrics::id::UNPREVENTABLE_SPENDING;

/// Returns the line on replacing those who decide, and the line on the sum.
pub(super) fn figures(backstop: &Backstop) -> [FormLine; 2] {
    let mut replacements = Vec::new();
    let mut sums = Vec::new();
    for (set, figures) in backstop.by_rule_set.iter().enumerate() {
        let replacement = FormCell::of_text(backstop.describe_replacement(set));
        replacements.push(FormCell { value: figures.days_to_replace, ..replacement });
        sums.push(FormCell {
            value: figures.unpreventable_spending,
            bar: backstop.bar(set),
            ..FormCell::of_text(figures.describe_spending())
        });
    }

    let line = |id: &str, label: String, cells: Vec<FormCell>| FormLine {
        about: backstop.groups.iter().cloned().map(Subject::Group).collect(),
        heading: backstop.title(),
        ..FormLine::new(id, label, cells)
    };
    [
        line("days_to_replace", backstop.replacement_label(), replacements),
        line(UNPREVENTABLE_SPENDING, backstop.spending_label(), sums),
    ]
}

/// Returns the line of the first screen. The notes of its cells have the sums alone, for a slide.
pub(super) fn line(backstop: &Backstop) -> FormLine {
    let mut cells = Vec::new();
    for (set, figures) in backstop.by_rule_set.iter().enumerate() {
        let sentences = FormCell::of_text(backstop.describe(set));
        cells.push(FormCell { note: figures.describe_unchecked(), ..sentences });
    }

    let line = FormLine::new("backstop", backstop.title(), cells);
    let question = Question::from_rules(Topic::Backstop, backstop.title());
    FormLine { short_label: backstop.spending_question(), ..line.under(&question, "") }
}
