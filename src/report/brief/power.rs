//! The brief's account of power: the chart by group, and the groups that hold a majority or can block all work.

use super::context::Context;
use crate::engine::Simulation;
use crate::experiment::brief::Row;
use crate::export::brief::Power;
use crate::metrics::{GroupBalance, PowerBalance, blocking_groups};
use crate::report::number_format::distinct;
use crate::story::words::{count, joined, list};
use crate::text::{capital, is_plural};
use folkmoot_base::format::{self, whole_percent};

/// The most rows of the chart. If there are more groups, the last row holds those with least money and power.
const MAX_CHART_ROWS: usize = 7;

/// The chart shows this many of [`PowerBalance::LABELS`]; dependence is a row of the table.
const N_COLUMNS: usize = 3;

/// Builds the chart of money given, formal power and decisions swung. Every rule set has the same rows in the same order.
pub fn power_chart(context: &Context) -> Power {
    let all = || context.balances.iter().flat_map(|balance| &balance.groups);
    let largest = |name: &str, column: usize| {
        all().filter(|group| group.name == name).filter_map(|group| group.shares()[column]).fold(0.0, f64::max)
    };
    let mut names = distinct(all().map(|group| group.name.as_str()));
    names.retain(|name| (0..N_COLUMNS).any(|column| largest(name, column) > 0.0));
    let weight = |name: &str| (0..N_COLUMNS).map(|column| largest(name, column)).sum::<f64>();
    names.sort_by(|one, other| weight(other).total_cmp(&weight(one)));
    let rest = names.split_off(if names.len() > MAX_CHART_ROWS { MAX_CHART_ROWS - 1 } else { names.len() });
    let label = |name: &str| match distinct(all().filter(|group| group.name == name).map(|group| group.members)).as_slice() {
        [members] if *members > 1 => format!("{} ({})", capital(name), format::count(members)),
        _ => capital(name),
    };
    let rows = |balance: &PowerBalance| {
        let find = |name: &str| balance.groups.iter().find(|group| group.name == name);
        let share = |name: &str, column: usize| find(name)?.shares()[column];
        let named = names.iter().map(|name| (label(name), (0..N_COLUMNS).map(|column| share(name, column)).collect()));
        let sum = |column: usize| rest.iter().filter_map(|name| share(name, column)).reduce(|sum, share| sum + share);
        // Several groups can swing the same decision, so those shares have no sum.
        let others = (capital(&format!("{} other groups", count(rest.len() as u32))), vec![sum(0), sum(1), None]);
        named.chain((!rest.is_empty()).then_some(others)).collect()
    };
    Power {
        finding: context.balances[context.best].headline(),
        columns: PowerBalance::LABELS[..N_COLUMNS].iter().map(|label| (*label).to_owned()).collect(),
        sets: context.balances.iter().map(rows).collect(),
        note: "A group swings a decision that would go differently without it.".to_owned(),
    }
}

fn strongest<'c>(context: &'c Context, set: usize) -> Option<(&'c GroupBalance, f64)> {
    context.balances[set].strongest().and_then(|group| Some((group, group.formal_power?)))
}

/// Names the most powerful group under a rule set, with its share; empty if formal power has no value.
pub fn describe_strongest(context: &Context, set: usize) -> String {
    strongest(context, set)
        .map_or_else(String::new, |(group, share)| format!("top group: {}, {}", group.name, whole_percent(share)))
}

/// Warns if several members together hold most formal power under the recommendation, which the top member's share hides.
pub fn describe_majority_group(context: &Context) -> Option<String> {
    let set = context.recommended()?;
    let (group, share) = strongest(context, set).filter(|(group, share)| group.members > 1 && *share > 0.5)?;
    let holds = format!("hold{} {} of the formal power", if is_plural(&group.name) { "" } else { "s" }, whole_percent(share));
    // A body of everybody is no concentration of power.
    let n_members: u32 = context.balances[set].groups.iter().map(|group| group.members).sum();
    (2 * group.members < n_members).then(|| format!("Its {} {holds}.", group.name))
}

/// Says under which rule sets a single group can block all work; `None` if under none.
pub fn describe_blockers(context: &Context) -> Option<String> {
    let who = |set: usize| {
        let n_groups = context.trials.typical(set, Row::Blockers).filter(|mean| *mean >= 0.5)?.round() as usize;
        let scenario = &context.scenarios[set];
        // The metric counts at the end of each run, so the first day's groups are named only if there are as many.
        let groups = blocking_groups(scenario, Simulation::new(scenario, 0).world()).filter(|groups| groups.len() == n_groups);
        Some(match groups.filter(|groups| groups.len() <= 2) {
            Some(groups) => joined(&Vec::from_iter(groups.iter().map(|group| format!("the {}", scenario.people(*group)))), "or"),
            None if n_groups == 1 => "one group".to_owned(),
            None => format!("each of {} groups", count(n_groups as u32)),
        })
    };
    let blockers: Vec<Option<String>> = context.sets().map(who).collect();
    let sentence = |who: &String| {
        let sets = context.sets().filter(|set| blockers[*set].as_ref() == Some(who));
        format!("Under {}, {who} can block all work.", list(&Vec::from_iter(sets.map(|set| context.name(set)))))
    };
    distinct(blockers.iter().flatten()).into_iter().map(sentence).reduce(|one, other| format!("{one} {other}"))
}
