//! The rules as Markdown.

use super::Chapter;
use crate::markdown::literal;
use folkmoot_engine::scenario::Scenario;

/// Renders the rules as numbered articles, one line per paragraph.
pub fn render_markdown(scenario: &Scenario, chapters: &[Chapter]) -> String {
    let mut text = format!("# Decision rules: {}\n", literal(&scenario.display_name()));
    for (number, chapter) in (1..).zip(chapters) {
        text += &format!("\n## Article {number}. {}\n", literal(&chapter.title));
        if !chapter.preamble.0.is_empty() {
            let steps = if chapter.clauses.len() > 1 { " The steps are these:" } else { "" };
            text += &format!("\n{}{steps}\n", literal(&chapter.preamble.text()));
        }
        for (number, clause) in (1..).zip(&chapter.clauses) {
            text += &format!("\n{number}. {}\n", literal(&clause.sentences.text()));
        }
    }
    text
}
