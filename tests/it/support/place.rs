//! A temporary folder in which a test starts the program.

use super::program::{code, command_of, program, shell, stderr, stdout, succeeded};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output};
use std::time::Duration;
use tempfile::TempDir;

/// The cells of a row, by column.
pub type Row = BTreeMap<String, String>;

/// A folder to work in, with a small scenario in it, and the value of `--plots` for commands that
/// give none.
pub struct Place(TempDir, &'static str);

/// The path of the review's window in the small scenario.
pub const WINDOW: &str = "decisions.operational.route.review.optimistic.window";
/// The path of the number of objections that stop a proposal in that review.
pub const SEATS: &str = "decisions.operational.route.review.optimistic.objections.seats";

/// The subcommands that have `--plots`.
const WITH_PLOTS: [&str; 7] =
    ["compare", "discover", "merge", "run", "sensitivity", "stress", "sweep"];

impl Place {
    /// Its commands write SVG but no PNG: rasterising takes longer than everything else that a
    /// small run does.
    pub fn new() -> Place {
        Place::within(&std::env::temp_dir())
    }

    pub fn within(parent: &Path) -> Place {
        let place = Place(tempfile::tempdir_in(parent).expect("a folder can be made"), "svg");
        let shipped = include_str!("../../../scenarios/partnership.toml");
        let short = shipped
            .replace("\"2 years\"", "\"90 days\"")
            .replace("replicates   = 200", "replicates   = 24");
        assert!(
            short.contains("90 days") && short.contains("= 24"),
            "the shipped scenario has other values now"
        );
        fs::write(place.path("small.toml"), short).expect("the file can be written");
        place
    }

    /// The same place with another value of `--plots`.
    pub fn with_plots(self, plots: &'static str) -> Place {
        Place(self.0, plots)
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    #[track_caller]
    pub fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        fs::write(self.path(name), content).unwrap_or_else(|error| panic!("{name}: {error}"));
    }

    #[track_caller]
    pub fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
    }

    pub fn rows(&self, table: &str) -> Vec<Row> {
        let mut reader = csv::Reader::from_path(self.path(table))
            .unwrap_or_else(|error| panic!("{table}: {error}"));
        reader.deserialize().map(|row| row.expect("a whole row")).collect()
    }

    pub fn command(&self, args: &[&str]) -> Command {
        self.command_of(program(), args)
    }

    /// Prepares a command for a copy of the program.
    pub fn command_of(&self, program: &Path, args: &[&str]) -> Command {
        let mut command = command_of(program);
        let (subcommand, options) = args.split_at(args.len().min(1));
        command.args(subcommand);
        if self.1 != "all"
            && subcommand.iter().any(|name| WITH_PLOTS.contains(name))
            && !options.contains(&"--plots")
        {
            command.args(["--plots", self.1]);
        }
        command.args(options).current_dir(self.0.path());
        command
    }

    pub fn folkmoot(&self, args: &[&str]) -> Output {
        self.command(args).output().expect("the program starts")
    }

    /// Runs a command that must succeed, and returns its standard output.
    #[track_caller]
    pub fn printed(&self, args: &[&str]) -> String {
        succeeded(&self.folkmoot(args))
    }

    /// Runs a command that must succeed, with `--json`.
    #[track_caller]
    pub fn json(&self, args: &[&str]) -> Value {
        serde_json::from_str(&self.printed(&[args, &["--json"]].concat())).expect("it is JSON")
    }

    /// Runs a command line, which is split at spaces and must end with the given exit code.
    /// Returns all that it prints.
    #[track_caller]
    pub fn exits(&self, line: &str, expected: i32) -> String {
        let done = self.folkmoot(&line.split(' ').collect::<Vec<_>>());
        let said = stdout(&done) + &stderr(&done);
        assert_eq!(code(&done), expected, "{line}\n{said}");
        said
    }

    /// Runs a shell script, in which `folkmoot` is the program under test.
    pub fn shell(&self, script: &str) -> Output {
        shell(script, self.0.path())
    }

    pub fn spawn(&self, args: &[&str]) -> Child {
        self.command(args).spawn().expect("the program starts")
    }

    /// Every file of a result folder but the two that depend on the machine, and the README, which
    /// only the command `run` derives from the others.
    pub fn results(&self, folder: &str) -> BTreeMap<String, Vec<u8>> {
        results(&self.path(folder))
    }

    pub fn manifest(&self, folder: &str) -> Value {
        serde_json::from_str(&self.read(&format!("{folder}/manifest.json"))).expect("it is JSON")
    }

    /// Waits until a run under way has written so many bytes of rows, or has ended.
    pub fn wait_for_rows(&self, child: &mut Child, folder: &str, bytes: u64) {
        let table = self.path(folder).join("runs.csv");
        self.wait_for(child, || fs::metadata(&table).map_or(0, |meta| meta.len()) >= bytes);
    }

    /// Waits until something is so, or the child has ended.
    pub fn wait_for(&self, child: &mut Child, so: impl Fn() -> bool) {
        for _ in 0..60_000 {
            if so() || child.try_wait().expect("it can be asked").is_some() {
                return;
            }
            std::thread::sleep(Duration::from_millis(1));
        }
        panic!("not within a minute");
    }
}

fn results(folder: &Path) -> BTreeMap<String, Vec<u8>> {
    let mut found = BTreeMap::new();
    let mut folders = vec![folder.to_owned()];
    while let Some(next) = folders.pop() {
        for entry in fs::read_dir(&next).expect("the folder is there") {
            let path = entry.expect("a readable entry").path();
            let name = path
                .strip_prefix(folder)
                .expect("it lies below")
                .to_string_lossy()
                .replace('\\', "/");
            if path.is_dir() {
                folders.push(path);
            } else if !["manifest.json", "timing.csv", "README.txt"].contains(&name.as_str()) {
                found.insert(name, fs::read(&path).expect("the file can be read"));
            }
        }
    }
    found
}

#[track_caller]
pub fn assert_same(found: &BTreeMap<String, Vec<u8>>, expected: &BTreeMap<String, Vec<u8>>) {
    assert_eq!(found.keys().collect::<Vec<_>>(), expected.keys().collect::<Vec<_>>());
    let differ: Vec<&String> = found
        .iter()
        .filter(|(name, bytes)| expected[*name] != **bytes)
        .map(|(name, _)| name)
        .collect();
    assert!(differ.is_empty(), "these files differ: {differ:?}");
}

/// Copies a folder with all that is in it.
pub fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("a folder can be made");
    for entry in
        fs::read_dir(from).expect("the fixture is there").map(|entry| entry.expect("readable"))
    {
        if entry.path().is_dir() {
            copy(&entry.path(), &to.join(entry.file_name()));
        } else {
            fs::copy(entry.path(), to.join(entry.file_name())).expect("it can be copied");
        }
    }
}
