//! Parses `sweep --shard I/N`, and `env/N` for schedulers that number their jobs.

use crate::cli::terminal::environment_variable;
use crate::plan::Shard;

/// Where engines say which job this is: Slurm, Kubernetes, AWS Batch, HyperQueue.
const JOB_INDEX_VARIABLES: [&str; 4] =
    ["SLURM_ARRAY_TASK_ID", "JOB_COMPLETION_INDEX", "AWS_BATCH_JOB_ARRAY_INDEX", "HQ_TASK_ID"];

/// Reads a part.
///
/// # Errors
/// In words, when it is none, or no engine says which.
pub(crate) fn parse(text: &str) -> Result<Shard, String> {
    let Some(of) = text.strip_prefix("env/") else { return Shard::parse(text) };
    let number =
        JOB_INDEX_VARIABLES.iter().find_map(|name| environment_variable(name)?.into_string().ok());
    let number = number.ok_or_else(|| {
        format!("expected one of {} to be set, found none", JOB_INDEX_VARIABLES.join(", "))
    })?;
    Shard::parse(&format!("{number}/{of}"))
}
