//! Finds settings that do not mean what their label says.
//!
//! Such experiments still run, with the same point ids, so the report warns and gives the fix.

use super::axis::{Axis, Domain};
use super::file::Experiment;
use super::point::Point;
use super::value::Value;
use folkmoot_base::format::{distinct, money};
use folkmoot_engine::scenario::{NONE, Scenario, UNCHANGED};

/// A warning on how to read a sweep's results, and its fix. Both are sentences without a capital or
/// a full stop.
#[derive(Clone, Debug)]
pub struct Caveat {
    /// What is wrong.
    pub problem: String,
    /// What to write instead.
    pub fix: String,
}

/// A cost at which one step of a route ends, and another begins.
struct SharedLimit<'s> {
    kind: &'s str,
    lower: &'s str,
    upper: &'s str,
}

/// Returns a caveat for each limit whose two ends meet in a scenario, but not at all of its points.
pub(super) fn broken_limits(
    experiment: &Experiment,
    scenarios: &[Scenario],
    points: &[Point],
) -> Vec<Caveat> {
    let mut caveats = Vec::new();
    for (file, scenario) in experiment.scenarios.iter().zip(scenarios) {
        let own = points
            .iter()
            .filter(|point| file.label.as_ref().is_none_or(|label| point.values[0] == *label));

        for limit in SharedLimit::all_of(scenario) {
            let found: Vec<String> =
                own.clone().filter_map(|point| limit.describe_break(&point.scenario)).collect();
            let (Some(first), Some(last)) = (found.first(), found.last()) else { continue };

            // The two ends of an axis have a gap and an overlap.
            let examples = distinct([first.as_str(), last]).join("; ");
            let SharedLimit { kind, lower, upper } = limit;
            caveats.push(Caveat {
                problem: format!(
                    "the limits of `{lower}` and `{upper}`{} do not meet at {} of {} points: {examples}",
                    file.mention(),
                    found.len(),
                    points.len()
                ),
                fix: format!(
                    "give `decisions.{kind}.route.{lower}.when.cost_at_most` and `decisions.{kind}.route.{upper}.when.cost_above` \
                     the same values, with `design = \"zip\"`"
                ),
            });
        }
    }
    caveats
}

impl SharedLimit<'_> {
    fn all_of(scenario: &Scenario) -> Vec<SharedLimit<'_>> {
        let mut limits = Vec::new();
        for kind in &scenario.kinds {
            for lower in kind.route.iter().filter(|stage| stage.guard.cost_at_most.is_some()) {
                let upper = kind
                    .route
                    .iter()
                    .find(|stage| stage.guard.cost_above == lower.guard.cost_at_most);
                limits.extend(upper.map(|upper| SharedLimit {
                    kind: &kind.name,
                    lower: &lower.name,
                    upper: &upper.name,
                }));
            }
        }
        limits
    }

    /// Describes the gap or overlap between the two stages' cost limits in `scenario`. Returns
    /// `None` if a stage still takes over at the lower stage's limit, or if a stage or a limit was
    /// removed.
    fn describe_break(&self, scenario: &Scenario) -> Option<String> {
        let route = &scenario.kinds.iter().find(|kind| kind.name == self.kind)?.route;
        let guard =
            |name: &str| route.iter().find(|stage| stage.name == name).map(|stage| &stage.guard);
        let end = guard(self.lower)?.cost_at_most?;
        let start = guard(self.upper)?.cost_above?;
        if start >= end && route.iter().any(|stage| stage.guard.cost_above == Some(end)) {
            return None;
        }

        let [from, to] =
            [end.min(start), end.max(start)].map(|cost| money(&scenario.currency, cost));
        let what = if end < start { "fall into a gap between them" } else { "need both" };
        Some(format!("requests of {from} to {to} {what}"))
    }
}

/// Returns a caveat for each value of `set` that lies in a table which an axis replaces.
pub(super) fn erased_values(experiment: &Experiment) -> Vec<Caveat> {
    let mut caveats = Vec::new();

    // What is taken out goes last, so no axis undoes that.
    for fixed in experiment.fixed.iter().filter(|it| it.text.trim_matches('"') != NONE) {
        for axis in experiment.axes().filter(|axis| replaces_its_part(axis)) {
            if let Some(key) = fixed.path.strip_prefix(&format!("{}.", axis.path)) {
                caveats.push(Caveat {
                    problem: format!(
                        "the axis `{}` erases the value that `set` gives to `{}`",
                        axis.path, fixed.path
                    ),
                    fix: format!(
                        "write `{key} = {}` into each value of the axis, or vary single keys",
                        fixed.text
                    ),
                });
            }
        }
    }
    caveats
}

/// Returns whether an axis does more than keep a part or take it out.
fn replaces_its_part(axis: &Axis) -> bool {
    let is_switch = |value: &Value| [NONE, UNCHANGED].contains(&value.shown().as_str());
    !matches!(&axis.levels, Domain::Listed(values) if !values.is_empty() && values.iter().all(is_switch))
}
