//! JSON output of a tornado analysis.

use super::{Report, text};
use crate::cli::run_text::in_json;
use crate::experiment::tornado::{Outcome, Swing, SwingEnd};
use crate::runs::MODEL_VERSION;
use serde_json::{Value, json};

/// The whole as one JSON object.
pub fn object(report: &Report) -> Value {
    let path = |&idx: &usize| report.assumptions[idx].path.clone();
    let end = |end: &SwingEnd| {
        let (low, high) = end.paired.interval.map(|interval| (interval.low, interval.high)).unzip();
        json!({ "measure": end.side.name(), "at": end.to, "n": end.paired.n, "estimate": end.paired.difference,
            "low": low, "high": high, "p_holm": end.p_holm })
    };
    let bar = |bar: &Swing| {
        let said = &report.assumptions[bar.assumption];
        let ends: Vec<Value> = bar.ends.iter().map(end).collect();
        json!({ "input": said.path, "value": said.shown(), "set": said.by_author, "told": bar.told(), "ends": ends })
    };
    let outcome = |outcome: &Outcome| {
        let bars: Vec<Value> = outcome.bars.iter().map(bar).collect();
        json!({ "metric": outcome.metric.id, "as_it_is": outcome.base, "text": text::sentence(report, outcome).trim_end(), "inputs": bars })
    };
    json!({
        "scenario": report.scenario.name,
        "seed": in_json(report.scenario.seed),
        "replicates": report.replicates,
        "model_version": MODEL_VERSION,
        "runs_failed": report.found.failed,
        "answers": report.found.outcomes.iter().map(outcome).collect::<Vec<Value>>(),
        "idle": report.found.idle.iter().map(path).collect::<Vec<String>>(),
        "fixed": report.found.fixed.iter().map(path).collect::<Vec<String>>(),
    })
}
