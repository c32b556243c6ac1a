//! The lines of section 4 on how long the requests of the changed rows wait.

use super::results::Results;
use super::rules::gather;
use super::throughput::shown_if;
use super::workload::describe_workload;
use super::{FormCell, FormLine, Subject};
use crate::compare::Criterion;
use crate::compare::finding::Scale;
use crate::power::authority::{Authority, RowFigures, side_name};
use crate::power::authority_text::{PUT_OFF, TOO_FEW};
use folkmoot_base::format::list;
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::id;
use folkmoot_runs::quantity::TimeToDecide;

/// Returns the changed rows or, if none is changed, those that reports count.
fn rows_at_issue(authority: &Authority) -> Vec<usize> {
    let changed = authority.changed_rows();
    if changed.is_empty() { authority.counted_rows() } else { changed }
}

/// Returns those rows without any that pays nothing beside one that pays.
fn shown_rows(authority: &Authority) -> Vec<usize> {
    let rows = &authority.table.rows;
    let mut places = rows_at_issue(authority);
    let pays = places.iter().any(|at| rows[*at].pays);
    places.retain(|at| rows[*at].pays == pays);
    places
}

/// Returns whether the first screen has those rows one by one. Several that no amendment changes
/// have only their mean.
fn shows_rows(results: &Results) -> bool {
    let authority = &results.authority;
    results.sets.len() == 1
        || !authority.changed_rows().is_empty()
        || shown_rows(authority).len() == 1
}

/// Returns the wait of each changed row, with its days put off, and their mean if there are
/// several. Beside a row that pays, one that does not is left to `--all`.
pub(super) fn lines(results: &Results) -> Vec<FormLine> {
    let authority = &results.authority;
    let rows = &authority.table.rows;
    let places = rows_at_issue(authority);
    let counted = shown_rows(authority);

    let shows_rows = shows_rows(results);

    let mut lines = Vec::new();
    for at in &counted {
        lines.push(if counted.len() > 1 {
            shown_if(shows_rows, of_row(results, *at, "weighted_wait", |it| it.weighted_wait_days))
        } else {
            mean(results, &counted)
        });
        lines.push(shown_if(shows_rows && authority.is_put_off(*at), put_off(results, *at)));
    }
    if counted.len() != 1 {
        lines.push(mean(results, &counted));
    }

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

/// Returns the sentences below the figures: what the records say, and why requests are put off.
pub(super) fn notes(results: &Results) -> Vec<String> {
    let Results { sets, authority, rights, .. } = results;
    let rows = shown_rows(authority);
    let mut causes = Vec::new();
    for (set, scenario) in sets.iter().enumerate().filter(|_| shows_rows(results)) {
        let own = authority.describe_causes(&rows, (set, scenario), rights);
        causes.extend(own.into_iter().map(|text| (text, side_name(set, sets.len()))));
    }

    let mut notes = authority.describe_recorded_waits(&rows, sets[0]);
    for (text, sides) in gather(causes) {
        let is_shared = sides.len() == sets.len();
        notes.push(if is_shared { text } else { format!("{}: {text}", capital(&list(&sides))) });
    }
    notes
}

fn put_off(results: &Results, at: usize) -> FormLine {
    let mut line = of_row(results, at, "put_off", |it| it.weighted_put_off_days);
    line.label = format!("Days put off for {}", results.authority.table.rows[at].requests());
    PUT_OFF.clone_into(&mut line.grid_label);
    line
}

fn time_of(results: &Results, rows: &[usize]) -> TimeToDecide {
    let kinds = rows.iter().map(|at| results.authority.table.rows[*at].kind.as_str());
    TimeToDecide::of_kinds(results.sets, kinds)
}

/// Returns the line on the mean wait of the `counted` rows, which has the verdicts.
fn mean(results: &Results, counted: &[usize]) -> FormLine {
    let authority = &results.authority;
    let has_scope = results.sets[0].scope.is_some();
    let metric = if has_scope { id::SCOPE_WAIT_DAYS } else { id::REQUEST_WAIT_DAYS };

    let time = time_of(results, counted);
    let which = if authority.counted_rows() == counted { "" } else { " for the affected requests" };
    let label = format!("{}{which}", time.heading());
    let mut line = shown_if(true, results.ordinary.line("mean_wait", &label, metric));

    let [only] = counted[..] else {
        let pays = counted.iter().any(|at| authority.table.rows[*at].pays);
        let weighted = if pays { ", weighted by amount" } else { "" };
        let these = if shows_rows(results) { " for all of these" } else { "" };
        line.grid_label = format!("{}{these}{weighted}", capital(time.noun()));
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
    let time = time_of(results, &[at]);
    let label = match row.requests().as_str() {
        "requests" => time.heading().to_owned(),
        requests => format!("{} for {requests}", capital(time.noun())),
    };
    FormLine {
        note: describe_workload(&about, results.sets, &results.authority),
        about,
        differs: cells.iter().any(is_far),
        ..FormLine::new(id, label, cells)
    }
}
