//! A side of a dispute: who is on it, its id and its name.

use folkmoot_base::format::list;
use folkmoot_base::units::{GroupId, PartyId};
use folkmoot_model::control::by_body::{funding_groups, money_by_group, payment_per_member};
use folkmoot_model::scenario::{Group, Scenario};
use folkmoot_model::story::words::has_proper_name;
use serde::Serialize;

/// The most groups that the name of a side lists.
const MAX_NAMED_GROUPS: usize = 3;

/// The part that a side plays in a dispute.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SideRole {
    /// All who have a deciding seat and are no funders, without the cells.
    Staff,
    /// All who pay a pledge or dues, unless it is a token payment.
    Funders,
    /// Those whose only deciding seat is in a body that may object.
    Objectors,
    /// The single member who pays most.
    Lead,
    /// A declared bloc, the holders of a right, or one group.
    Groups,
    /// One member of a group.
    Member,
}

/// People who act as one in a dispute.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Side {
    pub role: SideRole,
    /// The display name of the side, without an article.
    pub name: String,
    /// The side's groups, by their names in the scenario file.
    pub groups: Vec<String>,
    pub members: u32,
    /// Who is on the side: `funders`, `lead`, `staff`, `of_chair+treasurer` or `one_of_partners`.
    pub id: String,
    /// Whether the side is one member of a larger group.
    #[serde(skip)]
    pub(crate) is_part_of_group: bool,
    /// Whether the side's name takes no article.
    #[serde(skip)]
    pub(crate) has_proper_name: bool,
    /// Whether the side is staged as leaving.
    #[serde(skip)]
    pub leaves: bool,
    /// Whether the side holds a right to stop requests that differs between the rule sets.
    #[serde(skip)]
    pub has_changed_right: bool,
    /// Whether a report on these rule sets shows what the side can stop.
    #[serde(skip)]
    pub shows_stopping: bool,
    /// Whether a comparison of these rule sets shows what the side can withdraw.
    #[serde(skip)]
    pub shows_leaving: bool,
}

impl SideRole {
    pub(crate) fn key(self) -> &'static str {
        match self {
            SideRole::Staff => "staff",
            SideRole::Funders => "funders",
            SideRole::Objectors => "objectors",
            SideRole::Lead => "lead",
            SideRole::Groups => "groups",
            SideRole::Member => "member",
        }
    }

    /// Returns whether a report can have only one side of this role.
    pub(crate) fn is_unique(self) -> bool {
        !matches!(self, SideRole::Groups | SideRole::Member)
    }
}

impl Side {
    /// Returns the side of all members of some groups.
    pub(crate) fn of_groups(sets: &[&Scenario], role: SideRole, groups: Vec<String>) -> Side {
        let id = match role {
            SideRole::Staff | SideRole::Funders | SideRole::Lead => role.key().to_owned(),
            SideRole::Objectors | SideRole::Groups | SideRole::Member => id_of_groups(&groups),
        };
        Side {
            role,
            name: name_of(sets, role, &groups),
            members: groups
                .iter()
                .filter_map(|name| versions(sets, name).next())
                .map(|it| it.count)
                .sum(),
            has_proper_name: matches!(&groups[..], [only] if sets.iter().any(|set| has_proper_name(set, only))),
            groups,
            id,
            is_part_of_group: false,
            leaves: matches!(role, SideRole::Funders | SideRole::Lead),
            has_changed_right: false,
            shows_stopping: false,
            shows_leaving: false,
        }
    }

    /// Returns the side of one member of a group: see [`lone_member`].
    pub(crate) fn of_member(sets: &[&Scenario], group: &str) -> Side {
        let whole = Side::of_groups(sets, SideRole::Member, vec![group.to_owned()]);
        let is_part_of_group = versions(sets, group).any(|it| it.count != 1);
        let name = if is_part_of_group { format!("one of the {}", whole.name) } else { whole.name };
        Side { name, members: 1, id: format!("one_of_{group}"), is_part_of_group, ..whole }
    }

    /// Returns the side's name as the subject of a sentence: `the funders`, `one of the partners`.
    pub fn who(&self) -> String {
        if self.is_part_of_group || self.has_proper_name {
            self.name.clone()
        } else {
            format!("the {}", self.name)
        }
    }

    /// Returns the id that names the side by its people, even if it has a released role.
    pub(crate) fn id_by_people(&self) -> String {
        if self.role == SideRole::Member { self.id.clone() } else { id_of_groups(&self.groups) }
    }

    pub(crate) fn has_same_people(&self, other: &Side) -> bool {
        self.is_part_of_group == other.is_part_of_group && are_same(&self.groups, &other.groups)
    }

    /// Returns the names of the side's groups that exist in a rule set.
    pub(crate) fn groups_in(&self, scenario: &Scenario) -> Vec<String> {
        names_where(scenario, &|_, group| self.groups.contains(&group.name))
    }

    /// Returns the side's members on the first day, in the order of their ids.
    pub(crate) fn members_in(&self, scenario: &Scenario) -> Vec<PartyId> {
        let groups = scenario.groups.iter().filter(|group| self.groups.contains(&group.name));
        if self.is_part_of_group {
            return groups.filter_map(lone_member).collect();
        }

        let mut members: Vec<PartyId> =
            groups.flat_map(|it| it.first.0..it.first.0 + it.count).map(PartyId).collect();
        members.sort_unstable();
        members
    }

    /// Returns the side's share of all pledges and dues. One member pays the mean of its group.
    pub fn money_share(&self, scenario: &Scenario) -> f64 {
        let all = money_by_group(scenario);
        let money = if self.is_part_of_group { payment_per_member(scenario) } else { all.clone() };
        let own = scenario.groups.iter().zip(&money).filter(|it| self.groups.contains(&it.0.name));
        own.fold(0.0, |sum, (_, paid)| sum + paid) / all.iter().sum::<f64>().max(f64::MIN_POSITIVE)
    }
}

/// Returns the member who stands for a group: the first, or the row of a table with the largest
/// pledge, and of equals the most tokens. An empty group has none.
pub(in crate::power_balance) fn lone_member(group: &Group) -> Option<PartyId> {
    let (usual_pledge, _) = group.pledge.moments();
    let holding = |at: &usize| {
        let row = &group.members[*at];
        (row.pledge.unwrap_or(usual_pledge), row.tokens)
    };

    let n_rows = group.members.len().max(1).min(group.count as usize);
    let mut largest = (n_rows > 0).then_some(0)?;
    for at in 1..n_rows {
        if holding(&at) > holding(&largest) {
            largest = at;
        }
    }
    Some(PartyId::at(group.first.idx() + largest))
}

fn id_of_groups(groups: &[String]) -> String {
    let mut sorted = groups.to_vec();
    sorted.sort();
    format!("of_{}", sorted.join("+"))
}

/// Returns a group under each rule set that has it.
pub(super) fn versions<'s>(
    sets: &'s [&Scenario],
    name: &'s str,
) -> impl Iterator<Item = &'s Group> {
    sets.iter().flat_map(|set| &set.groups).filter(move |group| group.name == name)
}

fn name_of(sets: &[&Scenario], role: SideRole, groups: &[String]) -> String {
    if let [only] = groups {
        return group_name(sets, only);
    }

    let pay_dues =
        groups.iter().filter_map(|name| versions(sets, name).next()).all(|it| it.dues.is_some());
    let has_funders = sets.iter().any(|set| !funding_groups(set).is_empty());
    match (role, filled_body(sets, groups)) {
        (SideRole::Funders, _) if pay_dues => "paying members".to_owned(),
        (SideRole::Funders, _) => "funders".to_owned(),
        (_, Some(body)) => body,
        (SideRole::Objectors, None) => "objectors".to_owned(),
        (SideRole::Staff, None) if has_funders => "non-funders who decide".to_owned(),
        (SideRole::Staff, None) => "approvers".to_owned(),
        (SideRole::Lead | SideRole::Groups | SideRole::Member, None) => list_groups(sets, groups),
    }
}

fn list_groups(sets: &[&Scenario], groups: &[String]) -> String {
    let mut names: Vec<String> = groups.iter().map(|it| group_name(sets, it)).collect();
    if names.len() > MAX_NAMED_GROUPS {
        let n_others = names.split_off(MAX_NAMED_GROUPS - 1).len();
        names.push(format!("{n_others} other groups"));
    }
    list(&names)
}

/// Calls a side of several groups by those groups if other people have its name, as when a body is
/// named after one of its groups.
pub(super) fn make_names_unique(sides: &mut [Side], sets: &[&Scenario]) {
    let originals = sides.to_vec();
    for side in sides.iter_mut().filter(|side| side.groups.len() > 1) {
        if originals.iter().any(|other| other.name == side.name && !other.has_same_people(side)) {
            side.name = list_groups(sets, &side.groups);
        }
    }
}

/// Returns the display name of a group, from the first rule set that has the group.
pub(in crate::power_balance) fn group_name(sets: &[&Scenario], key: &str) -> String {
    let name = |set: &&Scenario| Some(set.people(set.groups.iter().position(|it| it.name == key)?));
    sets.iter().find_map(name).unwrap_or_default()
}

/// Returns the name of a body in which just these groups sit.
fn filled_body(sets: &[&Scenario], groups: &[String]) -> Option<String> {
    for set in sets {
        for body in set.bodies.iter().filter(|body| body.elected.is_none()) {
            if are_same(&names_where(set, &|id, _| body.groups.contains(&id)), groups) {
                return Some(set.called(&body.name));
            }
        }
    }
    None
}

fn are_same(one: &[String], other: &[String]) -> bool {
    one.len() == other.len() && one.iter().all(|name| other.contains(name))
}

pub(super) fn names_where(
    scenario: &Scenario,
    is_in: &dyn Fn(GroupId, &Group) -> bool,
) -> Vec<String> {
    let groups = scenario.groups.iter().enumerate();
    groups.filter(|(at, it)| is_in(GroupId::at(*at), it)).map(|(_, it)| it.name.clone()).collect()
}
