//! Finds the leads that only the end of the run explains.
//!
//! ```text
//!   as stated    |-- requests arrive --|
//!   wound down   |-- requests arrive --|-- those under way are decided, paid and finished --|
//! ```
//!
//! A slower rule set has more under way on the last day. It has then decided, spent, delivered and
//! lost less, under any assumptions, although its wait costs none of these. So some runs are made
//! both ways, and a lead that is gone after the wind-down does not count.
//!
//! # Why not a longer run
//! New requests would keep the queue full, and a fixed grant would run out under every rule set,
//! which hides real differences. All rule sets get the same time to wind down, so that their rates
//! and totals stay comparable.

use super::verdict::Gap;
use super::{Batch, Checker, FIRST_REPLICATE, StatedDifference};
use crate::compare::LEVEL;
use folkmoot_base::stats::paired;
use folkmoot_base::units::{Tick, Ticks};
use folkmoot_base::written::Length;
use folkmoot_engine::metrics::{can_rest_on_last_day, time_to_wind_down};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::variants::{Halt, Sample, Variant};

/// Runs of each rule set with each ending. Both endings share all days up to the horizon, so few
/// runs show what the wind-down changes.
const N_RUNS: u64 = 32;

/// The same runs of each rule set with two endings.
pub(super) struct Endings {
    as_stated: Vec<Sample>,
    wound_down: Vec<Sample>,
}

impl Checker<'_> {
    /// Runs the rule sets with both endings, for those of `metrics` that can rest on the last day.
    /// Returns `None` if none can, or if a scenario is too large to run for longer.
    pub(super) fn run_endings(&self, metrics: &[String]) -> Result<Option<Endings>, Halt> {
        let mut metrics = metrics.to_vec();
        metrics.retain(|id| can_rest_on_last_day(id));
        if metrics.is_empty() {
            return Ok(None);
        }

        let days = |it: &Scenario| it.clock.days(time_to_wind_down(it));
        let days = self.scenarios.iter().map(days).fold(0.0, f64::max);
        let mut winding_down = Vec::new();
        for (set, scenario) in self.scenarios.iter().enumerate() {
            let Some(longer) = with_wind_down(scenario, days) else { return Ok(None) };
            winding_down.push((set, longer));
        }

        let run = |scenarios: &[(usize, Scenario)]| {
            let replicates = FIRST_REPLICATE..FIRST_REPLICATE + N_RUNS;
            let threads = self.threads;
            (self.measure)(&Batch { scenarios, metrics: Some(&metrics), replicates, threads })
        };
        let stated: Vec<_> = self.scenarios.iter().cloned().enumerate().collect();
        Ok(Some(Endings { as_stated: run(&stated)?, wound_down: run(&winding_down)? }))
    }
}

/// Returns the scenario with so many further days in which it winds down; `None` if that exceeds
/// the size limits.
fn with_wind_down(scenario: &Scenario, days: f64) -> Option<Scenario> {
    let clock = scenario.clock;
    let horizon = scenario.horizon + Ticks((days / clock.days_per_tick()).round() as u32);
    let length = Length(u64::from(horizon.0) * clock.tick_ms);

    let edit = ("horizon".to_owned(), format!("\"{length}\""));
    let mut longer = Variant::new(scenario, &[edit])?.scenario;
    longer.winds_down_at = Some(Tick(0) + scenario.horizon);
    Some(longer)
}

impl Endings {
    /// Returns the same runs with a quantity that is computed from the metrics of each sample.
    pub(super) fn derive(&self, derive: &dyn Fn(&Sample) -> Sample) -> Endings {
        Endings {
            as_stated: self.as_stated.iter().map(derive).collect(),
            wound_down: self.wound_down.iter().map(derive).collect(),
        }
    }

    /// Returns whether the wind-down takes away most of a stated lead, by more than noise, and
    /// leaves no more than the threshold.
    pub(super) fn explain(&self, finding: &StatedDifference) -> bool {
        if !can_rest_on_last_day(&finding.metric) {
            return false;
        }

        let before = leads_by_run(finding, &self.as_stated);
        let after = leads_by_run(finding, &self.wound_down);
        let both = before.into_iter().zip(after).filter_map(|(before, after)| before.zip(after));
        let (before, after): (Vec<f64>, Vec<f64>) = both.unzip();
        let Some(change) = paired(&before, &after, LEVEL) else { return false };

        let stated = finding.stated();
        let lead = in_thresholds(stated.difference.abs(), stated);
        let fall = -change.difference;
        let noise = change.error.map_or(0.0, |error| 2.0 * error.size);
        change.b <= 1.0 && fall >= lead / 2.0 && fall > noise
    }
}

/// Returns by how many thresholds the side that is ahead as stated leads in each run; `None` for a
/// run without a value on both sides.
fn leads_by_run(finding: &StatedDifference, samples: &[Sample]) -> Vec<Option<f64>> {
    let [first, second] = finding.pair.map(|set| &samples[set]);
    let Some(gap) = finding.gap_between(first, second) else { return Vec::new() };

    let sign = finding.stated().sign();
    let runs = first.column(&finding.metric).zip(second.column(&finding.metric));
    runs.map(|(a, b)| Some(in_thresholds(sign * (b? - a?), gap))).collect()
}

/// Divides a difference by the threshold of a gap. A relative threshold is 0 where both levels are.
fn in_thresholds(difference: f64, gap: Gap) -> f64 {
    if gap.threshold > 0.0 { difference / gap.threshold } else { 0.0 }
}
