//! Describes the brief's rule sets and what they share.

use super::context::Context;
use super::numbers::money;
use crate::export::brief::Set;
use crate::report::number_format::distinct;
use crate::scenario::{Body, Scenario, Source};
use crate::story::{admission, members, rules, words};
use crate::text::capital;
use crate::units::BodyId;
use folkmoot_base::format;

/// Returns the facts common to all rule sets, whether all face the same attack, and a description of each rule set.
pub fn describe_rule_sets(context: &Context, changes: &[String]) -> (String, bool, Vec<Set>) {
    let Context { scenarios, names, .. } = *context;
    let attack = |scenario: &Scenario| describe_theft(scenario).unwrap_or_else(|| "everybody is honest".to_owned());
    let facts = |scenario: &Scenario| [describe_funders(scenario), format!("Assumed: {}.", attack(scenario))];
    let facts: Vec<[String; 2]> = scenarios.iter().map(facts).collect();
    let is_common = |fact: usize| facts.iter().all(|texts| texts[fact] == facts[0][fact]);
    let sentences = |set: usize, common: bool| {
        let sentences = (0..2).filter(|&fact| is_common(fact) == common).map(|fact| facts[set][fact].as_str());
        sentences.collect::<Vec<&str>>().join(" ").trim_start().to_owned()
    };
    // Admission rules are described only if they differ between the rule sets.
    let differ = scenarios.iter().any(|scenario| admission(scenario) != admission(&scenarios[0]));
    let rules = |scenario: &Scenario| {
        let who = differ.then(|| admission(scenario).unwrap_or_else(|| "Anybody may ask at any time.".to_owned()));
        rules(scenario).into_iter().chain(who).collect::<Vec<String>>()
    };
    let first = rules(&scenarios[0]);
    let set = |(at, scenario): (usize, &Scenario)| {
        let rules = if at == 0 { first.join(" ") } else { describe_changes(&first, &rules(scenario), &changes[at]) };
        Set { name: names[at].clone(), rules, own: sentences(at, false) }
    };
    let mut common = format!("{} {}", sentences(0, true), describe_other_decisions(context)).trim().to_owned();
    if scenarios.iter().flat_map(|scenario| &scenario.changes).any(|change| !change.never && !change.edits.is_empty()) {
        common = format!("{common} The rules are those of the first day.").trim_start().to_owned();
    }
    (common, is_common(1), scenarios.iter().enumerate().map(set).collect())
}

/// Says who makes the decisions that the page does not cover: once if all rule sets agree, otherwise for each.
fn describe_other_decisions(context: &Context) -> String {
    let others: Vec<String> = context.scenarios.iter().map(list_other_deciders).collect();
    let sentences = |with: &str, other: &str| format!("Decided separately{with}: {other}.");
    if others.iter().all(|other| *other == others[0]) {
        return if others[0].is_empty() { String::new() } else { sentences("", &others[0]) };
    }
    let each = others.iter().enumerate().filter(|(_, other)| !other.is_empty());
    each.map(|(set, other)| sentences(&format!(" with {}", context.name(set)), other)).collect::<Vec<String>>().join(" ")
}

/// Describes a rule set by its differences from the first, or in full if they share too little. `change` is used if the sentences
/// of both are identical.
fn describe_changes(first: &[String], other: &[String], change: &str) -> String {
    let changed: Vec<&str> =
        first.iter().zip(other).filter(|(first, other)| first != other).map(|(_, other)| other.as_str()).collect();
    match changed.as_slice() {
        _ if first.len() != other.len() || changed.len() == first.len() => other.join(" "),
        // A rule that replaces an unrelated one would read as an addition.
        _ if !first.iter().zip(other).all(|(first, other)| are_similar(first, other)) => other.join(" "),
        [] if change.is_empty() => "The same rules.".to_owned(),
        [] => format!("The same, but {change}."),
        changed => {
            let changed = changed.join(" ");
            let (first, rest) = changed.split_at(changed.chars().next().map_or(0, char::len_utf8));
            format!("The same, but {}{rest}", first.to_lowercase())
        }
    }
}

/// Returns whether the common prefix and suffix of two sentences cover at least half of their words.
fn are_similar(one: &str, other: &str) -> bool {
    let [a, b] = [one, other].map(format::words);
    let prefix = a.iter().zip(&b).take_while(|(a, b)| a == b).count();
    let suffix = a.iter().rev().zip(b.iter().rev()).take_while(|(a, b)| a == b).count();
    2 * (prefix + suffix) >= a.len().max(b.len())
}

/// Returns a group's expected total pledge, in currency units.
pub fn mean_pledge(scenario: &Scenario, group: usize) -> f64 {
    f64::from(scenario.groups[group].count) * scenario.groups[group].pledge.moments().0
}

/// Larger numbers of payers are called contributors instead of funders.
const MAX_CALLED_FUNDERS: u32 = 12;

/// Says who pledges how much. Payers who form a body are called by its name.
fn describe_funders(scenario: &Scenario) -> String {
    let payers: Vec<usize> = (0..scenario.groups.len()).filter(|&group| mean_pledge(scenario, group) > 0.0).collect();
    let n: u32 = payers.iter().map(|&group| scenario.groups[group].count).sum();
    if n == 0 {
        return String::new();
    }
    let consists_of_payers = |body: &Body| {
        let mut groups: Vec<usize> = body.groups.iter().map(|group| group.idx()).collect();
        groups.sort_unstable();
        groups == payers && body.drawn.is_none() && body.elected.is_none()
    };
    let body = scenario.bodies.iter().position(consists_of_payers).and_then(|body| u16::try_from(body).ok()).map(BodyId);
    let anonymous = if n > MAX_CALLED_FUNDERS { format!("{n} contributors") } else { words::counted(n, "funder") };
    let who = body.map_or(anonymous, |body| members(scenario, body));
    let total = payers.iter().map(|&group| mean_pledge(scenario, group)).sum();
    format!("{} {} {}.", capital(&who), if n == 1 { "promises" } else { "promise" }, money(&scenario.currency, total, 0.0))
}

/// Says who steals, as in `three of the core team steal`; `None` if everybody is honest.
pub fn describe_theft(scenario: &Scenario) -> Option<String> {
    let (group, seats) = scenario.organisation.adversary.as_ref()?.insiders;
    let name = scenario.people(group.idx());
    Some(match (seats, scenario.groups[group.idx()].count) {
        (0, _) => "outsiders join in order to steal".to_owned(),
        (1, 1) => format!("the {name} steals"),
        (1, _) => format!("one of the {name} steals"),
        (seats, all) => format!("{}{} of the {name} steal", if seats == all { "all " } else { "" }, words::count(seats)),
    })
}

/// The most other kinds of decision whose deciders are named.
const MAX_OTHER_KINDS: usize = 2;

/// Lists the kinds of decision whose route differs from that of the largest spending, with their deciders if there are few.
fn list_other_deciders(scenario: &Scenario) -> String {
    let Some(largest) = scenario.dearest_source() else { return String::new() };
    let shown = scenario.sources[largest.idx()].kind;
    let kinds = distinct(scenario.sources.iter().map(|source| source.kind));
    let differing = kinds.into_iter().filter(|kind| scenario.kinds[kind.idx()].route != scenario.kinds[shown.idx()].route);
    let others: Vec<&Source> = differing.filter_map(|kind| scenario.sources.iter().find(|source| source.kind == kind)).collect();
    let name = |source: &&Source| scenario.called(&scenario.kinds[source.kind.idx()].name);
    if others.len() > MAX_OTHER_KINDS {
        let names: Vec<String> = others.iter().map(name).collect();
        return format!("{} decisions, which are not told here", words::list(&names));
    }
    let sentences = |source: &&Source| {
        let route = scenario.kinds[source.kind.idx()].route.iter().filter(|stage| !stage.guard.only_escalated);
        let mut who: Vec<String> =
            route.filter_map(|stage| stage.decider.body(source.own_body)).map(|body| members(scenario, body)).collect();
        who.dedup();
        (!who.is_empty()).then(|| format!("{} decisions by {}", name(source), who.join(", then ")))
    };
    let sentences: Vec<String> = others.iter().filter_map(sentences).collect();
    if sentences.is_empty() { String::new() } else { words::list(&sentences) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_is_different_is_said_twice() {
        let texts =
            |days: u32| vec!["Above €2 000 all must agree.".to_owned(), format!("Above €10 000 all have {days} days to object.")];
        assert_eq!(describe_changes(&texts(3), &texts(7), ""), "The same, but above €10 000 all have 7 days to object.");
        assert_eq!(describe_changes(&texts(3), &texts(3), ""), "The same rules.");
        assert_eq!(describe_changes(&texts(3), &["All vote.".to_owned()], ""), "All vote.");
    }
}
