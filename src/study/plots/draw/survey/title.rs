//! The title of a sweep plot: one sentence, claiming only what the runs support.

use super::notation_and_suffix;
use crate::plots::draw::number::with_places;
use crate::plots::survey::{Response, Survey, in_common, is_same_everywhere};
use folkmoot_model::metrics::Better;

/// What the settings do to the first metric that tells them apart, else to the first.
pub(crate) fn title(survey: &Survey) -> String {
    let seen = telling_metric(survey).or(survey.plotted_metrics().first());
    seen.map_or_else(String::new, |seen| best_setting_title(survey, seen))
}

/// Returns the title of a map, whose frames show where the best settings are: how much they gain
/// over the rules of today, or else over the worst setting.
pub(crate) fn map_title(survey: &Survey) -> String {
    let Some(seen) = telling_metric(survey) else { return title(survey) };
    let name = seen.measure.shown();
    let [low, high] = mean_range(seen);
    let [best, worst] = if seen.measure.better == Better::Up { [high, low] } else { [low, high] };
    let [best, worst] = [best, worst].map(|mean| format_mean(seen, mean));

    let present = survey.present.map(|setting| seen.sights[setting]);
    let Some((sight, summary)) = present.and_then(|sight| Some((sight, sight.summary?))) else {
        return format!("{name}: {best} at best, {worst} at worst");
    };
    let today = format_mean(seen, summary.mean);
    if sight.best {
        return format!("{name}: {today} today, and no setting is better");
    }
    let doubt = if sight.rivals { ", which could be chance" } else { "" };
    format!("{name}: {today} today, {best} at best{doubt}")
}

/// Returns the first metric that tells the settings apart.
fn telling_metric(survey: &Survey) -> Option<&Response> {
    let tells = |seen: &&Response| seen.best().is_some() && seen.n_best() < survey.settings.len();
    survey.plotted_metrics().iter().find(tells)
}

/// What the settings do to a metric.
fn best_setting_title(survey: &Survey, seen: &Response) -> String {
    let name = seen.measure.shown();
    let n = survey.settings.len();
    if is_same_everywhere(&seen.sights) {
        return format!("{name}: the same for every setting of {}", survey.names());
    }

    let Some(best) = seen.best().filter(|_| n > 1) else { return metric_range_title(survey, seen) };
    let end = if seen.measure.better == Better::Up { "highest" } else { "lowest" };
    let words = survey.words(best);
    match seen.n_best() {
        1 => format!("{name}: {end} with {words}"),
        all if all == n => format!(
            "{name}: no significant difference between the {n} settings of {}",
            survey.names()
        ),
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
    let shown = |mean: f64| format_mean(seen, mean);
    let [low, high] = mean_range(seen);
    match (low.is_finite(), survey.settings.len()) {
        (false, _) => format!("{name}: no value"),
        (true, 1) => format!("{name}: {}", shown(low)),
        (true, _) => {
            format!("{name}: from {} to {} with {}", shown(low), shown(high), survey.names())
        }
    }
}

/// Returns the least and the largest mean of any setting; they are infinite if none has a value.
fn mean_range(seen: &Response) -> [f64; 2] {
    let means = seen.sights.iter().filter_map(|sight| Some(sight.summary?.mean));
    [means.clone().fold(f64::INFINITY, f64::min), means.fold(f64::NEG_INFINITY, f64::max)]
}

fn format_mean(seen: &Response, mean: f64) -> String {
    let (notation, _) = notation_and_suffix(seen.measure.unit);
    with_places(notation.factor * mean, notation.places) + notation.suffix
}
