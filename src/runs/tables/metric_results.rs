//! One metric across settings: each result, its difference from the baseline, and which may be
//! best.

use super::adjustment::adjust_for_other_levers;
use super::{Column, Measure, Over, Settings, Tables};
use crate::folder::LEVEL;
use folkmoot_base::stats::{
    Interval, Kind, Paired, RankedSetting, Summary, holm, of_means, quantile_interval,
    rank_settings,
};
use folkmoot_engine::metrics::Unit;
use std::collections::BTreeMap;

/// The baseline and the zone of indifference with which every metric is summarised.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Question {
    /// The setting that all others are compared with.
    pub baseline: usize,
    /// The largest difference that does not matter, from 0 to 1: absolute for a share, and
    /// otherwise a fraction of the baseline's mean.
    pub zone: f64,
}

/// The comparison of a setting with the baseline.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Contrast {
    /// The difference; `None` where the two cannot be compared.
    pub paired: Option<Paired>,
    /// The difference's p value, adjusted by Holm's method for all settings of the metric.
    pub p_holm: Option<f64>,
}

/// A setting's worst mean and largest regret over all worlds.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Worst {
    /// The setting's mean in the world in which it does worst.
    pub mean: f64,
    /// The most by which the setting falls behind the best setting of the same world; at least 0.
    ///
    /// # Source
    /// Savage, "The Theory of Statistical Decision" (1951).
    pub regret: f64,
}

/// The summaries and comparisons of all settings for one metric.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    /// The index of the metric in `Tables::metrics`.
    pub metric: usize,
    /// The summary and rank of each setting, over runs, or over worlds if there are several.
    pub sights: Vec<RankedSetting>,
    /// For each setting, the number of runs with a value, and the number of all runs.
    pub runs: Vec<[usize; 2]>,
    /// By setting: interval of the median.
    pub medians: Vec<Option<Interval>>,
    /// For each setting, its comparison with the baseline; `None` for the baseline itself.
    pub contrasts: Vec<Option<Contrast>>,
    /// By setting: whether it is surely no further from the best than the zone; empty for a metric
    /// without a better side.
    pub near: Vec<bool>,
    /// The worst mean and the largest regret of each setting; empty with only one world, and for a
    /// metric without a better side.
    pub worlds: Vec<Option<Worst>>,
    /// The zone of indifference in the unit of the metric; `None` if there is no mean to take it
    /// from.
    pub zone: Option<f64>,
}

/// Summarises one metric at each setting, ranks the settings, and compares them with the baseline.
/// `values` has one entry per row of the tables.
pub fn summarise_metric(
    tables: &Tables,
    settings: &Settings,
    metric: usize,
    values: &[Option<f64>],
    question: Question,
) -> Answer {
    let held = adjust_for_other_levers(tables, settings, values);
    let measure = &tables.metrics[metric];
    let raw = Column(tables, values);
    let column = Column(tables, &held.values);
    let kind = measure.kind(values.iter().flatten().copied());
    let yes_no = kind == Kind::YesNo;
    let kind = if settings.are_means() { of_means(kind) } else { kind };

    let mut medians = Vec::with_capacity(settings.len());
    let summary = |setting: usize| {
        let (mut summary, units) = settings.summary(&raw, setting, None, kind);
        if let (Over::Draws, Some(summary)) = (settings.over, &mut summary) {
            // The spread of the draws is reported as it is, but their mean is adjusted for the
            // other levers.
            if let Some(mean) = settings.summary(&column, setting, held.error(setting), kind).0 {
                (summary.mean, summary.interval) = (mean.mean, mean.interval);
            }
        }
        medians.push(quantile_interval(&units, 0.5, LEVEL));
        summary
    };
    let summaries: Vec<Option<Summary>> = (0..settings.len()).map(summary).collect();

    let compare = |a: usize, b: usize| held.compare(tables, settings, [a, b], yes_no);
    let more = measure.better.more();
    let sights = rank_settings(&summaries, more, LEVEL, compare);
    let zone = indifference_zone(measure, summaries[question.baseline], question.zone);
    let near = more
        .zip(zone)
        .map_or_else(Vec::new, |(more, zone)| within_zone_of_best(&sights, more, zone));

    let has_worlds = matches!(settings.over, Over::Listed | Over::Worlds);
    Answer {
        metric,
        runs: (0..settings.len())
            .map(|setting| valid_and_total_runs(tables, settings, setting, values))
            .collect(),
        medians,
        contrasts: baseline_contrasts(settings.len(), question.baseline, compare),
        near,
        worlds: more
            .filter(|_| has_worlds)
            .map_or_else(Vec::new, |more| worst_cases(settings, &column, more)),
        sights,
        zone,
    }
}

/// Whether each setting is surely no further behind the best than the zone, and the best no further
/// behind any other.
fn within_zone_of_best(sights: &[RankedSetting], more: bool, zone: f64) -> Vec<bool> {
    // How far a setting may be behind the best, and the best behind it.
    let gaps = |sight: &RankedSetting| {
        sight
            .from_best
            .map(|best| if more { (best.high, -best.low) } else { (-best.low, best.high) })
    };
    let known = || sights.iter().filter(|sight| !sight.best && sight.summary.is_some());
    let is_safe = known().all(|other| gaps(other).is_some_and(|(_, behind)| behind <= zone));
    let is_near = |sight: &RankedSetting| {
        if sight.best { is_safe } else { gaps(sight).is_some_and(|(behind, _)| behind <= zone) }
    };
    sights.iter().map(is_near).collect()
}

/// Returns the worst mean and the largest regret of each setting, over all worlds.
fn worst_cases(settings: &Settings, column: &Column, more: bool) -> Vec<Option<Worst>> {
    let sign = if more { 1.0 } else { -1.0 };
    let scores = |setting: usize| -> Vec<(u64, f64)> {
        settings
            .by_world(column, setting)
            .into_iter()
            .map(|(world, mean)| (world, sign * mean))
            .collect()
    };
    let all: Vec<Vec<(u64, f64)>> = (0..settings.len()).map(scores).collect();
    let mut best: BTreeMap<u64, f64> = BTreeMap::new();
    for (world, score) in all.iter().flatten() {
        let top = best.entry(*world).or_insert(*score);
        *top = top.max(*score);
    }
    let of = |scores: &Vec<(u64, f64)>| {
        let mean = sign * scores.iter().map(|(_, score)| *score).reduce(f64::min)?;
        let regret = scores.iter().map(|(world, score)| best[world] - score).fold(0.0, f64::max);
        Some(Worst { mean, regret })
    };
    all.iter().map(of).collect()
}

fn valid_and_total_runs(
    tables: &Tables,
    settings: &Settings,
    setting: usize,
    values: &[Option<f64>],
) -> [usize; 2] {
    let rows = || settings.points(setting).flat_map(|(_, point)| &tables.point_rows[point]);
    [rows().filter(|(_, row)| values[*row].is_some()).count(), rows().count()]
}

fn indifference_zone(measure: &Measure, baseline: Option<Summary>, zone: f64) -> Option<f64> {
    match measure.unit {
        Some(Unit::Share | Unit::YesNo) => Some(zone),
        _ => baseline.map(|summary| zone * summary.mean.abs()),
    }
}

fn baseline_contrasts(
    n: usize,
    baseline: usize,
    compare: impl Fn(usize, usize) -> Option<Paired>,
) -> Vec<Option<Contrast>> {
    let of = |setting: usize| {
        (setting != baseline).then(|| Contrast { paired: compare(baseline, setting), p_holm: None })
    };
    let mut all: Vec<Option<Contrast>> = (0..n).map(of).collect();
    let p = |contrast: &Contrast| contrast.paired.and_then(|paired| paired.p);
    let asked: Vec<f64> = all.iter().flatten().filter_map(p).collect();
    let open = all.iter_mut().flatten().filter(|contrast| p(contrast).is_some());
    open.zip(holm(&asked)).for_each(|(contrast, adjusted)| contrast.p_holm = Some(adjusted));
    all
}

impl Answer {
    /// Returns the index of the setting with the best mean.
    pub fn best(&self) -> Option<usize> {
        self.sights.iter().position(|sight| sight.best)
    }

    /// Returns the setting whose largest regret over the worlds is smallest, with that regret;
    /// `None` if no regrets were computed.
    pub fn least_regret(&self) -> Option<(usize, f64)> {
        let known = self
            .worlds
            .iter()
            .enumerate()
            .filter_map(|(setting, worst)| Some((setting, (*worst)?.regret)));
        known.min_by(|a, b| a.1.total_cmp(&b.1))
    }
}
