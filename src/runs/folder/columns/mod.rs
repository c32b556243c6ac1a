//! `columns.csv`: the data dictionary for every table. Metrics come from their registry; other
//! columns are defined in `fixed_column_rows`.

pub(super) mod definition;
pub(super) mod fixed;
mod power;

pub use definition::column_names;
pub use fixed::{OF_BOXES, OF_PEELING};
pub use fixed::{
    OF_CONTRASTS, OF_HONEST_SUMMARY, OF_RECOVERY, OF_RUNS, OF_SERIES, OF_STAGES, OF_SUMMARY,
    OF_WITHOUT, OF_WORST,
};
pub use power::{OF_AUTHORITY, OF_SIDES, OF_VOTING_POWER};

use super::file_names::{
    AUTHORITY, RAW, RECOVERY, RUNS, SERIES, SIDES, TIMING, VOTING_POWER, WITHOUT_ATTACK,
    WITHOUT_HONEST,
};
use super::{CONTRASTS, POINTS, SEED, SETTINGS, STAGES, SUMMARY, WITHOUT, table};
use crate::plan::{AxisHead, Plan, Role};
use definition::{COUNT, Definition};
use fixed::{OF_RAW, OF_TIMING};
use folkmoot_base::text::guarded;
use folkmoot_engine::metrics::{Better, Column, Columns, StageCounts, Unit};
use folkmoot_engine::scenario::{Scale, Scenario, quantity};
use std::collections::BTreeSet;

/// The column names of `columns.csv` itself.
const HEADER: [&str; 7] = ["file", "column", "unit", "direction", "definition", "range", "role"];

/// Returns the name of a unit in the tables.
pub fn unit(unit: Unit) -> &'static str {
    match unit {
        Unit::Share => "share",
        Unit::YesNo => "0 or 1",
        Unit::Days => "days",
        Unit::Hours => "hours",
        Unit::Count => "count",
        Unit::PerMonth => "per 30 days",
        Unit::MeritPerMonth => "merit per 30 days",
        Unit::Score => "score",
        Unit::Money => "money",
        Unit::Distance => "distance",
    }
}

/// Returns the word for the direction in which a metric is better: `up`, `down` or `-`.
pub fn direction(better: Better) -> &'static str {
    match better {
        Better::Up => "up",
        Better::Down => "down",
        Better::Neither => "-",
    }
}

/// Says whether a metric has one value per run, or a time series too.
pub fn when(has_series: bool) -> &'static str {
    if has_series { "run and series" } else { "run" }
}

/// Describes the range of values that a metric of this unit can have.
pub fn range(unit: Unit) -> &'static str {
    match unit {
        Unit::Share => "0 to 1",
        Unit::YesNo => "0 or 1",
        Unit::Days | Unit::Hours | Unit::Count | Unit::PerMonth | Unit::Money | Unit::Distance => {
            "0 and up"
        }
        Unit::MeritPerMonth | Unit::Score => "any",
    }
}

/// Parses the name of a unit, as `unit` writes it.
pub fn unit_of(word: &str) -> Option<Unit> {
    Unit::ALL.into_iter().find(|known| unit(*known) == word)
}

/// Parses a direction, as `direction` writes it. Any unknown word means neither.
pub fn direction_of(word: &str) -> Better {
    [Better::Up, Better::Down]
        .into_iter()
        .find(|known| direction(*known) == word)
        .unwrap_or(Better::Neither)
}

type Row = [String; 7];

/// Returns `columns.csv` for a scenario. `raw` says whether the time series of every run is kept.
pub fn columns(scenario: &Scenario, raw: bool) -> Vec<u8> {
    run_columns_csv(scenario, &Columns::of(scenario).all().cloned().collect::<Vec<Column>>(), raw)
}

/// Returns `columns.csv` for runs of a scenario that record these metrics.
pub fn run_columns_csv(scenario: &Scenario, columns: &[Column], raw: bool) -> Vec<u8> {
    let mut rows = vec![HEADER.map(str::to_owned)];
    for (file, part) in
        [(RUNS, OF_RUNS), (SERIES, OF_SERIES), (SUMMARY, OF_SUMMARY), (TIMING, OF_TIMING)]
    {
        rows.extend(fixed_column_rows(file, part));
    }
    let count = |&(name, definition)| {
        [STAGES, name, COUNT[0], "", definition, COUNT[1], "statistic"].map(str::to_owned)
    };
    rows.extend(fixed_column_rows(STAGES, OF_STAGES).chain(StageCounts::COLUMNS.iter().map(count)));
    rows.extend(
        fixed_column_rows(AUTHORITY, OF_AUTHORITY)
            .chain(fixed_column_rows(VOTING_POWER, OF_VOTING_POWER)),
    );
    rows.extend(fixed_column_rows(SIDES, OF_SIDES));

    if !scenario.without.is_empty() {
        rows.extend(fixed_column_rows(WITHOUT, OF_WITHOUT));
    }
    if scenario.organisation.adversary.is_some() {
        rows.extend(fixed_column_rows(SUMMARY, OF_HONEST_SUMMARY));
        rows.extend(fixed_column_rows(WITHOUT_ATTACK, OF_WITHOUT));
    }
    if scenario.studies_rule_under_attack() {
        rows.extend(fixed_column_rows(WITHOUT_HONEST, OF_WITHOUT));
    }
    if !scenario.changes_under_study().is_empty() {
        rows.extend(fixed_column_rows(RECOVERY, OF_RECOVERY));
    }

    rows.extend(columns.iter().map(metric_row));
    if raw {
        rows.extend(raw_series_rows(columns.iter().filter(|column| column.has_series())));
    }
    table::csv(rows)
}

/// Returns the rows that define the columns of `series_raw.csv`.
fn raw_series_rows<'c>(dated: impl Iterator<Item = &'c Column>) -> impl Iterator<Item = Row> {
    let at_date = |column: &Column| {
        let [_, id, unit, direction, definition, range, role] = metric_row(column);
        [
            RAW.to_owned(),
            id,
            unit,
            direction,
            definition + " Value at the reporting date.",
            range,
            role,
        ]
    };
    fixed_column_rows(RAW, OF_RAW).chain(dated.map(at_date).collect::<Vec<Row>>())
}

fn fixed_column_rows(
    file: &'static str,
    columns: &'static [Definition],
) -> impl Iterator<Item = Row> {
    columns.iter().map(move |Definition { name, role, unit, range, definition }| {
        [file, name, unit, "", definition, range, role].map(str::to_owned)
    })
}

fn metric_row(column: &Column) -> Row {
    let unit = unit(column.unit);
    let range = range(column.unit);
    [RUNS, &column.id, unit, direction(column.better), &column.definition, range, "metric"]
        .map(str::to_owned)
}

/// Returns `columns.csv` for a sweep, whose runs, summaries and series have a column per axis.
/// `raw` is as for [`columns`].
pub fn columns_of_sweep(plan: &Plan, raw: bool) -> Vec<u8> {
    let mut rows = vec![HEADER.map(str::to_owned), point_column_row(POINTS)];
    rows.extend(axis_rows(plan, POINTS, |_| true));
    if plan.has_seeds() {
        const SEED_COLUMN_DEFINITION: &str = "Seed of the world: points with the same seed use common random numbers. `run --seed` reproduces its rows.";
        rows.push(
            [POINTS, SEED, "", "", SEED_COLUMN_DEFINITION, "whole, 0 and up", "dice"]
                .map(str::to_owned),
        );
    }

    rows.extend(fixed_column_rows(RUNS, OF_RUNS));
    rows.extend(axis_rows(plan, RUNS, |_| true));
    let series = (!plan.dated.is_empty()).then_some((SERIES, OF_SERIES));
    for (file, part) in std::iter::once((SUMMARY, OF_SUMMARY)).chain(series) {
        rows.push(point_column_row(file));
        rows.extend(axis_rows(plan, file, |_| true));
        rows.extend(fixed_column_rows(file, part));
    }

    if !plan.rows_are_points() {
        rows.push(
            [
                "design.csv",
                "row",
                "count",
                "",
                "Row of the design, from 0.",
                "whole, 0 and up",
                "key",
            ]
            .map(str::to_owned),
        );
        let of_row = "Design point of the row; rows with the same values share a point.";
        rows.push(["design.csv", "point", "", "", of_row, "text", "key"].map(str::to_owned));
    }

    for (file, part, more) in [(SETTINGS, OF_SUMMARY, OF_WORST), (CONTRASTS, OF_CONTRASTS, &[])] {
        rows.extend(axis_rows(plan, file, |axis| axis.role == Role::Lever));
        rows.extend(fixed_column_rows(file, part).chain(fixed_column_rows(file, more)));
    }
    for (file, part) in [("boxes.csv", OF_BOXES), ("peeling.csv", OF_PEELING), (TIMING, OF_TIMING)]
    {
        rows.extend(fixed_column_rows(file, part));
    }

    rows.extend(plan.columns.iter().map(metric_row));
    if raw && !plan.dated.is_empty() {
        rows.extend(raw_series_rows(plan.dated.iter().map(|&column| &plan.columns[column])));
    }
    table::csv(rows)
}

fn point_column_row(file: &str) -> Row {
    const POINT_COLUMN_DEFINITION: &str = "First digits of the hash of the scenario at the point with its seed: the same point has the same id everywhere.";
    [file, "point", "", "", POINT_COLUMN_DEFINITION, "text", "key"].map(str::to_owned)
}

/// Returns the rows that define the `wanted` axes as columns of `file`, each with its unit and
/// values.
fn axis_rows(plan: &Plan, file: &str, wanted: impl Fn(&AxisHead) -> bool) -> Vec<Row> {
    let row = |(place, axis): (usize, &AxisHead)| {
        let mut seen = BTreeSet::new();
        let values = plan.points.iter().map(|point| point.values[place].as_str());
        let values: Vec<&str> =
            values.filter(|value| seen.insert(*value)).take(MAX_LISTED_VALUES + 1).collect();
        let numbers: Option<Vec<(Scale, f64)>> =
            plan.points.iter().map(|point| quantity(&point.values[place])).collect();
        let (unit, range) = unit_and_range(&values, numbers.as_deref());
        let guard = if values.iter().any(|value| guarded(value) != *value) {
            FORMULA_GUARD_NOTE
        } else {
            ""
        };
        let definition =
            format!("{}: the value at this path of the scenario.{guard}", axis.role.word());
        [file, &axis.path, unit, "", &definition, &range, axis.role.word()].map(str::to_owned)
    };
    plan.axes.iter().enumerate().filter(|(_, axis)| wanted(axis)).map(row).collect()
}

/// The note on an axis whose values get a leading apostrophe in CSV files.
const FORMULA_GUARD_NOTE: &str = " An apostrophe before `=`, `+`, `-` or `@` is not part of the value: it stops spreadsheets from \
     treating it as a formula.";

/// The most values of an axis that are listed one by one.
const MAX_LISTED_VALUES: usize = 12;

/// Returns an axis's unit, and its values as a list or, if there are many, as a range.
fn unit_and_range(values: &[&str], numbers: Option<&[(Scale, f64)]>) -> (&'static str, String) {
    let Some(numbers) = numbers else {
        return (
            "",
            if values.len() > MAX_LISTED_VALUES { "text".to_owned() } else { values.join(" | ") },
        );
    };
    let unit = numbers.first().map_or("", |(scale, _)| scale.word());
    if values.len() <= MAX_LISTED_VALUES {
        return (unit, values.join(" | "));
    }
    let low = numbers.iter().map(|(_, number)| *number).fold(f64::INFINITY, f64::min);
    let high = numbers.iter().map(|(_, number)| *number).fold(f64::NEG_INFINITY, f64::max);
    (unit, format!("{low} to {high}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_column_has_two_meanings() {
        let registry = Columns::of(
            &Scenario::load("../../scenarios/partnership.toml").expect("a shipped scenario"),
        );
        let ids: Vec<String> =
            column_names(OF_RUNS).chain(registry.all().map(|column| column.id.clone())).collect();
        assert_eq!(ids.iter().collect::<BTreeSet<_>>().len(), ids.len());
    }

    #[test]
    fn words_of_the_table_are_read_back() {
        for known in Unit::ALL {
            assert_eq!(unit_of(unit(known)), Some(known));
        }
        for known in [Better::Up, Better::Down, Better::Neither] {
            assert_eq!(direction_of(direction(known)), known);
        }
        assert_eq!((unit_of("furlongs"), direction_of("left")), (None, Better::Neither));
    }

    #[test]
    fn an_axis_says_its_unit_and_its_values() {
        let read = |values: &[&'static str]| {
            let numbers: Option<Vec<(Scale, f64)>> =
                values.iter().map(|value| quantity(value)).collect();
            unit_and_range(values, numbers.as_deref())
        };
        assert_eq!(read(&["24 hours", "7 days"]), ("days", "24 hours | 7 days".to_owned()));
        assert_eq!(read(&["none", "2%"]), ("", "none | 2%".to_owned()));
    }
}
