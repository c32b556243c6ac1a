//! Courses raise the context of members, and the gain fades.
//!
#![doc = include_str!("../../description/training.md")]

use crate::behaviour::capability::{faded, retention, trained};
use crate::behaviour::judgement::{Judging, evidence_weights};
use crate::scenario::Training;
use crate::world::{Members, Run};

/// What a member falls back to.
#[derive(Clone, Copy)]
pub(super) struct Forgetting {
    original_context: f64,
    /// The share of the gain that is left after a tick.
    retention: f64,
}

impl Members {
    /// All members of a group who are there take a course.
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

    /// The morning: those who have been trained forget a little.
    pub(crate) fn forget_training(&mut self, run: &Run) {
        for p in 0..self.forgetting.len() {
            if let Some(Forgetting { original_context, retention }) = self.forgetting[p] {
                self.set_context(run, p, faded(self.table.context[p], original_context, retention));
            }
        }
    }

    /// What a member forgets moves to another row with it.
    pub(super) fn swap_forgetting(&mut self, from: usize, to: usize) {
        if from.min(to) < self.forgetting.len() {
            self.extend_forgetting(from.max(to));
            self.forgetting.swap(from, to);
        }
    }

    /// The column ends with the last row that needs it, since it is read every morning.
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
