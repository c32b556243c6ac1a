//! A problem in a scenario: a message, a place and a hint.
//!
//! ```text
//! error: expected a share between 0 and 1, found 40
//!   --> scenarios/moloch.toml:12:10
//!    |
//! 12 | quorum = 40
//!    |          ^^
//! hint: shares are fractions; 40 percent is `0.4`
//! ```

use annotate_snippets::{Annotation, AnnotationKind, Group, Level, Origin, Renderer, Snippet};
use folkmoot_base::rules::Flaw;
use folkmoot_base::text::{message_line, visible, visible_lines};
use serde_json::{Value, json};
use std::fmt;
use std::ops::Range;

/// How bad a problem is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    /// The scenario cannot be run.
    Error,
    /// The scenario can be run, but may not be what its author means.
    Warning,
    /// Nothing is wrong, but something was assumed, such as the meaning of a column.
    Note,
}

/// An error, warning or note about an input file, with its place and a hint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// Whether the problem is an error, a warning or a note.
    pub severity: Severity,
    /// The kind of drafting flaw, if the problem is one.
    pub flaw: Option<Flaw>,
    /// What was expected and what was found: lower case, no full stop.
    pub message: String,
    /// A suggested fix.
    pub hint: Option<String>,
    /// Lines below the hint: what the user can choose from, or what a reader assumed.
    pub listing: Vec<String>,
    /// The file, as the user named it; `command line` for an edit by `--set`.
    pub file: String,
    /// The text that the span points into.
    pub text: String,
    /// Bytes of the text that are wrong; `None` if the file as a whole is.
    pub span: Option<Range<usize>>,
}

impl Problem {
    /// Creates an error about a file as a whole.
    pub fn of_file(file: &str, message: impl Into<String>) -> Problem {
        Problem {
            severity: Severity::Error,
            message: message.into(),
            flaw: None,
            hint: None,
            listing: Vec::new(),
            file: file.to_owned(),
            text: String::new(),
            span: None,
        }
    }

    /// Adds a suggested fix to the problem.
    #[must_use]
    pub fn hint(mut self, hint: impl Into<String>) -> Problem {
        self.hint = Some(hint.into());
        self
    }

    /// Turns the problem into a warning.
    #[must_use]
    pub fn warning(mut self) -> Problem {
        self.severity = Severity::Warning;
        self
    }

    /// Turns the problem into a note.
    #[must_use]
    pub fn note(mut self) -> Problem {
        self.severity = Severity::Note;
        self
    }

    /// Returns the place as `file:line:column`, or only the file if there is no span. Lines and
    /// columns count from 1, and columns in characters.
    pub fn place(&self) -> String {
        let Some(span) = self.span_on_char_boundaries() else { return self.file.clone() };
        let before = &self.text[..span.start];
        let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
        let line = before.matches('\n').count() + 1;
        format!("{}:{line}:{}", self.file, before[line_start..].chars().count() + 1)
    }

    /// Renders the problem for a terminal, ending in a newline.
    pub fn render(&self, colour: bool) -> String {
        let level = match self.severity {
            Severity::Error => Level::ERROR,
            Severity::Warning => Level::WARNING,
            Severity::Note => Level::NOTE,
        };

        let message = message_line(&self.message);
        let file = visible(&self.file);
        let title = level.primary_title(message.as_str());
        let group = match self.source_excerpt() {
            Some(excerpt) => title.element(excerpt.path(file.as_ref())),
            None => title.element(Origin::path(file.as_ref())),
        };

        let renderer = if colour { Renderer::styled() } else { Renderer::plain() };
        let picture = renderer.render(&[group]);
        let hint = message_line(self.hint_or_default());
        let hint = Group::with_title(Level::HELP.with_name("hint").secondary_title(hint.as_str()));
        let mut text = format!("{picture}\n{}\n", renderer.render(&[hint]));
        for line in &self.listing {
            text += &format!("  {}\n", message_line(line));
        }
        text
    }

    /// Returns whether one of the others has the same message for the same place.
    pub(crate) fn is_among(&self, others: &[Problem]) -> bool {
        let place = (&self.span, &self.file, &self.text);
        others
            .iter()
            .any(|it| it.message == self.message && (&it.span, &it.file, &it.text) == place)
    }

    /// Returns the hint, or else a pointer to the commands that write example files.
    fn hint_or_default(&self) -> &str {
        self.hint
            .as_deref()
            .unwrap_or("`folkmoot new partnership` writes an example, `folkmoot new --experiment` one of an experiment")
    }

    /// Returns the span, widened to whole characters of the text.
    fn span_on_char_boundaries(&self) -> Option<Range<usize>> {
        let span = self.span.as_ref()?;
        let start = self.text.floor_char_boundary(span.start);
        let end = self.text.ceil_char_boundary(span.end.max(start));
        Some(start..end)
    }

    /// Returns the line on which the span begins, safe to print and with the span marked. Only that
    /// line is shown, because a table may go on for pages.
    fn source_excerpt(&self) -> Option<Snippet<'_, Annotation<'_>>> {
        let span = self.span_on_char_boundaries()?;
        let before = &self.text[..span.start];
        let first = before.rfind('\n').map_or(0, |newline| newline + 1);
        let line = self.text[first..].lines().next().unwrap_or_default();
        let from = (span.start - first).min(line.len());
        let to = (span.end - first).min(line.len());
        let [head, marked, tail] = [&line[..from], &line[from..to], &line[to..]].map(visible_lines);
        let mark = AnnotationKind::Primary.span(head.len()..head.len() + marked.len());
        Some(
            Snippet::source(format!("{head}{marked}{tail}"))
                .line_start(before.matches('\n').count() + 1)
                .annotation(mark),
        )
    }

    /// Returns the problem as JSON, with `place`, `found`, `expected` and `hint`, and for a warning
    /// `kind`.
    pub fn json(&self) -> Value {
        let parts =
            self.message.strip_prefix("expected ").and_then(|rest| rest.split_once(", found "));
        let (expected, found) = parts
            .map_or((None, self.message.as_str()), |(expected, found)| (Some(expected), found));
        let mut object = json!({ "place": self.place(), "found": found, "expected": expected, "hint": self.hint_or_default() });
        if !self.listing.is_empty() {
            object["hint"] =
                format!("{} {}", self.hint_or_default(), self.listing.join("; ")).into();
        }
        if self.severity == Severity::Warning {
            object["kind"] = json!(self.flaw);
        }
        object
    }
}

/// The errors in a scenario or experiment file, in file order, each with its place and a suggested
/// fix.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub struct Problems(pub Vec<Problem>);

impl Problems {
    /// Renders the distinct problems for a terminal, separated by blank lines.
    pub fn render(&self, colour: bool) -> String {
        self.distinct().map(|problem| problem.render(colour)).collect::<Vec<_>>().join("\n")
    }

    /// Returns JSON with the first problem as `{"error": {place, found, expected, hint}}`. If there
    /// are several, `errors` lists them all.
    pub fn json(&self) -> Value {
        let all: Vec<Value> = self.distinct().map(Problem::json).collect();
        match all.as_slice() {
            [_, _, ..] => json!({ "error": all[0], "errors": all }),
            _ => json!({ "error": all.first() }),
        }
    }

    fn distinct(&self) -> impl Iterator<Item = &Problem> {
        let is_new = |(at, problem): &(usize, &Problem)| !problem.is_among(&self.0[..*at]);
        self.0.iter().enumerate().filter(is_new).map(|(_, problem)| problem)
    }
}

impl fmt::Display for Problems {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        out.write_str(self.render(false).trim_end())
    }
}

impl From<Problem> for Problems {
    fn from(problem: Problem) -> Problems {
        Problems(vec![problem])
    }
}
