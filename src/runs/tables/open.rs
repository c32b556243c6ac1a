//! Opens a result folder: recognises it, separates axes from metrics, and selects the rows that
//! count.

use super::blocks::Blocks;
use super::read::{self, CsvTable};
use super::{Axis, Measure, Metadata, Point, Tables};
use crate::error::{Error, refusal};
use crate::folder::{
    COLUMNS, Counts, Manifest, POINTS, RUNS, SEED, SHARDS, State, direction_of, read_honest_means,
    unit_of,
};
use crate::plan::{Role, called, short};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// Columns of `runs.csv` that are neither axes nor metrics.
const KEY_COLUMNS: [&str; 4] = ["run_id", "point", "replicate", "status"];

/// The files on which the analyses depend, which are checked against the manifest.
const INPUT_FILES: [&str; 7] =
    [COLUMNS, "design.csv", "experiment.toml", POINTS, RUNS, "scenario.toml", "series.csv"];

/// The number of rows that are inspected to tell numeric columns from text.
const TYPE_INFERENCE_ROWS: usize = 200;

impl Tables {
    /// Opens the tables of a folder. `worlds` names axes to treat as uncertain inputs, even if
    /// `columns.csv` does not.
    ///
    /// # Errors
    /// When it is no result folder, is not finished, or its tables do not fit together.
    pub fn open(folder: &Path, worlds: &[String]) -> Result<Tables, Error> {
        let manifest = Manifest::read(folder)?;
        ensure_complete_folder(folder, manifest.as_ref())?;

        let runs_path = folder.join(RUNS);
        let runs = CsvTable::open(&runs_path)?;
        let dictionary = Dictionary::read_from_folder(folder)?;
        if manifest.is_some() && !folder.join(COLUMNS).is_file() {
            // Without it worlds would pass for levers, and another setting for the best.
            let hint =
                "restore the file, or remove manifest.json too, to read the tables as they are";
            let expected = "the table that lists which axes are levers and which are worlds";
            return Err(refusal(&folder.join(COLUMNS), "nothing", expected, hint));
        }

        let table = folder.join(POINTS);
        let listed = if table.is_file() {
            Some(read_points(&table, runs.place(SEED).is_some())?)
        } else {
            None
        };
        let (paths, points) = match listed {
            Some((paths, points)) => (paths, Some(points)),
            None => (
                runs.header
                    .iter()
                    .filter(|name| dictionary.axis_role(name).is_some())
                    .cloned()
                    .collect(),
                None,
            ),
        };

        let found = scan_rows(&runs, &paths, points.as_deref(), &dictionary)?;
        let points = points.unwrap_or(found.points);
        if found.keys.is_empty() {
            let text = if found.n_failed_runs > 0 { "only runs that failed" } else { "no row" };
            return Err(refusal(&runs_path, text, "at least one run", "run it again"));
        }

        let mut about = Metadata::of(folder, manifest.as_ref());
        let axes = build_axes(&paths, &points, &dictionary, worlds, &about.names)?;
        let is_metric = |name: &&String| {
            !KEY_COLUMNS.contains(&name.as_str())
                && !paths.contains(name)
                && found.numeric_cols.contains(*name)
        };
        let names: Vec<&String> = runs.header.iter().filter(is_metric).collect();
        let metric_cols = names.iter().filter_map(|name| runs.place(name)).collect();
        let metrics = names.iter().map(|name| dictionary.metric_definition(name)).collect();

        if let Some(manifest) =
            manifest.as_ref().filter(|manifest| manifest.status == State::Complete)
        {
            ensure_counts_match(
                &runs_path,
                manifest.runs,
                [found.keys.len() as u64, found.n_failed_runs],
            )?;
            about.changed = manifest.changed(folder, &INPUT_FILES)?;
        }

        let point_rows = index_rows_by_point(&runs_path, points.len(), &found.keys)?;
        let status_col = runs.place("status");
        let failed = found.n_failed_runs;
        let keys = found.keys;
        let honest_means = if axes.is_empty() { read_honest_means(folder)? } else { None };
        let mut tables = Tables {
            about,
            axes,
            points,
            metrics,
            failed,
            honest_means,
            runs_path,
            keys,
            point_rows,
            metric_cols,
            status_col,
            blocks: Blocks::default(),
        };

        let role = |path: &String| dictionary.axis_role(path).unwrap_or(Role::Lever);
        tables.blocks = Blocks::of(&tables, &paths.iter().map(role).collect::<Vec<_>>())?;
        Ok(tables)
    }
}

/// Fails unless the path is a finished result folder, and not a shard of one.
fn ensure_complete_folder(folder: &Path, manifest: Option<&Manifest>) -> Result<(), Error> {
    let expected = "a result folder with a table `runs.csv`";
    let hint = "`folkmoot run` and `folkmoot sweep` write one under `output/`";
    if !folder.is_dir() {
        let found = if folder.exists() { "a file" } else { "nothing" };
        return Err(refusal(folder, found, expected, hint));
    }

    if let Some(manifest) = manifest {
        if let Some(shard) = manifest.sweep.as_ref().and_then(|sweep| sweep.shard.as_ref()) {
            let hint = "`folkmoot merge` combines the shards";
            return Err(refusal(
                folder,
                format!("shard {shard} of a sweep"),
                "a whole sweep",
                hint,
            ));
        }

        // This build cannot finish the runs of another model, so those are read as far as they go.
        if manifest.status != State::Complete && manifest.is_current_model() {
            let found = format!(
                "{} of {} runs ({})",
                manifest.runs.total(),
                manifest.asked(),
                manifest.status.word()
            );
            return Err(refusal(
                folder,
                found,
                "finished results",
                format!("`{} --resume` continues", manifest.command),
            ));
        }
    }

    if !folder.join(RUNS).is_file() {
        if folder.join(SHARDS).is_dir() {
            return Err(refusal(
                folder,
                "shards of a sweep",
                "a whole sweep",
                "`folkmoot merge` combines them",
            ));
        }
        return Err(refusal(folder, "a folder without it", expected, hint));
    }
    Ok(())
}

/// Fails if the numbers of successful and failed rows differ from those in the manifest.
fn ensure_counts_match(path: &Path, runs: Counts, found: [u64; 2]) -> Result<(), Error> {
    let said = [runs.ok, runs.failed()];
    let count = |[ok, failed]: [u64; 2]| format!("{ok} runs and {failed} that failed");
    if said == found {
        return Ok(());
    }
    let expected = format!("{}, as recorded in manifest.json", count(said));
    let hint = "`folkmoot verify` shows what was changed; remove manifest.json to read the tables as they are";
    Err(refusal(path, count(found), expected, hint))
}

/// The data dictionary `columns.csv`: the description and the role of each column, by name. It is
/// empty if the file is missing.
struct Dictionary(BTreeMap<String, (Measure, String)>);

impl Dictionary {
    fn read_from_folder(folder: &Path) -> Result<Dictionary, Error> {
        let path = folder.join(COLUMNS);
        let mut entries = BTreeMap::new();
        if !path.is_file() {
            return Ok(Dictionary(entries));
        }
        let table = CsvTable::open(&path)?;
        let places = ["file", "column", "unit", "direction", "definition", "role"]
            .map(|name| table.place(name));
        table.for_each_row(|_, row| {
            let cell = |at: usize| {
                places[at].and_then(|place| row.get(place)).unwrap_or_default().to_owned()
            };
            if [RUNS, POINTS].contains(&cell(0).as_str()) {
                let unit = unit_of(&cell(2));
                let better = direction_of(&cell(3));
                let measure = Measure { id: cell(1), unit, better, definition: cell(4) };
                entries.entry(cell(1)).or_insert((measure, cell(5)));
            }
            Ok(())
        })?;
        Ok(Dictionary(entries))
    }

    /// Returns whether a column is a lever or a world axis; `None` if it is not listed as either.
    fn axis_role(&self, name: &str) -> Option<Role> {
        let (_, word) = self.0.get(name)?;
        [Role::Lever, Role::World].into_iter().find(|role| role.word() == word)
    }

    /// Returns whether a column is listed as a metric, in which case all its cells must be numbers.
    fn is_metric(&self, name: &str) -> bool {
        self.0.get(name).is_some_and(|(_, role)| role == "metric")
    }

    fn metric_definition(&self, id: &str) -> Measure {
        self.0.get(id).map_or_else(|| Measure::of(id), |(measure, _)| measure.clone())
    }
}

/// Reads the axis paths and the points from `points.csv`. The seed column is an axis only if
/// `varies_seed`; otherwise it gives the seeds of the worlds.
fn read_points(path: &Path, varies_seed: bool) -> Result<(Vec<String>, Vec<Point>), Error> {
    let table = CsvTable::open(path)?;
    let Some(key) = table.place("point") else {
        return Err(read::missing_column_error(path, "point", &table.header));
    };

    let seed = table.place(SEED);
    let is_axis = |place: usize| place != key && (varies_seed || Some(place) != seed);
    let mut points: Vec<Point> = Vec::new();
    table.for_each_row(|_, row| {
        let cells = row
            .iter()
            .enumerate()
            .filter(|(place, _)| is_axis(*place))
            .map(|(_, cell)| cell.to_owned())
            .collect();
        points.push(Point {
            id: row[key].to_owned(),
            cells,
            seed: seed.map(|place| row[place].to_owned()),
        });
        Ok(())
    })?;

    let mut ids: Vec<&str> = points.iter().map(|point| point.id.as_str()).collect();
    ids.sort_unstable();
    if let Some([twice, _]) = ids.array_windows().find(|[one, next]| one == next) {
        return Err(refusal(
            path,
            format!("`{twice}` twice"),
            "distinct points",
            "each point has one row",
        ));
    }

    let paths = table
        .header
        .iter()
        .enumerate()
        .filter(|(place, _)| is_axis(*place))
        .map(|(_, name)| name.clone())
        .collect();
    Ok((paths, points))
}

/// The keys, points, failures and numeric columns that a first pass over `runs.csv` finds.
struct RowScan {
    keys: Vec<(u32, u64)>,
    points: Vec<Point>,
    n_failed_runs: u64,
    /// The names of the columns whose first rows have no more distinct words than numbers. A stray
    /// word is reported, with its line, when the column is read.
    numeric_cols: Vec<String>,
}

/// Reads point, replicate and status of each row. Without a table of points, points are those of
/// the rows.
fn scan_rows(
    runs: &CsvTable,
    paths: &[String],
    points: Option<&[Point]>,
    dictionary: &Dictionary,
) -> Result<RowScan, Error> {
    let path = runs.path.as_path();
    let [point, replicate, status] = ["point", "replicate", "status"].map(|name| runs.place(name));
    if points.is_some() && point.is_none() {
        return Err(read::missing_column_error(path, "point", &runs.header));
    }

    let axes: Vec<Option<usize>> = paths.iter().map(|path| runs.place(path)).collect();
    let mut known: BTreeMap<String, u32> =
        points.into_iter().flatten().zip(0..).map(|(point, at)| (point.id.clone(), at)).collect();
    let mut found = RowScan {
        keys: Vec::new(),
        points: Vec::new(),
        n_failed_runs: 0,
        numeric_cols: Vec::new(),
    };
    // How many numbers, and which words, by column.
    let mut looks = vec![(0, BTreeSet::new()); runs.header.len()];
    let mut seen: Vec<u64> = vec![0; known.len()];

    runs.for_each_row(|line, row| {
        // The first line is the header.
        if line <= TYPE_INFERENCE_ROWS + 1 {
            for (((numbers, words), cell), name) in looks.iter_mut().zip(row).zip(&runs.header) {
                match read::number(cell) {
                    Ok(value) => *numbers += usize::from(value.is_some()),
                    Err(()) if dictionary.is_metric(name) => {
                        return Err(read::number_error(path, name, line, cell));
                    }
                    Err(()) => drop(words.insert(cell.to_owned())),
                }
            }
        }

        if status.is_some_and(|place| &row[place] != "ok") {
            found.n_failed_runs += 1;
            return Ok(());
        }

        let id = point.map_or("", |place| &row[place]);
        let at = match known.get(id) {
            Some(at) => *at,
            None if points.is_some() => {
                let hint = "both tables must come from the same sweep";
                let text = format!("the point `{id}` in line {line}");
                return Err(refusal(path, text, "points of `points.csv`", hint));
            }
            None => {
                let at = u32::try_from(known.len()).expect("points fit into memory");
                known.insert(id.to_owned(), at);
                let cells = axes
                    .iter()
                    .map(|place| place.map_or_else(String::new, |place| row[place].to_owned()));
                let seed = runs.place(SEED).map(|place| row[place].to_owned());
                found.points.push(Point { id: id.to_owned(), cells: cells.collect(), seed });
                seen.push(0);
                at
            }
        };
        if let Some(point) = points.and_then(|points| points.get(at as usize)) {
            ensure_row_matches_point(path, row, line, paths, &axes, point)?;
        }

        let number = match replicate {
            Some(place) => row[place]
                .parse::<u64>()
                .map_err(|_| read::number_error(path, "replicate", line, &row[place]))?,
            None => seen[at as usize],
        };
        seen[at as usize] += 1;
        found.keys.push((at, number));
        Ok(())
    })?;

    let numeric =
        runs.header.iter().zip(looks).filter(|(_, (numbers, words))| *numbers >= words.len());
    found.numeric_cols = numeric.map(|(name, _)| name.clone()).collect();
    Ok(found)
}

/// Refuses a row that names other values than `points.csv` does for its point: one of them would be
/// taken for what was run.
fn ensure_row_matches_point(
    path: &Path,
    row: &csv::StringRecord,
    line: usize,
    names: &[String],
    places: &[Option<usize>],
    point: &Point,
) -> Result<(), Error> {
    for ((name, place), said) in names.iter().zip(places).zip(&point.cells) {
        let Some(found) = place.map(|place| &row[place]).filter(|found| found != said) else {
            continue;
        };
        // Spreadsheets write 0.50 as 0.5.
        if read::number(found).is_ok_and(|found| read::number(said) == Ok(found)) {
            continue;
        }
        let expected = format!("`{said}`, as in points.csv for the point `{}`", point.id);
        let hint =
            "one of the two tables was changed; `folkmoot verify` shows which rows are unmodified";
        return Err(refusal(path, format!("`{found}` in line {line} as `{name}`"), expected, hint));
    }
    Ok(())
}

fn build_axes(
    paths: &[String],
    points: &[Point],
    dictionary: &Dictionary,
    worlds: &[String],
    names: &BTreeMap<String, String>,
) -> Result<Vec<Axis>, Error> {
    let words: Vec<&str> = paths.iter().map(String::as_str).collect();
    let shorts: Vec<String> = words.iter().map(|path| short(path, &words)).collect();
    let called = called(&words, names);
    let named =
        |place: usize| worlds.iter().any(|word| *word == paths[place] || *word == shorts[place]);
    if let Some(word) = worlds.iter().find(|word| !paths.contains(word) && !shorts.contains(word)) {
        return Err(super::settings::no_axis("--worlds", word, &words));
    }

    let axis = |place: usize| {
        let cells: Vec<&str> = points.iter().map(|point| point.cells[place].as_str()).collect();
        let role = if named(place) {
            Role::World
        } else {
            dictionary.axis_role(&paths[place]).unwrap_or(Role::Lever)
        };
        Axis::of(&paths[place], [&shorts[place], &called[place]].map(String::clone), role, &cells)
    };
    Ok((0..paths.len()).map(axis).collect())
}

/// Returns each point's pairs of replicate and row index, sorted by replicate. Fails on a duplicate
/// replicate.
fn index_rows_by_point(
    path: &Path,
    n_points: usize,
    rows: &[(u32, u64)],
) -> Result<Vec<Vec<(u64, usize)>>, Error> {
    let mut of_point = vec![Vec::new(); n_points];
    for (row, (point, replicate)) in rows.iter().enumerate() {
        of_point[*point as usize].push((*replicate, row));
    }
    for rows in &mut of_point {
        rows.sort_unstable();
        if let Some([twice, _]) = rows.array_windows().find(|[one, next]| one.0 == next.0) {
            let found = format!("replicate {} of a point twice", twice.0);
            let hint = "remove one of the two; `folkmoot merge` combines shards without duplicates";
            return Err(refusal(path, found, "each replicate of a point once", hint));
        }
    }
    Ok(of_point)
}
