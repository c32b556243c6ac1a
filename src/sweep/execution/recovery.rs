//! Measures how long an organisation takes to recover from a change, where a scenario's `without`
//! names only changes.
//!
//! One run drifts too much to show a recovery. Each run is therefore paired with the same replicate
//! without the change, and their gap is averaged over the pairs, counting days from the one on
//! which the change first began in each.

use super::run_loop::{RunContext, RunRequest};
use folkmoot_analysis::compare::comparison::LEVEL;
use folkmoot_base::math;
use folkmoot_base::stats::{mean, t_interval};
use folkmoot_base::units::{ChangeId, DAYS_PER_MONTH, Tick, Ticks, distance_squared};
use folkmoot_engine::event::Event;
use folkmoot_engine::metrics::id;
use folkmoot_engine::scenario::{Pays, Scenario};
use folkmoot_engine::world::World;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::columns::{OF_RECOVERY, column_names};
use folkmoot_runs::folder::{Folder, RECOVERY, cell, table};
use folkmoot_runs::variants::Halt;
use folkmoot_runs::{Status, Worker};
use serde::{Deserialize, Serialize};

/// The metrics whose gap is followed.
const METRICS: [&str; 2] = [id::PURPOSE_DISTANCE, id::DELIVERED_VALUE_PER_MONTH];

/// The most pairs of runs, and the most moments kept of each: all gaps are held in memory.
const MAX_PAIRS: u64 = 1_000;
const MAX_MOMENTS: u32 = 2_000;

/// The share of its peak that the gap must stay below.
const RECOVERED_SHARE: f64 = 0.1;

/// How one metric recovers from a change.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Recovery {
    /// `purpose_distance` on each day, or `delivered_value_per_month` in the 30 days before it.
    pub metric: String,
    /// Whether the metric recovered.
    pub status: RecoveryStatus,
    /// Pairs of runs in which the change began.
    pub n: usize,
    /// Days from the beginning of the change until the mean gap stays below a tenth of its peak;
    /// `None` unless it recovered.
    pub recovery_days: Option<f64>,
    /// The mean gap, with the change less without it, where it is largest in size.
    pub peak_gap: Option<f64>,
    /// The mean gap after `followed_days`.
    pub final_gap: Option<f64>,
    /// Days after the beginning of the change that at least half of the pairs reach.
    pub followed_days: Option<f64>,
}

/// What paired runs show of a recovery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RecoveryStatus {
    /// The gap stays below a tenth of its peak for at least the last 30 days.
    Recovered,
    /// The gap ends significantly above a tenth of its peak.
    NotRecovered,
    /// There was a gap, but the runs are too few or too short to tell whether it has closed.
    Unclear,
    /// Even the largest gap is within noise.
    WithinNoise,
    /// The change began in no run.
    NeverBegan,
}

impl RecoveryStatus {
    /// Returns the word in `recovery.csv`.
    fn word(self) -> &'static str {
        match self {
            RecoveryStatus::Recovered => "recovered",
            RecoveryStatus::NotRecovered => "not_recovered",
            RecoveryStatus::Unclear => "unclear",
            RecoveryStatus::WithinNoise => "within_noise",
            RecoveryStatus::NeverBegan => "never_began",
        }
    }
}

/// One run: the value of each of [`METRICS`] after every tick, and when a change under study first
/// began.
#[derive(Default)]
struct Course {
    values: [Vec<f64>; 2],
    began: Option<usize>,
}

/// Simulates the pairs and writes `recovery.csv`, if the scenario asks about changes. `other` is
/// the scenario without them.
pub(super) fn measure(
    request: &RunRequest,
    other: &Scenario,
    folder: &Folder,
    context: &RunContext,
) -> Result<(), Halt> {
    let scenario = request.scenario;
    let stop = context.stop;
    let limit = request.how.limit;
    let changes = &scenario.changes_under_study();
    if changes.is_empty() {
        return Ok(());
    }

    let step = scenario.horizon.0.div_ceil(MAX_MOMENTS).max(1);
    let worker = || {
        let mut workers = [scenario, other]
            .map(|scenario| Worker::new(scenario, stop).without_series().with_limit(limit));
        move |replicate| {
            let [with, without] =
                workers.each_mut().map(|worker| follow(worker, replicate, changes));
            Some(paired_gaps(&with?, &without?, step as usize))
        }
    };
    let pairs = context
        .pool
        .answers(request.replicates.min(MAX_PAIRS), worker)
        .ok_or(Halt::Interruption)?;

    let row = |(at, metric): (usize, &str)| {
        let gaps: Vec<&[f64]> = pairs.iter().flatten().map(|gaps| gaps[at].as_slice()).collect();
        let found = assess(metric, &gaps, scenario.clock.days(Ticks(step)));
        let numbers =
            [found.recovery_days, found.peak_gap, found.final_gap, found.followed_days].map(cell);
        [found.metric, found.status.word().to_owned(), found.n.to_string()]
            .into_iter()
            .chain(numbers)
            .collect::<Vec<String>>()
    };
    let rows = std::iter::once(column_names(OF_RECOVERY).collect())
        .chain(METRICS.into_iter().enumerate().map(row));
    Ok(folder.write(RECOVERY, &table::csv(rows))?)
}

/// Reads `recovery.csv` from a finished folder of this scenario; empty if there is no such table.
pub(super) fn read(folder: &Folder, scenario: &Scenario) -> Result<Vec<Recovery>, Error> {
    let path = folder.path().join(RECOVERY);
    let mut found = Vec::new();
    if !scenario.changes_under_study().is_empty() && path.exists() {
        table::each_row(&path, |row| found.extend(row.deserialize::<Recovery>(None).ok()))?;
    }
    Ok(found)
}

/// Runs a replicate and records its metrics after every tick; `None` if it was interrupted. A run
/// that fails has an empty `Course`.
fn follow(worker: &mut Worker, replicate: u64, changes: &[ChangeId]) -> Option<Course> {
    let mut course = Course::default();
    let run = worker.run_watched(replicate, &mut |world, events| {
        let [distance, delivered] = &mut course.values;
        if events
            .iter()
            .any(|event| matches!(event, Event::ChangeBegan(change) if changes.contains(change)))
        {
            course.began.get_or_insert(distance.len());
        }
        distance.push(math::sqrt(distance_squared(world.course(), world.purpose())));
        if world.now().0 == world.scenario().horizon.0 {
            *delivered = delivered_lately(world);
        }
    })?;
    Some(if run.status == Status::Ok { course } else { Course::default() })
}

/// Returns, for every tick of a run that has ended, the value of the work and purchases completed
/// in the month up to it.
fn delivered_lately(world: &World) -> Vec<f64> {
    let scenario = world.scenario();
    let table = world.proposals();
    let window = ((DAYS_PER_MONTH / scenario.clock.days_per_tick()).round() as usize).max(1);
    let mut delivered = vec![0.0; scenario.horizon.0 as usize];
    for (at, completed) in
        table.completed().iter().enumerate().filter(|(_, completed)| **completed != Tick::NEVER)
    {
        let source = &scenario.version(table.version()[at]).sources[table.source()[at].idx()];
        if matches!(source.pays, Pays::Work(_) | Pays::AtOnce) {
            let value = table.worth()[at] * scenario.value.in_unit(table.size()[at]);
            delivered
                .iter_mut()
                .skip(completed.0 as usize)
                .take(window)
                .for_each(|sum| *sum += value);
        }
    }
    delivered
}

/// Returns each metric's gap at every `step`-th tick from the beginning of the change; `None` if it
/// did not begin or a run failed.
fn paired_gaps(with: &Course, without: &Course, step: usize) -> Option<[Vec<f64>; 2]> {
    let began = with.began.filter(|_| !without.values[0].is_empty())?;
    Some([0, 1].map(|at| {
        with.values[at]
            .iter()
            .zip(&without.values[at])
            .skip(began)
            .step_by(step)
            .map(|(a, b)| a - b)
            .collect()
    }))
}

/// Judges the gaps of one metric, given by pair and by moment, `step_days` apart.
fn assess(metric: &str, gaps: &[&[f64]], step_days: f64) -> Recovery {
    let at = |moment: usize| {
        gaps.iter().filter_map(|pair| pair.get(moment).copied()).collect::<Vec<f64>>()
    };
    let means: Vec<f64> = (0..)
        .map(at)
        .map_while(|values| mean(&values).filter(|_| 2 * values.len() >= gaps.len()))
        .collect();
    let peak = (0..means.len()).max_by(|a, b| means[*a].abs().total_cmp(&means[*b].abs()));

    let mut found = Recovery {
        metric: metric.to_owned(),
        status: RecoveryStatus::NeverBegan,
        n: gaps.len(),
        recovery_days: None,
        peak_gap: peak.map(|peak| means[peak]),
        final_gap: means.last().copied(),
        followed_days: means.len().checked_sub(1).map(|last| last as f64 * step_days),
    };
    let (Some(peak), Some(followed)) = (peak, found.followed_days) else { return found };

    let exceeds = |moment: usize, size: f64, level: f64| {
        let values = at(moment);
        // Pairs that all agree have no interval.
        let half_width = t_interval(&values, level).map_or(0.0, |interval| interval.half_width());
        values.len() > 1 && means[moment].abs() - half_width > size
    };
    let bound = RECOVERED_SHARE * means[peak].abs();
    let days = means
        .iter()
        .rposition(|gap| gap.abs() >= bound)
        .map_or(0.0, |last| (last + 1) as f64 * step_days);

    // The peak is the largest of many gaps, so its level is corrected for about one independent
    // look a week (Bonferroni).
    found.status = if !exceeds(peak, 0.0, 1.0 - (1.0 - LEVEL) / (followed / 7.0).max(1.0)) {
        RecoveryStatus::WithinNoise
    } else if days + DAYS_PER_MONTH <= followed {
        found.recovery_days = Some(days);
        RecoveryStatus::Recovered
    } else if exceeds(means.len() - 1, bound, LEVEL) {
        RecoveryStatus::NotRecovered
    } else {
        RecoveryStatus::Unclear
    };
    found
}

#[cfg(test)]
mod tests {
    use super::RecoveryStatus::{NeverBegan, NotRecovered, Recovered, Unclear, WithinNoise};
    use super::*;

    #[test]
    fn a_gap_has_recovered_once_it_stays_below_a_tenth_of_its_peak() {
        // Ten pairs, 20 days between moments; every other pair lies `noise` above the mean, and the
        // rest as far below.
        let rows: [(&[f64], f64, _, _); 8] = [
            (&[1.0, 0.5, 0.09, 0.0, 0.0], 0.01, Recovered, Some(40.0)),
            (&[-0.2, -1.0, 0.0, 0.2, 0.0, 0.0, 0.0], 0.01, Recovered, Some(80.0)),
            (&[1.0, 0.5, 0.3, 0.3], 0.01, NotRecovered, None),
            (&[1.0, 0.5, 0.3, 0.15], 0.3, Unclear, None),
            (&[1.0, 0.5, 0.3, 0.0], 0.01, Unclear, None),
            (&[1.0, 0.0, 0.0, 0.0], 2.0, WithinNoise, None),
            (&[0.0, 0.0, 0.0, 0.0], 0.0, WithinNoise, None),
            (&[], 0.0, NeverBegan, None),
        ];
        for (means, noise, status, days) in rows {
            let pairs = [noise, -noise]
                .map(|noise| means.iter().map(|gap| gap + noise).collect::<Vec<f64>>());
            let found = assess(
                "x",
                &pairs.iter().map(Vec::as_slice).cycle().take(10).collect::<Vec<_>>(),
                20.0,
            );
            assert_eq!((found.status, found.recovery_days), (status, days), "{means:?}");
        }
    }
}
