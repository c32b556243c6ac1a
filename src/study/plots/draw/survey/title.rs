//! The title of a sweep plot: one sentence, claiming only what the runs support.

use super::notation_and_suffix;
use crate::plots::survey::{Response, Survey, in_common};
use folkmoot_model::metrics::Better;

/// What the settings do to the first metric that tells them apart, else to the first.
pub(crate) fn title(survey: &Survey) -> String {
    let tells = |seen: &&Response| seen.best().is_some() && seen.n_best() < survey.settings.len();
    let metrics = survey.plotted_metrics();
    metrics
        .iter()
        .find(tells)
        .or(metrics.first())
        .map_or_else(String::new, |seen| best_setting_title(survey, seen))
}

/// What the settings do to a metric.
fn best_setting_title(survey: &Survey, seen: &Response) -> String {
    let name = seen.measure.shown();
    let n = survey.settings.len();
    let Some(best) = seen.best().filter(|_| n > 1) else { return metric_range_title(survey, seen) };
    let end = if seen.measure.better == Better::Up { "highest" } else { "lowest" };
    let words = survey.words(best);
    match seen.n_best() {
        1 => format!("{name}: {end} with {words}"),
        all if all == n => format!("{name}: no significant difference between the {n} settings"),
        some => {
            let good: Vec<bool> =
                seen.sights.iter().map(|sight| sight.best || sight.rivals).collect();
            let levers: Vec<&str> = survey.levers.iter().map(|lever| lever.name.as_str()).collect();
            match in_common(&levers, &survey.settings, &good) {
                Some((same, open)) => format!("{name}: {end} with {same}, whatever {open}"),
                None => {
                    format!("{name}: {end} with {words}; {} more not significantly worse", some - 1)
                }
            }
        }
    }
}

/// From where to where a metric goes.
fn metric_range_title(survey: &Survey, seen: &Response) -> String {
    let name = seen.measure.shown();
    let means = seen.sights.iter().filter_map(|sight| Some(sight.summary?.mean));
    let (measure, _) = notation_and_suffix(seen.measure.unit);
    let shown = |value: f64| {
        super::super::number::with_places(measure.factor * value, measure.places) + measure.suffix
    };
    let low = means.clone().fold(f64::INFINITY, f64::min);
    let high = means.fold(f64::NEG_INFINITY, f64::max);
    match (low.is_finite(), survey.settings.len()) {
        (false, _) => format!("{name}: no value"),
        (true, 1) => format!("{name}: {}", shown(low)),
        (true, _) => {
            format!("{name}: from {} to {} with {}", shown(low), shown(high), survey.names())
        }
    }
}
