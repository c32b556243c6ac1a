//! `manifest.json`: what was run, its inputs, its progress, and the hash of every other file in the
//! folder.

use super::atomic_write;
use super::file_names::MANIFEST;
use super::owned_files::{self, Hashes};
use crate::error::{Error, refusal};
use crate::runs::{Identity, MODEL_VERSION, Status, clock, identity};
use folkmoot_model::input::Limit;
use folkmoot_model::scenario::Scenario;
use serde::{Deserialize, Serialize, Serializer};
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

/// Who says so in a manifest of ours.
const PROGRAM_NAME: &str = "folkmoot";

/// The largest integer that every JSON reader keeps exact.
const MAX_SAFE_INTEGER: u64 = 1 << 53;

/// From which commit, by which compiler and for which machine the program is built.
pub struct Build {
    /// The commit, or `unknown`.
    pub commit: &'static str,
    /// The compiler's name and version.
    pub rustc: &'static str,
    /// The machine.
    pub target: &'static str,
}

/// Said once by the program, which alone is built again with every commit; whoever uses the library
/// without it leaves this unknown.
pub static BUILD: OnceLock<Build> = OnceLock::new();

/// How far a result folder, or a part of it, is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum State {
    /// Under way, or ended without a word.
    Running,
    /// All there.
    Complete,
    /// Stopped by a person; can be taken up again.
    Interrupted,
    /// Stopped by the machine; can be taken up again.
    Failed,
}

impl State {
    /// The word in files.
    pub fn word(self) -> &'static str {
        match self {
            State::Running => "running",
            State::Complete => "complete",
            State::Interrupted => "interrupted",
            State::Failed => "failed",
        }
    }
}

/// Runs by status.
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
    /// Runs that asked for more than one may take.
    #[serde(default)]
    pub too_large: u64,
}

impl Counts {
    /// Counts one more.
    pub fn add(&mut self, status: Status) {
        match status {
            Status::Ok => self.ok += 1,
            Status::Panicked => self.panicked += 1,
            Status::NonFinite => self.non_finite += 1,
            Status::TimedOut => self.timed_out += 1,
            Status::TooLarge => self.too_large += 1,
        }
    }

    /// Runs that left no values.
    pub fn failed(&self) -> u64 {
        self.panicked + self.non_finite + self.timed_out + self.too_large
    }

    /// All runs.
    pub fn total(&self) -> u64 {
        self.ok + self.failed()
    }
}

/// One start, or one resumption.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Part {
    /// When it began, UTC.
    pub started: String,
    /// How it ended; `running` if it never said.
    pub status: State,
    /// How long it took, seconds.
    pub wall_seconds: f64,
    /// Threads used.
    pub threads: usize,
    /// Runs that were there before.
    pub from: u64,
    /// Runs that it added.
    pub runs: u64,
}

/// What a manifest says of a sweep.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SweepNote {
    /// Points.
    pub points: u64,
    /// Runs at most.
    pub runs: u64,
    /// `I/N` for the part of a cluster job; `None` for the whole.
    pub shard: Option<String>,
}

/// The content of the file.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Manifest {
    /// Always `folkmoot`: tells our manifest from other programs'.
    pub made_by: String,
    /// How far the folder is.
    pub status: State,
    /// The scenario's name.
    pub name: String,
    /// The line that gives the same results.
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
    /// Compiler.
    pub rustc: String,
    /// Machine that the program was built for.
    pub target: String,
    /// Root of all randomness; text where a float would not hold it.
    #[serde(serialize_with = "exact", deserialize_with = "deserialize_lenient_u64")]
    pub seed: u64,
    /// Replicates asked for; of a sweep, of each point at most.
    pub replicates: u64,
    /// What there is to know of a sweep; `None` for runs of one scenario.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sweep: Option<SweepNote>,
    /// Runs there, by status.
    pub runs: Counts,
    /// Every start and resumption.
    pub parts: Vec<Part>,
    /// SHA-256 over all other files but `timing.csv`; `None` until complete.
    pub result_hash: Option<String>,
    /// SHA-256 of each file that we wrote, once complete, and of what was made from them since;
    /// `None` in older manifests.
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
}

impl Manifest {
    /// The manifest of a folder in which nothing has run yet.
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
            sweep: None,
            runs: Counts::default(),
            parts: Vec::new(),
            result_hash: None,
            files: Some(Hashes::new()),
            undrawn: false,
            format_version: Some(FORMAT_VERSION),
            value_unit: Some(scenario.value_unit()),
        }
    }

    /// Runs asked for, at most.
    pub fn asked(&self) -> u64 {
        self.sweep.as_ref().map_or(self.replicates, |sweep| sweep.runs)
    }

    /// Begins a part after the runs that are there.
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

    /// Ends the part at hand.
    pub fn end_part(&mut self, status: State, wall_seconds: f64, runs: Counts) {
        self.status = status;
        self.runs = runs;
        if let Some(part) = self.parts.last_mut() {
            (part.status, part.wall_seconds, part.runs) =
                (status, wall_seconds, runs.total().saturating_sub(part.from));
        }
    }

    /// Whether runs or pictures of finished results are still to be made.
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

    /// Numbers of runs that no folder has.
    fn run_count_error(&self) -> Option<String> {
        let Counts { ok, panicked, non_finite, timed_out, too_large } = self.runs;
        let total = [ok, panicked, non_finite, timed_out, too_large]
            .into_iter()
            .try_fold(0, u64::checked_add);
        let fits = total.is_some_and(|total| total <= self.asked());
        (!fits)
            .then(|| format!("more runs by status than the {} that were requested", self.asked()))
    }

    /// The file's text.
    pub fn text(&self) -> String {
        serde_json::to_string_pretty(self).expect("a manifest holds nothing that JSON cannot")
            + "\n"
    }

    /// Writes it.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn write(&self, folder: &Path) -> Result<(), Error> {
        let path = folder.join(MANIFEST);
        let text = self.text();
        atomic_write::replace_with(&path, atomic_write::bytes_writer(&path, text.as_bytes()))
    }

    /// Whether the file of this name is as Folkmoot wrote it; see [`owned_files`]. Links are never
    /// written or followed.
    pub(super) fn owns_file(&self, folder: &Path, name: &str) -> bool {
        let path = folder.join(name);
        if owned_files::is_beyond_link(folder, name) || atomic_write::is_link(&path) {
            return false;
        }
        let known = || owned_files::result_files(self.sweep.is_some()).any(|known| known == name);
        match &self.files {
            None => known() || owned_files::DERIVED_FILES.iter().any(|known| known == name),
            Some(_) if self.status != State::Complete && known() => true,
            Some(files) => owned_files::is_as_written(&path, files.get(name)),
        }
    }

    /// Whether all that the results consist of is as it was written.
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

    /// Those of some files of finished results that are no longer as they were written. An older
    /// manifest knows of all files together only, and so names all of them.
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

    /// `timing.csv`: the parts as a table.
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

/// An integer that any JSON reader keeps exact: a number, or text beyond 2^53.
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
