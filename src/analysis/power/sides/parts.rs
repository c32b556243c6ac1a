//! The sides that are less than a group: one member, one row of a table, or the rest of a table.

use super::lone_member::{TableRow, largest_row, lone_member};
use super::side::{Side, SideRole, versions};
use crate::power::authority::others_of;
use folkmoot_base::format::distinct;
use folkmoot_engine::metrics::one_member_of;
use folkmoot_engine::scenario::{Followers, Scenario};

impl Side {
    /// Returns the side of the member who stands for a group: see [`lone_member`]. A row that
    /// pledges most under every rule set goes by its own name.
    pub(crate) fn of_member(sets: &[&Scenario], group: &str) -> Side {
        let id = format!("one_of_{group}");
        if let [Some(row)] = &distinct(versions(sets, group).map(largest_row))[..] {
            return Side { id, ..Side::of_row(sets, group, row.clone()) };
        }

        let whole = Side::of_groups(sets, SideRole::Member, vec![group.to_owned()]);
        let is_part_of_group = versions(sets, group).any(|it| it.count != 1);
        let name = if is_part_of_group { one_member_of(&whole.name) } else { whole.name };
        Side { name, members: 1, id, is_part_of_group, ..whole }
    }

    /// Returns the side of the member at a place in a group's table, counted from 0. It has no
    /// groups if no rule set has that row.
    pub(crate) fn of_place(sets: &[&Scenario], group: &str, place: usize) -> Side {
        let rows = distinct(versions(sets, group).map(|it| TableRow::of(it, place)));
        let row = match &rows[..] {
            [same] => same.clone(),
            _ => TableRow { place, name: None },
        };

        let mut side = Side::of_row(sets, group, row);
        if sets.iter().all(|set| side.members_in(set).is_empty()) {
            side.groups.clear();
        }
        side
    }

    /// Returns the side of one row of a group's table.
    pub(crate) fn of_row(sets: &[&Scenario], group: &str, mut row: TableRow) -> Side {
        // The id must not depend on the order of the rule sets.
        row.place =
            versions(sets, group).filter_map(|it| row.place_in(it)).min().unwrap_or(row.place);

        let whole = Side::of_groups(sets, SideRole::Member, vec![group.to_owned()]);
        let number = row.place + 1;
        Side {
            name: row.name.clone().unwrap_or_else(|| format!("row {number} of the {}", whole.name)),
            members: 1,
            id: id_of_row(group, &row),
            is_part_of_group: true,
            row: Some(row),
            ..whole
        }
    }

    /// Returns the side of a group without the member who stands for it. It has no groups if no
    /// rule set has such a member.
    pub(crate) fn of_rest(sets: &[&Scenario], group: &str) -> Side {
        for version in versions(sets, group) {
            if let Some(party) = lone_member(version) {
                let row = TableRow::of(version, version.place_of(party) as usize);
                return Side::of_row(sets, group, row).rest_of_group(sets);
            }
        }
        Side::of_groups(sets, SideRole::Groups, Vec::new())
    }

    /// Returns the side of all others in the table of which this side is one row.
    fn rest_of_group(&self, sets: &[&Scenario]) -> Side {
        let whole = Side::of_groups(sets, SideRole::Groups, self.groups.clone());
        Side {
            name: others_of(&whole.name),
            members: whole.members.saturating_sub(1),
            id: format!("rest_of_{}", self.groups[0]),
            has_proper_name: false,
            without_row: self.row.clone(),
            ..whole
        }
    }

    /// Returns the lead funder and the rest of its group, if the lead funder is a row of a table.
    /// Reports show these two as they would show two groups.
    pub(crate) fn divided_table(sets: &[&Scenario]) -> Option<[Side; 2]> {
        let lead = Side::of_role(sets, SideRole::Lead);
        if !lead.is_part_of_group {
            return None;
        }

        let rest = lead.rest_of_group(sets);
        Some([lead, rest])
    }

    /// Returns which members of its groups the side has under a rule set. A single member whom that
    /// rule set lacks gives `Followers::All`.
    pub(crate) fn followers_in(&self, scenario: &Scenario) -> Followers {
        if self.is_part_of_group {
            return self.members_in(scenario).pop().map_or(Followers::All, Followers::Only);
        }

        let mut groups = scenario.groups.iter().filter(|group| self.groups.contains(&group.name));
        let left_out = self.without_row.as_ref().and_then(|row| row.member_in(groups.next()?));
        left_out.map_or(Followers::All, Followers::AllBut)
    }
}

pub(super) fn id_of_row(group: &str, row: &TableRow) -> String {
    format!("row_{}_of_{group}", row.place + 1)
}
