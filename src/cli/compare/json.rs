//! JSON output of `compare`.

use super::Report;
use crate::cli::run_text::{in_json, of_pairs, with};
use crate::experiment::compare::{Change, Contrast, Pair};
use crate::runs::MODEL_VERSION;
use crate::story::outcome_word;
use serde_json::{Map, Value, json};

/// The whole.
pub fn of(report: &Report) -> Value {
    let scenarios: Vec<Value> = report
        .variants
        .iter()
        .zip(&report.verdict.failed)
        .map(|(variant, failed)| {
            let command = variant.run(report.replicates);
            json!({ "label": variant.label, "scenario": variant.scenario.name, "command": command, "runs_failed": failed })
        })
        .collect();
    let standings = report.verdict.standings.iter();
    let metrics: Map<String, Value> =
        standings.map(|standing| (standing.metric.id.clone(), json!({ "n": standing.n, "best": standing.best }))).collect();
    let pairs: Vec<Value> = report.verdict.pairs.iter().map(|pair| of_pair(report, pair)).collect();
    json!({
        "seed": in_json(report.variants[0].scenario.seed),
        "replicates": report.replicates,
        "model_version": MODEL_VERSION,
        "scenarios": scenarios,
        "metrics": metrics,
        "pairs": pairs,
    })
}

fn of_pair(report: &Report, pair: &Pair) -> Value {
    let id = |contrast: &Contrast| report.verdict.standings[contrast.metric].metric.id.clone();
    let metrics: Map<String, Value> = pair.contrasts.iter().map(|contrast| (id(contrast), numbers(contrast))).collect();
    let changes: Vec<Value> = pair.changes.kinds().iter().map(|change| of_change(report, pair, change)).collect();
    let [a, b] = pair.of.map(|which| &report.variants[which].label);
    json!({
        "a": a,
        "b": b,
        "metrics": metrics,
        "warning": super::text::warning(report, pair),
        "fates": {
            "submitted_a": pair.changes.submitted[0],
            "submitted_b": pair.changes.submitted[1],
            "matched": pair.changes.matched,
            "changed": pair.changes.changed,
            "changes": changes,
        },
    })
}

fn numbers(contrast: &Contrast) -> Value {
    let paired = contrast.paired;
    let more = json!({
        "a": paired.map(|paired| paired.a),
        "b": paired.map(|paired| paired.b),
        "difference": paired.map(|paired| paired.difference),
        "method": paired.and_then(|paired| paired.interval).map(|interval| interval.method.name()),
    });
    with(of_pairs(paired, contrast.p_holm), more)
}

fn of_change(report: &Report, pair: &Pair, change: &Change) -> Value {
    let [from, to] = change.outcomes.map(|outcome| outcome.map_or("open", outcome_word));
    let example = &change.example;
    let [trace_a, trace_b] = pair.of.map(|which| report.variants[which].trace(example.replicate, &example.proposal));
    json!({
        "from": from,
        "to": to,
        "n": change.n,
        "harmful": change.harmful,
        "parted_a": change.parted[0],
        "parted_b": change.parted[1],
        "example": {
            "replicate": example.replicate,
            "proposal": example.proposal,
            "told_a": example.told[0],
            "told_b": example.told[1],
            "trace_a": trace_a,
            "trace_b": trace_b,
        },
    })
}
