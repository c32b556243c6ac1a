//! Lays out a form as HTML, for the brief and the meeting view.

use super::{ComparisonForm, Grid};
use askama::Template;
use folkmoot_base::format::with_unbroken_numbers;
use folkmoot_base::text::visible_lines;

/// The style sheet of the markup. A page sets the size of the type on `.form`.
pub const STYLE: &str = include_str!("../../templates/form.css");

#[derive(Template)]
#[template(path = "form.html")]
struct FormTemplate {
    grids: Vec<Grid>,
}

impl ComparisonForm {
    /// Renders the form. All text is escaped, and control characters are made visible.
    pub fn to_html(&self) -> String {
        grids_html(self.grids_of_page())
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

/// Renders some grids. All text is escaped, and control characters are made visible.
pub(crate) fn grids_html(grids: Vec<Grid>) -> String {
    FormTemplate { grids }.to_string()
}

/// Returns the class that gives a cell or a heading the colour of its rule set.
fn colour(set: &Option<usize>) -> String {
    set.map_or("shared".to_owned(), |set| format!("set{set}"))
}
