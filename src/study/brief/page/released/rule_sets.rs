//! Describes the brief's rule sets and what they share.

use crate::brief::page::RuleSet;
use crate::brief::page::context::Context;
use crate::brief::page::numbers::{duration_words, money};

use folkmoot_base::text::capital;
use folkmoot_base::units::{BodyId, Money};
use folkmoot_model::attack::Move;
use folkmoot_model::scenario::{Body, Scenario};

use folkmoot_model::story::{members, words};

/// Returns the facts common to all rule sets, whether all face the same attack, and a description
/// of each rule set.
pub(crate) fn describe_rule_sets(
    context: &Context,
    changes: &[String],
) -> (String, bool, Vec<RuleSet>) {
    let Context { scenarios, names, .. } = *context;
    let is_in_all_figures = context.compared.honest.is_none();
    let facts = |scenario: &Scenario| {
        let money = format!("{} {}", describe_funders(scenario), describe_revenue(scenario));
        [money.trim().to_owned(), describe_attack(context, scenario, is_in_all_figures)]
    };
    let facts: Vec<[String; 2]> = scenarios.iter().map(facts).collect();

    let is_common = |fact: usize| facts.iter().all(|texts| texts[fact] == facts[0][fact]);
    let sentences = |set: usize, common: bool| {
        let chosen = (0..2).filter(|&fact| is_common(fact) == common);
        chosen
            .map(|fact| facts[set][fact].as_str())
            .collect::<Vec<&str>>()
            .join(" ")
            .trim()
            .to_owned()
    };

    let table = &context.authority.table;
    let describe = |set: usize| {
        let rows = table.rows.iter().filter(|row| set == 0 || row.is_changed[set]);
        let ways = rows.map(|row| format!("{}: {}.", row.label(), row.way_in_words(set)));
        let rules: Vec<String> = ways.chain(table.differences[set].iter().cloned()).collect();

        // Where no rule differs, the page can only quote the settings that do.
        let settings = match changes[set].as_str() {
            _ if set == 0 || table.differs(set) => String::new(),
            "" => "The same rules.".to_owned(),
            change => format!("The same rules, but {change}."),
        };
        RuleSet {
            name: names[set].clone(),
            rules: if rules.is_empty() { settings.clone() } else { rules.join(" ") },
            own: format!("{settings} {}", sentences(set, false)).trim().to_owned(),
        }
    };
    (sentences(0, true), is_common(1), context.sets().map(describe).collect())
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
    format!("{} will give {}.", capital(&who), money(&scenario.currency, total, 0.0))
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

/// States the attack as the assumption of a test, or that there is none.
fn describe_attack(context: &Context, scenario: &Scenario, is_in_all_figures: bool) -> String {
    let Some(adversary) = &scenario.organisation.adversary else {
        if context.thefts.is_some() {
            return "Except for the thefts, all figures assume that nobody is dishonest."
                .to_owned();
        }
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
        if is_in_all_figures { "All figures come" } else { "Only the figures that say so come" };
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
