//! JSON output of `sensitivity` for a sweep.

use crate::cli::run_text::in_json;
use crate::experiment::sensitivity::{Dependence, Sensitivity};
use crate::plan::Way;
use crate::stats::sensitivity::Estimate;
use serde_json::{Value, json};

/// The object.
pub fn object(answer: &Sensitivity) -> Value {
    let design = match answer.way {
        Way::Walks(_) => "morris",
        Way::Blocks => "saltelli",
        Way::Given => "given",
    };
    let findings: Vec<Value> = answer.findings.iter().map(|finding| one(answer, finding)).collect();
    let left_out: Vec<Value> = answer.left_out.iter().map(|(metric, why)| json!({ "metric": metric, "why": why })).collect();
    json!({
        "design": design,
        "command": answer.swept.manifest.command,
        "seed": in_json(answer.swept.manifest.seed),
        "model_version": answer.swept.manifest.model_label(),
        "runs": answer.swept.manifest.runs.total(),
        "runs_failed": answer.swept.manifest.runs.failed(),
        "answers": findings,
        "left_out": left_out,
    })
}

fn one(answer: &Sensitivity, finding: &Dependence) -> Value {
    let path = |input: &usize| answer.inputs[*input].path.clone();
    let told: Vec<String> = finding.ranking.iter().filter(|input| finding.told(**input).is_some()).map(path).collect();
    let estimate = |estimate: &Estimate| {
        let (low, high) = estimate.interval.unzip();
        json!({
            "input": estimate.input.as_ref().map(path),
            "measure": estimate.measure.name(),
            "estimate": estimate.value,
            "low": low,
            "high": high,
            "method": estimate.how.name(),
            "n": estimate.n,
        })
    };
    json!({
        "metric": finding.metric.id,
        "at": finding.at,
        "text": super::text::sentence(answer, finding).trim_end(),
        "ranking": finding.ranking.iter().map(path).collect::<Vec<String>>(),
        "told": told,
        "together": finding.together.iter().map(|group| group.iter().map(path).collect()).collect::<Vec<Vec<String>>>(),
        "runs": finding.runs[1],
        "runs_with_value": finding.runs[0],
        "warnings": super::text::of_finding(answer, finding),
        "estimates": finding.estimates.iter().map(estimate).collect::<Vec<Value>>(),
    })
}
