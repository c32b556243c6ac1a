//! Chooses and orders the bodies that have a column in the table "Who decides what?".

use super::read::column_name;
use super::stages::{Costs, columns_of, route_of};
use super::tables::{Field, OWN_TEAM, Row, Tables};
use super::values::Manner;
use crate::edit::Tree;
use folkmoot_base::format::distinct;

/// The prefix of the cell "decides" for a group that only sits in other bodies, as in `as Board`.
pub(super) const SITS_AS: &str = "as ";

/// Returns whether a row is a body, and not a group that only brings requests or sits in other
/// bodies.
pub(super) fn is_body(row: &Row) -> bool {
    let decides = row.get(Field::Decides);
    match Manner::read(decides) {
        Some(manner) => manner != Manner::NoVote,
        None => row.has_body() && !decides.starts_with(SITS_AS),
    }
}

/// Returns the names of the bodies' columns, starting with those in `preferred`, in its order.
/// Includes `OWN_TEAM` if there are teams or a cell uses it. A team gets a column of its own only
/// if a cell of that column is filled.
pub(super) fn listed(tables: &Tables, preferred: &[String]) -> Vec<String> {
    let is_used = |name: &str| tables.words_of(name).next().is_some();

    let mut names = Vec::new();
    if is_used(OWN_TEAM) || tables.people.iter().any(Row::is_team) {
        names.push(OWN_TEAM.to_owned());
    }
    let bodies = tables.people.iter().filter(|row| is_body(row));
    let shown = bodies.filter(|row| !row.is_team() || is_used(row.name()));
    names.extend(shown.map(|row| row.name().to_owned()));

    distinct(preferred.iter().filter(|name| names.contains(name)).chain(&names).cloned())
}

/// Returns the `columns`, each after the columns that a request visits before it on some route.
/// The present order breaks ties, and decides where routes contradict each other.
pub(super) fn in_order_of_routes(
    tables: &Tables,
    columns: Vec<String>,
    scenario: &Tree,
) -> Vec<String> {
    let mut successions = Vec::new();
    for kind in &tables.kinds {
        let route = route_of(scenario, &kind.row.path);
        let named = |(stage, body): (&Tree, Option<&str>)| {
            Some((column_name(tables, body?)?, Costs::of_stage(stage)))
        };
        let stages: Vec<_> = route.iter().zip(columns_of(route)).filter_map(named).collect();

        for (at, (earlier, costs)) in stages.iter().enumerate() {
            let later = stages[at + 1..].iter().filter(|(_, other)| other.overlaps(*costs));
            successions.extend(later.map(|(later, _)| (*earlier, *later)));
        }
    }

    let mut rest = columns;
    let mut ordered = Vec::new();
    while !rest.is_empty() {
        let has_to_wait = |name: &String| {
            rest.iter().any(|other| successions.contains(&(other.as_str(), name.as_str())))
        };
        // Routes that contradict each other leave no column free.
        let next = rest.iter().position(|name| !has_to_wait(name)).unwrap_or(0);
        ordered.push(rest.remove(next));
    }
    ordered
}
