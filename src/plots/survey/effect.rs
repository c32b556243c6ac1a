//! What the levers do to a metric, judged by the thresholds of a comparison and worded once for
//! screens and plots.
//!
//! With common random numbers almost any difference is significant, so significance alone ranks
//! nothing. No setting is called best: the one with the shortest wait may be the one that pays
//! nothing.

use super::{Lever, Response, Survey, SweepContext, THEFTS, is_same_everywhere};
use folkmoot_analysis::amendments::two_digits;
use folkmoot_base::format::{self, count_with};
use folkmoot_base::stats::RankedSetting;
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::{Unit, id, is_dispute_metric, is_formal_power};
use folkmoot_runs::quantity::{Scale, Threshold, note_of, rounded_money, score_in_words};
use folkmoot_runs::tables::Measure;
use std::collections::BTreeSet;

const MAX_NAMED_VALUES: usize = 3;
/// The fewest runs of two settings from which it is no chance if they lie wholly apart.
const MIN_RUNS_TO_BE_APART: usize = 5;

/// A setting with its mean.
#[derive(Clone, Copy)]
struct SettingMean {
    setting: usize,
    mean: f64,
}

impl Response {
    /// The threshold of a whole number that is counted from the rules.
    pub(super) const EXACT_THRESHOLD: f64 = 0.5;

    /// Builds the response of a metric from its ranked settings.
    pub fn new(measure: Measure, sights: Vec<RankedSetting>, context: &SweepContext) -> Response {
        let mut response = Response {
            label: context
                .side_measure(&measure.id)
                .and_then(|it| it.label.clone())
                .or_else(|| {
                    (measure.id == id::REQUEST_WAIT_DAYS).then(|| context.time.name().to_owned())
                })
                .unwrap_or_else(|| measure.shown()),
            threshold: 0.0,
            is_exact: false,
            omitted: Vec::new(),
            measure,
            sights,
            runs: Vec::new(),
            courses: Vec::new(),
            trends: Vec::new(),
        };

        // Any difference in a count is real. Without a unit, nobody knows what is small.
        if response.measure.id == id::UNPREVENTABLE_SPENDING {
            response.is_exact = true;
            response.threshold = Response::EXACT_THRESHOLD;
        } else if let Some((unit, range)) = response.measure.unit.zip(response.range()) {
            response.threshold =
                Threshold::of(&response.measure.id, unit, context.paid_in).at(range);
        }
        response
    }

    pub(crate) fn mean(&self, setting: usize) -> Option<f64> {
        Some(self.sights[setting].summary?.mean)
    }

    fn extremes(&self) -> Option<[SettingMean; 2]> {
        let settings = 0..self.sights.len();
        let means =
            settings.filter_map(|setting| Some(SettingMean { setting, mean: self.mean(setting)? }));
        let by_mean = |one: &SettingMean, other: &SettingMean| one.mean.total_cmp(&other.mean);
        Some([means.clone().min_by(by_mean)?, means.max_by(by_mean)?])
    }

    /// Returns the lowest and the highest mean; `None` if no run has a value.
    pub(crate) fn range(&self) -> Option<[f64; 2]> {
        Some(self.extremes()?.map(|it| it.mean))
    }

    /// Returns the difference between the highest and the lowest mean, as a multiple of the
    /// threshold.
    pub(crate) fn size(&self) -> f64 {
        self.range().map_or(0.0, |[low, high]| (high - low) / self.threshold.max(f64::MIN_POSITIVE))
    }

    /// Returns whether some settings differ significantly, and by more than the threshold.
    pub fn counts(&self) -> bool {
        if self.are_extremes_apart() {
            return true;
        }
        if self.best().is_some() {
            return (0..self.sights.len())
                .any(|at| self.mean(at).is_some() && !self.is_near_best(at));
        }

        self.size() > 1.0
            && (self.is_exact || self.sights.iter().any(|sight| sight.is_above_lowest))
    }

    /// Returns whether nearly every run of the highest setting lies far above nearly every run of
    /// the lowest. With few runs, a test that allows for all pairs of settings misses even that.
    fn are_extremes_apart(&self) -> bool {
        let Some(extremes) = self.extremes() else { return false };
        let [Some(low), Some(high)] = extremes.map(|it| self.sights[it.setting].summary) else {
            return false;
        };
        self.threshold > 0.0
            && low.n.min(high.n) >= MIN_RUNS_TO_BE_APART
            && high.q05 - low.q95 > self.threshold
    }

    /// Returns whether a setting is the best, or behind it by chance or by too little to count.
    pub(crate) fn is_near_best(&self, setting: usize) -> bool {
        let best = self.best().and_then(|best| self.mean(best));
        self.sights[setting].rivals || best.is_some_and(|best| self.is_close_to(best, setting))
    }

    fn is_close_to(&self, value: f64, setting: usize) -> bool {
        self.mean(setting).is_some_and(|mean| (mean - value).abs() <= self.threshold)
    }
}

impl Survey {
    /// Says in a few sentences what the levers do to a metric.
    pub fn describe_effect(&self, seen: &Response) -> String {
        let range = self.describe_range(seen);
        match self.describe_extremes(seen) {
            Some(extremes) => format!("{range}. It is {extremes}."),
            None => format!("{range}."),
        }
    }

    /// Returns whether a metric has values that hardly differ between the settings.
    pub fn is_still(&self, seen: &Response) -> bool {
        let n_known = seen.sights.iter().filter(|sight| sight.summary.is_some()).count();
        n_known > 1 && n_known + seen.omitted.len() == seen.sights.len() && seen.size() <= 1.0
    }

    /// Names some metrics that hardly differ between the settings, with their levels; empty without
    /// any.
    pub fn describe_still(&self, metrics: &[&Response]) -> String {
        let describe =
            |seen: &&Response| Some(format!("{}, {}", seen.label, self.span(seen, seen.range()?)));
        let parts: Vec<String> = metrics.iter().filter_map(describe).collect();
        if parts.is_empty() {
            return String::new();
        }
        format!("About the same {}: {}.", describe_scope(metrics), parts.join("; "))
    }

    /// Says how far a metric moves, without a full stop.
    pub fn describe_range(&self, seen: &Response) -> String {
        let label = capital(&seen.label);
        let Some(range) = seen.range() else { return format!("{label}: no run has a value") };
        let span = self.span(seen, range);

        let known: Vec<usize> =
            (0..seen.sights.len()).filter(|at| seen.mean(*at).is_some()).collect();
        match known[..] {
            [_] if seen.sights.len() == 1 => return format!("{label}: {span}"),
            [only] => {
                return format!(
                    "{label}: {span} {}; the other settings have no value",
                    self.condition(only)
                );
            }
            _ if is_same_everywhere(&seen.sights) => {
                return format!("{label}: {span} under every setting");
            }
            _ if seen.size() <= 0.5 => {
                return format!("{label}: about the same {}, {span}", describe_scope(&[seen]));
            }
            _ if seen.size() <= 1.0 => {
                return format!("{label}: {span}, little or no change");
            }
            _ => {}
        }

        // No theft without a thief says nothing about the present rules.
        let is_theft = THEFTS.contains(&seen.measure.id.as_str());
        let present = self.present.filter(|at| !(is_theft && self.honest_settings.contains(at)));

        let mut text = format!("{label}: {span}");
        if is_theft && seen.measure.unit == Some(Unit::Share) {
            text += &format!(" {}", note_of(&seen.measure.id));
        }
        if let Some(mean) = present.and_then(|at| seen.mean(at))
            && !(seen.is_index() && seen.measure.id != id::WORK_AFTER_EXIT_SHARE)
        {
            text += &format!(" ({} {})", self.level(seen, mean), self.context.present_word);
        }
        if !seen.is_exact && seen.sights.iter().filter_map(|it| it.summary).all(|it| it.n == 1) {
            text += ", but one run per setting is too few to compare";
        } else if !seen.counts() {
            text += ", but the differences are not reliable";
        }
        text
    }

    /// Returns `lowest with a = 1, and highest with a = 2`; `None` unless the difference counts.
    pub(crate) fn describe_extremes(&self, seen: &Response) -> Option<String> {
        if !seen.counts() {
            return None;
        }
        match seen.extremes()?.map(|it| self.describe_extreme(seen, it)) {
            [Some(low), Some(high)] => Some(format!("lowest {low}, and highest {high}")),
            [Some(low), None] => Some(format!("lowest {low}")),
            [None, high] => Some(format!("highest {}", high?)),
        }
    }

    /// Names the settings that are close to an extreme, by the values of a single lever if that is
    /// enough. Returns `None` if most settings are as close as those that it would name.
    fn describe_extreme(&self, seen: &Response, extreme: SettingMean) -> Option<String> {
        let all = 0..self.settings.len();
        let is_close = |at: &usize| seen.is_close_to(extreme.mean, *at);

        let mut words = self.condition(extreme.setting);
        let mut n_named = 1;
        for (lever, Lever { name, .. }) in self.levers.iter().enumerate() {
            let value = |at: usize| &self.settings[at][lever];
            let too_far: BTreeSet<&String> =
                all.clone().filter(|at| !is_close(at)).map(value).collect();
            let covered: Vec<&String> =
                all.clone().map(value).filter(|it| !too_far.contains(it)).collect();
            if covered.len() <= n_named || too_far.contains(value(extreme.setting)) {
                continue;
            }

            let values: Vec<String> = format::distinct(covered.iter().copied().cloned());
            if values.len() <= MAX_NAMED_VALUES {
                let (mut parts, values): (Vec<String>, Vec<String>) =
                    values.into_iter().partition(|it| self.phrases.contains(it));
                if !values.is_empty() {
                    parts.push(format!("with {name} = {}", format::joined(&values, "or")));
                }
                words = parts.join(" or ");
                n_named = covered.len();
            }
        }

        match all.filter(is_close).count() - n_named {
            0 => Some(words),
            n if 2 * n >= self.settings.len() => None,
            n => {
                let others = count_with(n, "other setting is", "other settings are");
                Some(format!("{words} ({others} close)"))
            }
        }
    }

    pub(crate) fn span(&self, seen: &Response, range: [f64; 2]) -> String {
        format::distinct(range.map(|mean| self.level(seen, mean))).join(" to ")
    }

    /// Formats a mean of a metric for a sentence.
    pub fn level(&self, seen: &Response, mean: f64) -> String {
        let id = &seen.measure.id;
        match seen.measure.unit.map(|unit| Scale::of(unit, &self.context.currency)) {
            Some(Scale::Money(currency)) if seen.is_exact => {
                rounded_money(&currency, two_digits(mean) as f64)
            }
            _ if seen.is_index() || seen.is_exact => format::fixed(mean, 0),
            Some(Scale::Share) if is_dispute_metric(id) || is_formal_power(id) => {
                format::whole_percent(mean)
            }
            None | Some(Scale::Number | Scale::Index) => score_in_words(mean),
            Some(scale) => scale.level(mean, None, 0),
        }
    }
}

/// Names the settings at which some metrics are shown.
fn describe_scope(metrics: &[&Response]) -> &'static str {
    let is_whole = metrics.iter().all(|seen| seen.omitted.is_empty());
    if is_whole { "under every setting" } else { "wherever requests pass" }
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_base::stats::{Kind, Summary, paired, rank_settings};
    use folkmoot_runs::plan::Role;
    use folkmoot_runs::tables::Settings;

    /// Describes a metric with these runs at the values 0, 1, ... of one lever.
    fn describe(id: &str, runs: &[&[f64]]) -> String {
        let measure = Measure::of(id);
        let summaries: Vec<_> =
            runs.iter().map(|values| Summary::of(values, Kind::Mean, 0.95)).collect();
        let sights = rank_settings(&summaries, measure.better.more(), 0.95, |a, b| {
            paired(runs[a], runs[b], 0.95)
        });

        let cells: Vec<[String; 1]> = (0..runs.len()).map(|at| [at.to_string()]).collect();
        let points = cells.iter().map(|it| (&it[..], None));
        let settings = Settings::sorted((&[Some(Role::Lever)], &[0]), points, true);

        let context = SweepContext::default();
        let metrics = vec![Response::new(measure, sights, &context)];
        let survey = Survey::new(&[["a", "a"]], &settings, metrics, context).for_readers();
        survey.describe_effect(&survey.metrics[0])
    }

    const LOW: &[f64] = &[0.20, 0.201, 0.199];
    const FOUR_POINTS_MORE: &[f64] = &[0.24, 0.2411, 0.2389];
    const SIX_POINTS_MORE: &[f64] = &[0.26, 0.2611, 0.2589];
    const HIGH: &[f64] = &[0.90, 0.902, 0.898];

    #[test]
    fn settings_are_named_only_if_their_difference_is_significant_and_above_the_threshold() {
        let table: [(&[&[f64]], &str); 9] = [
            (&[LOW, FOUR_POINTS_MORE], "20 % to 24 %, little or no change."),
            (
                &[LOW, SIX_POINTS_MORE],
                "20 % to 26 %. It is lowest with a = 0, and highest with a = 1.",
            ),
            (
                &[LOW, FOUR_POINTS_MORE, HIGH],
                "20 % to 90 %. It is lowest with a = 0 or 1, and highest with a = 2.",
            ),
            (&[LOW, &[0.21; 3]], "about the same under every setting, 20 % to 21 %."),
            (&[&[0.2], &[0.9]], "20 % to 90 %, but one run per setting is too few to compare."),
            (&[LOW, LOW], "20 % under every setting."),
            (&[LOW], "20 %."),
            (&[&[], LOW], "20 % with a = 1; the other settings have no value."),
            (&[&[], &[]], "no run has a value."),
        ];

        // The first has a better side, and the second has none.
        for id in ["formal_power_top", "stop_share_funders"] {
            for (runs, expected) in table {
                assert_eq!(
                    describe(id, runs),
                    format!("{}: {expected}", capital(&Measure::of(id).shown()))
                );
            }
        }
    }

    #[test]
    fn no_setting_is_called_the_highest_if_most_are_as_high() {
        let text = describe("stop_share_funders", &[LOW, HIGH, HIGH, HIGH, HIGH]);
        assert!(text.ends_with("It is lowest with a = 0."), "{text}");
    }

    #[test]
    fn a_large_difference_within_the_noise_names_no_setting() {
        let runs = [LOW, &[0.0, 0.3, 0.9]];
        assert!(
            describe("formal_power_top", &runs)
                .ends_with("20 % to 40 %, but the differences are not reliable.")
        );
        assert!(
            describe("stop_share_funders", &runs)
                .ends_with("20 % to 40 %, but the differences are not reliable.")
        );
    }

    #[test]
    fn useful_work_is_an_index_unless_none_is_done() {
        let index = describe("followed_value_per_month", &[LOW, HIGH]);
        assert!(index.starts_with("Useful work (100 at most): 22 to 100."), "{index}");

        let none = describe("followed_value_per_month", &[&[-1.0, -1.1], &[0.0, 0.0]]);
        assert!(none.starts_with("Useful work: "), "{none}");
    }
}
