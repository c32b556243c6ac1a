//! The brief's headline: which rule set to choose, on what criterion and at what cost.

use super::Report;
use super::comparison_table::half_taken;
use super::numbers::{money, of_hundred, rounded, span, time};
use super::rule_sets::theft;
use crate::experiment::brief::{Brief, Row, Trials, bounds};
use crate::stats::Paired;
use folkmoot_base::format;

/// What is seen, and what it costs.
pub struct Finding {
    /// A sentence without its stop.
    pub title: String,
    /// What it costs, in sentences.
    pub price: String,
}

/// Rows in the order in which they are told.
const TOLD: [Row; 8] = [Row::Taken, Row::Failed, Row::Open, Row::Unpaid, Row::Stopped, Row::Harmful, Row::Wait, Row::Long];

/// How many times more than what matters makes a title: six bad ideas fewer are none where decisions come eight days sooner.
const PLAIN: f64 = 2.0;

/// How the choice stands beside the next best; all sentences rest on it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Verdict {
    /// No rule set differs from another by more than matters.
    Alike,
    /// Luck may have chosen.
    Open,
    /// It is the choice, by less than matters.
    Hardly,
    /// It is surely better: the row that is told first, and by how much.
    Better(Row, f64),
}

impl Verdict {
    /// What the trials tell.
    pub fn of(brief: &Brief) -> Verdict {
        let Brief { trials, choice, .. } = brief;
        let [best, next] = [choice.best, choice.next];
        let better = |times: f64| {
            let by = |row: Row| trials.surely_more(row, [next, best]).filter(|more| *more > times * trials.matters(row));
            TOLD.into_iter().find_map(|row| Some((row, by(row)?)))
        };
        match better(PLAIN).or_else(|| better(1.0)) {
            _ if are_alike(trials) => Verdict::Alike,
            _ if !choice.is_sure => Verdict::Open,
            Some((row, more)) => Verdict::Better(row, more),
            None => Verdict::Hardly,
        }
    }

    /// Whether there is a choice that luck did not make.
    pub fn is_clear(self) -> bool {
        matches!(self, Verdict::Hardly | Verdict::Better(..))
    }
}

impl Finding {
    /// Of the choice and the next best.
    pub fn of(report: &Report) -> Finding {
        let Brief { trials, choice, .. } = &report.brief;
        let pair @ [best, next] = [choice.best, choice.next];
        let [a, b] = pair.map(|set| report.name(set));
        let n = format::count(trials.n());
        let (row, more) = match Verdict::of(&report.brief) {
            Verdict::Better(row, more) => (row, more),
            Verdict::Alike => {
                let price = format!("In {n} trials of each they cost the same money and the same time, as far as it matters.");
                return Finding { title: "These rules make no difference here".to_owned(), price };
            }
            Verdict::Hardly => {
                let price = format!("In {n} trials of each they differ by less than matters.");
                return Finding { title: format!("{a} is hardly better than {b}"), price };
            }
            Verdict::Open => {
                let price = format!("{n} trials of each do not tell which is the better choice: take the one that you prefer.");
                return Finding { title: format!("{a} and {b} are too close to call"), price };
            }
        };
        let hundred = |row: Row| pair.map(|set| of_hundred(trials.typical(set, row).unwrap_or(0.0)));
        let title = match row {
            Row::Taken => {
                let thefts = report.variants.iter().map(|variant| theft(&variant.scenario));
                let when = thefts.reduce(|one, other| one.filter(|one| other.as_ref() == Some(one))).flatten();
                let when = when.map_or_else(String::new, |when| format!(" if {when}"));
                format!("{a} saves {}{when}", more_taken(report, pair))
            }
            Row::Failed | Row::Paid | Row::Harmful | Row::Stopped | Row::Open | Row::Unpaid => {
                let [own, other] = hundred(row);
                let better = match row {
                    Row::Harmful => format!("better: it pays {own} of 100 bad ideas"),
                    Row::Stopped => format!("better: it stops {own} of 100 good requests"),
                    Row::Open => format!("better: it leaves {own} of 100 requests undecided"),
                    Row::Unpaid => format!("better: it has no money for {own} of 100 that it accepts"),
                    _ => format!("safer: {own} of 100 organisations stand still in the end"),
                };
                format!("{a} is {better}, not {other}")
            }
            Row::Wait if trials.typical(next, Row::Taken) > Some(0.0) && trials.surely_more(Row::Taken, pair).is_none() => {
                format!("{a} protects the money as well as {b}, {} faster", span(more))
            }
            Row::Wait => format!("{a} decides {} faster than {b}", span(more)),
            Row::Long => {
                let [own, other] = pair.map(|set| time(trials.typical(set, row).unwrap_or(0.0)));
                format!("With {a} one in ten waits {own}, with {b} {other}")
            }
        };
        let faster =
            trials.surely_more(Row::Wait, [next, best]).filter(|days| *days > trials.matters(Row::Wait) && row != Row::Wait);
        let also = faster.map(|days| format!("It also decides {} faster than {b}.", span(days)));
        let also = also.or_else(|| (row == Row::Taken).then(|| format!("{b} loses that much more.")));
        // What reads the same in the table is no price.
        let reads = pair.map(|set| rounded(trials.typical(set, Row::Taken).unwrap_or(0.0), half_taken(trials, set)));
        let dearer = trials.surely_more(Row::Taken, pair).filter(|_| reads[0] > reads[1]).map(|more| {
            let little = if more < trials.matters(Row::Taken) { ", less than 1 % of the money" } else { "" };
            format!("But {} more is stolen{little}.", more_taken(report, [next, best]))
        });
        let worse = trials.surely_more(Row::Harmful, pair).filter(|more| *more > trials.matters(Row::Harmful));
        let worse = worse.map(|_| {
            let [own, other] = hundred(Row::Harmful);
            let (but, also) = if dearer.is_some() { ("", " also") } else { ("But ", "") };
            format!("{but}{a}{also} pays {own} of 100 bad ideas, not {other}.")
        });
        let slower = slower(trials, pair, if dearer.is_some() || worse.is_some() { "A" } else { "But a" });
        let price: Vec<String> = [also, dearer, worse, slower, third(report)].into_iter().flatten().collect();
        Finding { title, price: price.join(" ") }
    }
}

/// Returns the sentence on how much longer a decision takes under the first of two rule sets, if it does.
fn slower(trials: &Trials, pair: [usize; 2], opening: &str) -> Option<String> {
    let days = trials.surely_more(Row::Wait, pair).filter(|days| *days >= HALF_A_DAY)?;
    let kind = trials.kind_of_wait().map_or_else(String::new, |kind| format!(" on \u{2018}{kind}\u{2019}"));
    Some(format!("{opening} decision{kind} takes {} longer.", span(days)))
}

/// How the one of three that is neither the choice nor the next best stands beside the choice: it may be what is in force today.
fn third(report: &Report) -> Option<String> {
    let Brief { trials, choice, .. } = &report.brief;
    let third = (0..trials.sets()).find(|set| ![choice.best, choice.next].contains(set)).filter(|_| trials.sets() == 3)?;
    let means = trials.means(0..trials.n());
    let row = trials.better_in([&means[choice.best], &means[third]])?;
    let more = trials.surely_more(row, [third, choice.best])?;
    let (name, hundred) = (report.name(third), || more_of_hundred(trials, row, [third, choice.best], more));
    Some(match row {
        Row::Taken | Row::Paid => format!("{name} loses {} more.", more_taken(report, [choice.best, third])),
        Row::Failed => format!("With {name} {} more of 100 organisations stand still in the end.", hundred()),
        Row::Open => format!("{name} leaves {} more of 100 requests undecided.", hundred()),
        Row::Unpaid => format!("{name} has no money for {} more of 100 that it accepts.", hundred()),
        Row::Stopped => format!("{name} stops {} more of 100 good requests.", hundred()),
        Row::Harmful => format!("{name} pays {} more of 100 bad ideas.", hundred()),
        Row::Wait => format!("{name} takes {} longer.", span(more)),
        Row::Long => format!("With {name} one in ten waits {} longer.", span(more)),
    })
}

/// How many more of a hundred: as far as the two numbers on the page lie apart.
pub fn more_of_hundred(trials: &Trials, row: Row, pair: [usize; 2], more: f64) -> String {
    let [of, than] = pair.map(|set| (100.0 * trials.typical(set, row).unwrap_or(0.0)).round());
    if of > than { format!("{:.0}", of - than) } else { of_hundred(more) }
}

/// Days that nobody notices.
pub const HALF_A_DAY: f64 = 0.5;

/// Money that is taken under the second rule set and not under the first: as far as their rows on the page lie apart, or a reader who
/// subtracts finds another sum; unless rounding made much of little.
pub fn more_taken(report: &Report, pair: [usize; 2]) -> String {
    let trials = &report.brief.trials;
    let [less, more] = pair.map(|set| rounded(trials.typical(set, Row::Taken).unwrap_or(0.0), half_taken(trials, set)));
    let sign = report.currency();
    let found = trials.apart(Row::Taken, pair);
    let is_so = found.is_none_or(|found| (bounds(&found).0..=bounds(&found).1).contains(&(more - less)));
    if more > less && is_so {
        return money(sign, more - less, 0.0);
    }
    let half = |found: &Paired| found.interval.map_or(0.0, |interval| interval.half_width());
    found.map_or_else(String::new, |found| money(sign, found.difference, half(&found)))
}

/// Whether all rule sets surely differ by less than matters in every row.
fn are_alike(trials: &Trials) -> bool {
    let is_alike = |set: usize, row: Row| {
        let matters = trials.matters(row);
        trials.apart(row, [0, set]).is_none_or(|found| {
            let (low, high) = bounds(&found);
            low >= -matters && high <= matters
        })
    };
    (1..trials.sets()).all(|set| Row::ALL.into_iter().all(|row| is_alike(set, row)))
}
