//! How the brief presents each criterion: whether it has a row, its label, values and ticks, and the words for a lead or a lag.

use super::context::Context;
use super::numbers::format_wait;
use crate::experiment::brief::Row;
use crate::export::brief::Tick;
use crate::story::words::count;
use folkmoot_base::format;

/// The largest ratio between two amounts of value delivered that is quoted. Beyond it the smaller is too near zero to divide by.
const MAX_VALUE_RATIO: f64 = 5.0;

/// Returns every criterion in the order of the priorities, with the share of dishonest requests paid after the money lost.
pub fn ordered_rows(context: &Context) -> Vec<Row> {
    let with_paid = |row: Row| [row].into_iter().chain((row == Row::Taken).then_some(Row::Paid));
    context.trials.priorities().rows().flat_map(with_paid).collect()
}

/// Returns whether a criterion has a row on the page. Secondary criteria have one only if the rule sets differ on them.
pub fn is_shown(context: &Context, row: Row) -> bool {
    let trials = context.trials;
    let reaches = |row: Row, least: f64| context.sets().any(|set| trials.typical(set, row).is_some_and(|value| value >= least));
    let differs = context.sets().any(|one| (0..one).any(|other| trials.is_apart(row, [one, other])));
    match row {
        Row::Power | Row::Autonomy | Row::Dependence | Row::Value | Row::Left | Row::Wait | Row::Long => true,
        Row::Taken => differs || context.has_attack() && reaches(row, 0.0),
        Row::Paid => reaches(row, 0.0) && !reaches(Row::Taken, 0.0),
        Row::Blockers | Row::Failed => differs || reaches(row, trials.matters(row)),
        Row::Open | Row::Unpaid | Row::Stopped | Row::Harmful => differs,
    }
}

/// Returns the label of a criterion's row, and the small print below it.
pub fn label(context: &Context, row: Row) -> (&'static str, String) {
    let (label, unit) = match row {
        Row::Power => ("Top member\u{2019}s formal power", "share of say that the rules give"),
        Row::Blockers => ("Groups that can block all work", ""),
        Row::Autonomy => ("Decisions that teams take alone", ""),
        Row::Dependence if context.has_attack() => {
            ("Dependence on the largest funder", "plans unfunded if it leaves; rises as theft drains the reserves")
        }
        Row::Dependence => ("Dependence on the largest funder", "plans unfunded if it leaves"),
        Row::Value => {
            let scale = value_base(context).map(|(set, _)| format!("useful work completed; {} = 100", context.name(set)));
            return ("Value delivered", scale.unwrap_or_else(|| "monthly score; below 0 is harm".to_owned()));
        }
        Row::Open => ("Requests left undecided", ""),
        Row::Unpaid => ("Approved requests left unfunded", ""),
        Row::Stopped => ("Good requests rejected", ""),
        Row::Harmful => ("Share of bad ideas funded", ""),
        Row::Failed => ("Chance of a standstill", "no money, members or decisions"),
        Row::Taken if !context.has_attack() => ("Money spent on audits", ""),
        Row::Taken if context.controls.is_empty() => ("Money lost in the attack test", ""),
        Row::Taken => ("Money lost in the attack test", "after recovery, with audit costs"),
        Row::Paid => ("Dishonest requests paid", "in the attack test"),
        Row::Left => ("Funders who leave", ""),
        Row::Wait => {
            let kind = context.trials.kind_of_wait().map(|kind| format!("{} decisions", context.scenarios[0].called(kind)));
            return ("Typical wait for a decision", kind.unwrap_or_default());
        }
        Row::Long => ("Long wait", "one request in ten waits longer"),
    };
    (label, unit.to_owned())
}

/// Returns the rule set whose value delivered is shown as 100, and that value; `None` if none is clearly positive.
fn value_base(context: &Context) -> Option<(usize, f64)> {
    let values = || context.sets().filter_map(|set| Some((set, context.trials.typical(set, Row::Value)?)));
    let (least, most) = (values().min_by(|a, b| a.1.total_cmp(&b.1))?, values().max_by(|a, b| a.1.total_cmp(&b.1))?);
    if has_ratio(least.1, most.1) { Some(least) } else { (most.1 > 0.0 && -least.1 <= MAX_VALUE_RATIO * most.1).then_some(most) }
}

/// Explains a value delivered that is shown as `none` because it is negative; empty for any other.
pub fn describe_harm(context: &Context, set: usize) -> String {
    match context.trials.typical(set, Row::Value).zip(value_base(context)) {
        Some((value, (_, base))) if value < -base / MAX_VALUE_RATIO => "harm outweighs the good work".to_owned(),
        Some((value, _)) if value < 0.0 => "harm cancels the good work".to_owned(),
        _ => String::new(),
    }
}

fn has_ratio(one: f64, other: f64) -> bool {
    one.min(other) > 0.0 && one.max(other) <= MAX_VALUE_RATIO * one.min(other)
}

/// Formats a value of a criterion. An amount of money is rounded to what an interval of `half_width` supports.
pub fn format_value(context: &Context, row: Row, value: f64, half_width: f64) -> String {
    match row {
        Row::Taken => context.money(value, half_width),
        Row::Wait | Row::Long => format_wait(value),
        Row::Value => match value_base(context) {
            Some(_) if value <= 0.0 => "none".to_owned(),
            Some((_, base)) => format::fixed(100.0 * value / base, 0),
            None => format::significant(value),
        },
        Row::Blockers if value < 0.5 => "none".to_owned(),
        Row::Blockers => count(value.round() as u32),
        _ => format::whole_percent(value),
    }
}

/// Says what the first rule set does better or worse than the second, such as `decides 2 days sooner`. `than` may follow.
pub fn describe_difference(context: &Context, row: Row, pair: [usize; 2]) -> String {
    let [own, other] = pair.map(|set| context.trials.typical(set, row).unwrap_or(0.0));
    let either = |lower: &'static str, higher: &'static str| if own < other { lower } else { higher };
    let (less, fewer) = (either("less", "more"), either("fewer", "more"));
    // The difference of the rounded waits in the table.
    let time = || format!("{} {}", format_wait((own.round() - other.round()).abs().max(1.0)), either("sooner", "later"));
    let money = || context.stolen_difference(if own < other { pair } else { [pair[1], pair[0]] });
    // An attack can multiply the gap in value, so a reader must not quote it without that condition.
    let test = if context.has_attack() { " in an attack test" } else { "" };
    match row {
        Row::Power => format!("shares power {} evenly", either("more", "less")),
        Row::Blockers => format!("lets {fewer} groups block all work"),
        Row::Autonomy => format!("lets teams decide {less}"),
        Row::Dependence => format!("depends {less} on the largest funder"),
        Row::Value if has_ratio(own, other) => {
            format!("delivers {} % {less} value{test}", format::fixed(100.0 * (own / other - 1.0).abs(), 0))
        }
        Row::Value if own.max(other) <= 0.0 => format!("does {} harm{test}", either("more", "less")),
        Row::Value => format!("delivers {less} value{test}"),
        Row::Open => format!("leaves {fewer} requests undecided"),
        Row::Unpaid => format!("leaves {fewer} approved requests unfunded"),
        Row::Stopped => format!("rejects {fewer} good requests"),
        Row::Harmful => format!("funds {fewer} bad ideas"),
        Row::Failed => format!("comes to a standstill {less} often"),
        Row::Taken if context.has_attack() => format!("loses {} {less} to the simulated attack", money()),
        Row::Taken => format!("spends {} {less} on audits", money()),
        Row::Paid => format!("pays {fewer} dishonest requests"),
        Row::Left => format!("loses {fewer} funders"),
        Row::Wait => format!("decides {}", time()),
        Row::Long => format!("settles slow requests {}", time()),
    }
}

/// Ticks each rule set that clearly beats another and is clearly beaten by none. `is_worse` compares the first with the second.
pub fn ticks(n_sets: usize, is_worse: impl Fn([usize; 2]) -> bool) -> Vec<Tick> {
    let leads = |set: usize| (0..n_sets).any(|other| is_worse([other, set])) && !(0..n_sets).any(|other| is_worse([set, other]));
    (0..n_sets).map(|set| if leads(set) { Tick::Best } else { Tick::No }).collect()
}
