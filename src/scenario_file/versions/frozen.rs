//! Freezes one version of the rules from the start, for the key `under`.

use super::{Editor, declared_changes, with_rules_of};
use crate::diagnostics::error_messages;
use crate::edits::{ChangeSet, NONE};
use crate::file::ScenarioFile;
use crate::problem::Problem;
use crate::settings::{Effect, Movement};
use crate::syntax::document::Document;
use folkmoot_base::units::ChangeId;

/// Returns the file with the named changes and their prerequisites in force from day 0: their edits
/// are applied, their newcomers are present, their cells are split, and every change is switched
/// off. The file's question says so, since reports quote the question.
///
/// * `names`: each may list several, with commas; `none` stands for no change.
///
/// # Errors
/// A name that is no change.
pub fn freeze(
    document: &Document,
    file: &ScenarioFile,
    names: &[String],
) -> Result<ScenarioFile, Vec<Problem>> {
    let changes = declared_changes(file);
    let editor = Editor::new(document, file, &changes)?;

    let mut set = ChangeSet::default();
    for name in names
        .iter()
        .flat_map(|names| names.split(','))
        .map(str::trim)
        .filter(|name| !name.is_empty() && *name != NONE)
    {
        let Some(at) = file.changes.0.iter().position(|(known, _)| known == name) else {
            let known: Vec<&str> = file.changes.0.iter().map(|(name, _)| name.as_str()).collect();
            let hint = error_messages::nearest_or_all(name, &known)
                .unwrap_or_else(|| "this scenario has no `[changes]`".to_owned());
            return Err(vec![
                document.at("under", format!("there is no change `{name}`")).hint(hint),
            ]);
        };
        set.0 |= editor.order.prerequisites[at].with(ChangeId::at(at), true).0;
    }

    let mut frozen = ScenarioFile {
        under: None,
        ..with_rules_of(file.clone(), &editor.file_under(&editor.parse()?, set)?)
    };
    for effect in
        editor.order.sorted(set).into_iter().flat_map(|change| &changes[change.idx()].file.does)
    {
        match effect {
            Effect::Joins(Movement { group, count, .. }) => add_members(&mut frozen, group, *count),
            Effect::Splits { cell, into } => split_cell(&mut frozen, cell, into),
            Effect::Leaves(_)
            | Effect::Purpose(_)
            | Effect::Loses(_)
            | Effect::Election(_)
            | Effect::Trains(_) => {}
        }
    }

    frozen.changes.0.iter_mut().for_each(|(_, change)| change.never = true);
    frozen.without.retain(|path| !path.starts_with("changes"));

    let in_force: Vec<&str> =
        set.iter().map(|change| changes[change.idx()].name.as_str()).collect();
    let version = if in_force.is_empty() {
        "as on day 0".to_owned()
    } else {
        format!("under {}", in_force.join(", "))
    };
    frozen.question = format!("{} (Rules frozen {version}.)", frozen.question);
    Ok(frozen)
}

/// Moves half of a cell's members, rounded down, to the cell `into`, as a run does.
fn split_cell(file: &mut ScenarioFile, name: &str, into: &str) {
    let Some((_, cell)) = file.cells.0.iter_mut().find(|(cell, _)| cell == name) else { return };
    let n_moving = if cell.later { 0 } else { cell.members / 2 };
    if n_moving > 0 {
        cell.members -= n_moving;
        add_members(file, into, Some(n_moving));
    }
}

fn add_members(file: &mut ScenarioFile, name: &str, joining: Option<u32>) {
    let add = |later: &mut bool, count: &mut u32| {
        let present = if std::mem::take(later) { 0 } else { *count };
        *count = present.saturating_add(joining.unwrap_or(*count));
    };

    for (_, group) in file.people.0.iter_mut().filter(|(group, _)| group == name) {
        let count = group.count.get_or_insert(0);
        add(&mut group.later, count);
        if !group.members.is_empty() {
            let listed = group.members.len();
            group.members.resize_with(*count as usize, Default::default);
            group
                .members
                .iter_mut()
                .enumerate()
                .skip(listed)
                .for_each(|(at, row)| row.name = format!("{name} {}", at + 1));
        }
    }

    file.cells
        .0
        .iter_mut()
        .filter(|(cell, _)| cell == name)
        .for_each(|(_, cell)| add(&mut cell.later, &mut cell.members));
}
