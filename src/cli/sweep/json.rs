//! JSON output of `sweep`.

use crate::cli::run_text::{InOrder, in_json, numbers};
use crate::experiment::sweep::SweepResults;
use crate::plan::Plan;
use serde::Serialize;

/// The object.
pub fn object<'a>(plan: &'a Plan, finished: &'a SweepResults, model_version: &'a str) -> impl Serialize {
    let answers = finished.told.iter().flat_map(|told| plan.points.iter().zip(&told.points));
    let points = answers.map(|(point, answers)| Point {
        point: &point.id,
        axes: InOrder(move || plan.axes.iter().zip(&point.texts).map(|(axis, text)| (&axis.path, value(text)))),
        metrics: InOrder(move || {
            plan.columns.iter().zip(answers).map(|(column, answer)| (&column.id, numbers(answer.summary.as_ref())))
        }),
    });
    SweepJson {
        experiment: &plan.name,
        scenario: &plan.base.name,
        seed: in_json(plan.base.seed),
        model_version,
        runs: finished.runs.total(),
        runs_failed: finished.runs.failed(),
        points: points.collect(),
    }
}

/// What TOML says in one word JSON can say too; a date is a text.
fn value(text: &str) -> Option<serde_json::Value> {
    serde_json::to_value(text.parse::<toml::Value>().ok()?).ok()
}

#[derive(Serialize)]
struct SweepJson<'a, P> {
    experiment: &'a str,
    scenario: &'a str,
    seed: serde_json::Value,
    model_version: &'a str,
    runs: u64,
    runs_failed: u64,
    points: Vec<P>,
}

#[derive(Serialize)]
struct Point<'a, A, M> {
    point: &'a str,
    axes: A,
    metrics: M,
}
