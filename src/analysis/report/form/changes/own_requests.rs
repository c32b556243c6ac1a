//! Says how many of an organisation's own requests an amendment would have sent another way.

use crate::power::authority::side_name;
use folkmoot_base::format::{count, count_of, list, money};
use folkmoot_base::units::Money;
use folkmoot_engine::scenario::{RequestList, Scenario};
use folkmoot_explain::authority::{AuthorityTable, Row};
use std::collections::BTreeSet;

/// The list of one stream, with the name of its kind of decision.
type Listed<'s> = (&'s str, &'s RequestList);

/// Some of the listed requests.
#[derive(Default)]
struct Tally {
    n_requests: usize,
    money: Money,
}

impl Tally {
    /// Counts the requests that `includes` accepts, by their kind and cost.
    fn of(lists: &[Listed], includes: &dyn Fn(&str, Money) -> bool) -> Tally {
        let mut tally = Tally::default();
        for (kind, list) in lists {
            for request in list.requests().iter().filter(|it| includes(kind, it.cost)) {
                tally.n_requests += 1;
                tally.money = Money(tally.money.0.saturating_add(request.cost.0));
            }
        }
        tally
    }
}

fn lists_of(set: &Scenario) -> Vec<Listed<'_>> {
    let mut lists = Vec::new();
    for source in &set.sources {
        lists.extend(source.list().map(|list| (set.kinds[source.kind.idx()].name.as_str(), list)));
    }
    lists
}

/// Describes the listed requests of the first rule set, and those that would have taken other steps
/// under each rule set with the same lists; `None` without a list.
///
/// The tense is past, because a table foretells the next year little better than a fitted rate.
pub(super) fn describe(sets: &[&Scenario], table: &AuthorityTable) -> Option<String> {
    let lists = lists_of(sets[0]);
    if lists.is_empty() {
        return None;
    }

    let currency = &sets[0].currency;
    let all = Tally::of(&lists, &|_, _| true);
    let years: BTreeSet<&i32> = lists.iter().flat_map(|(_, list)| list.years()).collect();
    let years: Vec<String> = years.into_iter().map(i32::to_string).collect();
    let requests = format!(
        "Your {} of {} ({})",
        count_of(all.n_requests, "request"),
        list(&years),
        money(currency, all.money)
    );

    let mut clauses = Vec::new();
    for set in (1..sets.len()).filter(|set| lists_of(sets[*set]) == lists) {
        let has_other_steps = |row: &&Row| row.short_ways[set].steps != row.short_ways[0].steps;
        let rows: Vec<&Row> = table.rows.iter().filter(has_other_steps).collect();
        let moved = Tally::of(&lists, &|kind, cost| {
            rows.iter().any(|row| row.kind == kind && row.band.contains(cost))
        });

        let mut clause = match moved.n_requests {
            0 => "none of them".to_owned(),
            n => format!("{} of them ({})", count(n), money(currency, moved.money)),
        };
        if clauses.is_empty() {
            clause += " would have taken other steps";
        }
        if sets.len() > 2 {
            clause += &format!(" under {}", side_name(set, sets.len()));
        }
        clauses.push(clause);
    }

    if clauses.is_empty() {
        return Some(format!("{requests} are simulated as they came."));
    }
    Some(format!("{requests}: {}.", list(&clauses)))
}
