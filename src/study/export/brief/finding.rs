//! The brief's headline: which rule set to choose, what it gains and where it loses, and what other
//! priorities would choose.

use super::context::Context;
use super::criteria::{describe_difference, is_shown};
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
    let rows = trials.priorities().rows().filter(|_| verdict.is_clear());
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
    let Context { trials, best, reference, verdict, .. } = *context;
    let [a, b] = [best, reference].map(|set| context.name(set));
    let n = format::count(trials.n());
    let (title, mut sentences) = match verdict {
        Verdict::NoQuorum => (
            "No rule set can be recommended".to_owned(),
            vec!["Lower the quorum or raise attendance, and compare again.".to_owned()],
        ),
        Verdict::Equivalent => (
            "These rules make no difference here".to_owned(),
            vec!["No difference is large enough to count.".to_owned()],
        ),
        Verdict::Inconclusive => {
            let why = match trials.n() < Trials::FEWEST {
                true => format!(
                    "{n} runs of each are too few to tell; it takes at least {}.",
                    Trials::FEWEST
                ),
                false => robustness::describe_close_call(context)
                    .unwrap_or_else(|| format!("In {n} runs of each, neither is clearly better.")),
            };
            (
                format!("{a} and {b} are too close to call"),
                [why].into_iter().chain(describe_eliminated(context)).collect(),
            )
        }
        Verdict::Better(row) => {
            let mut gains: Vec<String> = gains(context)
                .iter()
                .map(|row| describe_difference(context, *row, [best, reference]))
                .collect();
            let more = gains.split_off(gains.len().min(MAX_TITLE_GAINS));
            let also = (!more.is_empty()).then(|| format!("It also {}.", list(&more)));
            let vacancies =
                control_costs::describe_vacancies(context).filter(|_| row == Criterion::Failed);
            let sentences = [
                also,
                vacancies,
                describe_drawbacks(context),
                control_costs::describe_drawbacks(context),
            ];
            // Among three or more, the first rule set can be eliminated by one that is eliminated
            // in turn.
            let title = match gains.is_empty() {
                true => format!("Choose {a}, although it has no clear gain over {b}"),
                false => format!("Choose {a} over {b}: it {}", gains.join(" and ")),
            };
            (title, sentences.into_iter().flatten().collect())
        }
    };
    sentences.extend(
        power::describe_majority_group(context).into_iter().chain(power::describe_veto(context)),
    );
    sentences
        .extend(describe_shared_gains(context).filter(|_| matches!(verdict, Verdict::Better(_))));
    (Vec::from_iter(context.alerts().into_iter().chain([title])).join(" "), sentences.join(" "))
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
    let gains = Vec::from_iter(
        rows.iter().map(|row| describe_difference(context, *row, [other, reference])),
    );
    Some(format!(
        "Much of the gain comes with {} too, which {}.",
        context.name(other),
        gains.join(" and ")
    ))
}

/// Says where the recommendation loses. If it loses nowhere by enough to count, a smaller
/// significant lag is named as such.
fn describe_drawbacks(context: &Context) -> Option<String> {
    let Context { trials, best, reference, .. } = *context;
    let mut found = drawbacks(context);
    if found.is_empty() {
        let lags = |row: &Criterion| {
            trials
                .surely_worse(*row, [best, reference])
                .is_some_and(|gap| gap > trials.matters(*row) / 2.0)
        };
        let row = trials.priorities().rows().filter(|row| is_shown(context, *row)).find(lags)?;
        return Some(format!(
            "It {}, but by too little to count.",
            describe_difference(context, row, [best, reference])
        ));
    }
    found.truncate(MAX_DRAWBACKS);
    let drawback = |(row, rival): (Criterion, usize)| {
        let than = if rival == reference {
            String::new()
        } else {
            format!(" than {}", context.name(rival))
        };
        let caveat = robustness::caveat(context, row.metric_id(), [best, rival]);
        describe_difference(context, row, [best, rival]) + &than + caveat
    };
    Some(format!("But it {}.", list(&Vec::from_iter(found.into_iter().map(drawback)))))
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
        (true, false) => "Some other orders give a tie.".to_owned(),
    };
    format!(
        "{} Our priorities, in order: {}. {outcome}",
        describe_unworkable(context),
        own.join(", ")
    )
}

/// Names the rule sets that are out before any priority applies, or else says that none is.
fn describe_unworkable(context: &Context) -> String {
    let unworkable = context.trials.shortlist(context.trials.priorities()).unworkable;
    let sentence = |same: &[(usize, Criterion)]| {
        let names = list(&Vec::from_iter(same.iter().map(|(set, _)| context.name(*set))));
        let why = match same[0].1 {
            Criterion::Quorum => "hardly ever has a quorum",
            Criterion::Failed => "comes to a standstill too often",
            _ => "delivers under half the best value",
        };
        format!("{names} {} {why}.", if same.len() == 1 { "is out: it" } else { "are out: each" })
    };
    let sentences = unworkable
        .chunk_by(|one, other| one.1 == other.1)
        .map(sentence)
        .reduce(|one, other| format!("{one} {other}"));
    sentences.unwrap_or_else(|| {
        // "No option stalls" would contradict a title that says that the money runs out.
        let none = if context.alerts().is_empty() {
            "No option stalls or falls far behind in value."
        } else {
            "No option is ruled out."
        };
        none.to_owned()
    })
}
