//! Lays out a form as HTML, for the brief and the meeting view.

use super::ComparisonForm;
use crate::grid_html::grids_html;

/// The style sheet of the markup. A page sets the size of the type on `.form`.
pub const STYLE: &str = include_str!("../../templates/form.css");

impl ComparisonForm {
    /// Renders the first screen of the form. All text is escaped, and control characters are made
    /// visible.
    pub fn to_html(&self) -> String {
        grids_html(self.grids_of_page().into_iter().filter(|grid| !grid.is_detail).collect())
    }

    /// Renders the details, for an appendix.
    pub fn details_html(&self) -> String {
        grids_html(self.grids_of_page().into_iter().filter(|grid| grid.is_detail).collect())
    }

    /// Returns the form with only some of its sections.
    #[must_use]
    pub fn only(&self, ids: &[&str]) -> ComparisonForm {
        let sections = self.sections.iter().filter(|section| ids.contains(&section.id));
        let sections = sections.cloned().collect();
        ComparisonForm { columns: self.columns.clone(), sections, verdicts: self.verdicts }
    }
}
