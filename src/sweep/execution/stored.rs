//! Adapts a plan to the tables of an existing result folder, which another build may have written
//! with fewer metrics or another model.

use folkmoot_base::text::unguarded;
use folkmoot_engine::metrics::is_staged_metric;
use folkmoot_runs::error::{Error, refusal};
use folkmoot_runs::folder::columns::OF_RUNS;
use folkmoot_runs::folder::{COLUMNS, Manifest, POINTS, RUNS, column_names, table};
use folkmoot_runs::plan::{Plan, Point, Replicates};
use folkmoot_scenario_file::input::Limit;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{BufRead, BufReader};
use std::path::Path;

/// Calls `take` with the number, from 1, and the text of every complete line of a file, without its
/// line break. Stops when `take` returns `false`.
///
/// # Errors
/// When the file is not there or cannot be read.
pub fn each_line(path: &Path, take: &mut dyn FnMut(u64, &str) -> bool) -> Result<(), Error> {
    let mut reader =
        BufReader::with_capacity(1 << 18, File::open(path).map_err(Error::io("read", path))?);
    let mut line = String::new();
    let mut number = 0;
    while reader.read_line(&mut line).map_err(Error::io("read", path))? > 0 {
        number += 1;
        // A line without an end was being written.
        let Some(whole) = line.strip_suffix('\n') else { break };
        if !take(number, whole) {
            break;
        }
        line.clear();
    }
    Ok(())
}

/// Reads the ids of a sweep's design points from its `points.csv`.
///
/// # Errors
/// When the file is missing or cannot be read.
pub fn points_of(folder: &Path) -> Result<Vec<String>, Error> {
    let path = folder.join(POINTS);
    let text = Limit::STORED.read_text(&path).map_err(Error::io("read", &path))?;
    Ok(text.lines().skip(1).filter_map(|line| line.split(',').next()).map(str::to_owned).collect())
}

/// Reads the column names of a folder's `runs.csv`.
///
/// # Errors
/// When the file cannot be read.
pub(crate) fn header(folder: &Path) -> Result<Vec<String>, Error> {
    let mut names = Vec::new();
    each_line(&folder.join(RUNS), &mut |_, line| {
        names = table::cells(line);
        false
    })?;
    Ok(names)
}

/// Returns the plan with only the metrics that the folder has, in the folder's order; `None` if
/// that changes nothing, or if the folder has no table of this plan's shape.
///
/// # Errors
/// When the folder's tables cannot be read.
pub(crate) fn with_stored_columns(plan: &Plan, folder: &Path) -> Result<Option<Plan>, Error> {
    let header = if folder.join(RUNS).is_file() { header(folder)? } else { Vec::new() };
    let keys: Vec<String> =
        column_names(OF_RUNS).chain(plan.axes.iter().map(|axis| axis.path.clone())).collect();
    let Some(metrics) = header.strip_prefix(keys.as_slice()) else { return Ok(None) };
    let mut kept: Vec<usize> = metrics.iter().filter_map(|id| plan.column(id)).collect();

    if kept.len() < plan.columns.len() && folder.join(POINTS).is_file() {
        // A column that only newly added points have is not a new metric: leaving it out would lose
        // results.
        let stored: BTreeSet<String> = points_of(folder)?.into_iter().collect();
        let (old, new): (Vec<&Point>, Vec<&Point>) =
            plan.points.iter().partition(|point| stored.contains(&point.id));
        let places = |points: Vec<&Point>| {
            points.iter().flat_map(|point| point.places.clone()).collect::<BTreeSet<usize>>()
        };
        if !old.is_empty() {
            kept.extend(places(new).difference(&places(old)));
        }
    }

    let is_same = kept.is_empty() || kept.iter().copied().eq(0..plan.columns.len());
    Ok((!is_same).then(|| select_columns(plan.clone(), &kept)))
}

/// Returns the plan with which to append rows to an existing folder: see [`with_stored_columns`].
///
/// # Errors
/// When the folder has a metric that this build does not know, or lacks the one that the plan's
/// stopping rule needs.
pub(crate) fn for_writing<'p>(
    plan: &'p Plan,
    folder: &Path,
    manifest: &Manifest,
) -> Result<Cow<'p, Plan>, Error> {
    // The folder of another sweep gets a refusal of its own, which names that sweep.
    let is_planned = |id: &String| plan.points.iter().any(|point| point.id == *id);
    if plan.hash == manifest.scenario_hash || points_of(folder)?.iter().all(is_planned) {
        ensure_same_disputes(plan, folder)?;
    }

    if plan.hash == manifest.scenario_hash && folder.join(COLUMNS).is_file() {
        let mut unknown = None;
        // A damaged dictionary says nothing about the rows; it is written again.
        let _ = table::each_row(&folder.join(COLUMNS), |row| {
            let id =
                row.get(1).filter(|_| row.get(0) == Some(RUNS) && row.get(6) == Some("metric"));
            unknown =
                unknown.take().or(id.filter(|id| plan.column(id).is_none()).map(str::to_owned));
        });
        if let Some(id) = unknown {
            let hint = format!(
                "a newer version wrote this folder: use {}, or a later one",
                manifest.describe_build()
            );
            return Err(refusal(
                folder,
                format!("the metric `{id}`"),
                "metrics that this build knows",
                hint,
            ));
        }
    }

    let Some(stored) = with_stored_columns(plan, folder)? else { return Ok(Cow::Borrowed(plan)) };
    match &plan.replicates {
        Replicates::Until(target) if stored.column(&target.metric).is_none() => {
            let expected = format!(
                "results with the metric `{}`, which `replicates.until` names",
                target.metric
            );
            Err(refusal(
                folder,
                "results from before that metric existed",
                expected,
                "`--out DIR` starts a new folder",
            ))
        }
        _ => Ok(Cow::Owned(stored)),
    }
}

/// Refuses a folder whose rows have other measures of a dispute than the plan: their columns would
/// be lost, or stay empty.
fn ensure_same_disputes(plan: &Plan, folder: &Path) -> Result<(), Error> {
    let header = if folder.join(RUNS).is_file() { header(folder)? } else { Vec::new() };
    let stored: Vec<&String> = header.iter().filter(|id| is_staged_metric(id)).collect();
    let asked = plan.dispute_metrics();

    let found = if let Some(id) = stored.iter().find(|id| !asked.contains(id)) {
        format!("results with `{id}`")
    } else if let Some(id) = asked.iter().find(|id| !header.is_empty() && !stored.contains(id)) {
        format!("results without `{id}`")
    } else {
        return Ok(());
    };
    let expected = "results with the measures of a dispute that `metrics` names";
    Err(refusal(
        folder,
        found,
        expected,
        "`--force` replaces the results, `--out DIR` writes elsewhere",
    ))
}

/// Returns the plan with only the columns at the indices `kept`, in that order.
fn select_columns(mut plan: Plan, kept: &[usize]) -> Plan {
    let mut numbers = vec![None; plan.columns.len()];
    kept.iter().enumerate().for_each(|(new, old)| numbers[*old] = Some(new));
    for place in plan.points.iter_mut().flat_map(|point| &mut point.places) {
        *place = numbers.get(*place).copied().flatten().unwrap_or(usize::MAX);
    }
    let renumbered = |columns: &[usize]| columns.iter().filter_map(|old| numbers[*old]).collect();
    let columns = kept.iter().map(|old| plan.columns[*old].clone()).collect();
    Plan { columns, reported: renumbered(&plan.reported), dated: renumbered(&plan.dated), ..plan }
}

/// Gives a plan the points, ids and model version of a sweep that another model ran. The plan can
/// then order and summarise the stored rows, but it must not run any.
///
/// # Errors
/// When the folder's tables cannot be read.
pub(crate) fn take_stored_points(
    plan: &mut Plan,
    folder: &Path,
    manifest: &Manifest,
) -> Result<(), Error> {
    let by_values: BTreeMap<&[String], &Point> =
        plan.points.iter().map(|point| (point.values.as_slice(), point)).collect();
    let mut points = Vec::new();
    let n_axes = plan.axes.len();

    table::each_row(&folder.join(POINTS), |row| {
        let values: Vec<String> =
            row.iter().skip(1).take(n_axes).map(|cell| unguarded(cell).to_owned()).collect();
        // Another model may have sampled other values. Any point then stands in for the groups and
        // reporting dates.
        let mut point =
            by_values.get(values.as_slice()).map_or(&plan.points[0], |point| point).clone();
        if !plan.varies_seed() {
            // Without a column of seeds, all points had the experiment's.
            point.scenario.seed =
                row.get(1 + n_axes).and_then(|seed| seed.parse().ok()).unwrap_or(manifest.seed);
        }
        points.push(Point { id: row[0].to_owned(), values, ..point });
    })?;

    let numbers: BTreeMap<&str, usize> =
        points.iter().enumerate().map(|(at, point)| (point.id.as_str(), at)).collect();
    let mut rows = Vec::new();
    let design = folder.join("design.csv");
    if design.is_file() {
        table::each_row(&design, |row| rows.extend(row.get(1).and_then(|id| numbers.get(id))))?;
    } else {
        rows.extend(0..points.len());
    }

    (plan.points, plan.rows) = (points, rows);
    (plan.hash, plan.model_version) =
        (manifest.scenario_hash.clone(), manifest.model_version.clone());
    Ok(())
}
