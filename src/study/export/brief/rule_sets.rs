//! Describes the brief's rule sets and what they share.

use super::RuleSet;
use super::context::Context;
use super::numbers::{duration_words, money};
use crate::experiment::brief::Criterion;
use folkmoot_base::format::{self, distinct};
use folkmoot_base::text::capital;
use folkmoot_base::units::BodyId;
use folkmoot_base::units::Money;
use folkmoot_model::attack::Move;
use folkmoot_model::scenario::{Body, Pays, Scenario, Source};
use folkmoot_model::story::constitution::{Redline, amendments};
use folkmoot_model::story::{admission, members, rules, words};

/// An option is given in the words of the rules if that takes no more than these.
const MAX_QUOTED_WORDS: usize = 80;

/// Returns the facts common to all rule sets, whether all face the same attack, and a description
/// of each rule set.
pub(crate) fn describe_rule_sets(
    context: &Context,
    changes: &[String],
) -> (String, bool, Vec<RuleSet>) {
    let Context { scenarios, names, .. } = *context;
    let facts = |scenario: &Scenario| {
        [
            format!(
                "{} {} {}",
                describe_funders(scenario),
                describe_revenue(scenario),
                describe_requests(scenario)
            )
            .replace("  ", " ")
            .trim()
            .to_owned(),
            describe_attack(scenario, context.trials.includes_attack(Criterion::Value.id())),
        ]
    };
    let facts: Vec<[String; 2]> = scenarios.iter().map(facts).collect();
    let is_common = |fact: usize| facts.iter().all(|texts| texts[fact] == facts[0][fact]);
    let sentences = |set: usize, common: bool| {
        let sentences =
            (0..2).filter(|&fact| is_common(fact) == common).map(|fact| facts[set][fact].as_str());
        sentences.collect::<Vec<&str>>().join(" ").trim_start().to_owned()
    };
    // Admission rules are described only if they differ between the rule sets.
    let differ = scenarios.iter().any(|scenario| admission(scenario) != admission(&scenarios[0]));
    let rules = |scenario: &Scenario| {
        let who = differ.then(|| {
            admission(scenario).unwrap_or_else(|| "Anybody may ask at any time.".to_owned())
        });
        rules(scenario).into_iter().chain(who).collect::<Vec<String>>()
    };
    let first = rules(&scenarios[0]);
    let set = |(at, scenario): (usize, &Scenario)| {
        let quoted = if at > 0 { amendments([&scenarios[0], scenario]) } else { Vec::new() };
        let quoted: Vec<_> = quoted.iter().map(quote_amendment).collect();
        let summary = rules(scenario);
        let is_short =
            quoted.iter().map(|text| format::words(text).len()).sum::<usize>() <= MAX_QUOTED_WORDS;
        let (rules, other_kinds) = match at {
            0 => (first.join(" "), describe_other_kinds(scenario)),
            _ if !quoted.is_empty() && (is_short || summary == first) => {
                (list_amendments(&quoted), String::new())
            }
            _ => (describe_changes(&first, &summary, &changes[at]), describe_other_kinds(scenario)),
        };
        RuleSet {
            name: names[at].clone(),
            rules,
            own: format!("{other_kinds} {}", sentences(at, false)).trim().to_owned(),
        }
    };
    let mut common = sentences(0, true).trim().to_owned();
    if scenarios
        .iter()
        .flat_map(|scenario| &scenario.changes)
        .any(|change| !change.never && !change.edits.is_empty())
    {
        common = format!("{common} The rules are those of the first day.").trim_start().to_owned();
    }
    (common, is_common(1), scenarios.iter().enumerate().map(set).collect())
}

/// Quotes what a paragraph of the rules would say, and what it says now.
fn quote_amendment(redline: &Redline) -> String {
    let [now, then] = [&redline.removed, &redline.added].map(|prose| prose.0.join(" "));
    let text = match (now.is_empty(), then.is_empty()) {
        (true, _) => then,
        (_, true) => format!("This no longer applies: \u{201c}{now}\u{201d}"),
        _ => format!("{then} (Now: {now})"),
    };
    let is_of_body = !redline.subject.is_empty() && !redline.chapter.ends_with("decisions");
    format!("{}: {text}", if is_of_body { capital(&redline.subject) } else { redline.place() })
}

/// Lists the first amendment and those that still fit, and counts the rest.
fn list_amendments(quoted: &[String]) -> String {
    let fits = |n: &usize| format::words(&quoted[..*n].join(" ")).len() <= MAX_QUOTED_WORDS;
    let n = (2..=quoted.len()).take_while(fits).last().unwrap_or(1);
    let rest = (n < quoted.len()).then(|| {
        format!(
            " It also changes {}.",
            words::counted((quoted.len() - n) as u32, "other paragraph")
        )
    });
    format!("The same but for this. {}{}", quoted[..n].join(" "), rest.unwrap_or_default())
}

/// Describes a rule set by its differences from the first, or in full if they share too little.
/// `change` is used if the sentences of both are identical.
fn describe_changes(first: &[String], other: &[String], change: &str) -> String {
    let changed: Vec<&str> = first
        .iter()
        .zip(other)
        .filter(|(first, other)| first != other)
        .map(|(_, other)| other.as_str())
        .collect();
    match changed.as_slice() {
        _ if first.len() != other.len() || changed.len() == first.len() => other.join(" "),
        // A rule that replaces an unrelated one would read as an addition.
        _ if !first.iter().zip(other).all(|(first, other)| are_similar(first, other)) => {
            other.join(" ")
        }
        [] if change.is_empty() => "The same rules.".to_owned(),
        [] => format!("The same, but {change}."),
        changed => {
            let changed = changed.join(" ");
            let (first, rest) = changed.split_at(changed.chars().next().map_or(0, char::len_utf8));
            format!("The same, but {}{rest}", first.to_lowercase())
        }
    }
}

/// Returns whether the common prefix and suffix of two sentences cover at least half of their
/// words.
fn are_similar(one: &str, other: &str) -> bool {
    let [a, b] = [one, other].map(format::words);
    let prefix = a.iter().zip(&b).take_while(|(a, b)| a == b).count();
    let suffix = a.iter().rev().zip(b.iter().rev()).take_while(|(a, b)| a == b).count();
    2 * (prefix + suffix) >= a.len().max(b.len())
}

/// Returns a group's expected total pledge, in currency units.
fn mean_pledge(scenario: &Scenario, group: usize) -> f64 {
    f64::from(scenario.groups[group].count) * scenario.groups[group].pledge.moments().0
}

/// Larger numbers of payers are called contributors instead of funders.
const MAX_CALLED_FUNDERS: u32 = 12;

/// Says who pledges how much. Payers who form a body are called by its name.
fn describe_funders(scenario: &Scenario) -> String {
    let payers: Vec<usize> =
        (0..scenario.groups.len()).filter(|&group| mean_pledge(scenario, group) > 0.0).collect();
    let n: u32 = payers.iter().map(|&group| scenario.groups[group].count).sum();
    if n == 0 {
        return String::new();
    }
    let consists_of_payers = |body: &Body| {
        let mut groups: Vec<usize> = body.groups.iter().map(|group| group.idx()).collect();
        groups.sort_unstable();
        groups == payers && body.drawn.is_none() && body.elected.is_none()
    };
    let body = scenario
        .bodies
        .iter()
        .position(consists_of_payers)
        .and_then(|body| u16::try_from(body).ok())
        .map(BodyId);
    let anonymous = if n > MAX_CALLED_FUNDERS {
        format!("{n} contributors")
    } else {
        words::counted(n, "funder")
    };
    let who = body.map_or(anonymous, |body| members(scenario, body));
    let total = payers.iter().map(|&group| mean_pledge(scenario, group)).sum();
    format!(
        "{} {} {}.",
        capital(&who),
        if n == 1 { "promises" } else { "promise" },
        money(&scenario.currency, total, 0.0)
    )
}

/// Says what is in the bank, what comes in regularly and what fixed costs take; empty if nothing.
fn describe_revenue(scenario: &Scenario) -> String {
    let policy = scenario.organisation.treasury;
    let amount = |amount: Money| money(&scenario.currency, amount.major(), 0.0);
    let balance = policy.balance.map(|it| format!("The bank account starts with {}.", amount(it)));
    let costs = policy.costs.map(|costs| {
        format!(
            "Fixed costs are {} every {}.",
            amount(costs.amount),
            costs.interval().after_every()
        )
    });

    let sentences: Vec<_> =
        [balance, describe_income(scenario), costs].into_iter().flatten().collect();
    sentences.join(" ")
}

fn describe_income(scenario: &Scenario) -> Option<String> {
    let all = scenario.expected_revenue();
    let income = scenario.total_income();
    let source = match (income.0 > 0, all > income) {
        (false, false) => return None,
        (true, false) => "Regular income brings",
        (false, true) => "Dues bring",
        (true, true) => "Dues and other income bring",
    };
    Some(format!(
        "{source} {} in {}.",
        money(&scenario.currency, all.major(), 0.0),
        duration_words(scenario.clock.days(scenario.horizon))
    ))
}

/// States how much honest members are assumed to ask for; empty if nothing.
fn describe_requests(scenario: &Scenario) -> String {
    let streams = scenario.sources.iter().filter(|it| !it.is_attack() && it.pays != Pays::Nothing);
    let yearly = streams.map(|it| (365.0 * it.per_day, it.cost.moments().0));
    let (n, sum) = yearly.fold((0.0, 0.0), |(n, sum), (rate, cost)| (n + rate, sum + rate * cost));
    if sum <= 0.0 {
        return String::new();
    }
    format!(
        "We assume about {} a year, which would cost {} a year.",
        format::with_noun(format::fixed(n.max(1.0), 0), "possible request"),
        money(&scenario.currency, sum, sum / 50.0)
    )
}

/// States the attack as the assumption of a test, or that there is none.
fn describe_attack(scenario: &Scenario, is_in_all_figures: bool) -> String {
    let Some(adversary) = &scenario.organisation.adversary else {
        return "We assume that nobody is dishonest, so fraud was not tested.".to_owned();
    };
    let (name, size) = scenario.insider_pool().unwrap_or_default();
    let seats = adversary.insiders.1;
    let name = if adversary.office.is_some_and(|office| office.successors) {
        name + " of the day"
    } else {
        name
    };
    let who = match (seats, size) {
        (0, _) => "dishonest outsiders joined".to_owned(),
        (1, 1) => format!("the {name} were dishonest"),
        (1, _) => format!("one of the {name} were dishonest"),
        (seats, all) => format!(
            "{}{} of the {name} were dishonest",
            if seats == all { "all " } else { "" },
            words::count(seats)
        ),
    };
    let deed = describe_overcharging(&adversary.plan).filter(|_| seats > 0);
    let deed = deed.map_or_else(String::new, |when| format!(" and overcharged {when}"));
    let scope =
        if is_in_all_figures { "All figures come" } else { "Only the rows that say so come" };
    format!(
        "{scope} from an attack test. It accuses nobody, and asks what would happen if {who}{deed}."
    )
}

/// Says how often the insiders overcharge, if that is their whole plan.
fn describe_overcharging(plan: &[Move]) -> Option<String> {
    let [Move::SelfDeal(deal)] = plan else { return None };
    let period = match deal.every.in_days().round() as u32 {
        0 | 1 => "day".to_owned(),
        7 => "week".to_owned(),
        30 | 31 => "month".to_owned(),
        days => format!("{days} days"),
    };
    (deal.diverted.num < deal.diverted.den).then(|| format!("every {period}"))
}

/// Names the kinds of decision whose route differs from the one that the page describes; empty if
/// there are none.
fn describe_other_kinds(scenario: &Scenario) -> String {
    let money = |source: &Source| source.per_day * source.cost.moments().0;
    let paying = scenario
        .sources
        .iter()
        .rev()
        .filter(|source| source.pays != Pays::Nothing && money(source) > 0.0);
    let largest = paying.max_by(|one, other| money(one).total_cmp(&money(other)));
    let Some(largest) =
        largest.or_else(|| Some(&scenario.sources[scenario.dearest_source()?.idx()]))
    else {
        return String::new();
    };
    let shown = &scenario.kinds[largest.kind.idx()];
    let kinds = distinct(scenario.sources.iter().map(|source| source.kind))
        .into_iter()
        .map(|kind| &scenario.kinds[kind.idx()]);
    let names: Vec<String> = kinds
        .filter(|kind| kind.route != shown.route)
        .map(|kind| scenario.called(&kind.name))
        .collect();
    if names.is_empty() {
        String::new()
    } else {
        format!(
            "That is for {}; {} decisions have other rules.",
            words::decisions(&scenario.called(&shown.name)),
            words::list(&names)
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_is_different_is_said_twice() {
        let texts = |days: u32| {
            vec![
                "Above €2 000 all must agree.".to_owned(),
                format!("Above €10 000 all have {days} days to object."),
            ]
        };
        assert_eq!(
            describe_changes(&texts(3), &texts(7), ""),
            "The same, but above €10 000 all have 7 days to object."
        );
        assert_eq!(describe_changes(&texts(3), &texts(3), ""), "The same rules.");
        assert_eq!(describe_changes(&texts(3), &["All vote.".to_owned()], ""), "All vote.");
    }
}
