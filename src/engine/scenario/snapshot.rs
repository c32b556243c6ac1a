//! Writes out the organisation as some changes leave it, for analyses that do not simulate the
//! changes themselves.

use crate::attack::Move;
use crate::scenario::document::Document;
use crate::scenario::file::ScenarioFile;
use crate::scenario::{ChangeSet, Edits, Effect, Scenario, read, write};
use folkmoot_base::units::{ChangeId, GroupId};
use folkmoot_scenario_file::versions::freeze;

/// Returns the text of a scenario in which the changes `begun` have moved their members, those
/// `in_force` have made their edits, and no change begins. Returns `None` if the scenario has
/// dropped its text, or the edits cannot be applied.
///
/// * `has_departures`: whether to remove the members whom the changes send away. The last members
///   of a group go first.
pub(crate) fn snapshot_text(
    scenario: &Scenario,
    begun: ChangeSet,
    in_force: ChangeSet,
    has_departures: bool,
) -> Option<String> {
    let document = Document::parse(&scenario.name, &scenario.resolved).ok()?;
    let mut file = read::read(&document).ok()?.0;

    // An amendment by the adversary would be a change that can still begin.
    file.adversary
        .iter_mut()
        .for_each(|adversary| adversary.plan.retain(|step| !matches!(step, Move::Amend(_))));
    file.adversary.take_if(|adversary| adversary.plan.is_empty());

    for (_, (_, change)) in file
        .changes
        .0
        .iter_mut()
        .enumerate()
        .filter(|(at, _)| !in_force.contains(ChangeId::at(*at)))
    {
        change.set = Edits::default();
    }

    let names: Vec<_> =
        begun.iter().map(|change| scenario.changes[change.idx()].name.clone()).collect();
    let mut frozen = freeze(&document, &file, &names).ok()?;
    for group in (0..scenario.groups.len()).map(GroupId::at).filter(|_| has_departures) {
        if let Some(count) = n_remaining(scenario, begun, group) {
            set_group_size(&mut frozen, &scenario.groups[group.idx()].name, count);
        }
    }

    Some(write::write(frozen))
}

/// Returns the members that a group has after these changes; `None` if they send none of them away.
fn n_remaining(scenario: &Scenario, begun: ChangeSet, group: GroupId) -> Option<u32> {
    let mut count = scenario.n_founders(group);
    let mut has_left = false;
    for change in scenario
        .live_changes()
        .into_iter()
        .filter(|id| begun.contains(*id))
        .map(|id| &scenario.changes[id.idx()])
    {
        count = count.saturating_add(scenario.n_brought(change, group));
        for effect in &change.effects {
            if let Effect::Leaves(leaving) = effect
                && leaving.group == group
            {
                (count, has_left) = (count.saturating_sub(leaving.count.unwrap_or(count)), true);
            }
        }
    }
    has_left.then_some(count)
}

fn set_group_size(file: &mut ScenarioFile, name: &str, count: u32) {
    for (_, group) in file.people.0.iter_mut().filter(|(group, _)| group == name) {
        group.later = count == 0;
        if count > 0 {
            group.count = Some(count);
            group.members.truncate(count as usize);
        }
    }
    for (_, cell) in file.cells.0.iter_mut().filter(|(cell, _)| cell == name) {
        (cell.later, cell.members) = (count == 0, if count == 0 { cell.members } else { count });
    }
}
