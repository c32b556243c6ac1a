//! The default of `diligence`, which follows a group's attention.
//!
//! An author who states a low attention means that members answer seldom. The duty to vote must
//! not override that.

use crate::file::archetype::Archetype;
use crate::file::{Attention, MemberFile, ScenarioFile};
use folkmoot_base::units::Ratio;

/// Writes out the diligence of every group that states none.
pub(super) fn fill_diligence(file: &mut ScenarioFile) {
    for (stated, default) in stated_and_default(file) {
        stated.get_or_insert(default);
    }
}

/// Removes every diligence that [`fill_diligence`] would write out again.
pub(crate) fn unfill_diligence(file: &mut ScenarioFile) {
    for (stated, default) in stated_and_default(file) {
        stated.take_if(|stated| stated.value().to_bits() == default.value().to_bits());
    }
}

/// Returns the `diligence` field of each group and cell, with its default.
fn stated_and_default(file: &mut ScenarioFile) -> Vec<(&mut Option<Ratio>, Ratio)> {
    let mut keys = Vec::new();
    for (_, group) in &mut file.people.0 {
        let default = default_diligence(group.archetype, group.attention, &group.members);
        keys.push((&mut group.diligence, default));
    }
    for (_, cell) in &mut file.cells.0 {
        let default = default_diligence(cell.archetype, cell.people.attention, &[]);
        keys.push((&mut cell.people.diligence, default));
    }
    keys
}

/// Returns the archetype's diligence in whole percent, lowered in proportion as the members have
/// less attention than the archetype.
fn default_diligence(
    archetype: Archetype,
    attention: Option<Attention>,
    members: &[MemberFile],
) -> Ratio {
    let per_day = |attention: Attention| attention.per_day().moments().0;
    let traits = archetype.traits();
    let of_archetype = traits.attention.map_or(0.0, per_day);
    let of_group = attention.map_or(of_archetype, per_day);

    // One keen member does not make up for the others, so each counts as 1 at most.
    let share_of = |per_day: f64| (per_day / of_archetype).min(1.0);
    let share = if members.is_empty() {
        share_of(of_group)
    } else {
        let each = members.iter().map(|member| member.attention.map_or(of_group, per_day));
        each.map(share_of).sum::<f64>() / members.len() as f64
    };

    let diligence = traits.diligence.map_or(0.0, Ratio::value) * share;
    Ratio::percent((100.0 * diligence).round() as u64)
}
