//! The brief's table comparing the rule sets.

use super::finding::Verdict;
use super::numbers::{money, of_hundred, time};
use crate::experiment::brief::{Brief, Row, Trials};
use crate::export::brief::{Aspect, Cell, Tick};
use crate::stats::quantile;

/// A row for everything that is compared.
pub fn lines(brief: &Brief, sign: &str) -> Vec<Aspect> {
    let trials = &brief.trials;
    let paid_in = (0..trials.sets()).map(|set| trials.paid_in(set));
    let (least, most) = paid_in.fold((f64::INFINITY, 0.0_f64), |(least, most), paid| (least.min(paid), most.max(paid)));
    let total = if least >= 0.9 * most { money(sign, most, 0.005 * most) } else { "all that is".to_owned() };
    let all = [
        (Row::Taken, "Money stolen", format!("of {total} paid in")),
        (Row::Paid, "Dishonest requests paid", "of 100 such".to_owned()),
        (Row::Harmful, "Bad ideas paid", "of 100 meant well, but harmful".to_owned()),
        (Row::Stopped, "Good requests stopped", "of 100 such".to_owned()),
        (Row::Open, "Left undecided", "of 100 requests, at the end".to_owned()),
        (Row::Unpaid, "No money left", "of 100 requests that were accepted".to_owned()),
        (
            Row::Wait,
            "Wait for a decision",
            trials.kind_of_wait().map_or("half wait no longer".to_owned(), |kind| format!("median of {kind} decisions")),
        ),
        (Row::Long, "One in ten waits", "so long or longer".to_owned()),
        (Row::Failed, "At a standstill in the end", "of 100; no money, no people, or no decision for 90 days".to_owned()),
    ];
    // Nobody needs a row of zeros on theft where nobody steals.
    let is_there = |row: Row| (0..trials.sets()).any(|set| !trials.values(set, row).is_empty());
    let is_robbed = is_there(Row::Paid);
    // What nobody decides or pays has a row where rule sets differ in it.
    let differs = |row: Row| differs(trials, row);
    let is_shown = |row: Row| {
        is_there(row)
            && (is_robbed || row != Row::Taken)
            && (!matches!(row, Row::Open | Row::Unpaid) || differs(row))
            && (row != Row::Long || differs(row) && !differs(Row::Wait))
    };
    let shown = all.into_iter().filter(|(row, ..)| is_shown(*row));
    let range = |set: usize, row: Row| {
        let mut values = trials.values(set, row);
        values.sort_by(f64::total_cmp);
        quantile(&values, 0.05).zip(quantile(&values, 0.95)).filter(|_| values.len() > 1 && row != Row::Failed)
    };
    let longest = |row: Row| {
        let of = |set: usize| trials.typical(set, row).into_iter().chain(range(set, row).map(|(_, high)| high));
        1.1 * (0..trials.sets()).flat_map(of).fold(0.0, f64::max)
    };
    let shares =
        [Row::Paid, Row::Harmful, Row::Stopped, Row::Open, Row::Unpaid, Row::Failed].map(longest).into_iter().fold(0.0, f64::max);
    let scale = |row: Row| if row == Row::Taken || row.is_wait() { longest(row) } else { shares };
    let leads = if let Verdict::Better(row, _) = Verdict::of(brief) { Some(row) } else { None };
    let line = |(row, label, unit): (Row, &str, String)| {
        let on_scale = |value: f64| if scale(row) > 0.0 { value / scale(row) } else { 0.0 };
        let cell = |set: usize| {
            let mean = trials.typical(set, row);
            let shown = |mean: f64| match row {
                Row::Taken => money(sign, mean, half_taken(trials, set)),
                Row::Wait | Row::Long => time(mean),
                Row::Paid | Row::Harmful | Row::Stopped | Row::Open | Row::Unpaid | Row::Failed => of_hundred(mean),
            };
            Cell {
                text: mean.map_or_else(|| "none made".to_owned(), shown),
                bar: on_scale(mean.unwrap_or(0.0)),
                range: range(set, row).map(|(low, high)| (on_scale(low), on_scale(high))),
                tick: tick(trials, row, set),
            }
        };
        let mut cells: Vec<Cell> = (0..trials.sets()).map(cell).collect();
        // Who reads the same number is as good.
        let best: Vec<String> = cells.iter().filter(|cell| cell.tick == Tick::Best).map(|cell| cell.text.clone()).collect();
        cells.iter_mut().filter(|cell| best.contains(&cell.text)).for_each(|cell| cell.tick = Tick::Best);
        Aspect { label: label.to_owned(), unit, leads: leads == Some(row), cells }
    };
    shown.map(line).collect()
}

/// Whether any two rule sets surely differ in a row, by what matters.
fn differs(trials: &Trials, row: Row) -> bool {
    (0..trials.sets()).any(|one| (0..one).any(|other| trials.is_apart(row, [one, other])))
}

/// Half the width of the interval of the money taken.
pub fn half_taken(trials: &Trials, set: usize) -> f64 {
    let interval = crate::stats::t_interval(&trials.values(set, Row::Taken), crate::experiment::brief::LEVEL);
    interval.map_or(0.0, |interval| interval.half_width())
}

/// How a rule set stands beside the best in a row.
fn tick(trials: &Trials, row: Row, set: usize) -> Tick {
    let mean = |set: usize| trials.typical(set, row).unwrap_or(f64::INFINITY);
    let best = (0..trials.sets()).reduce(|one, other| if mean(other) < mean(one) { other } else { one }).unwrap_or(set);
    match trials.surely_more(row, [set, best]) {
        _ if mean(set) <= mean(best) => Tick::Best,
        None => Tick::MayBe,
        Some(_) => Tick::No,
    }
}
