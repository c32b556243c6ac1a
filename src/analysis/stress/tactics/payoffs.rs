//! What the groups get in each run of an edited scenario, and how two such samples differ.

use crate::stress::attack_summary::LEVEL;
use crate::stress::{Episode, Halt, Mean, PlanEvaluator};
use folkmoot_base::random::Key;
use folkmoot_base::stats::{Paired, mean, paired};
use folkmoot_engine::metrics::{benefit_id, id};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::command_line::Edit;
use folkmoot_runs::variants::{Sample, Variant};
use std::ops::Range;

/// The most edited scenarios that are in memory at once. One with many versions takes megabytes.
const MAX_PREPARED: usize = 32;

/// A change is measured against at least this share of the groups' mean absolute benefit, since a
/// group's own may be near zero.
const MIN_BASE: f64 = 0.25;

/// By run: the benefit of each group, the value delivered and the wait; NaN for no value. A
/// scenario that is invalid has no runs.
#[derive(Clone, Default)]
pub(super) struct Payoffs(Vec<Vec<f64>>);

impl Payoffs {
    /// Runs the rules after each list of edits.
    pub(super) fn measure(
        lab: &mut PlanEvaluator,
        rules: &Scenario,
        edits: &[Vec<Edit>],
        replicates: &Range<u64>,
    ) -> Result<Vec<Payoffs>, Halt> {
        let benefits = rules.groups.iter().map(|group| benefit_id(&group.name));
        let metrics: Vec<_> = benefits
            .chain([id::DELIVERED_VALUE_PER_MONTH, id::WAIT_BY_MONEY_DAYS].map(str::to_owned))
            .collect();

        let mut all = Vec::new();
        for edits in edits.chunks(MAX_PREPARED) {
            let Key(key) =
                Key::of(&format!("{:?}{edits:?}{replicates:?}", Key::of(&rules.resolved)));
            let episodes = lab.journalled(key, |lab| {
                let variants = lab.in_parallel(edits, |edits| Variant::new(rules, edits));
                let valid = variants.iter().flatten().map(|variant| &variant.scenario).collect();
                let mut samples = lab.sample(valid, &metrics, replicates.clone())?.into_iter();
                let episodes = |variant: &Option<Variant>| {
                    variant.as_ref().and_then(|_| samples.next()).map_or_else(Vec::new, to_episodes)
                };
                Ok(variants.iter().map(episodes).collect())
            })?;

            let values = |run: &Episode| run.metrics.iter().copied().map(f64::from_bits).collect();
            all.extend(episodes.iter().map(|runs| Payoffs(runs.iter().map(values).collect())));
        }
        Ok(all)
    }

    /// Returns a hash of all values, which is equal for samples with identical runs.
    pub(super) fn fingerprint(&self) -> Key {
        self.0.iter().flatten().fold(Key::NONE, |key, value| key.nth(value.to_bits()))
    }

    /// Returns the mean of a column over the runs that have a value.
    pub(super) fn level(&self, column: usize) -> Option<f64> {
        mean(&self.0.iter().map(|run| run[column]).filter(|it| !it.is_nan()).collect::<Vec<_>>())
    }

    /// Returns the paired difference `after` minus `self` in the mean of some columns; `None`
    /// without a column or a run.
    pub(super) fn difference(&self, after: &Payoffs, columns: &[usize]) -> Option<Paired> {
        let of = |run: &Vec<f64>| {
            columns.iter().map(|column| run[*column]).sum::<f64>() / columns.len() as f64
        };
        let pairs = self.0.iter().map(of).zip(after.0.iter().map(of));
        let (before, after): (Vec<f64>, Vec<f64>) =
            pairs.filter(|(a, b)| !(a + b).is_nan()).unzip();
        paired(&before, &after, LEVEL)
    }
}

fn to_episodes(sample: Sample) -> Vec<Episode> {
    let bits = |values: Vec<Option<f64>>| {
        values.iter().map(|it| it.unwrap_or(f64::NAN).to_bits()).collect()
    };
    sample
        .runs
        .into_iter()
        .map(|(_, values)| Episode { metrics: bits(values), ..Episode::default() })
        .collect()
}

/// The levels with sincere members, against which changes are measured.
pub(super) struct Yardstick {
    /// The absolute mean of each group's benefit, and then of the value delivered.
    levels: Vec<f64>,
    /// The groups' mean absolute benefit.
    pub scale: f64,
}

impl Yardstick {
    pub(super) fn of(sincere: &Payoffs, n_groups: usize) -> Yardstick {
        let levels: Vec<_> =
            (0..=n_groups).map(|column| sincere.level(column).unwrap_or(0.0).abs()).collect();
        Yardstick { scale: mean(&levels[..n_groups]).unwrap_or(0.0), levels }
    }

    /// Returns the change in the mean of some columns, as a share of its sincere level.
    pub(super) fn change(&self, [before, after]: [&Payoffs; 2], columns: &[usize]) -> Option<Mean> {
        let paired = before.difference(after, columns)?;
        let level = mean(&columns.iter().map(|column| self.levels[*column]).collect::<Vec<_>>())?;
        // Where sincere members get nothing done, only the new level can be a base.
        let base = Some(level.max(MIN_BASE * self.scale))
            .filter(|it| *it > 0.0)
            .unwrap_or(paired.b.abs().max(f64::MIN_POSITIVE));
        let (low, high) =
            paired.interval.map_or((paired.difference, paired.difference), |it| (it.low, it.high));
        Some(Mean { mean: paired.difference / base, low: low / base, high: high / base })
    }
}
