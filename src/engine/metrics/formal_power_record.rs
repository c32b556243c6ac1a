//! Follows formal power through a run.
//!
//! It is measured on the first day, whenever a change begins or ends, and at most twelve more times
//! if seats have changed.

use crate::control::flows::{Flow, flows};
use crate::control::formal_power::{self, FormalPower};
use crate::scenario::ChangeSet;
use crate::world::World;
use folkmoot_base::units::{VersionId, share_of};
use std::collections::BTreeMap;

const N_MEASUREMENTS: u32 = 12;

/// Exact results are kept for later runs, for this many states of an organisation with at most this
/// many members.
const MAX_KNOWN_STATES: usize = 256;
const MAX_KNOWN_MEMBERS: usize = 200;

/// Formal power in one run, and what later runs can reuse.
#[derive(Clone, Debug, Default)]
pub(super) struct FormalPowerRecord {
    pub is_skipped: bool,
    flows_by_version: BTreeMap<VersionId, Vec<Flow>>,
    known: BTreeMap<Vec<u64>, FormalPower>,
    run: Run,
}

#[derive(Clone, Debug, Default)]
struct Run {
    current: Option<FormalPower>,
    /// The changes in force and the version of the seats when `current` was measured.
    measured_under: Option<(ChangeSet, u64)>,
    next_measurement: u32,
    /// Ticks after the warm-up for which `current` has held, and each earlier value with its ticks.
    n_ticks: f64,
    earlier: Vec<(FormalPower, f64)>,
}

impl FormalPowerRecord {
    pub fn reset(&mut self) {
        self.run = Run::default();
    }

    /// Takes in the state after a tick. `counts`: whether the warm-up is over.
    pub fn observe(&mut self, world: &World, counts: bool) {
        if self.is_skipped {
            return;
        }
        let (state, now) = ((world.changes_in_force(), world.seats().version()), world.now().0);
        let is_due = |(changes, seats)| {
            changes != state.0 || seats != state.1 && now >= self.run.next_measurement
        };
        if self.run.measured_under.is_none_or(is_due) {
            let measured = self.measure(world);
            let run = &mut self.run;
            run.earlier.extend(
                std::mem::replace(&mut run.current, measured)
                    .zip(Some(std::mem::take(&mut run.n_ticks))),
            );
            (run.measured_under, run.next_measurement) =
                (Some(state), now + world.scenario().horizon.0 / N_MEASUREMENTS);
        }
        self.run.n_ticks += f64::from(counts);
    }

    fn measure(&mut self, world: &World) -> Option<FormalPower> {
        let flows =
            self.flows_by_version.entry(world.version()).or_insert_with(|| flows(world.rules()));
        let inputs = (world.parties().active().len() <= MAX_KNOWN_MEMBERS)
            .then(|| formal_power::inputs(world, flows));
        if let Some(known) = inputs.as_ref().and_then(|inputs| self.known.get(inputs)) {
            return Some(known.clone());
        }
        let power = formal_power::measure(world, flows)?;
        if power.is_exact && self.known.len() < MAX_KNOWN_STATES {
            self.known.extend(inputs.map(|inputs| (inputs, power.clone())));
        }
        Some(power)
    }

    /// Returns a share as it was last measured.
    pub fn now(&self, share: impl Fn(&FormalPower) -> f64) -> Option<f64> {
        self.run.current.as_ref().map(share).map(rounded)
    }

    /// Returns the mean of a share over the days after the warm-up on which a proposal could pass.
    pub fn mean(&self, share: impl Fn(&FormalPower) -> f64) -> Option<f64> {
        let current = self.run.current.iter().map(|power| (power, self.run.n_ticks));
        let periods = self.run.earlier.iter().map(|(power, ticks)| (power, *ticks)).chain(current);
        let (sum, ticks) = periods.fold((0.0, 0.0), |(sum, all), (power, ticks)| {
            (sum + share(power) * ticks, all + ticks)
        });
        share_of(sum, ticks).map(rounded)
    }
}

/// Removes the rounding errors of the sums, so that equal power is equal and all power is 1.
fn rounded(share: f64) -> f64 {
    (share * 1e10).round() / 1e10
}
