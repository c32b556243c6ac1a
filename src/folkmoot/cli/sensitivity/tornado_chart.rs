//! Prepares the data for a tornado plot.

use super::tornado_text::describe_runs;
use crate::cli::number_format::{difference_suffix, display_factor, prefixed, with_unit};
use crate::report::TornadoReport;
use folkmoot_analysis::sensitivity::tornado::{Direction, Outcome, Swing, SwingEnd};
use folkmoot_base::text::capital;
use folkmoot_plots::{BarEnd, Chart, Picture, Ranking};
use folkmoot_runs::plan::called;

/// The most metrics that get a panel in the plot.
const MAX_PLOTTED_OUTCOMES: usize = 6;

/// Prepares the plot; `command` goes into its caption.
pub(crate) fn picture<'t>(report: &TornadoReport, command: &'t str) -> Picture<'t> {
    let of = |outcome: &Outcome| {
        let unit = outcome.metric.unit;
        let factor = display_factor(unit);
        let end = |end: &SwingEnd| BarEnd {
            value: factor * end.paired.difference,
            interval: end
                .paired
                .interval
                .map(|interval| (factor * interval.low, factor * interval.high)),
            to: end.to.clone(),
            is_double: end.side == Direction::Double,
        };

        let bar = |bar: &Swing| folkmoot_plots::Bar {
            name: format!(
                "{} = {}",
                parameter_name(report, bar),
                report.request.assumptions[bar.assumption].shown()
            ),
            ends: bar.ends.iter().map(end).collect(),
        };

        let base = outcome
            .base
            .map_or_else(String::new, |base| format!(", {} as it is", with_unit(unit, base)));
        Ranking {
            heading: format!("{}{base}", folkmoot_engine::metrics::name(&outcome.metric.id)),
            note: outcome.metric.definition.clone(),
            what: format!(
                "difference to the scenario as it is{}",
                prefixed(", ", difference_suffix(unit).trim())
            ),
            rows: outcome.bars.iter().map(bar).collect(),
        }
    };

    let drawn =
        Chart::Tornadoes(report.found.outcomes.iter().take(MAX_PLOTTED_OUTCOMES).map(of).collect());
    let question = report.request.scenario.question.clone();
    Picture { title: plot_title(report), question, note: describe_runs(report), command, drawn }
}

/// Names the parameter that the first metric depends on most.
fn plot_title(report: &TornadoReport) -> String {
    let most =
        report.found.outcomes.iter().find_map(|outcome| Some((outcome, outcome.bars.first()?)));
    let Some((outcome, bar)) = most else {
        return "Nothing that is assumed moves what comes out".to_owned();
    };
    let metric = capital(&folkmoot_engine::metrics::name(&outcome.metric.id));
    format!("{metric}: hangs most on \u{2018}{}\u{2019}", parameter_name(report, bar))
}

/// Returns the readable name of a bar's parameter.
fn parameter_name(report: &TornadoReport, bar: &Swing) -> String {
    let paths: Vec<&str> =
        report.request.assumptions.iter().map(|parameter| parameter.path.as_str()).collect();
    called(&paths, &report.request.scenario.names).swap_remove(bar.assumption)
}
