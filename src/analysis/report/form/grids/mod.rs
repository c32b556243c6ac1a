//! The grids of a form, in their order:
//!
//! 1. `steps`: who approves each row, and how long its requests wait.
//! 2. `clauses`: each changed sentence that those few words do not state.
//! 3. `misuse`: the fewest who can pay themselves. The grid of `rules::backstop` follows it.
//! 4. and 5. `figures`: the simulated lines on a dispute, and on throughput.
//! 6. `votes`: the counts of each step.
//! 7. `power`: the standing of each group.
//!
//! The answer thus stands on the first sheet, and the counts behind it follow. The simulated grids
//! are read from the sections' lines when they are shown, because their figures arrive later. The
//! others are built with their sections, from the same facts.

pub(super) mod clauses;
mod columns;
mod figures;
pub(super) mod misuse;
pub(super) mod power;
pub(super) mod steps;
pub(super) mod votes;

use super::{ComparisonForm, FormColumn, Grid};
use folkmoot_base::sort::StableSort;

/// The most columns that stand side by side on a page.
const MAX_COLUMNS_OF_A_PAGE: usize = 8;

/// The parts of a page, from the top.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    Rules,
    Results,
    Counts,
    Assumptions,
}

impl Part {
    fn of(grid: &Grid) -> Part {
        match grid.id {
            "overall" | "dispute" | "throughput" => Part::Results,
            "votes" | "power" => Part::Counts,
            "assumptions" => Part::Assumptions,
            _ => Part::Rules,
        }
    }
}

impl Grid {
    /// Returns whether a form has this grid above its first simulated one.
    pub fn precedes_results(&self) -> bool {
        Part::of(self) == Part::Rules
    }
}

impl ComparisonForm {
    /// Returns the grids of the form's sections. With `shows_all`, they include what only a
    /// researcher needs, and the counts of three or more rule sets.
    pub fn grids(&self, shows_all: bool) -> Vec<Grid> {
        let mut grids = Vec::new();
        for section in &self.sections {
            match section.id {
                "rules" if self.columns.len() > 2 && !shows_all => {
                    grids.extend(section.grids.iter().filter(|it| it.id == "backstop").cloned());
                }
                "changes" | "rules" => {
                    grids.extend(
                        section.grids.iter().filter(|it| shows_all || !it.is_detail).cloned(),
                    );
                }
                _ => grids.extend(figures::grid(self, section, shows_all)),
            }
        }

        grids.stable_sort_by_key(Part::of);

        let mut has_names = false;
        for grid in grids.iter_mut().filter(|_| self.columns.len() > 1) {
            for block in &mut grid.blocks {
                let sets = block.set.iter().chain(&block.further_sets);
                let columns: Vec<&FormColumn> = sets.map(|set| &self.columns[*set]).collect();
                if columns.is_empty() {
                    continue;
                }

                block.title =
                    columns.iter().map(|it| it.side.as_str()).collect::<Vec<_>>().join(", ");
                if !has_names {
                    block.name =
                        columns.iter().map(|it| it.name.as_str()).collect::<Vec<_>>().join(", ");
                }
            }
            has_names |= !grid.blocks.is_empty();
        }
        grids
    }

    /// Lists the changed standings and rings of two rule sets. Says that these are unchanged only
    /// if every cell of the grids from the rules is known, and none differs.
    pub fn describe_changed_rights(&self) -> Vec<String> {
        let grids = self.section("rules").map_or(&[][..], |section| &section.grids);
        let mut cells = grids.iter().flat_map(|grid| &grid.lines).flat_map(|line| &line.cells);
        if !grids.is_empty()
            && cells.all(|it| !it.is_changed && it.texts != [columns::NOT_COMPUTED])
        {
            return vec!["Unchanged: who can approve, block or pay themselves.".to_owned()];
        }

        // Standings come first.
        grids.iter().rev().flat_map(|grid| grid.changes.clone()).collect()
    }

    /// Returns the grids for a page, with the blocks of a wide one stacked.
    pub fn grids_of_page(&self) -> Vec<Grid> {
        let fitted = |grid: Grid| {
            if grid.columns().count() > MAX_COLUMNS_OF_A_PAGE { grid.stacked() } else { vec![grid] }
        };
        self.grids(false).into_iter().flat_map(fitted).collect()
    }
}
