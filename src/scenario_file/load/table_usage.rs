//! Finds out how a scenario uses its tables of members: whose tokens count, and who brings money.
//!
//! It looks at documents rather than at parsed rules, because changes hold their rules as edits and
//! because the text before any `--set` counts too.

use crate::defaults::{has_money, has_own_money};
use crate::file::archetype::Archetype;
use crate::file::{GroupFile, ScenarioFile};
use crate::register::usage::{GroupFacts, TokenUse};
use crate::syntax::document::{Document, Node, child, entries};
use toml::de::DeValue;

/// The top-level tables that can hold rules.
const RULE_SECTIONS: [&str; 6] =
    ["bodies", "cells", "decisions", "changes", "protest", "adversary"];

/// Collects the facts about a group. `unedited`: the document before edits, if there are any.
pub(super) fn group_facts(
    name: &str,
    group: &GroupFile,
    document: &Document,
    unedited: Option<&Document>,
) -> GroupFacts {
    // All points of a sweep must read a table alike, whichever weight they set.
    let unedited = unedited.filter(|unedited| group_node(unedited, name).is_some());
    let authored = unedited.unwrap_or(document);
    let token_use = match token_use(authored, name) {
        TokenUse::Never if token_use(document, name) != TokenUse::Never => TokenUse::Possible,
        token_use => token_use,
    };

    let is_funder =
        matches!(group.archetype, Archetype::HandsOffFunder | Archetype::InstitutionalFunder);
    GroupFacts {
        token_use,
        suggests_money: is_funder || is_weighed_by(authored, name, "contribution"),
        has_money: has_own_money(group),
        has_decimals: group.decimals.is_some(),
    }
}

/// Returns whether a scenario, with its tables read, has work and no money to pay for it.
pub(super) fn has_unfunded_work(file: &ScenarioFile) -> bool {
    let has_work =
        !file.proposals.0.is_empty() || file.cells.0.iter().any(|(_, cell)| cell.work.is_some());
    has_work && !has_money(file)
}

fn token_use(document: &Document, group: &str) -> TokenUse {
    let bodies = bodies_of(document, group);
    let protest = document.root.get("protest").filter(|protest| child(protest, "weight").is_none());
    let needs_holding = section(document, "decisions").any(|kind| child(kind, "holding").is_some());
    let is_counted = is_weighed_by(document, group, "tokens")
        || protest.is_some_and(|protest| mentions(protest, &bodies))
        || needs_holding && !bodies.is_empty();
    if is_counted {
        return TokenUse::Counted;
    }

    let mut sections = RULE_SECTIONS.iter().filter_map(|name| document.root.get(*name));
    let has_token_rule = protest.is_some() || sections.any(|node| weighs_by(node, "tokens"));
    let may_have_seat = !bodies.is_empty() || document.says("changes");
    if has_token_rule && may_have_seat { TokenUse::Possible } else { TokenUse::Never }
}

/// Returns whether a stage, an election, a quorum or a protest weighs a group by a measure.
fn is_weighed_by(document: &Document, group: &str, measure: &str) -> bool {
    let bodies = bodies_of(document, group);
    let routes = section(document, "decisions").filter_map(|kind| child(kind, "route"));
    let stages = routes.filter_map(|route| route.get_ref().as_array()).flatten();
    let mut rules = stages.chain(section(document, "bodies")).chain(document.root.get("protest"));
    let mut meetings =
        bodies.iter().filter_map(|body| child(child(document.root.get("bodies")?, body)?, "meets"));

    rules.any(|rule| weighs_by(rule, measure) && mentions(rule, &bodies))
        || meetings.any(|meets| weighs_by(meets, measure))
}

/// Returns the bodies in which a group has seats, and those that are formed from them.
fn bodies_of<'d>(document: &'d Document, group: &str) -> Vec<&'d str> {
    let seats = group_node(document, group).and_then(|group| child(group, "seats"));
    let seats = seats.and_then(|seats| seats.get_ref().as_array()).into_iter().flatten();
    let seats: Vec<&str> = seats.filter_map(|seat| seat.get_ref().as_str()).collect();

    let mut bodies = seats.clone();
    for (name, body) in document.root.get("bodies").into_iter().flat_map(entries) {
        let mut sources =
            ["elected", "drawn", "federation"].iter().filter_map(|key| child(body, key));
        if sources.any(|source| mentions(source, &seats)) {
            bodies.push(name.get_ref());
        }
    }
    bodies
}

fn group_node<'d, 't>(document: &'d Document<'t>, group: &str) -> Option<&'d Node<'t>> {
    child(document.root.get("people")?, group)
}

fn section<'d, 't>(document: &'d Document<'t>, name: &str) -> impl Iterator<Item = &'d Node<'t>> {
    document.root.get(name).into_iter().flat_map(entries).map(|(_, node)| node)
}

/// Returns whether any text in a node is one of the names.
fn mentions(node: &Node, names: &[&str]) -> bool {
    match node.get_ref() {
        DeValue::String(text) => names.contains(&text.as_ref()),
        DeValue::Array(nodes) => nodes.iter().any(|node| mentions(node, names)),
        DeValue::Table(table) => table.values().any(|node| mentions(node, names)),
        _ => false,
    }
}

/// Returns whether a node has a rule that reads a measure: `tokens` or `contribution`.
fn weighs_by(node: &Node, measure: &str) -> bool {
    if let Some(nodes) = node.get_ref().as_array() {
        return nodes.iter().any(|node| weighs_by(node, measure));
    }

    for (path, value) in entries(node) {
        // The key of an edit is a whole path.
        let key = path.get_ref().rsplit('.').next().unwrap_or_default();
        let is_basis = key == "weight" && value.get_ref().as_str() == Some(measure);
        let is_holding = key == "holding" && measure == "tokens";
        let is_amount = key == measure && !path.get_ref().starts_with("people.");
        if is_basis || is_holding || is_amount || weighs_by(value, measure) {
            return true;
        }
    }
    false
}
