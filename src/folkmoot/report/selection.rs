//! Resolves the metrics and axes that a user names to those of the result tables.

use super::{invalid, number_format::distinct};
use folkmoot_engine::metrics::{Better, missing_metric_hint};
use folkmoot_engine::scenario::did_you_mean;
use folkmoot_runs::error::Error;
use folkmoot_runs::plan::REPORTED;
use folkmoot_runs::tables::{Settings, Tables};

/// Returns the indices of the named metrics; `all` selects every metric.
///
/// With none named, falls back to the metrics that the experiment reports, then to the usual ones,
/// then to the first few for which higher or lower is better.
///
/// # Errors
/// When a named metric is not in the tables, or the tables have no metrics.
pub(crate) fn select_metrics(tables: &Tables, asked: &[String]) -> Result<Vec<usize>, Error> {
    if asked.iter().any(|id| id == "all") {
        return Ok((0..tables.metrics.len()).collect());
    }

    let found = asked
        .iter()
        .map(|id| find_metric(tables, "--metrics", id))
        .collect::<Result<Vec<usize>, Error>>()?;

    let known =
        |ids: &[&str]| ids.iter().filter_map(|id| tables.metric(id)).collect::<Vec<usize>>();
    let reported: Vec<&str> = tables.about.reported.iter().map(String::as_str).collect();
    let directed = || {
        (0..tables.metrics.len())
            .filter(|&metric| tables.metrics[metric].better != Better::Neither)
            .take(4)
    };
    let any = || (0..tables.metrics.len()).take(4);
    let choices = [
        distinct(found),
        distinct(known(&reported)),
        known(&REPORTED),
        directed().collect(),
        any().collect(),
    ];

    let hint = "`folkmoot metrics` lists what can be measured";
    let found = choices.into_iter().find(|metrics| !metrics.is_empty());
    found.ok_or_else(|| invalid("runs.csv", "no column of numbers", "at least one metric", hint))
}

/// Returns the index of a metric; `place` is where it was named.
///
/// # Errors
/// When the tables have no such metric; the error suggests a similar id. Also when the column holds
/// text; the error then quotes its first word.
pub(crate) fn find_metric(tables: &Tables, place: &str, id: &str) -> Result<usize, Error> {
    if let Some(metric) = tables.metric(id) {
        return Ok(metric);
    }
    let is_axis = tables.axes.iter().any(|axis| axis.path == id);
    if !is_axis {
        tables.refuse_words(id)?;
    }
    let known: Vec<&str> = tables.metrics.iter().map(|metric| metric.id.as_str()).collect();
    let hint = suggest_similar(
        id,
        &known,
        "the header of `runs.csv` lists them; `folkmoot metrics` defines them",
    );
    let found = if is_axis { format!("the axis `{id}`") } else { format!("`{id}`") };
    Err(invalid(place, &found, "a metric in the result tables", &hint))
}

/// Returns the indices of the named axes.
///
/// # Errors
/// When a name matches no axis, or several.
pub(crate) fn find_axes(
    tables: &Tables,
    place: &str,
    asked: &[String],
) -> Result<Vec<usize>, Error> {
    let axis = |word: &String| tables.axis(word).ok_or_else(|| tables.no_axis(place, word));
    Ok(distinct(asked.iter().map(axis).collect::<Result<Vec<usize>, Error>>()?))
}

/// Groups the runs by the named axes, or by all levers if none is named.
///
/// # Errors
/// As [`find_axes`] and [`Settings::of`].
pub(crate) fn group_settings(tables: &Tables, by: &[String]) -> Result<Settings, Error> {
    Settings::of(
        tables,
        &if by.is_empty() { tables.levers() } else { find_axes(tables, "--by", by)? },
    )
}

/// Returns a hint that names the most similar known id, or `otherwise` if none is similar.
pub(crate) fn suggest_similar(id: &str, known: &[&str], otherwise: &str) -> String {
    if let Some(hint) = missing_metric_hint(id) {
        return hint.to_owned();
    }
    did_you_mean(id, known).unwrap_or_else(|| otherwise.to_owned())
}
