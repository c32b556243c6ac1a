//! How the brief presents each criterion: whether it has a row, its small print, values and ticks.

use crate::brief::analysis::{Criterion, Priority, Trials};
use crate::brief::page::Tick;
use crate::brief::page::context::Context;
use crate::brief::page::numbers::describe_shortfall_period;
use crate::quantity::loss_metric;
use folkmoot_base::format;
use folkmoot_model::metrics::{MONEY_RUNS_OUT_MONTH, NET_LOSS, id};

/// Returns every criterion by priority: those that it applies in their order, then those that it
/// only reports.
pub(crate) fn ordered_rows(context: &Context) -> Vec<Criterion> {
    let rows = |priority: Priority| priority.rows().iter().chain(priority.further_rows()).copied();
    context.trials.priorities().iter().flat_map(rows).collect()
}

/// Returns whether a criterion has a row on the page. Secondary criteria have one only if the rule
/// sets differ on them.
pub(crate) fn is_shown(context: &Context, row: Criterion) -> bool {
    let trials = context.trials;
    let reaches = |row: Criterion, least: f64| {
        context.sets().any(|set| trials.typical(set, row).is_some_and(|value| value >= least))
    };
    let differs = || {
        context.sets().any(|one| {
            context.sets().any(|other| one != other && trials.is_behind(row, [one, other]))
        })
    };
    match row {
        _ if !trials.is_for_pages(row) => false,
        Criterion::Work | Criterion::Value => reaches(row, f64::MIN),
        Criterion::Power | Criterion::Wait | Criterion::WaitByMoney | Criterion::Quorum => true,
        // Without funders, nobody is counted among those who leave.
        Criterion::Shortfall => reaches(Criterion::Left, 0.0) && differs(),

        Criterion::Taken => differs() || context.has_attack() && reaches(row, 0.0),
        Criterion::Paid => reaches(row, 0.0) && !reaches(Criterion::Taken, 0.0),
        Criterion::Failed | Criterion::RunsOut => differs() || reaches(row, trials.matters(row)),
        _ => differs(),
    }
}

/// Returns the small print below a criterion's label, with details from these rule sets such as the
/// period or the base of the index.
pub(crate) fn note(context: &Context, row: Criterion) -> String {
    let first = &context.scenarios[0];

    match row {
        Criterion::Shortfall => describe_shortfall_period(&Vec::from_iter(context.scenarios)),
        Criterion::Dependence => {
            format!(
                "{}; the next {} days",
                row.note(),
                format::short(first.organisation.leverage.horizon.in_days())
            )
        }
        Criterion::Work if value_base(context).is_some() => {
            format!("{} = 100", context.name(0))
        }
        Criterion::Work | Criterion::Value => "monthly score; below 0 is harm".to_owned(),
        Criterion::Taken if !context.has_attack() => "spent on audits".to_owned(),
        Criterion::Taken => {
            let recovers = loss_metric(&Vec::from_iter(context.scenarios)) == NET_LOSS;
            let parts = [
                (true, "in the attack test"),
                (recovers, "after recovery"),
                (context.controls.contains(&id::CONTROL_COST), "with the cost of audits"),
            ];
            parts
                .into_iter()
                .filter(|(applies, _)| *applies)
                .map(|(_, words)| words)
                .collect::<Vec<_>>()
                .join(", ")
        }
        Criterion::Paid => "in the attack test".to_owned(),
        _ => context.quantity(row).note.to_owned(),
    }
}

/// Returns the value that is shown as 100, which is the first rule set's; `None` if that is near
/// zero or negative.
fn value_base(context: &Context) -> Option<f64> {
    context.trials.value_base(0)
}

/// Says in which month the money runs out; empty if it hardly ever does.
pub(crate) fn describe_month(context: &Context, set: usize) -> String {
    let is_common = context.trials.typical(set, Criterion::RunsOut)
        >= Some(context.trials.matters(Criterion::RunsOut));
    let month = context.trials.mean_of(set, MONEY_RUNS_OUT_MONTH).filter(|_| is_common);
    month
        .map_or_else(String::new, |month| format!("typically in month {}", format::fixed(month, 0)))
}

/// Says why a rule set that is clearly ahead of another gets no tick; `None` if it is ahead of
/// none, or earns credit.
pub(crate) fn describe_missing_credit(
    context: &Context,
    row: Criterion,
    set: usize,
) -> Option<String> {
    let behind = context
        .sets()
        .filter(|other| *other != set && context.trials.is_behind(row, [*other, set]));
    let reasons: Option<Vec<_>> =
        behind.map(|other| context.trials.no_credit(row, [set, other])).collect();
    Some(format!("no verdict: it {}", reasons?.first()?.reason()))
}

/// Formats a value of a criterion.
pub(crate) fn format_value(context: &Context, row: Criterion, value: f64) -> String {
    context.quantity(row).level(value, value_base(context))
}

/// Formats the level of a rule set as the sentences of the page give it; `None` if it has none.
pub(crate) fn level(context: &Context, row: Criterion, set: usize) -> Option<String> {
    let other = if set == 0 { context.pair()[1] } else { set };
    let quoted = context
        .criterion_difference(row, [0, other])
        .map(|it| it.levels()[usize::from(set > 0)].clone());
    quoted.or_else(|| Some(format_value(context, row, context.trials.typical(set, row)?)))
}

/// Ticks each rule set that beats another in a metric by a lead that holds, and is clearly beaten
/// by none. `is_worse` compares the first with the second.
pub(crate) fn ticks(trials: &Trials, id: &str, is_worse: impl Fn([usize; 2]) -> bool) -> Vec<Tick> {
    let n_sets = trials.sets();
    let leads = |set: usize| {
        (0..n_sets).any(|other| is_worse([other, set]) && trials.may_claim(id, [other, set]))
            && !(0..n_sets).any(|other| is_worse([set, other]))
    };
    (0..n_sets).map(|set| if leads(set) { Tick::Best } else { Tick::No }).collect()
}
