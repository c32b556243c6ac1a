//! Edits a scenario so that all is calm, apart from one side that refuses every request or leaves.

use super::Side;
use super::offices::ContestedOffices;
use crate::command_line::{Edit, honest_edits};
use folkmoot_model::scenario::Scenario;

/// A level of satisfaction that no member falls to.
const NEVER_REACHED: &str = "-99";

/// The runs that show what a side can do.
#[derive(Default)]
pub(super) struct Ways {
    /// The edits of its calm run; none if that is the usual one.
    pub calm: Vec<Edit>,
    /// The edits of each way to act. A side with a deciding seat refuses by voting against, and by staying away.
    pub staged: Vec<Vec<Edit>>,
}

/// Returns the calm scenario with further edits; `None` if they make it invalid.
pub(super) fn stage(scenario: &Scenario, edits: &[Edit]) -> Option<Scenario> {
    let edits = [&calm_edits(scenario), edits].concat();
    let (mut staged, _) = Scenario::parse_with(&scenario.name, &scenario.resolved, &edits).ok()?;
    for bloc in &mut staged.organisation.blocs {
        bloc.opposes_own = true;
    }
    Some(staged)
}

/// Returns how a side can refuse; `None` where members may protest. A bloc does not, so its figure would
/// leave out that right.
pub(super) fn ways_to_refuse(scenario: &Scenario, side: &Side) -> Option<Ways> {
    if scenario.organisation.protest.is_some() {
        return None;
    }

    let ContestedOffices { lost, withdrawals, .. } = ContestedOffices::of(scenario, side);
    if !side.has_deciding_seat(scenario, &lost) {
        return Some(Ways::default());
    }

    let groups = side.groups_in(scenario);
    let way = |boycotts| [withdrawals.clone(), vec![bloc_edit(&groups, boycotts)]].concat();
    Some(Ways { staged: vec![way(false), way(true)], calm: withdrawals })
}

/// Returns the edit by which a side gives notice at once.
pub(super) fn way_to_leave(scenario: &Scenario, side: &Side) -> Edit {
    leaving_edit(scenario, &side.groups_in(scenario), "1 day")
}

pub(super) fn group_edit(group: &str, key: &str, value: &str) -> Edit {
    let quote = if group.contains('.') { "\"" } else { "" };
    (format!("people.{quote}{group}{quote}.{key}"), value.to_owned())
}

/// Returns the edits after which nobody is dishonest, acts as a bloc, or leaves out of discontent.
fn calm_edits(scenario: &Scenario) -> Vec<Edit> {
    let mut edits = honest_edits().to_vec();
    edits.push(("blocs".to_owned(), "none".to_owned()));

    for group in &scenario.groups {
        if scenario.cells.iter().all(|cell| cell.name != group.name) {
            let keys = ["exit_threshold", "renewal"];
            edits.extend(keys.map(|key| group_edit(&group.name, key, NEVER_REACHED)));
        }
    }
    edits
}

fn bloc_edit(groups: &[String], boycotts: bool) -> Edit {
    let groups = toml::Value::from(groups.to_vec());
    let bloc = format!("{{ groups = {groups}, demands = \"all\", boycotts = {boycotts} }}");
    ("blocs.side_in_dispute".to_owned(), bloc)
}

/// Returns the edit by which some groups give notice, a length of time after the start.
pub fn leaving_edit(scenario: &Scenario, groups: &[String], after: &str) -> Edit {
    let mut name = "what_if".to_owned();
    while scenario.changes.iter().any(|change| change.name == name) {
        name += "_too";
    }

    let groups = groups.iter().map(|group| toml::Value::from(group.as_str()));
    let effects: Vec<String> = groups
        .map(|group| format!("{{ leaves = {{ group = {group}, notice = true }} }}"))
        .collect();
    (format!("changes.{name}"), format!("{{ at = \"{after}\", does = [{}] }}", effects.join(", ")))
}
