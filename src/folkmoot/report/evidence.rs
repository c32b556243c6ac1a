//! What the finding on a metric rests on: how many runs have a value, and whether differences can
//! be tested.

use super::number_format::value;
use folkmoot_base::stats::{Interval, Method, RankedSetting};
use folkmoot_engine::metrics::Unit;
use folkmoot_engine::scenario::shown;

/// The number of runs behind one metric at each setting.
pub(crate) struct Evidence<'f> {
    /// The metric's name in warnings.
    pub name: &'f str,
    /// For each setting, the number of runs with a value of the metric and the number of runs that
    /// did not fail.
    pub runs: &'f [[usize; 2]],
    /// Names of the levers.
    pub levers: Vec<&'f str>,
    /// The values of the levers at each setting, as stored in the tables.
    pub settings: &'f [Vec<String>],
}

impl Evidence<'_> {
    /// Describes a setting as a list of `lever = value`.
    fn label(&self, setting: usize) -> String {
        let parts = self.levers.iter().zip(&self.settings[setting]);
        parts
            .map(|(name, cell)| format!("{name} = {}", shown(cell)))
            .collect::<Vec<String>>()
            .join(", ")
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
        evidence.name,
        [0, 1].map(|which| evidence.runs.iter().map(|runs| runs[which]).sum()),
        &more,
    )
}

/// Whether there are enough settings and runs to test differences.
pub(crate) fn is_testable(sights: &[RankedSetting]) -> bool {
    sights.len() > 1 && has_replicates(sights)
}

/// Whether any setting has more than one run.
pub(crate) fn has_replicates(sights: &[RankedSetting]) -> bool {
    sights.iter().filter_map(|sight| sight.summary).any(|summary| summary.n > 1)
}

/// Formats an interval in parentheses, with a leading space. Returns an empty string for `None`.
pub(crate) fn interval_text(unit: Option<Unit>, interval: Option<Interval>) -> String {
    let Some(Interval { low, high, method }) = interval else { return String::new() };
    match method {
        Method::ExactBound if low <= 0.0 => format!(" (up to {})", value(unit, high)),
        Method::ExactBound => format!(" (at least {})", value(unit, low)),
        _ => format!(" ({} to {})", value(unit, low), value(unit, high)),
    }
}
