//! What decisions, sanctions, audits and instalments cost, as rows of the table of criteria.

use crate::brief::page::appendix::criteria::ticks;
use crate::brief::page::context::Context;
use crate::brief::page::{Aspect, Cell, robustness};
use crate::comparison::COSTS;
use crate::comparison::finding::Finding;
use crate::quantity::{HOURS, Quantity};
use folkmoot_base::stats::mean;
use folkmoot_base::text::capital;
use folkmoot_model::metrics::id;
use folkmoot_model::scenario::Scenario;

/// Returns the ids of the costs that these rule sets have. The wait until work is done is a cost
/// only if the rule sets pay differently; otherwise it only reflects which work was chosen.
fn costs<'c>(context: &'c Context) -> impl Iterator<Item = &'static str> + 'c {
    let instalments = |it: &'c Scenario| it.kinds.iter().map(|kind| &kind.instalments);
    let pay_alike =
        context.scenarios.iter().all(|it| instalments(it).eq(instalments(&context.scenarios[0])));
    let all = COSTS.into_iter().chain([HOURS]);
    all.filter(move |id| {
        [id::EXITS, HOURS].contains(id)
            || context.controls.contains(id)
                && !(pay_alike && *id == id::DELIVERY_DELAY_MEDIAN_DAYS)
    })
}

/// Returns the finding on the cost `id`, if it is clearly higher under rule set `of` than under
/// `than`.
fn excess(context: &Context, id: &str, [of, than]: [usize; 2]) -> Option<Finding> {
    let scenarios = Vec::from_iter(context.scenarios);
    let finding = context.trials.row_difference(id, [of.min(than), of.max(than)], &scenarios)?;
    (finding.counts() && (finding.paired.difference > 0.0) == (of > than)).then_some(finding)
}

/// Builds a row for each cost in which the rule sets differ.
pub(crate) fn rows(context: &Context) -> Vec<Aspect> {
    costs(context).filter_map(|id| row(context, id)).collect()
}

fn row(context: &Context, id: &str) -> Option<Aspect> {
    let trials = context.trials;
    let quantity = Quantity::of(id, &context.scenarios[0]);
    let values =
        |set: usize| trials.control_values(set, id).into_iter().flatten().collect::<Vec<_>>();
    let means: Vec<_> = context.sets().map(|set| mean(&values(set))).collect();
    let largest =
        means.iter().flatten().copied().reduce(f64::max).filter(|largest| *largest > 0.0)?;

    let is_worse = |pair| excess(context, id, pair).is_some();
    context
        .sets()
        .find(|one| context.sets().any(|other| *one != other && is_worse([*one, other])))?;
    let ticks = ticks(trials, id, is_worse);

    let cell = |set: usize| Cell {
        text: means[set].map_or_else(|| "\u{2013}".to_owned(), |mean| quantity.level(mean, None)),
        bar: means[set].unwrap_or(0.0) / largest,
        range: None,
        tick: ticks[set],
        note: robustness::describe_lead(trials, id, set, is_worse),
    };
    Some(Aspect {
        label: capital(&quantity.label),
        unit: if context.has_attack() && trials.includes_attack(id) {
            "in the attack test"
        } else {
            quantity.note
        }
        .to_owned(),
        leads: false,
        cells: context.sets().map(cell).collect(),
        heading: "Costs".to_owned(),
        is_drawback: false,
    })
}
