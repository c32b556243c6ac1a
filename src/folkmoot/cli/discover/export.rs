//! The tables and the plot that `discover` writes.

use super::box_plot;
use crate::cli::Output;
use crate::report::DiscoveryReport;
use crate::report::discovery::inputs::{admitted_values, limit_ends};
use folkmoot_base::discovery::{FinalBox, Holdout, Limit};
use folkmoot_engine::scenario::Scale;
use folkmoot_runs::folder::{OF_BOXES, OF_PEELING, cell, column_names, csv_table};
use folkmoot_runs::tables::Levels;

/// The file name of the table of boxes and their limits.
pub(crate) const BOXES: &str = "boxes.csv";
/// The file name of the table of peeling steps that led to each box.
pub(crate) const PEELING: &str = "peeling.csv";

/// Adds the tables and the plot to `output`, replacing those of an earlier search.
pub(crate) fn attach_files<'r>(
    output: Output<'r>,
    report: &DiscoveryReport,
    command: &'r str,
) -> Output<'r> {
    let limits =
        report.found.boxes.iter().enumerate().flat_map(|(at, found)| limit_rows(report, at, found));
    let boxes = csv_table(std::iter::once(column_names(OF_BOXES).collect()).chain(limits));
    let mut output = output.file(BOXES, boxes).file(PEELING, peeling_table(report));
    if !report.found.boxes.is_empty() {
        output = output.picture("boxes", box_plot::picture(report, command));
    }
    // Without a new picture an old one would show other boxes.
    if output.draw().len() == 2 {
        output.file("plots/boxes.svg", Vec::new()).file("plots/boxes.png", Vec::new())
    } else {
        output
    }
}

/// Returns the rows of `boxes.csv` for one box, one for each of its limits.
fn limit_rows(report: &DiscoveryReport, at: usize, found: &FinalBox) -> Vec<Vec<String>> {
    let held = found.held.as_ref();
    let interval = held.and_then(|held| held.interval(&report.search_space.cases, 0.95));
    let row = |restriction: &folkmoot_base::discovery::Restriction| {
        let axis = report.axis(restriction.input);
        let limit = &found.bounds.0[restriction.input];
        let unit = if let Levels::Numbers(scale, _) = axis.levels { scale } else { Scale::Plain };
        let values = if matches!(limit, Limit::Among(_)) {
            admitted_values(axis, limit).join(" | ")
        } else {
            String::new()
        };

        let mut row = vec![
            (at + 1).to_string(),
            report.condition.shown(),
            axis.path.clone(),
            unit.word().to_owned(),
        ];
        row.extend(limit_ends(limit).map(cell));
        row.extend([values, cell(Some(restriction.p)), cell(Some(restriction.density_without))]);
        let step = &found.step;
        row.extend([step.coverage, step.density, step.mass].map(|share| cell(Some(share))));
        row.extend([step.tally.runs.to_string(), step.tally.hits.to_string(), cell(Some(found.p))]);
        row.push(held.map(|held| held.inside.runs.to_string()).unwrap_or_default());
        row.push(cell(held.and_then(|held| held.inside.density())));
        row.extend(
            [interval.map(|interval| interval.low), interval.map(|interval| interval.high)]
                .map(cell),
        );
        row.push(cell(held.and_then(Holdout::coverage)));
        row
    };

    found.restrictions.iter().map(row).collect()
}

/// Builds `peeling.csv`: a row for each peeling step of every box that was found, and of the last
/// search, which was no better than chance.
fn peeling_table(report: &DiscoveryReport) -> Vec<u8> {
    let mut rows = vec![column_names(OF_PEELING).collect()];
    let found = report.found.boxes.iter().map(|found| (&found.steps, Some(found)));
    let last = report.found.last.iter().map(|ending| (&ending.steps, None));
    for (at, (steps, found)) in found.chain(last).enumerate() {
        for (number, step) in steps.iter().enumerate() {
            let taken = found.is_some_and(|found| found.chosen == number);
            let held = found.and_then(|found| found.held.as_ref());
            let share = |held: &Holdout| {
                (held.all.hits > 0).then(|| held.steps[number].hits as f64 / held.all.hits as f64)
            };

            let mut row = vec![(at + 1).to_string(), number.to_string()];
            row.extend([step.coverage, step.density, step.mass].map(|share| cell(Some(share))));
            row.extend(
                [step.tally.runs, step.tally.hits, step.bounds.restricted().len() as u64]
                    .map(|n| n.to_string()),
            );
            row.push(u8::from(taken).to_string());
            row.extend(
                [held.and_then(share), held.and_then(|held| held.steps[number].density())]
                    .map(cell),
            );
            rows.push(row);
        }
    }

    csv_table(rows)
}
