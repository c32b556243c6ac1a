//! Training: courses raise members' understanding of proposals (`context`), and the gain fades.
//!
#![doc = include_str!("../../description/training.md")]

use crate::behaviour::capability::{faded, retention, trained};
use crate::behaviour::judgement::{Judging, evidence_weights};
use crate::scenario::Training;
use crate::world::{Members, Run};

/// The level of understanding (`context`) to which a trained member falls back, and how fast.
#[derive(Clone, Copy)]
pub(super) struct Forgetting {
    original_context: f64,
    /// The share of the gain that is left after a tick.
    retention: f64,
}

impl Members {
    /// Raises the understanding of proposals (`context`) of a group's active members by a training
    /// course. The gain fades with the course's half-life.
    pub(crate) fn train(&mut self, run: &Run, Training { group, gain, half_life, .. }: Training) {
        let retention = retention(run.days_per_tick, half_life.in_days());
        self.forgetting.reserve(run.n_rows.saturating_sub(self.forgetting.len()));
        for p in self.roster.arrived(group.idx(), &run.day_zero.groups[group.idx()]) {
            if self.table.active[p] {
                self.extend_forgetting(p);
                let context = self.table.context[p];
                let original_context = self.forgetting[p].map_or(context, |it| it.original_context);
                self.forgetting[p] = Some(Forgetting { original_context, retention });
                self.set_context(run, p, trained(context, gain.value()));
            }
        }
    }

    /// Lets each trained member's gain in context fade by one tick.
    pub(crate) fn forget_training(&mut self, run: &Run) {
        for p in 0..self.forgetting.len() {
            if let Some(Forgetting { original_context, retention }) = self.forgetting[p] {
                self.set_context(run, p, faded(self.table.context[p], original_context, retention));
            }
        }
    }

    /// Swaps the state of forgetting between two rows, for a member who moves from one to the
    /// other.
    pub(super) fn swap_forgetting(&mut self, from: usize, to: usize) {
        if from.min(to) < self.forgetting.len() {
            self.extend_forgetting(from.max(to));
            self.forgetting.swap(from, to);
        }
    }

    /// Extends the column `forgetting` to row `p`. The column is kept short, since it is read in
    /// every tick.
    fn extend_forgetting(&mut self, p: usize) {
        self.forgetting.resize(self.forgetting.len().max(p + 1), None);
    }

    fn set_context(&mut self, run: &Run, p: usize, context: f64) {
        let alpha = run.day_zero.groups[self.table.group[p].idx()].alpha;
        let (grasp, blur, unease) =
            evidence_weights(context, alpha, run.day_zero.value.prior_variance.0);
        self.table.judging[p] = Judging { grasp, blur, unease, ..self.table.judging[p] };
        self.table.context[p] = context;
        self.revision += 1;
    }
}
