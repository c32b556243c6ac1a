//! Lays out the steps of the table of who decides what, without figures.

use super::{Authority, side_name};
use crate::grid::{Grid, GridCell, GridLine};
use folkmoot_base::text::capital;
use folkmoot_explain::authority::BodyLine;

impl Authority {
    /// Returns the steps of every row under the first rule set, with a note on each body.
    pub fn grid_of_steps(&self) -> Grid {
        let mut grid = Grid::of_sentences("steps", "Who decides?", "");
        for row in &self.table.rows {
            let steps = GridCell::shared(row.sentences[0].join(" "));
            grid.lines.push(GridLine::new("row", row.label(), vec![steps]));
        }

        let bodies = self.table.bodies.iter().filter(|line| self.decides_for_others(&line.body));
        grid.notes.extend(bodies.map(describe_body));
        if self.table.has_phases {
            grid.notes.push("These are the rules at the start.".to_owned());
        }
        grid
    }

    /// Returns the steps of the rows in which they differ, under each rule set.
    pub(crate) fn grid_of_changed_steps(&self, title: &str) -> Grid {
        let mut grid = Grid::of_sentences("changed_steps", title, "");
        for row in &self.table.rows {
            if !row.ways.iter().flatten().any(|cell| cell.is_changed) {
                continue;
            }

            grid.lines.push(GridLine::new("row", row.label(), Vec::new()));
            for (set, sentences) in row.sentences.iter().enumerate() {
                let side = capital(&side_name(set, self.n_sets()));
                grid.lines.push(GridLine::new(
                    "row",
                    side,
                    vec![GridCell::shared(sentences.join(" "))],
                ));
            }
        }
        grid
    }

    /// Returns whether a body takes a step of some row, other than as the team that asks.
    fn decides_for_others(&self, body: &String) -> bool {
        let rows = &self.table.rows;
        rows.iter().any(|row| row.bodies.contains(body))
            && !rows.iter().any(|row| row.own_bodies.contains(body))
    }
}

fn describe_body(line: &BodyLine) -> String {
    let parts: Vec<&str> = line.parts[0].iter().map(|part| part.text.as_str()).collect();
    format!("{}: {}.", line.name, parts.join("; "))
}
