//! What a user should see before a file is replaced: the changed lines, and any text that still
//! mentions an old value.

use super::tree::{Tree, differences};
use folkmoot_explain::line_diff::{ChangedLine, changed_lines};
use serde::Serialize;

/// The difference between two texts of a scenario.
#[derive(Serialize)]
pub struct Preview {
    /// Removed lines with their old numbers, and added lines with their new ones.
    pub lines: Vec<ChangedLine>,
    /// The comments, and the keys `title`, `summary` and `question`, that mention a replaced value
    /// that starts with a digit. A value of one or two bytes counts only in a changed line.
    pub mentions: Vec<Mention>,
}

#[derive(Serialize)]
pub struct Mention {
    /// The line number in the new text, counted from 1.
    pub line: usize,
    pub value: String,
    /// A sentence that points the user to the outdated mention.
    pub message: String,
}

impl Preview {
    /// Compares a text before and after an edit.
    pub fn new(old: &str, new: &str) -> Preview {
        let lines = changed_lines(old, new);

        let trees = Tree::parse("", old).ok().zip(Tree::parse("", new).ok());
        let replaced = trees
            .iter()
            .flat_map(|(old, new)| differences(old, new))
            .filter_map(|difference| difference.old);
        let mut values: Vec<&str> = replaced
            .map(Tree::plain)
            .filter(|value| value.starts_with(|c: char| c.is_ascii_digit()))
            .collect();
        values.sort_unstable();
        values.dedup();

        let mut mentions = Vec::new();
        for (number, text) in (1..).zip(new.lines()) {
            let Some((subject, prose)) = prose(text) else { continue };
            // A short number is too common to mean the old value anywhere but beside it.
            let is_changed = lines.iter().any(|line| line.sign == '+' && line.line == number);
            for value in values
                .iter()
                .filter(|value| (is_changed || value.len() > 2) && has_value(prose, value))
            {
                let message = format!("{subject} in line {number} still mentions {value}");
                mentions.push(Mention { line: number, value: (*value).to_owned(), message });
            }
        }
        Preview { lines, mentions }
    }
}

/// Finds the prose in a line of TOML: the whole line if it sets `title`, `summary` or `question`,
/// and otherwise what follows the first `#`, even inside a string. Returns a label such as `the
/// comment`, and the text.
fn prose(line: &str) -> Option<(&'static str, &str)> {
    match line.split_once('=').map(|(key, _)| key.trim()) {
        Some("title") => Some(("the title", line)),
        Some("summary") => Some(("the summary", line)),
        Some("question") => Some(("the question", line)),
        _ => line.split_once('#').map(|(_, comment)| ("the comment", comment)),
    }
}

/// Returns whether `text` contains `value` on its own, so `5` is not found in `15`, `2.5` or `5.2`.
/// Ignores commas, underscores, and spaces between thousands or before `%` in `text`.
fn has_value(text: &str, value: &str) -> bool {
    let words = folkmoot_base::format::words(text)
        .into_iter()
        .map(|word| word.replace([' ', '_', ','], ""));
    let text = words.collect::<Vec<String>>().join(" ");
    let is_whole = |(at, _): (usize, &str)| {
        let after = &text[at + value.len()..];
        let decimals = after.strip_prefix('.').unwrap_or_default();

        !text[..at].ends_with(|c: char| c.is_alphanumeric() || c == '.')
            && !after.starts_with(char::is_alphanumeric)
            && !decimals.trim_start_matches('0').starts_with(char::is_numeric)
    };
    text.match_indices(value).any(is_whole)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_not_found_in_another_number() {
        let found = ["15", "2.5", "5.2", "5.02", "5.00", "It is 5."].map(|it| has_value(it, "5"));
        assert_eq!(found, [false, false, false, false, true, true]);
    }

    #[test]
    fn an_old_value_is_found_where_people_would_mean_it() {
        let old = "question = 'Is €10 000 or 40 % much?'\n# 110000, 2 and 10,000\na = 10_000\nb = '40%'\nc = 2 # 2 is enough\n";
        let new = old.replace("= 10_000", "= 1").replace("'40%'", "'1%'").replace("= 2", "= 3");
        let found: Vec<_> = Preview::new(old, &new)
            .mentions
            .into_iter()
            .map(|it| format!("{} {}", it.line, it.value))
            .collect();
        assert_eq!(found, ["1 10000", "1 40%", "2 10000", "5 2"]);
    }
}
