//! Converts CSV tables to Parquet, with the same columns in the same order but typed.
//!
//! A number is a DOUBLE, a count an INT64, all else a string; an empty cell is null. Row groups are
//! bounded, so memory stays constant. The same table gives the same bytes.

use super::column_type::{Axes, ColumnType};
use super::file_names::{OF_ONE_SCENARIO, TABLES};
use super::{Folder, Manifest, POINTS, RAW};
use crate::error::{Error, refusal};
use crate::plan::Plan;

/// The file formats in which tables are written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Format {
    /// CSV only.
    #[default]
    Csv,
    /// CSV, and a Parquet copy of each table.
    Parquet,
}

/// Returns the Parquet column type of each axis of a plan: the narrowest of integer, number and
/// text that fits all its values. Empty if `format` is CSV.
pub fn axes_for(plan: &Plan, format: Format) -> Axes {
    if format == Format::Csv {
        return Axes::new();
    }
    let of = |at: usize| {
        let mut values = plan.points.iter().map(|point| point.values[at].as_str());
        let number = |value: &str| value.parse::<f64>().is_ok_and(f64::is_finite);
        if values.clone().all(|value| value.parse::<i64>().is_ok()) {
            ColumnType::Whole
        } else if values.all(number) {
            ColumnType::Number
        } else {
            ColumnType::Text
        }
    };
    plan.axes.iter().enumerate().map(|(at, axis)| (axis.path.clone(), of(at))).collect()
}

/// Returns the table format, and whether to write every run's time series, for results that are
/// resumed. Parquet and the series are written if requested, or if the folder already has them.
///
/// # Errors
/// When this build cannot write the resulting format.
pub fn forms(
    folder: &Folder,
    before: &Manifest,
    (format, raw): (Format, bool),
) -> Result<(Format, bool), Error> {
    let has =
        |name: &str| folder.path().join(name).is_file() && before.owns_file(folder.path(), name);
    let format = if has("runs.parquet") { Format::Parquet } else { format };
    refuse(format).map(|()| (format, raw || has(RAW)))
}

/// Refuses a table format that this build cannot write.
///
/// # Errors
/// When the format is Parquet and the feature `parquet` is off.
pub fn refuse(format: Format) -> Result<(), Error> {
    if format == Format::Csv || cfg!(feature = "parquet") {
        return Ok(());
    }
    let hint = "build it without `--no-default-features`, or leave out `--format`";
    Err(refusal(
        "this build of folkmoot".as_ref(),
        "no support for Parquet",
        "the feature `parquet`",
        hint,
    ))
}

/// Writes a Parquet copy of every table in a folder if `format` asks for it, and removes any copies
/// that are outdated.
///
/// # Errors
/// When the disk refuses.
pub fn write_parquet(folder: &Folder, format: Format, axes: &Axes) -> Result<(), Error> {
    for stem in table_stems(folder) {
        let table = folder.path().join(format!("{stem}.csv"));
        let copy = format!("{stem}.parquet");
        #[cfg(feature = "parquet")]
        if format == Format::Parquet && table.is_file() {
            folder.fill(&copy, |file| {
                super::parquet::write(
                    &table,
                    table_column_types(stem).as_ref().unwrap_or(axes),
                    file,
                )
            })?;
            continue;
        }
        let _ = (&table, format, axes);
        folder.remove(&copy)?;
    }
    Ok(())
}

/// Returns the stems of the tables that results in this folder may have. A sweep has no
/// `stages.csv` or `without.csv` of its own.
fn table_stems(folder: &Folder) -> impl Iterator<Item = &'static str> {
    let is_sweep = folder.path().join(POINTS).is_file();
    TABLES.into_iter().filter(move |stem| !is_sweep || !OF_ONE_SCENARIO.contains(stem))
}

/// Returns the column types of `stages.csv` and `without.csv`, whose column names mean something
/// else in other tables.
#[cfg(feature = "parquet")]
fn table_column_types(stem: &str) -> Option<Axes> {
    use super::columns::definition::COUNT;
    use super::columns::fixed::{OF_STAGES, OF_WITHOUT};
    let (columns, counts) = match stem {
        "stages" => (OF_STAGES, folkmoot_engine::metrics::StageCounts::COLUMNS),
        "without" => (OF_WITHOUT, &[][..]),
        _ => return None,
    };
    let holds = |range: &str| match range {
        "text" => ColumnType::Text,
        _ if range == COUNT[1] => ColumnType::Whole,
        _ => ColumnType::Number,
    };
    let columns = columns.iter().map(|column| (column.name.to_owned(), holds(column.range)));
    Some(
        columns
            .chain(counts.iter().map(|(name, _)| ((*name).to_owned(), ColumnType::Whole)))
            .collect(),
    )
}

/// Gives the tables of a finished folder their Parquet copies, if they are asked for and not there
/// yet.
///
/// # Errors
/// When somebody changed the folder, or the disk refuses.
pub fn add_parquet(
    folder: &Folder,
    mut manifest: Manifest,
    format: Format,
    axes: &Axes,
) -> Result<(), Error> {
    let has = |stem: &str, form: &str| folder.path().join(format!("{stem}.{form}")).is_file();
    if format == Format::Csv
        || table_stems(folder).all(|stem| has(stem, "parquet") || !has(stem, "csv"))
    {
        return Ok(());
    }
    folder.refuse_changed(!manifest.fits(folder.path())?)?;
    write_parquet(folder, format, axes)?;
    manifest.conclude(folder)
}
