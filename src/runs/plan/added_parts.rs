//! A step or an attack that `set` adds, and that a lever takes out again, is on trial. The present
//! rules are those without it.

use super::axis::{Axis, Domain};
use super::file::Experiment;
use super::fixed_values::FixedValue;
use super::value::removed_part;
use folkmoot_base::rules::Stage;
use folkmoot_engine::scenario::{NONE, Scenario, split_path};

/// Loads the first scenario without the parts that are on trial; `None` if there are none.
pub(super) fn without_added_parts(experiment: &Experiment) -> Option<Scenario> {
    let mut parts: Vec<String> =
        experiment.fixed.iter().flat_map(|it| added_parts(experiment, it)).collect();
    parts.retain(|part| experiment.levers.axes.iter().any(|axis| takes_out(axis, part)));
    if parts.is_empty() {
        return None;
    }

    let mut edits = experiment.edits(&[], None);
    edits.extend(parts.into_iter().map(|part| (part, NONE.to_owned())));
    Some(experiment.scenarios[0].load(&edits).ok()?.0)
}

/// Returns the paths of the attack or of the named steps that a value of `set` adds.
fn added_parts(experiment: &Experiment, fixed: &FixedValue) -> Vec<String> {
    if fixed.path == "adversary" {
        return vec![fixed.path.clone()];
    }

    let keys: Vec<&str> = split_path(&fixed.path).map(|(_, key)| key).collect();
    let (kind, steps) = match (&keys[..], fixed.text.parse()) {
        (["decisions", kind, "route", "+"], Ok(step)) => (*kind, vec![step]),
        (["decisions", kind, "route"], Ok(toml::Value::Array(steps))) => (*kind, steps),
        _ => return Vec::new(),
    };

    let original = experiment.scenarios[0].load(&[]).ok();
    let kinds = original.iter().flat_map(|(scenario, _)| &scenario.kinds);
    let old_stages: Vec<&Stage> =
        kinds.filter(|it| it.name == kind).flat_map(|it| &it.route).collect();

    let names = steps.iter().filter_map(|step| step.get("name")?.as_str());
    let new_names = names.filter(|name| old_stages.iter().all(|stage| stage.name != *name));
    new_names.map(|name| path_of(&["decisions", kind, "route", name])).collect()
}

fn takes_out(axis: &Axis, part: &str) -> bool {
    let Domain::Listed(values) = &axis.levels else { return false };
    axis.paths()
        .any(|path| values.iter().any(|value| removed_part(path, &value.shown()) == Some(part)))
}

/// Joins keys to a path. A name with a dot goes in quotes.
pub fn path_of(keys: &[&str]) -> String {
    let word =
        |key: &&str| if key.contains('.') { format!("\"{key}\"") } else { (*key).to_owned() };
    keys.iter().map(word).collect::<Vec<_>>().join(".")
}

/// Returns the path of a key of a group, which for the members of a team stands in its cell.
pub fn group_path(scenario: &Scenario, group: &str, key: &str) -> String {
    if scenario.cells.iter().any(|cell| cell.name == group) {
        path_of(&["cells", group, "people", key])
    } else {
        path_of(&["people", group, key])
    }
}
