//! Prepares the data for a tornado plot.

use super::{Report, text};
use crate::cli::number_format::{apart, behind, factor, full};
use crate::experiment::tornado::{Direction, Outcome, Swing, SwingEnd};
use crate::export::{self, BarEnd, Chart, Picture, Ranking};
use crate::plan::called;
use crate::text::capital;

/// Outcomes that are drawn.
const DRAWN: usize = 6;

/// All of it.
pub fn of<'t>(report: &'t Report) -> Picture<'t> {
    let of = |outcome: &Outcome| {
        let unit = outcome.metric.unit;
        let factor = factor(unit);
        let end = |end: &SwingEnd| BarEnd {
            value: factor * end.paired.difference,
            interval: end.paired.interval.map(|interval| (factor * interval.low, factor * interval.high)),
            to: end.to.clone(),
            is_double: end.side == Direction::Double,
        };
        let bar = |bar: &Swing| {
            let said = &report.assumptions[bar.assumption];
            export::Bar { name: format!("{} = {}", name(report, bar), said.shown()), ends: bar.ends.iter().map(end).collect() }
        };
        let base = outcome.base.map_or_else(String::new, |base| format!(", {} as it is", full(unit, base)));
        Ranking {
            heading: format!("{}{base}", crate::metrics::name(&outcome.metric.id)),
            note: outcome.metric.definition.clone(),
            what: format!("difference to the scenario as it is{}", behind(", ", apart(unit).trim())),
            rows: outcome.bars.iter().map(bar).collect(),
        }
    };
    Picture {
        title: title(report),
        question: report.scenario.question.clone(),
        note: text::rests_on(report),
        command: &report.again,
        drawn: Chart::Tornadoes(report.found.outcomes.iter().take(DRAWN).map(of).collect()),
    }
}

/// What the first outcome hangs on most.
fn title(report: &Report) -> String {
    let most = report.found.outcomes.iter().find_map(|outcome| Some((outcome, outcome.bars.first()?)));
    let Some((outcome, bar)) = most else { return "Nothing that is assumed moves what comes out".to_owned() };
    let metric = capital(&crate::metrics::name(&outcome.metric.id));
    format!("{metric}: hangs most on \u{2018}{}\u{2019}", name(report, bar))
}

/// What people call the number of a bar.
fn name(report: &Report, bar: &Swing) -> String {
    let paths: Vec<&str> = report.assumptions.iter().map(|said| said.path.as_str()).collect();
    called(&paths, &report.scenario.names).swap_remove(bar.assumption)
}
