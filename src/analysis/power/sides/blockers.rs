//! Finds the members and the groups whose power to block differs between the rule sets. It asks the
//! games of the grid "Power balance", so that the sides and the grid agree.

use super::add;
use super::changes::ChangedRow;
use super::lone_member::TableRow;
use super::seats::groups_of;
use super::shown::is_stop_share_settled;
use super::side::{Side, SideRole, versions};
use crate::power::row_games::{Blocking, RowGames};
use folkmoot_base::format::{count, distinct};
use folkmoot_base::sort::StableSort;
use folkmoot_engine::control::by_body::payment_per_member;
use folkmoot_engine::control::step_seats::StageSeats;
use folkmoot_engine::scenario::Scenario;
use std::collections::BTreeMap;

/// The most rows of a table that are tried in one step, the heaviest first. A lighter row can block
/// there only if all of these can.
const MAX_TRIED_ROWS: usize = 20;

/// Those who may be able to block the changed rows of a comparison.
pub(super) struct Blockers<'w> {
    sets: &'w [&'w Scenario],
    rows: &'w [ChangedRow<'w>],
    /// By row, and then by rule set.
    games: Vec<Vec<Option<RowGames<'w>>>>,
    /// The names of all groups, by what one member pays.
    groups: Vec<String>,
    /// The lead funder and the rest of its group, if the lead funder is a row of a table.
    divided_table: Option<[Side; 2]>,
}

/// What a side can block on each changed row, by row and then by rule set.
#[derive(PartialEq)]
struct BlockedRows(Vec<Vec<Blocking>>);

impl BlockedRows {
    fn is_ever_any(&self) -> bool {
        self.0.iter().flatten().any(|blocking| blocking.is_any())
    }

    fn differs(&self) -> bool {
        self.0.iter().any(|by_set| by_set.iter().any(|blocking| *blocking != by_set[0]))
    }
}

impl<'w> Blockers<'w> {
    pub(super) fn on(sets: &'w [&'w Scenario], rows: &'w [ChangedRow<'w>]) -> Blockers<'w> {
        let mut games = Vec::new();
        for ChangedRow { row, ways } in rows {
            games.push(ways.iter().map(|way| Some(RowGames::of(way.as_ref()?, row))).collect());
        }

        let mut groups =
            distinct(sets.iter().flat_map(|set| &set.groups).map(|it| it.name.clone()));
        sort_by_payment(&mut groups, sets);
        Blockers { sets, rows, games, groups, divided_table: Side::divided_table(sets) }
    }

    fn blocked_by(&self, side: &Side) -> BlockedRows {
        let members: Vec<_> = self.sets.iter().map(|set| side.members_in(set)).collect();

        let mut by_row = Vec::new();
        for by_set in &self.games {
            let mut own = Vec::new();
            for (games, members) in by_set.iter().zip(&members) {
                own.push(games.as_ref().map(|it| it.blocking_of(members)).unwrap_or_default());
            }
            by_row.push(own);
        }
        BlockedRows(by_row)
    }

    /// Returns the member who stands for a body: one whose power to block alone differs or, if the
    /// body `is_changed`, one who has that power.
    pub(super) fn member_for(&self, body: &str, is_changed: bool) -> Option<Side> {
        let seated = groups_of(self.sets, body);

        let mut first_able = None;
        for group in self.groups.iter().filter(|group| seated.contains(group)) {
            for member in self.members_to_try(group) {
                let blocked = self.blocked_by(&member);
                if blocked.differs() {
                    return Some(member);
                }
                if is_changed && blocked.is_ever_any() {
                    first_able.get_or_insert(member);
                }
            }
        }
        first_able
    }

    /// Returns the member who usually stands for a group, and then the heaviest rows of its table
    /// where votes are weighted.
    fn members_to_try(&self, group: &str) -> Vec<Side> {
        let mut rows = Vec::new();
        for seats in self.weighted_steps() {
            let scenario = seats.world.scenario();
            let Some(own) = scenario.groups.iter().find(|it| it.name == group) else { continue };
            if own.members.len() < 2 {
                continue;
            }

            let holders = seats.held.iter().map(|(party, _)| *party);
            let holders =
                holders.filter(|it| scenario.groups[scenario.group_of(*it)].name == group);
            for party in holders.take(MAX_TRIED_ROWS) {
                rows.push(TableRow::of(own, own.place_of(party) as usize));
            }
        }

        let of_row = |row| Side::of_row(self.sets, group, row);
        let mut members = vec![Side::of_member(self.sets, group)];
        members.extend(distinct(rows).into_iter().map(of_row));
        members
    }

    /// Returns the steps of the changed rows in which some seats weigh more than others.
    fn weighted_steps(&self) -> impl Iterator<Item = &StageSeats<'w>> {
        let ways = self.rows.iter().flat_map(|row| row.ways.iter().flatten());
        ways.flat_map(|way| way.all_seats()).filter(|seats| !seats.is_even())
    }

    /// Returns a group as one side, or as two if the lead funder is a row of its table.
    fn parts_of(&self, group: &str) -> Vec<Side> {
        match &self.divided_table {
            Some(parts) if parts[0].groups == [group] => parts.to_vec(),
            _ => vec![Side::of_groups(self.sets, SideRole::Groups, vec![group.to_owned()])],
        }
    }

    /// Adds each group whose power to block differs, unless a side has the same power already.
    pub(super) fn add_groups(&self, sides: &mut Vec<Side>) {
        for side in self.groups.iter().flat_map(|group| self.parts_of(group)) {
            let blocked = self.blocked_by(&side);
            if !blocked.differs() {
                continue;
            }

            // A side stands in only if it is shown, and a single member never for several.
            let stands_in = |known: &Side| {
                (known.members > 1 || side.members <= 1)
                    && !known.is_replaced()
                    && !is_stop_share_settled(known, self.sets)
                    && self.blocked_by(known) == blocked
            };
            match sides.iter().position(stands_in) {
                Some(at) => sides[at].has_changed_right = true,
                None => add(sides, side).has_changed_right = true,
            }
        }
    }

    /// Notes how many can block what a member or a group can, if it stands for other groups too.
    pub(super) fn note_equals(&self, sides: &mut [Side]) {
        for at in 0..sides.len() {
            let side = &sides[at];
            if !side.has_changed_right || side.groups.len() > 1 {
                continue;
            }

            let equals = self.equals_of(side);
            if equals.is_empty() {
                continue;
            }
            let is_listed = |equal: &Side| sides.iter().any(|it| it.has_same_people(equal));

            // The name of a row does not say that the other rows have its right too.
            let hides_equals =
                side.row.is_some() && self.count_members(std::slice::from_ref(side)).is_some();
            if !hides_equals && equals.iter().all(|it| it.groups == side.groups || is_listed(it)) {
                continue;
            }

            let how_many = if side.members > 1 {
                format!("{} groups", count(equals.len() as u32))
            } else {
                self.count_members(&equals).map_or("several".to_owned(), count)
            };
            sides[at].equal_blockers = format!(" (one of {how_many} with this right)");
        }
    }

    /// Returns the groups, or for a single member one member of each group, that can block just
    /// what a side can. Unless that power differs, a side stands only for members of its bodies.
    fn equals_of(&self, side: &Side) -> Vec<Side> {
        let blocked = self.blocked_by(side);
        let mut groups = self.groups.clone();
        if !blocked.differs() {
            if side.members > 1 || !blocked.is_ever_any() {
                return Vec::new();
            }

            let bodies = self.rows.iter().flat_map(|it| &it.row.bodies);
            let mut seated: Vec<_> = bodies.map(|body| groups_of(self.sets, body)).collect();
            seated.retain(|groups| groups.contains(&side.groups[0]));
            groups = distinct(seated.concat());
        }

        let mut equals = Vec::new();
        for group in &groups {
            let candidates =
                if side.members > 1 { self.parts_of(group) } else { self.members_to_try(group) };
            equals.extend(candidates.into_iter().find(|it| self.blocked_by(it) == blocked));
        }
        equals
    }

    /// Counts the members of the groups of some sides; `None` if the members of one such group may
    /// differ in their rights, or in their number.
    fn count_members(&self, sides: &[Side]) -> Option<u32> {
        let mut total = 0;
        for group in sides.iter().flat_map(|side| &side.groups) {
            let [n_members] = distinct(versions(self.sets, group).map(|it| it.count))[..] else {
                return None;
            };
            if self.weighted_steps().any(|seats| has_unequal_seats(seats, group)) {
                return None;
            }
            total += n_members;
        }
        Some(total)
    }
}

fn has_unequal_seats(seats: &StageSeats, group: &str) -> bool {
    let scenario = seats.world.scenario();
    let mut own =
        seats.held.iter().filter(|(it, _)| scenario.groups[scenario.group_of(*it)].name == group);

    let Some((_, heaviest)) = own.next() else { return false };
    own.any(|(_, seat)| seat.weight != heaviest.weight)
}

/// Sorts groups by what one member pays under any rule set, then by their size, the largest first.
fn sort_by_payment(groups: &mut [String], sets: &[&Scenario]) {
    let mut payments: BTreeMap<&str, f64> = BTreeMap::new();
    for set in sets {
        for (group, paid) in set.groups.iter().zip(payment_per_member(set)) {
            let most = payments.entry(&group.name).or_default();
            *most = most.max(paid);
        }
    }

    let size = |name: &str| versions(sets, name).map(|group| group.count).max();
    groups.stable_sort_by(|one, other| {
        let by_payment = payments[other.as_str()].total_cmp(&payments[one.as_str()]);
        by_payment.then(size(other).cmp(&size(one))).then(one.cmp(other))
    });
}
