//! The golden hashes of the shipped scenarios. `src/engine/tests/golden.rs` compiles this module
//! with the engine alone, so it uses no other test's code.

pub mod published;

use expect_test::expect_file;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::metrics::{Column, Columns, Recorder};
use folkmoot_engine::scenario::Scenario;
use published::{FAMILIES, METRICS};
use sha2::{Digest, Sha256};
use std::fmt::Write;
use std::path::Path;
use std::sync::LazyLock;

/// A hash of everything that happened in one replicate: every event, the course after every tick,
/// every published metric. A new metric moves no hash, so that it cannot hide a run that has
/// changed.
fn story(sim: &mut Simulation, record: &mut Recorder, columns: &Columns, replicate: u64) -> String {
    sim.reset(replicate);
    record.reset();
    let mut hash = Sha256::new();
    let mut line = String::new();
    while sim.step() {
        record.observe(sim.world(), sim.events());
        line.clear();
        for event in sim.events() {
            write!(line, "{event:?};").expect("strings do not fail");
        }
        for axis in sim.world().course() {
            write!(line, "{:x},", axis.to_bits()).expect("strings do not fail");
        }
        hash.update(&line);
    }
    let is_published = |column: &&Column| {
        column.family().map_or(METRICS.contains(&column.id.as_str()), |id| FAMILIES.contains(&id))
    };
    for column in columns.all().filter(is_published) {
        let value = column.value(record).map(f64::to_bits);
        hash.update(format!("{}={value:x?};", column.id));
    }
    hash.finalize()[..8].iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Replicates in turn, in the buffers of those before them.
pub fn in_turn(scenario: &Scenario, replicates: impl IntoIterator<Item = u64>) -> Vec<String> {
    let mut sim = Simulation::new(scenario, 0);
    let mut record = Recorder::new(scenario);
    let columns = Columns::of(scenario);
    replicates
        .into_iter()
        .map(|replicate| story(&mut sim, &mut record, &columns, replicate))
        .collect()
}

/// Every scenario that is shipped, by its path.
pub fn shipped() -> impl Iterator<Item = (String, Scenario)> {
    shipped_with(&[])
}

/// The same after edits.
fn shipped_with(sets: &[(&str, &str)]) -> impl Iterator<Item = (String, Scenario)> {
    let sets: Vec<_> =
        sets.iter().map(|(path, value)| ((*path).to_owned(), (*value).to_owned())).collect();
    let folders = ["scenarios", "scenarios/bench", "scenarios/mechanisms", "scenarios/parts"];
    let mut paths: Vec<String> = folders.into_iter().flat_map(files).collect();
    paths.sort();
    paths.into_iter().map(move |path| {
        let (scenario, _) = Scenario::load_with(root().join(&path), &sets).expect("it is valid");
        (path, scenario)
    })
}

/// Returns the repository, which is not the working directory of the engine's tests.
fn root() -> &'static Path {
    let mut folders = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
    folders.find(|folder| folder.join("scenarios").is_dir()).expect("this is a clone")
}

/// Returns the sorted paths of the files in a folder of the repository.
fn files(folder: &str) -> Vec<String> {
    let entries = std::fs::read_dir(root().join(folder)).expect("the folder is shipped");
    let mut paths: Vec<String> = entries
        .map(|entry| entry.expect("a readable entry"))
        .filter(|entry| entry.path().extension().is_some_and(|end| end == "toml"))
        .map(|entry| format!("{folder}/{}", entry.file_name().display()))
        .collect();
    paths.sort();
    paths
}

/// A line for every shipped scenario: its path and the hashes of replicates 0, 1 and 2.
pub static GOLDEN: LazyLock<String> = LazyLock::new(|| {
    shipped()
        .map(|(path, scenario)| format!("{path} {}\n", in_turn(&scenario, 0..3).join(" ")))
        .collect()
});

/// The same for replicate 0 with vigilance switched off: nobody looks more closely, suspects,
/// tells, listens, errs together or reacts.
pub static GOLDEN_NEUTRAL: LazyLock<String> = LazyLock::new(|| {
    let neutral = [
        ("materiality", "1"),
        ("suspicion", "0"),
        ("candour", "0"),
        ("shared_error", "0"),
        ("reaction", "0"),
        ("listening", "0"),
    ];
    let sets = neutral.map(|(key, value)| (format!("vigilance.{key}"), value));
    let sets = sets.each_ref().map(|(path, value)| (path.as_str(), *value));
    shipped_with(&sets)
        .map(|(path, scenario)| format!("{path} {}\n", in_turn(&scenario, 0..1).join(" ")))
        .collect()
});

/// A change belongs in a commit of its own, with the reason; `UPDATE_EXPECT=1` writes the file
/// anew.
#[test]
fn golden_hashes_hold() {
    expect_file![root().join("tests/golden.txt")].assert_eq(&GOLDEN);
}

/// The library's scenarios are large, so each has the hash of one replicate only.
#[test]
fn golden_hashes_of_the_library_hold() {
    let folders = ["models", "settings", "organisations"];
    let paths =
        folders.into_iter().flat_map(|folder| files(&format!("scenarios/library/{folder}")));
    let line = |path: String| {
        let scenario = Scenario::load(root().join(path)).expect("it is valid");
        format!("{} {}\n", scenario.name, in_turn(&scenario, [0]).concat())
    };
    expect_file![root().join("tests/golden_library.txt")]
        .assert_eq(&paths.map(line).collect::<String>());
}

/// The closed forms that the oracles use assume neutral people, so their runs are held separately.
#[test]
fn neutral_people_are_as_if_nobody_had_thought_of_them() {
    expect_file![root().join("tests/golden_neutral.txt")].assert_eq(&GOLDEN_NEUTRAL);
}
