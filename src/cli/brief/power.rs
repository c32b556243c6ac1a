//! The brief's separate page on voting power.

use super::Report;
use super::numbers::of_hundred;
use super::rule_sets::pledged;
use crate::export::brief::Power;
use crate::rules::route::Stage;
use crate::scenario::Scenario;
use crate::text::{capital, is_plural};
use std::collections::BTreeSet;

/// Who gives, who votes and who turns decisions, under each rule set.
pub fn power(report: &Report) -> Option<Power> {
    let trials = &report.brief.trials;
    let of = |set: usize| {
        let scenario = &report.variants[set].scenario;
        let pledged = |group: usize| pledged(scenario, group);
        let total: f64 = (0..scenario.groups.len()).map(pledged).sum();
        // The rules by which most of the money is decided, as the first page tells them.
        let in_order = |stage: &&Stage| !stage.guard.only_escalated;
        let dearest = || scenario.dearest_source().map(|source| scenario.sources[source.idx()].kind);
        let stages = || dearest().into_iter().flat_map(|kind| &scenario.kinds[kind.idx()].route).filter(in_order);
        // What is decided together is no game of single votes.
        let is_game = !stages().any(|stage| stage.mechanism.is_joint());
        let is_told = is_game && stages().all(|stage| stage.mechanism.tells_who_turned_it());
        let shares = |group: usize| {
            let given = (total > 0.0).then(|| pledged(group) / total);
            let ([votes, could], did) = (report.brief.first_day[set][group], trials.turned(set, group).filter(|_| is_told));
            (capital(&scenario.people(group)), vec![given, votes, could.filter(|_| is_game), did])
        };
        (0..scenario.groups.len()).map(shares).collect::<Vec<_>>()
    };
    let has_any = |(_, shares): &(String, Vec<Option<f64>>)| shares.iter().flatten().any(|share| *share > 0.0);
    let mut sets: Vec<_> = (0..trials.sets()).map(of).collect();
    // Who has a part in one of them has a row in all.
    let is_any = |name: &String| sets.iter().flatten().any(|group| group.0 == *name && has_any(group));
    let named: BTreeSet<String> = sets.iter().flatten().map(|group| group.0.clone()).filter(is_any).collect();
    sets.iter_mut().for_each(|groups| groups.retain(|(name, _)| named.contains(name)));
    // Where one group alone decides, whatever is chosen, the rules say so, and nobody needs a page for that.
    let has_say = |(_, shares): &&(String, Vec<Option<f64>>)| shares[1..].iter().flatten().any(|share| *share > 0.0);
    if sets.iter().flatten().filter(has_say).map(|(name, _)| name).collect::<BTreeSet<_>>().len() < 2 {
        return None;
    }
    // What cannot be told of one rule set cannot be compared.
    if sets.iter().flatten().any(|(_, shares)| shares[3].is_none()) {
        sets.iter_mut().flatten().for_each(|(_, shares)| shares[3] = None);
    }
    let finding = shift(report, &sets).or_else(|| gap(report, &sets))?;
    let mut columns = COLUMNS.to_vec();
    // Where every seat has one vote, a column would stand there twice.
    let read = |share: Option<f64>| share.map(|share| (100.0 * share).round());
    if sets.iter().flatten().all(|(_, shares)| read(shares[1]) == read(shares[2])) {
        columns.remove(2);
        sets.iter_mut().flatten().for_each(|(_, shares)| _ = shares.remove(2));
    }
    // Nor does one that says nothing.
    if sets.iter().flatten().all(|(_, shares)| shares.last().is_some_and(Option::is_none)) {
        columns.pop();
        sets.iter_mut().flatten().for_each(|(_, shares)| _ = shares.pop());
    }
    let explained: String =
        columns.iter().filter(|(_, note)| !note.is_empty()).map(|(name, note)| format!(" {name}: {note}.")).collect();
    sets.iter_mut().zip(report.variants).for_each(|(groups, variant)| count(groups, &variant.scenario));
    Some(Power {
        finding,
        columns: columns.iter().map(|(name, _)| (*name).to_owned()).collect(),
        sets,
        note: format!("All numbers are out of 100; in brackets, how many they are.{explained}"),
    })
}

/// Says how many people a group has where they are several: two have twice the votes of one.
fn count(groups: &mut Groups, scenario: &Scenario) {
    let many = |name: &str| {
        let group = (0..scenario.groups.len()).find(|&group| capital(&scenario.people(group)) == name);
        group.map(|group| scenario.groups[group].count).filter(|count| *count > 1)
    };
    for (name, _) in groups {
        *name += &many(name).map_or_else(String::new, |count| format!(" ({count})"));
    }
}

/// Shares by group of one rule set.
type Groups = Vec<(String, Vec<Option<f64>>)>;

/// Whose say changes most between the choice and the next best, if it changes by more than a few decisions.
fn shift(report: &Report, sets: &[Groups]) -> Option<String> {
    const FEW: f64 = 0.05;
    let pair = [report.brief.choice.best, report.brief.choice.next];
    let did = |groups: &Groups, name: &str| {
        let found = groups.iter().find(|(group, _)| group == name);
        found.map_or(Some(0.0), |(_, shares)| shares[3])
    };
    let names = pair.iter().flat_map(|set| sets[*set].iter().map(|(name, _)| name.as_str()));
    let shifts = names.filter_map(|name| Some((name, did(&sets[pair[0]], name)?, did(&sets[pair[1]], name)?)));
    let widest = shifts.max_by(|one, other| (one.1 - one.2).abs().total_cmp(&(other.1 - other.2).abs()));
    let (group, now, then) = widest.filter(|(_, now, then)| (now - then).abs() > FEW)?;
    let [a, b] = pair.map(|set| report.name(set));
    let ((most, there), (least, here)) = if now > then { ((now, a), (then, b)) } else { ((then, b), (now, a)) };
    let least = if least <= 0.0 { "none".to_owned() } else { of_hundred(least) };
    let (group, most) = (group.to_lowercase(), of_hundred(most));
    Some(format!(
        "Without the {group}, {most} of 100 decisions would have gone differently with {there}, and {least} with {here}."
    ))
}

/// A part of the final say in words.
fn say(share: f64) -> String {
    match of_hundred(share).as_str() {
        "0" => "no final say".to_owned(),
        "100" => "the final say on everything".to_owned(),
        percent => format!("{percent} % of the final say"),
    }
}

/// Whoever decides much more, or much less, than the money that they give, under the rule set that is best.
fn gap(report: &Report, sets: &[Groups]) -> Option<String> {
    let best = report.brief.choice.best;
    let of =
        |shares: &[Option<f64>]| shares[0].zip(shares[3].or(shares[1])).map(|(given, has)| (given, has, (given - has).abs()));
    let widest = sets[best].iter().filter_map(|group| Some((group, of(&group.1)?)));
    let (widest, (given, has, _)) = widest.max_by(|(_, one), (_, other)| one.2.total_cmp(&other.2))?;
    let (group, shares) = widest;
    let (s, sign) = (if is_plural(group) { "" } else { "s" }, report.currency());
    let money = if given <= 0.0 { "no money".to_owned() } else { format!("{} of every {sign}100", of_hundred(given)) };
    let has = match shares[3] {
        Some(did) if did <= 0.0 => "; without them, no decision would have gone differently".to_owned(),
        Some(did) => format!("; without them, {} of 100 decisions would have gone differently", of_hundred(did)),
        None => format!(" and {} {}", if s.is_empty() { "have" } else { "has" }, say(has)),
    };
    // What the choice does not change is no merit of the best.
    let is_same = sets.iter().all(|groups| groups.contains(widest));
    let under = if is_same { "Whichever rules you choose".to_owned() } else { format!("With {}", report.name(best)) };
    Some(format!("{under}, the {} give{s} {money}{has}.", group.to_lowercase()))
}

/// What is told of a group, and how to read it.
const COLUMNS: [(&str, &str); 4] = [
    ("Money given", ""),
    (
        "Final say",
        "this group's part of the seats that decide a request in the end, by the money asked for; whoever can only object, and others \
         then decide, has none",
    ),
    ("Could turn it", "of all cases in which a single seat decides there, how many are theirs"),
    ("Different without them", "decisions that would have gone differently, at one step at least, had this group stayed away"),
];
