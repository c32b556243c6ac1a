//! The panel "Does it hold?": the main difference across the plausible sets of assumptions.

use super::findings::Findings;
use folkmoot_model::scenario::Scenario;
use folkmoot_study::experiment::brief::{Criterion, Trials};
use serde_json::{Value, json};

/// The baseline and the draft.
pub(crate) const SIDES: [usize; 2] = [0, 1];

/// Returns the criteria that may get a tipping point, the largest difference first.
pub(crate) fn rows_by_size(trials: &Trials) -> Vec<Criterion> {
    let mut findings = Findings::of(trials).0;
    findings.sort_by(|one, other| other.size().abs().total_cmp(&one.size().abs()));
    findings.iter().map(|contrast| contrast.row).collect()
}

/// Returns in how many sets each side leads in the main difference, a tipping point, and what to
/// find out first.
pub(crate) fn panel(trials: &Trials, [baseline, draft]: [&Scenario; 2]) -> Value {
    let (findings, rows) = (Findings::of(trials), rows_by_size(trials));
    let main =
        findings.main().and_then(|row| findings.get(row)).or_else(|| findings.largest_unsettled());
    let (question, cells) = main.and_then(|main| Some((main, trials.robustness(main.row, SIDES)?))).map_or_else(
        || ("No difference counts".to_owned(), Vec::new()),
        |(main, found)| {
            let [kept, reversed] = found.counts();
            let [draft, baseline] = if main.size() < 0.0 { [kept, reversed] } else { [reversed, kept] };
            let cell = |label: &str, n: usize, side: Option<usize>| {
                let side = side.filter(|_| n > 0 && main.no_credit.is_none());
                json!({ "label": label, "text": format!("in {n} of {}", found.n), "side": side })
            };
            let cells = vec![
                cell("baseline ahead", baseline, Some(0)),
                cell("about the same", found.n - kept - reversed, None),
                cell("draft ahead", draft, Some(1)),
            ];
            (format!("{} under other plausible assumptions", main.row.label()), cells)
        },
    );
    let tipping = rows.iter().find_map(|row| {
        let causes = &trials.robustness(*row, SIDES)?.depends_on;
        Some(format!("{}: {}", row.label(), causes.iter().find_map(|cause| cause.text.as_ref())?))
    });
    let unused = (draft.ranges != baseline.ranges)
        .then_some("The [ranges] of the baseline apply; pin the draft to use its own");
    let warning = trials.coverage().and_then(|coverage| coverage.warning.as_deref());
    json!({
        "question": question,
        "cells": cells,
        "tipping_point": tipping,
        "find_out_first": trials.first_question(SIDES, &rows).map(|first| first.describe()),
        "warning": warning.or(unused),
    })
}
