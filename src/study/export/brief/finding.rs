//! The brief's headline: which rule set to choose, what it gains and where it loses, and what other
//! priorities would choose.

use super::context::Context;
use crate::experiment::finding::Finding;
use std::cell::Cell;

use super::verdict::Verdict;
use super::{control_costs, power, robustness};
use crate::experiment::brief::{Criterion, Priorities, Trials};
use folkmoot_base::format::{self, distinct};
use folkmoot_base::sort::StableSort;
use folkmoot_model::story::words::{joined, list};

/// The most gains that the title names.
const MAX_TITLE_GAINS: usize = 2;

/// The most drawbacks that are named; the table shows all.
const MAX_DRAWBACKS: usize = 3;

/// Returns the criteria that the title names.
pub(crate) fn title_rows(context: &Context) -> Vec<Criterion> {
    gains(context).into_iter().take(MAX_TITLE_GAINS).collect()
}

/// Returns the criteria on which the title and the lead say that the recommendation beats its
/// reference.
pub(crate) fn gains(context: &Context) -> Vec<Criterion> {
    let mut gains = context.trials.leads([context.best, context.reference]);
    // The title names the criterion that decides, if that is a gain.
    if let Some(at) = gains
        .iter()
        .position(|row| context.verdict == Verdict::Better(*row))
        .filter(|at| *at >= MAX_TITLE_GAINS)
    {
        gains[..=at].rotate_right(1);
    }
    gains
}

/// Returns the criteria on which the recommendation clearly loses, each with a rule set that beats
/// it, its reference first.
pub(crate) fn losses(context: &Context) -> Vec<(Criterion, usize)> {
    let Context { trials, best, reference, verdict, .. } = *context;
    let beats = |row: Criterion, set: usize| {
        set != best && trials.clearly_worse(row, [best, set]).is_some()
    };
    let rival =
        |row: Criterion| [reference].into_iter().chain(context.sets()).find(|set| beats(row, *set));
    let rows = trials.deciding_rows().filter(|_| verdict.is_clear());
    let mut found: Vec<(Criterion, usize)> =
        rows.filter_map(|row| Some((row, rival(row)?))).collect();
    // A standstill is never among those left out for lack of space.
    found.stable_sort_by_key(|(row, _)| *row != Criterion::Failed);
    found
}

/// Returns the losses that the lead names. Each is a difference from the first rule set.
pub(crate) fn drawbacks(context: &Context) -> Vec<(Criterion, usize)> {
    losses(context).into_iter().filter(|(_, rival)| context.best == 0 || *rival == 0).collect()
}

/// Returns the page's title, and the sentences that follow it.
pub(crate) fn headline(context: &Context) -> (String, String) {
    let (title, sentences) = match context.verdict {
        Verdict::NoQuorum => (
            "No option can be recommended".to_owned(),
            vec!["Lower the quorum or raise attendance, and compare again.".to_owned()],
        ),
        Verdict::Equivalent => (
            "These rules make hardly any difference here".to_owned(),
            vec!["No difference is large enough to count.".to_owned()],
        ),
        Verdict::Inconclusive => describe_open_choice(context),
        Verdict::Better(_) if context.best == 0 && context.sets().len() > 2 => {
            describe_keeping(context)
        }
        Verdict::Better(row) => describe_choice(context, row),
    };
    let of_power = [power::describe_majority_group(context), power::describe_veto(context)];
    let lead = context.alerts().into_iter().chain(sentences).chain(of_power.into_iter().flatten());
    (title, lead.collect::<Vec<_>>().join(" "))
}

/// Words a recommendation that this criterion decides.
fn describe_choice(context: &Context, deciding: Criterion) -> (String, Vec<String>) {
    let [chosen, other] = [context.best, context.reference].map(|set| context.name(set));
    let mut gains: Vec<_> =
        gains(context).iter().filter_map(|row| context.clause(*row, context.pair())).collect();
    let more = gains.split_off(gains.len().min(MAX_TITLE_GAINS));
    let (link, also) = if context.best == 0 {
        (format!(": with {other},"), format!("With {other}"))
    } else {
        (":".to_owned(), "Besides".to_owned())
    };
    // Among three or more, the first rule set can be eliminated by one that is eliminated in turn.
    let title = if gains.is_empty() {
        format!("Choose {chosen}, although it has no clear gain over {other}")
    } else {
        format!("Choose {chosen} over {other}{link} {}", gains.join(", and "))
    };
    let sentences = [
        (!more.is_empty()).then(|| format!("{also}, {}.", list(&more))),
        control_costs::describe_vacancies(context).filter(|_| deciding == Criterion::Failed),
        Some(describe_price(context)),
        context.trials.describe_beneficiaries(
            [context.reference, context.best],
            &Vec::from_iter(context.scenarios),
        ),
        describe_shared_gains(context).filter(|_| context.best > 0),
    ];
    (title, sentences.into_iter().flatten().collect())
}

/// Words a recommendation of the first of three or more rule sets: where each of the others loses.
fn describe_keeping(context: &Context) -> (String, Vec<String>) {
    let loss = |set: usize| {
        let row = context
            .trials
            .deciding_rows()
            .find(|row| context.trials.clearly_worse(*row, [set, 0]).is_some())?;
        Some(format!("Under {}, {}.", context.name(set), context.clause(row, [0, set])?))
    };
    let losses = context.sets().skip(1).filter_map(loss);
    (
        format!("Choose {} over the other options", context.name(0)),
        losses.chain([describe_price(context)]).collect(),
    )
}

/// Words what each option that is left would change, where none is surely best.
fn describe_open_choice(context: &Context) -> (String, Vec<String>) {
    let trials = context.trials;
    if trials.n() < Trials::FEWEST {
        let why = format!(
            "It takes at least {} runs of each, not {}.",
            Trials::FEWEST,
            format::count(trials.n())
        );
        return ("Too few runs to tell".to_owned(), vec![why]);
    }
    let left = trials.shortlist(trials.priorities()).sets;
    let changes = |set: usize| {
        let findings = context.findings([0, set]);
        let largest = [true, false].into_iter().filter_map(|is_gain| findings.largest(is_gain));
        let clauses: Vec<_> = largest.map(Finding::clause_with_attack).collect();
        (!clauses.is_empty())
            .then(|| format!("With {}, {}.", context.name(set), clauses.join(", but ")))
    };
    let favourite = robustness::favourite(context)
        .map(|set| format!("; {} is the choice most often", context.name(set)));
    let sentences = left.iter().filter(|set| **set > 0).filter_map(|set| changes(*set));
    (
        format!("No option is surely best{}", favourite.unwrap_or_default()),
        sentences.chain(describe_eliminated(context)).collect(),
    )
}

/// Names another rule set that brings at least half of each gain in the title, so that the title
/// credits no rule wrongly.
fn describe_shared_gains(context: &Context) -> Option<String> {
    let Context { trials, best, reference, .. } = *context;
    let rows = title_rows(context);
    let gain = |set: usize, row: Criterion| {
        let pair = [reference, set];
        trials.clearly_worse(row, pair).filter(|_| trials.may_claim(row.metric_id(), pair))
    };
    let brings_half = |set: usize, row: Criterion| {
        gain(set, row).zip(gain(best, row)).is_some_and(|(own, all)| 2.0 * own >= all)
    };
    let mut others =
        context.sets().filter(|set| ![best, reference].contains(set) && !rows.is_empty());
    let other = others.find(|set| rows.iter().all(|row| brings_half(*set, *row)))?;
    Some(format!("Much of the gain comes with {} too.", context.name(other)))
}

/// Says where the recommendation loses. If it is the first rule set, that is what another would gain.
fn describe_price(context: &Context) -> String {
    let Context { best, reference, .. } = *context;
    let last_named = Cell::new(0);
    let price = |rival: usize, clause: String| {
        if best == 0 && last_named.replace(rival) != rival {
            format!("with {}, {clause}", context.name(rival))
        } else {
            clause
        }
    };
    let losses = drawbacks(context)
        .into_iter()
        .filter_map(|(row, rival)| Some(price(rival, context.clause(row, [0, best.max(rival)])?)));
    let costs = control_costs::prices(context).into_iter().map(|clause| price(reference, clause));
    match losses.take(MAX_DRAWBACKS).chain(costs).collect::<Vec<_>>().join("; ") {
        none if none.is_empty() => "No price shows in these runs.".to_owned(),
        prices if best == 0 => format!("What that gives up: {prices}."),
        prices => format!("The price: {prices}."),
    }
}

/// Names the rule sets that are out although the best ones tie.
fn describe_eliminated(context: &Context) -> Option<String> {
    let left = context.trials.shortlist(context.trials.priorities()).sets;
    let out: Vec<String> =
        context.sets().filter(|set| !left.contains(set)).map(|set| context.name(set)).collect();
    (!out.is_empty()).then(|| {
        format!("{} {} behind.", list(&out), if out.len() == 1 { "falls" } else { "fall" })
    })
}

/// Returns each other order of the priorities, and the rule set that wins under it; `None` for a
/// tie.
pub(crate) fn other_orders(context: &Context) -> Vec<(Priorities, Option<usize>)> {
    let winner = |order: Priorities| context.trials.shortlist(order).winner().map(|(set, _)| set);
    context.trials.priorities().others().map(|order| (order, winner(order))).collect()
}

/// States the order of priorities, and the orders under which another rule set wins.
pub(crate) fn describe_priorities(context: &Context) -> String {
    let own = context.trials.priorities();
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
        (true, false) => "With some other orders, no option is surely best.".to_owned(),
    };
    format!(
        "{}The priorities, in order: {}. {outcome}",
        describe_unworkable(context),
        own.join(", ")
    )
}

/// Names the rule sets that are out before any priority applies; empty if none is.
fn describe_unworkable(context: &Context) -> String {
    let unworkable = context.trials.shortlist(context.trials.priorities()).unworkable;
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
