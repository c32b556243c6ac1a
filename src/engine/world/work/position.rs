//! The organisation's position, which executed proposals move, and its purpose, which drifts.

use crate::scenario::Scenario;
use crate::world::{Proposals, World};
use folkmoot_base::math::simd::vectorised;
use folkmoot_base::units::{Point, distance_squared, moved};

/// Two points in issue space, and how much their distance matters.
pub(in crate::world) struct Position {
    current_point: Point,
    purpose_point: Point,
    mean_stake: f64,
}

impl Position {
    /// As at the start.
    pub fn new(scenario: &Scenario) -> Position {
        Position { current_point: scenario.space.course, purpose_point: scenario.space.purpose, mean_stake: mean_stake(scenario) }
    }

    /// What the organisation is doing.
    pub fn course(&self) -> &Point {
        &self.current_point
    }

    /// What its constituents need.
    pub fn purpose(&self) -> &Point {
        &self.purpose_point
    }

    /// What a step from the present course is worth to the constituents, units of merit.
    pub fn worth_of(&self, step: &Point) -> f64 {
        let ahead = distance_squared(&moved(&self.current_point, step), &self.purpose_point);
        self.mean_stake * (distance_squared(&self.current_point, &self.purpose_point) - ahead)
    }

    /// The purpose moves along an axis.
    pub fn drift(&mut self, axis: usize, by: f64) {
        self.purpose_point[axis] += by;
    }
}

impl World<'_> {
    /// Returns a proposal's step from the present course. It still aims at the same target, so proposals that were pending together
    /// cannot overshoot it.
    pub(in crate::world) fn remaining_step(&self, row: usize) -> Point {
        let Proposals { step, pull, origin, .. } = &self.proposals;
        std::array::from_fn(|axis| step[row][axis] - pull[row] * (self.position.current_point[axis] - origin[row][axis]))
    }

    /// Takes a step in the space of courses.
    pub(in crate::world) fn move_position(&mut self, step: &Point) {
        self.position.current_point = moved(&self.position.current_point, step);
        let World { parties, ideal_points, position: Position { current_point, .. }, .. } = self;
        let (from, rows) = (*current_point, &mut parties.off_course);
        vectorised(
            #[inline(always)]
            || ideal_points.visit_distances(0..rows.len(), from, rows.iter_mut(), |off, apart| *off = apart),
        );
    }
}

/// Mean care for the course among the constituents.
fn mean_stake(scenario: &Scenario) -> f64 {
    let (mut total, mut members) = (0.0, 0.0);
    for group in scenario.constituents.iter().map(|id| &scenario.groups[id.idx()]) {
        // A group that only newcomers will fill counts as one member.
        let count = f64::from(group.count.max(1));
        total += group.stake * count;
        members += count;
    }
    if members > 0.0 { total / members } else { 0.0 }
}
