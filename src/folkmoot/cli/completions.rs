//! `folkmoot completions`: prints a completion script for a shell.

use super::{CommandLine, Failure, messages};
use clap::CommandFactory;
use clap_complete::Shell;

const EXAMPLES: &str = "\
Examples:
  folkmoot completions bash > folkmoot.bash    source this file from ~/.bashrc
  folkmoot completions zsh > _folkmoot         move this file to a folder in $fpath
  folkmoot completions fish > folkmoot.fish    move this file to ~/.config/fish/completions";

/// Print a completion script for a shell
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// The shell
    shell: Shell,
}

/// Prints the script.
pub(crate) fn run(args: &Args) -> Result<(), Failure> {
    let mut program = CommandLine::command();

    // The generator panics when a write fails, as on a closed pipe, so it writes to memory.
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut program, "folkmoot", &mut script);
    messages::print(&String::from_utf8_lossy(&script))
}
