//! Lays out a form as HTML, for the brief, the meeting view and the slides.

use super::{ComparisonForm, FormCell, FormLine, FormSection, Standing};
use askama::Template;
use folkmoot_base::format::with_unbroken_numbers;
use folkmoot_base::text::visible_lines;

/// The style sheet of the markup. A page sets the size of the type on `.form`.
pub const STYLE: &str = include_str!("../templates/form.css");

#[derive(Template)]
#[template(path = "form.html")]
struct FormTemplate<'a> {
    form: &'a ComparisonForm,
}

impl ComparisonForm {
    /// Renders the form. All text is escaped, and control characters are made visible.
    pub fn to_html(&self) -> String {
        FormTemplate { form: self }.to_string()
    }

    /// Returns the form with only some of its sections.
    #[must_use]
    pub fn only(&self, ids: &[&str]) -> ComparisonForm {
        let sections = self.sections.iter().filter(|section| ids.contains(&section.id));
        ComparisonForm { columns: self.columns.clone(), sections: sections.cloned().collect() }
    }
}

fn typeset(text: &str) -> String {
    with_unbroken_numbers(&visible_lines(text))
}

/// Groups the neighbouring lines that share a heading.
fn by_heading(section: &FormSection) -> Vec<Vec<&FormLine>> {
    let lines = section.shown_lines();
    lines.chunk_by(|one, other| one.heading == other.heading).map(<[_]>::to_vec).collect()
}

/// Returns the cells to print. What the rules have in common is printed once, across all columns.
fn distinct_cells<'a>(section: &FormSection, line: &'a FormLine) -> &'a [FormCell] {
    if section.is_from_rules() && !line.differs { &line.cells[..1] } else { &line.cells }
}

/// Returns the class of a line: cells from the rules are tinted where they differ, and simulated
/// ones are grey where they do not.
fn class_of(section: &FormSection, line: &FormLine) -> &'static str {
    match (section.is_from_rules(), line.differs) {
        (true, true) => "tinted",
        (false, true) => "moved",
        (false, false) if line.cells.len() > 1 => "quiet",
        _ => "even",
    }
}

fn badge(standing: &Standing) -> &'static str {
    match standing {
        Standing::NoVote => "none",
        Standing::Elects | Standing::Advises | Standing::Votes => "votes",
        Standing::CanBlock => "blocks",
        Standing::CanApprove => "approves",
    }
}

/// Returns whether a form has several columns, and any line to put in them.
fn has_head(form: &ComparisonForm) -> bool {
    form.columns.len() > 1 && form.sections.iter().any(|section| !section.lines.is_empty())
}
