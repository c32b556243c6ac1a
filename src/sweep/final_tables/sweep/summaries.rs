//! Summarises a sweep's rows by point, and by lever setting over all worlds.

use folkmoot_base::stats::{Interval, Kind, RankedSetting, Summary, of_means, rank_settings};
use folkmoot_engine::metrics::Column;
use folkmoot_plots::survey::{IndexIntervals, SweepContext, is_relative, paired_intervals};
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::pooled::{self, Decisiveness};
use folkmoot_runs::folder::{Folder, LEVEL, RUNS, Rows, Statistics, known, summary, table};
use folkmoot_runs::plan::{Plan, Role};
use folkmoot_runs::tables::{Settings, Values};
use rayon::ThreadPool;
use rayon::prelude::*;
use std::collections::BTreeMap;
use std::sync::OnceLock;

/// The number of columns that a thread takes at once. It reads them all into the same buffer.
const COLUMNS_PER_THREAD: usize = 8;

/// The statistics of a finished sweep, by design point and by setting of the levers.
pub struct SweepSummary {
    /// The statistics by design point and column of the plan.
    pub points: Vec<Vec<Statistics>>,
    /// The design points, grouped by setting of the levers.
    pub settings: Settings,
    /// The summary and rank of each setting, by reported metric and setting.
    pub sights: Vec<Vec<RankedSetting>>,
    /// The error that kept the plot from being drawn, if any. The tables are written regardless.
    pub undrawn: Option<Error>,
    /// The intervals of the reported metrics that are shown as indices.
    pub index_intervals: IndexIntervals,
    /// See [`SweepSummary::context`].
    context: OnceLock<SweepContext>,
}

impl SweepSummary {
    /// Returns the facts and warnings that come from the plan of the sweep. They count the rules at
    /// every point, so the plot and the screen share them.
    pub(super) fn context(&self, plan: &Plan) -> &SweepContext {
        let mean_at = |at: usize, id: &str| Some(self.points[at][plan.column(id)?].summary?.mean);
        self.context.get_or_init(|| SweepContext::new(plan, &mean_at))
    }

    /// Drops the statistics that have no rows in `summary.csv`, so that a finished folder that is
    /// read back says the same.
    pub(super) fn keep_only_stored(&mut self, plan: &Plan) {
        for column in (0..plan.columns.len()).filter(|column| !plan.is_summarised(*column)) {
            self.points.iter_mut().for_each(|answers| answers[column] = Statistics::default());
            if SweepContext::reads(&plan.columns[column].id) {
                // It has read figures that are gone now.
                self.context.take();
            }
        }
    }

    /// Rearranges a summary of the columns of `stored` to those of `asked`. A metric that is not
    /// stored has no value.
    pub(crate) fn with_columns(mut self, stored: &Plan, asked: &Plan) -> SweepSummary {
        let places: Vec<Option<usize>> =
            asked.columns.iter().map(|column| stored.column(&column.id)).collect();
        for answers in &mut self.points {
            *answers = places
                .iter()
                .map(|place| place.map_or_else(Statistics::default, |place| answers[place]))
                .collect();
        }
        let reported = |column: &usize| match stored
            .reported
            .iter()
            .position(|place| Some(*place) == places[*column])
        {
            Some(at) => self.sights[at].clone(),
            None => rank_settings(&vec![None; self.settings.len()], None, LEVEL, |_, _| None),
        };
        let sights = asked.reported.iter().map(reported).collect();
        SweepSummary { sights, context: OnceLock::new(), ..self }
    }
}

/// Summarises a sweep's rows by point and by setting. `order` holds the point of each row. Columns
/// are processed in parallel, which does not affect the results.
///
/// # Errors
/// When the rows cannot be read.
pub(crate) fn summarise_points(
    plan: &Plan,
    rows: &Rows,
    order: &[u32],
    threads: &ThreadPool,
) -> Result<SweepSummary, Error> {
    let columns = |places: &[usize]| -> Vec<(usize, &Column)> {
        places.iter().filter_map(|&at| Some((at, plan.columns.get(at)?))).collect()
    };
    let mut pools: Vec<Decisiveness> = plan
        .points
        .iter()
        .map(|point| Decisiveness::new(&point.scenario, columns(&point.places)))
        .collect();
    pooled::pool_runs(rows, &mut pools, |row| order[row] as usize)?;

    let spread = Offsets::new(plan, order);
    let settings = group_points_by_setting(plan);
    let mut reported = BTreeMap::new();
    let mut points: Vec<Vec<Statistics>> =
        plan.points.iter().map(|_| Vec::with_capacity(plan.columns.len())).collect();
    let at_once = COLUMNS_PER_THREAD * threads.current_num_threads();
    for first in (0..plan.columns.len()).step_by(at_once) {
        let group = first..plan.columns.len().min(first + at_once);
        let one = |by_point: &mut Vec<f64>,
                   column: usize|
         -> Result<(Vec<Statistics>, Option<Vec<RankedSetting>>), Error> {
            spread.column(rows, column, by_point)?;
            let mut answers =
                spread.statistics_by_point(by_point, plan.columns[column].unit.kind());
            pools
                .iter()
                .zip(&mut answers)
                .for_each(|(pooled, answer)| pooled.correct(column, answer));
            let sights = plan
                .reported
                .contains(&column)
                .then(|| spread.summarise_all(&settings, column, &answers, by_point));
            Ok((answers, sights))
        };
        let columns = group.clone().into_par_iter().with_min_len(COLUMNS_PER_THREAD);
        let seen = threads
            .install(|| columns.map_init(Vec::new, one).collect::<Result<Vec<_>, Error>>())?;
        for (column, (answers, sights)) in group.zip(seen) {
            points.iter_mut().zip(answers).for_each(|(point, answer)| point.push(answer));
            reported.extend(sights.map(|sights| (column, sights)));
        }
    }
    let sights: Vec<_> = plan.reported.iter().map(|column| reported[column].clone()).collect();

    let mut index_intervals = IndexIntervals::new();
    for (at, id) in indices(plan) {
        let mut by_point = Vec::new();
        spread.column(rows, plan.reported[at], &mut by_point)?;
        index_intervals.insert(id, spread.paired_intervals(&settings, &sights[at], &by_point));
    }

    Ok(SweepSummary {
        points,
        settings,
        sights,
        undrawn: None,
        index_intervals,
        context: OnceLock::new(),
    })
}

/// Rebuilds the summary of a sweep from the tables of its finished folder. Numbers read back
/// exactly.
///
/// # Errors
/// When a table is missing or malformed.
pub fn read_back(folder: &Folder, plan: &Plan) -> Result<SweepSummary, Error> {
    let mut points: Vec<Vec<Statistics>> =
        plan.points.iter().map(|_| Vec::with_capacity(plan.columns.len())).collect();
    let numbers: BTreeMap<&str, usize> =
        plan.points.iter().enumerate().map(|(at, point)| (point.id.as_str(), at)).collect();
    summary::each_answer(folder, 1 + plan.axes.len(), |point, answer| {
        if let Some(at) = numbers.get(point) {
            let answers = &mut points[*at];
            while answers.len() < plan.columns.len() && !plan.is_summarised(answers.len()) {
                answers.push(Statistics::default());
            }
            answers.push(answer);
        }
    })?;
    points.iter_mut().for_each(|answers| answers.resize(plan.columns.len(), Statistics::default()));

    let (order, columns) = read_columns(folder, plan, &numbers, &plan.reported)?;
    let spread = Offsets::new(plan, &order);
    let settings = group_points_by_setting(plan);
    let sights = |(&column, values): (&usize, &Vec<f64>)| {
        let answers: Vec<Statistics> = points.iter().map(|answers| answers[column]).collect();
        spread.summarise_all(&settings, column, &answers, &spread.by_point(values))
    };
    let sights: Vec<_> = plan.reported.iter().zip(&columns).map(sights).collect();

    let mut index_intervals = IndexIntervals::new();
    for (at, id) in indices(plan) {
        let by_point = spread.by_point(&columns[at]);
        index_intervals.insert(id, spread.paired_intervals(&settings, &sights[at], &by_point));
    }

    Ok(SweepSummary {
        points,
        settings,
        sights,
        undrawn: None,
        index_intervals,
        context: OnceLock::new(),
    })
}

/// Returns the place and the id of each reported metric that is shown as an index.
fn indices(plan: &Plan) -> impl Iterator<Item = (usize, String)> {
    let ids = plan.reported.iter().map(|at| plan.columns[*at].id.clone());
    ids.enumerate().filter(|(_, id)| is_relative(id))
}

/// Reads from `runs.csv` the point of each row, and the values in some columns of the plan.
fn read_columns(
    folder: &Folder,
    plan: &Plan,
    numbers: &BTreeMap<&str, usize>,
    places: &[usize],
) -> Result<(Vec<u32>, Vec<Vec<f64>>), Error> {
    // Keys and axes come before the metrics.
    let first = 4 + plan.axes.len();
    let mut order = Vec::new();
    let mut columns = vec![Vec::new(); places.len()];
    table::each_row(&folder.path().join(RUNS), |row| {
        let Some(point) = row.get(1).and_then(|id| numbers.get(id)) else { return };
        order.push(*point as u32);
        for (values, column) in columns.iter_mut().zip(places) {
            let cell = row.get(first + column).and_then(|cell| cell.parse::<f64>().ok());
            values.push(cell.unwrap_or(f64::NAN));
        }
    })?;
    Ok((order, columns))
}

/// Groups the plan's design points by setting of the levers.
fn group_points_by_setting(plan: &Plan) -> Settings {
    let roles: Vec<Option<Role>> = plan.axes.iter().map(|axis| Some(axis.role)).collect();
    let differ = plan.has_seeds() || plan.varies_seed();
    let placed = plan
        .points
        .iter()
        .map(|point| (point.values.as_slice(), differ.then(|| point.scenario.seed.to_string())));
    Settings::sorted(
        (&roles, &plan.levers()),
        placed,
        plan.lists_worlds && plan.replicates.most() > 1,
    )
}

/// Maps the rows of a sweep to their positions in a column that is ordered by design point.
pub(crate) struct Offsets<'p> {
    plan: &'p Plan,
    point_of_row: &'p [u32],
    /// The position of each point's first value, followed by the total length.
    point_starts: Vec<usize>,
}

impl<'p> Offsets<'p> {
    /// Computes where each point's values start. `order` holds the point of each row.
    pub(crate) fn new(plan: &'p Plan, order: &'p [u32]) -> Offsets<'p> {
        let mut point_starts = vec![0; plan.points.len() + 1];
        order.iter().for_each(|point| point_starts[*point as usize + 1] += 1);
        for point in 1..point_starts.len() {
            point_starts[point] += point_starts[point - 1];
        }
        Offsets { plan, point_of_row: order, point_starts }
    }

    /// Puts a column of the rows into `by_point`, point by point.
    pub(crate) fn column(
        &self,
        rows: &Rows,
        column: usize,
        by_point: &mut Vec<f64>,
    ) -> Result<(), Error> {
        by_point.resize(self.point_of_row.len(), f64::NAN);
        let mut places = self.point_starts.clone();
        rows.each_part(&(column..column + 1), |first, values| {
            self.arrange_by_point(first, &values[0], &mut places, by_point)
        })
    }

    /// Puts the values of rows from `first` on where their points have theirs, each in the order of
    /// its replicates.
    fn arrange_by_point(
        &self,
        first: usize,
        values: &[f64],
        places: &mut [usize],
        by_point: &mut [f64],
    ) {
        for (point, value) in self.point_of_row[first..].iter().zip(values) {
            let place = &mut places[*point as usize];
            by_point[*place] = *value;
            *place += 1;
        }
    }

    /// Returns the values of all rows, point by point.
    fn by_point(&self, values: &[f64]) -> Vec<f64> {
        let mut by_point = vec![f64::NAN; values.len()];
        self.arrange_by_point(0, values, &mut self.point_starts.clone(), &mut by_point);
        by_point
    }

    /// Returns each setting's interval for a metric that is shown as an index, paired with the
    /// present rules.
    fn paired_intervals(
        &self,
        settings: &Settings,
        sights: &[RankedSetting],
        point_values: &[f64],
    ) -> Vec<Option<Interval>> {
        let is_present =
            |point: usize| Some(self.plan.points[point].lever) == self.plan.present_setting;
        let present =
            (0..settings.len()).find(|at| settings.points(*at).any(|(_, it)| is_present(it)));
        paired_intervals(settings, &ColumnByPoint { offsets: self, point_values }, sights, present)
    }

    /// Returns one design point's slice of a column that is ordered by point.
    pub(crate) fn of<'v>(&self, point: usize, by_point: &'v [f64]) -> &'v [f64] {
        &by_point[self.point_starts[point]..self.point_starts[point + 1]]
    }

    /// Returns each design point's statistics of a column that is ordered by point.
    fn statistics_by_point(&self, by_point: &[f64], kind: Kind) -> Vec<Statistics> {
        let mut values = Vec::new();
        let answer = |point: usize| {
            values.clear();
            values.extend(known(self.of(point, by_point)));
            Statistics::of(&mut values, kind)
        };
        (0..self.plan.points.len()).map(answer).collect()
    }

    /// Summarises one metric for each setting of the levers, over all worlds, and ranks the
    /// settings.
    fn summarise_all(
        &self,
        settings: &Settings,
        column: usize,
        answers: &[Statistics],
        point_values: &[f64],
    ) -> Vec<RankedSetting> {
        let metric = &self.plan.columns[column];
        let values = ColumnByPoint { offsets: self, point_values };
        let kind = metric.unit.kind();

        let summary = |setting: usize| {
            let mut points = settings.points(setting).map(|(_, point)| point);
            match (points.next(), points.next()) {
                // The point's own summary already has the correction for pooled metrics.
                (Some(only), None) => answers[only].summary,
                _ => {
                    settings
                        .summary(
                            &values,
                            setting,
                            None,
                            if settings.are_means() { of_means(kind) } else { kind },
                        )
                        .0
                }
            }
        };

        let summaries: Vec<Option<Summary>> = (0..settings.len()).map(summary).collect();
        let compare = |a, b| settings.compare(&values, [a, b], kind == Kind::YesNo);
        rank_settings(&summaries, metric.better.more(), LEVEL, compare)
    }
}

/// The values of one metric, ordered by design point.
struct ColumnByPoint<'s> {
    offsets: &'s Offsets<'s>,
    point_values: &'s [f64],
}

impl Values for ColumnByPoint<'_> {
    fn of(&self, point: usize) -> impl Iterator<Item = (u64, f64)> {
        let values = self.offsets.of(point, self.point_values).iter();
        values
            .enumerate()
            .filter(|(_, value)| !value.is_nan())
            .map(|(replicate, value)| (replicate as u64, *value))
    }
}
