//! The brief's separate page on voting power.

use super::context::Context;
use super::numbers::of_hundred;
use super::rule_sets::mean_pledge;
use crate::export::brief::Power;
use crate::rules::route::Stage;
use crate::scenario::Scenario;
use crate::text::{capital, is_plural};
use std::collections::BTreeSet;

/// Tabulates each group's share of money, votes and decisions under each rule set; `None` if there is nothing to compare.
pub fn power_page(context: &Context) -> Option<Power> {
    let group_shares = |set: usize| {
        let scenario = &context.scenarios[set];
        let pledged = |group: usize| mean_pledge(scenario, group);
        let total: f64 = (0..scenario.groups.len()).map(pledged).sum();
        // The route that decides most of the money, which the first page describes.
        let is_regular = |stage: &&Stage| !stage.guard.only_escalated;
        let largest_kind = || scenario.dearest_source().map(|source| scenario.sources[source.idx()].kind);
        let stages = || largest_kind().into_iter().flat_map(|kind| &scenario.kinds[kind.idx()].route).filter(is_regular);
        // A joint decision is not a voting game.
        let is_game = !stages().any(|stage| stage.mechanism.is_joint());
        let is_measurable = is_game && stages().all(|stage| stage.mechanism.tells_who_turned_it());
        let shares = |group: usize| {
            let given = (total > 0.0).then(|| pledged(group) / total);
            let [votes, pivotal] = context.brief.first_day[set][group];
            let decisive = context.trials.turned(set, group).filter(|_| is_measurable);
            (capital(&scenario.people(group)), vec![given, votes, pivotal.filter(|_| is_game), decisive])
        };
        (0..scenario.groups.len()).map(shares).collect::<Vec<_>>()
    };
    let has_any = |(_, shares): &&(String, Vec<Option<f64>>)| shares.iter().flatten().any(|share| *share > 0.0);
    let mut sets: Vec<_> = (0..context.scenarios.len()).map(group_shares).collect();
    // A group with a share under any rule set gets a row under all.
    let named: BTreeSet<String> = sets.iter().flatten().filter(has_any).map(|(name, _)| name.clone()).collect();
    sets.iter_mut().for_each(|groups| groups.retain(|(name, _)| named.contains(name)));
    // The page is omitted if one group decides alone under every rule set.
    let has_say = |(_, shares): &&(String, Vec<Option<f64>>)| shares[1..].iter().flatten().any(|share| *share > 0.0);
    if sets.iter().flatten().filter(has_say).map(|(name, _)| name).collect::<BTreeSet<_>>().len() < 2 {
        return None;
    }
    // Decisiveness is comparable only if it is measured under every rule set.
    if sets.iter().flatten().any(|(_, shares)| shares[3].is_none()) {
        sets.iter_mut().flatten().for_each(|(_, shares)| shares[3] = None);
    }
    let finding = describe_largest_shift(context, &sets).or_else(|| describe_largest_gap(context, &sets))?;
    let mut columns = COLUMN_HEADINGS.to_vec();
    // With one vote per seat, the pivotal shares repeat the vote shares.
    let percent = |share: Option<f64>| share.map(|share| (100.0 * share).round());
    if sets.iter().flatten().all(|(_, shares)| percent(shares[1]) == percent(shares[2])) {
        columns.remove(2);
        sets.iter_mut().flatten().for_each(|(_, shares)| _ = shares.remove(2));
    }
    // An empty last column is dropped too.
    if sets.iter().flatten().all(|(_, shares)| shares.last().is_some_and(Option::is_none)) {
        columns.pop();
        sets.iter_mut().flatten().for_each(|(_, shares)| _ = shares.pop());
    }
    let explained: String =
        columns.iter().filter(|(_, note)| !note.is_empty()).map(|(name, note)| format!(" {name}: {note}.")).collect();
    sets.iter_mut().zip(context.scenarios).for_each(|(groups, scenario)| append_group_sizes(groups, scenario));
    let evolves = context.scenarios.iter().any(Scenario::evolves);
    let when =
        if evolves { " Seats are those of the first day, and a group's size is the one with which it starts." } else { "" };
    Some(Power {
        finding,
        columns: columns.iter().map(|(name, _)| (*name).to_owned()).collect(),
        sets,
        note: format!("All numbers are out of 100; in brackets, how many they are.{explained}{when}"),
    })
}

/// Appends the number of members to the name of each group that has several.
fn append_group_sizes(groups: &mut GroupShares, scenario: &Scenario) {
    for (name, _) in groups {
        let group = (0..scenario.groups.len()).find(|&group| capital(&scenario.people(group)) == *name);
        if let Some(size) = group.map(|group| scenario.groups[group].count).filter(|size| *size > 1) {
            *name += &format!(" ({size})");
        }
    }
}

/// The name of each group under one rule set, and its shares in the order of [`COLUMN_HEADINGS`].
type GroupShares = Vec<(String, Vec<Option<f64>>)>;

/// Describes the group whose decisive share differs most between the recommendation and the runner-up, if the difference is notable.
fn describe_largest_shift(context: &Context, sets: &[GroupShares]) -> Option<String> {
    const MIN_NOTABLE_SHIFT: f64 = 0.05;
    let pair = [context.best, context.next];
    let decisive = |groups: &GroupShares, name: &str| {
        let found = groups.iter().find(|(group, _)| group == name);
        found.map_or(Some(0.0), |(_, shares)| shares[3])
    };
    let names = pair.iter().flat_map(|set| sets[*set].iter().map(|(name, _)| name.as_str()));
    let shifts = names.filter_map(|name| Some((name, decisive(&sets[pair[0]], name)?, decisive(&sets[pair[1]], name)?)));
    let widest = shifts.max_by(|one, other| (one.1 - one.2).abs().total_cmp(&(other.1 - other.2).abs()));
    let (group, now, then) = widest.filter(|(_, now, then)| (now - then).abs() > MIN_NOTABLE_SHIFT)?;
    let [a, b] = pair.map(|set| context.name(set));
    let ((most, there), (least, here)) = if now > then { ((now, a), (then, b)) } else { ((then, b), (now, a)) };
    let least = if least <= 0.0 { "none".to_owned() } else { of_hundred(least) };
    let (group, most) = (group.to_lowercase(), of_hundred(most));
    Some(format!(
        "Without the {group}, {most} of 100 decisions would have gone differently with {there}, and {least} with {here}."
    ))
}

/// Describes a share of the final vote.
fn describe_vote_share(share: f64) -> String {
    match of_hundred(share).as_str() {
        "0" => "no final say".to_owned(),
        "100" => "the final say on everything".to_owned(),
        percent => format!("{percent} % of the final say"),
    }
}

/// Describes the group whose power under the recommendation differs most from its share of the money.
fn describe_largest_gap(context: &Context, sets: &[GroupShares]) -> Option<String> {
    let mismatch =
        |shares: &[Option<f64>]| shares[0].zip(shares[3].or(shares[1])).map(|(given, has)| (given, has, (given - has).abs()));
    let widest = sets[context.best].iter().filter_map(|group| Some((group, mismatch(&group.1)?)));
    let (widest @ (group, shares), (given, has, _)) = widest.max_by(|(_, one), (_, other)| one.2.total_cmp(&other.2))?;
    let (s, sign) = (if is_plural(group) { "" } else { "s" }, &context.scenarios[0].currency);
    let money = if given <= 0.0 { "no money".to_owned() } else { format!("{} of every {sign}100", of_hundred(given)) };
    let has = match shares[3] {
        Some(decisive) if decisive <= 0.0 => "; without them, no decision would have gone differently".to_owned(),
        Some(decisive) => format!("; without them, {} of 100 decisions would have gone differently", of_hundred(decisive)),
        None => format!(" and {} {}", if s.is_empty() { "have" } else { "has" }, describe_vote_share(has)),
    };
    // A gap that all rule sets share is not attributed to the recommendation.
    let is_same = sets.iter().all(|groups| groups.contains(widest));
    let under = if is_same { "Whichever rules you choose".to_owned() } else { format!("With {}", context.name(context.best)) };
    Some(format!("{under}, the {} give{s} {money}{has}.", group.to_lowercase()))
}

/// The heading and explanation of each column.
const COLUMN_HEADINGS: [(&str, &str); 4] = [
    ("Money given", ""),
    (
        "Final say",
        "this group's part of the seats that decide a request in the end, by the money asked for; whoever can only object, and others \
         then decide, has none",
    ),
    ("Could turn it", "of all cases in which a single seat decides there, how many are theirs"),
    ("Different without them", "decisions that would have gone differently, at one step at least, had this group stayed away"),
];
