//! Finds the blocks that a control stands in for.
//!
//! A control lacks a part of the scenario, such as a step, so the levers inside that part have no
//! value there. It is the same run whatever their values, and can be paired with each of them.

use super::{PointPosition, lies_inside};
use crate::plan::Role;
use crate::tables::Tables;
use folkmoot_engine::scenario::NONE;
use std::collections::{BTreeMap, BTreeSet};

/// Returns, for each setting, a copy of each of its controls in every block that differs from the
/// control's own only inside the missing part. The copies are sorted by block.
///
/// `roles` has `None` for an axis that keeps or removes a part with one of the axes `by`.
pub(super) fn stand_ins(
    tables: &Tables,
    (roles, by): (&[Option<Role>], &[usize]),
    points: &[Vec<PointPosition>],
) -> Vec<Vec<PointPosition>> {
    let mut copies = vec![Vec::new(); points.len()];

    for part in (0..roles.len()).filter(|axis| roles[*axis].is_none()) {
        let is_outside = |axis: &usize| {
            roles[*axis] == Some(Role::Lever)
                && !by.contains(axis)
                && !lies_inside(&tables.axes[*axis], &tables.axes[part])
        };
        let outside: Vec<usize> = (0..roles.len()).filter(is_outside).collect();

        let cell = |place: &PointPosition, axis: usize| &tables.points[place.point].cells[axis];
        let is_control = |place: &&PointPosition| cell(place, part) == NONE;
        let surroundings = |place: &PointPosition| {
            let levers: Vec<&String> = outside.iter().map(|axis| cell(place, *axis)).collect();
            (place.world_index, levers)
        };

        let mut blocks: BTreeMap<_, BTreeSet<usize>> = BTreeMap::new();
        for place in points.iter().flatten().filter(|place| !is_control(place)) {
            blocks.entry(surroundings(place)).or_default().insert(place.block_index);
        }

        for (places, copies) in points.iter().zip(&mut copies) {
            for control in places.iter().filter(is_control) {
                for &block_index in blocks.get(&surroundings(control)).into_iter().flatten() {
                    copies.push(PointPosition { block_index, ..*control });
                }
            }
        }
    }

    for copies in &mut copies {
        copies.sort_by_key(|place| place.block_index);
    }
    copies
}
