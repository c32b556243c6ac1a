//! Random walks: the constituents' needs drift, and cells follow them as far as they know the work.
//! Cells also drift by themselves, which review by informed outsiders corrects in part.
//!
//! A walk takes one number a tick in order, so many of its steps are worked out together.
//!
#![doc = include_str!("../../description/drift.md")]

use crate::reuse::{ReusableBuffer, take_each};
use crate::scenario::Scenario;
use crate::world::{Attitudes, Members, Run, Work};
use folkmoot_base::math;
use folkmoot_base::random::{Key, Purpose, RandomSource, Stream, axes};
use folkmoot_base::units::{CellId, MAX_AXES, Point, Tick};

/// The number of a random walk's steps that are drawn at a time.
const STEP_BATCH_SIZE: usize = 128;

/// One axis of a random walk in issue space.
struct RandomWalk {
    random_stream: Stream,
    steps: [f64; STEP_BATCH_SIZE],
}

impl RandomWalk {
    /// Returns the standard normal step of this tick. No tick may be left out.
    fn next_step(&mut self, now: Tick) -> f64 {
        let at = now.0 as usize % STEP_BATCH_SIZE;
        if at == 0 {
            self.draw_steps();
        }
        self.steps[at]
    }

    #[cold]
    fn draw_steps(&mut self) {
        self.random_stream.fill(&mut self.steps);
        math::wide::normal_quantile(&mut self.steps);
    }
}

/// The random walks of the purpose and of each cell in issue space, one for each axis. A purpose or
/// cell without drift has none.
#[derive(Default)]
pub(in crate::world) struct RandomWalks {
    purpose_walks: Vec<RandomWalk>,
    cell_walks: Vec<Vec<RandomWalk>>,
}

impl RandomWalks {
    /// Starts the walks of a replicate.
    pub(crate) fn restart(&mut self, scenario: &Scenario, random: &RandomSource) {
        *self = RandomWalks {
            purpose_walks: self.purpose_walks.emptied(),
            cell_walks: take_each(&mut self.cell_walks, scenario.cells.len()),
        };
        let begun = |axes: [Purpose; MAX_AXES], key| {
            let streams = axes
                .into_iter()
                .take(scenario.space.axes as usize)
                .map(move |axis| random.stream(axis, key, Key::NONE, 0));
            streams.map(|random_stream| RandomWalk { random_stream, steps: [0.0; STEP_BATCH_SIZE] })
        };
        if scenario.space.purpose_drift.0 > 0.0 {
            self.purpose_walks.extend(begun(axes::PURPOSE, Key::NONE));
        }
        for (walks, cell) in
            self.cell_walks.iter_mut().zip(&scenario.cells).filter(|(_, cell)| cell.drift > 0.0)
        {
            walks.extend(begun(axes::CELL, cell.key));
        }
    }
}

impl Work {
    /// Pulls a cell part of the way back to the purpose, as shifted by the funders' influence,
    /// after outsiders have decided on its work. The pull is proportional to `context`, the
    /// outsiders' mean understanding (0 to 1).
    pub(crate) fn correct_cell_drift(
        &mut self,
        run: &Run,
        attitudes: &Attitudes,
        cell: CellId,
        context: f64,
    ) {
        let goal = attitudes.funder_influence.bend(self.position.purpose());
        let pull_back = run.in_force.cells[cell.idx()].pull_back * context;
        for (at, goal) in self.cells[cell.idx()].position.iter_mut().zip(goal) {
            *at += pull_back * (goal - *at);
        }
    }

    /// Moves every open cell `share` of the way to the organisation's position, when a proposal
    /// with `aligns_cells` is carried out.
    pub(crate) fn align_cells(&mut self, share: f64) {
        for cell in self.cells.iter_mut().filter(|cell| cell.is_open) {
            for (at, goal) in cell.position.iter_mut().zip(self.position.course()) {
                *at += share * (goal - *at);
            }
        }
    }

    /// Moves the organisation's purpose by the step `by`. Each cell follows by that step times its
    /// members' mean understanding (`context`, 0 to 1).
    #[inline]
    pub(crate) fn move_purpose(&mut self, run: &Run, members: &Members, by: Point) {
        if self.context_basis.replace(members.revision()) != Some(members.revision()) {
            for (team, cell) in self.cells.iter_mut().zip(&run.in_force.cells) {
                team.context = members.mean_context_of(run, cell.group);
            }
        }
        self.position.move_purpose(&by);
        for team in &mut self.cells {
            team.position =
                std::array::from_fn(|axis| team.position[axis] + team.context * by[axis]);
        }
    }

    /// Moves the purpose and each cell by one tick of its random walk.
    pub(crate) fn advance_random_walks(&mut self, run: &Run, members: &Members) {
        let scenario = run.in_force;
        let now = &run.now;
        let root = math::sqrt(run.days_per_tick);
        let mut step = Point::default();
        for (by, walk) in step.iter_mut().zip(&mut self.random_walks.purpose_walks) {
            *by = scenario.space.purpose_drift.0 * root * walk.next_step(*now);
        }
        self.move_purpose(run, members, step);
        let Work { random_walks, cells: teams, .. } = self;
        for ((team, cell), random_walks) in
            teams.iter_mut().zip(&scenario.cells).zip(&mut random_walks.cell_walks)
        {
            for (axis, walk) in random_walks.iter_mut().enumerate() {
                team.position[axis] += cell.drift * root * walk.next_step(*now);
            }
        }
    }
}
