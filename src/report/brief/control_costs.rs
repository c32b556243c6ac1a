//! What sanctions, audits and instalments cost, as rows of the brief's table and as drawbacks of its recommendation.

use super::context::Context;
use super::numbers::format_wait;
use crate::experiment::brief::{LEVEL, bounds};
use crate::export::brief::{Aspect, Cell, Tick};
use crate::stats::{mean, t_interval};
use folkmoot_base::format;

/// A cost: its metric, its label and unit in the table, the smallest difference that is a drawback, and the words for that.
const COSTS: [(&str, &str, &str, f64, &str); 4] = [
    ("dismissed_honest", "Honest people dismissed", "in a trial", 0.05, "more honest people are dismissed"),
    ("suspended_days_honest", "Honest people suspended", "days of all together", 1.0, "honest people are suspended for longer"),
    ("control_cost", "Cost of audits", "part of the money lost", 1.0, "audits cost more"),
    ("delivery_delay_median_days", "Wait until work is done", "half wait no longer", 1.0, "work is done later"),
];

/// Builds a row for each cost of the controls in use that is above 0 under some rule set.
pub fn rows(context: &Context) -> Vec<Aspect> {
    let costs = COSTS.iter().filter(|(id, ..)| context.controls.contains(id));
    costs.filter_map(|(id, label, unit, ..)| row(context, id, [label, unit])).collect()
}

/// Says in which costs the recommended rule set is significantly worse than the runner-up; `None` if in none.
pub fn describe_drawbacks(context: &Context) -> Option<String> {
    let is_worse = |id: &str, least: f64| {
        let more = context.trials.control_difference(id, [context.next, context.best]);
        more.is_some_and(|more| bounds(&more).0 > 0.0 && more.difference >= least)
    };
    let worse = COSTS.iter().filter(|(id, _, _, least, _)| context.controls.contains(id) && is_worse(id, *least));
    let worse: Vec<String> = worse.map(|cost| cost.4.to_owned()).collect();
    (!worse.is_empty()).then(|| format!("The price: {}.", crate::story::words::list(&worse)))
}

/// Warns that the runner-up may stand still only because the seats of dismissed members stay empty.
pub fn describe_vacancies(context: &Context) -> Option<String> {
    let dismisses = |set: usize| context.scenarios[set].organisation.sanctions.as_ref().is_some_and(|it| it.dismiss.is_some());
    let name = context.name(context.next);
    (dismisses(context.next) && !dismisses(context.best))
        .then(|| format!("With {name} a dismissed member's seat can stay empty: let a successor follow and compare again."))
}

fn row(context: &Context, id: &str, [label, unit]: [&str; 2]) -> Option<Aspect> {
    let trials = context.trials;
    let values = |set: usize| Vec::from_iter(trials.control_values(set, id).into_iter().flatten());
    let means: Vec<Option<f64>> = (0..trials.sets()).map(|set| mean(&values(set))).collect();
    let largest = means.iter().flatten().copied().reduce(f64::max).filter(|largest| *largest > 0.0)?;
    let rank = |set: usize| means[set].unwrap_or(f64::INFINITY);
    let best = (0..means.len()).min_by(|one, other| rank(*one).total_cmp(&rank(*other)))?;
    let cell = |set: usize| {
        let shown = |mean: f64| match id {
            "control_cost" => context.money(mean, t_interval(&values(set), LEVEL).map_or(0.0, |interval| interval.half_width())),
            "delivery_delay_median_days" => format_wait(mean),
            _ => format::trimmed(mean, if mean < 10.0 { 2 } else { 0 }),
        };
        let tick = match trials.control_difference(id, [best, set]) {
            _ if rank(set) <= rank(best) => Tick::Best,
            Some(more) if bounds(&more).0 <= 0.0 => Tick::MayBe,
            _ => Tick::No,
        };
        let text = means[set].map_or_else(|| "none done".to_owned(), shown);
        Cell { text, bar: means[set].unwrap_or(0.0) / (1.1 * largest), range: None, tick }
    };
    Some(Aspect { label: label.to_owned(), unit: unit.to_owned(), leads: false, cells: (0..means.len()).map(cell).collect() })
}
