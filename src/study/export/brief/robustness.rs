//! Words the verdicts of a brief: which leads do not hold, how sure the choice is, and what to find
//! out first.

use super::context::Context;
use super::criteria::describe_difference;
use super::verdict::Verdict;
use crate::experiment::brief::{Criterion, Trials};
use crate::experiment::robustness::{self, FirstQuestion, Robustness};
use folkmoot_model::story::words::list;

/// The most leads that a close call names.
const MAX_UNSETTLED_LEADS: usize = 3;
/// The share of the sets of assumptions from which the choice in them is named in a close call.
const MIN_FAVOURITE_SHARE: f64 = 0.75;

/// Returns the small print of a rule set that leads in a metric without a lead that holds; empty for
/// any other. `is_worse` compares the first of a pair with the second.
pub(crate) fn describe_lead(
    trials: &Trials,
    id: &str,
    set: usize,
    is_worse: impl Fn([usize; 2]) -> bool,
) -> String {
    let mut beaten = (0..trials.sets()).map(|other| [other, set]).filter(|pair| is_worse(*pair));
    let Some(pair) = beaten.next() else { return String::new() };
    if trials.may_claim(id, pair) || beaten.any(|pair| trials.may_claim(id, pair)) {
        return String::new();
    }
    match trials.robustness_of(id, pair).map(|found| found.verdict) {
        Some(verdict) if verdict.is_unsettled() => format!("lead {}", verdict.words()),
        _ => "lead not confirmed".to_owned(),
    }
}

/// Returns what follows a difference that does not hold; empty for any other.
pub(crate) fn caveat(context: &Context, id: &str, pair: [usize; 2]) -> &'static str {
    match context.trials.robustness_of(id, pair).map(|found| found.verdict) {
        Some(robustness::Verdict::MayVanish) => " (may vanish)",
        Some(robustness::Verdict::Depends) => " (depends)",
        _ => "",
    }
}

/// Returns the unsettled differences between the two rule sets that the page is about, by priority.
fn unsettled<'c>(context: &Context<'c>) -> Vec<(Criterion, &'c Robustness)> {
    let Context { trials, best, reference, .. } = *context;
    let rows = trials.priorities().rows();
    let found = rows.filter_map(|row| Some((row, trials.robustness(row, [best, reference])?)));
    found.filter(|(_, found)| found.verdict.is_unsettled()).collect()
}

/// Returns the rule set that is ahead in a row as stated, and the other.
fn leader(context: &Context, row: Criterion) -> [usize; 2] {
    let Context { trials, best, reference, .. } = *context;
    let is_higher = trials.typical(best, row) > trials.typical(reference, row);
    if is_higher == row.is_more_better() { [best, reference] } else { [reference, best] }
}

/// Says why no lead decides, and names the leads; `None` if none is unsettled.
pub(crate) fn describe_close_call(context: &Context) -> Option<String> {
    let Context { trials, best, reference, .. } = *context;
    let rows = Vec::from_iter(unsettled(context).into_iter().map(|(row, _)| row));
    let is_lead = |row: &Criterion| trials.is_apart(*row, [best, reference]);
    let holding = trials.priorities().rows().find(|row| {
        is_lead(row)
            && trials.is_for_pages(*row)
            && trials.may_claim(row.metric_id(), [best, reference])
    });
    let leads = rows.iter().copied().filter(is_lead).take(MAX_UNSETTLED_LEADS);
    let leads = Vec::from_iter(leads.chain(holding));
    let sentence = |pair: [usize; 2]| {
        let own = leads.iter().filter(|row| leader(context, **row) == pair).map(|row| {
            describe_difference(context, *row, pair) + caveat(context, row.metric_id(), pair)
        });
        let own = Vec::from_iter(own);
        (!own.is_empty()).then(|| format!(" {} {}.", context.name(pair[0]), list(&own)))
    };
    let sentences: String =
        [[best, reference], [reference, best]].into_iter().filter_map(sentence).collect();
    let which =
        if holding.is_some() { "Only a lead of lower priority" } else { "No lead between them" };
    let n_sets = trials.coverage()?.n_sets as f64;
    let is_favourite = |set: &usize| {
        trials.n_sets_choosing(*set, trials.priorities()) as f64 >= MIN_FAVOURITE_SHARE * n_sets
    };
    let favourite = [best, reference].into_iter().find(is_favourite);
    let bet = favourite.map(|set| format!(" {} is the safer bet.", context.name(set)));
    (!rows.is_empty()).then(|| {
        let bet = bet.unwrap_or_default();
        format!("{which} holds under other plausible assumptions.{sentences}{bet}")
    })
}

/// Says how far the recommendation depends on simulation noise and on assumptions.
pub(crate) fn describe_certainty(context: &Context) -> String {
    let Context { brief, trials, best, reference, verdict, .. } = *context;
    let unsettled = unsettled(context);
    let [own, other] =
        [best, reference].map(|set| trials.n_sets_choosing(set, trials.priorities()));
    let is_power_first = trials.priorities().rows().next() == Some(Criterion::Power);
    let noise = match verdict {
        Verdict::Equivalent | Verdict::NoQuorum => "More runs would hardly change the answer.",
        Verdict::Inconclusive if unsettled.is_empty() => "More runs might show a winner.",
        Verdict::Inconclusive => "It takes better knowledge, not more runs.",
        Verdict::Better(Criterion::Power)
            if brief.choice.is_sure && trials.coverage().is_some() && is_power_first =>
        {
            "This choice follows from the rules alone."
        }
        Verdict::Better(_) if brief.choice.is_sure => "More runs would not change the answer.",
        Verdict::Better(_) => "It is close: more runs might change the answer.",
    };
    let Some(coverage) = trials.coverage() else {
        return format!("{noise} We did not test other assumptions.");
    };
    let (n, name) = (coverage.n_sets, context.name(best));
    let rival = (other > 0).then(|| format!(", and {} in {other}", context.name(reference)));
    let choices = format!(
        "{name} is the choice in {own} of {n} plausible sets of assumptions{}.",
        rival.unwrap_or_default()
    );
    let tipping = unsettled.iter().find_map(|(row, found)| {
        let text = found.depends_on.iter().find_map(|cause| cause.text.as_ref())?;
        let (leader, [kept, _]) = (context.name(leader(context, *row)[0]), found.counts());
        Some(format!(
            "{leader} leads on \u{201c}{}\u{201d} in {kept} of the {n}. {text}",
            row.name()
        ))
    });
    let warning = coverage.warning.as_ref().map(|warning| format!("{warning}."));
    Vec::from_iter([noise.to_owned(), choices].into_iter().chain(tipping).chain(warning)).join(" ")
}

/// Returns the assumption that would settle most of what the page leaves unsettled.
pub(crate) fn first_question(context: &Context) -> Option<FirstQuestion> {
    let rows = Vec::from_iter(unsettled(context).into_iter().map(|(row, _)| row));
    context.trials.first_question([context.best, context.reference], &rows)
}
