//! Follows formal power through a run.
//!
//! It is measured on the first day, whenever a change begins or ends, and at most twelve more times
//! if seats have changed. In a large body, they must have changed by 1 %.

use super::roll::{Roll, is_large};
use super::voting_power_by_seat::sum_by_seat;
use crate::control::flows::Flow;
use crate::control::formal_power::{self, Flows, FormalPower, ScopedPower};
use crate::control::known_games::KnownGames;
use crate::scenario::{ChangeSet, Kind};
use crate::world::World;
use folkmoot_base::units::{BodyId, VersionId, share_of};
use std::collections::BTreeMap;

const N_MEASUREMENTS: u32 = 12;

/// The most states of an organisation whose exact formal power is kept for later runs.
const MAX_KNOWN_STATES: usize = 256;
/// The most members for which exact formal power is kept for later runs.
const MAX_KNOWN_MEMBERS: usize = 200;

/// Formal power in one run, and what later runs can reuse.
#[derive(Clone, Debug, Default)]
pub(super) struct FormalPowerRecord {
    pub is_skipped: bool,
    flows_by_version: BTreeMap<VersionId, Flows>,
    known: BTreeMap<Vec<u64>, FormalPower>,
    games: KnownGames,
    run: Run,
}

#[derive(Clone, Debug, Default)]
struct Run {
    current: Option<FormalPower>,
    /// The changes in force and the version of the seats when `current` was last found to hold.
    measured_under: Option<(ChangeSet, u64)>,
    /// The seats of the bodies at the last measurement; empty if even the smallest change of seats
    /// calls for a new measurement.
    rolls: Vec<Roll>,
    /// Whether each flow of requests had proposers when `rolls` was last filled.
    open_flows: Vec<bool>,
    next_measurement: u32,
    /// Ticks after the warm-up for which `current` has held.
    n_ticks: f64,
    /// Each earlier value of formal power, with the ticks for which it held.
    earlier: Vec<(FormalPower, f64)>,
}

impl Run {
    /// Returns whether the last measurement can be kept: the changes in force and the flows with
    /// proposers are the same, and the seats nearly so. Returns `false` if `rolls` is empty.
    fn still_holds(&self, world: &World, flows: &[Flow]) -> bool {
        self.measured_under.is_some_and(|(changes, _)| changes == world.changes_in_force())
            && !self.rolls.is_empty()
            && flows.iter().map(|flow| flow.is_open(world)).eq(self.open_flows.iter().copied())
            && !self.rolls.iter().any(|roll| roll.is_outdated(world))
    }

    fn begin_period(&mut self, world: &World, flows: &[Flow], power: Option<FormalPower>) {
        let n_ticks = std::mem::take(&mut self.n_ticks);
        self.earlier.extend(std::mem::replace(&mut self.current, power).zip(Some(n_ticks)));
        let rules = world.rules();
        let has_large_body = (0..rules.bodies.len()).any(|body| is_large(world, BodyId::at(body)));
        // Through a delegate or the right to propose, little weight can change the whole game.
        let follows_weight = |kind: &Kind| {
            kind.admission.holding.is_none()
                && kind.route.iter().all(|stage| stage.mechanism.delegation().is_none())
        };
        if has_large_body && self.current.is_some() && rules.kinds.iter().all(follows_weight) {
            self.open_flows = flows.iter().map(|flow| flow.is_open(world)).collect();
            self.rolls = Roll::take_all(world);
        }
    }
}

impl FormalPowerRecord {
    pub(crate) fn reset(&mut self) {
        self.run = Run::default();
    }

    /// Measures formal power again after a tick, if that is due. `counts`: whether the warm-up is
    /// over.
    pub(crate) fn observe(&mut self, world: &World, counts: bool) {
        if self.is_skipped {
            return;
        }

        let state = (world.changes_in_force(), world.seats().version());
        let now = world.now().0;
        let is_due = |(changes, seats)| {
            changes != state.0 || seats != state.1 && now >= self.run.next_measurement
        };

        if self.run.measured_under.is_none_or(is_due) {
            let version = world.version();
            let flows = self.flows_by_version.entry(version).or_insert_with(|| Flows::of(world));
            if !self.run.still_holds(world, &flows.all) {
                self.run.rolls.clear();
                let mut measured = self.measure(world);
                let in_scope = measured.as_mut().and_then(|power| power.in_scope.as_mut());
                if let Some((power, scope)) = in_scope.zip(world.scenario().scope.as_deref()) {
                    sum_by_seat(world, scope, power);
                }
                self.run.begin_period(world, &self.flows_by_version[&version].all, measured);
            }
            (self.run.measured_under, self.run.next_measurement) =
                (Some(state), now + world.scenario().horizon.0 / N_MEASUREMENTS);
        }

        self.run.n_ticks += f64::from(counts);
    }

    fn measure(&mut self, world: &World) -> Option<FormalPower> {
        let flows = &self.flows_by_version[&world.version()];
        let inputs = (world.parties().active().len() <= MAX_KNOWN_MEMBERS)
            .then(|| formal_power::inputs(world, &flows.all));
        if let Some(known) = inputs.as_ref().and_then(|inputs| self.known.get(inputs)) {
            return Some(known.clone());
        }
        let power = formal_power::measure(world, flows, &mut self.games)?;
        if power.is_exact && self.known.len() < MAX_KNOWN_STATES {
            self.known.extend(inputs.map(|inputs| (inputs, power.clone())));
        }
        Some(power)
    }

    /// Returns the figure that `share` reads from the latest measurement of formal power; `None` if
    /// there is no measurement, or no request could pass.
    pub(crate) fn now(&self, share: impl Fn(&FormalPower) -> f64) -> Option<f64> {
        self.run.current.as_ref().map(share).map(rounded)
    }

    /// Returns the mean of a share over the days after the warm-up on which a proposal could pass.
    pub(crate) fn mean(&self, share: impl Fn(&FormalPower) -> f64) -> Option<f64> {
        self.mean_where(&|power| Some(share(power)))
    }

    /// Returns the mean of a value over the days after the warm-up on which a request of the
    /// comparison's scope could pass; `None` without such a day.
    pub(crate) fn mean_in_scope(&self, value: impl Fn(&ScopedPower) -> f64) -> Option<f64> {
        self.mean_where(&|power| power.in_scope.as_ref().map(&value))
    }

    /// Returns the first measurement at which a request of the scope could pass.
    pub(crate) fn first_in_scope(&self) -> Option<&ScopedPower> {
        let earlier = self.run.earlier.iter().map(|(power, _)| power);
        earlier.chain(&self.run.current).find_map(|power| power.in_scope.as_ref())
    }

    fn mean_where(&self, value: &dyn Fn(&FormalPower) -> Option<f64>) -> Option<f64> {
        let current = self.run.current.iter().map(|power| (power, self.run.n_ticks));
        let periods = self.run.earlier.iter().map(|(power, ticks)| (power, *ticks)).chain(current);
        let values = periods.filter_map(|(power, ticks)| Some((value(power)?, ticks)));
        let (sum, ticks) = values
            .fold((0.0, 0.0), |(sum, all), (value, ticks)| (sum + value * ticks, all + ticks));
        share_of(sum, ticks).map(rounded)
    }
}

/// Rounds a share to ten decimals. This removes the rounding errors of the sums, so that equal
/// power is equal and all power is 1.
fn rounded(share: f64) -> f64 {
    (share * 1e10).round() / 1e10
}
