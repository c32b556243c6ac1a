//! The brief's account of power: the chart by group, and who holds a majority or can stop most spending.

use super::context::Context;
use crate::control::veto_holders;
use crate::export::brief::Power;
use crate::metrics::{GroupBalance, PowerBalance};
use crate::report::number_format::distinct;
use crate::report::power::indirect_leader;
use crate::story::power_notes;
use crate::story::words::{count, list};
use crate::text::{capital, is_plural};
use folkmoot_base::format::{self, whole_percent};

/// The most rows of the chart. If there are more groups, the last row holds the rest.
const MAX_CHART_ROWS: usize = 7;

/// The chart shows this many of [`PowerBalance::LABELS`]; the shortfall is a row of the table.
const N_COLUMNS: usize = 3;

/// Vetoes over less of the money are not mentioned, and no more groups are named.
const MIN_VETO_SHARE: f64 = 0.2;
const MAX_VETO_GROUPS: usize = 2;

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
    // Groups that give no money are merged first, but never the most powerful one.
    let is_strongest = |name: &str| context.balances.iter().filter_map(PowerBalance::strongest).any(|group| group.name == name);
    let mut rest = names.clone();
    rest.sort_by_key(|name| (!is_strongest(name), largest(name, 0) <= 0.0));
    let rest = rest.split_off(if names.len() > MAX_CHART_ROWS { MAX_CHART_ROWS - 1 } else { names.len() });
    names.retain(|name| !rest.contains(name));
    let is_team =
        |name: &&str| context.scenarios.iter().any(|it| it.cells.iter().any(|cell| it.people(cell.group.idx()) == *name));
    let kind = if rest.iter().all(is_team) { "teams" } else { "groups" };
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
        let others = (capital(&format!("{} other {kind}", count(rest.len() as u32))), vec![sum(0), sum(1), None]);
        named.chain((!rest.is_empty()).then_some(others)).collect()
    };
    Power {
        finding: context.balances[context.best].headline(),
        columns: PowerBalance::LABELS[..N_COLUMNS].iter().map(|label| (*label).to_owned()).collect(),
        sets: context.balances.iter().map(rows).collect(),
        note: "Decisions swung would go differently without the group. When others stay away, even a small vote can swing one."
            .to_owned(),
        vetoes: describe_veto_shares(context),
        scope: describe_scope(context),
    }
}

/// Says, for each rule set, who can stop most of the money alone, and how much of it.
fn describe_veto_shares(context: &Context) -> String {
    let of_set = |set: usize| {
        let mut groups = Vec::from_iter(context.balances[set].groups.iter().filter_map(|it| Some((it, it.veto_share?))));
        groups.retain(|(_, share)| *share >= MIN_VETO_SHARE);
        groups.sort_by(|one, other| other.1.total_cmp(&one.1));
        let one = |(group, share): &(&GroupBalance, f64)| {
            format!("{}the {} {}", if group.members > 1 { "one of " } else { "" }, group.name, whole_percent(*share))
        };
        let more = (groups.len() > MAX_VETO_GROUPS).then(|| "others".to_owned());
        let named = Vec::from_iter(groups.iter().take(MAX_VETO_GROUPS).map(one).chain(more));
        (!named.is_empty()).then(|| format!("under {}, {}", context.name(set), list(&named)))
    };
    let clauses = Vec::from_iter(context.sets().filter_map(of_set));
    let what = if context.balances[0].is_about_spending { "Money" } else { "Proposals" };
    if clauses.is_empty() { String::new() } else { format!("{what} that one member can stop alone: {}.", clauses.join("; ")) }
}

/// Gives the notes on formal power for the two rule sets that the title compares: first what they have in common.
fn describe_scope(context: &Context) -> String {
    let sets = distinct([context.reference, context.best]);
    let notes = Vec::from_iter(sets.iter().map(|set| power_notes(&context.scenarios[*set])));
    let is_common = |note: &&String| notes.iter().all(|of_set| of_set.contains(note));
    let own = sets.iter().zip(&notes).filter_map(|(set, of_set)| {
        let own = Vec::from_iter(of_set.iter().filter(|note| !is_common(note)).cloned()).join(" ");
        let (first, rest) = own.split_at_checked(1)?;
        Some(format!("Under {}: {}{rest}", context.name(*set), first.to_lowercase()))
    });
    Vec::from_iter(notes[0].iter().filter(is_common).cloned().chain(own)).join(" ")
}

fn strongest<'c>(context: &'c Context, set: usize) -> Option<(&'c GroupBalance, f64)> {
    context.balances[set].strongest().and_then(|group| Some((group, group.formal_power?)))
}

/// Names the most powerful group under a rule set, with its share; empty if formal power has no value.
pub fn describe_strongest(context: &Context, set: usize) -> String {
    let indirect = indirect_leader(&context.balances[set]);
    let how = if indirect.is_some() { "indirectly, " } else { "" };
    indirect.or_else(|| strongest(context, set)).map_or_else(String::new, |(group, share)| match group.members {
        1 => format!("{how}the {}", group.name),
        _ => format!("{how}the {} together: {}", group.name, whole_percent(share)),
    })
}

/// Warns if several members together hold most formal power under the recommendation, which the top member's share hides.
pub fn describe_majority_group(context: &Context) -> Option<String> {
    let set = context.recommended()?;
    if let Some((group, share)) = indirect_leader(&context.balances[set]).filter(|(_, share)| *share > 0.5) {
        let s = if is_plural(&group.name) { "" } else { "s" };
        return Some(format!("Indirectly, the {} hold{s} {} of the formal power.", group.name, whole_percent(share)));
    }
    let (group, share) = strongest(context, set).filter(|(group, share)| group.members > 1 && *share > 0.5)?;
    let holds = format!("hold{} {} of the formal power", if is_plural(&group.name) { "" } else { "s" }, whole_percent(share));
    // A body of everybody is no concentration of power.
    let n_members: u32 = context.balances[set].groups.iter().map(|group| group.members).sum();
    (2 * group.members < n_members).then(|| format!("Its {} {holds}.", group.name))
}

/// Warns if a member can stop most of the spending alone under the recommendation.
pub fn describe_veto(context: &Context) -> Option<String> {
    let set = context.recommended()?;
    let scenario = &context.scenarios[set];
    let holders: Vec<(usize, u32)> = veto_holders(scenario).into_iter().enumerate().filter(|(_, n)| *n > 0).collect();
    let who = match holders[..] {
        [] => return None,
        [(group, _)] if scenario.groups[group].count == 1 => format!("the {}", scenario.people(group)),
        [(group, n)] if n == scenario.groups[group].count => format!("any one of the {}", scenario.people(group)),
        [(group, 1)] => format!("one of the {}", scenario.people(group)),
        _ => format!("any one of {} members", count(holders.iter().map(|(_, n)| n).sum())),
    };
    Some(format!("Under {}, {who} can stop most spending.", context.name(set)))
}
