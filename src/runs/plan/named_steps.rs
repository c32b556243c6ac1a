//! Takes a step out of a route although other keys name it, as `urgent.skips` and changes do.
//!
//! Such a step cannot be deleted. It stays, but only for requests that are dearer than any.

use super::path_of;
use crate::command_line::Edit;
use folkmoot_base::units::Money;
use folkmoot_engine::scenario::{NONE, Problems, Scenario, split_path};

/// A cost that no request has, in currency units.
const OUT_OF_REACH: u64 = 1_000_000_000_000;

/// Returns edits that keep all requests out of the steps which `edits` would delete; `None` if they
/// delete none, or a request could still enter one.
pub fn closing_instead_of_deleting(
    edits: &[Edit],
    load: &dyn Fn(&[Edit]) -> Result<Scenario, Problems>,
) -> Option<Vec<Edit>> {
    let deleted = edits.iter().filter(|(_, value)| value.trim_matches('"') == NONE);
    let steps: Vec<&str> =
        deleted.map(|it| it.0.as_str()).filter(|it| step_of(it).is_some()).collect();
    if steps.is_empty() {
        return None;
    }

    let is_within = |path: &str, step: &str| {
        path.strip_prefix(step).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    };
    let mut closing = edits.to_vec();
    closing.retain(|(path, _)| !steps.iter().any(|step| is_within(path, step)));

    let file: toml::Table = load(&closing).ok()?.resolved.parse().ok()?;
    let changes = file.get("changes").and_then(toml::Value::as_table);
    for step in &steps {
        closing.push((format!("{step}.when"), format!("{{ cost_above = {OUT_OF_REACH} }}")));

        // A change that moves the step's bound would open it again.
        let bound = format!("{step}.when.cost_above");
        for (name, change) in changes.into_iter().flatten() {
            if change.get("set").is_some_and(|set| set.get(&bound).is_some()) {
                closing
                    .push((path_of(&["changes", name, "set", &bound]), OUT_OF_REACH.to_string()));
            }
        }
    }

    let closed = load(&closing).ok()?;
    steps
        .iter()
        .filter_map(|step| step_of(step))
        .all(|it| is_closed(&closed, it))
        .then_some(closing)
}

/// Returns the names of the kind and of the step, if a path leads to a step.
fn step_of(path: &str) -> Option<[&str; 2]> {
    match split_path(path).map(|(_, key)| key).collect::<Vec<_>>()[..] {
        ["decisions", kind, "route", step] => Some([kind, step]),
        _ => None,
    }
}

/// Returns whether a step is out of reach under every version of the rules.
fn is_closed(scenario: &Scenario, [kind, step]: [&str; 2]) -> bool {
    let kinds = scenario.all_versions().flat_map(|(.., rules)| &rules.kinds);
    let stages = kinds.filter(|it| it.name == kind).flat_map(|it| &it.route);
    let bound = Some(Money(OUT_OF_REACH * Money::MAJOR));
    stages.filter(|it| it.name == step).all(|it| it.guard.cost_above == bound)
}
