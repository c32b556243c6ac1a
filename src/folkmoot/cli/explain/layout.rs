//! Titles and paragraphs that the texts of `explain` share.

use crate::cli::trace_text::wrapped_after;
use crate::scenario::Scenario;
use crate::text::{capital, visible, width};

/// What people call the rule set.
pub(crate) fn title(scenario: &Scenario) -> String {
    if scenario.title.is_empty() {
        capital(&scenario.name.replace('_', " "))
    } else {
        scenario.title.clone()
    }
}

/// A paragraph that hangs from a mark; nothing for an empty one.
pub(crate) fn hanging(mark: &str, paragraph: &str) -> String {
    if paragraph.is_empty() {
        return String::new();
    }
    wrapped_after(mark, &visible(paragraph), &" ".repeat(width(mark)))
}
