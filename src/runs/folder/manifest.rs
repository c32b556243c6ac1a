//! `manifest.json`: what was run, its inputs, its progress, and the hash of every other file in the
//! folder.

use super::atomic_write;
use super::file_names::{INPUT_COPIES, MANIFEST};
use super::owned_files::{self, Hashes};
use crate::error::{Error, refusal};
use crate::{Identity, MODEL_VERSION, Status, clock, identity};
use folkmoot_engine::scenario::Scenario;
use folkmoot_scenario_file::input::Limit;
use serde::{Deserialize, Serialize, Serializer};
use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::path::Path;
use std::sync::OnceLock;

/// The format of the result folders that this build writes. It reads this format and every earlier
/// one.
///
/// | format | manifest |
/// |---|---|
/// | 0 | one hash over all files |
/// | 1 | adds `files`, a hash for each file |
/// | 2 | adds `format_version`; `model_version` identifies the model |
pub const FORMAT_VERSION: u32 = 2;

/// The commit of a program that was built outside a repository.
pub(super) const UNKNOWN: &str = "unknown";

/// The value of `made_by` that identifies a Folkmoot manifest.
const PROGRAM_NAME: &str = "folkmoot";

/// The largest integer that every JSON reader keeps exact.
const MAX_SAFE_INTEGER: u64 = 1 << 53;

/// From which commit, by which compiler and for which machine the program is built.
pub struct Build {
    /// The commit, or `unknown`.
    pub commit: &'static str,
    /// The compiler's name and version.
    pub rustc: &'static str,
    /// The target triple.
    pub target: &'static str,
}

/// The build information for manifests. The executable sets it once, because only that is rebuilt
/// with every commit. For other users of the library it stays unknown.
pub static BUILD: OnceLock<Build> = OnceLock::new();

/// The progress of a result folder, or of one session of work on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum State {
    /// Still running, or ended without recording how.
    Running,
    /// All runs are done and the tables are written.
    Complete,
    /// Stopped by the user; can be resumed.
    Interrupted,
    /// Stopped by an error; can be resumed.
    Failed,
}

impl State {
    /// Returns the state's name in the manifest and in `timing.csv`.
    pub fn word(self) -> &'static str {
        match self {
            State::Running => "running",
            State::Complete => "complete",
            State::Interrupted => "interrupted",
            State::Failed => "failed",
        }
    }
}

/// The numbers of runs, by status.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Counts {
    /// Runs that reached the horizon.
    pub ok: u64,
    /// Runs that broke an invariant.
    pub panicked: u64,
    /// Runs with a value that is not finite.
    pub non_finite: u64,
    /// Runs that took longer than they were given.
    #[serde(default)]
    pub timed_out: u64,
    /// Runs whose scenario exceeds the size limits for one run.
    #[serde(default)]
    pub too_large: u64,
}

impl Counts {
    /// Counts one more run with this status.
    pub fn add(&mut self, status: Status) {
        match status {
            Status::Ok => self.ok += 1,
            Status::Panicked => self.panicked += 1,
            Status::NonFinite => self.non_finite += 1,
            Status::TimedOut => self.timed_out += 1,
            Status::TooLarge => self.too_large += 1,
        }
    }

    /// Returns the number of runs that failed, and so left no values.
    pub fn failed(&self) -> u64 {
        self.panicked + self.non_finite + self.timed_out + self.too_large
    }

    /// Returns the number of runs of any status.
    pub fn total(&self) -> u64 {
        self.ok + self.failed()
    }
}

/// One session of work on a result folder: its start, or a resumption.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Part {
    /// When the session began, in UTC.
    pub started: String,
    /// How the session ended; `running` if that was never recorded.
    pub status: State,
    /// The session's wall-clock time, in seconds.
    pub wall_seconds: f64,
    /// Threads used.
    pub threads: usize,
    /// The number of runs that the folder held before the session.
    pub from: u64,
    /// The number of runs that the session added.
    pub runs: u64,
}

/// What a manifest says of a sweep.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SweepNote {
    /// The number of design points.
    pub points: u64,
    /// The most runs that the sweep, or this shard, will make.
    pub runs: u64,
    /// `I/N` for a shard; `None` for a whole sweep.
    pub shard: Option<String>,
}

/// The content of `manifest.json`: what was run, by which build, its progress, and the hashes of
/// the results.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Manifest {
    /// Always `folkmoot`: tells our manifest from other programs'.
    pub made_by: String,
    /// Whether the results are complete, still running, or were stopped.
    pub status: State,
    /// The scenario's name.
    pub name: String,
    /// The command line that reproduces the results.
    pub command: String,
    /// SHA-256 of the resolved scenario without the number of replicates; of a sweep, of all its
    /// points.
    pub scenario_hash: String,
    /// The point that all rows belong to; empty for a sweep, whose rows have one each.
    pub point: String,
    /// Version of the model.
    pub model_version: String,
    /// Commit of the source, or `unknown`.
    pub commit: String,
    /// The name and version of the compiler that built the program.
    pub rustc: String,
    /// Machine that the program was built for.
    pub target: String,
    /// The seed of all random numbers. It is serialised as text if a float could not hold it
    /// exactly.
    #[serde(serialize_with = "exact", deserialize_with = "deserialize_lenient_u64")]
    pub seed: u64,
    /// Replicates asked for; of a sweep, of each point at most.
    pub replicates: u64,
    /// Replicates in which disputes are staged for `sides.csv`; `None` for a sweep, and in folders
    /// of model version 0.13.0 and earlier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dispute_replicates: Option<u64>,
    /// The size and shard of a sweep; `None` for runs of one scenario.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sweep: Option<SweepNote>,
    /// The number of runs in the folder, by status.
    pub runs: Counts,
    /// Every start and resumption.
    pub parts: Vec<Part>,
    /// SHA-256 over all other files but `timing.csv`; `None` until complete.
    pub result_hash: Option<String>,
    /// SHA-256 of each file that we wrote, once complete, and of what was made from them since;
    /// before that, of the copies of the inputs. `None` in older manifests.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub files: Option<Hashes>,
    /// Whether pictures are missing that can still be drawn: the rows are kept for them.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub undrawn: bool,
    /// Format of the folder; `None` in formats 0 and 1. [`Manifest::format`] has it for every
    /// folder.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub format_version: Option<u32>,
    /// The unit of value of all rows, as [`Scenario::value_unit`] gives it; `None` if they have no
    /// common one, and in folders of model version 0.3.0 and earlier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub value_unit: Option<f64>,
    /// The Unix modes of the replaced files whose permissions were not those of the manifest.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub permissions: BTreeMap<String, u32>,
}

impl Manifest {
    /// Creates the manifest of a folder in which nothing has run yet.
    pub fn new(
        scenario: &Scenario,
        identity: &Identity,
        command: &str,
        replicates: u64,
    ) -> Manifest {
        let Build { commit, rustc, target } =
            BUILD.get().unwrap_or(&Build { commit: UNKNOWN, rustc: UNKNOWN, target: UNKNOWN });

        Manifest {
            made_by: PROGRAM_NAME.to_owned(),
            status: State::Running,
            name: scenario.name.clone(),
            command: command.to_owned(),
            scenario_hash: identity.scenario.clone(),
            point: identity.point.clone(),
            model_version: MODEL_VERSION.to_owned(),
            commit: (*commit).to_owned(),
            rustc: (*rustc).to_owned(),
            target: (*target).to_owned(),
            seed: scenario.seed,
            replicates,
            dispute_replicates: None,
            sweep: None,
            runs: Counts::default(),
            parts: Vec::new(),
            result_hash: None,
            files: Some(Hashes::new()),
            undrawn: false,
            format_version: Some(FORMAT_VERSION),
            value_unit: Some(scenario.value_unit()),
            permissions: BTreeMap::new(),
        }
    }

    /// Returns the most runs that were requested, over all points.
    pub fn asked(&self) -> u64 {
        self.sweep.as_ref().map_or(self.replicates, |sweep| sweep.runs)
    }

    /// Records the hashes of the copies of the inputs, by which a later edit is recognised.
    pub fn record_inputs(&mut self, inputs: &[(&str, &[u8])]) {
        let Some(files) = &mut self.files else { return };
        for (name, bytes) in inputs {
            files.insert((*name).to_owned(), identity::sha256(bytes));
        }
    }

    /// Records the start of a session of work. `there` counts the runs that the folder already
    /// holds.
    pub fn begin_part(&mut self, threads: usize, there: Counts) {
        self.runs = there;
        let started = clock::now();
        let from = there.total();
        self.parts.push(Part {
            started,
            status: State::Running,
            wall_seconds: 0.0,
            threads,
            from,
            runs: 0,
        });
    }

    /// Records how the current session ended, and updates the folder's status and counts of runs.
    pub fn end_part(&mut self, status: State, wall_seconds: f64, runs: Counts) {
        self.status = status;
        self.runs = runs;
        if let Some(part) = self.parts.last_mut() {
            (part.status, part.wall_seconds, part.runs) =
                (status, wall_seconds, runs.total().saturating_sub(part.from));
        }
    }

    /// Returns whether finished results still have work to resume: missing plots, or runs that
    /// timed out.
    pub fn is_to_go_on(&self) -> bool {
        self.undrawn || self.runs.timed_out > 0
    }

    /// Reads the manifest of a folder; `None` if there is none, or it is another program's.
    ///
    /// # Errors
    /// When it cannot be read: what is cut off or was changed by hand says nothing of the folder.
    pub fn read(folder: &Path) -> Result<Option<Manifest>, Error> {
        let path = folder.join(MANIFEST);
        let text = match Limit::SMALL.read(&path) {
            Err(error)
                if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) =>
            {
                return Ok(None);
            }
            read => read.map_err(Error::io("read", &path))?,
        };

        match serde_json::from_slice::<serde_json::Value>(&text) {
            Ok(value) if value["made_by"] != PROGRAM_NAME => return Ok(None),
            Ok(value) => ensure_supported_format(&path, &value)?,
            Err(_) => {}
        }

        let found = match serde_json::from_slice::<Manifest>(&text) {
            Ok(manifest) => match manifest.run_count_error() {
                None => return Ok(Some(manifest)),
                Some(found) => found,
            },
            Err(error) => format!("one that cannot be read: {error}"),
        };
        let hint = "`--out DIR` runs it again elsewhere; a copy of the folder without this file can still be read";
        Err(refusal(&path, found, "a manifest as folkmoot wrote it", hint))
    }

    /// Describes the inconsistency if the manifest counts more runs than were requested.
    fn run_count_error(&self) -> Option<String> {
        let Counts { ok, panicked, non_finite, timed_out, too_large } = self.runs;
        let total = [ok, panicked, non_finite, timed_out, too_large]
            .into_iter()
            .try_fold(0, u64::checked_add);
        let fits = total.is_some_and(|total| total <= self.asked());
        (!fits)
            .then(|| format!("more runs by status than the {} that were requested", self.asked()))
    }

    /// Returns the manifest as pretty-printed JSON.
    pub fn text(&self) -> String {
        serde_json::to_string_pretty(self).expect("a manifest holds nothing that JSON cannot")
            + "\n"
    }

    /// Writes `manifest.json` into `folder`, replacing it atomically.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn write(&self, folder: &Path) -> Result<(), Error> {
        let path = folder.join(MANIFEST);
        let text = self.text();
        let write = atomic_write::bytes_writer(&path, text.as_bytes());
        atomic_write::replace_with(&path, super::permissions::of_file(&path), write)
    }

    /// Returns whether the file of this name is as Folkmoot wrote it; see [`owned_files`]. Links
    /// are never written or followed.
    pub(super) fn owns_file(&self, folder: &Path, name: &str) -> bool {
        let path = folder.join(name);
        if owned_files::is_beyond_link(folder, name) || atomic_write::is_link(&path) {
            return false;
        }
        let known = || owned_files::result_files(self.sweep.is_some()).any(|known| known == name);
        let awaits_hash = self.status != State::Complete && !INPUT_COPIES.contains(&name);
        match &self.files {
            // No version without hashes wrote this file.
            None if name == super::README => false,
            None => known() || owned_files::DERIVED_FILES.iter().any(|known| known == name),
            Some(_) if awaits_hash && known() => true,
            Some(files) => owned_files::is_as_written(&path, files.get(name)),
        }
    }

    /// Returns whether the folder's result files still match the manifest's `result_hash`.
    ///
    /// # Errors
    /// When a file cannot be read.
    pub fn fits(&self, folder: &Path) -> Result<bool, Error> {
        let written =
            |name: &&str| self.files.as_ref().is_none_or(|files| files.contains_key(*name));
        let found = owned_files::hashes(
            folder,
            owned_files::result_files(self.sweep.is_some()).filter(written),
            &Hashes::new(),
        )?;
        Ok(self.result_hash.as_ref() == Some(&owned_files::combined_hash(&found)))
    }

    /// Returns the files among `names` that have changed since the results were finished. An older
    /// manifest has only one hash for all files, so any change returns all of `names`.
    ///
    /// # Errors
    /// When a file cannot be read.
    pub fn changed<'n>(&self, folder: &Path, names: &[&'n str]) -> Result<Vec<&'n str>, Error> {
        let Some(files) = &self.files else {
            return Ok(if self.fits(folder)? { Vec::new() } else { names.to_vec() });
        };
        let is_other = |name: &&&str| {
            let found = identity::sha256_of(&folder.join(name)).ok();
            found.as_ref() != files.get(**name)
        };
        Ok(names.iter().filter(is_other).copied().collect())
    }

    /// Returns the content of `timing.csv`, with a row for each start or resumption.
    pub fn timing(&self) -> String {
        let mut table = "part,started,status,wall_seconds,threads,from,runs\n".to_owned();
        for (idx, part) in self.parts.iter().enumerate() {
            let Part { started, status, wall_seconds, threads, from, runs } = part;
            table += &format!(
                "{idx},{started},{},{wall_seconds:.3},{threads},{from},{runs}\n",
                status.word()
            );
        }
        table
    }
}

/// Rejects the manifest of a format newer than this build's, whatever else it contains.
fn ensure_supported_format(path: &Path, manifest: &serde_json::Value) -> Result<(), Error> {
    let Some(format) =
        manifest["format_version"].as_u64().filter(|format| *format > u64::from(FORMAT_VERSION))
    else {
        return Ok(());
    };
    let found =
        format!("format {format} (commit {})", manifest["commit"].as_str().unwrap_or(UNKNOWN));
    Err(refusal(
        path,
        found,
        format!("a result folder of format {FORMAT_VERSION} or earlier"),
        "upgrade folkmoot to read it",
    ))
}

/// Serialises an integer so that any JSON reader keeps it exact: as a number, or as text beyond
/// 2^53.
pub(crate) fn exact<S: Serializer>(value: &u64, serializer: S) -> Result<S::Ok, S::Error> {
    if *value <= MAX_SAFE_INTEGER {
        serializer.serialize_u64(*value)
    } else {
        serializer.serialize_str(&value.to_string())
    }
}

fn deserialize_lenient_u64<'de, D: serde::Deserializer<'de>>(
    deserializer: D,
) -> Result<u64, D::Error> {
    let value = serde_json::Value::deserialize(deserializer)?;
    let number = value.as_u64().or_else(|| value.as_str().and_then(|text| text.parse().ok()));
    number.ok_or_else(|| serde::de::Error::custom("expected a seed"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn manifest(seed: u64) -> Manifest {
        let scenario =
            Scenario::load("../../scenarios/partnership.toml").expect("a shipped scenario");
        let mut manifest = Manifest::new(
            &scenario,
            &Identity::of(&scenario.resolved),
            "folkmoot run partnership.toml",
            3,
        );
        let started = "2026-03-01T09:30:00Z".to_owned();
        manifest.parts.push(Part {
            started,
            status: State::Complete,
            wall_seconds: 1.25,
            threads: 2,
            from: 0,
            runs: 3,
        });
        Manifest { seed, ..manifest }
    }

    #[test]
    fn every_seed_survives_a_reader_that_has_only_floats() {
        for (seed, text) in [
            (7, "7"),
            (MAX_SAFE_INTEGER, "9007199254740992"),
            (MAX_SAFE_INTEGER + 1, "\"9007199254740993\""),
            (u64::MAX, "\"18446744073709551615\""),
        ] {
            let json = serde_json::to_string(&manifest(seed)).expect("it is JSON");
            assert!(json.contains(&format!("\"seed\":{text}")), "{json}");
            assert_eq!(serde_json::from_str::<Manifest>(&json).ok(), Some(manifest(seed)));
        }
    }

    #[test]
    fn timing_has_a_row_per_part() {
        let header = "part,started,status,wall_seconds,threads,from,runs\n";
        assert_eq!(
            manifest(7).timing(),
            format!("{header}0,2026-03-01T09:30:00Z,complete,1.250,2,0,3\n")
        );
    }
}
