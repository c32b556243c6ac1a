//! Warnings on departures, and on undecided or unfunded requests. These can make an organisation
//! that does nothing look safe and quick.

use crate::compare::alerts::MeanOf;
use folkmoot_base::format::{list, whole_percent};
use folkmoot_base::rules::route::Decider;
use folkmoot_base::text::message_line;
use folkmoot_base::units::GroupId;
use folkmoot_engine::metrics::{NO_MONEY_SHARE, OVERDUE_SHARE};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::quantity::failures::MIN_UNDECIDED_SHARE;

/// Returns the warnings on several rule sets, each after the `names` of those to which it applies.
pub(super) fn describe_each(sets: &[&Scenario], names: &[String], mean: MeanOf) -> Vec<String> {
    let mut sentences = Vec::new();
    for (at, set) in sets.iter().enumerate() {
        let own = describe(set, &|id| mean(at, id));
        if sets.len() > 1 && !own.is_empty() {
            sentences.push(format!("Under {}: {}", names[at], own.join(" ")));
        } else {
            sentences.extend(own);
        }
    }
    sentences
}

/// Returns a sentence for each warning that applies.
pub(super) fn describe(scenario: &Scenario, mean: &dyn Fn(&str) -> Option<f64>) -> Vec<String> {
    const MIN_SHORTAGE_SHARE: f64 = 0.1;

    let notable = |id| mean(id).filter(|share| *share >= MIN_UNDECIDED_SHARE).map(whole_percent);
    let undecided = notable(OVERDUE_SHARE).map(|share| {
        share + " of all requests are never decided, which can make waits and errors look better."
    });
    let has_limit = scenario.kinds.iter().any(|kind| kind.limit.is_some())
        || scenario.cells.iter().any(|cell| cell.limit.is_some())
        || scenario.bodies.iter().any(|body| body.limit.is_some());
    let or_limit = if has_limit { " or because of a spending limit" } else { "" };
    let unfunded = mean(NO_MONEY_SHARE).filter(|share| *share >= MIN_SHORTAGE_SHARE);
    let unfunded = unfunded.map(|share| {
        format!("{} of all requests fail for lack of money{or_limit}.", whole_percent(share))
    });
    [describe_departures(mean, scenario), undecided, unfunded].into_iter().flatten().collect()
}

/// Names the groups that pay or have seats, if most of their members leave and are not replaced.
fn describe_departures(mean: &dyn Fn(&str) -> Option<f64>, scenario: &Scenario) -> Option<String> {
    const MAX_NAMED_GROUPS: usize = 3;

    let mut departures = Vec::new();
    for (at, group) in scenario.groups.iter().enumerate() {
        let is_refilled =
            group.membership.joins.is_some() || group.membership.replaced_after.is_some();
        let n_left = mean(&format!("exits_{}", group.name)).unwrap_or(0.0);
        let share = (n_left / f64::from(group.count.max(1))).min(1.0);
        let has_power =
            group.is_funder() || group.dues.is_some() || has_seats(scenario, GroupId::at(at));
        if share <= 0.5 || is_refilled || !has_power {
            continue;
        }

        let who = scenario.people(at);
        departures.push(if group.count == 1 {
            format!("the {who} in {} of the runs", whole_percent(share))
        } else {
            format!("{} of the {who}", whole_percent(share))
        });
    }
    if departures.is_empty() {
        return None;
    }

    if departures.len() > MAX_NAMED_GROUPS + 1 {
        let n_others = departures.drain(MAX_NAMED_GROUPS..).count();
        departures.push(format!("most of {n_others} more groups"));
    }
    Some(message_line(&format!(
        "Members who pay or decide leave before the end ({}).",
        list(&departures)
    )))
}

/// Returns whether a group sits in a body that a route names.
fn has_seats(scenario: &Scenario, group: GroupId) -> bool {
    let mut stages = scenario.kinds.iter().flat_map(|kind| &kind.route);
    stages.any(|stage| matches!(stage.decider, Decider::Body(body) if scenario.bodies[body.idx()].groups.contains(&group)))
}
