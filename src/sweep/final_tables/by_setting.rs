//! Tables derived from a result folder: results by setting, and differences from the baseline.

use crate::folder::column_names;
use crate::folder::columns::{OF_CONTRASTS, OF_SUMMARY, OF_WORST};
use crate::folder::summary::cells;
use crate::folder::{cell, table, unit};
use crate::tables::{Answer, Settings, Tables};
use folkmoot_base::stats::Paired;

/// Returns `summary.csv` as a sweep writes it, with a row per point and metric. Without axes, it
/// has the form of a single scenario's summary. `settings` must group by all axes.
pub fn summary(tables: &Tables, settings: &Settings, answers: &[Answer]) -> Vec<u8> {
    let has_points = !settings.by.is_empty();
    let point = has_points.then(|| "point".to_owned()).into_iter();
    let header = point.chain(axis_column_names(tables, settings)).chain(column_names(OF_SUMMARY));
    let rows = setting_metric_pairs(settings, answers).map(|(setting, answer)| {
        let point =
            has_points.then(|| tables.points[settings.first[setting]].id.clone()).into_iter();
        point.chain(summary_cells(tables, settings, setting, answer)).collect()
    });
    table::csv(std::iter::once(header.collect::<Vec<String>>()).chain(rows))
}

/// Returns `settings.csv`: a row per setting of the levers and metric, over all worlds.
pub fn settings(tables: &Tables, settings: &Settings, answers: &[Answer]) -> Vec<u8> {
    let header = axis_column_names(tables, settings)
        .chain(column_names(OF_SUMMARY))
        .chain(column_names(OF_WORST));
    let rows = setting_metric_pairs(settings, answers).map(|(setting, answer)| {
        let worst = answer.worlds.get(setting).copied().flatten();
        let worst = [worst.map(|worst| worst.mean), worst.map(|worst| worst.regret)];
        summary_cells(tables, settings, setting, answer).chain(worst.map(cell)).collect()
    });
    table::csv(std::iter::once(header.collect::<Vec<String>>()).chain(rows))
}

/// Returns `contrasts.csv`: the difference from the baseline, with a row per other setting and
/// metric.
pub fn contrasts(
    tables: &Tables,
    settings: &Settings,
    answers: &[Answer],
    baseline: usize,
) -> Vec<u8> {
    let header = axis_column_names(tables, settings).chain(column_names(OF_CONTRASTS));
    let base = settings.words(tables, baseline);
    let rows = setting_metric_pairs(settings, answers).filter_map(|(setting, answer)| {
        let contrast = answer.contrasts[setting]?;
        let measure = &tables.metrics[answer.metric];
        let mut row = settings.cells[setting].clone();
        row.extend([base.clone(), measure.id.clone(), measure.unit.map_or("", unit).to_owned()]);
        let [difference, probable] = paired_difference_cells(contrast.paired, contrast.p_holm);
        row.extend(difference.into_iter().chain(probable));
        row.push(answer.sights[setting].standing().unwrap_or_default().to_owned());
        row.push(
            answer.near.get(setting).map_or("", |near| if *near { "yes" } else { "no" }).to_owned(),
        );
        Some(row)
    });
    table::csv(std::iter::once(header.collect::<Vec<String>>()).chain(rows))
}

/// Yields each setting's index with the results of each metric, setting by setting.
fn setting_metric_pairs<'a>(
    settings: &Settings,
    answers: &'a [Answer],
) -> impl Iterator<Item = (usize, &'a Answer)> {
    (0..settings.len()).flat_map(move |setting| answers.iter().map(move |answer| (setting, answer)))
}

/// Returns the key paths of the axes that distinguish the settings, as column names.
fn axis_column_names(tables: &Tables, settings: &Settings) -> impl Iterator<Item = String> {
    settings.by.iter().map(move |&axis| tables.axes[axis].path.clone())
}

/// Returns the cells of a summary row: the setting's values, then the statistics of one metric.
fn summary_cells(
    tables: &Tables,
    settings: &Settings,
    setting: usize,
    answer: &Answer,
) -> impl Iterator<Item = String> {
    let measure = &tables.metrics[answer.metric];
    let word = measure.unit.map_or("", unit);
    let summary = answer.sights[setting].summary.as_ref();
    settings.cells[setting].clone().into_iter().chain(cells(
        &measure.id,
        word,
        summary,
        answer.medians[setting],
    ))
}

/// Formats a paired difference as two groups of cells: the number of pairs, both means, the
/// difference and its interval; then the variance ratio, and the raw and adjusted p values.
pub(crate) fn paired_difference_cells(
    paired: Option<Paired>,
    p_holm: Option<f64>,
) -> [Vec<String>; 2] {
    let of = |value: fn(&Paired) -> Option<f64>| cell(paired.as_ref().and_then(value));
    let n = paired.map_or(0, |paired| paired.n).to_string();
    let means = [
        of(|paired| Some(paired.a)),
        of(|paired| Some(paired.b)),
        of(|paired| Some(paired.difference)),
    ];
    let ends = [of(|paired| Some(paired.interval?.low)), of(|paired| Some(paired.interval?.high))];
    let probable = vec![of(|paired| paired.variance_ratio), of(|paired| paired.p), cell(p_holm)];
    [std::iter::once(n).chain(means).chain(ends).collect(), probable]
}
