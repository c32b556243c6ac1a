//! Grid 2: each changed sentence that the few words of grid 1 do not state.

use crate::report::form::rules::{gather, name_rows};
use crate::report::form::{FormLine, Grid, GridBlock, GridCell, GridLine};
use folkmoot_base::format::distinct;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::plain;
use folkmoot_explain::authority::{AuthorityTable, Row};

/// Returns the grid of the changed details of steps, and of the `clauses`; `None` without any.
pub(in crate::report::form) fn grid(
    title: &str,
    sets: &[&Scenario],
    table: &AuthorityTable,
    clauses: &[&FormLine],
) -> Option<Grid> {
    let mut lines = Vec::new();
    let details = table.rows.iter().map(|row| (changed_details(sets, row), row));
    for (by_set, rows) in gather(details) {
        if sets.len() > 1 && by_set.iter().any(|sentences| !sentences.is_empty()) {
            lines.push(line("details", name_rows(sets[0], &rows), &by_set));
        }
    }

    lines.extend(clauses.iter().map(|clause| of_sentences(clause)));
    with_lines("clauses", title, lines)
}

/// Returns the grid of the changed rows in whole sentences, which only `--all` shows.
pub(in crate::report::form) fn in_full(rows: &[&FormLine]) -> Option<Grid> {
    let lines = rows.iter().map(|row| of_sentences(row)).collect();
    Some(Grid { is_detail: true, ..with_lines("sentences", "The steps in full", lines)? })
}

fn with_lines(id: &'static str, title: &str, lines: Vec<GridLine>) -> Option<Grid> {
    let n_sets = lines.first()?.cells.len();
    let blocks = (0..n_sets).map(|set| GridBlock::of_set(set, vec![String::new()])).collect();
    Some(Grid { blocks, lines, ..Grid::new(id, title, "") })
}

/// Returns, by rule set, the sentences on a row's steps that differ and that its few words omit.
fn changed_details(sets: &[&Scenario], row: &Row) -> Vec<Vec<String>> {
    let mut by_set = Vec::new();
    for (set, way) in row.short_ways.iter().enumerate() {
        let hidden = way.hidden_changes.iter().map(|sentence| format!("{sentence}."));
        by_set.push(distinct(hidden.chain(plain::way(sets, set, row).details_of_new_steps)));
    }
    by_set
}

fn of_sentences(of_form: &FormLine) -> GridLine {
    let mut by_set = Vec::new();
    for cell in &of_form.cells {
        by_set.push(cell.clauses.iter().map(|clause| clause.text.clone()).collect());
    }
    line(&of_form.id, of_form.label.clone(), &by_set)
}

/// Returns a line with some sentences under each rule set. Neighbours that all rule sets share
/// stand on one line of text.
fn line(id: &str, label: String, by_set: &[Vec<String>]) -> GridLine {
    let is_shared = |sentence: &String| by_set.iter().all(|other| other.contains(sentence));

    let mut cells = Vec::new();
    for (set, sentences) in by_set.iter().enumerate() {
        let earlier = by_set[..set].iter().position(|other| other == sentences);
        let runs = sentences.chunk_by(|one, next| is_shared(one) && is_shared(next));
        let texts = match earlier {
            Some(0) => vec!["same".to_owned()],
            Some(option) => vec![format!("as option {option}")],
            None if sentences.is_empty() => vec!["No such rule.".to_owned()],
            None => runs.map(|run| run.join(" ")).collect(),
        };
        cells.push(GridCell::of_set(set, texts, by_set.len() > 1 && earlier != Some(0)));
    }
    GridLine::new(id, label, cells)
}
