//! Recovers the context of a sweep from its result folder: the present rules, the attack and the
//! alerts.

use folkmoot_base::stats::mean;
use folkmoot_engine::scenario::Scenario;
use folkmoot_plots::survey::{Response, Survey, SweepContext};
use folkmoot_runs::tables::{Settings, Tables};
use folkmoot_sweep::origin::Origin;
use std::collections::BTreeMap;
use std::path::Path;

/// Reads the inputs of the sweep that wrote a folder; `None` for any other tables.
pub(crate) fn sweep_origin(folder: &Path, tables: &Tables) -> Option<Origin> {
    if tables.axes.is_empty() { None } else { Origin::of(folder).ok() }
}

/// Rebuilds the context of a sweep from its stored plan and tables. Without an `origin`, the
/// context has at most the attack of the folder's scenario: the rest of a report needs only the
/// tables.
pub(crate) fn stored_context(
    folder: &Path,
    origin: Option<&Origin>,
    tables: &Tables,
) -> SweepContext {
    let Some(origin) = origin else {
        return match Scenario::load_of_any_size(&folder.join("scenario.toml"), &[]) {
            Ok(scenario) if tables.axes.is_empty() => SweepContext::of_scenario(&scenario),
            _ => SweepContext::default(),
        };
    };
    let metrics: Vec<usize> = (0..tables.metrics.len())
        .filter(|at| SweepContext::reads(&tables.metrics[*at].id))
        .collect();
    let Ok(columns) = tables.values(&metrics) else {
        return SweepContext::default();
    };

    let points = tables.points.iter().enumerate();
    let stored: BTreeMap<usize, usize> =
        points.filter_map(|(at, it)| Some((origin.place(&it.id)?, at))).collect();
    SweepContext::new(&origin.plan, &|point, id| {
        let column = &columns[metrics.iter().position(|at| tables.metrics[*at].id == id)?];
        let values: Vec<f64> =
            tables.rows_of(*stored.get(&point)?).filter_map(|row| column[row]).collect();
        mean(&values)
    })
}

/// Builds a survey of `metrics` over the given settings, without a heading.
pub(crate) fn survey_of(
    tables: &Tables,
    settings: &Settings,
    metrics: Vec<Response>,
    context: SweepContext,
) -> Survey {
    let axes = settings.by.iter().map(|axis| &tables.axes[*axis]);
    let axes: Vec<[&str; 2]> = axes.map(|axis| [axis.path.as_str(), &axis.name]).collect();
    Survey::new(&axes, settings, metrics, context)
}
