//! Lays out a form as grids.
//!
//! The first screen has a grid for each question of the form's lines, which `answers` fills.
//! `--all` and the appendix of a page add the details: the lines without a question (`details`),
//! the requests of each row (`rows`), the limits of the rings (`misuse`), the counts of each step
//! (`votes`) and the standing of each group (`power`).

pub(super) mod answers;
mod columns;
mod details;
pub(super) mod misuse;
pub(super) mod power;
pub(super) mod rows;
pub(super) mod votes;

use super::{ComparisonForm, Grid, Topic};

/// The most columns that stand side by side on a page.
const MAX_COLUMNS_OF_A_PAGE: usize = 8;

impl Grid {
    /// Returns whether a form has this grid above its first simulated one.
    pub fn precedes_results(&self) -> bool {
        self.id == Topic::Steps.id()
    }
}

impl ComparisonForm {
    /// Returns the grids of the first screen and, with `shows_all`, the details after them.
    pub fn grids(&self, shows_all: bool) -> Vec<Grid> {
        let mut grids = answers::of_form(self);
        if shows_all {
            grids.extend(details::of_form(self));
        }

        for block in grids.iter_mut().flat_map(|grid| &mut grid.blocks) {
            if let Some(set) = block.set
                && self.columns.len() > 1
            {
                block.title.clone_from(&self.columns[set].side);
            }
        }
        grids
    }

    /// Returns the grids for a page, details included, with the blocks of a wide one stacked.
    pub fn grids_of_page(&self) -> Vec<Grid> {
        let mut grids = Vec::new();
        for grid in self.grids(true) {
            if grid.columns().count() > MAX_COLUMNS_OF_A_PAGE {
                grids.extend(grid.stacked());
            } else {
                grids.push(grid);
            }
        }
        grids
    }
}
