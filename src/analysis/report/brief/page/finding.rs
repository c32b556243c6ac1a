//! The brief's title, which rule set to choose, and what other priorities would choose.

use super::context::Context;
use super::verdict::Verdict;
use crate::report::brief::analysis::{Criteria, Criterion, Priorities};
use folkmoot_base::format::{self, distinct};
use folkmoot_base::sort::StableSort;
use folkmoot_explain::words::{joined, list};

/// Returns the criteria on which the recommendation clearly loses, each with a rule set that beats
/// it, its reference first.
pub(crate) fn losses(context: &Context) -> Vec<(Criterion, usize)> {
    let Context { criteria, best, reference, verdict, .. } = *context;
    let beats =
        |row: Criterion, set: usize| set != best && criteria.is_clearly_worse(row, [best, set]);
    let rival =
        |row: Criterion| [reference].into_iter().chain(context.sets()).find(|set| beats(row, *set));
    let rows = criteria.deciding_rows().filter(|_| verdict.is_clear());
    let mut found: Vec<(Criterion, usize)> =
        rows.filter_map(|row| Some((row, rival(row)?))).collect();
    // A standstill is never among those left out for lack of space.
    found.stable_sort_by_key(|(row, _)| *row != Criterion::Failed);
    found
}

/// Returns the page's title: the scenarios' question if separate files all ask the same one, and
/// otherwise the names of the rule sets.
pub(crate) fn title(context: &Context) -> String {
    let all = context.scenarios;
    let are_files = distinct(all.iter().map(|it| &it.name)).len() == all.len();
    if are_files
        && !all[0].question.is_empty()
        && all.iter().all(|it| it.question == all[0].question)
    {
        return all[0].question.clone();
    }
    let names: Vec<String> = context.sets().map(|set| context.name(set)).collect();
    format!("{}?", joined(&names, "or"))
}

/// Says which rule set to choose, if priorities are given, and which do not work.
pub(crate) fn describe_choice(context: &Context, has_priorities: bool) -> String {
    let n_runs = context.criteria.n();
    let chosen = context.name(context.best);
    let advice = match context.verdict {
        Verdict::NoQuorum => {
            return "No option can be recommended. Lower the quorum or raise attendance, and compare again.".to_owned();
        }
        _ if n_runs < Criteria::FEWEST => {
            format!(
                "Too few runs to choose: it takes at least {} of each, not {}.",
                Criteria::FEWEST,
                format::count(n_runs)
            )
        }
        Verdict::Better(_) if has_priorities => format!("Choose {chosen}, by your priorities."),
        Verdict::Inconclusive if has_priorities => {
            "By your priorities, no option is clearly best.".to_owned()
        }
        _ => String::new(),
    };

    let mut text = describe_unworkable(context) + &advice;
    if context.verdict == Verdict::Better(Criterion::Failed) {
        text.extend(describe_vacancies(context).map(|it| format!(" {it}")));
    }
    text.trim().to_owned()
}

/// Returns each other order of the priorities, and the rule set that wins under it; `None` for a
/// tie.
pub(crate) fn other_orders(context: &Context) -> Vec<(Priorities, Option<usize>)> {
    let winner = |order: Priorities| context.criteria.shortlist(order).winner().map(|(set, _)| set);
    context.criteria.priorities().others().map(|order| (order, winner(order))).collect()
}

/// States the order of priorities, and the orders under which another rule set wins.
pub(crate) fn describe_priorities(context: &Context) -> String {
    let own = context.criteria.priorities();
    let mut others = other_orders(context);
    others.retain(|(_, winner)| *winner != context.recommended());

    let advice = |set: usize| {
        let orders = || {
            others.iter().filter(move |(_, winner)| *winner == Some(set)).map(|(order, _)| *order)
        };
        let firsts =
            own.iter().filter(|first| orders().any(|order| order == own.with_first(*first)));
        let firsts: Vec<String> = firsts.map(|first| first.name().to_owned()).collect();
        let case = match orders().next().filter(|_| firsts.is_empty()) {
            Some(order) => format!("With the order {}", order.join(", ")),
            None => format!("If {} comes first", joined(&firsts, "or")),
        };
        format!("{case}, choose {}.", context.name(set))
    };
    let advice: Vec<String> =
        distinct(others.iter().filter_map(|(_, winner)| *winner)).into_iter().map(advice).collect();

    let outcome = match (advice.is_empty(), others.is_empty()) {
        (false, _) => advice.join(" "),
        (true, true) => "No other order changes the answer.".to_owned(),
        (true, false) => "With some other orders, no option is clearly best.".to_owned(),
    };
    let choice = context.recommended().map_or("no option is clearly best".to_owned(), |set| {
        format!("the choice is {}", context.name(set))
    });
    format!("The priorities, in order: {}. By them, {choice}. {outcome}", own.join(", "))
}

/// Names the rule sets that are out before any priority applies; empty if none is.
fn describe_unworkable(context: &Context) -> String {
    let unworkable = context.criteria.shortlist(context.criteria.priorities()).unworkable;
    let sentence = |same: &[(usize, Criterion)]| {
        let names = list(&same.iter().map(|(set, _)| context.name(*set)).collect::<Vec<_>>());
        let why = match same[0].1 {
            Criterion::Quorum => "hardly ever has a quorum",
            Criterion::Failed => "comes to a standstill too often",
            _ => "gets under half as much useful work done as the best",
        };
        format!("{names} {} {why}. ", if same.len() == 1 { "is out: it" } else { "are out: each" })
    };
    unworkable.chunk_by(|one, other| one.1 == other.1).map(sentence).collect()
}

/// Warns that the reference may stand still only because the seats of dismissed members stay empty.
fn describe_vacancies(context: &Context) -> Option<String> {
    let dismisses = |set: usize| {
        context.scenarios[set]
            .organisation
            .sanctions
            .as_ref()
            .is_some_and(|it| it.dismiss.is_some())
    };
    let name = context.name(context.reference);
    (dismisses(context.reference) && !dismisses(context.best))
        .then(|| format!("With {name} a dismissed member's seat can stay empty: let a successor follow and compare again."))
}
