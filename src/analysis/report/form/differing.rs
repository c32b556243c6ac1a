//! The lines from the rules in which some rule sets differ, for a report that has no form.

use super::{FormLine, rules};
use folkmoot_base::format::distinct;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::AuthorityTable;

/// The cell of a step that a rule set lacks.
pub(super) const NO_SUCH_STEP: &str = "no such step";

/// The ids of the lines that word the same facts as others do.
const REWORDINGS: [&str; 6] =
    ["say", "backstop", "takers", "takeover", "ring_against_all", "ring_unopposed"];

/// Returns the lines of the section `rules` whose texts differ, each with a label that needs no
/// heading.
pub fn differing_counts(sets: &[&Scenario]) -> Vec<FormLine> {
    let mut lines = rules::section(sets, &AuthorityTable::of(sets)).lines;

    lines.retain(|line| !REWORDINGS.contains(&&*line.id));

    // No setting is adopted from another.
    lines.retain(|line| line.id != rules::FEWEST_TO_AMEND);

    // The lever that takes a step out already says so.
    let terms = |line: &FormLine| {
        distinct(line.cells.iter().map(|it| &it.text).filter(|it| *it != NO_SUCH_STEP)).len()
    };
    lines.retain(|line| terms(line) > 1);

    for line in &mut lines {
        line.label = match line.id.as_str() {
            "standing" => format!("{}, acting as one", line.short_label),
            "votes_to_approve" | "votes_at_lowest_turnout" | "votes_to_block" | "absences" => {
                format!("{} ({})", line.label, line.heading)
            }
            _ => line.label.clone(),
        };
    }

    // Only their rows tell two lines of one label apart.
    let labels: Vec<String> = lines.iter().map(|line| line.label.clone()).collect();
    for line in lines.iter_mut().filter(|line| !line.note.is_empty()) {
        if labels.iter().filter(|label| **label == line.label).count() > 1 {
            line.label += &format!(" ({})", line.note);
        }
    }
    lines
}
