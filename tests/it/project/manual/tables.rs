//! Generates the reference of result tables from the headers that the commands write. A column's
//! definition comes from the folder's `columns.csv`, or else from `tables.toml`; a table or a
//! column without one fails the test.
#![cfg(all(feature = "plots", feature = "parquet"))]

use super::reference::{page, table};
use super::{files, read};
use crate::compatibility::stored::release;
use crate::support::Place;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// Each command that writes tables, with the folder and the arguments that make it write all of
/// them with every column. `merge` has none of its own.
const WRITERS: [(&str, &str, &str); 14] = [
    ("run", "one", "small.toml --replicates 2 --series raw --out one"),
    ("sweep", "many", "many.toml --series raw --out many"),
    ("merge", "", ""),
    ("summarize", "many", "many"),
    ("discover", "many", "many --where delay_median_days>14"),
    ("sensitivity", "many", "many"),
    ("compare", "two", "tiny.toml --with b:people.board.count=4 --replicates 2 --out two"),
    (
        "brief",
        "page",
        "tiny.toml --with b:people.board.count=4 --replicates 2 --quick --for researchers --out page",
    ),
    (
        "stress",
        "attacked",
        "tiny.toml --search-runs 100 --replicates 10 --moves self_deal --out attacked",
    ),
    ("stress", "blocs", "tiny.toml --goal tactics --replicates 10 --out blocs"),
    ("power", "indices", "amended.toml --replicates 0 --out indices"),
    (
        "import",
        "record",
        "records/minutes.csv records/motions.csv records/register.csv --map records/minutes.toml --out record",
    ),
    ("recount", "recounted", "records/polls --out recounted"),
    ("fit", "fitted", "records/record --draws 100 --out fitted/NAME.toml"),
];

const WITHOUT_TABLES: &str = "backtest check completions edit explain man metrics new plot replay rules serve trace validate verify";

const TINY: &str = r#"
schema = 1
question = "?"
horizon = "30 days"
people.board = { archetype = "domain_expert", count = 3, pledge = 10_000, seats = ["board"] }
bodies.board.kind = "council"
proposals.work = { body = "board", kind = "operational", arrivals = "2 per month", size = 1_000, pays = "at_once" }
decisions.operational.route = [{ name = "board", vote = { body = "board", period = "2 days" } }]
prices.insider = { sum = 0 }
"#;

const AMENDMENT: &str = r#"changes.unanimity = { at = "7 days", set = { "decisions.operational.route.board.vote.majority" = { at_least = "100%" } } }"#;

/// Its design repeats points, which gives `design.csv`, and its worlds have seeds.
const EXPERIMENT: &str = r#"
schema = 1
question = "?"
scenario = "small.toml"
replicates = 1
report_every = "90 days"
metrics = ["delay_median_days"]
levers."people.board.context" = [0.5]
[worlds]
design = { saltelli = { samples = 8 } }
"adversary.insiders.seats" = [1, 2]
"decisions.operational.route.board.vote.period" = { uniform = [1, 30], whole = true, unit = "days" }
"#;

/// The cells of a row of the page: the columns, their unit and their definition.
type Row = [String; 3];

fn records(path: &Path) -> Vec<csv::StringRecord> {
    let reader = csv::ReaderBuilder::new().has_headers(false).from_path(path);
    reader
        .map(|reader| reader.into_records().map(|row| row.expect("a row")).collect())
        .unwrap_or_default()
}

/// Describes a column that the folder's `columns.csv` defines.
fn from_dictionary(dictionary: &[csv::StringRecord], file: &str, column: &str) -> Option<Row> {
    let entry = dictionary.iter().find(|entry| &entry[0] == file && &entry[1] == column)?;
    let row = match &entry[6] {
        "metric" => ["*each metric*", "", "The [metric](metrics.md) of this id."],
        "lever" | "world" => {
            ["*each axis*", "of the axis", "The value at this path of the scenario."]
        }
        _ => return Some([format!("`{column}`"), entry[2].to_owned(), entry[4].to_owned()]),
    };
    Some(row.map(str::to_owned))
}

/// Describes a column by the entry of `tables.toml` that names it or its estimate, and notes that
/// entry as used.
fn from_entries(entries: &toml::Table, column: &str, used: &mut BTreeSet<String>) -> Option<Row> {
    let column =
        column.split_once(": ").map_or(column.to_owned(), |(what, _)| format!("{what}: NAME"));
    let estimate = column.strip_suffix("_low").or(column.strip_suffix("_high"));
    let find =
        |name: &str| entries.iter().find(|(names, _)| names.split(", ").any(|own| own == name));
    let (names, entry) = find(&column).or_else(|| find(estimate?))?;
    used.insert(names.clone());
    let [unit, definition] =
        [0, 1].map(|at| entry[at].as_str().expect("a unit and a definition").to_owned());
    Some([format!("`{column}`"), unit, definition])
}

/// Follows the name of a column `X` if the table also has `X_low` and `X_high`.
const INTERVAL_MARK: &str = "±";

/// Replaces the rows of `X_low` and `X_high` by a mark on `X`, if all three have one definition.
fn with_intervals_marked(rows: &[Row]) -> Vec<Row> {
    let mut interval_ends = Vec::new();
    let mut marked = rows.to_vec();
    for [name, unit, definition] in &mut marked {
        let column = name.trim_matches('`');
        let ends = ["low", "high"]
            .map(|end| [format!("`{column}_{end}`"), unit.clone(), definition.clone()]);
        if ends.iter().all(|end| rows.contains(end)) {
            interval_ends.extend(ends);
            *name = format!("{name} {INTERVAL_MARK}");
        }
    }
    marked.retain(|row| !interval_ends.contains(row));
    marked
}

/// Joins the rows of neighbouring columns that have one unit and definition.
fn with_neighbours_joined(rows: Vec<Row>) -> Vec<Row> {
    let mut joined = Vec::<Row>::new();
    for row in rows {
        match joined.last_mut().filter(|last| last[1..] == row[1..]) {
            Some(last) if last[0].ends_with(&row[0]) => {}
            Some(last) => last[0] += &format!(", {}", row[0]),
            None => joined.push(row),
        }
    }
    joined
}

/// Returns the rows for a table. Neighbouring columns with one definition share a row.
fn describe(path: &Path, file: &str, entries: &toml::Table) -> Vec<Row> {
    let dictionary = records(&path.with_file_name("columns.csv"));
    let mut used = BTreeSet::new();
    let mut rows = Vec::<Row>::new();
    for column in &records(path)[0] {
        let row = from_dictionary(&dictionary, file, column)
            .or_else(|| from_entries(entries, column, &mut used));
        let row = row.unwrap_or_else(|| {
            panic!("define the column `{column}` of {} in tables.toml", path.display())
        });
        rows.push(row);
    }
    let unused: Vec<_> =
        entries.keys().filter(|names| *names != "_about" && !used.contains(*names)).collect();
    assert!(unused.is_empty(), "{file} has no columns {unused:?}");
    with_neighbours_joined(with_intervals_marked(&rows))
}

fn place_with_inputs() -> Place {
    let place = release("4d92d106").with_plots("none");
    for (name, text) in [
        ("tiny.toml", TINY),
        ("amended.toml", &format!("{TINY}{AMENDMENT}")),
        ("many.toml", EXPERIMENT),
    ] {
        place.write(name, text);
    }
    std::fs::create_dir(place.path("fitted")).expect("a folder can be made");
    place
}

/// Definitions of at most this many words are repeated, because a reference is hardly shorter.
const MAX_REPEATED_WORDS: usize = 10;

/// Replaces neighbouring rows that one earlier table defines by one row that refers to that table.
/// `defined` holds the table that defines each row, and gains the rows that are new.
fn without_repeats(rows: &[Row], table: &str, defined: &mut BTreeMap<Row, String>) -> Vec<Row> {
    let mut shown = Vec::new();
    for neighbours in rows.chunk_by(|one, next| defined.get(one) == defined.get(next)) {
        let n_words: usize = neighbours.iter().map(|row| row[2].split(' ').count()).sum();
        match defined.get(&neighbours[0]) {
            Some(first) if n_words > MAX_REPEATED_WORDS => {
                let names: Vec<&str> = neighbours.iter().map(|row| row[0].as_str()).collect();
                shown.push([names.join(", "), String::new(), format!("As in {first}.")]);
            }
            _ => shown.extend_from_slice(neighbours),
        }
    }

    for row in rows {
        defined.entry(row.clone()).or_insert_with(|| table.to_owned());
    }
    shown
}

#[test]
#[ignore = "gate"]
fn the_reference_lists_every_table_with_every_column() {
    let place = place_with_inputs();
    let mut definitions: toml::Table =
        read("tests/it/project/manual/tables.toml").parse().expect("the file is TOML");
    let mut written = BTreeSet::new();
    let mut first_with = BTreeMap::new();
    let mut defined = BTreeMap::new();
    let mut body = String::new();
    for runs in WRITERS.chunk_by(|one, next| one.0 == next.0) {
        let command = runs[0].0;
        let mut tables = definitions
            .remove(command)
            .and_then(|tables| tables.as_table().cloned())
            .expect("it has a section");
        body += &format!("\n## Written by `{command}`\n");
        body.extend(
            tables.remove("_about").map(|about| format!("\n{}\n", about.as_str().expect("a text"))),
        );
        for (_, folder, arguments) in runs.iter().filter(|(.., arguments)| !arguments.is_empty()) {
            let line = format!("{command} {arguments}");
            place.exits(&line, 0);
            if command == "sweep" {
                // The dictionary is listed under `run`, and the closing analysis under
                // `sensitivity`, which repeats it.
                written.insert(place.path(folder).join("columns.csv"));
                std::fs::remove_file(place.path(folder).join("sensitivity.csv"))
                    .expect("it is there");
            }
            for path in files(&place.path(folder), "csv")
                .into_iter()
                .filter(|path| written.insert(path.clone()))
            {
                let file = path.file_name().expect("a file").to_string_lossy();
                let entries = tables
                    .remove(&*file)
                    .unwrap_or_else(|| panic!("describe {file} of `{command}` in tables.toml"));
                let rows = describe(&path, &file, entries.as_table().expect("a table"));
                let own = format!("`{file}` of `{command}`");
                let first = first_with.entry(rows.clone()).or_insert(own.clone());
                let columns = if *first == own {
                    table(
                        ["Column", "Unit", "Definition"],
                        without_repeats(&rows, &own, &mut defined),
                    )
                } else {
                    format!("\nIt has the columns of {first}.\n")
                };
                body += &format!(
                    "\n### `{file}`\n\n{}\n{columns}",
                    entries["_about"].as_str().expect("a text")
                );
            }
        }
        assert!(
            tables.is_empty(),
            "`{command}` did not write {:?}",
            tables.keys().collect::<Vec<_>>()
        );
    }
    let introduction = format!(
        "Every table that a command writes, with its columns. A column `X` that is marked {INTERVAL_MARK} also has `X_low` and \
         `X_high`, the ends of its 95 % interval. An empty cell has no value. Read columns by name, because \
         new ones can appear. \
         [Analyse a sweep](../guides/analyse-results.md#the-result-folder) describes the other files of a result folder."
    );
    page("result-files", "Result files", &introduction, &body);
}

/// A table that the commands above miss would be missing from the page.
#[test]
fn every_command_and_every_table_in_the_source_is_accounted_for() {
    let known: BTreeSet<_> = WRITERS
        .iter()
        .map(|writer| writer.0)
        .chain(WITHOUT_TABLES.split(' '))
        .map(str::to_owned)
        .collect();
    assert_eq!(BTreeSet::from_iter(crate::cli::shipped::subcommands()), known);
    let described = read("tests/it/project/manual/tables.toml");
    let mut n_names = 0;
    // The readers of exports name the files of other programs, and `new --votes` writes such an
    // export.
    let is_writer = |path: &std::path::PathBuf| {
        !["src/records/import", "src/folkmoot/cli/new.rs"].iter().any(|it| path.starts_with(it))
    };
    for path in files(Path::new("src"), "rs")
        .into_iter()
        .filter(|path| is_writer(path) && !path.to_string_lossy().contains("test"))
    {
        let text = read(&path);
        let code = text
            .split("#[cfg(test)]")
            .next()
            .unwrap_or_default()
            .lines()
            .filter(|line| !line.trim().starts_with("//"));
        let is_table = |word: &&str| {
            word.strip_suffix(".csv")
                .is_some_and(|stem| stem.bytes().all(|it| it == b'_' || it.is_ascii_lowercase()))
        };
        for name in
            code.flat_map(|line| line.split('"')).filter(is_table).filter(|name| *name != ".csv")
        {
            assert!(
                described.contains(&format!(".\"{name}\"]")),
                "{} names {name}, which tables.toml lacks",
                path.display()
            );
            n_names += 1;
        }
    }
    assert!(n_names > 25, "{n_names}");
}
