//! The brief's account of power by group, for its JSON.

use crate::brief::page::Power;
use crate::brief::page::context::Context;
use folkmoot_base::format::{self, distinct, whole_percent};
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::capital;

use folkmoot_model::metrics::{GroupBalance, PowerBalance};

use folkmoot_model::story::words::{count, list};
use folkmoot_model::story::{indirect_leader, power_notes};

/// The most rows of the chart. If there are more groups, the last row holds the rest.
const MAX_CHART_ROWS: usize = 7;

/// A column of the chart: its label, and a group's share.
type ChartColumn = (&'static str, fn(&GroupBalance) -> Option<f64>);

/// The columns of the chart. Indirect power is shown only where it differs from voting power.
const COLUMNS: [ChartColumn; 3] = [
    (PowerBalance::LABELS[0], |group| group.money_given),
    (PowerBalance::LABELS[1], |group| group.formal_power),
    ("indirect power", |group| group.indirect_power),
];

/// The least share of the money that a veto must cover to be mentioned.
const MIN_VETO_SHARE: f64 = 0.2;
const MAX_VETO_GROUPS: usize = 2;

/// Builds the chart of money given and the measures of power. Every rule set has the same rows in
/// the same order.
pub(crate) fn power_chart(context: &Context) -> Power {
    let has_indirect = context.balances.iter().any(PowerBalance::has_indirect_power);
    let all = || context.balances.iter().flat_map(|balance| &balance.groups);
    let has_givers = all().any(|group| group.money_given > Some(0.0));
    let columns = &COLUMNS[usize::from(!has_givers)..2 + usize::from(has_indirect)];

    let largest = |name: &str, column: usize| {
        all()
            .filter(|group| group.name == name)
            .filter_map(|group| columns[column].1(group))
            .fold(0.0, f64::max)
    };
    let mut names = distinct(all().map(|group| group.name.as_str()));
    names.retain(|name| (0..columns.len()).any(|column| largest(name, column) > 0.0));
    let weight = |name: &str| (0..columns.len()).map(|column| largest(name, column)).sum::<f64>();
    names.stable_sort_by(|one, other| weight(other).total_cmp(&weight(one)));

    // Teams are merged first, then groups that give no money, but never the most powerful one.
    let is_strongest = |name: &str| {
        context.balances.iter().filter_map(PowerBalance::strongest).any(|group| group.name == name)
    };
    let is_team = |name: &&str| {
        context
            .scenarios
            .iter()
            .any(|it| it.cells.iter().any(|cell| it.people(cell.group.idx()) == *name))
    };
    let mut rest = names.clone();
    rest.stable_sort_by_key(|name| {
        (!is_strongest(name), is_team(name), has_givers && largest(name, 0) <= 0.0)
    });
    let rest =
        rest.split_off(if names.len() > MAX_CHART_ROWS { MAX_CHART_ROWS - 1 } else { names.len() });
    names.retain(|name| !rest.contains(name));

    let kind = if rest.iter().all(is_team) { "teams" } else { "groups" };
    let label = |name: &str| match distinct(
        all().filter(|group| group.name == name).map(|group| group.members),
    )
    .as_slice()
    {
        [members] if *members > 1 => format!("{} ({})", capital(name), format::count(members)),
        _ => capital(name),
    };
    let rows = |balance: &PowerBalance| {
        let find = |name: &str| balance.groups.iter().find(|group| group.name == name);
        let share = |name: &str, column: usize| columns[column].1(find(name)?);
        let named = names.iter().map(|name| {
            (label(name), (0..columns.len()).map(|column| share(name, column)).collect())
        });
        let sum = |column: usize| {
            rest.iter().filter_map(|name| share(name, column)).reduce(|sum, share| sum + share)
        };
        let sums = (0..columns.len()).map(sum);
        let others =
            (capital(&format!("{} other {kind}", count(rest.len() as u32))), sums.collect());
        named.chain((!rest.is_empty()).then_some(others)).collect()
    };

    Power {
        finding: context.balances[context.best].headline(),
        columns: columns.iter().map(|(label, ..)| (*label).to_owned()).collect(),
        sets: context.balances.iter().map(rows).collect(),
        note: format!(
            "Voting power is a group\u{2019}s share in deciding on {}, as the rules allow.{}",
            if context.balances[0].is_about_spending {
                "the money that is asked for"
            } else {
                "the requests"
            },
            if has_indirect {
                " The indirect power counts electors in place of those whom they elect."
            } else {
                ""
            }
        ),
        vetoes: describe_veto_shares(context),
        scope: describe_scope(context),
    }
}

/// Says, for each rule set, who can stop most of the money alone, and how much of it.
fn describe_veto_shares(context: &Context) -> String {
    let of_set = |set: usize| {
        let mut groups: Vec<_> = context.balances[set]
            .groups
            .iter()
            .filter_map(|it| Some((it, it.veto_share?)))
            .collect();
        groups.retain(|(_, share)| *share >= MIN_VETO_SHARE);
        groups.stable_sort_by(|one, other| other.1.total_cmp(&one.1));

        let one = |(group, share): &(&GroupBalance, f64)| {
            format!(
                "{}the {} {}",
                if group.members > 1 { "one of " } else { "" },
                group.name,
                whole_percent(*share)
            )
        };
        let more = (groups.len() > MAX_VETO_GROUPS).then(|| "others".to_owned());
        let named: Vec<_> = groups.iter().take(MAX_VETO_GROUPS).map(one).chain(more).collect();
        (!named.is_empty()).then(|| format!("under {}, {}", context.name(set), list(&named)))
    };

    let clauses: Vec<_> = context.sets().filter_map(of_set).collect();
    let what = if context.balances[0].is_about_spending { "Money" } else { "Requests" };
    if clauses.is_empty() {
        String::new()
    } else {
        format!("{what} that one member can stop alone: {}.", clauses.join("; "))
    }
}

/// Gives the notes on formal power for the two rule sets that the title compares: first what they
/// have in common.
fn describe_scope(context: &Context) -> String {
    let sets = distinct([context.reference, context.best]);
    let notes: Vec<_> = sets.iter().map(|set| power_notes(&context.scenarios[*set])).collect();
    let is_common = |note: &&String| notes.iter().all(|of_set| of_set.contains(note));
    let own = sets.iter().zip(&notes).filter_map(|(set, of_set)| {
        let own =
            of_set.iter().filter(|note| !is_common(note)).cloned().collect::<Vec<_>>().join(" ");
        let (first, rest) = own.split_at_checked(1)?;
        Some(format!("Under {}: {}{rest}", context.name(*set), first.to_lowercase()))
    });
    notes[0].iter().filter(is_common).cloned().chain(own).collect::<Vec<_>>().join(" ")
}

fn strongest<'c>(context: &'c Context, set: usize) -> Option<(&'c GroupBalance, f64)> {
    context.balances[set].strongest().and_then(|group| Some((group, group.formal_power?)))
}

/// Names the top member under a rule set, or else the most powerful group with its share; empty if
/// formal power has no value.
pub(crate) fn describe_strongest(context: &Context, set: usize) -> String {
    let balance = &context.balances[set];
    let is_top = |group: &&GroupBalance| {
        group.members == 1
            && group.formal_power.zip(balance.top_member).is_some_and(|(own, top)| own > 0.95 * top)
    };
    if let Some(group) = balance.groups.iter().find(is_top) {
        return format!("the {}", group.name);
    }
    let indirect = indirect_leader(balance);
    let how = if indirect.is_some() { "indirectly, " } else { "" };
    indirect.or_else(|| strongest(context, set)).map_or_else(String::new, |(group, share)| {
        match group.members {
            1 => format!("{how}the {}", group.name),
            _ => format!("{how}the {} together: {}", group.name, whole_percent(share)),
        }
    })
}
