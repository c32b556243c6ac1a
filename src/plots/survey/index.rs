//! Shows useful work and value for money as indices. The base is 100 by definition, so the other
//! settings get the interval of their paired ratio to the base.

use super::{Response, Survey};
use crate::RuleSetSummary;
use folkmoot_base::stats::{Interval, RankedSetting, Summary};
use folkmoot_engine::metrics::{Unit, id};
use folkmoot_runs::tables::{Settings, Values};
use std::collections::BTreeMap;

/// By the id of each metric that is shown as an index, the result of [`paired_intervals`].
pub type IndexIntervals = BTreeMap<String, Vec<Option<Interval>>>;

/// The present rules are no base of an index if another setting gets so many times as much done.
const MAX_RATIO_TO_BASE: f64 = 5.0;

/// Returns the setting that is 100: the present one, or else the highest. `None` if no mean is
/// positive, or there is nothing to compare.
fn base_setting(sights: &[RankedSetting], present: Option<usize>) -> Option<usize> {
    let mean = |at: usize| sights[at].summary.map_or(0.0, |it| it.mean);
    let highest = (0..sights.len()).max_by(|one, other| mean(*one).total_cmp(&mean(*other)))?;
    if sights.len() == 1 || mean(highest) <= 0.0 {
        return None;
    }

    match present {
        Some(present) if MAX_RATIO_TO_BASE * mean(present) >= mean(highest) => Some(present),
        _ => Some(highest),
    }
}

/// Returns the interval of each setting's ratio to the base of the index, in the unit of the
/// setting's mean. Returns nothing if the runs are not paired.
pub fn paired_intervals(
    settings: &Settings,
    values: &impl Values,
    sights: &[RankedSetting],
    present: Option<usize>,
) -> Vec<Option<Interval>> {
    let Some(base) = base_setting(sights, present) else { return Vec::new() };
    if !settings.are_paired() {
        return Vec::new();
    }

    let interval = |at: usize| {
        let paired = settings.compare(values, [base, at], false)?;
        let Interval { low, high, method } = paired.interval?;
        let [own, base] = [sights[at].summary?, sights[base].summary?];
        let [own_sd, base_sd] = [own.sd?, base.sd?];

        // The variance of `own - ratio * base`, from those of the two and of their difference.
        let ratio = own.mean / base.mean;
        let error = paired.error?.size;
        let of_difference = error * error * paired.n as f64;
        let variance = (1.0 - ratio) * own_sd * own_sd
            + (ratio - 1.0) * ratio * base_sd * base_sd
            + ratio * of_difference;

        let half = (high - low) / 2.0 * (variance / of_difference).sqrt();
        (half > 0.0).then_some(Interval { low: own.mean - half, high: own.mean + half, method })
    };
    (0..sights.len()).map(interval).collect()
}

impl Survey {
    /// Turns useful work, value for money and useful work after an exit into indices.
    pub(super) fn make_indices(&mut self) {
        for seen in &mut self.metrics {
            if seen.measure.id == id::WORK_AFTER_EXIT_SHARE {
                seen.rescale(1.0, "if it stays");
            }
        }

        for seen in self.metrics.iter_mut().filter(|seen| is_relative(&seen.measure.id)) {
            let paired = self.index_intervals.get(&seen.measure.id).map_or(&[][..], Vec::as_slice);
            let Some(base) = base_setting(&seen.sights, self.present) else { continue };

            for (sight, interval) in seen.sights.iter_mut().zip(paired) {
                if let Some(summary) = &mut sight.summary {
                    summary.interval = *interval;
                }
            }
            let word =
                if Some(base) == self.present { &self.context.present_word } else { "at most" };
            seen.rescale(seen.mean(base).expect("the base has a positive mean"), word);

            for (set, sight) in self.rule_sets.iter_mut().zip(&seen.sights) {
                set.metrics
                    .extend(sight.summary.map(|summary| (seen.measure.id.clone(), summary.into())));
            }
        }
    }
}

/// Returns whether a metric has no unit that a reader knows, so that one setting stands for 100.
pub fn is_relative(id: &str) -> bool {
    RuleSetSummary::WORK.contains(&id) || id == id::VALUE_FOR_MONEY
}

impl Response {
    /// Returns whether the values are an index around 100.
    pub fn is_index(&self) -> bool {
        // A single setting has no base.
        let has_base = is_relative(&self.measure.id) && self.sights.len() > 1;
        (has_base || self.measure.id == id::WORK_AFTER_EXIT_SHARE)
            && self.measure.unit == Some(Unit::Score)
    }

    /// Returns whether the values measure useful work.
    pub(crate) fn is_work(&self) -> bool {
        RuleSetSummary::WORK.contains(&self.measure.id.as_str())
    }

    /// Scales all values so that `base` becomes 100. `word` follows that number in the label.
    fn rescale(&mut self, base: f64, word: &str) {
        let factor = 100.0 / base;
        self.label += &format!(" (100 {word})");
        self.measure.unit = Some(Unit::Score);
        self.threshold *= factor;

        let of_trends =
            self.trends.iter_mut().flat_map(|it| &mut it.bins).map(|(_, summary)| summary);
        for summary in self.sights.iter_mut().filter_map(|it| it.summary.as_mut()).chain(of_trends)
        {
            scale(summary, factor);
        }
        self.runs.iter_mut().flatten().for_each(|value| *value *= factor);
        self.courses.iter_mut().flatten().for_each(|date| *date = date.times(factor));
    }
}

fn scale(summary: &mut Summary, factor: f64) {
    let Summary { n: _, mean, sd, interval, q05, q25, q50, q75, q95 } = summary;
    let ends = interval.iter_mut().flat_map(|Interval { low, high, .. }| [low, high]);
    for value in [mean, q05, q25, q50, q75, q95].into_iter().chain(sd).chain(ends) {
        *value *= factor;
    }
}
