//! `folkmoot merge`: joins the shards of a sweep, byte-identical to an unsharded sweep.

use super::run_options::{FolderArgs, on_own_threads};
use super::sweep::execution;
use super::{Failure, messages};
use folkmoot_runs::plan::{Overrides, Plan};
use folkmoot_sweep::{Parts, SweepRequest};
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot new --experiment window.toml
  folkmoot sweep window.toml --shard 0/2
  folkmoot sweep window.toml --shard 1/2
  folkmoot merge output/window/shards/* --out joined   shards listed one by one, from any folder
  folkmoot merge output/window                         all shards in output/window/shards

The results are byte for byte those of an unsharded sweep. If a shard is missing, the error names it
and gives the command that runs it.";

/// Combine the shards of a sweep into one result folder
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// Shard folders, or a folder that contains them under shards/
    #[arg(required = true, value_name = "DIR")]
    folders: Vec<PathBuf>,
    /// Result folder [default: the first DIR]
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    #[command(flatten)]
    folder_options: FolderArgs,
    /// Print one JSON object instead of text, as `sweep` does
    #[arg(long)]
    pub json: bool,
}

/// Merges the shards.
///
/// # Errors
/// When a part is missing, unfinished or another sweep's, or the machine is at fault.
pub(crate) fn run(args: &Args) -> Result<ExitCode, Failure> {
    // A pattern such as `shards/*` also names what a file manager has left there.
    let is_litter = |path: &&PathBuf| {
        args.folders.len() > 1 && path.file_name().is_some_and(folkmoot_runs::folder::is_litter)
    };
    let folders: Vec<_> = args.folders.iter().filter(|path| !is_litter(path)).cloned().collect();
    let parts = on_own_threads(|| Parts::gather(&folders))??;

    let manifest = parts.manifest();
    let is_current = parts.manifest().is_current_model();
    let mut plan = match on_own_threads(|| Plan::load(&parts.experiment(), Overrides::default()))? {
        Err(_) if !is_current => {
            return Err(manifest.model_mismatch(parts.folder(0), "merge these shards").into());
        }
        plan => plan?,
    };
    parts.fit(&mut plan)?;

    let out = args.out.as_ref().unwrap_or(&args.folders[0]);
    parts.refuse_as_place(out)?;
    if !is_current {
        messages::say(&format!(
            "note: the shards are results of {}, and so is the merged folder",
            manifest.describe_model()
        ));
    }
    if let commits @ [_, _, ..] = parts.commits().as_slice() {
        messages::say(&format!(
            "note: the shards have the same model version but different commits: {}",
            commits.join(", ")
        ));
    }

    let how = args.folder_options.how(parts.command(), out);
    let request = SweepRequest { plan: &plan, shard: None, parts: Some(&parts), how };
    let build =
        if is_current { String::new() } else { format!("  # with {}", manifest.describe_build()) };
    execution::execute(&request, args.json, &format!("{}{build}", parts.command()))
}
