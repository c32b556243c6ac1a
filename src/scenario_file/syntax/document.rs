//! The text of a scenario as a tree whose every value knows where it was written, with the edits of
//! `--set` spliced in.
//!
//! ```text
//!   spans:  0 ........ file ........ | --set a.b=1 | --set c=2 |
//! ```
//!
//! The edits are texts of their own behind the file's, so that a problem inside one points at it
//! and every other span still points at the line that the author wrote.

use super::scenario_errors::with_key_in_mind;
use crate::deserializer::from_node;
use crate::diagnostics::error_messages::{self, ErrorKind, Reworded};
use crate::diagnostics::key_examples::{example, way_out, whole_words};
use crate::diagnostics::syntax_hints::{SyntaxHint, syntax_hint};
use crate::edits::split_path;
use crate::file::MECHANISMS;
use crate::problem::{Problem, Problems};
use folkmoot_base::rules::Defect;
use folkmoot_base::sort::StableSort;
use std::borrow::Cow;
use std::ops::Range;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

/// Most stages that a route may have.
pub const MOST_STAGES: usize = 100;

/// A TOML value with its span in the text.
pub type Node<'t> = Spanned<DeValue<'t>>;

/// A scenario's text, parsed as TOML but not yet checked against the file format.
#[derive(Clone)]
pub struct Document<'t> {
    file_name: &'t str,
    text: &'t str,
    /// The texts of edits and of referenced files, each as the offset of its spans, its file name,
    /// and the text.
    override_sources: Vec<(usize, String, String)>,
    /// The top-level table.
    pub root: DeTable<'t>,
}

impl<'t> Document<'t> {
    /// Parses the text and names its unnamed stages. No edits are applied yet.
    pub fn parse(file: &'t str, text: &'t str) -> Result<Document<'t>, Problems> {
        let (root, errors) = DeTable::parse_recoverable(text);
        let mut document = Document {
            file_name: file,
            text,
            override_sources: Vec::new(),
            root: root.into_inner(),
        };

        // Report only the first error: after it, the parser only guesses.
        if let Some(error) =
            errors.iter().min_by_key(|error| error.span().map_or(0, |span| span.start))
        {
            let slip = syntax_hint(text, &error.span().unwrap_or_default(), error.message());
            let SyntaxHint { span, message, hint } = with_key_in_mind(text, slip);
            return Err(document.problem(Some(span), message).hint(hint).into());
        }
        if document.root.is_empty() {
            let hint = "`folkmoot new partnership` writes a scenario to start from, `folkmoot new --experiment` an experiment";
            return Err(document
                .problem(None, "expected keys and their values, found none")
                .hint(hint)
                .into());
        }

        name_stages(&mut document.root);
        Ok(document)
    }

    /// Adds the text of an edit, and returns the offset of its spans.
    pub fn add_set(&mut self, text: String) -> usize {
        self.add_file("command line", text)
    }

    /// Adds the text of a file that the document refers to, and returns the offset of its spans.
    pub fn add_file(&mut self, file: &str, text: String) -> usize {
        let start = self
            .override_sources
            .last()
            .map_or(self.text.len(), |(start, _, text)| start + text.len())
            + 1;
        self.override_sources.push((start, file.to_owned(), text));
        start
    }

    /// Creates a problem at a span of this document, or of the whole file if there is no span.
    pub fn problem(&self, span: Option<Range<usize>>, message: impl Into<String>) -> Problem {
        let Some(span) = span else { return Problem::of_file(self.file_name, message) };
        let (file, start, text) =
            match self.override_sources.iter().rev().find(|(start, ..)| span.start >= *start) {
                Some((start, file, text)) => (file.as_str(), *start, text.as_str()),
                None => (self.file_name, 0, self.text),
            };
        let span = span.start - start..(span.end - start).min(text.len());
        Problem { text: text.to_owned(), span: Some(span), ..Problem::of_file(file, message) }
    }

    /// Creates a problem at a dotted path, or at its nearest ancestor that the document has.
    pub fn at(&self, path: &str, message: impl Into<String>) -> Problem {
        self.problem(self.locate_path(path).0, message)
    }

    /// Converts a drafting error into a warning at its place in the document.
    pub fn warning(&self, defect: Defect) -> Problem {
        Problem {
            flaw: Some(defect.flaw),
            ..self.at(&defect.path, defect.message).hint(defect.hint).warning()
        }
    }

    /// Returns whether the path is written in the file or an edit, rather than left to a default.
    pub fn says(&self, path: &str) -> bool {
        self.locate_path(path).1
    }

    /// Converts a deserialiser's error into a problem. An error without a span is placed at
    /// `otherwise`.
    pub fn worded(&self, error: &toml::de::Error, otherwise: Option<Range<usize>>) -> Problem {
        self.reword(error.message(), error.span().or(otherwise))
    }

    /// Reads the whole document as one value.
    pub fn deserialize<T: serde::de::DeserializeOwned>(&self) -> Result<T, Problems> {
        from_node(Spanned::new(0..0, DeValue::Table(self.root.clone())))
            .map_err(|error| self.reword(error.message(), error.span()).into())
    }

    pub(crate) fn reword(&self, original: &str, span: Option<Range<usize>>) -> Problem {
        let Reworded { kind, message, fix, advice } = error_messages::reworded(original);
        let way = span.as_ref().map_or_else(Vec::new, |span| way_to(&self.root, span));
        let mut path: Vec<String> = way.into_iter().map(|(key, _)| key).collect();
        if let ErrorKind::MissingKey(key) = &kind {
            path.push(key.clone());
        }
        let path: Vec<&str> = path.iter().map(String::as_str).collect();

        let is_word = |example: &String| {
            kind == ErrorKind::UnknownWord
                && example.split_once(" = ").is_some_and(|(_, value)| value.starts_with('"'))
        };

        let shown = example(&path)
            .filter(|example| !is_word(example))
            .map(|example| format!("for example `{example}`"));
        let words = if kind == ErrorKind::UnknownWord { whole_words(&path) } else { Vec::new() };
        let shown = shown.map(|shown| {
            if words.is_empty() {
                shown
            } else {
                format!("write {}, or {shown}", error_messages::list(&words))
            }
        });

        // Without a definite fix, prefer an example for this key. It says more than the general
        // form of a value, or a list of words of which some take a value. An unknown name that
        // spans lines keeps its list.
        let general = if original.contains('\n') { advice.or(shown) } else { shown.or(advice) };
        let hint = fix.or(general).or_else(|| way_out(&path));

        let mut problem = Problem { hint, ..self.problem(span, message) };
        // TOML has dates, which its deserialiser presents as tables.
        let begins =
            problem.span.as_ref().and_then(|span| problem.text.get(span.start..)?.chars().next());
        if begins.is_some_and(|first| first.is_ascii_digit())
            && let ErrorKind::UnexpectedTable { expected } = kind
        {
            problem.message = format!("expected {expected}, found a date");
        }
        problem
    }

    /// Returns whether a span lies in an edit, and not in the file.
    pub(super) fn is_in_edit(&self, span: &Range<usize>) -> bool {
        span.start > self.text.len()
    }

    /// Returns the keys of a top-level table, in the order of the file.
    pub fn names(&self, section: &str) -> Vec<String> {
        self.root.get(section).map_or_else(Vec::new, |node| {
            entries(node).map(|(key, _)| key.get_ref().to_string()).collect()
        })
    }

    /// Returns whether the value at the path comes from an edit.
    pub fn is_edited(&self, path: &str) -> bool {
        let (span, said) = self.locate_path(path);
        said && span.is_some_and(|span| self.is_in_edit(&span))
    }

    /// Returns the edit that has removed the entry with this name from one of these sections, if
    /// any has.
    pub fn removal_of(&self, sections: &[&str], name: &str) -> Option<String> {
        let edits = self
            .override_sources
            .iter()
            .filter_map(|(.., text)| text.strip_prefix("--set ")?.split_once('='));
        let mut removals = edits
            .filter(|(_, value)| value.trim_matches(['"', '\'']) == "none")
            .map(|(path, _)| path);
        let is_it = |path: &&str| {
            path.split_once('.')
                .is_some_and(|(section, own)| own == name && sections.contains(&section))
        };
        removals.find(is_it).map(|path| format!("{path}=none"))
    }

    fn locate_path(&self, path: &str) -> (Option<Range<usize>>, bool) {
        let mut segments = split_path(path).map(|(_, segment)| segment);
        let first = segments.next().and_then(|first| self.root.get(first));
        let Some(mut node) = first else { return (None, false) };
        for segment in segments {
            match child(node, segment) {
                Some(next) => node = next,
                None => return (Some(node.span()), false),
            }
        }
        (Some(node.span()), true)
    }
}

/// Returns the keys that lead to what is written at a span, each with its value.
pub(super) fn way_to<'n, 't>(
    root: &'n DeTable<'t>,
    span: &Range<usize>,
) -> Vec<(String, &'n Node<'t>)> {
    let mut way = Vec::new();
    let mut found = entry_around(root, span);
    while let Some((key, node)) = found {
        way.push((key, node));
        found = match node.get_ref() {
            DeValue::Table(table) => entry_around(table, span),
            DeValue::Array(array) => {
                let at = array.iter().position(|element| value_contains_span(element, span));
                at.map(|at| (at.to_string(), &array[at]))
            }
            _ => None,
        };
    }
    way
}

/// Returns the entry of a table whose key or value contains the span.
pub fn entry_around<'n, 't>(
    table: &'n DeTable<'t>,
    span: &Range<usize>,
) -> Option<(String, &'n Node<'t>)> {
    // A text that was filled in, such as the name of a stage, has no place of its own.
    let mut written =
        table.iter().filter(|(key, value)| key.span() != value.span() || !value.get_ref().is_str());
    let found = written
        .find(|(key, value)| contains_span(&key.span(), span) || value_contains_span(value, span));
    found.map(|(key, value)| (key.get_ref().to_string(), value))
}

fn contains_span(outer: &Range<usize>, span: &Range<usize>) -> bool {
    outer.start <= span.start && span.end <= outer.end
}

/// Returns whether the span lies in a value. The entries of a table under a header can lie outside
/// its own span, so they are checked too.
fn value_contains_span(node: &Node, span: &Range<usize>) -> bool {
    contains_span(&node.span(), span)
        || match node.get_ref() {
            DeValue::Table(table) => entry_around(table, span).is_some(),
            DeValue::Array(array) => array.iter().any(|value| value_contains_span(value, span)),
            _ => false,
        }
}

/// Returns the entries of a node in the order of the file; none if it is not a table.
pub fn entries<'n, 't>(
    node: &'n Node<'t>,
) -> impl Iterator<Item = (&'n Spanned<Cow<'t, str>>, &'n Node<'t>)> {
    node.get_ref().as_table().into_iter().flat_map(in_order)
}

/// Returns the entries of a table, in the order of the file.
pub fn in_order<'n, 't>(
    table: &'n DeTable<'t>,
) -> impl Iterator<Item = (&'n Spanned<Cow<'t, str>>, &'n Node<'t>)> {
    let mut entries: Vec<_> = table.iter().collect();
    entries.stable_sort_by_key(|(key, _)| key.span().start);
    entries.into_iter()
}

/// Returns the child that a path segment selects: a table's value by key, or an array's element by
/// name or else by index.
pub fn child<'n, 't>(node: &'n Node<'t>, segment: &str) -> Option<&'n Node<'t>> {
    match node.get_ref() {
        DeValue::Table(table) => table.get(segment),
        DeValue::Array(array) => array.get(position(array, segment)?),
        _ => None,
    }
}

/// Returns the index of the element named `segment`, or else `segment` itself if it is a valid
/// index.
pub fn position(elements: &[Node], segment: &str) -> Option<usize> {
    let named = elements.iter().position(|element| name_of(element) == Some(segment));
    named.or_else(|| segment.parse().ok().filter(|number| *number < elements.len()))
}

/// Returns the `name` of an array's element, if it is a table that has one.
pub fn name_of<'n>(node: &'n Node) -> Option<&'n str> {
    node.get_ref().as_table()?.get("name")?.get_ref().as_str()
}

/// Names every unnamed stage after its mechanism, with a number if the name is taken: `vote`,
/// `vote_2`.
pub fn name_stages(root: &mut DeTable) {
    let Some(DeValue::Table(kinds)) = root.get_mut("decisions").map(Spanned::get_mut) else {
        return;
    };

    for (_, kind) in kinds.iter_mut() {
        let DeValue::Table(kind) = kind.get_mut() else { continue };
        let Some(DeValue::Array(route)) = kind.get_mut("route").map(Spanned::get_mut) else {
            continue;
        };
        // The reader rejects a longer route, and naming its stages would take cubic time.
        if route.len() > MOST_STAGES {
            continue;
        }

        let mut taken: Vec<String> = route.iter().filter_map(name_of).map(str::to_owned).collect();
        for stage in route.iter_mut() {
            let span = stage.span();
            let DeValue::Table(table) = stage.get_mut() else { continue };
            let Some(word) = MECHANISMS.iter().find(|word| table.contains_key(**word)) else {
                continue;
            };
            if table.contains_key("name") {
                continue;
            }

            let name =
                (1..).map(|n| if n == 1 { (*word).to_owned() } else { format!("{word}_{n}") });
            let name =
                name.into_iter().find(|name| !taken.contains(name)).expect("numbers do not end");
            taken.push(name.clone());
            table.insert(
                Spanned::new(span.clone(), "name".into()),
                Spanned::new(span, DeValue::String(name.into())),
            );
        }
    }
}
