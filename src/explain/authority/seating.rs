//! Who holds the votes on a row. The sentences on a body leave out the weights of its seats, so
//! rule sets are compared by the seats of their first day.

use super::Row;
use super::row_way::RowWay;
use folkmoot_base::format::distinct;
use folkmoot_base::rules::meeting_quorum::MeetingQuorum;
use folkmoot_base::units::Weight;
use folkmoot_engine::control::step_seats::{SeatOwner, StageSeats, on_first_day};
use folkmoot_engine::scenario::{Limit, Scenario};
use folkmoot_engine::world::World;
use std::collections::BTreeMap;

/// What a body's part in a step rests on, apart from the terms of the stage.
#[derive(PartialEq)]
pub struct Seating<'w> {
    /// The body's name in the file.
    pub body: &'w str,
    weights: BTreeMap<SeatOwner<'w>, Vec<Weight>>,
    panel: Option<u32>,
    /// The quorums of the first and of the second call.
    quorums: [Option<MeetingQuorum>; 2],
    /// The body's own limit, and those of the bodies that refer to the step what exceeds theirs.
    limits: Vec<Option<Limit>>,
}

impl<'w> Seating<'w> {
    /// Returns the seating of each step that can stop a request of a row.
    pub fn all_on(way: &RowWay<'w>) -> Vec<Seating<'w>> {
        let scenario = way.world.scenario();

        let mut all = Vec::new();
        for own in way.all_seats().filter(|seats| !way.is_advice(seats.id)) {
            let Some(body) = own.body.map(|id| &scenario.bodies[id.idx()]) else { continue };

            let quorums = match &body.meets {
                Some(meets) if own.stage.at_meeting => {
                    [meets.first_quorum_for(own.stage), meets.second_quorum()]
                }
                _ => [None; 2],
            };

            let is_limit_on_step =
                |it: &&StageSeats| it.id == own.id || it.stage.beyond == Some(own.id);
            let limited = way.all_seats().filter(is_limit_on_step).filter_map(|it| it.body);
            all.push(Seating {
                body: &body.name,
                weights: own.weights_by_owner(),
                panel: own.panel,
                quorums,
                limits: distinct(limited.map(|id| scenario.bodies[id.idx()].limit)),
            });
        }
        all
    }

    /// Returns whether the same body sits on other terms among `others`.
    fn is_changed_in(&self, others: &[Seating]) -> bool {
        others.iter().any(|other| other.body == self.body) && !others.contains(self)
    }
}

/// Marks the rows on which a seating differs from that of the first rule set.
pub(super) fn mark_changed_rows(rows: &mut [Row], sets: &[&Scenario]) {
    let first = sets[0];
    let mut open: Vec<usize> = (1..sets.len()).collect();

    // Seating a large organisation takes time, and the same people get the same seats.
    open.retain(|at| sets[*at].groups != first.groups || sets[*at].bodies != first.bodies);
    open.retain(|at| sets[*at].too_large.is_none() && rows.iter().any(|it| !it.is_changed[*at]));
    if open.is_empty() || first.too_large.is_some() {
        return;
    }

    on_first_day(first, |old| {
        for at in open {
            on_first_day(sets[at], |new| {
                for row in rows.iter_mut().filter(|row| !row.is_changed[at]) {
                    row.is_changed[at] = differs_on(row, old, new);
                }
            });
        }
    });
}

fn differs_on(row: &Row, old: &World, new: &World) -> bool {
    let [old, new] = [old, new]
        .map(|world| RowWay::of(world, row).map_or_else(Vec::new, |way| Seating::all_on(&way)));
    old.iter().any(|it| it.is_changed_in(&new)) || new.iter().any(|it| it.is_changed_in(&old))
}
