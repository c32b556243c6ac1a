//! `sensitivity.csv`: one row per sensitivity estimate.

use super::indices::Sensitivity;
use super::reform::Reforms;
use super::tornado::Tornado;
use folkmoot_base::stats::Method;
use folkmoot_engine::metrics::{Column, Unit};
use folkmoot_engine::scenario::Parameter;
use folkmoot_runs::folder::{cell, table};

/// The column names of `sensitivity.csv`.
const HEADER: [&str; 9] =
    ["metric", "input", "measure", "estimate", "low", "high", "method", "n", "at"];

/// Returns `sensitivity.csv` for a sweep, with one estimate a row. `docs/reference/result-files.md`
/// defines the columns.
pub fn sensitivity(answer: &Sensitivity) -> Vec<u8> {
    let rows = answer.findings.iter().flat_map(|finding| {
        finding.estimates.iter().map(|estimate| {
            let input =
                estimate.input.map_or_else(String::new, |input| answer.inputs[input].path.clone());
            let (low, high) = estimate.interval.unzip();
            let [value, low, high] = [Some(estimate.value), low, high].map(cell);
            let method = estimate.how.name().to_owned();
            let metric = finding.metric.id.clone();
            let measure = estimate.measure.name().to_owned();

            [
                metric,
                input,
                measure,
                value,
                low,
                high,
                method,
                estimate.n.to_string(),
                finding.at.clone(),
            ]
        })
    });

    table::csv(std::iter::once(HEADER.map(str::to_owned)).chain(rows))
}

/// Returns `sensitivity.csv` for a tornado analysis. Its columns are `metric`; `input` (the path of
/// the number); `measure` (`half`, `double`); `estimate` (mean paired difference to the unchanged
/// scenario, in units of the metric), `low`, `high` (95 %), `method` (`t`); `n` (pairs of runs);
/// and `at` (the value tried).
pub fn tornado(tornado: &Tornado, assumptions: &[Parameter]) -> Vec<u8> {
    let rows = tornado.outcomes.iter().flat_map(|outcome| {
        let ends = outcome
            .bars
            .iter()
            .flat_map(|bar| bar.ends.iter().map(move |end| (bar.assumption, end)));
        ends.map(|(assumption, end)| {
            let metric = outcome.metric.id.clone();
            let input = assumptions[assumption].path.clone();
            let (low, high) =
                end.paired.interval.map(|interval| (interval.low, interval.high)).unzip();
            let [value, low, high] = [Some(end.paired.difference), low, high].map(cell);
            let method = end
                .paired
                .interval
                .map_or_else(String::new, |interval| interval.method.name().to_owned());

            [
                metric,
                input,
                end.side.name().to_owned(),
                value,
                low,
                high,
                method,
                end.paired.n.to_string(),
                end.to.clone(),
            ]
        })
    });

    table::csv(std::iter::once(HEADER.map(str::to_owned)).chain(rows))
}

/// Returns `sensitivity.csv` for ranked rule changes. `input` and `at` are the key path and value
/// of the edits, with ` | ` between several. `measure` is `final` (on fresh runs; the intervals of
/// a metric hold simultaneously) or `screening` (each interval holds by itself, and noise flatters
/// the best changes).
pub fn reforms(found: &Reforms, metrics: &[Column]) -> Vec<u8> {
    let mut rows = vec![HEADER.map(str::to_owned)];
    for (measure, reforms) in [("final", &found.finalists), ("screening", &found.screening)] {
        for reform in reforms {
            let (paths, values): (Vec<String>, Vec<String>) =
                reform.change.edits.iter().cloned().unzip();
            for (metric, effect) in metrics.iter().zip(&reform.effects) {
                let Some(effect) = effect else { continue };
                let (low, high) = effect.interval.map(<(f64, f64)>::from).unzip();
                let method = low.map_or("", |_| {
                    if metric.unit == Unit::YesNo { Method::Newcombe } else { Method::T }.name()
                });
                let [value, low, high] = [Some(effect.after - effect.before), low, high].map(cell);
                let input = paths.join(" | ");
                let at = values.join(" | ");
                let n = effect.n.to_string();

                rows.push([
                    metric.id.clone(),
                    input,
                    measure.to_owned(),
                    value,
                    low,
                    high,
                    method.to_owned(),
                    n,
                    at,
                ]);
            }
        }
    }

    table::csv(rows)
}
