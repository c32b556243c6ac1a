//! Reads time series from `series.csv`, by lever setting.

use super::read::{self, CsvTable, number};
use super::{Settings, Tables};
use crate::error::Error;
use crate::folder::{Date, SERIES};
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::{mean, quantile};
use std::collections::BTreeMap;

/// The numeric columns that `series.csv` must have.
const NUMERIC_COLUMNS: [&str; 8] = ["day", "mean", "q05", "q25", "q50", "q75", "q95", "n"];

/// A date is left out if more runs than this lack a value for each run that has one: the few runs
/// with an early value are not typical.
const MAX_MISSING_RATIO: f64 = 9.0;

impl Tables {
    /// Reads the time series of some metrics, by metric and setting. The quantiles are over runs
    /// for a setting with one point, and otherwise over the means of its sampled worlds. Returns
    /// `None` if the folder has no `series.csv`.
    ///
    /// # Errors
    /// When the table cannot be read, or a cell is no number.
    pub fn over_time(
        &self,
        settings: &Settings,
        metrics: &[usize],
    ) -> Result<Option<Vec<Vec<Vec<Date>>>>, Error> {
        let path = self.runs_path.with_file_name(SERIES);
        if !path.is_file() {
            return Ok(None);
        }

        let table = CsvTable::open(&path)?;
        let place = |name: &str| {
            table.place(name).ok_or_else(|| read::missing_column_error(&path, name, &table.header))
        };
        let metric = place("metric")?;
        let places = NUMERIC_COLUMNS.map(place);
        let places: Vec<usize> = places.into_iter().collect::<Result<_, Error>>()?;

        let ids: BTreeMap<&str, usize> =
            self.points.iter().enumerate().map(|(at, point)| (point.id.as_str(), at)).collect();
        let mut found = vec![vec![Vec::new(); self.points.len()]; metrics.len()];
        table.for_each_row(|line, row| {
            // Runs of one scenario have one point, which the table does not name.
            let point = table.place("point").map_or(Some(0), |place| ids.get(&row[place]).copied());
            let wanted = metrics.iter().position(|wanted| self.metrics[*wanted].id == row[metric]);
            let (Some(point), Some(wanted)) = (point, wanted) else { return Ok(()) };

            let cell = |idx: usize| {
                let text = &row[places[idx]];
                number(text)
                    .map_err(|()| read::number_error(&path, NUMERIC_COLUMNS[idx], line, text))
            };
            let quantiles = [cell(2)?, cell(3)?, cell(4)?, cell(5)?, cell(6)?];
            found[wanted][point].push((
                cell(7)?.unwrap_or(0.0),
                Date::new(cell(0)?.unwrap_or(0.0), cell(1)?, quantiles),
            ));
            Ok(())
        })?;

        let of_metric = |points: Vec<Vec<(f64, Date)>>| {
            let points: Vec<Vec<Date>> = points.into_iter().map(mask_sparse_dates).collect();
            (0..settings.len()).map(|setting| setting_series(settings, setting, &points)).collect()
        };
        Ok(Some(found.into_iter().map(of_metric).collect()))
    }
}

/// Blanks the statistics at the dates at which only few runs have a value. Each date comes with its
/// number of runs.
fn mask_sparse_dates(dates: Vec<(f64, Date)>) -> Vec<Date> {
    let most = dates.iter().map(|(n, _)| *n).fold(0.0, f64::max);
    let known = |(n, date): (f64, Date)| {
        if (1.0 + MAX_MISSING_RATIO) * n < most {
            Date::new(date.day, None, [None; 5])
        } else {
            date
        }
    };
    dates.into_iter().map(known).collect()
}

fn setting_series(settings: &Settings, setting: usize, points: &[Vec<Date>]) -> Vec<Date> {
    let inside: Vec<(usize, &Vec<Date>)> =
        settings.points(setting).map(|(world, point)| (world, &points[point])).collect();
    if let [(_, only)] = inside.as_slice() {
        return (*only).clone();
    }
    let Some((_, longest)) = inside.iter().max_by_key(|(_, dates)| dates.len()) else {
        return Vec::new();
    };

    let together = |date: &Date| {
        let mut worlds: BTreeMap<usize, Vec<f64>> = BTreeMap::new();
        for (world, dates) in &inside {
            let same = dates.iter().find(|other| other.day.to_bits() == date.day.to_bits());
            worlds.entry(*world).or_default().extend(same.and_then(|date| date.mean));
        }

        let mut means: Vec<f64> = worlds.values().filter_map(|values| mean(values)).collect();
        let middle = mean(&means);
        sort_numbers(&mut means);
        // Of one world the settings of other levers are averaged over, which says nothing of how
        // runs spread.
        let spread = |p: f64| quantile(&means, p).filter(|_| settings.over == super::Over::Worlds);
        Date::new(date.day, middle, [0.05, 0.25, 0.5, 0.75, 0.95].map(spread))
    };
    longest.iter().map(together).collect()
}
