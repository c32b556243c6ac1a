//! What sanctions, audits and instalments cost, as rows of the brief's table and as drawbacks of
//! its recommendation.

use super::context::Context;
use super::criteria::ticks;
use super::numbers::format_wait;
use super::{Aspect, Cell};
use crate::experiment::brief::{LEVEL, Trials, bounds};
use folkmoot_base::format;
use folkmoot_base::stats::{mean, t_interval};

/// A cost: its metric, its label and unit in the table, the smallest difference that counts, and
/// the words for that drawback.
const COSTS: [(&str, &str, &str, f64, &str); 4] = [
    (
        "dismissed_innocent",
        "Innocent people dismissed",
        "per run",
        0.05,
        "more innocent people are dismissed",
    ),
    (
        "suspended_days_innocent",
        "Innocent people suspended",
        "days in total",
        1.0,
        "innocent people are suspended for longer",
    ),
    ("control_cost", "Cost of audits", "", 1.0, "audits cost more"),
    (
        "delivery_delay_median_days",
        "Typical wait until work is done",
        "",
        1.0,
        "work is done later",
    ),
];

/// Builds a row for each cost of the controls in use that is above 0 under some rule set.
pub fn rows(context: &Context) -> Vec<Aspect> {
    let costs = COSTS.iter().filter(|(id, ..)| context.controls.contains(id));
    costs
        .filter_map(|(id, label, unit, least, _)| row(context, id, [label, unit], *least))
        .collect()
}

/// Says in which costs the recommended rule set is significantly worse than its reference; `None`
/// if in none.
pub fn describe_drawbacks(context: &Context) -> Option<String> {
    let is_worse = |id: &str, least: f64| {
        costs_more(context.trials, id, least, [context.best, context.reference])
    };
    let worse = COSTS
        .iter()
        .filter(|(id, _, _, least, _)| context.controls.contains(id) && is_worse(id, *least));
    let worse: Vec<String> = worse.map(|cost| cost.4.to_owned()).collect();
    (!worse.is_empty())
        .then(|| format!("The price: {}.", folkmoot_model::story::words::list(&worse)))
}

/// Returns whether a cost is significantly higher under the first rule set than under the second,
/// by at least `least`.
fn costs_more(trials: &Trials, id: &str, least: f64, [of, than]: [usize; 2]) -> bool {
    let more = trials.control_difference(id, [than, of]).filter(|_| trials.n() >= Trials::FEWEST);
    more.is_some_and(|more| bounds(&more).0 > 0.0 && more.difference >= least)
}

/// Warns that the reference may stand still only because the seats of dismissed members stay empty.
pub fn describe_vacancies(context: &Context) -> Option<String> {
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

fn row(context: &Context, id: &str, [label, unit]: [&str; 2], least: f64) -> Option<Aspect> {
    let trials = context.trials;
    let values = |set: usize| Vec::from_iter(trials.control_values(set, id).into_iter().flatten());
    let means: Vec<Option<f64>> = (0..trials.sets()).map(|set| mean(&values(set))).collect();
    let largest =
        means.iter().flatten().copied().reduce(f64::max).filter(|largest| *largest > 0.0)?;
    let ticks = ticks(means.len(), |pair| costs_more(trials, id, least, pair));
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
            note: String::new(),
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
