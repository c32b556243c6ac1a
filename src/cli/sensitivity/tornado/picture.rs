//! What the picture of a tornado is drawn from.

use super::{Told, words};
use crate::cli::figures::{apart, behind, factor, full};
use crate::experiment::tornado::{Bar, End, Outcome, Side};
use crate::export::{self, BarEnd, Drawn, Picture, Ranking};
use crate::plan::called;
use crate::text::capital;

/// Outcomes that are drawn.
const DRAWN: usize = 6;

/// All of it.
pub fn of<'t>(told: &'t Told) -> Picture<'t> {
    let of = |outcome: &Outcome| {
        let unit = outcome.metric.unit;
        let factor = factor(unit);
        let end = |end: &End| BarEnd {
            value: factor * end.paired.difference,
            interval: end.paired.interval.map(|interval| (factor * interval.low, factor * interval.high)),
            to: end.to.clone(),
            is_double: end.side == Side::Double,
        };
        let bar = |bar: &Bar| {
            let said = &told.assumptions[bar.assumption];
            export::Bar { name: format!("{} = {}", name(told, bar), said.shown()), ends: bar.ends.iter().map(end).collect() }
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
        title: title(told),
        question: told.scenario.question.clone(),
        note: words::rests_on(told),
        command: &told.again,
        drawn: Drawn::Tornadoes(told.found.outcomes.iter().take(DRAWN).map(of).collect()),
    }
}

/// What the first outcome hangs on most.
fn title(told: &Told) -> String {
    let most = told.found.outcomes.iter().find_map(|outcome| Some((outcome, outcome.bars.first()?)));
    let Some((outcome, bar)) = most else { return "Nothing that is assumed moves what comes out".to_owned() };
    let metric = capital(&crate::metrics::name(&outcome.metric.id));
    format!("{metric}: hangs most on \u{2018}{}\u{2019}", name(told, bar))
}

/// What people call the number of a bar.
fn name(told: &Told, bar: &Bar) -> String {
    let paths: Vec<&str> = told.assumptions.iter().map(|said| said.path.as_str()).collect();
    called(&paths, &told.scenario.names).swap_remove(bar.assumption)
}
