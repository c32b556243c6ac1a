//! The rows of a design in which several rows share a point.

use super::Tables;
use super::read::{CsvTable, missing_column_error};
use crate::error::{Error, refusal};
use std::collections::BTreeMap;

impl Tables {
    /// Returns the index of the point for each row of `design.csv`, or each point once if there is
    /// no such file.
    ///
    /// # Errors
    /// When the table cannot be read or names a point that is not there.
    pub fn design(&self) -> Result<Vec<usize>, Error> {
        let path = self.runs_path.with_file_name("design.csv");
        if !path.is_file() {
            return Ok((0..self.points.len()).collect());
        }

        let table = CsvTable::open(&path)?;
        let Some(place) = table.place("point") else {
            return Err(missing_column_error(&path, "point", &table.header));
        };

        let numbers: BTreeMap<&str, usize> =
            self.points.iter().zip(0..).map(|(point, at)| (point.id.as_str(), at)).collect();
        let mut rows = Vec::new();
        table.for_each_row(|_, row| {
            let at = numbers.get(&row[place]).ok_or_else(|| {
                let hint = "both tables must come from the same sweep";
                refusal(
                    &path,
                    format!("the point `{}`", &row[place]),
                    "points of `points.csv`",
                    hint,
                )
            })?;
            rows.push(*at);
            Ok(())
        })?;
        Ok(rows)
    }

    /// Reads the metrics with these indices, by metric, point and replicate. Replicates are aligned
    /// across points, up to each point's last one. A value is `None` if its run has none, failed or
    /// is missing.
    ///
    /// # Errors
    /// As [`Tables::values`].
    pub fn by_replicate(&self, metrics: &[usize]) -> Result<Vec<Vec<Vec<Option<f64>>>>, Error> {
        let mut replicates: Vec<u64> = self.keys.iter().map(|(_, replicate)| *replicate).collect();
        replicates.sort_unstable();
        replicates.dedup();
        let cell = |values: &Vec<Option<f64>>, rows: &Vec<(u64, usize)>| {
            let mut cell = Vec::with_capacity(rows.len());
            for (replicate, row) in rows {
                cell.resize(replicates.partition_point(|before| before < replicate), None);
                cell.push(values[*row]);
            }
            cell
        };
        let values = self.values(metrics)?;
        Ok(values
            .iter()
            .map(|values| self.point_rows.iter().map(|rows| cell(values, rows)).collect())
            .collect())
    }
}
