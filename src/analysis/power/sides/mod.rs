//! Chooses the sides of a dispute, from the rules alone. Reports, sweeps and the lever table all
//! ask [`Side::all_of`].
//!
//! 1. The *sides* are the funders, the lead funder, the others who decide, those who may only
//!    object, and each declared bloc (`roles`).
//! 2. Where a step or the terms of exit differ between the rule sets, those who hold that right are
//!    a side too, and so is one of them, if one member can block or leave alone (`changes`).
//! 3. So is a group that can block a changed row under one rule set and not under another, unless a
//!    side already listed can block just the same rows (`blockers`).
//! 4. A report shows the same people once, and shows a dispute if two sides have a seat or money to
//!    withdraw, or somebody may object (`shown`).
//!
//! `side` has what a side is, `names` what it is called, `lone_member` who acts alone for a group,
//! `parts` the sides that are less than a group, and `seats` who decides on spending.

mod blockers;
mod changes;
mod lone_member;
mod names;
mod parts;
mod roles;
mod seats;
mod shown;
mod side;

pub(super) use lone_member::{TableRow, largest_row};
pub(super) use names::{group_name, name_of_payers};
pub(super) use seats::deciding_body_ids;
pub(crate) use shown::{is_stop_share_settled, must_approve_everything};
pub(super) use side::StaffPart;
pub use side::{Side, SideRole};

use folkmoot_engine::scenario::Scenario;

impl Side {
    /// Returns the sides of one rule set, or of a comparison. A group is on a side if it is under
    /// any rule set, and the order of the rule sets does not matter.
    pub fn all_of(sets: &[&Scenario]) -> Vec<Side> {
        let mut sides = roles::sides_of_roles(sets);

        // Earlier releases had no entry for objectors who are listed already, so the roles that
        // they had keep their places.
        if let Some(at) = sides.iter().position(|side| side.role == SideRole::Objectors)
            && sides[..at].iter().any(|known| known.has_same_people(&sides[at]))
        {
            sides[at..].rotate_left(1);
        }
        let blocs = roles::blocs(sets);
        for bloc in &blocs {
            add(&mut sides, bloc.clone());
        }

        // The staff come first, if there are any. A declared bloc is shown as it is.
        if let Some(staff) = sides.first_mut()
            && let Some(approvers) = staff.approvers(sets)
        {
            if !blocs.iter().any(|bloc| bloc.has_same_people(staff)) {
                staff.part = StaffPart::Joint;
            }
            add(&mut sides, approvers).part = StaffPart::Approvers;
        }

        if sets.len() > 1 {
            changes::add_holders(&mut sides, sets);
        }
        names::make_unique(&mut sides, sets);
        shown::mark(&mut sides, sets);
        sides
    }
}

/// Adds a side, unless its people are listed already. Returns the first entry that has them.
fn add(sides: &mut Vec<Side>, side: Side) -> &mut Side {
    let at = sides.iter().position(|known| known.has_same_people(&side)).unwrap_or(sides.len());
    if at == sides.len() {
        sides.push(side);
    }
    &mut sides[at]
}
