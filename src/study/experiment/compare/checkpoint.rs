//! Runs of a comparison under way, kept in a file so that an interruption loses none: one line of JSON for each replicate, after
//! one that says what is compared.

use super::{Contest, Heat};
use crate::error::{Error, refusal};
use crate::folder::{CHECKPOINT, open_file};
use crate::runs::{Identity, MODEL_VERSION, Status, seal, sha256};
use std::fs::{File, TryLockError};
use std::io::{BufRead, BufReader, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};

/// The file of a comparison under way, which nobody else may write.
pub struct Checkpoint {
    path: PathBuf,
    file: File,
}

impl Checkpoint {
    /// Opens the file in a folder, which is made, and gives the rounds that it holds: those of this comparison, from the first on.
    /// Without `resume` there are none.
    ///
    /// # Errors
    /// When another process writes into it, it holds another comparison, or the disk refuses.
    pub fn open(folder: &Path, contest: &Contest, resume: bool) -> Result<(Checkpoint, Vec<Heat>), Error> {
        std::fs::create_dir_all(folder).map_err(Error::io("make the folder", folder))?;
        let path = folder.join(CHECKPOINT);
        let mut file = open_file(&path)?;
        match file.try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) => {
                let hint = "wait for it to end, or `--out DIR` writes elsewhere";
                return Err(refusal(folder, "another process that writes into it", "a folder for this process alone", hint));
            }
            Err(TryLockError::Error(source)) => return Err(Error::io("lock", &path)(source)),
        }
        let head = head(contest);
        let (rounds, whole) = if resume { read(&file, &path, &head, contest)? } else { (Vec::new(), 0) };
        let cut = file.set_len(whole).and_then(|()| file.seek(SeekFrom::Start(whole)));
        cut.map_err(Error::io("shorten", &path))?;
        let mut kept = Checkpoint { path, file };
        if whole == 0 {
            kept.write(&head)?;
        }
        Ok((kept, rounds))
    }

    /// Adds a round.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn keep(&mut self, round: &Heat) -> Result<(), Error> {
        let line = serde_json::to_string(round).expect("numbers and words are JSON");
        self.write(&format!("{} {line}", seal(&line)))
    }

    /// Removes the file, once everything that was made of it is there.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn remove(self) -> Result<(), Error> {
        std::fs::remove_file(&self.path).map_err(Error::io("remove", &self.path))
    }

    fn write(&mut self, line: &str) -> Result<(), Error> {
        self.file.write_all(format!("{line}\n").as_bytes()).map_err(Error::io("write", &self.path))
    }
}

/// What is compared, so that no other comparison goes on with it.
fn head(contest: &Contest) -> String {
    let points = contest.scenarios.iter().map(|scenario| Identity::of(&scenario.resolved).scenario);
    let parts: Vec<String> = points.chain(contest.metrics.iter().cloned()).chain([MODEL_VERSION.to_owned()]).collect();
    format!("{{\"compares\":\"{}\"}}", sha256(parts.join("\n").as_bytes()))
}

/// The rounds of a file and the length of it that is whole.
fn read(file: &File, path: &Path, head: &str, contest: &Contest) -> Result<(Vec<Heat>, u64), Error> {
    let mut reader = BufReader::new(file);
    let mut line = String::new();
    let (mut rounds, mut whole) = (Vec::new(), 0);
    while reader.read_line(&mut line).map_err(Error::io("read", path))? > 0 && line.ends_with('\n') {
        if whole == 0 && line.trim_end() != head {
            let hint = "`--force` replaces them, `--out DIR` writes elsewhere";
            return Err(refusal(path, "runs of another comparison", "runs of this one", hint));
        }
        if whole > 0 {
            let Some(round) = round(line.trim_end(), rounds.len() as u64, contest) else { break };
            rounds.push(round);
        }
        whole += line.len() as u64;
        line.clear();
    }
    Ok((rounds, whole))
}

/// The round of a line; `None` if it is torn, or says something that this round of the comparison does not.
fn round(line: &str, replicate: u64, contest: &Contest) -> Option<Heat> {
    let (_, text) = line.split_once(' ').filter(|(found, text)| *found == seal(text))?;
    let mut round: Heat = serde_json::from_str(text).ok()?;
    round.changes.iter_mut().for_each(|changes| changes.set_run(replicate));
    let (n, has_all) = (contest.scenarios.len(), |values: &Vec<_>| values.len() == contest.metrics.len());
    let fits = round.replicate == replicate && round.runs.len() == n && round.changes.len() == n * (n - 1) / 2;
    (fits && round.runs.iter().all(|(_, values)| has_all(values))).then_some(round)
}

/// How runs ended and their values, as bits: a reader of JSON may round numbers.
pub mod bits {
    use super::Status;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    type RunLine<T> = (Status, Vec<Option<T>>);

    fn each<T: Copy, U>(runs: &[RunLine<T>], change: fn(T) -> U) -> Vec<RunLine<U>> {
        runs.iter().map(|(status, values)| (*status, values.iter().map(|value| value.map(change)).collect())).collect()
    }

    pub fn serialize<S: Serializer>(runs: &[RunLine<f64>], to: S) -> Result<S::Ok, S::Error> {
        each(runs, f64::to_bits).serialize(to)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<RunLine<f64>>, D::Error> {
        Vec::deserialize(from).map(|runs| each(&runs, f64::from_bits))
    }
}

#[cfg(test)]
mod tests {
    use super::Heat;

    #[test]
    fn a_round_is_written_as_it_is_read() {
        let kind = r#"{"outcomes":["rejected","open"],"parted":["a","b"],"n":2,"harmful":1,"proposal":"p-1","told":["x","y"]}"#;
        let pair = format!(r#"{{"submitted":[2,3],"matched":2,"changed":2,"kinds":[{kind}]}}"#);
        let runs = r#"[["ok",[4607182418800017409,null]],["timed_out",[null,null]]]"#;
        let line = format!(r#"{{"replicate":3,"runs":{runs},"pairs":[{pair}]}}"#);
        let round = serde_json::from_str::<Heat>(&line).expect("it is a round");
        assert_eq!(serde_json::to_string(&round).ok(), Some(line));
    }
}
