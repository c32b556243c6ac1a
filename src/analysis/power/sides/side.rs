//! A side of a dispute: who is on it, its id and its name.

use super::lone_member::{TableRow, lone_member};
use super::names::{name_by_elected_bodies, name_of};
use super::parts::id_of_row;
use crate::power::largest_funder::payment_of;
use folkmoot_base::units::{GroupId, PartyId};
use folkmoot_engine::control::by_body::money_by_group;
use folkmoot_engine::scenario::{Followers, Group, Scenario};
use folkmoot_explain::words::has_proper_name;
use serde::Serialize;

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
    /// The part that the side plays in the organisation.
    pub role: SideRole,
    /// The display name of the side, without an article.
    pub name: String,
    /// The side's groups, by their names in the scenario file.
    pub groups: Vec<String>,
    /// The number of members on the side.
    pub members: u32,
    /// Who is on the side: `funders`, `lead`, `staff`, `of_chair+treasurer`, `one_of_partners`,
    /// `row_2_of_partners` or `rest_of_partners`.
    pub id: String,
    /// Whether the side is one member of a larger group.
    #[serde(skip)]
    pub(crate) is_part_of_group: bool,
    /// Whether the name is that of elected bodies, for which the `members` may stand.
    #[serde(skip)]
    pub is_named_after_bodies: bool,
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
    /// Whether the side only joins others, or lends their power to groups without a vote. Its
    /// figures are left to `--all`.
    #[serde(skip)]
    pub(crate) is_minor: bool,
    /// Whether a comparison of these rule sets shows what the side can withdraw.
    #[serde(skip)]
    pub shows_leaving: bool,
    /// Whether a comparison shows the useful work that is left once the side has left.
    #[serde(skip)]
    pub(crate) shows_work_after_exit: bool,
    /// The member's row, if the side is one certain member of a table.
    #[serde(skip)]
    pub(crate) row: Option<TableRow>,
    /// The row that is not on the side, if the side is the rest of a table.
    #[serde(skip)]
    pub(crate) without_row: Option<TableRow>,
    /// The side's part in telling those who approve from those who may only object.
    #[serde(skip)]
    pub(crate) part: StaffPart,
    /// How many can block what the side can, to follow its label: ` (one of 40 with this
    /// right)`. The others may use it more or less often, so the figure is not theirs.
    /// It is empty unless the side stands for other groups too.
    #[serde(skip)]
    pub equal_blockers: String,
    /// How many pay as much as the side, in the same form: ` (twelve pay as much)`.
    #[serde(skip)]
    pub equal_payers: String,
}

/// The staff can join a body that approves to those who may object to its decisions. Reports then
/// show the approvers in their place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StaffPart {
    Joint,
    Approvers,
    Neither,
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
        let bodies = match role {
            SideRole::Staff | SideRole::Objectors | SideRole::Groups => {
                name_by_elected_bodies(sets, &groups)
            }
            SideRole::Funders | SideRole::Lead | SideRole::Member => None,
        };
        let is_named_after_bodies = bodies.is_some();
        Side {
            role,
            name: bodies.unwrap_or_else(|| name_of(sets, role, &groups)),
            is_named_after_bodies,
            members: groups
                .iter()
                .filter_map(|name| versions(sets, name).next())
                .map(|it| it.count)
                .sum(),
            has_proper_name: !is_named_after_bodies
                && matches!(&groups[..], [only] if sets.iter().any(|set| has_proper_name(set, only))),
            groups,
            id,
            is_part_of_group: false,
            leaves: matches!(role, SideRole::Funders | SideRole::Lead),
            has_changed_right: false,
            shows_stopping: false,
            is_minor: false,
            shows_leaving: false,
            shows_work_after_exit: false,
            row: None,
            without_row: None,
            part: StaffPart::Neither,
            equal_blockers: String::new(),
            equal_payers: String::new(),
        }
    }

    /// Returns whether reports show those of the side who approve, and not the side itself.
    pub(crate) fn is_replaced(&self) -> bool {
        self.part == StaffPart::Joint && !self.has_changed_right
    }

    /// Returns the side's name as the subject of a sentence: `the funders`, `one of the partners`.
    pub fn who(&self) -> String {
        if self.is_part_of_group && self.role != SideRole::Lead || self.has_proper_name {
            self.name.clone()
        } else {
            format!("the {}", self.name)
        }
    }

    /// Returns whether the side is one member among others like it.
    pub fn acts_alone(&self) -> bool {
        self.role == SideRole::Lead || self.is_part_of_group
    }

    /// Returns the id that names the side by its people, even if it has a unique role.
    pub(crate) fn id_by_people(&self) -> String {
        match &self.row {
            Some(row) if self.role == SideRole::Lead => id_of_row(&self.groups[0], row),
            _ if self.role == SideRole::Member || !self.has_whole_groups() => self.id.clone(),
            _ => id_of_groups(&self.groups),
        }
    }

    pub(crate) fn has_same_people(&self, other: &Side) -> bool {
        self.is_part_of_group == other.is_part_of_group
            && self.row == other.row
            && self.without_row == other.without_row
            && are_same(&self.groups, &other.groups)
    }

    /// Returns whether two sides have the same people under one rule set, whatever they have under
    /// others.
    pub(crate) fn has_same_people_in(&self, other: &Side, scenario: &Scenario) -> bool {
        let are_whole = self.has_whole_groups() && other.has_whole_groups();
        self.groups_in(scenario) == other.groups_in(scenario)
            && (are_whole || self.members_in(scenario) == other.members_in(scenario))
    }

    /// Returns whether every member of the side's groups is on the side.
    pub(crate) fn has_whole_groups(&self) -> bool {
        !self.is_part_of_group && self.without_row.is_none()
    }

    /// Returns the names of the side's groups that exist in a rule set.
    pub(crate) fn groups_in(&self, scenario: &Scenario) -> Vec<String> {
        names_where(scenario, &|_, group| self.groups.contains(&group.name))
    }

    /// Returns the side's members on the first day, in the order of their ids.
    pub fn members_in(&self, scenario: &Scenario) -> Vec<PartyId> {
        let groups = scenario.groups.iter().filter(|group| self.groups.contains(&group.name));
        if let Some(row) = &self.row {
            return groups.filter_map(|group| row.member_in(group)).collect();
        }
        if self.is_part_of_group {
            return groups.filter_map(lone_member).collect();
        }

        let mut members: Vec<PartyId> =
            groups.flat_map(|it| it.first.0..it.first.0 + it.count).map(PartyId).collect();
        let followers = self.followers_in(scenario);
        members.retain(|party| followers.include(*party));
        members.sort_unstable();
        members
    }

    /// Returns the side's share of all pledges and dues.
    pub fn money_share(&self, scenario: &Scenario) -> f64 {
        let money = money_by_group(scenario);
        let groups = scenario.groups.iter().zip(&money);
        let own = groups.filter(|(group, _)| self.groups.contains(&group.name));
        let of_groups = own.fold(0.0, |sum, (_, paid)| sum + paid);

        let paid = match self.followers_in(scenario) {
            Followers::Only(party) => payment_of(scenario, &money, party),
            Followers::AllBut(party) => of_groups - payment_of(scenario, &money, party),
            Followers::All if self.is_part_of_group => 0.0,
            Followers::All => of_groups,
        };
        paid / money.iter().sum::<f64>().max(f64::MIN_POSITIVE)
    }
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

pub(super) fn are_same(one: &[String], other: &[String]) -> bool {
    one.len() == other.len() && one.iter().all(|name| other.contains(name))
}

pub(super) fn names_where(
    scenario: &Scenario,
    is_in: &dyn Fn(GroupId, &Group) -> bool,
) -> Vec<String> {
    let groups = scenario.groups.iter().enumerate();
    groups.filter(|(at, it)| is_in(GroupId::at(*at), it)).map(|(_, it)| it.name.clone()).collect()
}
