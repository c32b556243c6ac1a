//! What a reader cannot place in a table, and leaves to the user.
//!
//! A reader collects all its questions before it refuses a table, so that one round of answers is
//! enough. A terminal shows each answer as a line to write, and the workbench as a choice.

use crate::problem::Problem;
use folkmoot_base::format::count_of;
use toml::Value;

/// The most choices that an error lists for one question.
pub(super) const MAX_LISTED_CHOICES: usize = 20;

/// The answer that keeps every value of a column.
pub(super) const ALL_VALUES: &str = "*";

/// One open question on a table.
#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    /// The question, as a sentence.
    pub text: String,
    /// The path of the key that answers it, such as `only` and `Status`.
    pub key: Vec<String>,
    /// The possible answers; at least one.
    pub choices: Vec<Choice>,
    /// Whether the answer is a list of choices.
    pub takes_several: bool,
}

/// One possible answer to a [`Question`].
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    /// The value to write.
    pub value: Value,
    /// What choosing it means.
    pub label: String,
    /// Whether an error proposes it as a part of a list.
    pub is_proposed: bool,
}

impl Choice {
    pub(crate) fn new(value: impl Into<Value>, label: String) -> Choice {
        Choice { value: value.into(), label, is_proposed: false }
    }
}

impl Question {
    /// Returns the list that an error proposes, for a question that takes several choices.
    pub fn proposed(&self) -> Vec<Value> {
        let proposed = self.choices.iter().filter(|choice| choice.is_proposed);
        let values: Vec<Value> = proposed.map(|choice| choice.value.clone()).collect();
        if self.key[0] == "only" && values.len() == self.choices.len() {
            return vec![ALL_VALUES.into()];
        }
        values
    }

    /// Returns the line of TOML that answers the question with a value.
    pub fn in_toml(&self, value: &Value) -> String {
        let words = self.key.iter().map(|word| toml_edit::Key::new(word).to_string());
        format!("{} = {value}", words.collect::<Vec<_>>().join("."))
    }

    /// Returns the question and its answers, as the lines of an error.
    pub(crate) fn lines(&self, write: Answer) -> Vec<String> {
        let mut lines = vec![self.text.clone()];
        if self.takes_several {
            lines[0] += &format!(" List them, as in `{}`", write(self, &self.proposed().into()));
        }

        for Choice { value, label, .. } in self.choices.iter().take(MAX_LISTED_CHOICES) {
            if self.takes_several {
                lines.push(format!("- {label}"));
            } else {
                lines.push(format!("- `{}`: {label}", write(self, value)));
            }
        }
        if self.choices.len() > MAX_LISTED_CHOICES {
            lines.push(format!("- and {} more", self.choices.len() - MAX_LISTED_CHOICES));
        }
        lines
    }
}

/// Writes a value as the answer to a question, as [`Question::in_toml`] does.
type Answer<'a> = &'a dyn Fn(&Question, &Value) -> String;

/// Returns the one error that holds all open questions on the table `file`. `place` says where
/// the answers go, such as "beside `table`".
pub fn open_questions(file: &str, questions: &[Question], place: &str, write: Answer) -> Problem {
    let found = count_of(questions.len(), "question");
    let message = format!("expected a table that leaves nothing open, found {found}");
    let answers = if questions.len() == 1 { "the answer" } else { "the answers" };
    let problem = Problem::of_file(file, message).hint(format!("write {answers} {place}:"));
    Problem { listing: questions.iter().flat_map(|it| it.lines(write)).collect(), ..problem }
}
