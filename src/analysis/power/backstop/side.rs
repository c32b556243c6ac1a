//! Chooses the side whose backstop is counted, once for all rule sets.

use crate::power::sides::{deciding_body_ids, group_name, name_of_payers};
use crate::power::{Side, SideRole};
use folkmoot_base::format::distinct;
use folkmoot_base::units::{BodyId, GroupId};
use folkmoot_engine::scenario::{Body, Group, Scenario};
use std::cmp::Reverse;

/// Those for whom the others decide: the funders if any of them has a seat, and otherwise the
/// largest unelected body that decides on spending or elects.
pub(super) struct Principals {
    /// The name, with its article.
    pub name: String,
    /// The groups, by their names in the scenario file.
    pub groups: Vec<String>,
}

impl Principals {
    /// Returns the side of some rule sets, whatever their order; `None` if only teams decide, and
    /// no funder has a seat.
    pub(super) fn of(sets: &[&Scenario]) -> Option<Principals> {
        let funders = Side::of_role(sets, SideRole::Funders);
        if sets.iter().any(|set| has_seat(set, &funders.groups)) {
            // Directors who pay dues act against the side here, so it is not named after them.
            let name = match &funders.groups[..] {
                [_] => funders.who(),
                groups => format!("the {}", name_of_payers(sets, groups)),
            };
            return Some(Principals { name, groups: funders.groups });
        }

        let bodies = sets.iter().flat_map(|set| standing_bodies(set).map(move |body| (*set, body)));
        let (set, body) =
            bodies.max_by_key(|(set, body)| (body.members(&set.groups), Reverse(&body.name)))?;

        let name_of = |id: &GroupId| set.groups[id.idx()].name.clone();
        let groups: Vec<String> = body.groups.iter().map(name_of).collect();
        let name = match &groups[..] {
            [only] => group_name(sets, only),
            _ => set.called(&body.name),
        };
        Some(Principals { name: format!("the {name}"), groups })
    }

    pub(super) fn includes(&self, group: &Group) -> bool {
        self.groups.contains(&group.name)
    }
}

/// Returns whether a body is that of a team's own members.
pub(super) fn is_team(rules: &Scenario, body: BodyId) -> bool {
    rules.cells.iter().any(|cell| cell.body == body)
}

/// Returns whether any of some groups sits in a body other than a team.
fn has_seat(rules: &Scenario, groups: &[String]) -> bool {
    let bodies = (0..rules.bodies.len()).map(BodyId::at).filter(|id| !is_team(rules, *id));
    let mut seated = bodies.flat_map(|id| &rules.bodies[id.idx()].groups);
    seated.any(|id| groups.contains(&rules.groups[id.idx()].name))
}

/// Returns the bodies that decide on spending or elect, and whose own seats depend on no election.
/// Teams are left out.
fn standing_bodies(rules: &Scenario) -> impl Iterator<Item = &Body> {
    let electors = rules.bodies.iter().filter_map(|body| Some(body.elected?.by));
    let mut ids = distinct(deciding_body_ids(rules).chain(electors));
    ids.retain(|id| !is_team(rules, *id) && !rules.bodies[id.idx()].is_elective());
    ids.into_iter().map(|id| &rules.bodies[id.idx()]).filter(|it| it.members(&rules.groups) > 0)
}
