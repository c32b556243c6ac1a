//! The sides that a single rule set has: the four unique roles, the approvers among the staff,
//! and the declared blocs.

use super::names::filled_body;
use super::seats::{objecting_groups, seated_groups};
use super::side::{Side, SideRole, names_where};
use crate::power::largest_funder::LargestFunder;
use folkmoot_base::format::distinct;
use folkmoot_base::rules::exit::Takes;
use folkmoot_engine::control::by_body::funding_groups;
use folkmoot_engine::scenario::{Group, Scenario};

impl Side {
    /// Returns the side with a unique role, which may have no groups. Its staff include the
    /// objectors who are no funders.
    pub(crate) fn of_role(sets: &[&Scenario], role: SideRole) -> Side {
        let under_any =
            |of: fn(&Scenario) -> Vec<String>| distinct(sets.iter().flat_map(|it| of(it)));
        let groups = match role {
            SideRole::Funders => under_any(funders),
            SideRole::Lead => match LargestFunder::among(sets, &LargestFunder::is_lead) {
                Some(lead) => return lead.as_lead(sets),
                None => Vec::new(),
            },
            SideRole::Objectors => under_any(objecting_groups),
            SideRole::Staff => {
                let funders = under_any(funders);
                let mut staff = under_any(seated_groups);
                staff.retain(|group| !funders.contains(group));
                staff
            }
            SideRole::Groups | SideRole::Member => Vec::new(),
        };
        Side::of_groups(sets, role, groups)
    }

    /// Returns those of the staff who approve, by the name of their body if they fill one; `None`
    /// unless the side is the staff, and also has members who may only object.
    pub(crate) fn approvers(&self, sets: &[&Scenario]) -> Option<Side> {
        if self.role != SideRole::Staff {
            return None;
        }

        let objectors = Side::of_role(sets, SideRole::Objectors);
        let mut groups = self.groups.clone();
        groups.retain(|group| !objectors.groups.contains(group));
        if groups.is_empty() || groups.len() == self.groups.len() {
            return None;
        }

        let mut side = Side::of_groups(sets, SideRole::Groups, groups);
        if let Some(body) = filled_body(sets, &side.groups) {
            side.name = body;
        }
        Some(side)
    }

    /// Returns whether any of the side's funders has a refund or a payment to come.
    pub fn can_withdraw(&self, scenario: &Scenario) -> bool {
        let has_money = |group: &Group| {
            scenario.organisation.exit.takes != Takes::Nothing
                || group.dues.is_some()
                || group.tranches.is_some_and(|tranches| tranches.count > 1)
        };
        let mut funders = funding_groups(scenario).into_iter().map(|id| &scenario.groups[id.idx()]);
        funders.any(|group| self.groups.contains(&group.name) && has_money(group))
    }

    /// Returns whether the side has a deciding seat or money to withdraw, under any rule set.
    pub(crate) fn has_any_right(&self, sets: &[&Scenario]) -> bool {
        sets.iter().any(|set| self.has_deciding_seat(set, &[]) || self.can_withdraw(set))
    }
}

/// Returns the sides of the unique roles that have anybody on them.
pub(super) fn sides_of_roles(sets: &[&Scenario]) -> Vec<Side> {
    let roles = [SideRole::Staff, SideRole::Funders, SideRole::Objectors, SideRole::Lead];
    let [mut staff, funders, objectors, lead] = roles.map(|role| Side::of_role(sets, role));

    // Without funders to face, the staff face the objectors.
    if !funders.has_any_right(sets) {
        staff.groups.retain(|group| !objectors.groups.contains(group));
        staff = Side::of_groups(sets, SideRole::Staff, staff.groups);
    }

    let mut sides = vec![staff, funders, objectors, lead];
    sides.retain(|side| !side.groups.is_empty());
    sides
}

/// Returns a side for each declared bloc, in the order of their ids.
pub(super) fn blocs(sets: &[&Scenario]) -> Vec<Side> {
    let mut sides = Vec::new();
    for set in sets {
        for bloc in &set.organisation.blocs {
            let groups = names_where(set, &|id, _| bloc.groups.contains(&id));
            let side = Side::of_groups(sets, SideRole::Groups, groups);
            let leaves = sets.iter().any(|set| side.can_withdraw(set));
            sides.push(Side { name: set.called(&bloc.name), leaves, ..side });
        }
    }
    sides.sort_by(|one, other| one.id.cmp(&other.id));
    sides
}

fn funders(scenario: &Scenario) -> Vec<String> {
    let funders = funding_groups(scenario);
    names_where(scenario, &|id, _| funders.contains(&id))
}
