//! The sentences with which `sweep` and `summarize` open.

use crate::cli::trace_text::{wrapped, wrapped_after};
use crate::report::evidence::{Evidence, coverage_warning};
use folkmoot_base::text::visible;
use folkmoot_plots::survey::Survey;

/// Renders what the levers do to a metric, and a warning if some runs have no value.
pub(crate) fn render_effect(sentence: &str, evidence: &Evidence) -> String {
    let has_values = evidence.runs.iter().any(|[n_known, _]| *n_known > 0);
    let warning = if has_values {
        coverage_warning(evidence).map(|warning| format!("warning: {warning}"))
    } else {
        None
    };
    let lines = [sentence.to_owned()].into_iter().chain(warning);
    lines.map(|line| wrapped_after("", &visible(&line), "  ")).collect()
}

/// Renders the warning that many good requests fail by assumption alone; usually nothing.
pub(crate) fn render_refusals(survey: &Survey) -> String {
    let refusals = &survey.context.refusals;
    if refusals.is_empty() {
        return String::new();
    }

    let fix =
        "State under [facts] how many pass, and run `folkmoot fit` before you rely on this sweep.";
    render_paragraph(&[format!("warning: {refusals} {fix}")]) + "\n"
}

/// Renders a paragraph on whether anybody in a sweep is dishonest, with the warnings that its
/// figures may mislead; empty if the survey has neither.
pub(crate) fn render_conditions(survey: &Survey) -> String {
    let context = &survey.context;
    render_paragraph(&[context.attack.clone(), context.alerts.join(" ")])
}

/// Renders some sentences, of which any or all may be empty.
pub(crate) fn render_paragraph(sentences: &[String]) -> String {
    let parts: Vec<&str> =
        sentences.iter().map(String::as_str).filter(|it| !it.is_empty()).collect();
    if parts.is_empty() { String::new() } else { wrapped(&visible(&parts.join(" ")), "") }
}
