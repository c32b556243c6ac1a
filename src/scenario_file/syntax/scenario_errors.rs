//! Rewords the errors of a scenario for the key concerned: where the key belongs, and which form of
//! value it takes.

use super::counts::fact_hint;
use super::document::{Document, Node, child, entries};
use crate::diagnostics::bylaw_wording;
use crate::diagnostics::error_messages;
use crate::diagnostics::key_examples::way_out;
use crate::diagnostics::key_places::UnknownKey;
use crate::diagnostics::shape::Shape;
use crate::diagnostics::syntax_hints::SyntaxHint;
use crate::diagnostics::value_hints::{form_hint, quoted, value_hint};
use crate::problem::Problem;
use std::ops::Range;
use toml::de::{DeTable, DeValue};

/// Returns the problem for a deserialiser's error in a scenario.
pub(super) fn reworded(document: &Document, original: &str, span: &Range<usize>) -> Problem {
    let problem = document.reword(original, Some(span.clone()));
    let way = super::document::way_to(&document.root, span);
    let path: Vec<&str> = way.iter().map(|(key, _)| key.as_str()).collect();

    if let Some(problem) = several_costs(document, &path) {
        return problem;
    }
    for (at, (_, node)) in way.iter().enumerate() {
        if let Some(problem) = list_for_table(document, &path[..=at], node) {
            return problem;
        }
    }
    if original == "missing field `body`" {
        return problem.hint(missing_body_hint(document));
    }
    let (Some((name, table)), Some((_, node))) = (path.split_last(), way.last()) else {
        return problem;
    };

    let value = node.get_ref();
    let shape = Shape::at(&path);
    let hint = if let Some(hint) =
        fact_hint(document, &path, value).or_else(|| seats_hint(document, &path, value))
    {
        Some(hint)
    } else if !shape.exists() && Shape::at(table).is_table() {
        let is_edit = document.is_in_edit(span);
        UnknownKey { root: &document.root, table, name, value, is_edit }.hint()
    } else if node.span() != *span {
        None
    } else if value.is_table() {
        header_of(&problem, shape.is_list() && !shape.is_table())
            .map(|header| format!("write `[[{header}]]`, with double brackets, above each entry"))
    } else if value.is_str() && !shape.words().is_empty() {
        // The hint for a misspelt word is good as it is.
        value_hint(&path, value)
    } else {
        value_hint(&path, value).or_else(|| form_hint(&path))
    };
    Problem { hint: hint.or(problem.hint), ..problem }
}

/// Returns the hint for a missing `body` key, which lists the bodies and cells.
fn missing_body_hint(document: &Document) -> String {
    let mut bodies = document.names("bodies");
    bodies.extend(document.names("cells"));
    bodies.push("own_cell".into());
    let bodies: Vec<&str> = bodies.iter().map(String::as_str).collect();
    format!("specify who decides: {}", error_messages::list(&bodies))
}

/// Returns the hint for a number in the `seats` of a group whose size is stated already.
fn seats_hint(document: &Document, path: &[&str], value: &DeValue) -> Option<String> {
    let ["people", group, "seats"] = path else { return None };
    let group = child(document.root.get("people")?, group)?;
    if !value.is_integer() || child(group, "count").is_none() {
        return None;
    }

    let bodies = document.names("bodies");
    let body = quoted(bodies.first().map_or("board", String::as_str));
    Some(format!("`seats` names the bodies in which the group sits, as in `seats = [{body}]`"))
}

/// Returns the problem of fixed costs that are listed one by one, as accounts do.
fn several_costs(document: &Document, path: &[&str]) -> Option<Problem> {
    let ["treasury", "costs", ..] = path else { return None };
    let costs = child(document.root.get("treasury")?, "costs")?;

    let shape = Shape::at(&path[..2]);
    let has_names =
        entries(costs).next().is_some() && entries(costs).all(|(key, _)| !shape.has(key.get_ref()));
    if !has_names && !costs.get_ref().is_array() {
        return None;
    }

    let message = "expected one sum for all fixed costs, found a list of them";
    let hint =
        "add them up, and write `costs = { amount = ..., every = \"1 month\" }` under `[treasury]`";
    Some(document.problem(Some(costs.span()), message).hint(hint))
}

/// Returns the problem of a list that stands where a table must. The deserialiser takes the
/// elements for the table's values, so its own message would be about an element.
fn list_for_table(document: &Document, path: &[&str], node: &Node) -> Option<Problem> {
    if !node.get_ref().is_array() {
        return None;
    }
    let shape = Shape::at(path);
    if shape.is_list() || shape.required_keys().is_none() {
        return None;
    }

    let problem = document.problem(Some(node.span()), "expected a table, found an array");
    let hint = header_of(&problem, written(&problem).starts_with("[["))
        .map(|header| format!("write `[{header}]`, with single brackets"))
        .or_else(|| value_hint(path, node.get_ref()))
        .or_else(|| form_hint(path))
        .or_else(|| way_out(path));
    Some(Problem { hint, ..problem })
}

/// Returns the text that a problem marks.
fn written(problem: &Problem) -> &str {
    problem.span.clone().and_then(|span| problem.text.get(span)).unwrap_or_default()
}

/// Returns the name in the header that a problem marks, if its brackets are wrong.
fn header_of(problem: &Problem, has_wrong_brackets: bool) -> Option<&str> {
    let line = written(problem).lines().next()?;
    let (name, _) = line.trim_start_matches('[').split_once(']')?;
    let is_name = !name.contains(['"', '\'', ',', '{']);
    (has_wrong_brackets && line.starts_with('[') && is_name).then_some(name)
}

/// Improves the hint for a value without quotes, which quotes alone would not make valid for its
/// key.
pub(super) fn with_key_in_mind(text: &str, slip: SyntaxHint) -> SyntaxHint {
    let Some(word) = text.get(slip.span.clone()) else { return slip };
    if !word.starts_with(char::is_alphanumeric) || word.contains(['"', '\'']) {
        return slip;
    }

    // With the quotes, the parser can tell which key the value belongs to.
    let in_quotes = quoted(word);
    let span = slip.span.start..slip.span.start + in_quotes.len();
    let mended = [&text[..span.start], &in_quotes, &text[slip.span.end..]].concat();
    let root = DeTable::parse_recoverable(&mended).0.into_inner();
    let way = super::document::way_to(&root, &span);
    let path: Vec<&str> = way.iter().map(|(key, _)| key.as_str()).collect();
    let Some((_, node)) = way.last() else { return slip };
    if node.span() != span || !Shape::at(&path).exists() {
        return slip;
    }

    let mut hint = value_hint(&path, &DeValue::String(word.into()));
    if hint.is_none() && bylaw_wording::flag(word).is_some() {
        hint = form_hint(&path).or_else(|| way_out(&path));
    }
    let Some(hint) = hint else { return slip };
    SyntaxHint {
        message: format!("expected a value that this key takes, found `{word}`"),
        hint,
        ..slip
    }
}
