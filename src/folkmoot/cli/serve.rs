//! `folkmoot serve`: opens the workbench in a browser.

use super::Failure;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot serve                    describe an organisation, or choose an example or a file
  folkmoot serve partnership.toml   open a scenario

The workbench runs until you press Ctrl-C. It listens on 127.0.0.1 only and needs no internet. It
reads files in the opened folder, and writes only scenarios and `output/` there. The printed link
works once; when it has been used, a new one is printed for a further tab.";

/// Change rules in a browser and see the results at once
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// A scenario file, or a folder of scenarios
    #[arg(value_name = "FILE|DIR", default_value = ".")]
    path: PathBuf,
    /// The port to listen on [default: any free one]
    #[arg(long, value_name = "N")]
    port: Option<u16>,
    /// Print the link without opening a browser
    #[arg(long)]
    no_open: bool,
    /// Number of threads; does not affect results [default: one per core]
    #[arg(long, value_name = "T")]
    threads: Option<NonZeroUsize>,
}

/// Serves the workbench until a signal stops it.
///
/// # Errors
/// When the path cannot be opened or the port is in use.
#[cfg(feature = "serve")]
pub(crate) fn run(args: &Args) -> Result<ExitCode, Failure> {
    let threads = super::run_options::thread_count(args.threads);
    super::workbench::run(&args.path, args.port.unwrap_or(0), !args.no_open, threads)
        .map(|()| ExitCode::SUCCESS)
}

#[cfg(not(feature = "serve"))]
pub(crate) fn run(_: &Args) -> Result<ExitCode, Failure> {
    Err(Failure::wrong(
        "serve",
        "a build without it",
        "a build with the workbench",
        "install with the default feature `serve`",
    ))
}
