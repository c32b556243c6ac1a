//! The errors and warnings of a draft, each at its place and in the words of the page.

use crate::edit::{Tree, join, part_names};
use folkmoot_base::rules::Flaw;
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::{Document, Node, Problem, Severity, entries};
use serde_json::{Value, json};

/// Returns `problems` as JSON for the page. A problem that has a place in `text`, the draft, gets
/// its line, counted from 1, and the dotted path of the entry there, if one is found.
pub fn problems(problems: &[Problem], text: &str) -> Value {
    let document = Document::parse("", text).ok();
    problems.iter().map(|problem| {
        let start = problem.span.as_ref().filter(|_| problem.text == text).map(|span| span.start);
        let mut root = document.iter().flat_map(|document| &document.root);
        let path = start.and_then(|at| root.find_map(|(key, node)| path_at(join("", key.get_ref()), key.span(), node, at)));
        let place = if start.is_none() && problem.span.is_some() { format!(" ({})", problem.place()) } else { String::new() };
        json!({
            "is_error": problem.severity == Severity::Error,
            "plain": in_plain_words(problem, text),
            "fix": path.as_ref().and_then(|_| window_fix(problem)),
            "path": path,
            "line": start.map(|at| text.bytes().take(at).filter(|byte| *byte == b'\n').count() + 1),
            "message": format!("{}{place}.", capital(&problem.message)),
            "hint": problem.hint.as_ref().map(|hint| capital(hint.trim_end_matches('.')) + if hint.ends_with('?') { "" } else { "." }),
        })
    }).collect()
}

/// Returns the dotted path of the innermost TOML entry, at or below `path`, whose key or value
/// covers the byte offset `at`.
fn path_at(path: String, key: std::ops::Range<usize>, node: &Node, at: usize) -> Option<String> {
    // A stage without a name has been given one, with the span of the whole stage.
    let mut written = entries(node).filter(|(key, _)| key.span() != node.span());
    let in_table =
        written.find_map(|(key, value)| path_at(join(&path, key.get_ref()), key.span(), value, at));
    let in_list =
        node.get_ref().as_array().into_iter().flatten().enumerate().find_map(|(index, element)| {
            let name = element.get_ref().get("name").and_then(|name| name.get_ref().as_str());
            path_at(join(&path, name.unwrap_or(&index.to_string())), 0..0, element, at)
        });
    in_table
        .or(in_list)
        .or_else(|| (key.contains(&at) || node.span().contains(&at)).then_some(path))
}

/// Rewords the warning about a drafting flaw, with display names in place of keys. Returns `None`
/// if the problem is no drafting flaw, `text` does not parse, or the warning has anything in
/// backticks other than the name of a group, body or other part.
fn in_plain_words(problem: &Problem, text: &str) -> Option<String> {
    let tree = problem.flaw.and_then(|_| Tree::parse("", text).ok())?;
    let is_counted = problem.flaw == Some(Flaw::ShortWindow);
    let counted = problem.message.rsplit_once(", in ").filter(|_| is_counted);
    let finding = counted.map_or(&*problem.message, |(first, _)| first);
    let parts = part_names(&tree);
    let piece = |(at, piece): (usize, &str)| {
        if at % 2 == 0 {
            return Some(piece.to_owned());
        }
        let name = tree.at(&join("names", piece)).map(|name| name.plain().to_owned());
        let name = name.unwrap_or_else(|| piece.replace('_', " "));
        parts.iter().any(|part| part == piece).then(|| format!("\u{2018}{name}\u{2019}"))
    };
    Some(capital(&finding.split('`').enumerate().map(piece).collect::<Option<String>>()?) + ".")
}

/// Returns the label and value of a button that lengthens a window that is too short. Returns
/// `None` for any other problem, or if the problem's hint suggests no length.
fn window_fix(problem: &Problem) -> Option<Value> {
    let hint = problem.hint.as_ref().filter(|_| problem.flaw == Some(Flaw::ShortWindow))?;
    let length = hint.strip_prefix("write `")?.split('"').nth(1)?;
    Some(json!({ "label": format!("Allow {length}"), "value": length }))
}
