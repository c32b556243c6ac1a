//! Changes of the rules: when each begins and ends, and which version is in force.
//!
#![doc = include_str!("../../description/changes.md")]

pub(super) mod changes;
mod chronicle;
mod exposure;
pub(super) mod forecast;
pub(super) mod gates;

use crate::reuse::emptied;
use crate::world::Run;
use changes::Changes;
use chronicle::Chronicle;
use forecast::ForecastBuffers;

/// The state of the declared changes of the rules, and the history that their conditions read.
#[derive(Default)]
pub(in crate::world) struct Evolution {
    changes: Changes,
    chronicle: Chronicle,
    forecast: ForecastBuffers,
}

impl Evolution {
    /// Resets all changes to waiting, and clears the chronicle, for a new run.
    pub(crate) fn restart(&mut self, run: &Run) {
        *self = emptied!(self as Evolution: changes, chronicle; forecast);
        self.changes.start(&run.day_zero.changes);
    }
}
