//! The paths of routes and their stages.

use super::{Tree, join};
use folkmoot_model::scenario::split_path;

pub(crate) fn kind_path(kind: &str) -> String {
    join("decisions", kind)
}

pub(crate) fn stage_path(kind: &str, stage: &str) -> String {
    join(&(kind_path(kind) + ".route"), stage)
}

pub(crate) fn route_path(kind: &str) -> String {
    kind_path(kind) + ".route"
}

/// If `path` is the upper limit of a stage, returns the lower limits in its route that equal it,
/// and the reverse. They are one boundary, so they move together.
pub(crate) fn adjoining_limits(path: &str, authored: &Tree) -> Vec<String> {
    let words = Vec::from_iter(split_path(path).map(|(_, word)| word));
    let ["decisions", kind, "route", _, "when", key] = words[..] else { return Vec::new() };
    let other = if key == "cost_above" { "cost_at_most" } else { "cost_above" };
    let names = authored
        .at(&route_path(kind))
        .and_then(Tree::elements)
        .unwrap_or_default()
        .iter()
        .filter_map(Tree::name);
    let limits = names.map(|name| format!("{}.when.{other}", stage_path(kind, name)));
    limits
        .filter(|limit| authored.at(limit).is_some_and(|limit| Some(limit) == authored.at(path)))
        .collect()
}
