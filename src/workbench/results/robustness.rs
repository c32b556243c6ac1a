//! The panel "Does it hold?": the main difference across the plausible sets of assumptions.

use super::findings::row_of;
use folkmoot_base::format::distinct;
use folkmoot_base::text::capital;
use folkmoot_model::scenario::Scenario;
use folkmoot_study::experiment::brief::{Criterion, Trials};
use folkmoot_study::experiment::finding::Findings;
use serde_json::{Value, json};

/// The indices of the baseline and the draft among the rule sets of the trials.
pub(crate) const SIDES: [usize; 2] = [0, 1];

/// Returns the criteria of the findings, the most important first, as candidates for the search for
/// tipping points.
pub(crate) fn ranked_rows(findings: &Findings) -> Vec<Criterion> {
    distinct(findings.iter().filter_map(row_of))
}

/// Builds the panel "Does it hold?": in how many sets of assumptions each rule set leads in the
/// main difference, a tipping point, and what to find out first.
pub(crate) fn panel(
    trials: &Trials,
    findings: &Findings,
    [baseline, draft]: [&Scenario; 2],
) -> Value {
    let (question, cells) = findings.quotable().next().and_then(|main| Some((main, main.robustness.as_ref()?))).map_or_else(
        || ("No difference counts".to_owned(), Vec::new()),
        |(main, found)| {
            let [kept, reversed] = found.counts();
            let [draft, baseline] = if main.is_gain() == Some(true) { [kept, reversed] } else { [reversed, kept] };
            let cell = |label: &str, n: usize, side: Option<usize>| {
                let side = side.filter(|_| n > 0 && main.no_credit.is_none());
                json!({ "label": label, "text": format!("in {n} of {}", found.n), "side": side })
            };
            let cells = vec![
                cell("baseline ahead", baseline, Some(0)),
                cell("neither ahead", found.n - kept - reversed, None),
                cell("draft ahead", draft, Some(1)),
            ];
            (format!("{} under other plausible assumptions", capital(&main.quantity.label)), cells)
        },
    );

    let tipping = ranked_rows(findings).into_iter().find_map(|row| {
        let (label, text) = trials.describe_tipping_point(row, SIDES, baseline)?;
        Some(format!("{}: {text}", capital(&label)))
    });

    let unused = (draft.ranges != baseline.ranges)
        .then_some("The [ranges] of the baseline apply; pin the draft to use its own");
    let warning = trials.coverage().and_then(|coverage| coverage.warning.as_deref());

    json!({
        "question": question,
        "cells": cells,
        "tipping_point": tipping,
        "find_out_first": findings.first_question().and_then(|first| first.describe()),
        "warning": warning.or(unused),
    })
}
