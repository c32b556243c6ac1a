//! The grid of every row's requests and wait, whether or not a rule set changes the row.

use crate::grid::DASH;
use crate::power::authority::Authority;
use crate::power::authority_text::{count_in_words, describe_wait};
use crate::report::form::question::SIMULATED;
use crate::report::form::workload::Workload;
use crate::report::form::{Grid, GridBlock, GridCell, GridLine, Subject};
use folkmoot_base::format::whole_percent;
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::quantity::TimeToDecide;

pub(in crate::report::form) fn grid(sets: &[&Scenario], authority: &Authority) -> Grid {
    let mut grid = Grid::new("rows", "All kinds of request", SIMULATED);
    grid.blocks.push(GridBlock::shared("", &["Requests a year", "Share of the money"]));
    for (set, scenario) in sets.iter().enumerate() {
        grid.blocks.push(GridBlock::of_set(set, vec![capital(TimeToDecide::of(scenario).noun())]));
    }

    for (row, figures) in authority.table.rows.iter().zip(&authority.figures) {
        let Some(workload) = Workload::of(&[Subject::of_row(row)], sets, authority) else {
            continue;
        };
        let money = workload.share_of_money.map_or(DASH.to_owned(), whole_percent);

        let mut cells =
            Vec::from([count_in_words(workload.requests_per_year), money].map(GridCell::shared));
        for (set, figures) in figures.iter().enumerate() {
            cells.push(GridCell::of_set(set, vec![describe_wait(figures.as_ref())], false));
        }
        grid.lines.push(GridLine::new("row", row.label(), cells));
    }
    grid
}
