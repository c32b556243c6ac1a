//! The paths of routes and their stages.

use super::{Tree, join};
use folkmoot_engine::scenario::split_path;

pub(crate) fn kind_path(kind: &str) -> String {
    join("decisions", kind)
}

pub(crate) fn stage_path(kind: &str, stage: &str) -> String {
    join(&(kind_path(kind) + ".route"), stage)
}

pub(crate) fn route_path(kind: &str) -> String {
    kind_path(kind) + ".route"
}

/// Returns the path of the neighbouring stage's cost limit, if it adjoins the cost limit at `path`.
/// One stage's upper limit and the next stage's equal lower limit are one boundary, so they move
/// together.
pub(crate) fn adjoining_limit(path: &str, authored: &Tree) -> Option<String> {
    let words: Vec<_> = split_path(path).map(|(_, word)| word).collect();
    let ["decisions", kind, "route", stage, "when", key] = words[..] else { return None };
    let route = authored.at(&route_path(kind))?.elements()?;
    let at = route.iter().position(|it| it.name() == Some(stage))?;
    let (neighbour, other) = match key {
        "cost_above" => (at.checked_sub(1)?, "cost_at_most"),
        "cost_at_most" => (at + 1, "cost_above"),
        _ => return None,
    };
    let limit = format!("{}.when.{other}", stage_path(kind, route.get(neighbour)?.name()?));
    (authored.at(&limit)? == authored.at(path)?).then_some(limit)
}
