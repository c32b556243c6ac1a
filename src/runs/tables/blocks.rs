//! Finds the points of a design that are not independent of each other.
//!
//! The points of one Saltelli block or Morris walk share most of their inputs, and usually their
//! random numbers. So 32 blocks of six points are 32 observations, and not 192. This file calls a
//! walk a block too.

use super::settings::IndexInterner;
use super::{Axis, Tables};
use crate::error::Error;
use crate::plan::{Design, Role};
use folkmoot_base::stats::Crossing;

/// The block of each point, for each table of the experiment whose design has blocks.
#[derive(Debug, Default)]
pub(super) struct Blocks {
    pub of_levers: Option<Vec<usize>>,
    pub of_worlds: Option<Vec<usize>>,
}

impl Blocks {
    /// Numbers the blocks. `roles` has the role that the experiment gives each axis.
    ///
    /// # Errors
    /// When `design.csv` cannot be read.
    pub(super) fn of(tables: &Tables, roles: &[Role]) -> Result<Blocks, Error> {
        let mut blocks = Blocks::default();
        let has_seeds = tables.points.iter().all(|point| point.seed.is_some());
        let has_worlds = roles.contains(&Role::World);

        if has_seeds && extra_rows(tables.about.world_design.as_ref()).is_some() {
            blocks.of_worlds = Some(seed_numbers(tables));
        }
        let Some(n_extra_rows) = extra_rows(tables.about.lever_design.as_ref()) else {
            return Ok(blocks);
        };
        if has_seeds && !has_worlds {
            blocks.of_levers = Some(seed_numbers(tables));
            return Ok(blocks);
        }

        // The seeds are those of the worlds, so only the order of the design shows the blocks:
        // each setting of the levers has a row in every world.
        let is_designed =
            |(axis, role): &(&Axis, &Role)| **role == Role::Lever && axis.path != "scenario";
        let n_settings = tables.axes.iter().zip(roles).filter(is_designed).count() + n_extra_rows;
        let n_worlds = seed_numbers(tables).into_iter().max().map_or(1, |last| last + 1);

        let mut of_points = vec![0; tables.points.len()];
        for (row, point) in tables.design()?.into_iter().enumerate() {
            of_points[point] = row / (n_settings * n_worlds);
        }
        blocks.of_levers = Some(of_points);
        Ok(blocks)
    }
}

/// Returns how many more rows a block has than its design has axes; `None` without blocks.
fn extra_rows(design: Option<&Design>) -> Option<usize> {
    match design? {
        Design::Morris(_) => Some(1),
        Design::Saltelli(_) => Some(2),
        _ => None,
    }
}

/// Numbers the distinct seeds, and returns the number of each point's seed.
fn seed_numbers(tables: &Tables) -> Vec<usize> {
    let mut numbering = IndexInterner::default();
    tables.points.iter().map(|point| numbering.intern(point.seed.as_deref())).collect()
}

impl Tables {
    /// Returns which of the given points share a lever setting, a world or a block, and so are not
    /// independent. Each point has `runs` runs.
    pub fn crossing(&self, points: &[usize], runs: usize) -> Crossing {
        let Blocks { of_levers, of_worlds } = &self.blocks;
        let mut units = [
            self.units(points, Role::Lever, of_levers.as_deref()),
            self.units(points, Role::World, of_worlds.as_deref()),
        ];
        let mut are_blocks = [of_levers.is_some(), of_worlds.is_some()];

        // Without worlds, each block of levers has its own random numbers, as a world does.
        if of_levers.is_some() && units[1].iter().all(|world| *world == 0) {
            units.reverse();
            are_blocks.reverse();
        }

        let [settings, worlds] = units;
        let rows = settings.into_iter().zip(worlds).map(Into::into).collect();
        Crossing::of(rows, runs, are_blocks)
    }

    /// Numbers the given points by their block, or else by their values on the axes of a role.
    fn units(&self, points: &[usize], role: Role, blocks: Option<&[usize]>) -> Vec<usize> {
        if let Some(blocks) = blocks {
            return points.iter().map(|point| blocks[*point]).collect();
        }

        let mut numbering = IndexInterner::default();
        let mut units = Vec::new();
        for point in points {
            let cells = self.axes.iter().zip(&self.points[*point].cells);
            let own: Vec<&String> =
                cells.filter(|(axis, _)| axis.role == role).map(|(_, cell)| cell).collect();
            units.push(numbering.intern(own));
        }
        units
    }
}
