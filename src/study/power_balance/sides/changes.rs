//! The further sides of a comparison: those whose rights differ between the rule sets.

use super::add;
use super::seats::{is_team, spends};
use super::side::{Side, SideRole, names_where, versions};
use crate::power_balance::largest_funder::LargestFunder;
use crate::power_balance::route_game::RouteGame;
use crate::power_balance::row_way::{RowWay, seeded};
use crate::power_balance::step_seats::StageSeats;
use folkmoot_base::format::distinct;
use folkmoot_base::rules::meeting_quorum::MeetingQuorum;
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::Weight;
use folkmoot_model::control::by_body::payment_per_member;
use folkmoot_model::engine::Simulation;
use folkmoot_model::scenario::{Limit, Scenario};
use folkmoot_model::story::authority::{AuthorityTable, Row};
use std::collections::{BTreeMap, BTreeSet};

/// A changed row that pays or refills, under each rule set that has it.
struct ChangedRow<'w> {
    row: &'w Row,
    ways: Vec<Option<RowWay<'w>>>,
}

/// The games of the changed rows: by row, then by rule set, then by stream.
struct Games<'w> {
    sets: &'w [&'w Scenario],
    by_row: Vec<Vec<Vec<RouteGame<'w>>>>,
}

/// Whether a side can block each changed row, by row and then by rule set.
#[derive(PartialEq)]
struct Blocking(Vec<Vec<bool>>);

/// What a body's part in a step rests on, apart from the terms of the stage.
#[derive(PartialEq)]
struct Seating<'w> {
    /// The number and the weight of each group's seats; elected seats belong to no group.
    seats: BTreeMap<Option<&'w str>, (u32, Weight)>,
    panel: Option<u32>,
    /// The quorums of the first and of the second call.
    quorums: [Option<MeetingQuorum>; 2],
    /// The body's own limit, and those of the bodies that refer to the step what exceeds theirs.
    limits: Vec<Option<Limit>>,
}

/// Adds the sides of sentences 2 and 3 of the rule.
pub(super) fn add_holders(sides: &mut Vec<Side>, sets: &[&Scenario]) {
    let table = AuthorityTable::of(sets);
    let seeded: Vec<Scenario> = sets.iter().map(|set| seeded(set)).collect();
    let starts: Vec<Simulation> = seeded.iter().map(|set| Simulation::new(set, 0)).collect();

    let mut rows = Vec::new();
    for row in table.rows.iter().filter(|row| row.is_ever_changed() && moves_money(sets, row)) {
        rows.push(ChangedRow {
            row,
            ways: starts.iter().map(|it| RowWay::of(it.world(), row)).collect(),
        });
    }
    let games = Games::of(sets, &rows);

    let changed: BTreeSet<&str> = rows.iter().flat_map(ChangedRow::changed_bodies).collect();
    for body in &changed {
        let holders = groups_of(sets, body);
        if !holders.is_empty() {
            add(sides, Side::of_groups(sets, SideRole::Groups, holders)).has_changed_right = true;
        }
    }

    let on_rows: BTreeSet<&str> =
        rows.iter().flat_map(|it| &it.row.bodies).map(String::as_str).collect();
    for body in on_rows {
        if let Some(member) = games.member_for(body, changed.contains(body)) {
            add(sides, member).has_changed_right = true;
        }
    }

    add_leavers(sides, sets);
    games.add_blocking_groups(sides);
}

fn moves_money(sets: &[&Scenario], row: &Row) -> bool {
    let is_own = |set: &Scenario| {
        set.sources.iter().any(|it| spends(it) && set.kinds[it.kind.idx()].name == row.kind)
    };
    sets.iter().any(|set| is_own(set))
}

/// Returns the groups that sit in a body under any rule set, without the teams.
fn groups_of(sets: &[&Scenario], body: &str) -> Vec<String> {
    let mut groups = Vec::new();
    for set in sets {
        for body in set.bodies.iter().filter(|it| it.name == body) {
            groups
                .extend(names_where(set, &|id, _| body.groups.contains(&id) && !is_team(set, id)));
        }
    }
    distinct(groups)
}

/// Marks the funders, and adds the largest of them, if the terms of exit differ.
fn add_leavers(sides: &mut Vec<Side>, sets: &[&Scenario]) {
    if sets.iter().all(|set| set.organisation.exit == sets[0].organisation.exit) {
        return;
    }

    for funders in sides.iter_mut().filter(|side| side.role == SideRole::Funders) {
        funders.shows_leaving = true;
    }
    if let Some(largest) = LargestFunder::among(sets, &|it| it.listed.is_none()) {
        let side = add(sides, Side::of_member(sets, &largest.group.name));
        side.leaves = true;
        side.shows_leaving = true;
    }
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

impl<'w> ChangedRow<'w> {
    /// Returns the bodies that decide a step of the row which differs between the rule sets.
    fn changed_bodies(&self) -> Vec<&'w str> {
        let seatings: Vec<Vec<(&str, Seating)>> =
            self.ways.iter().map(|way| way.iter().flat_map(seatings).collect()).collect();

        let mut bodies: Vec<&str> = self.row.changed_deciders.iter().map(String::as_str).collect();
        for own in seatings.iter().flatten() {
            if seatings.iter().any(|other| !other.contains(own)) {
                bodies.push(own.0);
            }
        }
        bodies
    }
}

/// Returns each body that can stop a request of a row, with its seating.
fn seatings<'w>(way: &RowWay<'w>) -> Vec<(&'w str, Seating<'w>)> {
    let scenario = way.world.scenario();

    let mut all = Vec::new();
    for own in way.all_seats().filter(|seats| !way.is_advice(seats.id)) {
        let Some(body) = own.body.map(|id| &scenario.bodies[id.idx()]) else { continue };

        let mut seats: BTreeMap<Option<&str>, (u32, Weight)> = BTreeMap::new();
        for (party, seat) in &own.held {
            let group = own.group_of(*party).map(|at| scenario.groups[at].name.as_str());
            let (n_seats, weight) = seats.entry(group).or_default();
            *n_seats += 1;
            weight.0 += seat.weight.0;
        }

        let meets = body.meets.as_ref().filter(|_| own.stage.at_meeting);
        let quorums =
            meets.map_or([None; 2], |it| [it.first_quorum_for(own.stage), it.second_quorum()]);

        let is_limit_on_step =
            |it: &&StageSeats| it.id == own.id || it.stage.beyond == Some(own.id);
        let limited = way.all_seats().filter(is_limit_on_step).filter_map(|it| it.body);
        let limits = distinct(limited.map(|id| scenario.bodies[id.idx()].limit));
        all.push((body.name.as_str(), Seating { seats, panel: own.panel, quorums, limits }));
    }
    all
}

impl Blocking {
    fn is_ever_able(&self) -> bool {
        self.0.iter().flatten().any(|can| *can)
    }

    fn differs(&self) -> bool {
        self.0.iter().any(|row| row.contains(&true) && row.contains(&false))
    }
}

impl<'w> Games<'w> {
    fn of(sets: &'w [&'w Scenario], rows: &'w [ChangedRow<'w>]) -> Games<'w> {
        let games = |way: &'w RowWay<'w>| {
            way.streams.iter().map(|it| RouteGame::of(&way.kind.route, way.cost, &it.seats))
        };
        let by_set = |row: &'w ChangedRow<'w>| {
            row.ways.iter().map(|way| way.iter().flat_map(games).collect()).collect()
        };
        Games { sets, by_row: rows.iter().map(by_set).collect() }
    }

    /// Returns where a side can block the requests of a row, whoever asks.
    fn blocking(&self, side: &Side) -> Blocking {
        let members: Vec<_> = self.sets.iter().map(|set| side.members_in(set)).collect();

        let mut by_row = Vec::new();
        for by_set in &self.by_row {
            let can_block = |(games, members): (&Vec<RouteGame>, &Vec<_>)| {
                !games.is_empty() && games.iter().all(|game| game.can_block(members))
            };
            by_row.push(by_set.iter().zip(&members).map(can_block).collect());
        }
        Blocking(by_row)
    }

    /// Returns the member who stands for a body: one whose power to block alone differs or, if the
    /// body `is_changed`, one who has that power.
    fn member_for(&self, body: &str, is_changed: bool) -> Option<Side> {
        let mut groups = groups_of(self.sets, body);
        sort_by_payment(&mut groups, self.sets);

        let mut first_able = None;
        for group in &groups {
            let member = Side::of_member(self.sets, group);
            let blocking = self.blocking(&member);
            if blocking.differs() {
                return Some(member);
            }
            if is_changed && blocking.is_ever_able() {
                first_able.get_or_insert(member);
            }
        }
        first_able
    }

    /// Adds each group whose power to block differs, unless a side has the same power already.
    fn add_blocking_groups(&self, sides: &mut Vec<Side>) {
        let mut groups =
            distinct(self.sets.iter().flat_map(|set| &set.groups).map(|it| it.name.clone()));
        sort_by_payment(&mut groups, self.sets);

        for group in groups {
            let side = Side::of_groups(self.sets, SideRole::Groups, vec![group]);
            let blocking = self.blocking(&side);
            if !blocking.differs() {
                continue;
            }

            // A single member never stands in for a group of several.
            let stands_in = |known: &Side| {
                (known.members > 1 || side.members <= 1) && self.blocking(known) == blocking
            };
            match sides.iter().position(stands_in) {
                Some(at) => sides[at].has_changed_right = true,
                None => add(sides, side).has_changed_right = true,
            }
        }
    }
}
