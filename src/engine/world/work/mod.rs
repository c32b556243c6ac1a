//! Work: the cells that carry out proposals, and the position that their work gives the
//! organisation.

pub(super) mod cells;
mod drift;
mod hours;
mod position;

use crate::world::{CellState, Members, Run};
use drift::RandomWalks;
use position::Position;

/// The cells, and the organisation's place in issue space.
#[derive(Default)]
pub(in crate::world) struct Work {
    pub cells: Vec<CellState>,
    pub position: Position,
    random_walks: RandomWalks,
    /// The revision of the members at which each cell's mean `context` was last computed; `None`
    /// before the first time.
    context_basis: Option<u64>,
    hours_in_tick: f64,
}

impl Work {
    /// Resets the position and the cells for a new run. Every cell starts at the purpose, without
    /// work.
    pub(crate) fn restart(&mut self, run: &Run, members: &Members) {
        let scenario = run.day_zero;
        let Work { cells, position, random_walks, context_basis, hours_in_tick } = self;
        *hours_in_tick = 0.0;
        (*position, *context_basis) = (Position::new(scenario), None);
        random_walks.restart(scenario, &run.rng);
        cells.resize_with(scenario.cells.len(), CellState::default);
        for (state, cell) in cells.iter_mut().zip(&scenario.cells) {
            state.restart(scenario.space.purpose, cell, run.days_per_tick);
            state.is_open = !run.evolves
                || !members
                    .roster
                    .arrived(cell.group.idx(), &scenario.groups[cell.group.idx()])
                    .is_empty();
        }
    }
}
