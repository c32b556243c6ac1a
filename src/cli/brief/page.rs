//! Generates the brief's sentences from the results, qualified by their uncertainty.

use super::comparison_table::lines;
use super::finding::Finding;
use super::numbers::{money, of_hundred, span, time};
use super::power::power;
use super::rule_sets::side_by_side;
use super::sensitivity::{condition, decide, drawn, question, supposing_least, sure};
use super::{Report, appendix};
use crate::experiment::brief::Remedy;
use crate::export::brief::{Episode, Handout};
use crate::scenario::Scenario;
use crate::text::capital;
use folkmoot_base::format;

/// Switching values that are drawn.
pub const DRAWN: usize = 2;

/// An example of what happens less often than this would mislead.
const SELDOM: f64 = 0.01;

/// So would one of what happens hardly more often than the opposite: there luck decides, and not the rules.
const MORE_OFTEN: f64 = 3.0;

/// Stands beside the finding where it is so.
const OTHER_ATTACK: &str = "Not all face the same attack: this compares organisations, not only rules.";

/// The whole page.
pub fn page(report: &Report) -> Handout {
    let Report { variants, names, brief, changes, researchers, again, .. } = report;
    let finding = Finding::of(report);
    let scenarios: Vec<&Scenario> = variants.iter().map(|variant| &variant.scenario).collect();
    let (common, is_same, sets) = side_by_side(&scenarios, names, changes);
    let first = scenarios[0];
    let days = first.clock.days(first.horizon);
    Handout {
        finding: finding.title,
        price: if is_same { finding.price } else { format!("{} {OTHER_ATTACK}", finding.price).trim_start().to_owned() },
        condition: condition(report),
        common,
        sets,
        lines: lines(brief, &first.currency),
        legend: format!(
            "Shorter is better. Bars: average of {} trials of {}, for waits the median; lines: nine in ten trials. Tick: the shortest; thin tick: may be as short.",
            format::count(brief.trials.n()),
            span(days)
        ),
        attempt: brief.attempt.as_ref().filter(|attempt| is_same && is_telling(attempt)).map(|attempt| self::attempt(attempt, report)),
        sure: sure(report),
        questions: drawn(brief).map(|switch| question(switch, report)).collect(),
        decide: decide(report),
        change: brief.change.as_ref().map_or_else(|| unchanged(report), |change| self::change(change, report)),
        power: power(report),
        tables: if *researchers { appendix::tables(report) } else { Vec::new() },
        note: "A simulation: it compares rules and does not forecast. The best choice is what lasts, then what keeps the money, leaves nothing undecided or unpaid, pays \
               good requests, stops bad ideas, is fast. Too little to count: 10 of 100 organisations, 1 % of the money, 5 of 100 requests (15 undecided or unpaid), a day."
            .to_owned(),
        again: format!("Folkmoot {}: {again}", env!("CARGO_PKG_VERSION")),
    }
}

/// Whether an example shows what the rules do.
fn is_telling(attempt: &crate::experiment::brief::Attempt) -> bool {
    attempt.often >= SELDOM.max(MORE_OFTEN * attempt.other_way)
}

/// The page in three lines, for the terminal.
pub fn briefly(page: &Handout) -> String {
    let beside = format!("{} {}", page.price, page.condition);
    format!("{}\n{}", page.finding, beside.trim()).trim_end().to_owned() + "\n"
}

pub fn quoted(name: &str) -> String {
    format!("\u{2018}{name}\u{2019}")
}

fn attempt(attempt: &crate::experiment::brief::Attempt, report: &Report) -> Episode {
    let sign = report.currency();
    let longest = attempt.ends.iter().map(|end| end.days).fold(1.0, f64::max);
    let asks = |money: crate::units::Money| self::money(sign, money.major(), 0.02 * money.major());
    let way = |end: &crate::experiment::brief::End| {
        let day = format!("{:.0}", end.days);
        let beside = match (end.paid, end.noticed) {
            (true, Some(day)) => format!("noticed on day {day:.0}, too late"),
            (true, None) => "nobody notices".to_owned(),
            (false, _) => end.why.clone(),
        };
        (0.96 * end.days.max(0.3) / longest, beside, format!("{} on day {day}", if end.paid { "Paid" } else { "Stopped" }))
    };
    let often = of_hundred(attempt.often);
    let other_way = match of_hundred(attempt.other_way).as_str() {
        "0" => String::new(),
        n => format!(", {n} the other way round"),
    };
    Episode {
        told: format!(
            "One of the {} asks for {}. Of this, {} would go into private pockets. Of 100 dishonest requests made under {}, {} end like this{}.",
            attempt.by,
            asks(attempt.cost),
            asks(attempt.diverted),
            if attempt.ends.len() == 2 { "both" } else { "all" },
            often,
            other_way
        ),
        ways: attempt.ends.iter().map(way).collect(),
    }
}

/// Says so where a change of a rule was looked for and none helps.
fn unchanged(report: &Report) -> String {
    let Some(switch) = report.brief.sought().next() else { return String::new() };
    format!(
        "We found none: no number in the rules of {}, halved or doubled, makes them as safe if {}.",
        report.name(report.brief.choice.best),
        supposing_least(switch)
    )
}

/// The change of a rule that helps, with what it is worth and its price.
fn change(change: &Remedy, report: &Report) -> String {
    let sign = report.currency();
    let taken = |[before, after]: [f64; 2]| [after, before].map(|taken| money(sign, taken, 0.05 * taken));
    let ([now, before], [then, otherwise]) = (taken(change.taken), taken(change.supposed));
    let [wait, longer] = change.wait.map(time);
    let price = if wait == longer { "Half still wait no longer than".to_owned() } else { format!("Half wait {longer}, not") };
    format!(
        "\u{201c}{}\u{201d} Then {now} is stolen, not {before}; if {}, {then}, not {otherwise}. {price} {wait}.",
        capital(change.rule[1].trim_start_matches("Then, ")),
        supposing_least(&report.brief.switches[change.switch])
    )
}
