//! The brief's table comparing the rule sets. Its rows are in the order in which they decide.

use super::{control_costs, power};
use crate::brief::analysis::{Criterion, Priority};
use crate::brief::page::appendix::criteria;
use crate::brief::page::context::Context;
use crate::brief::page::{Aspect, Cell, finding, robustness};
use crate::quantity::Scale;
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::quantile;
use folkmoot_base::text::capital;

/// Builds the table's rows.
pub(crate) fn comparison_rows(context: &Context) -> Vec<Aspect> {
    let title = finding::title_rows(context);
    let drawbacks = finding::drawbacks(context);
    let build = |row: Criterion| Aspect {
        label: capital(&context.quantity(row).label),
        unit: criteria::note(context, row),
        leads: title.contains(&row),
        cells: cells(context, row),
        heading: capital(Priority::of(row).name()),
        is_drawback: drawbacks.iter().any(|(lost, _)| *lost == row),
    };
    criteria::ordered_rows(context)
        .into_iter()
        .filter(|row| criteria::is_shown(context, *row))
        .map(build)
        .chain(control_costs::rows(context))
        .collect()
}

/// Builds a criterion's cell for each rule set.
pub(crate) fn cells(context: &Context, row: Criterion) -> Vec<Cell> {
    let trials = context.trials;
    let range = |set: usize| {
        let mut values = trials.values(set, row);
        sort_numbers(&mut values);
        let has_range = values.len() > 1
            && !matches!(row, Criterion::Failed | Criterion::RunsOut | Criterion::Blockers);
        quantile(&values, 0.05).zip(quantile(&values, 0.95)).filter(|_| has_range)
    };
    let extents = context.sets().flat_map(|set| {
        trials.typical(set, row).into_iter().chain(range(set).map(|(_, high)| high))
    });
    // All shares are drawn from 0 to 100 %, so that their bars can be compared.
    let is_share = context.quantity(row).scale == Scale::Share;
    let scale = if is_share {
        1.0
    } else {
        extents.fold(if row == Criterion::Blockers { 1.0 } else { 0.0 }, f64::max)
    };
    let on_scale = |value: f64| if scale > 0.0 { (value / scale).max(0.0) } else { 0.0 };
    let is_worse = |pair| trials.clearly_worse(row, pair).is_some();
    let ticks = criteria::ticks(trials, row.metric_id(), is_worse);
    let note = |set: usize| {
        let remark = match row {
            Criterion::Power => power::describe_strongest(context, set),

            Criterion::RunsOut => criteria::describe_month(context, set),
            _ => String::new(),
        };
        let parts = [robustness::describe_lead(trials, row.metric_id(), set, is_worse), remark];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("; ")
    };
    let cell = |set: usize| {
        let value = trials.typical(set, row);
        let text = criteria::level(context, row, set);
        Cell {
            text: text.unwrap_or_else(|| "\u{2013}".to_owned()),
            bar: on_scale(value.map_or(0.0, |value| {
                if row == Criterion::Blockers { value.round() } else { value }
            }))
            .min(1.0),
            range: range(set).map(|(low, high)| (on_scale(low), on_scale(high))),
            tick: ticks[set],
            note: criteria::describe_missing_credit(context, row, set).unwrap_or_else(|| note(set)),
        }
    };
    context.sets().map(cell).collect()
}
