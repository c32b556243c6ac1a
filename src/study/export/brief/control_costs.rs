//! What sanctions, audits and instalments cost, as rows of the brief's table and as drawbacks of
//! its recommendation.

use super::context::Context;
use super::criteria::ticks;
use super::numbers::format_wait;
use super::robustness;
use super::{Aspect, Cell};
use crate::experiment::brief::{COST_THRESHOLDS, LEVEL, Trials, bounds};
use folkmoot_base::format;
use folkmoot_base::stats::{mean, t_interval};

/// A cost: its metric, its label and unit in the table, and the words for that drawback.
const COSTS: [(&str, &str, &str, &str); 4] = [
    (
        "dismissed_innocent",
        "Innocent people dismissed",
        "per run",
        "more innocent people are dismissed",
    ),
    (
        "suspended_days_innocent",
        "Innocent people suspended",
        "days in total",
        "innocent people are suspended for longer",
    ),
    ("control_cost", "Cost of audits", "", "audits cost more"),
    ("delivery_delay_median_days", "Typical wait until work is done", "", "work is done later"),
];

/// Builds a row for each cost of the controls in use that is above 0 under some rule set.
pub(crate) fn rows(context: &Context) -> Vec<Aspect> {
    let costs = COSTS.iter().filter(|(id, ..)| context.controls.contains(id));
    costs.filter_map(|(id, label, unit, _)| row(context, id, [label, unit])).collect()
}

/// Says in which costs the recommended rule set is significantly worse than its reference; `None`
/// if in none.
pub(crate) fn describe_drawbacks(context: &Context) -> Option<String> {
    let pair = [context.best, context.reference];
    let worse = COSTS
        .iter()
        .filter(|(id, ..)| context.controls.contains(id) && costs_more(context.trials, id, pair));
    let worse =
        worse.map(|(id, .., words)| (*words).to_owned() + robustness::caveat(context, id, pair));
    let worse: Vec<String> = worse.collect();
    (!worse.is_empty())
        .then(|| format!("The price: {}.", folkmoot_model::story::words::list(&worse)))
}

/// Returns whether a cost is significantly higher under the first rule set than under the second,
/// by enough to count.
fn costs_more(trials: &Trials, id: &str, [of, than]: [usize; 2]) -> bool {
    let more = trials.control_difference(id, [than, of]).filter(|_| trials.n() >= Trials::FEWEST);
    let least = COST_THRESHOLDS.iter().find(|(own, _)| *own == id).map(|(_, least)| *least);
    more.zip(least).is_some_and(|(more, least)| bounds(&more).0 > 0.0 && more.difference >= least)
}

/// Warns that the reference may stand still only because the seats of dismissed members stay empty.
pub(crate) fn describe_vacancies(context: &Context) -> Option<String> {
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

fn row(context: &Context, id: &str, [label, unit]: [&str; 2]) -> Option<Aspect> {
    let trials = context.trials;
    let values = |set: usize| Vec::from_iter(trials.control_values(set, id).into_iter().flatten());
    let means: Vec<Option<f64>> = (0..trials.sets()).map(|set| mean(&values(set))).collect();
    let largest =
        means.iter().flatten().copied().reduce(f64::max).filter(|largest| *largest > 0.0)?;
    let is_worse = |pair| costs_more(trials, id, pair);
    let ticks = ticks(trials, id, is_worse);
    let cell = |set: usize| {
        let shown = |mean: f64| match id {
            "control_cost" => context.money(
                mean,
                t_interval(&values(set), LEVEL).map_or(0.0, |interval| interval.half_width()),
            ),
            "delivery_delay_median_days" => format_wait(mean),
            _ => format::trimmed(mean, if mean < 10.0 { 2 } else { 0 }),
        };
        let text = means[set].map_or_else(|| "none done".to_owned(), shown);
        Cell {
            text,
            bar: means[set].unwrap_or(0.0) / largest,
            range: None,
            tick: ticks[set],
            note: robustness::describe_lead(trials, id, set, is_worse),
        }
    };
    let (cells, heading) = (context.sets().map(cell).collect(), "Controls".to_owned());
    Some(Aspect {
        label: label.to_owned(),
        unit: unit.to_owned(),
        leads: false,
        cells,
        heading,
        is_drawback: false,
    })
}
