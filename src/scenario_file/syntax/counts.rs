//! Recognises a count where a key takes a share. Minutes and bylaws give counts: "36 of 40 passed".

use super::document::{Document, Node, child, entries};
use crate::diagnostics::shape::Shape;
use crate::problem::Problem;
use toml::de::DeValue;

/// Words for the opposite of `passed`.
const NOT_PASSED: [&str; 5] = ["refused", "rejected", "declined", "denied", "failed"];

fn count_of(value: &DeValue) -> Option<u64> {
    value.as_integer()?.as_str().parse().ok()
}

fn count_at(table: &Node, key: &str) -> Option<u64> {
    count_of(child(table, key)?.get_ref())
}

/// Says how a count is written as a share of these facts; `None` if the key takes no share.
fn describe_as_share(facts: &Node, key: &str, count: u64) -> Option<String> {
    let decided = count_at(facts, "decided");
    let (whole, of) = match (key, decided) {
        ("passed" | "lapsed" | "objected", Some(decided)) if count > decided => return None,
        ("passed" | "lapsed", Some(decided)) => (decided.to_string(), "requests"),
        ("passed" | "lapsed", None) => ("N".to_owned(), "requests"),
        ("objected", _) => ("N".to_owned(), "requests that reached that step"),
        ("turnout", _) => ("N".to_owned(), "members"),
        _ => return None,
    };
    Some(format!("for {count} of {whole} {of}, write `{key} = \"{count}/{whole}\"`"))
}

/// Returns the hint for a refused value under `[facts]`, if it counts requests.
pub(super) fn fact_hint(document: &Document, path: &[&str], value: &DeValue) -> Option<String> {
    let ["facts", kind, key] = *path else { return None };
    let facts = child(document.root.get("facts")?, kind)?;

    if NOT_PASSED.contains(&key) {
        let share = passed_share(facts, value).unwrap_or_else(|| "PASSED/DECIDED".to_owned());
        return Some(format!("state those that passed instead: `passed = \"{share}\"`"));
    }

    let count = count_of(value)?;
    let mut hint = describe_as_share(facts, key, count)?;
    if count <= 100 {
        hint += &format!("; for {count} percent, `\"{count}%\"`");
    }
    Some(hint)
}

/// Returns the fraction of the decided requests that were neither refused nor counted as lapsed.
fn passed_share(facts: &Node, refused: &DeValue) -> Option<String> {
    let decided = count_at(facts, "decided")?;
    let lapsed = if child(facts, "lapsed").is_some() { count_at(facts, "lapsed")? } else { 0 };
    let passed = decided.checked_sub(count_of(refused)?)?.checked_sub(lapsed)?;
    Some(format!("{passed}/{decided}"))
}

/// Returns one error for facts that stand directly under `[facts]`.
pub(super) fn facts_without_kind(document: &Document) -> Option<Problem> {
    let mut lines = entries(document.root.get("facts")?);
    let (key, _) = lines.find(|(key, node)| {
        !node.get_ref().is_table() && Shape::at(&["facts", "KIND"]).has(key.get_ref())
    })?;

    let kinds = document.names("decisions");
    let kind = kinds.first().map_or("operational", String::as_str);
    let message = format!("expected a kind of decision under `[facts]`, found `{}`", key.get_ref());
    let hint = format!("name the kind in the heading, as in `[facts.{kind}]`");
    Some(document.problem(Some(key.span()), message).hint(hint))
}

/// Warns of each bare `1` that is read as all, where it may count one request or one member.
pub(crate) fn warnings(document: &Document) -> Vec<Problem> {
    let tables = |section: &str| document.root.get(section).into_iter().flat_map(entries);
    let mut found = Vec::new();

    for (_, facts) in tables("facts") {
        for (key, node) in entries(facts).filter(|(_, node)| count_of(node.get_ref()) == Some(1)) {
            let hint = describe_as_share(facts, key.get_ref(), 1);
            found.extend(hint.map(|hint| warn_of_one(document, node, &hint)));
        }
    }

    let bodies = tables("bodies").chain(tables("cells"));
    let mut quorums = Vec::new();
    for meets in bodies.filter_map(|(_, body)| child(body, "meets")) {
        quorums.extend(child(meets, "quorum"));
        quorums.extend(entries(meets).filter_map(|(_, later)| child(later, "quorum")));
    }
    let routes = tables("decisions").filter_map(|(_, it)| child(it, "route")?.get_ref().as_array());
    quorums.extend(routes.flatten().filter_map(|stage| child(stage, "meeting_quorum")));

    for node in quorums.into_iter().filter(|node| count_of(node.get_ref()) == Some(1)) {
        found.push(warn_of_one(document, node, "for one member, write `{ members = 1 }`"));
    }
    found
}

fn warn_of_one(document: &Document, node: &Node, hint: &str) -> Problem {
    let problem =
        document.problem(Some(node.span()), "`1` is read as 100 %: this key takes a share");
    problem.hint(format!("{hint}; for all, `\"100%\"`")).warning()
}
