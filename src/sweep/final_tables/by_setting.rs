//! Tables derived from a result folder: results by setting, and differences from the baseline.

use folkmoot_runs::folder::column_names;
use folkmoot_runs::folder::columns::{OF_CONTRASTS, OF_SUMMARY, OF_WORST};
use folkmoot_runs::folder::summary::{cells, paired_difference_cells};
use folkmoot_runs::folder::{cell, table, unit};
use folkmoot_runs::tables::{Answer, Settings, Tables};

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
