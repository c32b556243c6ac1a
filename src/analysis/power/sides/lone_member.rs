//! Finds the member who acts alone for a group, under each rule set.

use folkmoot_base::units::PartyId;
use folkmoot_engine::scenario::Group;

/// One row of a table of members.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct TableRow {
    /// The row's place, counted from 0.
    pub(super) place: usize,
    /// The row's name, if no other row has it. It finds the row in a table with another order.
    pub(super) name: Option<String>,
}

impl TableRow {
    pub(in crate::power) fn of(group: &Group, place: usize) -> TableRow {
        let name = group.members.get(place).map(|row| &row.name);
        let n_namesakes = group.members.iter().filter(|row| Some(&row.name) == name).count();
        let name = name.filter(|name| !name.is_empty() && n_namesakes == 1);
        TableRow { place, name: name.cloned() }
    }

    /// Returns the row's place in a group; `None` if the group lacks the row.
    pub(super) fn place_in(&self, group: &Group) -> Option<usize> {
        let place = match &self.name {
            Some(name) => group.members.iter().position(|row| row.name == *name)?,
            None => self.place,
        };
        (place < group.count as usize).then_some(place)
    }

    pub(in crate::power) fn member_in(&self, group: &Group) -> Option<PartyId> {
        Some(PartyId::at(group.first.idx() + self.place_in(group)?))
    }
}

/// Returns the row of a table that pledges more than any of the others; `None` without one.
pub(in crate::power) fn largest_row(group: &Group) -> Option<TableRow> {
    let (usual, _) = group.pledge.moments();
    let pledges: Vec<f64> = group.members.iter().map(|it| it.pledge.unwrap_or(usual)).collect();

    let place = group.place_of(lone_member(group)?) as usize;
    let largest = *pledges.get(place)?;
    let n_smaller = pledges.iter().filter(|pledge| **pledge < largest).count();
    (n_smaller > 0 && n_smaller + 1 == pledges.len()).then(|| TableRow::of(group, place))
}

/// Returns the member who stands for a group: the first, or the row of a table with the largest
/// pledge, and of equals the most tokens. An empty group has none.
pub(super) fn lone_member(group: &Group) -> Option<PartyId> {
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
