//! How the brief presents each criterion: whether it has a row, its small print, values and ticks,
//! and the words for a lead or a lag.

use super::Tick;
use super::context::Context;
use super::numbers::{describe_shortfall_period, format_wait};
use crate::experiment::brief::{Criterion, Priority, Trials};
use folkmoot_base::format;
use folkmoot_model::metrics::MONEY_RUNS_OUT_MONTH;
use folkmoot_model::story::words::count;

/// Harm outweighs the good work, and does not merely cancel it, beyond this share of the first rule
/// set's value.
const MIN_NET_HARM: f64 = 0.2;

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
        Criterion::Power | Criterion::Value | Criterion::Wait | Criterion::Long => true,
        // Without funders, nobody is counted among those who leave.
        Criterion::Shortfall | Criterion::Left => reaches(Criterion::Left, 0.0),
        Criterion::Autonomy => reaches(row, 0.0),
        Criterion::Blockers | Criterion::Dependence | Criterion::Quorum => trials.is_for_pages(row),
        Criterion::Taken => differs() || context.has_attack() && reaches(row, 0.0),
        Criterion::Paid => reaches(row, 0.0) && !reaches(Criterion::Taken, 0.0),
        Criterion::Failed | Criterion::RunsOut => differs() || reaches(row, trials.matters(row)),
        Criterion::Open | Criterion::Unpaid | Criterion::Stopped | Criterion::Harmful => differs(),
    }
}

/// Returns the small print below a criterion's label, with what only these rule sets can tell.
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
        Criterion::Value if value_base(context).is_some() => {
            format!("useful work; {} = 100", context.name(0))
        }
        Criterion::Value => "monthly score; below 0 is harm".to_owned(),
        Criterion::Taken if !context.has_attack() => "spent on audits".to_owned(),
        Criterion::Taken if !context.controls.is_empty() => {
            "in the attack test, after recovery, with audit costs".to_owned()
        }
        Criterion::Taken | Criterion::Paid => "in the attack test".to_owned(),
        Criterion::Wait => context
            .trials
            .kind_of_wait()
            .map_or_else(String::new, |kind| format!("{} decisions", first.called(kind))),
        // The page has no room for small print that the label all but says.
        Criterion::Autonomy | Criterion::Open | Criterion::Stopped | Criterion::Left => {
            String::new()
        }
        _ => row.note().to_owned(),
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
    Some(format!("no credit: it {}", reasons?.first()?.reason()))
}

/// Explains a value delivered that is shown as `none` because it is negative; empty for any other.
pub(crate) fn describe_harm(context: &Context, set: usize) -> String {
    match context.trials.typical(set, Criterion::Value).zip(value_base(context)) {
        Some((value, base)) if value < -MIN_NET_HARM * base => {
            "harm outweighs the good work".to_owned()
        }
        Some((value, _)) if value < 0.0 => "harm cancels the good work".to_owned(),
        _ => String::new(),
    }
}

/// Formats a value of a criterion. An amount of money is rounded to what an interval of
/// `half_width` supports.
pub(crate) fn format_value(
    context: &Context,
    row: Criterion,
    value: f64,
    half_width: f64,
) -> String {
    match row {
        Criterion::Taken => context.money(value, half_width),
        Criterion::Wait | Criterion::Long => format_wait(value),
        Criterion::Value => match value_base(context) {
            Some(_) if value <= 0.0 => "none".to_owned(),
            Some(base) => format::fixed(100.0 * value / base, 0),
            None => format::significant(value),
        },
        Criterion::Blockers if value < 0.5 => "none".to_owned(),
        Criterion::Blockers => count(value.round() as u32),
        _ => format::whole_percent(value),
    }
}

/// Says what the first rule set does better or worse than the second, such as
/// `decides 2 days sooner`. `than` may follow.
pub(crate) fn describe_difference(context: &Context, row: Criterion, pair: [usize; 2]) -> String {
    let [own, other] = pair.map(|set| context.trials.typical(set, row).unwrap_or(0.0));
    let (words, is_lower) = (row.words(), own < other);
    let degree = words.degrees[usize::from(!is_lower)];
    let by = |size: String| words.comparison.replace("{}", &format!("{size}{degree}"));
    let money = || context.stolen_difference(if is_lower { pair } else { [pair[1], pair[0]] });
    // An attack can multiply the gap in value, so a reader must not quote it without that
    // condition.
    let test = if context.has_attack() { " in an attack test" } else { "" };
    match row {
        Criterion::Value if own.max(other) <= 0.0 => {
            format!("does {} harm{test}", if is_lower { "more" } else { "less" })
        }
        Criterion::Value => {
            let change = context
                .trials
                .apart(row, [pair[1], pair[0]])
                .and_then(|paired| paired.relative_change());
            by(change.map_or_else(String::new, |change| {
                format!("{} % ", format::fixed(100.0 * change.abs(), 0))
            })) + test
        }
        Criterion::Taken if context.has_attack() => by(money() + " "),
        Criterion::Taken => format!("spends {} {degree} on audits", money()),
        // The difference of the rounded waits in the table.
        Criterion::Wait | Criterion::Long => {
            by(format_wait((own.round() - other.round()).abs().max(1.0)) + " ")
        }
        _ => by(String::new()),
    }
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
