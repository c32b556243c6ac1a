//! `folkmoot metrics`: lists the registered metrics, or the columns of one scenario.

use super::{Failure, Output, number_format};
use folkmoot_engine::metrics::{self, Better, Column, Columns, Unit};
use folkmoot_runs::folder::{direction, unit, when};
use serde_json::Value;
use std::path::PathBuf;

const EXAMPLES: &str = "\
Examples:
  folkmoot metrics                    a table of all metrics
  folkmoot metrics --json             [{id, unit, better, when, definition, source}, ...]
  folkmoot new partnership
  folkmoot metrics partnership.toml   the metric columns of this scenario's result tables

`better` gives the preferred direction; `-` marks a descriptive metric, which has none.
`when`: `run` metrics have one value per run, `run and series` metrics also have one at each
reporting date. An id with `<group>`, `<kind>` or `<change>` becomes one column for each group, kind
of decision or change. The metrics from `amendments` on are columns only of scenarios in which rules
or members change; `passed_share_<kind>` and the four after it need `[facts]`. The last five take a staged dispute, and are columns only of sweeps that
name them.";

/// List the metrics with their units, preferred directions and definitions
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// List the metric columns of this scenario
    scenario: Option<PathBuf>,
    /// Print one JSON array instead of a table
    #[arg(long)]
    pub json: bool,
}

/// Lists the metrics.
///
/// # Errors
/// What is wrong with the scenario.
pub(crate) fn run(args: &Args) -> Result<(), Failure> {
    let entries: Vec<Entry> = match &args.scenario {
        Some(path) => {
            Columns::of(&super::scenario::load(path, &[])?).all().map(column_entry).collect()
        }
        None => {
            let always =
                metrics::all().map(metric_entry).chain(metrics::families().map(metric_entry));
            always
                .chain(metrics::optional().map(metric_entry))
                .chain(metrics::optional_families().map(metric_entry))
                .chain(folkmoot_engine::metrics::staged_metrics().map(metric_entry))
                .collect()
        }
    };
    let objects =
        entries.iter().map(|entry| FIELD_NAMES.into_iter().zip(entry.clone()).collect::<Value>());
    // Sources are for programs: a table has no room for them.
    let rows = std::iter::once(FIELD_NAMES.map(str::to_owned))
        .chain(entries.clone())
        .map(|[cells @ .., _]| cells);
    Output::new(args.json, || number_format::aligned_table(rows), || objects.collect::<Value>())
        .print()
}

/// The fields listed for each metric.
const FIELD_NAMES: [&str; 6] = ["id", "unit", "better", "when", "definition", "source"];

/// One metric's values of [`FIELD_NAMES`].
type Entry = [String; 6];

fn build_entry(
    id: &str,
    in_unit: Unit,
    better: Better,
    has_series: bool,
    definition: &str,
    source: &str,
) -> Entry {
    [id, unit(in_unit), direction(better), when(has_series), definition, source].map(str::to_owned)
}

fn metric_entry<F: Copy>(metric: &metrics::Metric<F>) -> Entry {
    build_entry(
        metric.id,
        metric.unit,
        metric.better,
        metric.value.at_date().is_some(),
        metric.definition,
        metric.source,
    )
}

fn column_entry(column: &Column) -> Entry {
    build_entry(
        &column.id,
        column.unit,
        column.better,
        column.has_series(),
        &column.definition,
        column.source,
    )
}
