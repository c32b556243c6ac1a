//! Finds edits of a group's `diligence` that have no effect, and edits of its `attention` that a
//! stated `diligence` overrides.

use super::Finding;
use folkmoot_base::format::whole_percent;
use folkmoot_engine::scenario::{Document, Group, Scenario};

/// Returns a warning for each group whose edited `diligence` or `attention` will not do what its
/// author expects. Only edits count, because a resolved file states both keys for every group.
pub(super) fn findings(scenario: &Scenario, document: &Document) -> Vec<Finding> {
    scenario.groups.iter().filter_map(|group| finding(scenario, document, group)).collect()
}

fn finding(scenario: &Scenario, document: &Document, group: &Group) -> Option<Finding> {
    let name = &group.name;
    let is_cell = scenario.cells.iter().any(|cell| cell.name == *name);
    let table = if is_cell { format!("cells.{name}.people") } else { format!("people.{name}") };
    let diligence = format!("{table}.diligence");
    let attention = format!("{table}.attention");
    if group.diligence <= 0.0 || !document.says(&diligence) {
        return None;
    }

    match (document.is_edited(&diligence), scenario.uses_diligence_of(name)) {
        (true, false) if !scenario.reads_reports(name) => Some(Finding {
            flaw: None,
            path: diligence,
            message: format!(
                "this key has no effect: `{name}` has a `turnout` or only elected seats, or neither votes nor objects in writing"
            ),
            hint: "set `turnout` instead, or the body's `elected.diligence`".to_owned(),
        }),
        (false, true) if document.is_edited(&attention) && group.attention.median() > 0.0 => {
            Some(Finding {
                flaw: None,
                path: attention,
                message: format!(
                    "the stated `diligence` of {} keeps `{name}` voting, however low its attention",
                    whole_percent(group.diligence)
                ),
                hint: format!("set `{diligence}` too; with `none` it follows the attention"),
            })
        }
        _ => None,
    }
}
