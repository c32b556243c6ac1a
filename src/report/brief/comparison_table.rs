//! The brief's table comparing the rule sets.

use super::context::Context;
use super::numbers::{format_wait, of_hundred};
use super::verdict::Verdict;
use crate::experiment::brief::{Row, Trials};
use crate::export::brief::{Aspect, Cell, Tick};
use crate::stats::quantile;

/// Builds a table row for each criterion that is worth showing.
pub fn comparison_rows(context: &Context) -> Vec<Aspect> {
    let trials = context.trials;
    let paid_in = (0..trials.sets()).map(|set| trials.paid_in(set));
    let (least, most) = paid_in.fold((f64::INFINITY, 0.0_f64), |(least, most), paid| (least.min(paid), most.max(paid)));
    let total = if least >= 0.9 * most { context.money(most, 0.005 * most) } else { "all that is".to_owned() };
    let wait_unit = trials.kind_of_wait().map_or("half wait no longer".to_owned(), |kind| format!("median of {kind} decisions"));
    let (loss, net) = if context.controls.is_empty() { ("Money stolen", "") } else { ("Money lost", ", after recovery") };
    let candidates = [
        (Row::Taken, loss, format!("of {total} paid in{net}")),
        (Row::Paid, "Dishonest requests paid", "of 100 such".to_owned()),
        (Row::Harmful, "Bad ideas paid", "of 100 meant well, but harmful".to_owned()),
        (Row::Stopped, "Good requests stopped", "of 100 such".to_owned()),
        (Row::Open, "Left undecided", "of 100 requests, at the end".to_owned()),
        (Row::Unpaid, "No money left", "of 100 requests that were accepted".to_owned()),
        (Row::Wait, "Wait for a decision", wait_unit),
        (Row::Long, "One in ten waits", "so long or longer".to_owned()),
        (Row::Failed, "At a standstill in the end", "of 100; no money, no people, or no decision for 90 days".to_owned()),
    ];
    let has_values = |row: Row| (0..trials.sets()).any(|set| !trials.values(set, row).is_empty());
    // Theft is shown only if it is attempted, and the secondary criteria only if the rule sets differ on them.
    let differs = |row: Row| (0..trials.sets()).any(|one| (0..one).any(|other| trials.is_apart(row, [one, other])));
    let is_shown = |row: Row| {
        has_values(row)
            && (row != Row::Taken || has_values(Row::Paid) || (0..trials.sets()).any(|set| trials.typical(set, row) > Some(0.0)))
            && (row != Row::Paid || !has_values(Row::Taken))
            && (!matches!(row, Row::Open | Row::Unpaid) || differs(row))
            && (row != Row::Long || differs(row) && !differs(Row::Wait))
    };
    let shown = candidates.into_iter().filter(|(row, ..)| is_shown(*row));
    let range = |set: usize, row: Row| {
        let mut values = trials.values(set, row);
        values.sort_by(f64::total_cmp);
        quantile(&values, 0.05).zip(quantile(&values, 0.95)).filter(|_| values.len() > 1 && row != Row::Failed)
    };
    let axis_end = |row: Row| {
        let extents = |set: usize| trials.typical(set, row).into_iter().chain(range(set, row).map(|(_, high)| high));
        1.1 * (0..trials.sets()).flat_map(extents).fold(0.0, f64::max)
    };
    // All shares have one axis, so that their bars can be compared.
    let is_share = |row: &Row| *row != Row::Taken && !row.is_wait();
    let share_axis_end = Row::ALL.into_iter().filter(|row| is_share(row) && is_shown(*row)).map(axis_end).fold(0.0, f64::max);
    let scale = |row: Row| if is_share(&row) { share_axis_end } else { axis_end(row) };
    let build_row = |(row, label, unit): (Row, &str, String)| {
        let on_scale = |value: f64| if scale(row) > 0.0 { value / scale(row) } else { 0.0 };
        let cell = |set: usize| {
            let mean = trials.typical(set, row);
            let shown = |mean: f64| match row {
                Row::Taken => context.money(mean, context.stolen_half_width(set)),
                Row::Wait | Row::Long => format_wait(mean),
                Row::Paid | Row::Harmful | Row::Stopped | Row::Open | Row::Unpaid | Row::Failed => of_hundred(mean),
            };
            Cell {
                text: mean.map_or_else(|| "none made".to_owned(), shown),
                bar: on_scale(mean.unwrap_or(0.0)),
                range: range(set, row).map(|(low, high)| (on_scale(low), on_scale(high))),
                tick: ranking_mark(trials, row, set),
            }
        };
        let mut cells: Vec<Cell> = (0..trials.sets()).map(cell).collect();
        // Cells that show the same number get the same tick.
        let best: Vec<String> = cells.iter().filter(|cell| cell.tick == Tick::Best).map(|cell| cell.text.clone()).collect();
        cells.iter_mut().filter(|cell| best.contains(&cell.text)).for_each(|cell| cell.tick = Tick::Best);
        let leads = matches!(context.verdict, Verdict::Better(leading, _) if leading == row);
        Aspect { label: label.to_owned(), unit, leads, cells }
    };
    shown.map(build_row).chain(super::control_costs::rows(context)).collect()
}

/// Compares a rule set with the best one on a criterion.
fn ranking_mark(trials: &Trials, row: Row, set: usize) -> Tick {
    let mean = |set: usize| trials.typical(set, row).unwrap_or(f64::INFINITY);
    let best = (0..trials.sets()).reduce(|one, other| if mean(other) < mean(one) { other } else { one }).unwrap_or(set);
    match trials.surely_more(row, [set, best]) {
        _ if mean(set) <= mean(best) => Tick::Best,
        None => Tick::MayBe,
        Some(_) => Tick::No,
    }
}
