//! Describes the brief's rule sets and what they share.

use super::numbers::money;
use super::page::quoted;
use crate::export::brief::Set;
use crate::scenario::{Body, Scenario, Source};
use crate::story::{admission, members, rules, words};
use crate::text::capital;
use crate::units::BodyId;
use folkmoot_base::format;

/// What is given and assumed for all of them, whether all face the same attack, and each rule set with its rules and what is so for it alone.
pub fn side_by_side(scenarios: &[&Scenario], names: &[String], changes: &[String]) -> (String, bool, Vec<Set>) {
    let attack = |scenario: &Scenario| theft(scenario).unwrap_or_else(|| "everybody is honest".to_owned());
    let facts = |scenario: &&Scenario| [funders(scenario), format!("Assumed: {}.", attack(scenario))];
    let facts: Vec<[String; 2]> = scenarios.iter().map(facts).collect();
    let is_common = |fact: usize| facts.iter().all(|of| of[fact] == facts[0][fact]);
    let told = |set: usize, common: bool| {
        let told = (0..2).filter(|&fact| is_common(fact) == common).map(|fact| facts[set][fact].as_str());
        told.collect::<Vec<&str>>().join(" ").trim_start().to_owned()
    };
    // Who may ask is told where the choice is about that too.
    let differ = scenarios.iter().any(|scenario| admission(scenario) != admission(scenarios[0]));
    let rules = |scenario: &Scenario| {
        let who = differ.then(|| admission(scenario).unwrap_or_else(|| "Anybody may ask at any time.".to_owned()));
        rules(scenario).into_iter().chain(who).collect::<Vec<String>>()
    };
    let first = rules(scenarios[0]);
    let set = |(at, scenario): (usize, &&Scenario)| {
        let rules = if at == 0 { first.join(" ") } else { beside(&first, &rules(scenario), &changes[at]) };
        Set { name: names[at].clone(), rules, own: told(at, false) }
    };
    let common = format!("{} {}", told(0, true), beyond(scenarios, names)).trim().to_owned();
    (common, is_common(1), scenarios.iter().enumerate().map(set).collect())
}

/// Who makes the decisions that no rule on the page is about, once for all rule sets if that is the same.
fn beyond(scenarios: &[&Scenario], names: &[String]) -> String {
    let others: Vec<String> = scenarios.iter().map(|scenario| left_out(scenario)).collect();
    let told = |with: &str, other: &str| format!("Decided separately{with}: {other}.");
    if others.iter().all(|other| *other == others[0]) {
        return if others[0].is_empty() { String::new() } else { told("", &others[0]) };
    }
    let each = names.iter().zip(&others).filter(|(_, other)| !other.is_empty());
    each.map(|(name, other)| told(&format!(" with {}", quoted(name)), other)).collect::<Vec<String>>().join(" ")
}

/// The rules of another rule set: where some are those of the first, only what is different; `change` where no sentence tells it.
fn beside(first: &[String], other: &[String], change: &str) -> String {
    let changed: Vec<&str> =
        first.iter().zip(other).filter(|(first, other)| first != other).map(|(_, other)| other.as_str()).collect();
    match changed.as_slice() {
        _ if first.len() != other.len() || changed.len() == first.len() => other.join(" "),
        // Another rule in the place of one would read as if it came on top.
        _ if !first.iter().zip(other).all(|(first, other)| is_version(first, other)) => other.join(" "),
        [] if change.is_empty() => "The same rules.".to_owned(),
        [] => format!("The same, but {change}."),
        changed => {
            let changed = changed.join(" ");
            let mut letters = changed.chars();
            let first = letters.next().into_iter().flat_map(char::to_lowercase);
            format!("The same, but {}{}", first.collect::<String>(), letters.as_str())
        }
    }
}

/// Whether most words of two sentences are the same, at their beginning and their end.
fn is_version(one: &str, other: &str) -> bool {
    let [a, b] = [one, other].map(format::words);
    let alike = a.iter().zip(&b).take_while(|(a, b)| a == b).count();
    let behind = a.iter().rev().zip(b.iter().rev()).take_while(|(a, b)| a == b).count();
    2 * (alike + behind) >= a.len().max(b.len())
}

/// Money that a group has promised, on average, major units.
pub fn pledged(scenario: &Scenario, group: usize) -> f64 {
    f64::from(scenario.groups[group].count) * scenario.groups[group].pledge.moments().0
}

/// More who pay are no funders, but members.
const FEW: u32 = 12;

/// Who gives how much: by the name of the body that they are, where they are one.
fn funders(scenario: &Scenario) -> String {
    let payers: Vec<usize> = (0..scenario.groups.len()).filter(|&group| pledged(scenario, group) > 0.0).collect();
    let n: u32 = payers.iter().map(|&group| scenario.groups[group].count).sum();
    if n == 0 {
        return String::new();
    }
    let is_theirs = |body: &Body| {
        let mut groups: Vec<usize> = body.groups.iter().map(|group| group.idx()).collect();
        groups.sort_unstable();
        groups == payers && body.drawn.is_none() && body.elected.is_none()
    };
    let body = scenario.bodies.iter().position(is_theirs).and_then(|body| u16::try_from(body).ok()).map(BodyId);
    let who = body.map_or_else(
        || if n > FEW { format!("{n} contributors") } else { words::counted(n, "funder") },
        |body| members(scenario, body),
    );
    let total = payers.iter().map(|&group| pledged(scenario, group)).sum();
    format!("{} {} {}.", capital(&who), if n == 1 { "promises" } else { "promise" }, money(&scenario.currency, total, 0.0))
}

/// Who steals: `three of the core team steal`. `None` where everybody is honest.
pub fn theft(scenario: &Scenario) -> Option<String> {
    let (group, seats) = scenario.organisation.adversary.as_ref()?.insiders;
    let name = scenario.people(group.idx());
    Some(match (seats, scenario.groups[group.idx()].count) {
        (1, 1) => format!("the {name} steals"),
        (1, _) => format!("one of the {name} steals"),
        (seats, all) => format!("{}{} of the {name} steal", if seats == all { "all " } else { "" }, words::count(seats)),
    })
}

/// Kinds of decisions that there is room for beside the first.
const MOST_KINDS: usize = 2;

/// Who makes other kinds of decisions, which go another way than the one that most money is asked on; of many only which there are.
fn left_out(scenario: &Scenario) -> String {
    let Some(dearest) = scenario.dearest_source() else { return String::new() };
    let shown = scenario.sources[dearest.idx()].kind;
    let mut others: Vec<&Source> = Vec::new();
    for source in &scenario.sources {
        let is_new = others.iter().all(|other| other.kind != source.kind);
        if is_new && scenario.kinds[source.kind.idx()].route != scenario.kinds[shown.idx()].route {
            others.push(source);
        }
    }
    let name = |source: &&Source| scenario.called(&scenario.kinds[source.kind.idx()].name);
    if others.len() > MOST_KINDS {
        let names: Vec<String> = others.iter().map(name).collect();
        return format!("{} decisions, which are not told here", words::list(&names));
    }
    let told = |source: &&Source| {
        let route = scenario.kinds[source.kind.idx()].route.iter().filter(|stage| !stage.guard.only_escalated);
        let mut who: Vec<String> =
            route.filter_map(|stage| stage.decider.body(source.body)).map(|body| members(scenario, body)).collect();
        who.dedup();
        (!who.is_empty()).then(|| format!("{} decisions by {}", name(source), who.join(", then ")))
    };
    let told: Vec<String> = others.iter().filter_map(told).collect();
    if told.is_empty() { String::new() } else { words::list(&told) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_is_different_is_said_twice() {
        let of =
            |days: u32| vec!["Above €2 000 all must agree.".to_owned(), format!("Above €10 000 all have {days} days to object.")];
        assert_eq!(beside(&of(3), &of(7), ""), "The same, but above €10 000 all have 7 days to object.");
        assert_eq!(beside(&of(3), &of(3), ""), "The same rules.");
        assert_eq!(beside(&of(3), &["All vote.".to_owned()], ""), "All vote.");
    }
}
