//! `folkmoot man`: manual pages, generated from the help.

use super::{CommandLine, Failure, NewFiles, messages};
use clap::{Command, CommandFactory};
use clap_mangen::Man;
use std::path::PathBuf;

const EXAMPLES: &str = "\
Examples:
  folkmoot man > folkmoot.1      the main page; `man ./folkmoot.1` shows it
  folkmoot man --out man/man1    also folkmoot-run.1 and a page for every other command";

/// Print the manual page, or write the pages of all commands
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// Write all pages into this folder, replacing earlier ones
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
}

/// Prints the main page or writes all pages.
pub(crate) fn run(args: &Args) -> Result<(), Failure> {
    let mut program = CommandLine::command().disable_help_subcommand(true);
    program.build();
    let Some(folder) = &args.out else { return messages::print(&render_page(&program).1) };
    let (names, texts): (Vec<_>, Vec<_>) =
        std::iter::once(&program).chain(program.get_subcommands()).map(render_page).unzip();
    NewFiles::claim(folder, &names, true, "")?
        .write(&texts.iter().map(String::as_bytes).collect::<Vec<_>>())?;
    messages::say(&format!("wrote the manual pages to {}", folder.display()));
    Ok(())
}

/// Renders the page of a command: its file name and its roff source.
fn render_page(command: &Command) -> (String, String) {
    let man = Man::new(command.clone()).source(concat!("folkmoot ", env!("CARGO_PKG_VERSION")));
    let mut roff = Vec::new();
    man.render(&mut roff).expect("writing to memory cannot fail");
    // The text after the options is already laid out, so `.nf` turns off filling.
    (
        man.get_filename(),
        String::from_utf8_lossy(&roff).replacen(
            ".SH EXTRA\n",
            ".SH \"EXAMPLES AND NOTES\"\n.nf\n",
            1,
        ),
    )
}
