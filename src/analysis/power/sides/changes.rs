//! The further sides of a comparison: those whose rights differ between the rule sets.

use super::add;
use super::blockers::Blockers;
use super::seats::{groups_of, spends};
use super::side::{Side, SideRole};
use crate::power::largest_funder::LargestFunder;
use folkmoot_engine::control::step_seats::seeded;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::row_way::RowWay;
use folkmoot_explain::authority::seating::Seating;
use folkmoot_explain::authority::{AuthorityTable, Row};
use std::collections::BTreeSet;

/// A changed row that pays or refills, under each rule set that has it.
pub(super) struct ChangedRow<'w> {
    pub row: &'w Row,
    pub ways: Vec<Option<RowWay<'w>>>,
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
    let blockers = Blockers::on(sets, &rows);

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
        if let Some(member) = blockers.member_for(body, changed.contains(body)) {
            add(sides, member).has_changed_right = true;
        }
    }

    add_leavers(sides, sets);
    blockers.add_groups(sides);
    blockers.note_equals(sides);
}

fn moves_money(sets: &[&Scenario], row: &Row) -> bool {
    let is_own = |set: &Scenario| {
        set.sources.iter().any(|it| spends(it) && set.kinds[it.kind.idx()].name == row.kind)
    };
    sets.iter().any(|set| is_own(set))
}

/// Marks the funders, and adds the largest of them, if the terms of exit differ.
fn add_leavers(sides: &mut Vec<Side>, sets: &[&Scenario]) {
    if sets.iter().all(|set| set.organisation.exit == sets[0].organisation.exit) {
        return;
    }

    for funders in sides.iter_mut().filter(|side| side.role == SideRole::Funders) {
        funders.shows_leaving = true;
    }
    if let Some(largest) = LargestFunder::among(sets, &|_| true) {
        let side = add(sides, largest.as_member(sets));
        side.leaves = true;
        side.shows_leaving = true;
        side.shows_work_after_exit = true;
        side.equal_payers = largest.describe_equals();
    }
}

impl<'w> ChangedRow<'w> {
    /// Returns the bodies that decide a step of the row which differs between the rule sets.
    fn changed_bodies(&self) -> Vec<&'w str> {
        let seatings: Vec<Vec<Seating>> =
            self.ways.iter().map(|way| way.iter().flat_map(Seating::all_on).collect()).collect();

        let mut bodies: Vec<&str> = self.row.changed_deciders.iter().map(String::as_str).collect();
        for own in seatings.iter().flatten() {
            if seatings.iter().any(|other| !other.contains(own)) {
                bodies.push(own.body);
            }
        }
        bodies
    }
}
