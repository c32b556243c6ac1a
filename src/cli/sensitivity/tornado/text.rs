//! Text output of a tornado analysis: the main finding, then a table per outcome.

use super::Report;
use crate::cli::number_format::{aligned, apart, behind, count, full, value};
use crate::cli::trace_text::wrapped;
use crate::experiment::tornado::{Outcome, Swing, SwingEnd};
use crate::metrics::Unit;
use crate::stats::Interval;
use folkmoot_base::format;

/// Bars that are listed of each outcome.
const LISTED: usize = 12;

/// What it rests on.
pub fn rests_on(report: &Report) -> String {
    let (days, seed) = (report.scenario.clock.days(report.scenario.horizon), report.scenario.seed);
    format!(
        "{} parameters, {} variants with {} of {days} days each, common random numbers, seed {seed}.",
        report.assumptions.len(),
        report.found.versions,
        count(report.replicates as usize, "run", "runs")
    )
}

/// The whole.
pub fn in_words(report: &Report, all: bool) -> String {
    let mut text: String = report.found.outcomes.iter().map(|outcome| sentence(report, outcome)).collect();
    let of = if all { "parameters of the scenario" } else { "parameters left at their defaults" };
    let how = format!(
        "{} The {of} were halved and doubled one at a time, or moved as far as the scenario allows. In brackets: 95 \
             % intervals of the paired difference; * significant at 95 % after Holm's adjustment over all variants.",
        rests_on(report)
    );
    text += &format!("\n{}\n\n{}", report.scenario.question, wrapped(&how, ""));
    for outcome in &report.found.outcomes {
        text += &format!("\n{}", table(report, outcome));
    }
    let names =
        |numbers: &[usize]| numbers.iter().map(|&idx| report.assumptions[idx].path.as_str()).collect::<Vec<&str>>().join(", ");
    if !report.found.idle.is_empty() {
        let idle = format!(
            "{} parameters change none of these metrics in any run: {}",
            report.found.idle.len(),
            names(&report.found.idle)
        );
        text += &format!("\n{}", wrapped(&idle, ""));
    }
    if !report.found.fixed.is_empty() {
        text += &format!(
            "\n{} parameters were not varied, because they are 0 or can take no other value.\n",
            report.found.fixed.len()
        );
    }
    if report.found.failed > 0 {
        text += &format!("\n{} runs failed and are not counted.\n", report.found.failed);
    }
    text + &format!("\nAll differences are in sensitivity.csv.\nTo reproduce: {}\n", report.again)
}

/// The answer in one line.
pub fn sentence(report: &Report, outcome: &Outcome) -> String {
    let id = &outcome.metric.id;
    let sure: Vec<&Swing> = outcome.bars.iter().filter(|bar| bar.told()).collect();
    let Some((first, rest)) = sure.split_first() else {
        return format!("{id} depends significantly on none of the {} parameters\n", report.assumptions.len());
    };
    let name = |bar: &&Swing| report.assumptions[bar.assumption].path.clone();
    let unit = outcome.metric.unit;
    let ends: Vec<String> =
        first.ends.iter().map(|end| format!("{}{} at {}", signed(unit, end.paired.difference), apart(unit), end.to)).collect();
    let then: Vec<String> = rest.iter().take(2).map(name).collect();
    let then = if then.is_empty() { String::new() } else { format!("; then on {}", then.join(" and ")) };
    format!("{id} depends most on {}: {}{then}\n", name(first), ends.join(", "))
}

fn signed(unit: Unit, number: f64) -> String {
    format::signed(&value(unit, number))
}

fn table(report: &Report, outcome: &Outcome) -> String {
    let unit = outcome.metric.unit;
    let base = outcome.base.map_or_else(|| "no value".to_owned(), |base| full(unit, base));
    let mut rows = vec![["parameter", "current", "half", "double", ""].map(str::to_owned)];
    for bar in outcome.bars.iter().take(LISTED) {
        let said = &report.assumptions[bar.assumption];
        let cell =
            |name: &str| bar.ends.iter().find(|end| end.side.name() == name).map_or_else(String::new, |end| shown(unit, end));
        let mark = if bar.told() { "*" } else { "" };
        rows.push([said.path.clone(), said.shown(), cell("half"), cell("double"), mark.to_owned()]);
    }
    let more = outcome.bars.len().saturating_sub(LISTED);
    let more = if more > 0 { format!("and {more} with smaller effects\n") } else { String::new() };
    let points = behind("; differences in ", apart(unit).trim());
    format!("{}, currently {base}{points}\n{}{more}", outcome.metric.id, aligned(rows))
}

fn shown(unit: Unit, end: &SwingEnd) -> String {
    let interval = |Interval { low, high, .. }| format!(" ({} to {})", signed(unit, low), signed(unit, high));
    format!("{}: {}{}", end.to, signed(unit, end.paired.difference), end.paired.interval.map_or_else(String::new, interval))
}
