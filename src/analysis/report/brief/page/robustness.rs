//! Words the verdicts of a brief: which leads do not hold, how sure the choice is, and what to find
//! out first.

use super::context::Context;
use folkmoot_base::sort::StableSort;
use folkmoot_runs::quantity::Role;
use std::cmp::Reverse;

use super::verdict::Verdict;
use crate::compare::robustness::FirstQuestion;
use folkmoot_explain::words::list;

/// Returns each rule set with the number of sets of assumptions that choose it, the largest first.
fn choices(context: &Context) -> Vec<(usize, usize)> {
    let n_choosing = |set| context.criteria.n_sets_choosing(set, context.criteria.priorities());
    let mut all: Vec<_> = context.sets().map(|set| (set, n_choosing(set))).collect();
    all.stable_sort_by_key(|(_, n)| Reverse(*n));
    all
}

/// Says how the findings were checked.
pub(crate) fn describe_check(context: &Context) -> String {
    let Some(coverage) = context.criteria.coverage() else {
        return "We did not test other assumptions.".to_owned();
    };
    let warning = coverage.warning.as_ref().map_or_else(String::new, |it| format!(" {it}."));
    let agreement = coverage.describe_agreement().map_or_else(String::new, |it| format!(" {it}"));

    format!(
        "The results were tried under {} plausible sets of assumptions.{agreement}{warning}",
        coverage.n_sets
    )
}

/// Says how far the recommendation depends on simulation noise and on assumptions.
pub(crate) fn describe_certainty(context: &Context) -> String {
    let Context { brief, criteria, verdict, .. } = *context;
    let view = context.main_view();
    let findings = view.blocks.iter().flat_map(|block| block.findings.iter());
    let mut headlines = findings.filter(|it| it.quantity.role == Role::Headline);
    let is_unsettled = headlines.any(|it| it.verdict().is_some_and(|it| it.is_unsettled()));

    let noise = match verdict {
        Verdict::Equivalent | Verdict::NoQuorum => "More runs would hardly change the answer.",
        Verdict::Inconclusive if !is_unsettled => "More runs might show a winner.",
        Verdict::Inconclusive => "It takes better knowledge, not more runs.",

        Verdict::Better(_) if brief.choice.is_sure => "More runs would not change the answer.",
        Verdict::Better(_) => "More runs might change the answer.",
    };
    let Some(coverage) = criteria.coverage() else {
        return format!("{noise} We did not test other assumptions.");
    };
    let n = coverage.n_sets;
    let counts =
        choices(context).into_iter().map(|(set, n)| format!("{} in {n}", context.name(set)));
    let choices = format!(
        "Of {n} plausible sets of assumptions, the choice is {}.",
        list(&counts.collect::<Vec<_>>())
    );
    let tipping = criteria.deciding_rows().filter(|_| !is_settled(context)).find_map(|row| {
        let [label, text] = criteria.describe_tipping_point(row, context.pair())?;
        Some(format!("On \u{201c}{label}\u{201d}: {text}"))
    });
    let warning = coverage.warning.as_ref().map(|warning| format!("{warning}."));
    [noise.to_owned(), choices]
        .into_iter()
        .chain(coverage.describe_agreement())
        .chain(tipping)
        .chain(warning)
        .collect::<Vec<_>>()
        .join(" ")
}

/// Returns whether nine sets of assumptions in ten agree on the recommendation.
fn is_settled(context: &Context) -> bool {
    let (favourite, n) = choices(context)[0];
    context.recommended() == Some(favourite)
        && context.criteria.coverage().is_some_and(|it| 10 * n >= 9 * it.n_sets)
}

/// Returns the assumption that would settle most of what the page leaves open; `None` if the choice
/// is settled anyway.
pub(crate) fn first_question(context: &Context) -> Option<FirstQuestion> {
    context.main_view().first_question().filter(|_| !is_settled(context))
}
