//! A step or an attack that `set` adds, and that a lever takes out again, is on trial. The present
//! rules are those without it.

use super::axis::{Axis, Domain};
use super::file::Experiment;
use super::fixed_values::FixedValue;
use super::value::removed_part;
use folkmoot_model::scenario::{NONE, Scenario};

/// Loads the first scenario without the parts that are on trial; `None` if there are none.
pub(super) fn without_added_parts(experiment: &Experiment) -> Option<Scenario> {
    let mut parts: Vec<String> = experiment.fixed.iter().filter_map(added_part).collect();
    parts.retain(|part| experiment.levers.axes.iter().any(|axis| takes_out(axis, part)));
    if parts.is_empty() {
        return None;
    }

    let mut edits = experiment.edits(&[], None);
    edits.extend(parts.into_iter().map(|part| (part, NONE.to_owned())));
    Some(experiment.scenarios[0].load(&edits).ok()?.0)
}

/// Returns the path of the attack or of the named step that a value of `set` adds.
fn added_part(fixed: &FixedValue) -> Option<String> {
    if fixed.path == "adversary" {
        return Some(fixed.path.clone());
    }

    let route = fixed.path.strip_suffix(".+")?;
    let step = fixed.text.parse::<toml::Value>().ok()?;
    Some(format!("{route}.{}", path_of(&[step.get("name")?.as_str()?])))
}

fn takes_out(axis: &Axis, part: &str) -> bool {
    let Domain::Listed(values) = &axis.levels else { return false };
    values.iter().any(|value| removed_part(&axis.path, &value.shown()) == Some(part))
}

/// Joins keys to a path. A name with a dot goes in quotes.
pub(crate) fn path_of(keys: &[&str]) -> String {
    let word =
        |key: &&str| if key.contains('.') { format!("\"{key}\"") } else { (*key).to_owned() };
    keys.iter().map(word).collect::<Vec<_>>().join(".")
}
