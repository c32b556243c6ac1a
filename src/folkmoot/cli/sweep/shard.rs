//! Parses `sweep --shard I/N`, and `env/N` for schedulers that number their jobs.

use crate::cli::terminal::environment_variable;
use folkmoot_runs::plan::Shard;

/// The environment variables in which schedulers give a job's index: HyperQueue, Slurm, Kubernetes
/// and AWS Batch. HyperQueue comes first, because its workers may be jobs of another scheduler.
const JOB_INDEX_VARIABLES: [&str; 4] =
    ["HQ_TASK_ID", "SLURM_ARRAY_TASK_ID", "JOB_COMPLETION_INDEX", "AWS_BATCH_JOB_ARRAY_INDEX"];

/// Parses the value of `--shard`: `I/N`, or `env/N` to take the index from the scheduler.
///
/// # Errors
/// When the text is no valid shard, or no scheduler's variable is set for `env/N`.
pub(crate) fn parse(text: &str) -> Result<Shard, String> {
    let Some(of) = text.strip_prefix("env/") else { return Shard::parse(text) };
    let number =
        JOB_INDEX_VARIABLES.iter().find_map(|name| environment_variable(name)?.into_string().ok());
    let number = number.ok_or_else(|| {
        format!("expected one of {} to be set, found none", JOB_INDEX_VARIABLES.join(", "))
    })?;
    Shard::parse(&format!("{number}/{of}"))
}
