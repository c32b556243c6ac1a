//! Text output of a tornado analysis: the main finding, then a table per outcome.

use crate::cli::number_format::{aligned_table, difference_suffix, more_line, prefixed, with_unit};
use crate::cli::trace_text::wrapped;
use crate::report::tornado::{TornadoReport, describe_finding, signed_value};
use folkmoot_analysis::sensitivity::tornado::{Outcome, SwingEnd, Tornado, TornadoRequest};
use folkmoot_base::format::count_of;
use folkmoot_base::stats::Interval;
use folkmoot_engine::metrics::Unit;

/// The most parameters that are listed for each metric.
const MAX_LISTED_BARS: usize = 12;

/// Describes the variants and the runs.
pub(crate) fn describe_runs(report: &TornadoReport) -> String {
    let TornadoRequest { scenario, assumptions, replicates, .. } = report.request;
    let n = assumptions.len();
    let variants = report.found.versions;
    let runs = count_of(replicates, "run");
    let days = scenario.clock.days(scenario.horizon);
    let seed = scenario.seed;
    format!(
        "{n} parameters, {variants} variants with {runs} of {days} days each, common random numbers, seed {seed}."
    )
}

/// Renders the report. `all` says that explicitly set parameters were varied too; `command`
/// reproduces the report.
pub(crate) fn render(report: &TornadoReport, all: bool, command: &str) -> String {
    let mut text: String =
        report.found.outcomes.iter().map(|outcome| describe_finding(report, outcome)).collect();

    let of = if all { "parameters of the scenario" } else { "parameters left at their defaults" };
    let how = format!(
        "{} The {of} were halved and doubled one at a time, or moved as far as is plausible or allowed. In brackets: 95 \
             % intervals of the paired difference; * significant at 95 % after Holm's adjustment over all variants.",
        describe_runs(report)
    );
    text += &format!("\n{}\n\n{}", report.request.scenario.question, wrapped(&how, ""));
    if report.found.outcomes.iter().any(|outcome| outcome.metric.unit == Unit::MeritPerMonth) {
        text += &format!("{}\n", report.request.scenario.describe_value_unit());
    }
    text.extend(
        report.found.outcomes.iter().map(|outcome| format!("\n{}", outcome_table(report, outcome))),
    );

    let Tornado { idle, fixed, .. } = &report.found;
    if !idle.is_empty() {
        let paths: Vec<&str> =
            idle.iter().map(|&index| report.request.assumptions[index].path.as_str()).collect();
        let note = format!(
            "{} parameters change none of these metrics in any run: {}",
            idle.len(),
            paths.join(", ")
        );
        text += &format!("\n{}", wrapped(&note, ""));
    }
    if !fixed.is_empty() {
        text += &format!(
            "\n{} parameters were not varied, because they are 0 or can take no other value.\n",
            fixed.len()
        );
    }
    if report.found.failed > 0 {
        text += &format!("\n{} runs failed and are not counted.\n", report.found.failed);
    }

    text + &format!("\nAll differences are in sensitivity.csv.\nTo reproduce: {command}\n")
}

fn outcome_table(report: &TornadoReport, outcome: &Outcome) -> String {
    let unit = outcome.metric.unit;
    let base = outcome.base.map_or_else(|| "no value".to_owned(), |base| with_unit(unit, base));

    let mut rows = vec![["parameter", "current", "half", "double", ""].map(str::to_owned)];
    for bar in outcome.bars.iter().take(MAX_LISTED_BARS) {
        let parameter = &report.request.assumptions[bar.assumption];
        let cell = |name: &str| {
            bar.ends
                .iter()
                .find(|end| end.side.name() == name)
                .map_or_else(String::new, |end| end_cell(unit, end))
        };
        let mark = if bar.told() { "*" } else { "" };
        rows.push([
            parameter.path.clone(),
            parameter.shown(),
            cell("half"),
            cell("double"),
            mark.to_owned(),
        ]);
    }

    let more = more_line(outcome.bars.len(), MAX_LISTED_BARS, "with smaller effects");
    let points = prefixed("; differences in ", difference_suffix(unit).trim());
    format!("{}, currently {base}{points}\n{}{more}", outcome.metric.id, aligned_table(rows))
}

fn end_cell(unit: Unit, end: &SwingEnd) -> String {
    let interval = |Interval { low, high, .. }| {
        format!(" ({} to {})", signed_value(unit, low), signed_value(unit, high))
    };
    format!(
        "{}: {}{}",
        end.to,
        signed_value(unit, end.paired.difference),
        end.paired.interval.map_or_else(String::new, interval)
    )
}
