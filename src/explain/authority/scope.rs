//! The scope of a report: the rows that any rule set changes, and the bodies on them.

use super::{AuthorityTable, Row};
use folkmoot_base::format::distinct;
use folkmoot_base::units::BodyId;
use folkmoot_engine::control::step_seats::body_name;
use folkmoot_engine::metrics::report_scope::{ReportScope, ScopeRow, ScopeSeat};
use folkmoot_engine::scenario::{Body, Scenario};
use std::sync::Arc;

impl AuthorityTable {
    /// Gives rule sets their common scope, so that their runs measure it.
    pub fn set_scope(mut scenarios: Vec<&mut Scenario>) {
        let sets: Vec<&Scenario> = scenarios.iter().map(|scenario| &**scenario).collect();
        let scope = Arc::new(AuthorityTable::of(&sets).scope(&sets));
        scenarios.iter_mut().for_each(|scenario| scenario.scope = Some(scope.clone()));
    }

    /// Returns the changed rows as a scope, or all rows if none with requests is changed.
    fn scope(&self, sets: &[&Scenario]) -> ReportScope {
        let rows = || self.rows.iter().filter(|row| !row.is_motion);
        let has_changes = rows().any(Row::is_ever_changed);
        let is_included = |row: &Row| !has_changes || row.is_ever_changed();

        let scope_row = |row: &Row| ScopeRow {
            kind: row.kind.clone(),
            band: row.band,
            is_included: is_included(row),
            pays: row.pays,
        };
        let pays = rows().any(|row| is_included(row) && row.pays);
        let counted: Vec<&Row> =
            rows().filter(|row| is_included(row) && row.pays == pays).collect();
        ReportScope { rows: rows().map(scope_row).collect(), seats: seats(sets, &counted) }
    }
}

/// Returns the bodies on these rows as seats, the smallest first, and then the seat of all others.
fn seats(sets: &[&Scenario], rows: &[&Row]) -> Vec<ScopeSeat> {
    let teams = distinct(rows.iter().flat_map(|row| row.own_bodies.clone()));
    let with_other_teams =
        |name: &String| if teams.contains(name) { teams.clone() } else { vec![name.clone()] };
    let on_ways = rows.iter().flat_map(|row| &row.bodies);
    let mut all: Vec<Vec<String>> = distinct(on_ways.map(with_other_teams));

    let versions = |names: &[String]| -> Vec<(&Scenario, &Body)> {
        let bodies = sets.iter().flat_map(|set| set.bodies.iter().map(move |body| (*set, body)));
        bodies.filter(|(_, body)| names.contains(&body.name)).collect()
    };
    let size = |(set, body): &(&Scenario, &Body)| n_holders(set, body);
    all.sort_by_key(|names| versions(names).iter().map(size).max());

    let seat = |bodies: Vec<String>| {
        let groups = versions(&bodies).into_iter().flat_map(|(set, body)| {
            body.groups_in_any_version.iter().map(|id| set.groups[id.idx()].name.clone())
        });
        ScopeSeat { groups: distinct(groups), bodies }
    };
    let everybody = sets.iter().flat_map(|set| &set.groups).map(|group| group.name.clone());
    let unseated = ScopeSeat { bodies: Vec::new(), groups: distinct(everybody) };
    all.into_iter().map(seat).chain([unseated]).collect()
}

/// Returns what people call a seat, and how many hold it in the first rule set that has it. A body
/// goes by the name of its group where they are the same people.
pub fn seat_name(sets: &[&Scenario], seat: &ScopeSeat) -> (String, u32) {
    let [key] = &seat.bodies[..] else { return ("teams".to_owned(), 0) };

    let describe = |set: &&Scenario| {
        let at = set.bodies.iter().position(|body| body.name == *key)?;
        let body = &set.bodies[at];
        let n_seats = n_holders(set, body);
        let name = match body.groups[..] {
            [only] if set.groups[only.idx()].count == n_seats && seat.groups.len() == 1 => {
                set.people(only.idx())
            }
            _ => body_name(set, BodyId::at(at)),
        };
        Some((name, n_seats))
    };
    sets.iter().find_map(describe).unwrap_or_default()
}

/// Counts the members who hold a seat in a body. A panel is drawn anew for each request, so all who
/// can be drawn count.
fn n_holders(scenario: &Scenario, body: &Body) -> u32 {
    if body.drawn.is_some() { body.members(&scenario.groups) } else { body.seats(&scenario.groups) }
}
