//! JSON output of `summarize`.

use super::{Report, text};
use crate::cli::finding::warning;
use crate::cli::run_text::{numbers, of_pairs, with};
use crate::tables::Answer;
use serde_json::{Map, Value, json};

/// The object.
pub fn of(report: &Report) -> Value {
    let (tables, settings) = (report.tables, report.settings);
    let axes = |setting: usize| -> Map<String, Value> {
        let pairs = settings.by.iter().zip(&settings.cells[setting]);
        pairs.map(|(&axis, cell)| (tables.axes[axis].path.clone(), json!(cell))).collect()
    };
    let metrics = |setting: usize| -> Map<String, Value> {
        let pair = |answer: &&Answer| (tables.metrics[answer.metric].id.clone(), of_setting(answer, setting));
        report.answers.iter().map(pair).collect()
    };
    let all: Vec<Value> =
        (0..settings.len()).map(|setting| json!({ "axes": axes(setting), "metrics": metrics(setting) })).collect();
    let warning = |answer: &&Answer| text::found(report, answer, warning);
    json!({
        "name": tables.about.name,
        "model_version": tables.about.model_version,
        "runs": tables.n_rows(),
        "runs_failed": tables.failed,
        "worlds": settings.n_worlds,
        "baseline": axes(report.question.baseline),
        "zone": report.question.zone,
        "warnings": report.answers.iter().filter_map(warning).collect::<Vec<String>>(),
        "settings": all,
    })
}

fn of_setting(answer: &Answer, setting: usize) -> Value {
    let (sight, worst) = (answer.sights[setting], answer.worlds.get(setting).copied().flatten());
    let difference = answer.contrasts[setting].map(|contrast| {
        let mean = contrast.paired.map(|paired| paired.difference);
        with(of_pairs(contrast.paired, contrast.p_holm), json!({ "mean": mean }))
    });
    let (summary, [known, runs]) = (sight.summary, answer.runs[setting]);
    let more = json!({
        "runs": runs,
        "runs_with_value": known,
        "q05": summary.map(|summary| summary.q05),
        "q25": summary.map(|summary| summary.q25),
        "q50": summary.map(|summary| summary.q50),
        "q75": summary.map(|summary| summary.q75),
        "q95": summary.map(|summary| summary.q95),
        "standing": sight.standing(),
        "near": answer.near.get(setting),
        "worst": worst.map(|worst| worst.mean),
        "regret": worst.map(|worst| worst.regret),
        "difference": difference,
    });
    with(numbers(summary.as_ref()), more)
}
