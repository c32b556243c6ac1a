//! The state that a comparison saves in its [`Checkpoint`]: one round per replicate.

use super::{CompareRequest, PairedReplicate};
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::{CHECKPOINT, Checkpoint, Subject};
use folkmoot_runs::{Identity, MODEL_VERSION, Status, sha256};
use std::path::Path;

impl CompareRequest<'_> {
    /// Opens the comparison's checkpoint in `folder`, and returns it with the replicates saved so
    /// far, from the first on.
    ///
    /// # Errors
    /// As [`Checkpoint::open`].
    pub fn checkpoint(
        &self,
        folder: &Path,
        resume: bool,
    ) -> Result<(Checkpoint<PairedReplicate>, Vec<PairedReplicate>), Error> {
        let n = self.scenarios.len();
        let n_values = self.kept_metrics().len();
        let fits = |replicate: u64, round: &PairedReplicate| {
            let has_all = round.runs.iter().all(|(_, values)| values.len() == n_values);
            has_all
                && round.replicate == replicate
                && round.runs.len() == n
                && round.changes.len() == n * (n - 1) / 2
        };
        let subject =
            Subject { file: CHECKPOINT, noun: "comparison", head: comparison_identity(self) };
        let (checkpoint, mut rounds) = Checkpoint::open(folder, &subject, resume, fits)?;
        for round in &mut rounds {
            round.changes.iter_mut().for_each(|changes| changes.set_run(round.replicate));
        }
        Ok((checkpoint, rounds))
    }
}

/// Returns the checkpoint's header: a hash of the scenarios, metrics and model version, so that no
/// other comparison resumes from it.
fn comparison_identity(contest: &CompareRequest) -> String {
    let points = contest.scenarios.iter().map(|scenario| Identity::of(&scenario.resolved).scenario);
    let parts: Vec<String> =
        points.chain(contest.metrics.iter().cloned()).chain([MODEL_VERSION.to_owned()]).collect();
    format!("{{\"compares\":\"{}\"}}", sha256(parts.join("\n").as_bytes()))
}

/// Serialises the statuses and values of runs with floats as bit patterns, because a JSON reader
/// may round numbers.
pub(crate) mod bits {
    use super::Status;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    type RunLine<T> = (Status, Vec<Option<T>>);

    fn map_run_values<T: Copy, U>(runs: &[RunLine<T>], change: fn(T) -> U) -> Vec<RunLine<U>> {
        runs.iter()
            .map(|(status, values)| {
                (*status, values.iter().map(|value| value.map(change)).collect())
            })
            .collect()
    }

    pub(crate) fn serialize<S: Serializer>(
        runs: &[RunLine<f64>],
        to: S,
    ) -> Result<S::Ok, S::Error> {
        map_run_values(runs, f64::to_bits).serialize(to)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(
        from: D,
    ) -> Result<Vec<RunLine<f64>>, D::Error> {
        Vec::deserialize(from).map(|runs| map_run_values(&runs, f64::from_bits))
    }
}

#[cfg(test)]
mod tests {
    use super::PairedReplicate;

    #[test]
    fn a_round_is_written_as_it_is_read() {
        let kind = r#"{"outcomes":["rejected","open"],"parted":["a","b"],"n":2,"harmful":1,"proposal":"p-1","told":["x","y"]}"#;
        let pair = format!(r#"{{"submitted":[2,3],"matched":2,"changed":2,"kinds":[{kind}]}}"#);
        let runs = r#"[["ok",[4607182418800017409,null]],["timed_out",[null,null]]]"#;
        let line = format!(r#"{{"replicate":3,"runs":{runs},"pairs":[{pair}]}}"#);
        let round = serde_json::from_str::<PairedReplicate>(&line).expect("it is a round");
        assert_eq!(serde_json::to_string(&round).ok(), Some(line));
    }
}
