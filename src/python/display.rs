//! The summaries, words and plots of runs, as the commands have them.

use crate::errors::from_error;
use crate::scenario::Scenario;
use folkmoot::cli::embedding::opening_of_run;
use folkmoot_base::stats::{self, Summary};
use folkmoot_engine::metrics::{Columns, is_dispute_metric};
use folkmoot_plots::{Chart, Course, Picture, RuleSetSummary};
use folkmoot_runs::folder::{Date, LEVEL, unit};
use folkmoot_runs::quantity::{Quantity, attack_notice};
use pyo3::prelude::*;
use std::collections::BTreeMap;
use std::num::NonZeroUsize;

/// The values of metrics, by id, in the runs that have one.
type Samples = BTreeMap<String, Vec<f64>>;

fn summaries(scenario: &Scenario, samples: &Samples) -> BTreeMap<String, Summary> {
    let columns = Columns::of(&scenario.loaded);
    let summarise = |(id, values): (&String, &Vec<f64>)| {
        let column = columns.all().find(|column| column.id == *id);
        let other = if is_dispute_metric(id) { stats::Kind::Share } else { stats::Kind::Mean };
        let kind = column.map_or(other, |column| column.unit.kind());
        Some((id.clone(), Summary::of(values, kind, LEVEL)?))
    };
    samples.iter().filter_map(summarise).collect()
}

/// Returns the mean, its 95 % interval and the standard deviation of each metric with a value.
#[pyfunction]
pub(crate) fn summarise(
    scenario: &Scenario,
    samples: Samples,
) -> BTreeMap<String, [Option<f64>; 4]> {
    let figures = |it: Summary| {
        [Some(it.mean), it.interval.map(|to| to.low), it.interval.map(|to| to.high), it.sd]
    };
    summaries(scenario, &samples).into_iter().map(|(id, it)| (id, figures(it))).collect()
}

/// Returns the mean and the quantiles of `series.csv`.
#[pyfunction]
pub(crate) fn spread(values: Vec<f64>) -> (Option<f64>, Option<[f64; 5]>) {
    let Date { mean, quantiles, .. } = Date::of(0.0, &values);
    (mean, quantiles)
}

/// Says whether the runs include an attack, and what their unit of value is.
#[pyfunction]
pub(crate) fn conditions(scenario: &Scenario) -> (String, String) {
    (attack_notice(&[&scenario.loaded]), scenario.loaded.describe_value_unit())
}

/// Returns the first grids of `folkmoot run`, as far as these metrics give them.
#[pyfunction]
pub(crate) fn opening(
    scenario: &Scenario,
    samples: Samples,
    n_runs: u64,
    is_given: bool,
    threads: Option<NonZeroUsize>,
) -> String {
    let mean = |id: &str| stats::mean(samples.get(id)?);
    opening_of_run(&scenario.loaded, &mean, n_runs, is_given, threads)
}

/// Returns what readers call a built-in metric, and some of its values with their unit.
#[pyfunction]
pub(crate) fn in_words(scenario: &Scenario, id: &str, values: Vec<f64>) -> (String, Vec<String>) {
    let quantity = Quantity::of(id, &scenario.loaded);
    let levels = values
        .into_iter()
        .map(|it| if it.is_nan() { String::new() } else { quantity.level(it, None) });
    (quantity.label.clone(), levels.collect())
}

fn svg(picture: &Picture) -> PyResult<String> {
    Ok(String::from_utf8_lossy(&picture.draw().map_err(from_error)?.svg()).into_owned())
}

/// Draws the balance of power as SVG.
#[pyfunction]
pub(crate) fn power_plot(scenario: &Scenario, samples: Samples, note: &str) -> PyResult<String> {
    let set =
        RuleSetSummary::new(&scenario.loaded.name, &scenario.loaded, summaries(scenario, &samples));
    svg(&Picture::of_rule_sets(&[set], note, "").remove(0).1)
}

/// Draws metrics over time as SVG, from the values of all runs on each day.
#[pyfunction]
pub(crate) fn time_plot(
    scenario: &Scenario,
    series: Vec<(String, Vec<(f64, Vec<f64>)>)>,
    note: String,
) -> PyResult<String> {
    let loaded = &*scenario.loaded;
    let columns = Columns::of(&scenario.loaded);
    let course = |(id, days): (String, Vec<(f64, Vec<f64>)>)| Course {
        label: folkmoot_base::text::capital(&Quantity::of(&id, loaded).label),
        unit: columns
            .all()
            .find(|it| it.id == id)
            .map_or_else(String::new, |it| unit(it.unit).to_owned()),
        dates: days.iter().map(|(day, values)| Date::of(*day, values)).collect(),
    };
    let title = format!("{}: results over time", loaded.display_name());
    let drawn = Chart::Courses(series.into_iter().map(course).collect());
    svg(&Picture { title, question: String::new(), note, command: "", drawn })
}
