//! The lines of section 4 on how long the requests of the changed rows wait.

use super::results::Results;
use super::throughput::shown_if;
use super::workload::describe_workload;
use super::{FormCell, FormLine, Subject};
use crate::compare::Criterion;
use crate::compare::finding::Scale;
use crate::power::authority::RowFigures;
use crate::power::authority_text::TOO_FEW;
use folkmoot_engine::metrics::id;

/// Returns the wait of each changed row and, if there are several, their mean. Beside a row that
/// pays, one that does not is left to `--all`.
pub(super) fn lines(results: &Results) -> Vec<FormLine> {
    let authority = &results.authority;
    let mut places = authority.changed_rows();
    if places.is_empty() {
        places = authority.counted_rows();
    }

    let rows = &authority.table.rows;
    let pays = places.iter().any(|at| rows[*at].pays);
    let counted: Vec<usize> = places.iter().copied().filter(|at| rows[*at].pays == pays).collect();

    let mut lines = Vec::new();
    if counted.len() > 1 {
        let weighted =
            |at: &usize| of_row(results, *at, "weighted_wait", |it| it.weighted_wait_days);
        lines.extend(counted.iter().map(|at| shown_if(true, weighted(at))));
    }
    lines.push(mean(results, &counted, pays));

    if let [only] = places[..] {
        lines[0].about = vec![Subject::of_row(&rows[only])];
    } else {
        for at in places {
            let mut line = of_row(results, at, "wait", |it| it.wait_days);
            line.label += ", not weighted by amount";
            lines.push(line);
        }
    }

    let days = lines.iter().flat_map(|line| &line.cells).filter_map(|cell| cell.value);
    let longest = days.fold(1.0, f64::max);
    for cell in lines.iter_mut().flat_map(|line| &mut line.cells) {
        cell.bar = cell.value.map(|days| days / longest);
    }
    lines
}

/// Returns the line on the mean wait of the `counted` rows, which has the verdicts.
fn mean(results: &Results, counted: &[usize], pays: bool) -> FormLine {
    let authority = &results.authority;
    let has_scope = results.sets[0].scope.is_some();
    let metric = if has_scope { id::SCOPE_WAIT_DAYS } else { id::REQUEST_WAIT_DAYS };

    let is_of_all = authority.counted_rows() == counted;
    let label = if is_of_all { "Average wait" } else { "Average wait of the affected requests" };
    let mut line = shown_if(true, results.ordinary.line("mean_wait", label, metric));

    let [only] = counted[..] else {
        let weighted = if pays { ", weighted by amount" } else { "" };
        line.grid_label = format!("Wait for all of these{weighted}");
        return line;
    };

    let own = of_row(results, only, "mean_wait", |it| it.weighted_wait_days);
    let mut figures = authority.figures[only].iter().flatten();
    if figures.any(|it| it.wait_days.is_some() && !it.has_enough_requests()) {
        line.cells = own.cells;
        line.differs = false;
    }
    FormLine { grid_label: own.label, note: own.note, ..line }
}

/// Returns the line of one row. `wait` picks one of its two means.
fn of_row(
    results: &Results,
    at: usize,
    id: &str,
    wait: fn(&RowFigures) -> Option<f64>,
) -> FormLine {
    let row = &results.authority.table.rows[at];
    let mut cells = Vec::new();
    for figures in &results.authority.figures[at] {
        cells.push(match figures.map(|it| (wait(&it), it.has_enough_requests())) {
            Some((Some(days), true)) => {
                FormCell::of_value(days, Scale::Time("day").level(days, None, 0))
            }
            Some((Some(_), false)) => FormCell::of_text(TOO_FEW),
            Some((None, _)) if row.pays => FormCell::of_text("no requests for money"),
            Some((None, _)) => FormCell::of_text("no requests"),
            None => FormCell::not_computed(),
        });
    }

    let is_far = |cell: &FormCell| match (cell.value, cells[0].value) {
        (Some(own), Some(first)) => (own - first).abs() > Criterion::Wait.threshold(0.0),
        (own, first) => own != first,
    };
    let about = vec![Subject::of_row(row)];
    FormLine {
        note: describe_workload(&about, results.sets, &results.authority),
        about,
        differs: cells.iter().any(is_far),
        ..FormLine::new(id, format!("Wait for {}", row.requests()), cells)
    }
}
