//! Grid 1: the steps of every paying or changed row, with its number of requests and its wait.

use crate::power::authority::Authority;
use crate::power::authority_text::count_in_words;
use crate::report::form::rules::{gather, name_rows};
use crate::report::form::workload::{Workload, wait_of};
use crate::report::form::{FROM_THE_RULES, Grid, GridBlock, GridCell, GridLine, Subject};
use folkmoot_base::format::whole_percent;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::{AuthorityTable, Row};
use folkmoot_runs::quantity::rounded;

pub(in crate::report::form) const ID: &str = "steps";

/// Returns whether the few words of a row's steps differ between the rule sets.
pub(in crate::report::form) fn has_changed_steps(row: &Row) -> bool {
    row.short_ways.iter().any(|way| way.steps != row.short_ways[0].steps)
}

pub(in crate::report::form) fn grid(sets: &[&Scenario], table: &AuthorityTable) -> Grid {
    let title = match sets {
        [_] => "Who decides what",
        _ if table.rows.iter().any(has_changed_steps) => "What changes",
        _ => "Who approves",
    };
    let mut grid = Grid::new(ID, title, FROM_THE_RULES);
    // Amendments with the same steps in every row share a block.
    let steps_of = |set: usize| -> Vec<&Vec<String>> {
        table.rows.iter().map(|row| &row.short_ways[set].steps).collect()
    };
    let alike = gather((0..sets.len()).map(|set| ((set == 0, steps_of(set)), set)));
    for (_, same) in &alike {
        let block = GridBlock::of_set(same[0], vec![String::new()]);
        grid.blocks.push(GridBlock { further_sets: same[1..].to_vec(), ..block });
    }

    let does_any_pay = table.rows.iter().any(|row| row.pays);
    let (shown, others): (Vec<&Row>, Vec<&Row>) = table
        .rows
        .iter()
        .partition(|row| row.pays || row.is_ever_changed() || !does_any_pay && !row.is_motion);
    for row in shown {
        let cells = alike.iter().map(|(_, same)| cell(row, same[0])).collect();
        let line = GridLine::new("row", row.label(), cells);
        grid.lines.push(GridLine { row: Some(Subject::of_row(row)), ..line });
    }
    join_downwards(&mut grid.lines);

    if !others.is_empty() {
        let opening = if sets.len() > 1 { "Unchanged" } else { "Not shown" };
        grid.notes.push(format!("{opening}: {}.", name_rows(sets[0], &others)));
    }
    grid
}

fn cell(row: &Row, set: usize) -> GridCell {
    let steps = &row.short_ways[set].steps;
    let earlier = row.short_ways[..set].iter().position(|way| way.steps == *steps);
    let texts = match earlier {
        Some(0) => vec!["same steps".to_owned()],
        Some(option) => vec![format!("as option {option}")],
        None => {
            let later = steps[1..].iter().map(|step| format!("then {step}"));
            [steps[0].clone()].into_iter().chain(later).collect()
        }
    };
    GridCell::of_set(set, texts, has_changed_steps(row) && earlier != Some(0))
}

/// Lets each changed cell cover the equal ones below it.
fn join_downwards(lines: &mut [GridLine]) {
    for below in (1..lines.len()).rev() {
        let (upper, lower) = lines.split_at_mut(below);
        for (cell, next) in upper[below - 1].cells.iter_mut().zip(&mut lower[0].cells) {
            if cell.is_changed && next.is_changed && cell.texts == next.texts {
                cell.n_joined = next.n_joined + 1;
                next.is_joined = true;
            }
        }
    }
}

/// The simulated figures of the rows under some rule sets.
pub(in crate::report::form) struct RowResults<'a> {
    pub sets: &'a [&'a Scenario],
    pub authority: &'a Authority,
    /// The rule sets that the grid shows, as indices of `sets`.
    pub shown: Vec<usize>,
    /// The text in the place of a figure that is unknown.
    pub unknown: &'a str,
}

/// Adds the simulated columns: the requests before the steps, and the wait after them.
pub(in crate::report::form) fn add_figures(grid: &mut Grid, results: &RowResults) {
    let RowResults { sets, authority, shown, unknown } = results;
    grid.blocks.insert(0, GridBlock::shared("Requests", &["a year", "money"]));
    grid.blocks.push(GridBlock::shared("Wait, days", &["simulated"]));

    for line in &mut grid.lines {
        let about = line.row.as_slice();
        let workload = Workload::of(about, sets, authority);
        let per_year = workload.map(|it| count_in_words(it.requests_per_year));
        let money = workload.and_then(|it| it.share_of_money).map(whole_percent);
        let before = [per_year.unwrap_or((*unknown).to_owned()), money.unwrap_or_default()];
        line.cells.splice(..0, before.map(GridCell::shared));

        let wait = |set: &usize| wait_of(about, authority, *set).map(|days| rounded(days, 0));
        let waits: Vec<String> =
            shown.iter().map(|set| wait(set).unwrap_or((*unknown).to_owned())).collect();
        line.cells.push(GridCell::shared(waits.join(" \u{2192} ")));
    }
}
