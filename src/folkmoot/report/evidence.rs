//! Summarises in one sentence how settings affect a metric: the best, how certain that is, and the
//! other extreme.

use super::number_format::{value, with_unit};
use crate::export::survey::{in_common, is_same_everywhere};
use crate::metrics::{Better, Unit};
use crate::scenario::shown;
use crate::stats::{Interval, Method, RankedSetting, Summary};
use crate::tables::Measure;

/// A metric at all settings.
pub(crate) struct Evidence<'f> {
    /// What it is.
    pub measure: &'f Measure,
    /// One per setting.
    pub sights: &'f [RankedSetting],
    /// By setting: runs with a value of the metric, and all that did not fail.
    pub runs: &'f [[usize; 2]],
    /// Names of the levers.
    pub levers: Vec<&'f str>,
    /// Their values as they are stored in the tables, by setting.
    pub settings: &'f [Vec<String>],
}

impl Evidence<'_> {
    /// A setting in words.
    fn label(&self, setting: usize) -> String {
        let parts = self.levers.iter().zip(&self.settings[setting]);
        parts
            .map(|(name, cell)| format!("{name} = {}", shown(cell)))
            .collect::<Vec<String>>()
            .join(", ")
    }

    /// The mean of a setting, and of how many runs it is where not all have a value.
    fn fmt_mean(&self, setting: usize) -> String {
        let Some(summary) = self.sights[setting].summary else { return "no value".to_owned() };
        let [known, all] = self.runs[setting];
        let part = if known < all { format!(" in {known} of {all} runs") } else { String::new() };
        format!(
            "{}{}{part}",
            with_unit(self.measure.unit, summary.mean),
            interval_text(self.measure.unit, summary.interval)
        )
    }

    /// The settings with the least and the largest mean; `None` where no run has a value.
    fn extreme_settings(&self) -> Option<[(usize, Summary); 2]> {
        let means = || {
            self.sights
                .iter()
                .enumerate()
                .filter_map(|(setting, sight)| Some((setting, sight.summary?)))
        };
        let by_mean = |a: &(usize, Summary), b: &(usize, Summary)| a.1.mean.total_cmp(&b.1.mean);
        Some([means().min_by(by_mean)?, means().max_by(by_mean)?])
    }
}

/// Warns that only some runs have a value of a metric, with details in `more`; `None` if all have
/// one.
pub(crate) fn missing_values_warning(
    id: &str,
    [known, all]: [usize; 2],
    more: &str,
) -> Option<String> {
    let mind = "the result describes only those runs, which may not be typical";
    (known < all).then(|| format!("{id} has a value in {known} of {all} runs{more}: {mind}"))
}

/// The largest difference between settings, in the share of runs with a value, that is not
/// mentioned.
const SHARE_TOLERANCE: f64 = 0.1;

/// Warns of missing values over all settings, and names the two extreme settings if they differ
/// much.
pub(crate) fn coverage_warning(evidence: &Evidence) -> Option<String> {
    let share = |setting: &usize| {
        evidence.runs[*setting][0] as f64 / evidence.runs[*setting][1].max(1) as f64
    };
    let by_share = |a: &usize, b: &usize| share(a).total_cmp(&share(b));
    let least = (0..evidence.runs.len()).min_by(by_share)?;
    let most = (0..evidence.runs.len()).max_by(by_share)?;
    let of = |setting: usize| {
        format!(
            "{} of {} with {}",
            evidence.runs[setting][0],
            evidence.runs[setting][1],
            evidence.label(setting)
        )
    };
    let differ = share(&most) - share(&least) > SHARE_TOLERANCE;
    let more = if differ { format!(" ({}, {})", of(least), of(most)) } else { String::new() };
    missing_values_warning(
        &evidence.measure.id,
        [0, 1].map(|which| evidence.runs.iter().map(|runs| runs[which]).sum()),
        &more,
    )
}

/// Returns the finding and any warning, a line each.
pub(crate) fn finding_lines(evidence: &Evidence) -> String {
    let warning = coverage_warning(evidence)
        .map_or_else(String::new, |warning| format!("warning: {warning}\n"));
    format!("{}\n{warning}", describe_finding(evidence))
}

/// Whether there are enough settings and runs to test differences.
pub(crate) fn is_testable(sights: &[RankedSetting]) -> bool {
    sights.len() > 1 && has_replicates(sights)
}

/// Whether any setting has more than one run.
pub(crate) fn has_replicates(sights: &[RankedSetting]) -> bool {
    sights.iter().filter_map(|sight| sight.summary).any(|summary| summary.n > 1)
}

/// What settings do to the metric.
fn describe_finding(evidence: &Evidence) -> String {
    let Measure { id, unit, better, .. } = evidence.measure;
    let n = evidence.sights.len();
    let Some(ends) = evidence.extreme_settings() else {
        return format!("{id}: no run has a value.");
    };
    if n == 1 {
        return format!("{id}: {}.", evidence.fmt_mean(0));
    }
    if is_same_everywhere(evidence.sights) {
        return format!("{id}: the same under every setting, {}.", evidence.fmt_mean(0));
    }
    let spread = || {
        let [low, high] = ends.map(|(setting, _)| {
            format!("{} with {}", evidence.fmt_mean(setting), evidence.label(setting))
        });
        format!("{id}: from {low} to {high}.")
    };
    if !is_testable(evidence.sights) {
        return spread() + " One run per setting is too few to test differences.";
    }
    let Some(best) = evidence.sights.iter().position(|sight| sight.best) else { return spread() };
    if evidence.sights.iter().filter(|sight| sight.summary.is_some()).count() == 1 {
        return format!(
            "{id}: {} with {}; the other settings have no value.",
            evidence.fmt_mean(best),
            evidence.label(best)
        );
    }
    let all_best = evidence.sights.iter().filter(|sight| sight.best || sight.rivals).count();
    let head =
        format!("{id} ({} is better)", if *better == Better::Up { "higher" } else { "lower" });
    let words = evidence.label(best);
    let mean = evidence.fmt_mean(best);
    let last = worst_setting(evidence).map_or_else(String::new, |last| {
        format!("; {} is worst, {}", evidence.label(last), evidence.fmt_mean(last))
    });
    match all_best {
        1 => format!("{head}: {words} is best, {mean}{last}."),
        all if all == n => {
            let none = "no setting is significantly worse than the best";
            match ends.map(|(_, summary)| with_unit(*unit, summary.mean)) {
                [low, high] if low == high => format!("{head}: {none}; all are about {mean}."),
                [low, high] => format!("{head}: {none}; their means range from {low} to {high}."),
            }
        }
        some => {
            let good: Vec<bool> =
                evidence.sights.iter().map(|sight| sight.best || sight.rivals).collect();
            let values: Vec<Vec<String>> = evidence
                .settings
                .iter()
                .map(|row| row.iter().map(|cell| shown(cell)).collect())
                .collect();
            if let Some((same, open)) = in_common(&evidence.levers, &values, &good) {
                return format!(
                    "{head}: {same} is best regardless of {open}, {mean} with {words}{last}."
                );
            }
            format!(
                "{head}: {some} of {n} settings are not significantly worse than the best, which is {words}, {mean}{last}."
            )
        }
    }
}

/// The setting whose mean lies furthest from the best, if it is significantly worse.
fn worst_setting(evidence: &Evidence) -> Option<usize> {
    let sign = evidence.measure.better.more().map(|more| if more { 1.0 } else { -1.0 })?;
    let score = |setting: &usize| {
        evidence.sights[*setting].summary.map_or(f64::INFINITY, |summary| sign * summary.mean)
    };
    let last = (0..evidence.sights.len()).min_by(|a, b| score(a).total_cmp(&score(b)))?;
    (!evidence.sights[last].best && !evidence.sights[last].rivals).then_some(last)
}

/// An interval in brackets with a space before; nothing without one.
pub(crate) fn interval_text(unit: Option<Unit>, interval: Option<Interval>) -> String {
    let Some(Interval { low, high, method }) = interval else { return String::new() };
    match method {
        Method::ExactBound if low <= 0.0 => format!(" (up to {})", value(unit, high)),
        Method::ExactBound => format!(" (at least {})", value(unit, low)),
        _ => format!(" ({} to {})", value(unit, low), value(unit, high)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stats::{Kind, paired, rank_settings};

    fn told(settings: &[&[f64]], better: Better) -> String {
        let summaries: Vec<Option<Summary>> =
            settings.iter().map(|values| Summary::of(values, Kind::Mean, 0.95)).collect();
        let sights = rank_settings(&summaries, better.more(), 0.95, |idx, best| {
            paired(settings[idx], settings[best], 0.95)
        });
        let cells: Vec<Vec<String>> =
            (0..settings.len()).map(|setting| vec![setting.to_string()]).collect();
        let runs: Vec<[usize; 2]> = settings.iter().map(|values| [values.len(); 2]).collect();
        let measure = Measure {
            id: "m".to_owned(),
            unit: Some(Unit::Count),
            better,
            definition: String::new(),
        };
        describe_finding(&Evidence {
            measure: &measure,
            sights: &sights,
            runs: &runs,
            levers: vec!["a"],
            settings: &cells,
        })
    }

    #[test]
    fn the_sentence_says_no_more_than_the_runs_tell() {
        let low: &[f64] = &[1.0, 1.2, 0.8];
        let high: &[f64] = &[9.2, 8.8, 9.0];
        let like: &[f64] = &[1.1, 1.0, 0.9];
        for (settings, better, expected) in [
            (
                vec![low, high],
                Better::Down,
                "m (lower is better): a = 0 is best, 1.00 (0.50 to 1.50); a = 1 is worst, 9.00 (8.50 to 9.50).",
            ),
            (
                vec![low, high],
                Better::Up,
                "m (higher is better): a = 1 is best, 9.00 (8.50 to 9.50); a = 0 is worst, 1.00 (0.50 to 1.50).",
            ),
            (
                vec![low, like],
                Better::Down,
                "m (lower is better): no setting is significantly worse than the best; all are about 1.00 (0.50 to 1.50).",
            ),
            (
                vec![low, high],
                Better::Neither,
                "m: from 1.00 (0.50 to 1.50) with a = 0 to 9.00 (8.50 to 9.50) with a = 1.",
            ),
            (
                vec![&[1.0], &[2.0]],
                Better::Down,
                "m: from 1.00 with a = 0 to 2.00 with a = 1. One run per setting is too few to test differences.",
            ),
            (vec![low, low], Better::Down, "m: the same under every setting, 1.00 (0.50 to 1.50)."),
            (vec![low], Better::Down, "m: 1.00 (0.50 to 1.50)."),
            (vec![&[], &[]], Better::Down, "m: no run has a value."),
        ] {
            assert_eq!(told(&settings, better), expected);
        }
        let some = told(&[low, like, high], Better::Down);
        assert!(
            some.starts_with(
                "m (lower is better): 2 of 3 settings are not significantly worse than the best"
            ),
            "{some}"
        );
    }
}
